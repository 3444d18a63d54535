//! Points on the arena, which is the area that shows the cluster.

use std::f64::consts::TAU;

#[derive(Debug, Clone, Copy, PartialEq, Default)]
pub struct DrawnPoint {
    pub x: f64,
    pub y: f64,
}

impl DrawnPoint {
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

    /// Returns the point at this distance, in the direction of [`Self::on_circle`].
    pub(crate) fn around(self, turns: f64, distance: f64) -> Self {
        self.moved(Self::on_circle(turns, distance), 1.0)
    }

    pub(crate) fn moved(self, step: Self, times: f64) -> Self {
        Self::new(self.x + step.x * times, self.y + step.y * times)
    }

    /// Returns a step of length 1 towards another point.
    pub(crate) fn direction_to(self, other: Self) -> Self {
        let length = self.distance(other).max(0.001);
        Self::new((other.x - self.x) / length, (other.y - self.y) / length)
    }

    /// Turns a step a quarter to the right.
    pub(crate) fn turned(self) -> Self {
        Self::new(-self.y, self.x)
    }

    pub(crate) fn mean(points: &[Self]) -> Self {
        points.iter().fold(Self::default(), |sum, point| sum.moved(*point, 1.0 / points.len() as f64))
    }

    #[must_use]
    pub fn towards(self, other: Self, fraction: f64) -> Self {
        Self::new(self.x + (other.x - self.x) * fraction, self.y + (other.y - self.y) * fraction)
    }

    #[must_use]
    pub fn distance(self, other: Self) -> f64 {
        ((other.x - self.x).powi(2) + (other.y - self.y).powi(2)).sqrt()
    }

    #[must_use]
    pub fn distance_to_segment(self, from: Self, to: Self) -> f64 {
        self.distance(self.nearest_on_segment(from, to))
    }

    pub(crate) fn nearest_on_segment(self, from: Self, to: Self) -> Self {
        let along = (self.x - from.x) * (to.x - from.x) + (self.y - from.y) * (to.y - from.y);
        let fraction = along / from.distance(to).powi(2).max(f64::EPSILON);
        from.towards(to, fraction.clamp(0.0, 1.0))
    }

    pub(crate) fn is_left_of(self, from: Self, to: Self) -> bool {
        (to.x - from.x) * (self.y - from.y) < (to.y - from.y) * (self.x - from.x)
    }
}

/// A straight line between two points.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct DrawnSegment {
    pub from: DrawnPoint,
    pub to: DrawnPoint,
}

impl DrawnSegment {
    #[must_use]
    pub const fn new(from: DrawnPoint, to: DrawnPoint) -> Self {
        Self { from, to }
    }

    pub(crate) fn length(self) -> f64 {
        self.from.distance(self.to)
    }
}

/// Returns after which share of its length the first segment crosses the second.
#[must_use]
pub fn crossing(first: DrawnSegment, second: DrawnSegment) -> Option<f64> {
    let product = |one: DrawnPoint, other: DrawnPoint| one.x * other.y - one.y * other.x;
    let own = first.to.moved(first.from, -1.0);
    let other = second.to.moved(second.from, -1.0);
    let between = second.from.moved(first.from, -1.0);
    let shares = [other, own].map(|step| product(between, step) / product(own, other));
    shares.iter().all(|share| (0.0..=1.0).contains(share)).then_some(shares[0])
}
