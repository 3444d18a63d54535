//! Parses each operation into its sends, polls and commits. Keys and messages are interned.

use super::super::values::{require_int, require_list, response_location};
use crate::fast_map::FastMap;
use crate::history::{History, Operation};
use crate::intern::Interner;
use crate::verdict::{FindingSubject, Location, MalformedEvidence};
use indexmap::IndexSet;
use rustc_hash::FxBuildHasher;
use std::collections::BTreeSet;
use trace::Value;

const FUNCTIONS: [&str; 7] =
    ["send", "poll", "txn", "commit_offsets", "list_committed_offsets", "assign", "subscribe"];

/// An interned key.
pub(super) type KeyIndex = u32;

/// An interned message.
pub(super) type MessageIndex = u32;

/// An offset and the message at that offset.
pub(super) type PolledMessage = (i64, MessageIndex);

/// The parsed operations of a history.
pub(super) struct KafkaOps<'a> {
    pub history: &'a History,
    /// The operations in call order.
    pub all: Vec<KafkaOp<'a>>,
    keys: IndexSet<String, FxBuildHasher>,
    messages: Interner,
}

pub(super) struct KafkaOp<'a> {
    pub operation: &'a Operation,
    pub sends: Vec<KafkaSend>,
    /// The offset at which a poll asks to start, by key. `None` if the request has no offsets.
    pub start_offsets: Option<FastMap<KeyIndex, i64>>,
    /// The polled messages of each key, in the order of the response.
    pub polled: FastMap<KeyIndex, Vec<PolledMessage>>,
    pub action: ConsumerAction,
}

#[derive(Debug, Clone, Copy)]
pub(super) struct KafkaSend {
    pub key: KeyIndex,
    pub message: MessageIndex,
    /// The acknowledged offset, or `None` if the send did not succeed.
    pub offset: Option<i64>,
}

/// The effect of an operation that neither sends nor polls.
pub(super) enum ConsumerAction {
    None,
    /// The keys that the client assigns to itself, or `None` if the request doesn't name them.
    Assign(Option<Vec<KeyIndex>>),
    Commit(Vec<(KeyIndex, i64)>),
    /// The requested keys, and the committed offsets in the response.
    List(Vec<KeyIndex>, Vec<(KeyIndex, i64)>),
}

type ParseResult<T> = Result<T, MalformedEvidence>;

impl<'a> KafkaOps<'a> {
    pub(super) fn read(history: &'a History) -> ParseResult<Self> {
        let mut ops =
            Self { history, all: Vec::new(), keys: IndexSet::default(), messages: Interner::default() };
        for operation in &history.operations {
            let op = ops.parse_operation(operation)?;
            ops.all.push(op);
        }
        Ok(ops)
    }

    pub(super) fn quoted_key(&self, key: KeyIndex) -> String {
        Value::text(self.key_name(key)).to_json()
    }

    pub(super) fn key_name(&self, key: KeyIndex) -> &str {
        self.keys.get_index(key as usize).map_or("?", String::as_str)
    }

    pub(super) fn message(&self, message: MessageIndex) -> &Value {
        self.messages.value(message)
    }

    /// Returns the subject of an anomaly that one response shows by itself.
    pub(super) fn subject(&self, key: KeyIndex, symptom: &KafkaOp<'_>) -> FindingSubject {
        let key = Some(Value::text(self.key_name(key)));
        FindingSubject { key, symptom: symptom.operation.returned, ..FindingSubject::default() }
    }

    /// Returns the subject of an anomaly in which a response contradicts what another one said about a message.
    pub(super) fn broken_promise(
        &self,
        key: KeyIndex,
        message: Option<MessageIndex>,
        promise: &KafkaOp<'_>,
        symptom: &KafkaOp<'_>,
    ) -> FindingSubject {
        let value = message.map(|message| self.message(message).clone());
        FindingSubject { value, promise: promise.operation.returned, ..self.subject(key, symptom) }
    }

