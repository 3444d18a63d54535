//! Writes a value in the few characters that a node has room for. A size always comes with its unit, so that it doesn't
//! look like a value.

use crate::{Value, Variable, pluralize};

const CHARS_MAX: usize = 12;
/// A long name leaves less room for a collection, but "2 items" would need this much anyway.
const CHARS_MIN: usize = 7;
const CHARS_WITH_NAME_MAX: usize = 18;

/// These are the fields of a collection's summary.
const TEXT: &str = "#text";
const SIZE: &str = "#size";

impl Variable {
    /// Reduces a collection to what its badge needs. Returns `None` for any other value.
    #[must_use]
    pub fn collection_summary(&self) -> Option<Value> {
        let size = self.size.or_else(|| self.value.item_count())?;
        let (whole, is_dict) = match &self.value {
            // A collection that isn't JSON arrives as its `repr`.
            Value::Text(text) if size > 0 => {
                let start = text.split([',', '(']).next().unwrap_or_default();
                (text.replace('\'', ""), start.starts_with('{') && start.contains(": "))
            }
            Value::Text(_) | Value::Map(_) if size == 0 => ("{}".to_owned(), false),
            value => (value.compact_text(), matches!(value, Value::Map(_))),
        };
        let room = CHARS_WITH_NAME_MAX.saturating_sub(self.name.len()).clamp(CHARS_MIN, CHARS_MAX);
        let text = if whole.len() <= room { whole } else { size_text(size, is_dict) };
        Some(Value::map([(TEXT, Value::Text(text)), (SIZE, Value::Int(size.try_into().ok()?))]))
    }
}

impl Value {
    #[must_use]
    pub fn badge_text(&self) -> String {
        let value = self.get(TEXT).unwrap_or(self);
        match (value.compact_text(), value.item_count()) {
            (whole, Some(size)) if whole.len() > CHARS_MAX => size_text(size, matches!(value, Self::Map(_))),
            (whole, _) => whole,
        }
    }

    /// Returns the value of an integer, or the size of a collection.
    #[must_use]
    pub fn badge_number(&self) -> Option<i64> {
        self.get(SIZE).unwrap_or(self).as_int().or_else(|| self.item_count()?.try_into().ok())
    }

    const fn item_count(&self) -> Option<usize> {
        match self {
            Self::List(items) => Some(items.len()),
            Self::Map(fields) => Some(fields.len()),
            _ => None,
        }
    }

    /// A collection that loses items here is too long to be shown anyway.
    fn compact_text(&self) -> String {
        let part = |value: &Self| match value {
            Self::Map(_) => format!("{{{}}}", value.compact_text()),
            _ => value.compact_text(),
        };
        match self {
            Self::Text(text) => text.clone(),
            Self::Float(float) => ((float * 100.0).round() / 100.0).to_string(),
            Self::List(items) => {
                format!("[{}]", Vec::from_iter(items.iter().take(CHARS_MAX).map(part)).join(" "))
            }
            Self::Map(fields) => {
                let fields =
                    fields.iter().take(CHARS_MAX).map(|(name, value)| format!("{name}={}", part(value)));
                Vec::from_iter(fields).join(" ")
            }
            Self::Null | Self::Bool(_) | Self::Int(_) => self.to_json(),
        }
    }
}

fn size_text(size: usize, is_dict: bool) -> String {
    pluralize(size, if is_dict { "key" } else { "item" })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_badge_has_a_whole_collection_or_its_size_with_a_unit() {
        let json = |text| Value::from_json(text).unwrap();
        assert_eq!(json("[[1000, 2000, 3000]]").badge_text(), "1 item");
        for (value, size, text) in [
            (Value::text("{99}"), 1, "{99}"),
            (Value::text("set()"), 0, "{}"),
            (Value::text("{'n1': set(), 'n2': set()}"), 2, "2 keys"),
            (json("[1000, 2000, 3000]"), 3, "3 items"),
            (json(r#"{"lamp": 12}"#), 1, "lamp=12"),
        ] {
            let summary =
                Variable { name: "seen".to_owned(), value, size: Some(size) }.collection_summary().unwrap();
            assert_eq!(
                (summary.badge_text(), summary.badge_number()),
                (text.to_owned(), size.try_into().ok())
            );
        }
    }
}
