//! Translates the `:value` of a Jepsen operation into the named fields of Maelstrom's messages, which the
//! checks read.

use super::builder::{Dialect, HistoryEntry};
use crate::history::Operation;
use trace::Value;

pub struct JepsenDialect {
    /// Whether all reads, writes and compare-and-sets have a `[key value]` pair as their value.
    is_keyed: bool,
}

type RequestFields = Vec<(String, Value)>;

impl JepsenDialect {
    /// Detects whether the registers have keys, which requires the whole history.
    pub fn detect(operations: &[(u32, Value)]) -> Self {
        let text = |operation: &Value, name: &str| operation.get(name)?.as_text().map(str::to_owned);
        let mut has_register_calls = false;
        let mut all_keyed = true;
        for (_, operation) in operations {
            let function = text(operation, "f").unwrap_or_default();
            let is_call = text(operation, "type").as_deref() == Some("invoke");
            if is_call && ["read", "write", "cas"].contains(&function.as_str()) {
                has_register_calls = true;
                all_keyed &= is_keyed(&function, operation.get("value").unwrap_or(&Value::Null));
            }
        }
        Self { is_keyed: has_register_calls && all_keyed }
    }

    fn register_input(&self, entry: &HistoryEntry) -> Result<RequestFields, String> {
        let (key, value) = if self.is_keyed {
            let [key, value] = value_pair(entry, "a key and a value")?;
            (Some(("key".to_owned(), key.clone())), value)
        } else {
            (None, &entry.value)
        };
        let fields = match (entry.function.as_str(), value) {
            ("read", Value::Null) => Vec::new(),
            ("cas", Value::List(items)) if items.len() == 2 => {
                vec![("from".to_owned(), items[0].clone()), ("to".to_owned(), items[1].clone())]
            }
            ("cas", other) => return Err(format!("the value of a `cas` must be [from to], not {other}")),
            (_, value) => single_field("value", value),
        };
        Ok(key.into_iter().chain(fields).collect())
    }

    fn read_output(&self, entry: &HistoryEntry, call: &Operation) -> Result<Value, String> {
        let value = if self.is_keyed {
            let [key, value] = value_pair(entry, "a key and a value")?;
            if call.argument("key") != Some(key) {
                let requested = call.argument("key").unwrap_or(&Value::Null);
                return Err(format!("the call reads key {requested}, but its response is about key {key}"));
            }
            value
        } else {
            &entry.value
        };
        let messages = matches!(value, Value::List(_)).then(|| ("messages", value.clone()));
        Ok(Value::map([("value", value.clone())].into_iter().chain(messages)))
    }
}

impl Dialect for JepsenDialect {
    fn input(&self, entry: &HistoryEntry) -> Result<RequestFields, String> {
        let value = &entry.value;
        Ok(match entry.function.as_str() {
            "read" | "write" | "cas" => self.register_input(entry)?,
            "enqueue" => single_field("value", value),
            "add" => vec![("element".to_owned(), value.clone()), ("delta".to_owned(), value.clone())],
            "broadcast" => single_field("message", value),
            "echo" => single_field("echo", value),
            "txn" => single_field("txn", &pad_reads(value)),
            "send" => parse_send(value).map_or_else(
                || single_field("txn", value),
                |(key, message)| vec![("key".to_owned(), key), ("msg".to_owned(), message.clone())],
            ),
            "poll" => Vec::new(),
            _ if *value == Value::Null => Vec::new(),
            _ => single_field("value", value),
        })
    }

    fn output(&self, entry: &HistoryEntry, call: &Operation) -> Result<Value, String> {
        let value = &entry.value;
        let response = |name: &str| Value::Map(single_field(name, value));
        Ok(match entry.function.as_str() {
            "read" => self.read_output(entry, call)?,
            "write" | "cas" | "add" | "broadcast" | "enqueue" => Value::Null,
            "dequeue" => response("value"),
            "generate" => response("id"),
            "echo" if matches!(value, Value::Map(_)) => value.clone(),
            "echo" => response("echo"),
            "txn" => response("txn"),
            "send" => Value::map([("offset", send_offset(value))]),
            "poll" => {
                parse_poll(value).map_or_else(|| response("txn"), |messages| Value::map([("msgs", messages)]))
            }
            _ if *value == Value::Null => Value::Null,
            _ => response("value"),
        })
    }
}

fn single_field(name: &str, value: &Value) -> RequestFields {
    vec![(name.to_owned(), value.clone())]
}

fn is_keyed(function: &str, value: &Value) -> bool {
    match value {
        Value::List(pair) if pair.len() == 2 => match function {
            "read" => pair[1] == Value::Null,
            "cas" => matches!(&pair[1], Value::List(change) if change.len() == 2),
            _ => true,
        },
        _ => false,
    }
}

fn value_pair<'a>(entry: &'a HistoryEntry, expected: &str) -> Result<[&'a Value; 2], String> {
    match &entry.value {
        Value::List(items) if items.len() == 2 => Ok([&items[0], &items[1]]),
        other => Err(format!("the value of this `{}` must be {expected}, not {other}", entry.function)),
    }
}

/// Adds a placeholder for the result to each read of a transaction: `["r", k]` becomes `["r", k, null]`.
pub fn pad_reads(transaction: &Value) -> Value {
    let Value::List(micro_ops) = transaction else { return transaction.clone() };
    let pad = |micro_op: &Value| match micro_op {
        Value::List(parts) if parts.len() == 2 && parts[0].as_text() == Some("r") => {
            Value::List(parts.iter().cloned().chain([Value::Null]).collect())
        }
        other => other.clone(),
    };
    Value::List(micro_ops.iter().map(pad).collect())
}

/// Returns the arguments if the transaction consists of one micro-operation called `name`, as in
/// `[[:send k message]]`.
fn single_micro_op<'a>(value: &'a Value, name: &str) -> Option<&'a [Value]> {
    let Value::List(micro_ops) = value else { return None };
    let [Value::List(parts)] = micro_ops.as_slice() else { return None };
    let (first, rest) = parts.split_first()?;
    (first.as_text() == Some(name)).then_some(rest)
}

/// Returns the key and message of `[[:send key message]]`. The key becomes a string, to match the keys of
/// poll results.
fn parse_send(value: &Value) -> Option<(Value, &Value)> {
    let [key, message] = single_micro_op(value, "send")? else { return None };
    let text = key.as_text().map_or_else(|| key.to_json(), str::to_owned);
    Some((Value::Text(text), message))
}

/// Returns the offset of `[[:send key [offset message]]]`, or null if there is none.
fn send_offset(value: &Value) -> Value {
    match parse_send(value) {
        Some((_, Value::List(pair))) if pair.len() == 2 => pair[0].clone(),
        _ => Value::Null,
    }
}

/// Returns the messages of `[[:poll {key [[offset message] ...]}]]`.
fn parse_poll(value: &Value) -> Option<Value> {
    match single_micro_op(value, "poll")? {
        [] => Some(Value::Map(Vec::new())),
        [messages @ Value::Map(_)] => Some(messages.clone()),
        _ => None,
    }
}
