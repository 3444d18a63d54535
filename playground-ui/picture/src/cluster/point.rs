//! Points on the stage, which is the area that shows the cluster.

use std::f64::consts::TAU;

#[derive(Debug, Clone, Copy, PartialEq, Default)]
pub struct StagePoint {
    pub x: f64,
    pub y: f64,
}

impl StagePoint {
    #[must_use]
    pub const fn new(x: f64, y: f64) -> Self {
        Self { x, y }
    }

    /// Returns a point on a circle around the origin. `turns` counts clockwise from the top.
    #[must_use]
    pub fn on_circle(turns: f64, radius: f64) -> Self {
        let (sin, cos) = (turns * TAU).sin_cos();
        Self::new(sin * radius, -cos * radius)
    }

    #[must_use]
    pub fn towards(self, other: Self, fraction: f64) -> Self {
        Self::new(self.x + (other.x - self.x) * fraction, self.y + (other.y - self.y) * fraction)
    }

    #[must_use]
    pub fn distance(self, other: Self) -> f64 {
        ((other.x - self.x).powi(2) + (other.y - self.y).powi(2)).sqrt()
    }

    pub(crate) fn distance_to_segment(self, from: Self, to: Self) -> f64 {
        let along = (self.x - from.x) * (to.x - from.x) + (self.y - from.y) * (to.y - from.y);
        let fraction = along / from.distance(to).powi(2).max(f64::EPSILON);
        self.distance(from.towards(to, fraction.clamp(0.0, 1.0)))
    }

    pub(crate) fn is_left_of(self, from: Self, to: Self) -> bool {
        (to.x - from.x) * (self.y - from.y) < (to.y - from.y) * (self.x - from.x)
    }

    pub(crate) const fn pair(self) -> (f64, f64) {
        (self.x, self.y)
    }
}
