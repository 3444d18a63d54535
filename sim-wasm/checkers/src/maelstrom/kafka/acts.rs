//! What each operation sent, polled and committed, with keys and messages as numbers.

use super::super::words::{items, response_location, whole};
use crate::history::{History, Operation};
use crate::intern::Interner;
use crate::verdict::{Location, Malformed};
use indexmap::{IndexMap, IndexSet};
use rustc_hash::FxBuildHasher;
use std::collections::BTreeSet;
use trace::Value;

/// The functions of a log.
const FUNCTIONS: [&str; 6] = ["send", "poll", "txn", "commit_offsets", "list_committed_offsets", "assign"];

/// A key by number.
pub(super) type Key = u32;

/// A message by number.
pub(super) type Message = u32;

/// Where a message stands: its offset and the message.
pub(super) type Entry = (i64, Message);

/// A map by things that are hashed fast, in the order in which they came.
pub(super) type Map<K, V> = IndexMap<K, V, FxBuildHasher>;

/// All operations of a history as acts.
pub(super) struct Acts<'a> {
    /// The history.
    pub history: &'a History,
    /// In order of their calls.
    pub all: Vec<Act<'a>>,
    keys: IndexSet<String, FxBuildHasher>,
    messages: Interner,
}

/// One operation.
pub(super) struct Act<'a> {
    /// The operation.
    pub operation: &'a Operation,
    /// What it sends, in order.
    pub sends: Vec<Sent>,
    /// From where it asks for messages, by key; `None` when it does not say.
    pub start_offsets: Option<Map<Key, i64>>,
    /// What it polled, by key, in order.
    pub polled: Map<Key, Vec<Entry>>,
    /// What else it does.
    pub rest: Rest,
}

/// A message that is sent.
#[derive(Debug, Clone, Copy)]
pub(super) struct Sent {
    pub key: Key,
    pub message: Message,
    /// Where it was said to stand, if it was.
    pub offset: Option<i64>,
}

/// What an operation does that neither sends nor polls.
pub(super) enum Rest {
    /// Nothing.
    Nothing,
    /// It assigns itself these keys, or nobody knows which.
    Assign(Option<Vec<Key>>),
    /// It commits these offsets.
    Commit(Vec<(Key, i64)>),
    /// It asks for the committed offsets of these keys, and was given these.
    List(Vec<Key>, Vec<(Key, i64)>),
}

type Taken<T> = Result<T, Malformed>;

impl<'a> Acts<'a> {
    pub(super) fn read(history: &'a History) -> Taken<Self> {
        let mut acts =
            Self { history, all: Vec::new(), keys: IndexSet::default(), messages: Interner::default() };
        for operation in &history.operations {
            let act = acts.act(operation)?;
            acts.all.push(act);
        }
        Ok(acts)
    }

    /// The name of a key, in quotes.
    pub(super) fn key(&self, key: Key) -> String {
        Value::text(self.key_name(key)).to_json()
    }

    /// The name of a key.
    pub(super) fn key_name(&self, key: Key) -> &str {
        self.keys.get_index(key as usize).map_or("?", String::as_str)
    }

    /// A message.
    pub(super) fn message(&self, message: Message) -> &Value {
        self.messages.value(message)
    }

