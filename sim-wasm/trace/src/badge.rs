//! Writes a value in the few characters that a node has room for. A size always comes with its unit, so that it doesn't
//! look like a value.

use crate::{SnapshotValue, Value, ValueShape, pluralize};

const CHARS_MAX: usize = 12;
/// A long name leaves less room for a collection, but "2 items" would need this much anyway.
const CHARS_MIN: usize = 7;
const CHARS_WITH_NAME_MAX: usize = 18;

/// These are the fields of a collection's summary.
const TEXT: &str = "#text";
const SIZE: &str = "#size";

impl SnapshotValue<'_> {
    /// Reduces a collection to what the badge of this name needs. Returns `None` for any other value.
    #[must_use]
    pub fn collection_summary(self, name: &str) -> Option<Value> {
        let size = self.size()?;
        let room = CHARS_WITH_NAME_MAX.saturating_sub(name.len()).clamp(CHARS_MIN, CHARS_MAX);
        let text = match (size <= CHARS_MAX).then(|| self.to_json()).flatten() {
            _ if size == 0 && matches!(self.shape(), ValueShape::Set | ValueShape::Dict) => {
                Some("{}".to_owned())
            }
            Some(json) => json.fitting_text(room),
            None => Some(self.show(2 * room).replace('"', ""))
                .filter(|text| text.len() <= room && !text.contains('…')),
        };
        let text = text.unwrap_or_else(|| size_text(size, self.shape() == ValueShape::Dict));
        Some(Value::map([(TEXT, Value::Text(text)), (SIZE, Value::Int(size.try_into().ok()?))]))
    }
}

impl Value {
    #[must_use]
    pub fn badge_text(&self) -> String {
        let value = self.get(TEXT).unwrap_or(self);
        match value.item_count() {
            Some(size) => value
                .fitting_text(CHARS_MAX)
                .unwrap_or_else(|| size_text(size, matches!(value, Self::Map(_)))),
            None => value.compact_text(),
        }
    }

    fn fitting_text(&self, room: usize) -> Option<String> {
        let fits = |text: &String| text.chars().count() <= room;
        Some(self.compact_text()).filter(fits).or_else(|| self.vector_text().filter(fits))
    }

    /// Writes one number per node in the order of the nodes, as in `2 0 5`. A dot stands for a node without an entry.
    fn vector_text(&self) -> Option<String> {
        let Self::Map(entries) = self else { return None };
        let mut numbers = Vec::new();
        for (node, number) in entries {
            let place =
                node.strip_prefix('n')?.parse().ok().filter(|place| (1..=CHARS_MAX).contains(place))?;
            numbers.resize(numbers.len().max(place), "·".to_owned());
            numbers[place - 1] = number.as_int()?.to_string();
        }
        Some(numbers.join(" "))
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

/// Returns "3 keys" or "3 items".
#[must_use]
pub fn size_text(size: usize, is_dict: bool) -> String {
    pluralize(size, if is_dict { "key" } else { "item" })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Snapshot;

    #[test]
    fn a_badge_has_a_whole_collection_or_its_size_with_a_unit() {
        let json = |text| Value::from_json(text).unwrap();
        assert_eq!(json("[[1000, 2000, 3000]]").badge_text(), "1 item");
        let set_of = |members: &[i64]| {
            Snapshot::write(|writer| {
                let set = writer.open(ValueShape::Set, 0);
                members.iter().for_each(|member| writer.leaf(ValueShape::Int(*member)));
                writer.close(set);
            })
        };
        let of_json = |text| Snapshot::of_json(&json(text));
        for (value, size, text) in [
            (set_of(&[99]), 1, "{99}"),
            (set_of(&[]), 0, "{}"),
            (of_json(r#"{"n1": [1, 2], "n2": [3]}"#), 2, "2 keys"),
            (of_json("[1000, 2000, 3000]"), 3, "3 items"),
            (of_json(r#"{"lamp": 12}"#), 1, "lamp=12"),
            (of_json(r#"{"n3": 17, "n1": 5, "n2": 130}"#), 3, "5 130 17"),
            (of_json(r#"{"n4": 17, "n1": 5, "n2": 130}"#), 3, "5 130 · 17"),
        ] {
            let summary = value.root().collection_summary("seen").unwrap();
            assert_eq!((summary.badge_text(), summary.badge_number()), (text.to_owned(), Some(size)));
        }
    }
}
