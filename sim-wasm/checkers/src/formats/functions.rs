//! Translates the `:value` of a Jepsen operation into the named fields of Maelstrom's messages, which the
//! checks read.

use super::FunctionRenames;
use super::builder::{Dialect, HistoryEntry};
use super::fields::{is_call, rewinds, text_of, value_of};
use super::normalize::RawEntry;
use crate::history::Operation;
use trace::Value;

pub struct JepsenDialect<'a> {
    functions: FunctionRenames<'a>,
    keys: KeyNotation,
}

/// How an operation says which of several independent objects it uses.
#[derive(Clone, Copy, PartialEq)]
enum KeyNotation {
    None,
    /// The value is `[key value]`, as `jepsen.independent` writes it. A `cas` may have `[key from to]`.
    Pair,
    /// The operation has a field `key`.
    Field,
}

/// If all calls of these functions have pairs as values, the first item is a key.
const ACCESSES: [&str; 6] = ["read", "write", "cas", "dequeue", "acquire", "release"];

/// These functions can have keys too. Their pairs alone prove nothing, because an element may be a pair.
const INSERTIONS: [&str; 3] = ["add", "enqueue", "broadcast"];

const KEYED_CAS: &str = "it can be [key [from to]] or [key from to] if all other calls have [key value]";

type RequestFields = Vec<(String, Value)>;

struct KeyedValue<'a> {
    key: Option<&'a Value>,
    value: &'a Value,
}

impl<'a> JepsenDialect<'a> {
    /// Detects whether the objects have keys, which requires the whole history.
    pub fn detect(entries: &[RawEntry], functions: FunctionRenames<'a>) -> Self {
        let plain = Self { functions, keys: KeyNotation::None };
        let calls = entries.iter().map(|entry| &entry.map).filter(|map| is_call(map));
        let calls = calls.map(|call| (plain.name_in_check(text_of(call, "f")), call));
        let keys = if calls.clone().all(|(_, call)| call.get("key").is_some()) {
            KeyNotation::Field
        } else if calls.clone().any(|(function, _)| ACCESSES.contains(&function))
            && calls
                .clone()
                .all(|(function, call)| !can_have_key(function) || is_keyed(function, value_of(call)))
        {
            KeyNotation::Pair
        } else {
            KeyNotation::None
        };
        Self { functions, keys }
    }

    fn name_in_check<'s>(&'s self, function: &'s str) -> &'s str {
        self.functions.iter().find(|(from, _)| *from == function).map_or(function, |(_, to)| to)
    }

    fn key_and_value<'e>(&self, entry: &'e HistoryEntry) -> Result<KeyedValue<'e>, String> {
        match self.keys {
            KeyNotation::Pair if can_have_key(self.name_in_check(&entry.function)) => match &entry.value {
                Value::List(pair) if pair.len() == 2 => {
                    Ok(KeyedValue { key: Some(&pair[0]), value: &pair[1] })
                }
                other => Err(format!(
                    "the value of this `{}` must be a key and a value, not {other}",
                    entry.function
                )),
            },
            KeyNotation::Field => Ok(KeyedValue { key: entry.raw.get("key"), value: &entry.value }),
            _ => Ok(KeyedValue { key: None, value: &entry.value }),
        }
    }

    fn read_output(&self, entry: &HistoryEntry, call: &Operation) -> Result<Value, String> {
        let KeyedValue { key, value } = self.key_and_value(entry)?;
        if let Some((requested, key)) =
            call.argument("key").zip(key).filter(|(requested, key)| requested != key)
        {
            return Err(format!("the call reads key {requested}, but its response is about key {key}"));
        }
        let messages = matches!(value, Value::List(_)).then(|| ("messages", value.clone()));
        Ok(Value::map([("value", value.clone())].into_iter().chain(messages)))
    }
}

