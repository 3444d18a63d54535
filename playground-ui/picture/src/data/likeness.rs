//! Finds the moment at which a run's picture looks most like a given one, such as a figure of the lesson.

use super::{DrawingOptions, PictureHistory, draw_picture, sorted_by};
use std::cmp::Reverse;
use std::collections::BTreeMap;
use trace::{EventId, Trace, Value};

/// Each comparison costs a drawing. This many are near the expected event, and as many are spread over the run.
const TRIES: usize = 24;

#[derive(Debug, PartialEq, Eq)]
pub struct PictureMatch {
    pub event: EventId,
    /// Whether the two pictures say the same.
    pub is_same: bool,
}

impl PictureHistory {
    /// Of equally good moments, the one nearest to `expected` wins.
    #[must_use]
    pub fn most_like(
        &self,
        trace: &Trace,
        wanted: &Value,
        expected: Option<EventId>,
    ) -> Option<PictureMatch> {
        let text_of = |data: &Value| draw_picture(data, &DrawingOptions::default()).to_text();
        let wanted = text_of(wanted);
        let changes = self.changed_at();
        let distance = |event: &EventId| expected.map_or(0, |expected| expected.0.abs_diff(event.0));
        let nearest = Vec::from_iter(changes.iter().copied().chain(expected).filter(|_| expected.is_some()));
        let nearest = sorted_by(nearest, &|event| distance(event) as usize);
        let spread = changes.iter().copied().rev().step_by(changes.len().div_ceil(TRIES).max(1));
        let mut best = None;
        for event in
            nearest.into_iter().take(TRIES).chain(spread).filter(|event| event.index() < trace.events.len())
        {
            let Some(text) = self.data(trace, event.index() + 1).as_ref().map(text_of) else { continue };
            if text == wanted {
                return Some(PictureMatch { event, is_same: true });
            }
            best =
                best.max(Some((Reverse(differing_words(&text, &wanted)), Reverse(distance(&event)), event)));
        }
        best.map(|(.., event)| PictureMatch { event, is_same: false })
    }
}

/// Counts the words that one text has more often than the other. Numbers differ between right programs, so all count as one word.
fn differing_words(one: &str, other: &str) -> u64 {
    let mut surplus = BTreeMap::<String, i64>::new();
    for (text, sign) in [(one, 1), (other, -1)] {
        for word in text.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty()) {
            *surplus.entry(word.replace(|letter: char| letter.is_ascii_digit(), "")).or_default() += sign;
        }
    }
    surplus.values().map(|count| count.unsigned_abs()).sum()
}
