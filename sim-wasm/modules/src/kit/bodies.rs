//! Reads and writes the fields of messages and records. A peer may run a learner's program, so any field can be
//! missing or invalid.

use crate::kit::error_codes::NOT_SUPPORTED;
use crate::kit::{Message, NodeContext, list};
use trace::{ProcessId, Value};

/// Returns null for a missing field.
pub fn field(body: &Value, name: &str) -> Value {
    body.get(name).cloned().unwrap_or(Value::Null)
}

/// Adds or replaces a field. A body that is no map becomes one.
pub fn set_field(body: &mut Value, name: &str, value: Value) {
    if let Value::Map(pairs) = body {
        pairs.retain(|(existing, _)| existing != name);
        pairs.push((name.to_owned(), value));
    } else {
        *body = Value::map([(name, value)]);
    }
}

/// Returns no pairs for a value that is no map.
pub fn pairs(body: &Value) -> &[(String, Value)] {
    if let Value::Map(pairs) = body { pairs } else { &[] }
}

/// Returns an empty text for a field that is missing or no text.
pub fn text<'a>(body: &'a Value, name: &str) -> &'a str {
    body.get(name).and_then(Value::as_text).unwrap_or_default()
}

/// Returns no items for a field that is missing or no list.
pub fn items<'a>(body: &'a Value, name: &str) -> &'a [Value] {
    if let Some(Value::List(items)) = body.get(name) { items } else { &[] }
}

pub fn without_field(body: &Value, name: &str) -> Value {
    Value::Map(pairs(body).iter().filter(|(existing, _)| existing != name).cloned().collect())
}

/// Returns a text without quotes, and any other value as JSON.
pub fn to_text(value: &Value) -> String {
    value.as_text().map_or_else(|| value.to_json(), str::to_owned)
}

/// Reads a term or an index. It is 0 if it's missing, negative, or too large for 32-bit platforms.
pub fn natural(body: &Value, name: &str) -> usize {
    let read = || usize::try_from(i32::try_from(body.get(name)?.as_int()?).ok()?).ok();
    read().unwrap_or(0)
}

pub const fn int(number: usize) -> Value {
    Value::Int(number as i64)
}

pub fn text_or_null(text: Option<&str>) -> Value {
    text.map_or(Value::Null, Value::text)
}

pub fn names<'a>(nodes: impl IntoIterator<Item = &'a ProcessId>, context: &NodeContext<'_, '_>) -> Value {
    list(nodes.into_iter().map(|node| Value::text(context.name(*node))))
}

/// Responds with error 10 (not supported) if the sender waits for a response.
pub fn reject_unknown(message: &Message<'_>, supported: &str, context: &mut NodeContext<'_, '_>) {
    if message.get("msg_id").is_some() && message.in_reply_to().is_none() {
        context.reply_error(message, NOT_SUPPORTED, format!("this node supports {supported}"));
    }
}