    /// The client of an act.
    pub(super) fn who(&self, act: &Act<'_>) -> &'a str {
        self.history.client(act.operation)
    }

    /// `c1's send on n1 (3 to 5 ms)`.
    pub(super) fn describe(&self, act: &Act<'_>) -> String {
        let what = match act.operation.f.as_str() {
            "txn" => "transaction",
            "commit_offsets" => "commit",
            "list_committed_offsets" => "list of committed offsets",
            f => f,
        };
        self.history.describe_as(act.operation, what)
    }

    fn act(&mut self, operation: &'a Operation) -> Taken<Act<'a>> {
        let mut act = Act {
            operation,
            sends: Vec::new(),
            start_offsets: None,
            polled: Map::default(),
            rest: Rest::Nothing,
        };
        match operation.f.as_str() {
            "send" => act.sends.push(self.send(operation)?),
            "poll" => self.poll(&mut act)?,
            "txn" => self.transaction(&mut act)?,
            "commit_offsets" => {
                let offsets = operation.required("offsets")?;
                act.rest = Rest::Commit(self.offsets(offsets, operation.called)?);
            }
            "list_committed_offsets" => act.rest = self.list(operation)?,
            "assign" => {
                let keys = operation.argument("keys").filter(|keys| **keys != Value::Null);
                act.rest = Rest::Assign(keys.map(|keys| self.keys(keys, operation.called)).transpose()?);
            }
            _ => return Err(operation.unknown_function(&FUNCTIONS)),
        }
        Ok(act)
    }

    fn send(&mut self, operation: &Operation) -> Taken<Sent> {
        let key = self.key_of(operation.required("key")?, operation.called)?;
        let message = self.messages.number(operation.required("msg")?);
        let offset = operation.response_field("offset")?;
        let offset =
            offset.map(|offset| whole(offset, response_location(operation), "an offset")).transpose()?;
        Ok(Sent { key, message, offset })
    }

    fn poll(&mut self, act: &mut Act<'_>) -> Taken<()> {
        let operation = act.operation;
        if let Some(offsets) = operation.argument("offsets").filter(|offsets| **offsets != Value::Null) {
            act.start_offsets = Some(self.offsets(offsets, operation.called)?.into_iter().collect());
        }
        match operation.response_field("msgs")? {
            Some(response) => self.parse_poll_response(response, act),
            None => Ok(()),
        }
    }

    /// `{"txn": [["send", "a", 1], ["poll"]]}`, given back as
    /// `{"txn": [["send", "a", [0, 1]], ["poll", {"a": [[0, 1]]}]]}`.
    fn transaction(&mut self, act: &mut Act<'_>) -> Taken<()> {
        let operation = act.operation;
        let requested = items(operation.required("txn")?, operation.called, "`txn`")?;
        let Some(response) = operation.response_field("txn")? else {
            return requested.iter().try_for_each(|step| self.parse_step(act, step, None));
        };
        let response = items(response, response_location(operation), "`txn` in the response")?;
        if requested.len() != response.len() {
            let reason = format!(
                "the response to `txn` has {} steps, but its request has {}",
                response.len(),
                requested.len()
            );
            return Err(Malformed::at(response_location(operation), reason));
        }
        requested
            .iter()
            .zip(response)
            .try_for_each(|(step, response)| self.parse_step(act, step, Some(response)))
    }

    fn parse_step(&mut self, act: &mut Act<'_>, parse_step: &Value, response: Option<&Value>) -> Taken<()> {
        let location = act.operation.called;
        match items(parse_step, location, "a step of `txn`")? {
            [Value::Text(f), key, message] if f == "send" => {
                let (key, message) = (self.key_of(key, location)?, self.messages.number(message));
                let offset = match response {
                    Some(response) => {
                        Some(self.parse_send_response(act.operation, response, (key, message))?)
                    }
                    None => None,
                };
                act.sends.push(Sent { key, message, offset });
                Ok(())
            }
            [Value::Text(f)] if f == "poll" => match response {
                Some(Value::List(response)) if matches!(response.as_slice(), [Value::Text(f), _] if f == "poll") => {
                    self.parse_poll_response(&response[1], act)
                }
                Some(response) => Err(mismatch(act.operation, "[\"poll\", messages by key]", response)),
                None => Ok(()),
            },
            _ => {
                let reason = format!(
                    "a step of `txn` must be [\"send\", key, message] or [\"poll\"], not {parse_step}"
                );
                Err(Malformed::at(location, reason))
            }
        }
    }

    /// The offset in `["send", key, [offset, message]]`.
    fn parse_send_response(
        &mut self,
        operation: &Operation,
        response: &Value,
        sent: (Key, Message),
    ) -> Taken<i64> {
        let wants = "[\"send\", key, [offset, message]] with the key and the message of the request";
        if let Value::List(step) = response
            && let [Value::Text(f), key, Value::List(entry)] = step.as_slice()
            && f == "send"
            && let [offset, message] = entry.as_slice()
            && (self.key_of(key, response_location(operation))?, self.messages.number(message)) == sent
        {
            return whole(offset, response_location(operation), "an offset");
        }
        Err(mismatch(operation, wants, response))
    }

    fn parse_poll_response(&mut self, response: &Value, act: &mut Act<'_>) -> Taken<()> {
        let location = response_location(act.operation);
        for (key, entries) in pairs(response, location, "the polled messages")? {
            let key = self.key_number(key);
            let entries = items(entries, location, "the polled messages of a key")?;
            let polled = act.polled.entry(key).or_default();
            for entry in entries {
                let [offset, message] = items(entry, location, "a polled message")? else {
                    let reason = format!("a polled message must be [offset, message], not {entry}");
                    return Err(Malformed::at(location, reason));
                };
                polled.push((whole(offset, location, "an offset")?, self.messages.number(message)));
            }
        }
        act.polled.retain(|_, entries| !entries.is_empty());
        Ok(())
    }

    fn list(&mut self, operation: &Operation) -> Taken<Rest> {
        let keys = self.keys(operation.required("keys")?, operation.called)?;
        let response = match operation.response_field("offsets")? {
            Some(response) => self.offsets(response, response_location(operation))?,
            None => Vec::new(),
        };
        Ok(Rest::List(keys, response))
    }

    /// Offsets by key; a key with null has none.
    fn offsets(&mut self, value: &Value, location: Location) -> Taken<Vec<(Key, i64)>> {
        let pairs = pairs(value, location, "`offsets`")?.iter().filter(|(_, offset)| *offset != Value::Null);
        pairs.map(|(key, offset)| Ok((self.key_number(key), whole(offset, location, "an offset")?))).collect()
    }

    /// Keys, each once, in order.
    fn keys(&mut self, value: &Value, location: Location) -> Taken<Vec<Key>> {
        let keys = items(value, location, "`keys`")?.iter().map(|key| self.key_of(key, location));
        let keys: BTreeSet<Key> = keys.collect::<Taken<_>>()?;
        Ok(keys.into_iter().collect())
    }

    /// A key is a text, or a whole number, which stands for its digits as in a map.
    fn key_of(&mut self, value: &Value, location: Location) -> Taken<Key> {
        match value {
            Value::Text(name) => Ok(self.key_number(name)),
            Value::Int(number) => Ok(self.key_number(&number.to_string())),
            _ => Err(Malformed::at(location, format!("a key must be a text or a whole number, not {value}"))),
        }
    }

    fn key_number(&mut self, name: &str) -> Key {
        let index = self.keys.get_index_of(name).unwrap_or_else(|| self.keys.insert_full(name.to_owned()).0);
        Key::try_from(index).expect("a history has fewer keys than 2^32")
    }
}

fn pairs<'v>(value: &'v Value, location: Location, what: &str) -> Taken<&'v [(String, Value)]> {
    match value {
        Value::Map(pairs) => Ok(pairs),
        _ => Err(Malformed::at(location, format!("{what} must be a map by key, not {value}"))),
    }
}

fn mismatch(operation: &Operation, wants: &str, response: &Value) -> Malformed {
    Malformed::at(
        response_location(operation),
        format!("a step in the response to `txn` must be {wants}, not {response}"),
    )
}
