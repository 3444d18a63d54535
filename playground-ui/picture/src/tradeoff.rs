//! The axes of a plot of figures.

use crate::DrawnInterval;
use trace::Figure;

/// Maps values to SVG coordinates. An axis includes 0, so that a small difference looks small.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct FigureAxis {
    low: f64,
    high: f64,
    /// The distance between two ticks: 1, 2 or 5 times a power of ten.
    step: f64,
    /// The coordinates of `low` and `high`.
    ends: DrawnInterval,
}

/// An axis extends to this multiple of its extreme values.
const MARGIN: f64 = 1.12;
const STEPS_MAX: f64 = 5.0;

impl FigureAxis {
    /// Makes room for the values, and for the figure's limits and optimum.
    #[must_use]
    pub fn new(figure: &Figure, values: &[f64], ends: DrawnInterval) -> Self {
        let marks = [figure.at_most, figure.at_least, figure.optimum].into_iter().flatten();
        let all =
            values.iter().copied().chain(marks).map(|value| value * MARGIN).filter(|value| value.is_finite());
        let (low, high) =
            all.fold((0.0_f64, 0.0_f64), |(low, high), value| (low.min(value), high.max(value)));
        let high = if high > low { high } else { 1.0 };
        let mut step = 0.001;
        let mut factors = [2.0, 2.5, 2.0];
        while step * STEPS_MAX < high - low {
            step *= factors[0];
            factors.rotate_left(1);
        }
        Self { low, high, step, ends }
    }

    #[must_use]
    pub fn position(&self, value: f64) -> f64 {
        let share = ((value - self.low) / (self.high - self.low)).clamp(0.0, 1.0);
        self.ends.at(share)
    }

    /// Returns the coordinates between which the figure is within its limits.
    #[must_use]
    pub fn allowed(&self, figure: &Figure) -> DrawnInterval {
        DrawnInterval::new(
            self.position(figure.at_least.unwrap_or(self.low)),
            self.position(figure.at_most.unwrap_or(self.high)),
        )
    }

    /// Returns the round values to label.
    pub fn ticks(&self) -> impl Iterator<Item = f64> {
        ((self.low / self.step) as i32..=(self.high / self.step) as i32)
            .map(|index| f64::from(index) * self.step)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_allowed_part_lies_on_the_right_side_of_each_limit() {
        for (at_most, at_least, expected) in
            [(Some(30.0), None, [true, false]), (None, Some(30.0), [false, true])]
        {
            let figure = Figure { at_most, at_least, ..Figure::default() };
            let values = [24.0, 48.0];
            let axis = FigureAxis::new(&figure, &values, DrawnInterval::new(0.0, 200.0));
            let DrawnInterval { from, to } = axis.allowed(&figure);
            assert_eq!(values.map(|value| (from..=to).contains(&axis.position(value))), expected);
        }
    }

    #[test]
    fn an_axis_has_round_ticks_from_negative_values_to_the_optimum() {
        let axis = FigureAxis::new(
            &Figure { optimum: Some(95.0), ..Figure::default() },
            &[-60.0],
            DrawnInterval::new(0.0, 1.0),
        );
        assert_eq!(axis.ticks().collect::<Vec<_>>(), [-50.0, 0.0, 50.0, 100.0]);
    }

    #[test]
    fn zero_and_infinity_can_be_plotted() {
        let values = [0.0, f64::INFINITY];
        let axis = FigureAxis::new(&Figure::default(), &values, DrawnInterval::new(100.0, 0.0));
        assert_eq!(values.map(|value| axis.position(value)), [100.0, 0.0]);
    }
}