    pub(super) fn client(&self, op: &KafkaOp<'_>) -> &'a str {
        self.history.client(op.operation)
    }

    /// Returns a text such as `c1's send on n1 (3 to 5 ms)`.
    pub(super) fn describe(&self, op: &KafkaOp<'_>) -> String {
        let subject = match op.operation.function.as_str() {
            "txn" => "transaction",
            "commit_offsets" => "commit",
            "list_committed_offsets" => "list of committed offsets",
            f => f,
        };
        self.history.describe_as(op.operation, subject)
    }

    fn parse_operation(&mut self, operation: &'a Operation) -> ParseResult<KafkaOp<'a>> {
        let mut op = KafkaOp {
            operation,
            sends: Vec::new(),
            start_offsets: None,
            polled: FastMap::default(),
            action: ConsumerAction::None,
        };
        match operation.function.as_str() {
            "send" | "poll" if operation.argument("txn").is_some() => self.parse_transaction(&mut op)?,
            "send" => op.sends.push(self.parse_send(operation)?),
            "poll" => self.parse_poll(&mut op)?,
            "txn" => self.parse_transaction(&mut op)?,
            "commit_offsets" => {
                let offsets = operation.required_argument("offsets")?;
                op.action = ConsumerAction::Commit(self.parse_offsets(offsets, operation.called)?);
            }
            "list_committed_offsets" => op.action = self.parse_offset_listing(operation)?,
            "assign" | "subscribe" => {
                let keys = operation.argument("keys").filter(|keys| **keys != Value::Null);
                op.action = ConsumerAction::Assign(
                    keys.map(|keys| self.parse_keys(keys, operation.called)).transpose()?,
                );
            }
            _ => return Err(operation.unknown_function(&FUNCTIONS)),
        }
        Ok(op)
    }

    fn parse_send(&mut self, operation: &Operation) -> ParseResult<KafkaSend> {
        let key = self.parse_key(operation.required_argument("key")?, operation.called)?;
        let message = self.messages.intern(operation.required_argument("msg")?);
        let offset = operation.response_field("offset")?;
        let offset = offset
            .map(|offset| require_int(offset, response_location(operation), "an offset"))
            .transpose()?;
        Ok(KafkaSend { key, message, offset })
    }

    fn parse_poll(&mut self, op: &mut KafkaOp<'_>) -> ParseResult<()> {
        let operation = op.operation;
        if let Some(offsets) = operation.argument("offsets").filter(|offsets| **offsets != Value::Null) {
            op.start_offsets = Some(self.parse_offsets(offsets, operation.called)?.into_iter().collect());
        }
        match operation.response_field("msgs")? {
            Some(response) => self.parse_poll_response(response, op),
            None => Ok(()),
        }
    }

    /// Parses a request such as `{"txn": [["send", "a", 1], ["poll"]]}` and its response,
    /// such as `{"txn": [["send", "a", [0, 1]], ["poll", {"a": [[0, 1]]}]]}`.
    fn parse_transaction(&mut self, op: &mut KafkaOp<'_>) -> ParseResult<()> {
        let operation = op.operation;
        let requested = require_list(operation.required_argument("txn")?, operation.called, "`txn`")?;
        let Some(response) = operation.response_field("txn")? else {
            return requested.iter().try_for_each(|step| self.parse_step(op, step, None));
        };
        let response = require_list(response, response_location(operation), "`txn` in the response")?;
        if requested.len() != response.len() {
            let reason = format!(
                "the response to `txn` has {} steps, but its request has {}",
                response.len(),
                requested.len()
            );
            return Err(MalformedEvidence::at(response_location(operation), reason));
        }
        requested
            .iter()
            .zip(response)
            .try_for_each(|(step, response)| self.parse_step(op, step, Some(response)))
    }

    fn parse_step(
        &mut self,
        op: &mut KafkaOp<'_>,
        step: &Value,
        response: Option<&Value>,
    ) -> ParseResult<()> {
        let location = op.operation.called;
        match require_list(step, location, "a step of `txn`")? {
            [Value::Text(f), key, message] if f == "send" => {
                let key = self.parse_key(key, location)?;
                let message = self.messages.intern(message);
                let offset = match response {
                    Some(response) => Some(self.parse_send_response(op.operation, response, key, message)?),
                    None => None,
                };
                op.sends.push(KafkaSend { key, message, offset });
                Ok(())
            }
            [Value::Text(f)] if f == "poll" => match response {
                Some(Value::List(response)) if matches!(response.as_slice(), [Value::Text(f), _] if f == "poll") => {
                    self.parse_poll_response(&response[1], op)
                }
                Some(response) => Err(mismatch(op.operation, "[\"poll\", messages by key]", response)),
                None => Ok(()),
            },
            _ => {
                let reason =
                    format!("a step of `txn` must be [\"send\", key, message] or [\"poll\"], not {step}");
                Err(MalformedEvidence::at(location, reason))
            }
        }
    }

    /// Returns the offset in `["send", key, [offset, message]]`.
    fn parse_send_response(
        &mut self,
        operation: &Operation,
        response: &Value,
        sent_key: KeyIndex,
        sent_message: MessageIndex,
    ) -> ParseResult<i64> {
        let expected = "[\"send\", key, [offset, message]] with the key and the message of the request";
        if let Value::List(step) = response
            && let [Value::Text(f), key, Value::List(entry)] = step.as_slice()
            && f == "send"
            && let [offset, message] = entry.as_slice()
            && (self.parse_key(key, response_location(operation))?, self.messages.intern(message))
                == (sent_key, sent_message)
        {
            return require_int(offset, response_location(operation), "an offset");
        }
        Err(mismatch(operation, expected, response))
    }

    fn parse_poll_response(&mut self, response: &Value, op: &mut KafkaOp<'_>) -> ParseResult<()> {
        let location = response_location(op.operation);
        for (key, entries) in require_map(response, location, "the polled messages")? {
            let key = self.intern_key(key);
            let entries = require_list(entries, location, "the polled messages of a key")?;
            let polled = op.polled.entry(key).or_default();
            for entry in entries {
                let [offset, message] = require_list(entry, location, "a polled message")? else {
                    let reason = format!("a polled message must be [offset, message], not {entry}");
                    return Err(MalformedEvidence::at(location, reason));
                };
                polled.push((require_int(offset, location, "an offset")?, self.messages.intern(message)));
            }
        }
        op.polled.retain(|_, entries| !entries.is_empty());
        Ok(())
    }

    fn parse_offset_listing(&mut self, operation: &Operation) -> ParseResult<ConsumerAction> {
        let keys = self.parse_keys(operation.required_argument("keys")?, operation.called)?;
        let response = match operation.response_field("offsets")? {
            Some(response) => self.parse_offsets(response, response_location(operation))?,
            None => Vec::new(),
        };
        Ok(ConsumerAction::List(keys, response))
    }

    /// Parses a map from key to offset, and skips keys whose offset is null.
    fn parse_offsets(&mut self, value: &Value, location: Location) -> ParseResult<Vec<(KeyIndex, i64)>> {
        let pairs =
            require_map(value, location, "`offsets`")?.iter().filter(|(_, offset)| *offset != Value::Null);
        pairs
            .map(|(key, offset)| Ok((self.intern_key(key), require_int(offset, location, "an offset")?)))
            .collect()
    }

    /// Returns the keys sorted and without duplicates.
    fn parse_keys(&mut self, value: &Value, location: Location) -> ParseResult<Vec<KeyIndex>> {
        let keys = require_list(value, location, "`keys`")?.iter().map(|key| self.parse_key(key, location));
        let keys: BTreeSet<KeyIndex> = keys.collect::<ParseResult<_>>()?;
        Ok(keys.into_iter().collect())
    }

    /// Accepts a string or an integer. An integer is converted to a string, like the key of a JSON map.
    fn parse_key(&mut self, value: &Value, location: Location) -> ParseResult<KeyIndex> {
        match value {
            Value::Text(name) => Ok(self.intern_key(name)),
            Value::Int(number) => Ok(self.intern_key(&number.to_string())),
            _ => Err(MalformedEvidence::at(
                location,
                format!("a key must be a text or a whole number, not {value}"),
            )),
        }
    }

    fn intern_key(&mut self, name: &str) -> KeyIndex {
        let index = self.keys.get_index_of(name).unwrap_or_else(|| self.keys.insert_full(name.to_owned()).0);
        KeyIndex::try_from(index).expect("a history has fewer keys than 2^32")
    }
}

fn require_map<'v>(
    value: &'v Value,
    location: Location,
    subject: &str,
) -> ParseResult<&'v [(String, Value)]> {
    match value {
        Value::Map(pairs) => Ok(pairs),
        _ => Err(MalformedEvidence::at(location, format!("{subject} must be a map by key, not {value}"))),
    }
}

fn mismatch(operation: &Operation, expected: &str, response: &Value) -> MalformedEvidence {
    MalformedEvidence::at(
        response_location(operation),
        format!("a step in the response to `txn` must be {expected}, not {response}"),
    )
}
