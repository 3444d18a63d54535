//! Outlines the value of a message's field, so that a step reads as a sentence. The run view has the whole message.

use super::notation::{python_text, shorten};
use trace::Value;

/// A collection starts no further item after this many characters, and a text ends there.
const OUTLINE_CHARS: usize = 32;

pub fn outline(value: &Value) -> String {
    outline_within(value, OUTLINE_CHARS)
}

/// Leaves nothing out, so that a change still shows where two values differ.
pub fn whole_outline(value: &Value) -> String {
    outline_within(value, usize::MAX)
}

/// A dict with a `type` is a message inside a message, and gets the same form: `cas(key=1)`.
fn outline_within(value: &Value, room: usize) -> String {
    match value {
        Value::List(items) => {
            format!("[{}]", first_items(items.iter().map(|item| (String::new(), item)), room))
        }
        Value::Map(pairs) => {
            let kind = value.get("type").and_then(Value::as_text);
            let fields = pairs.iter().filter(|(key, _)| kind.is_none() || key != "type");
            let fields = first_items(fields.map(|(key, item)| (format!("{key}="), item)), room);
            match kind {
                Some(kind) if fields.is_empty() => kind.to_owned(),
                Some(kind) => format!("{kind}({fields})"),
                None => format!("{{{fields}}}"),
            }
        }
        Value::Text(text) => python_text(&Value::Text(shorten(text.clone(), room.max(OUTLINE_CHARS)))),
        _ => python_text(value),
    }
}

fn first_items<'a>(items: impl Iterator<Item = (String, &'a Value)>, mut room: usize) -> String {
    let mut parts = Vec::new();
    for (label, item) in items {
        if room <= label.len() {
            parts.push("…".to_owned());
            break;
        }
        let part = format!("{label}{}", outline_within(item, room - label.len()));
        room = room.saturating_sub(part.chars().count() + ", ".len());
        parts.push(part);
    }
    parts.join(", ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_value_keeps_its_first_items_and_closes_its_brackets() {
        let write = Value::map([("type", Value::text("write")), ("key", Value::text("x"))]);
        assert_eq!(outline(&Value::map([("op", write.clone())])), r#"{op=write(key="x")}"#);
        assert_eq!(outline(&Value::List(vec![write; 9])), r#"[write(key="x"), write(key="x"), …]"#);
        assert_eq!(outline(&Value::text("é".repeat(99))), format!("\"{}…\"", "é".repeat(32)));
    }
}
