//! Writes the values of messages in Python's notation.

use trace::{Snapshot, Value};

pub fn python_text(value: &Value) -> String {
    Snapshot::of_json(value).root().show(usize::MAX)
}

pub fn shorten(mut text: String, chars_max: usize) -> String {
    if let Some((end, _)) = text.char_indices().nth(chars_max) {
        text.truncate(end);
        text.push('…');
    }
    text
}
