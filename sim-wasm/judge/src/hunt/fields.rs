//! Compares the bodies of messages, and puts them into words. In the rules, `keys[]` names a list in any order.

use trace::{Value, describe_error_code};

const CHARS_MAX: usize = 200;

fn as_number(value: &Value) -> Option<f64> {
    match value {
        Value::Int(number) => Some(*number as f64),
        Value::Float(number) => Some(*number),
        Value::Bool(flag) => Some(f64::from(*flag)),
        _ => None,
    }
}

/// Compares as Python does, but allows for rounding, and for a condition that returns `None`.
fn is_alike(first: &Value, second: &Value) -> bool {
    match (first, second) {
        (Value::Int(a), Value::Int(b)) => a == b,
        (Value::Null, Value::Bool(false)) | (Value::Bool(false), Value::Null) => true,
        (Value::List(a), Value::List(b)) => {
            a.len() == b.len() && a.iter().zip(b).all(|(a, b)| is_alike(a, b))
        }
        (Value::Map(a), Value::Map(b)) => {
            a.len() == b.len() && a.iter().all(|(key, a)| second.get(key).is_some_and(|b| is_alike(a, b)))
        }
        _ => match as_number(first).zip(as_number(second)) {
            Some((a, b)) => (a - b).abs() <= 1e-6 * a.abs().max(1.0),
            None => first == second,
        },
    }
}

/// A name with dots reaches into nested dicts.
fn field<'a>(body: &'a Value, name: &str) -> &'a Value {
    name.trim_end_matches("[]").split('.').try_fold(body, Value::get).unwrap_or(&Value::Null)
}

fn has_same_field(first: &Value, second: &Value, name: &str) -> bool {
    match (field(first, name), field(second, name)) {
        (a, b) if is_alike(a, b) => true,
        (Value::List(a), Value::List(b)) if name.ends_with("[]") => {
            let count = |list: &[Value], item| list.iter().filter(|other| is_alike(item, other)).count();
            a.len() == b.len() && a.iter().all(|item| count(a, item) == count(b, item))
        }
        _ => false,
    }
}

fn is_error(body: &Value) -> bool {
    field(body, "type").as_text() == Some("error")
}

fn is_wording(body: &Value, name: &str) -> bool {
    name == "text" && is_error(body)
}

/// Returns the names of the fields, without IDs and the wording of an error.
pub fn content_of(body: &Value) -> Vec<String> {
    let Value::Map(pairs) = body else { return Vec::new() };
    let mut names = Vec::new();
    for (name, _) in pairs {
        if !["type", "msg_id", "in_reply_to"].contains(&name.as_str()) && !is_wording(body, name) {
            names.push(name.clone());
        }
    }
    names
}

/// Returns the first of the fixed fields in which two bodies differ. Of the type, only success or error counts.
pub fn differing_field<'a>(first: &Value, second: &Value, fixed: &'a [String]) -> Option<&'a str> {
    if is_error(first) != is_error(second) {
        return Some("type");
    }
    fixed
        .iter()
        .map(String::as_str)
        .find(|name| !is_wording(first, name) && !has_same_field(first, second, name))
}

/// Returns whether two bodies also agree in what the lesson leaves open.
pub fn is_same_body(first: &Value, second: &Value, fixed: &[String]) -> bool {
    let agrees = |name: &String| {
        let rule = fixed.iter().find(|rule| rule.strip_suffix("[]") == Some(name));
        has_same_field(first, second, rule.unwrap_or(name))
    };
    first == second
        || (has_same_field(first, second, "type")
            && content_of(first).iter().chain(&content_of(second)).all(agrees))
}

/// Shortens a long value to the part in which it first differs from `other`.
fn excerpt(value: &Value, other: &Value) -> String {
    let text = value.to_json();
    let other = other.to_json();
    let shared = text.chars().zip(other.chars()).take_while(|(a, b)| a == b).count();
    let start = if text == other || shared < CHARS_MAX * 3 / 4 { 0 } else { shared - CHARS_MAX / 4 };
    let part: String = text.chars().skip(start).take(CHARS_MAX).collect();
    let before = if start > 0 { "…" } else { "" };
    let after = if text.chars().count() > start + CHARS_MAX { "…" } else { "" };
    format!("{before}{part}{after}")
}

/// A missing field is worth a mention only if `other` is a similar body that has it.
fn describe_field(body: &Value, name: &str, other: &Value) -> Option<String> {
    let value = field(body, name);
    let other_value = field(other, name);
    if *value != Value::Null || body.get(name).is_some() {
        Some(format!("{name} {}", excerpt(value, other_value)))
    } else if *other_value != Value::Null && is_error(body) == is_error(other) {
        Some(format!("without {name}"))
    } else {
        None
    }
}

/// Returns `put (key "tea", value 5)` or `error 22 (precondition failed)`. The reader compares it with `other`.
pub fn describe_body(body: &Value, names: &[String], other: &Value) -> String {
    let mut names: Vec<&str> = names.iter().map(|name| name.trim_end_matches("[]")).collect();
    let kind = match field(body, "code").as_int().filter(|_| is_error(body)) {
        Some(code) => {
            names.retain(|name| *name != "code");
            format!("error {}", describe_error_code(code).trim_start_matches("code "))
        }
        None => field(body, "type").as_text().unwrap_or("a message").to_owned(),
    };
    let mut parts = Vec::new();
    for name in names {
        if name != "type" {
            parts.extend(describe_field(body, name, other));
        }
    }
    if parts.is_empty() { kind } else { format!("{kind} ({})", parts.join(", ")) }
}
