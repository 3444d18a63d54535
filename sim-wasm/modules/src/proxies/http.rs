//! HTTP in message bodies: `request {method, path, headers, text}` → `request_ok {status, headers, text}`.

use crate::kit::bodies::field;
use trace::Value;

pub const OK: i64 = 200;
pub const NOT_AUTHENTICATED: i64 = 401;
pub const NO_ROUTE: i64 = 404;
pub const SERVER_ERROR: i64 = 500;
pub const BAD_GATEWAY: i64 = 502;
pub const NO_INSTANCE: i64 = 503;
pub const GATEWAY_TIMEOUT: i64 = 504;

pub fn header<'a>(body: &'a Value, name: &str) -> Option<&'a str> {
    body.get("headers")?.get(name)?.as_text()
}

pub fn set_field(body: &mut Value, name: &str, value: Value) {
    let mut pairs = if let Value::Map(pairs) = body { std::mem::take(pairs) } else { Vec::new() };
    pairs.push((name.to_owned(), value));
    *body = Value::map(pairs);
}

pub fn set_header(body: &mut Value, name: &str, value: &str) {
    let mut headers = field(body, "headers");
    set_field(&mut headers, name, Value::text(value));
    set_field(body, "headers", headers);
}

pub fn response(status: i64, text: &str) -> Value {
    Value::map([
        ("status", Value::Int(status)),
        ("headers", Value::Map(Vec::new())),
        ("text", Value::text(text)),
    ])
}

/// Returns the fields of a response without its type and message IDs.
pub fn response_fields(response: &Value) -> [(&'static str, Value); 3] {
    ["status", "headers", "text"].map(|name| (name, field(response, name)))
}
