//! A shape for each colour, for readers who can't tell the colours apart.

use super::canvas::PictureCanvas;
use super::item::COLORS;
use crate::StagePoint;

/// For each colour: the number of corners, the turn of the first one, and the radii between which they alternate.
/// The square is missing, because it stands for the tone `solid`.
const SHAPES: [(u8, f64, [f64; 2]); COLORS + 1] = [
    (16, 0.0, [1.0, 1.0]),  // A circle.
    (3, 0.0, [1.4, 1.4]),   // A triangle.
    (4, 0.0, [1.4, 1.0]),   // A diamond.
    (10, 0.0, [1.5, 0.65]), // A star.
    (3, 0.5, [1.4, 1.4]),   // A triangle on its tip.
    (8, 0.125, [1.6, 0.6]), // A star with four points.
    (3, 0.25, [1.4, 1.4]),  // A triangle on its side.
];

impl PictureCanvas<'_> {
    /// The shape looks about as large as a circle with this radius. Without a colour, it is that circle.
    pub fn symbol(&mut self, color: Option<usize>, x: f64, y: f64, radius: f64) {
        let Some(color) = color else { return self.circle("d-dot", x, y, radius) };
        let (count, first_turn, radii) = SHAPES[color];
        let corner = |index: u8| {
            let turn = first_turn + f64::from(index) / f64::from(count);
            let offset = StagePoint::on_circle(turn, radius * radii[usize::from(index % 2)]);
            (x + offset.x, y + offset.y)
        };
        let corners: Vec<_> = (0..=count).map(corner).collect();
        self.line("d-dot", &corners);
    }
}
