//! Makes any JSON value usable as the key of an ordered map.

use trace::Value;

/// The canonical JSON of a value.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct StoreKey(String);

impl StoreKey {
    pub fn new(value: &Value) -> Self {
        Self(sorted(value).to_json())
    }

    /// Returns a text without its quotes, and any other key as JSON.
    pub fn label(&self) -> &str {
        self.0.strip_prefix('"').and_then(|rest| rest.strip_suffix('"')).unwrap_or(&self.0)
    }
}

/// Sorts the keys of all nested maps, because their order must not affect equality.
fn sorted(value: &Value) -> Value {
    match value {
        Value::Null | Value::Bool(_) | Value::Int(_) | Value::Float(_) | Value::Text(_) => value.clone(),
        Value::List(items) => Value::List(items.iter().map(sorted).collect()),
        Value::Map(pairs) => {
            let mut pairs: Vec<_> = pairs.iter().map(|(key, item)| (key.clone(), sorted(item))).collect();
            pairs.sort_by(|(one, _), (other, _)| one.cmp(other));
            Value::Map(pairs)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn key(json: &str) -> StoreKey {
        StoreKey::new(&Value::from_json(json).unwrap())
    }

    #[test]
    fn two_values_are_the_same_key_only_if_they_are_equal() {
        assert_eq!(key(r#"[{"a": 1, "b": {"c": 2, "d": 3}}]"#), key(r#"[{"b": {"d": 3, "c": 2}, "a": 1}]"#));
        let others = ["1", "1.0", "\"1\"", "true", "null", "[1]", "[1, 2]", "[2, 1]", "{}", r#"{"a": 1}"#];
        for (index, one) in others.iter().enumerate() {
            assert!(others[index + 1..].iter().all(|other| key(one) != key(other)), "{one}");
        }
    }
}
