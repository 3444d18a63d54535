//! Maps values to small IDs, which searches can compare and hash cheaply.

use indexmap::IndexSet;
use rustc_hash::FxBuildHasher;
use trace::Value;

/// Assigns IDs to values in order of first appearance, from 0. Maps that differ only in key order share an
/// ID, as they are equal [`Value`]s.
#[derive(Debug, Default)]
pub struct Interner {
    keys: IndexSet<InternKey, FxBuildHasher>,
    values: Vec<Value>,
}

/// A hashable form of a value. Values other than integers and strings use their canonical text.
#[derive(Debug, PartialEq, Eq, Hash)]
enum InternKey {
    Int(i64),
    Text(String),
    Other(String),
}

impl Interner {
    pub fn intern(&mut self, value: &Value) -> u32 {
        let (index, is_new) = self.keys.insert_full(key(value));
        if is_new {
            self.values.push(value.clone());
        }
        u32::try_from(index).expect("a history has fewer values than 2^32")
    }

    /// Returns the ID of a value without interning it.
    #[must_use]
    pub fn find(&self, value: &Value) -> Option<u32> {
        self.keys.get_index_of(&key(value)).and_then(|index| u32::try_from(index).ok())
    }

    #[must_use]
    pub fn value(&self, id: u32) -> &Value {
        &self.values[id as usize]
    }

    #[must_use]
    pub fn len(&self) -> usize {
        self.values.len()
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.values.is_empty()
    }
}

fn key(value: &Value) -> InternKey {
    match value {
        Value::Int(int) => InternKey::Int(*int),
        Value::Text(text) => InternKey::Text(text.clone()),
        _ => {
            let mut text = String::new();
            write_canonical(value, &mut text);
            InternKey::Other(text)
        }
    }
}

/// Writes the value in a JSON-like form with sorted map keys.
fn write_canonical(value: &Value, out: &mut String) {
    match value {
        Value::List(items) => {
            out.push('[');
            for item in items {
                write_canonical(item, out);
                out.push(',');
            }
            out.push(']');
        }
        Value::Map(pairs) => {
            let mut pairs: Vec<_> = pairs.iter().collect();
            pairs.sort_by(|(a, _), (b, _)| a.cmp(b));
            out.push('{');
            for (key, value) in pairs {
                out.push_str(&Value::text(key.as_str()).to_json());
                out.push(':');
                write_canonical(value, out);
                out.push(',');
            }
            out.push('}');
        }
        other => out.push_str(&other.to_json()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_share_an_id_exactly_when_they_are_equal() {
        let json = |text| Value::from_json(text).unwrap();
        let mut interner = Interner::default();
        let first = interner.intern(&json(r#"{"a": 1, "b": [2]}"#));
        assert_eq!(interner.intern(&json(r#"{"b": [2], "a": 1}"#)), first);
        let different = ["1", "1.0", "\"1\"", "null", "true", "[]", "[[]]", "{}", "[1, 2]", "[12]"];
        for (index, text) in different.iter().enumerate() {
            assert_eq!(interner.intern(&json(text)), index as u32 + 1, "{text}");
            assert_eq!(interner.value(index as u32 + 1), &json(text));
        }
        assert_eq!(
            (interner.len(), interner.find(&json("[12]")), interner.find(&json("13"))),
            (11, Some(10), None)
        );
    }
}
