//! The size of the stage, and the rectangles into which a layout divides it.

use super::StagePoint;

/// A circle is stretched to an ellipse by at most this factor, unless the stage is low.
const STRETCH_MAX: f64 = 1.9;
/// The stage's top edge has room for the names of active faults.
const TOP_MARGIN: f64 = 18.0;
/// A large font leaves the stage at least this width and height, in its own units.
const MAGNIFIED_SIZE_MIN: (f64, f64) = (160.0, 110.0);

/// The size of the stage in its own units. A large stage magnifies them, so that text grows with it. A small stage
/// never shrinks them: it leaves out text instead.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct StageSize {
    pub width: f64,
    pub height: f64,
    /// Pixels per unit.
    pub scale: f64,
    /// The font size of a row of text, as `stage.css` and `presenter.css` set it.
    pub row_font: f64,
}

impl StageSize {
    #[must_use]
    pub fn from_pixels(width: f64, height: f64) -> Self {
        Self { row_font: 11.5, ..Self::projected(width, height, (620.0, 370.0)) }
    }

    /// Magnifies the stage until only the `needed` width or height is left.
    #[must_use]
    pub fn projected(width: f64, height: f64, needed: (f64, f64)) -> Self {
        let scale = (width / needed.0).min(height / needed.1).max(1.0);
        // A projector's letters have size 13, but stand closer together.
        Self { width: width / scale, height: height / scale, scale, row_font: 12.5 }
    }

    /// Magnifies the stage to at least `scale`, as far as that leaves room for the nodes.
    #[must_use]
    pub fn magnified_to(self, scale: f64) -> Self {
        let room = (self.width / MAGNIFIED_SIZE_MIN.0).min(self.height / MAGNIFIED_SIZE_MIN.1);
        let factor = (scale / self.scale).min(room).max(1.0);
        Self { width: self.width / factor, height: self.height / factor, scale: self.scale * factor, ..self }
    }

    /// A low stage has no room for a circle of five nodes with their text.
    pub(super) fn is_low(self) -> bool {
        self.height < 290.0
    }

    /// A narrower stage has its clients above the nodes instead of beside them.
    pub(super) fn is_wide(self) -> bool {
        self.width >= 419.0
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Default)]
pub(super) struct StageArea {
    pub left: f64,
    pub top: f64,
    pub width: f64,
    pub height: f64,
}

impl StageArea {
    /// A low stage has a top margin only while there is a heading to show.
    pub fn of(size: StageSize, has_heading: bool) -> Self {
        let top = if has_heading || !size.is_low() { TOP_MARGIN } else { 2.0 };
        Self { left: 0.0, top: 0.0, width: size.width, height: size.height }.inset(4.0, top, 2.0)
    }

    /// Removes a column or a row from the start or the end of the area, and returns it.
    pub fn take_strip(&mut self, is_column: bool, at_start: bool, depth: f64) -> Self {
        let mut strip = *self;
        let (start, length, strip_start, strip_length) = if is_column {
            (&mut self.left, &mut self.width, &mut strip.left, &mut strip.width)
        } else {
            (&mut self.top, &mut self.height, &mut strip.top, &mut strip.height)
        };
        (*length, *strip_length) = (*length - depth, depth);
        if at_start {
            *start += depth;
        } else {
            *strip_start += *length;
        }
        strip
    }

    pub fn inset(self, side: f64, above: f64, below: f64) -> Self {
        Self {
            left: self.left + side,
            top: self.top + above,
            width: self.width - 2.0 * side,
            height: self.height - above - below,
        }
    }

    pub fn middle(self) -> StagePoint {
        StagePoint::new(self.left + self.width / 2.0, self.top + self.height / 2.0)
    }

    pub fn contains(self, point: StagePoint) -> bool {
        (0.0..=self.width).contains(&(point.x - self.left))
            && (0.0..=self.height).contains(&(point.y - self.top))
    }

    /// Scales a pattern to fill the area, and centres it.
    pub fn fit(self, pattern: &[StagePoint], is_low: bool) -> Vec<StagePoint> {
        let extent = |coordinate: fn(&StagePoint) -> f64| {
            let low = pattern.iter().map(coordinate).fold(f64::MAX, f64::min);
            let high = pattern.iter().map(coordinate).fold(f64::MIN, f64::max);
            ((low + high) / 2.0, (high - low).max(0.001))
        };
        let ((middle_x, width), (middle_y, height)) = (extent(|point| point.x), extent(|point| point.y));
        let (mut scale_x, mut scale_y) = (self.width.max(1.0) / width, self.height.max(1.0) / height);
        if !is_low {
            (scale_x, scale_y) = (scale_x.min(scale_y * STRETCH_MAX), scale_y.min(scale_x * STRETCH_MAX));
        }
        // A few nodes stay together instead of fleeing into the corners.
        let scale_max = 40.0 + 26.0 * pattern.len() as f64;
        let (scale_x, scale_y) = (scale_x.min(scale_max * 1.25), scale_y.min(scale_max));
        let StagePoint { x, y } = self.middle();
        let place = |point: &StagePoint| {
            StagePoint::new(x + (point.x - middle_x) * scale_x, y + (point.y - middle_y) * scale_y)
        };
        pattern.iter().map(place).collect()
    }
}
