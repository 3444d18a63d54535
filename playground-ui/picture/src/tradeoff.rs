//! A scatter plot of two figures, with one point per run and an optional limit for each figure.

/// The shapes of the plot in SVG coordinates: x grows to the right and y downwards.
#[derive(Debug, Clone, PartialEq)]
pub struct TradeoffPlot {
    /// One point per run, oldest first.
    pub points: Vec<(f64, f64)>,
    /// A line (x1, y1, x2, y2) for each limit.
    pub limits: Vec<(f64, f64, f64, f64)>,
    /// The rectangle (x, y, width, height) within both limits.
    pub allowed: (f64, f64, f64, f64),
}

/// Each axis extends to this multiple of its largest value.
const MARGIN: f64 = 1.15;

impl TradeoffPlot {
    /// Scales the points to the given size. Both axes start at 0.
    #[must_use]
    pub fn new(
        points: &[(f64, f64)],
        (x_limit, y_limit): (Option<f64>, Option<f64>),
        (width, height): (f64, f64),
    ) -> Self {
        let axis_max = |values: &mut dyn Iterator<Item = f64>, limit: Option<f64>| {
            let largest = values.chain(limit).filter(|value| value.is_finite()).fold(0.0, f64::max);
            if largest > 0.0 { largest * MARGIN } else { 1.0 }
        };
        let right = axis_max(&mut points.iter().map(|point| point.0), x_limit);
        let top = axis_max(&mut points.iter().map(|point| point.1), y_limit);
        let x = |value: f64| value / right * width;
        let y = |value: f64| height - value / top * height;
        let vertical = x_limit.map(|limit| (x(limit), 0.0, x(limit), height));
        let horizontal = y_limit.map(|limit| (0.0, y(limit), width, y(limit)));
        let (allowed_right, allowed_top) = (x_limit.map_or(width, x), y_limit.map_or(0.0, y));
        Self {
            points: points.iter().map(|point| (x(point.0), y(point.1))).collect(),
            limits: vertical.into_iter().chain(horizontal).collect(),
            allowed: (0.0, allowed_top, allowed_right, height - allowed_top),
        }
    }

    /// Returns the `points` attribute of a polyline that connects the runs.
    #[must_use]
    pub fn path(&self) -> String {
        let points: Vec<String> = self.points.iter().map(|(x, y)| format!("{x:.1},{y:.1}")).collect();
        points.join(" ")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_run_within_both_limits_is_in_the_allowed_area() {
        let plot =
            TradeoffPlot::new(&[(24.0, 390.0), (48.0, 380.0)], (Some(30.0), Some(400.0)), (200.0, 100.0));
        let (left, top, width, height) = plot.allowed;
        let is_inside = |(x, y): (f64, f64)| x >= left && x <= left + width && y >= top && y <= top + height;
        assert_eq!(plot.points.iter().map(|point| is_inside(*point)).collect::<Vec<_>>(), [true, false]);
        assert_eq!(plot.limits.len(), 2);
        assert!(plot.points.iter().all(|(x, y)| (0.0..=200.0).contains(x) && (0.0..=100.0).contains(y)));
    }

    #[test]
    fn empty_and_zero_data_can_be_plotted() {
        let plot = TradeoffPlot::new(&[(0.0, 0.0)], (None, None), (200.0, 100.0));
        assert_eq!(plot.points, [(0.0, 100.0)]);
        assert_eq!(plot.allowed, (0.0, 0.0, 200.0, 100.0));
        assert_eq!(TradeoffPlot::new(&[], (None, None), (1.0, 1.0)).path(), "");
    }
}
