//! The signs at the corner of a process. The legend shows them too.

use crate::DrawnPoint;
use crate::path::SvgPath;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CornerSign {
    Cross,
    Bars,
    Star,
}

impl CornerSign {
    #[must_use]
    pub const fn class(self) -> &'static str {
        match self {
            Self::Cross => "glyph-sign is-failure",
            Self::Bars => "glyph-sign is-pause",
            Self::Star => "glyph-sign is-star",
        }
    }

    /// Returns the figure as SVG path data, for a disc of radius 8 around the origin.
    #[must_use]
    pub fn figure(self) -> String {
        let mut path = SvgPath::default();
        self.add_figure(&mut path, DrawnPoint::default(), 8.0);
        path.into_data()
    }

    pub(super) fn add_figure(self, path: &mut SvgPath, centre: DrawnPoint, radius: f64) {
        let DrawnPoint { x, y } = centre;
        let size = radius * 0.36;
        match self {
            Self::Cross => path.cross(centre, size),
            Self::Bars => [-0.7, 0.7].into_iter().for_each(|side| {
                path.line(
                    DrawnPoint::new(x + side * size, y - size),
                    DrawnPoint::new(x + side * size, y + size),
                )
            }),
            Self::Star => {
                let corner = |number: u8| {
                    centre.around(f64::from(number) / 10.0, size * [1.3, 0.5][usize::from(number % 2)])
                };
                path.polygon(&Vec::from_iter((0..10).map(corner)));
            }
        }
    }
}
