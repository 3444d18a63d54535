//! Places labels without overlap. A label that overlaps an earlier one is dropped, so callers place the
//! important labels first.

use crate::DrawnPoint;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum LabelKind {
    Message,
    Lost,
    /// The message is selected or is part of a witness.
    Selected,
}

#[derive(Debug, Clone, PartialEq)]
pub struct Label {
    pub kind: LabelKind,
    /// The horizontal centre, in pixels.
    pub x: f64,
    /// The baseline, in pixels.
    pub y: f64,
    pub text: String,
}

/// The approximate width of a character, in pixels.
const CHAR_WIDTH: f64 = 6.3;
/// The height of a label, in pixels.
const HEIGHT: f64 = 13.0;
const CHARS_MAX: usize = 18;
/// The maximum number of labels per frame.
const COUNT_MAX: usize = 120;

/// The labels of a frame, with their bounding boxes.
#[derive(Debug)]
pub struct Labels {
    width: f64,
    placed: Vec<Label>,
    boxes: Vec<(f64, f64, f64, f64)>,
}

impl Labels {
    #[must_use]
    pub const fn new(width: f64) -> Self {
        Self { width, placed: Vec::new(), boxes: Vec::new() }
    }

    /// Places a label if there is room for it.
    pub fn place(&mut self, kind: LabelKind, at: DrawnPoint, text: &str) {
        let DrawnPoint { x, y } = at;
        let text = truncate(text);
        let half_width = text.chars().count() as f64 * CHAR_WIDTH / 2.0;
        let x = x.clamp(half_width, (self.width - half_width).max(half_width));
        let bounds = (x - half_width, y - HEIGHT, x + half_width, y + 2.0);
        let overlaps = |other: &(f64, f64, f64, f64)| {
            bounds.0 < other.2 && other.0 < bounds.2 && bounds.1 < other.3 && other.1 < bounds.3
        };
        if text.is_empty() || self.placed.len() >= COUNT_MAX || self.boxes.iter().any(overlaps) {
            return;
        }
        self.boxes.push(bounds);
        self.placed.push(Label { kind, x, y, text });
    }

    #[must_use]
    pub fn into_placed(self) -> Vec<Label> {
        self.placed
    }
}

fn truncate(text: &str) -> String {
    if text.chars().count() <= CHARS_MAX {
        return text.to_owned();
    }
    text.chars().take(CHARS_MAX - 1).chain(['…']).collect()
}

#[cfg(test)]
mod tests {
    use super::{DrawnPoint, LabelKind, Labels};

    #[test]
    fn the_first_of_two_overlapping_labels_is_kept() {
        let mut labels = Labels::new(300.0);
        labels.place(LabelKind::Message, DrawnPoint::new(50.0, 50.0), "echo");
        labels.place(LabelKind::Message, DrawnPoint::new(55.0, 52.0), "echo_ok");
        labels.place(LabelKind::Message, DrawnPoint::new(120.0, 50.0), "read");
        let texts: Vec<_> = labels.into_placed().into_iter().map(|label| label.text).collect();
        assert_eq!(texts, ["echo", "read"]);
    }

    #[test]
    fn long_labels_are_truncated_with_an_ellipsis() {
        let mut labels = Labels::new(300.0);
        labels.place(LabelKind::Message, DrawnPoint::new(50.0, 50.0), "a_very_long_message_type");
        assert_eq!(labels.into_placed()[0].text, "a_very_long_messa…");
    }
}