impl Dialect for JepsenDialect<'_> {
    fn input(&self, entry: &HistoryEntry) -> Result<RequestFields, String> {
        if let ("cas", KeyNotation::Pair, Value::List(parts)) =
            (self.name_in_check(&entry.function), self.keys, &entry.value)
            && parts.len() == 3
        {
            return Ok(["key", "from", "to"].map(str::to_owned).into_iter().zip(parts.clone()).collect());
        }
        let KeyedValue { key, value } = self.key_and_value(entry)?;
        let fields = match (self.name_in_check(&entry.function), value) {
            ("cas", Value::List(pair)) if pair.len() == 2 => {
                vec![("from".to_owned(), pair[0].clone()), ("to".to_owned(), pair[1].clone())]
            }
            ("cas", _) => {
                return Err(format!("the value of a `cas` must be [from to], not {value}; {KEYED_CAS}"));
            }
            ("write" | "enqueue", _) => single_field("value", value),
            ("add", _) => vec![("element".to_owned(), value.clone()), ("delta".to_owned(), value.clone())],
            ("remove", _) => single_field("element", value),
            ("broadcast", _) => single_field("message", value),
            ("echo", _) => single_field("echo", value),
            ("txn", _) => single_field("txn", &without_read_results(value)),
            ("send", _) => parse_send(value).map_or_else(
                || single_field("txn", value),
                |SendStep { key, message }| {
                    vec![("key".to_owned(), key), ("msg".to_owned(), message.clone())]
                },
            ),
            ("poll", Value::List(polls)) if polls.len() > 1 => single_field("txn", value),
            // Without `keys`, the client forgets all its positions.
            ("assign", _) if rewinds(&entry.raw) => Vec::new(),
            ("assign" | "subscribe", _) => single_field("keys", value),
            ("poll", _) | (_, Value::Null) => Vec::new(),
            _ => single_field("value", value),
        };
        Ok(key.map(|key| ("key".to_owned(), key.clone())).into_iter().chain(fields).collect())
    }

    fn output(&self, entry: &HistoryEntry, call: &Operation) -> Result<Value, String> {
        let value = &entry.value;
        let response = |name: &str| Value::Map(single_field(name, value));
        Ok(match self.name_in_check(&entry.function) {
            _ if call.argument("txn").is_some() => response("txn"),
            "read" | "dequeue" | "get" | "pop" | "take" => self.read_output(entry, call)?,
            "write" | "cas" | "add" | "remove" | "broadcast" | "enqueue" | "assign" | "subscribe" => {
                Value::Null
            }
            "generate" => response("id"),
            "echo" if matches!(value, Value::Map(_)) => value.clone(),
            "echo" => response("echo"),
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

fn can_have_key(function: &str) -> bool {
    ACCESSES.contains(&function) || INSERTIONS.contains(&function)
}

fn is_keyed(function: &str, value: &Value) -> bool {
    let Value::List(parts) = value else { return false };
    match (function, parts.as_slice()) {
        ("cas", [_, Value::List(change)]) => change.len() == 2,
        ("cas", _) => parts.len() == 3,
        _ => parts.len() == 2,
    }
}

/// Returns whether the value is a list of Elle's micro-operations, such as `[[:r 1 nil] [:append 1 2]]`.
pub fn is_transaction(value: &Value) -> bool {
    let is_micro_op = |item: &Value| matches!(item, Value::List(parts) if parts.len() > 1 && matches!(parts[0].as_text(), Some("r" | "w" | "append")));
    matches!(value, Value::List(items) if !items.is_empty() && items.iter().all(is_micro_op))
}

/// Returns a transaction as it was requested: each read becomes `["r", key, null]`.
pub fn without_read_results(transaction: &Value) -> Value {
    let Value::List(micro_ops) = transaction else { return transaction.clone() };
    let clear = |micro_op: &Value| match micro_op {
        Value::List(parts) if matches!(parts.len(), 2 | 3) && parts[0].as_text() == Some("r") => {
            Value::List(parts[..2].iter().cloned().chain([Value::Null]).collect())
        }
        other => other.clone(),
    };
    Value::List(micro_ops.iter().map(clear).collect())
}

/// Returns the arguments if the transaction consists of one micro-operation called `name`, as in
/// `[[:send k message]]`.
fn single_micro_op<'a>(value: &'a Value, name: &str) -> Option<&'a [Value]> {
    let Value::List(micro_ops) = value else { return None };
    let [Value::List(parts)] = micro_ops.as_slice() else { return None };
    let (first, rest) = parts.split_first()?;
    (first.as_text() == Some(name)).then_some(rest)
}

struct SendStep<'a> {
    key: Value,
    message: &'a Value,
}

/// Returns the key and message of `[[:send key message]]`. The key becomes a string, to match the keys of
/// poll results.
fn parse_send(value: &Value) -> Option<SendStep<'_>> {
    let [key, message] = single_micro_op(value, "send")? else { return None };
    let text = key.as_text().map_or_else(|| key.to_json(), str::to_owned);
    Some(SendStep { key: Value::Text(text), message })
}

/// Returns the offset of `[[:send key [offset message]]]`, or null if there is none.
fn send_offset(value: &Value) -> Value {
    match parse_send(value) {
        Some(SendStep { message: Value::List(pair), .. }) if pair.len() == 2 => pair[0].clone(),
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
