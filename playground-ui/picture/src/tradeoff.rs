//! Runs as points: what one figure costs against what another buys, with the most that is allowed of either.

/// A plot, ready to be drawn: x to the right, y down, in the units of the frame.
#[derive(Debug, Clone, PartialEq)]
pub struct TradeoffPlot {
    /// The runs, in order.
    pub points: Vec<(f64, f64)>,
    /// The lines at what is allowed at most: (x1, y1, x2, y2).
    pub limits: Vec<(f64, f64, f64, f64)>,
    /// Where a run has to lie: (x, y, width, height).
    pub allowed: (f64, f64, f64, f64),
}

/// Room around the points, as a share of the largest value.
const MARGIN: f64 = 1.15;

impl TradeoffPlot {
    /// Places points of (across, up) in a frame of (width, height); both axes begin at 0.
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

    /// The way from run to run, as the points of a polyline.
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
