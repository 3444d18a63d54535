//! Parses the sends and deliveries that a scenario recorded as facts.

use crate::evidence::Record;
use crate::intern::Interner;
use crate::verdict::MalformedEvidence;
use settings::{Setting, word};
use std::collections::BTreeMap;
use trace::Value;

pub(super) const SENT: Setting = word("sent", "sent", "The record field with the id that the process sent.");
pub(super) const DELIVERED: Setting = word(
    "delivered",
    "delivered",
    "The record field with the id of the message that the process delivered to its program.",
);
pub(super) const FROM: Setting =
    word("from", "from", "The field of a delivery that names the message's sender.");
pub(super) const TO: Setting = word(
    "to",
    "to",
    "The field of a sent message that names its receiver or a list of receivers. Without it, the message is for all \
           processes.",
);

/// Returns a field of a record, or `None` if the field is missing or the node has crashed.
///
/// # Errors
/// Fails if the record is neither a map nor null.
pub(super) fn field<'a>(record: &'a Record, name: &str) -> Result<Option<&'a Value>, MalformedEvidence> {
    match &record.value {
        Value::Map(_) => Ok(record.get(name)),
        Value::Null => Ok(None),
        other => Err(MalformedEvidence::at(
            record.location,
            format!("a record must be a map such as {{\"{name}\": 1}}, not {other}"),
        )),
    }
}

/// The configurable names of the record fields.
#[derive(Debug, Clone, Copy)]
pub(super) struct FieldNames<'a> {
    pub sent: &'a str,
    pub delivered: &'a str,
    pub from: &'a str,
    pub to: &'a str,
}

#[derive(Debug)]
pub(super) struct SentMessage<'a> {
    /// An index into [`MessageFacts::names`].
    pub sender: usize,
    /// The sequence number among the sender's messages, starting at 1.
    pub sequence: u32,
    pub id: &'a Value,
    pub record: &'a Record,
    /// The receivers. An empty list means all processes.
    to: Vec<&'a str>,
}

#[derive(Debug, Clone, Copy)]
pub(super) enum FactKind<'a> {
    /// A send, with the message's index into [`MessageFacts::messages`].
    Sent(usize),
    /// A delivery, with the same kind of index.
    Delivered(usize),
    /// A delivery of a message that had not been sent, with the claimed sender and the ID.
    Unsent(&'a str, &'a Value),
}

/// One send or delivery by a process.
#[derive(Debug, Clone, Copy)]
pub(super) struct MessageFact<'a> {
    /// An index into [`MessageFacts::names`].
    pub process: usize,
    pub kind: FactKind<'a>,
    pub record: &'a Record,
}

/// All sends and deliveries, in chronological order.
#[derive(Debug, Default)]
pub(super) struct MessageFacts<'a> {
    pub names: Vec<&'a str>,
    pub messages: Vec<SentMessage<'a>>,
    /// The messages of each sender in send order, as indexes into `messages`.
    pub sent_by: Vec<Vec<usize>>,
    pub all: Vec<MessageFact<'a>>,
    process_indexes: BTreeMap<&'a str, usize>,
    message_indexes: BTreeMap<(usize, u32), usize>,
    ids: Interner,
}

impl<'a> MessageFacts<'a> {
    /// Fails if a delivery names no sender, or if a sender uses an ID twice.
    pub(super) fn read(records: &'a [Record], fields: FieldNames) -> Result<Self, MalformedEvidence> {
        let mut facts = Self::default();
        for record in records {
            if let Some(id) = field(record, fields.sent)? {
                facts.add_send(record, id, fields.to)?;
            }
            if let Some(id) = field(record, fields.delivered)? {
                facts.add_delivery(record, id, fields.from)?;
            }
        }
        Ok(facts)
    }

    fn intern_process(&mut self, name: &'a str) -> usize {
        let next = self.names.len();
        let index = *self.process_indexes.entry(name).or_insert(next);
        if index == next {
            self.names.push(name);
            self.sent_by.push(Vec::new());
        }
        index
    }

    fn add_send(&mut self, record: &'a Record, id: &'a Value, to: &str) -> Result<(), MalformedEvidence> {
        let sender = self.intern_process(&record.node);
        let message = self.messages.len();
        if self.message_indexes.insert((sender, self.ids.intern(id)), message).is_some() {
            let reason =
                format!("{} sent {id} twice, but every message of a sender needs its own id", record.node);
            return Err(MalformedEvidence::at(record.location, reason));
        }
        let to = receivers(record, to)?;
        self.sent_by[sender].push(message);
        let sequence = u32::try_from(self.sent_by[sender].len()).unwrap_or(u32::MAX);
        self.messages.push(SentMessage { sender, sequence, id, record, to });
        self.all.push(MessageFact { process: sender, kind: FactKind::Sent(message), record });
        Ok(())
    }

    fn add_delivery(
        &mut self,
        record: &'a Record,
        id: &'a Value,
        from: &str,
    ) -> Result<(), MalformedEvidence> {
        let from = record.get(from).and_then(Value::as_text).ok_or_else(|| {
            let reason =
                format!("a delivery must name its sender in `{from}`; this record is {}", record.value);
            MalformedEvidence::at(record.location, reason)
        })?;
        let process = self.intern_process(&record.node);
        let sender = self.intern_process(from);
        let found = self.ids.find(id).and_then(|id| self.message_indexes.get(&(sender, id)));
        let kind = found.map_or(FactKind::Unsent(from, id), |message| FactKind::Delivered(*message));
        self.all.push(MessageFact { process, kind, record });
        Ok(())
    }

    pub(super) fn is_addressed_to(&self, message: usize, process: usize) -> bool {
        let to = &self.messages[message].to;
        to.is_empty() || to.contains(&self.names[process])
    }

    pub(super) fn sender_name(&self, message: usize) -> &'a str {
        self.names[self.messages[message].sender]
    }
}

fn receivers<'a>(record: &'a Record, to: &str) -> Result<Vec<&'a str>, MalformedEvidence> {
    let malformed = || {
        MalformedEvidence::at(
            record.location,
            format!("`{to}` must name one or more receivers; this record is {}", record.value),
        )
    };
    match record.get(to) {
        None => Ok(Vec::new()),
        Some(Value::Text(name)) => Ok(vec![name.as_str()]),
        Some(Value::List(names)) if !names.is_empty() => {
            names.iter().map(|name| name.as_text().ok_or_else(malformed)).collect()
        }
        Some(_) => Err(malformed()),
    }
}
