//! Sizes and intervals, in the units of whatever is being drawn.

#[derive(Debug, Clone, Copy, PartialEq, Default)]
pub struct DrawnSize {
    pub width: f64,
    pub height: f64,
}

impl DrawnSize {
    #[must_use]
    pub const fn new(width: f64, height: f64) -> Self {
        Self { width, height }
    }

    /// Returns the largest scale at which `content` fits into this size.
    #[must_use]
    pub fn scale_to_fit(self, content: Self) -> f64 {
        (self.width / content.width).min(self.height / content.height)
    }
}

/// Two coordinates on one axis. Unlike a `Range`, it can run backwards, as the vertical axis of a chart does.
#[derive(Debug, Clone, Copy, PartialEq, Default)]
pub struct DrawnInterval {
    pub from: f64,
    pub to: f64,
}

impl DrawnInterval {
    #[must_use]
    pub const fn new(from: f64, to: f64) -> Self {
        Self { from, to }
    }

    /// The length is negative if the interval runs backwards.
    #[must_use]
    pub fn length(self) -> f64 {
        self.to - self.from
    }

    /// Returns the coordinate after this share of the length.
    pub(crate) fn at(self, share: f64) -> f64 {
        self.from + share * self.length()
    }
}
