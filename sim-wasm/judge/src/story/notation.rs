//! Writes values for sentences, in Python's notation. The run view has every value in full.
//!
//! Architecture Invariant: a sentence has a value whole, or only says how large it is. It never has a part of one.

use trace::{Snapshot, SnapshotValue, Value, ValueShape, pluralize};

/// A longer value would bury the rest of its sentence.
pub const VALUE_CHARS_MAX: usize = 50;
/// With this much room, `show` leaves nothing out of a value that a sentence can have.
const SHOWN_CHARS: usize = 8 * VALUE_CHARS_MAX;

pub fn python_text(value: &Value) -> String {
    Snapshot::of_json(value).root().show(usize::MAX)
}

/// Returns `None` if the text is too long for a sentence, or if the snapshot has only a part of it.
pub fn if_short(text: String) -> Option<String> {
    (text.chars().count() <= VALUE_CHARS_MAX && !text.contains('…')).then_some(text)
}

/// Returns the text of a variable's value, unless it is too long.
pub fn whole_value(value: SnapshotValue<'_>) -> Option<String> {
    let text = value.show(SHOWN_CHARS);
    let json = (holds_dict(value) && !text.contains('…')).then(|| value.to_json()).flatten();
    if_short(json.map_or(text, |json| whole_field(&json)))
}

fn holds_dict(value: SnapshotValue<'_>) -> bool {
    value.shape() == ValueShape::Dict || value.items().any(holds_dict)
}

/// A dict with a `type` is a message inside a message, and gets the same form: `cas(key=1)`.
fn whole_field(value: &Value) -> String {
    match value {
        Value::List(items) => format!("[{}]", Vec::from_iter(items.iter().map(whole_field)).join(", ")),
        Value::Map(pairs) => {
            let kind = value.get("type").and_then(Value::as_text);
            let fields = pairs.iter().filter(|(key, _)| kind.is_none() || key != "type");
            let fields = Vec::from_iter(fields.map(|(key, item)| format!("{key}={}", whole_field(item))));
            match kind {
                Some(kind) if fields.is_empty() => kind.to_owned(),
                Some(kind) => format!("{kind}({})", fields.join(", ")),
                None => format!("{{{}}}", fields.join(", ")),
            }
        }
        _ => python_text(value),
    }
}

/// Returns the field of a message, or its size if it takes more than `room` characters.
pub fn field_or_size(value: &Value, room: usize) -> String {
    let whole = whole_field(value);
    match value {
        _ if whole.chars().count() <= room => whole,
        Value::List(items) => format!("<{}>", pluralize(items.len(), "item")),
        Value::Map(pairs) => format!("<{}>", pluralize(pairs.len(), "field")),
        Value::Text(text) => size_of_text(text),
        Value::Null | Value::Bool(_) | Value::Int(_) | Value::Float(_) => whole,
    }
}

pub fn size_of_text(text: &str) -> String {
    format!("<{}>", pluralize(text.chars().count(), "character"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_field_is_told_whole_or_by_its_size() {
        let told = |value: &Value| field_or_size(value, VALUE_CHARS_MAX);
        let write = Value::map([("type", Value::text("write")), ("key", Value::text("x"))]);
        assert_eq!(told(&Value::map([("op", write.clone())])), r#"{op=write(key="x")}"#);
        assert_eq!(told(&Value::List(vec![write; 9])), "<9 items>");
        assert_eq!(told(&Value::text("é".repeat(99))), "<99 characters>");
    }
}
