//! The size of the arena.

use crate::DrawnSize;
use crate::data::{Font, LabelArea};

const MARGIN: f64 = 4.0;
/// The distance between two lines of text beside a process.
pub(super) const LINE_HEIGHT: f64 = 14.0;
/// The top edge has room for the names of active faults.
const HEADING_HEIGHT: f64 = 18.0;
/// A lower arena makes room for that heading only while there is one, so its nodes move when a fault begins.
const STEADY_HEIGHT_MIN: f64 = 170.0;
/// A large font leaves the arena at least this width and height, in its own units.
const MAGNIFIED_SIZE_MIN: DrawnSize = DrawnSize::new(160.0, 110.0);
/// A larger arena is magnified, unless its page names another size.
const USUAL_SIZE: DrawnSize = DrawnSize::new(420.0, 340.0);

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum WordWeight {
    Plain,
    Strong,
    Failure,
    Wall,
}

/// The size of the arena in its own units. A large arena magnifies them, so that text grows with it. A small arena
/// never shrinks them: it leaves out text instead.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct ArenaSize {
    pub width: f64,
    pub height: f64,
    /// Pixels per unit.
    pub scale: f64,
    is_projected: bool,
}

impl ArenaSize {
    #[must_use]
    pub fn from_pixels(width: f64, height: f64) -> Self {
        Self::magnified(DrawnSize::new(width, height), USUAL_SIZE)
    }

    /// Magnifies an arena that is larger than its `usual` size.
    #[must_use]
    pub fn magnified(pixels: DrawnSize, usual: DrawnSize) -> Self {
        Self { is_projected: false, ..Self::projected(pixels, usual) }
    }

    /// Magnifies the arena until only the `needed` width or height is left.
    #[must_use]
    pub fn projected(pixels: DrawnSize, needed: DrawnSize) -> Self {
        let scale = pixels.scale_to_fit(needed).max(1.0);
        Self { width: pixels.width / scale, height: pixels.height / scale, scale, is_projected: true }
    }

    /// Magnifies the arena to at least `scale`, as far as that leaves room for the nodes.
    #[must_use]
    pub fn magnified_to(self, scale: f64) -> Self {
        let room = DrawnSize::new(self.width, self.height).scale_to_fit(MAGNIFIED_SIZE_MIN);
        let factor = (scale / self.scale).min(room).max(1.0);
        Self { width: self.width / factor, height: self.height / factor, scale: self.scale * factor, ..self }
    }

    /// Returns the part of the arena that processes and words may use.
    pub(super) fn area(self, has_heading: bool) -> LabelArea {
        let top = if has_heading { HEADING_HEIGHT } else { MARGIN };
        let width = self.width - 2.0 * MARGIN;
        let height = self.height - top - MARGIN;
        LabelArea::new(MARGIN, top, width.max(0.0), height.max(0.0))
    }

    pub(super) fn always_has_heading(self) -> bool {
        self.height >= STEADY_HEIGHT_MIN
    }

    /// Returns the font of a value inside a process or on a message.
    pub(super) const fn value_font(self) -> Font {
        if self.is_projected { Font("d-label glyph-value") } else { Font("d-small glyph-value") }
    }

    /// Returns the font of the name of a shape with this radius.
    pub(super) fn plate_font(self, radius: f64) -> Font {
        let is_large = self.is_projected || radius >= 16.0;
        Font(if is_large { "d-label glyph-word glyph-plate" } else { "d-small glyph-word glyph-plate" })
    }

    /// Returns the font of a word beside a process.
    pub(super) const fn word_font(self, weight: WordWeight) -> Font {
        Font(match (weight, self.is_projected) {
            (WordWeight::Plain, false) => "d-note glyph-word",
            (WordWeight::Plain, true) => "d-label glyph-word",
            (WordWeight::Strong, _) => "d-label glyph-word is-strong",
            (WordWeight::Failure, _) => "d-label glyph-word is-failure",
            (WordWeight::Wall, _) => "d-label glyph-word arena-wall-name",
        })
    }
}
