//! Builds SVG path data. Coordinates are rounded to a tenth of a pixel to keep the text short.

use crate::{DrawnPoint, DrawnSize};
use std::f64::consts::TAU;
use std::fmt::Write as _;

#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct SvgPath(String);

/// Displays a number with at most one decimal.
struct Coordinate(f64);

impl std::fmt::Display for Coordinate {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let tenths = (self.0 * 10.0).round() as i64;
        if tenths % 10 == 0 {
            write!(f, "{}", tenths / 10)
        } else {
            write!(f, "{}{}.{}", if tenths < 0 { "-" } else { "" }, tenths.abs() / 10, tenths.abs() % 10)
        }
    }
}

impl SvgPath {
    fn command(&mut self, letter: char, x: f64, y: f64) {
        let result = write!(self.0, "{letter}{} {}", Coordinate(x), Coordinate(y));
        debug_assert!(result.is_ok(), "writing to a string cannot fail");
    }

    pub fn line(&mut self, from: DrawnPoint, to: DrawnPoint) {
        self.command('M', from.x, from.y);
        self.command('L', to.x, to.y);
    }

    pub fn polyline(&mut self, points: impl IntoIterator<Item = DrawnPoint>) {
        for (index, DrawnPoint { x, y }) in points.into_iter().enumerate() {
            self.command(if index == 0 { 'M' } else { 'L' }, x, y);
        }
    }

    pub fn polygon(&mut self, points: &[DrawnPoint]) {
        self.polyline(points.iter().copied());
        self.0.push('Z');
    }

    /// Adds the outline of a box with round corners, clockwise from the middle of its top. It stops after `share` of its length.
    pub fn outline(&mut self, centre: DrawnPoint, half: DrawnSize, corner: f64, share: f64) {
        let across = (half.width - corner).max(0.0);
        let down = (half.height - corner).max(0.0);
        let mut left = share * (4.0 * (across + down) + TAU * corner);
        let mut at = DrawnPoint::new(centre.x, centre.y - half.height);
        self.command('M', at.x, at.y);
        let sides = [
            (across, (1.0, 0.0)),
            (2.0 * down, (0.0, 1.0)),
            (2.0 * across, (-1.0, 0.0)),
            (2.0 * down, (0.0, -1.0)),
            (across, (1.0, 0.0)),
        ];
        for (number, (length, (dx, dy))) in sides.into_iter().enumerate() {
            at = DrawnPoint::new(at.x + dx * length.min(left), at.y + dy * length.min(left));
            if length > 0.0 {
                self.command('L', at.x, at.y);
            }
            left -= length;
            if left <= 0.0 || number == 4 {
                break;
            }
            let (sin, cos) = (left / corner.max(0.01)).min(TAU / 4.0).sin_cos();
            at = DrawnPoint::new(
                at.x + corner * (dx * sin - dy * (1.0 - cos)),
                at.y + corner * (dy * sin + dx * (1.0 - cos)),
            );
            self.command('A', corner, corner);
            self.0.push_str(" 0 0 1");
            self.command(' ', at.x, at.y);
            left -= corner * TAU / 4.0;
            if left <= 0.0 {
                break;
            }
        }
    }

    /// Adds path data around the origin, with each number scaled. Its words have spaces between them, and the flags of an arc have commas.
    pub fn figure(&mut self, data: &str, scale: f64) {
        for word in data.split_ascii_whitespace() {
            let result = match word.parse::<i64>() {
                Ok(number) => write!(self.0, "{} ", Coordinate(number as f64 * scale)),
                Err(_) => write!(self.0, "{word} "),
            };
            debug_assert!(result.is_ok(), "writing to a string cannot fail");
        }
    }

    pub fn cross(&mut self, centre: DrawnPoint, radius: f64) {
        let DrawnPoint { x, y } = centre;
        self.line(DrawnPoint::new(x - radius, y - radius), DrawnPoint::new(x + radius, y + radius));
        self.line(DrawnPoint::new(x - radius, y + radius), DrawnPoint::new(x + radius, y - radius));
    }

    pub fn circle(&mut self, centre: DrawnPoint, radius: f64) {
        let DrawnPoint { x, y } = centre;
        self.command('M', x - radius, y);
        for width in [2.0 * radius, -2.0 * radius] {
            self.command('a', radius, radius);
            self.0.push_str(" 0 1 0");
            self.command(' ', width, 0.0);
        }
    }

    pub fn diamond(&mut self, centre: DrawnPoint, radius: f64) {
        let DrawnPoint { x, y } = centre;
        self.polygon(&[
            DrawnPoint::new(x, y - radius),
            DrawnPoint::new(x + radius, y),
            DrawnPoint::new(x, y + radius),
            DrawnPoint::new(x - radius, y),
        ]);
    }

    /// Adds only the head of an arrow from `tail` to `tip`.
    pub fn arrowhead(&mut self, tail: DrawnPoint, tip: DrawnPoint) {
        const LENGTH: f64 = 7.0;
        const HALF_WIDTH: f64 = 2.8;
        let dx = tip.x - tail.x;
        let dy = tip.y - tail.y;
        let length = (dx * dx + dy * dy).sqrt().max(0.001);
        let ux = dx / length;
        let uy = dy / length;
        let base = DrawnPoint::new(tip.x - ux * LENGTH, tip.y - uy * LENGTH);
        let side = DrawnPoint::new(uy * HALF_WIDTH, ux * HALF_WIDTH);
        self.polygon(&[
            tip,
            DrawnPoint::new(base.x - side.x, base.y + side.y),
            DrawnPoint::new(base.x + side.x, base.y - side.y),
        ]);
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    #[must_use]
    pub fn into_data(self) -> String {
        self.0
    }
}

#[cfg(test)]
mod tests {
    use super::{DrawnPoint, SvgPath};

    #[test]
    fn coordinates_are_rounded_to_one_decimal() {
        let mut path = SvgPath::default();
        path.line(DrawnPoint::new(0.0, -0.25), DrawnPoint::new(10.04, 3.96));
        assert_eq!(path.into_data(), "M0 -0.3L10 4");
    }

    #[test]
    fn an_arrowhead_points_along_its_line() {
        let mut path = SvgPath::default();
        path.arrowhead(DrawnPoint::new(0.0, 0.0), DrawnPoint::new(20.0, 0.0));
        assert_eq!(path.into_data(), "M20 0L13 2.8L13 -2.8Z");
    }
}
