//! Conversions to and from [`Value`] that several families of checks share.

use trace::Value;

/// Converts a count or a duration for the results, saturating at `i64::MAX`.
pub(crate) fn int_value(count: impl TryInto<i64>) -> Value {
    Value::Int(count.try_into().unwrap_or(i64::MAX))
}

/// Returns a string without its quotes, and any other value as JSON. So `true` can serve as a keyword too.
pub(crate) fn unquoted(value: &Value) -> String {
    value.as_text().map_or_else(|| value.to_json(), str::to_owned)
}
