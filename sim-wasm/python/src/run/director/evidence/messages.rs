//! Converts messages, with the deliveries and drops of their copies, into dicts for scenarios.

use super::queries::dict;
use crate::interpreter::values::to_python;
use crate::run::director::clients::requests::{ReceivedMessage, body_of};
use crate::run::director::host::{event_to_python, time_to_python};
use engine::{Directory, Recorder, World};
use monty_types::MontyObject;
use std::collections::BTreeMap;
use std::sync::Arc;
use trace::{DropReason, EventId, EventKind, MessageId, Payload, ProcessId, Time, Value};

/// A field that is `None` matches every message.
#[derive(Debug, Default)]
pub struct MessageFilter {
    pub from: Option<ProcessId>,
    pub to: Option<ProcessId>,
    pub kind: Option<String>,
}

impl MessageFilter {
    fn matches_link(&self, from: ProcessId, to: ProcessId) -> bool {
        self.from.is_none_or(|expected| expected == from) && self.to.is_none_or(|expected| expected == to)
    }
}

struct DeliveredCopy {
    at: Time,
    event: EventId,
    altered: Option<Arc<Payload>>,
}

struct DroppedCopy {
    at: Time,
    event: EventId,
    reason: DropReason,
}

#[derive(Default)]
struct MessageCopies {
    created: u32,
    delivered: Vec<DeliveredCopy>,
    dropped: Vec<DroppedCopy>,
}

/// Converts a message that reached a client or an actor.
pub fn received_to_python(world: &World, message: &ReceivedMessage) -> MontyObject {
    let ReceivedMessage { from, to, ref payload, at, event } = *message;
    let name = |id| MontyObject::string(world.directory().name(id));
    dict([
        ("src", name(from)),
        ("dest", name(to)),
        ("body", body_of(payload).as_ref().map_or_else(MontyObject::none, to_python)),
        ("text", text_of(payload)),
        ("at", time_to_python(at)),
        ("event", event_to_python(event)),
        ("events", MontyObject::list([event_to_python(event)])),
    ])
}

fn text_of(payload: &Payload) -> MontyObject {
    match payload {
        Payload::Body(_) => MontyObject::none(),
        Payload::Text(text) => MontyObject::string(text.as_str()),
    }
}

/// Returns the messages that match the filter, in the order in which they were sent.
pub fn list(recorder: &Recorder, directory: &Directory, filter: &MessageFilter) -> MontyObject {
    let copies = copies_by_message(recorder);
    let name = |id: ProcessId| MontyObject::string(recorder.processes[id.index()].name.as_str());
    let mut found = Vec::new();
    for (index, event) in recorder.log.iter().enumerate() {
        let EventKind::Send { message, from, to, payload } = &event.kind else { continue };
        if !filter.matches_link(*from, *to) {
            continue;
        }
        let body = body_of(payload);
        let kind = body.as_ref().and_then(|body| body.get("type")).and_then(Value::as_text);
        if filter.kind.is_some() && filter.kind.as_deref() != kind {
            continue;
        }
        let outcomes = &copies[message];
        let sent = EventId(u32::try_from(index).unwrap_or(u32::MAX));
        let mut events = vec![event_to_python(sent)];
        events.extend(outcomes.delivered.iter().map(|copy| event_to_python(copy.event)));
        events.extend(outcomes.dropped.iter().map(|copy| event_to_python(copy.event)));
        let finished = outcomes.delivered.len() + outcomes.dropped.len();
        found.push(dict([
            ("id", MontyObject::int(i64::from(message.0))),
            ("src", name(*from)),
            ("dest", name(*to)),
            ("body", body.as_ref().map_or_else(MontyObject::none, to_python)),
            ("text", text_of(payload)),
            ("bytes", MontyObject::int(directory.line(*from, *to, payload).len() as i64)),
            ("sent_at", time_to_python(event.at)),
            ("event", event_to_python(sent)),
            ("cause", event.cause.map_or_else(MontyObject::none, event_to_python)),
            ("delivered", MontyObject::list(outcomes.delivered.iter().map(delivery_to_python))),
            ("dropped", MontyObject::list(outcomes.dropped.iter().map(drop_to_python))),
            ("in_flight", MontyObject::int(i64::from(outcomes.created) - finished as i64)),
            ("events", MontyObject::list(events)),
        ]));
    }
    MontyObject::list(found)
}

fn copies_by_message(recorder: &Recorder) -> BTreeMap<MessageId, MessageCopies> {
    let mut copies: BTreeMap<MessageId, MessageCopies> = BTreeMap::new();
    for (index, event) in recorder.log.iter().enumerate() {
        let id = EventId(u32::try_from(index).unwrap_or(u32::MAX));
        match &event.kind {
            EventKind::Send { message, .. } | EventKind::Copy { message, .. } => {
                copies.entry(*message).or_default().created += 1;
            }
            EventKind::Deliver { message, altered, .. } => {
                copies.entry(*message).or_default().delivered.push(DeliveredCopy {
                    at: event.at,
                    event: id,
                    altered: altered.clone(),
                });
            }
            EventKind::Drop { message, reason, .. } => {
                copies.entry(*message).or_default().dropped.push(DroppedCopy {
                    at: event.at,
                    event: id,
                    reason: *reason,
                });
            }
            _ => {}
        }
    }
    copies
}

fn delivery_to_python(DeliveredCopy { at, event, altered }: &DeliveredCopy) -> MontyObject {
    let (text, body) = match altered.as_deref() {
        Some(Payload::Text(text)) => (MontyObject::string(text.as_str()), MontyObject::none()),
        Some(Payload::Body(body)) => (MontyObject::none(), to_python(body)),
        None => (MontyObject::none(), MontyObject::none()),
    };
    dict([("at", time_to_python(*at)), ("event", event_to_python(*event)), ("text", text), ("body", body)])
}

fn drop_to_python(DroppedCopy { at, event, reason }: &DroppedCopy) -> MontyObject {
    let reason = match reason {
        DropReason::Loss => "loss",
        DropReason::Cut => "cut",
        DropReason::ReceiverDown => "dead",
        DropReason::Corrupted => "damaged",
        DropReason::Overflow => "overflow",
        DropReason::Intercepted => "intercepted",
    };
    dict([
        ("at", time_to_python(*at)),
        ("event", event_to_python(*event)),
        ("reason", MontyObject::string(reason)),
    ])
}
