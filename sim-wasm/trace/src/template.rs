//! Placeholders in texts, such as `{leader.term}`, and the paths of fields.

use crate::Value;
use std::borrow::Cow;

/// This replaces a placeholder that names nothing.
pub const UNKNOWN_VALUE: &str = "(unknown)";

#[must_use]
pub fn is_path(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"_-.".contains(&byte))
}

/// Replaces each placeholder. Other braces stay, so that a text can show JSON.
#[must_use]
pub fn fill(template: &str, lookup: &dyn Fn(&str) -> Option<String>) -> String {
    let mut parts = template.split('{');
    let mut text = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        match part.split_once('}').filter(|(path, _)| is_path(path)) {
            Some((path, rest)) => text.extend([lookup(path).as_deref().unwrap_or(UNKNOWN_VALUE), rest]),
            None => text.extend(["{", part]),
        }
    }
    text
}

/// Follows a path such as `log.0.term` or `log.length`.
#[must_use]
pub fn field<'a>(value: &'a Value, path: &str) -> Option<Cow<'a, Value>> {
    let (key, rest) = path.split_once('.').unwrap_or((path, ""));
    let length = |length: usize| (path == "length").then_some(Cow::Owned(Value::Int(length as i64)));
    let (child, count) = match value {
        _ if path.is_empty() => return Some(Cow::Borrowed(value)),
        Value::List(items) => (key.parse().ok().and_then(|index: usize| items.get(index)), items.len()),
        Value::Map(pairs) => (value.get(key), pairs.len()),
        _ => return None,
    };
    child.map_or_else(|| length(count), |child| field(child, rest))
}

/// Returns JSON, except that a string has no quotes.
#[must_use]
pub fn literal(value: &Value) -> String {
    value.as_text().map_or_else(|| value.to_json(), str::to_owned)
}

/// Returns a value as it reads in a sentence: `a, b and c` for a list.
#[must_use]
pub fn in_words(value: &Value) -> String {
    let Value::List(items) = value else { return literal(value) };
    let words: Vec<String> = items.iter().map(literal).collect();
    crate::join_with(&words, "and", "nothing")
}
