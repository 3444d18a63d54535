//! Leads from a received message to the line that sent it.

use super::sources::ValueSource;
use super::{TrailStop, ValueCursor};
use crate::run::record::flow::code::{AssignedValue, FlowProbeKind};
use crate::run::record::flow::heap::{EntryKey, FlowShape, ValueId, name_key};
use crate::run::record::flow::run::{ReadingId, RunFlow};
use trace::{Event, EventId, EventKind, Payload, Snapshot, Value};
use worker_api::why::{HopRole, TrailEnd};

/// `gather` and queues hand a message to the program some handlers after it arrived.
const DELIVERIES_MAX: usize = 100;
const COMPARED_CHARS: usize = 20_000;

/// The runtime adds these fields to a body.
pub const ADDED_FIELDS: [&str; 2] = ["msg_id", "in_reply_to"];

struct MessagePart {
    message: EventId,
    path: Vec<EntryKey>,
}

impl RunFlow {
    pub(super) fn event(&self, id: EventId) -> Option<&Event> {
        self.events.get(id.index())
    }

    /// Returns the `Send` event of a message's event.
    pub(super) fn send_event(&self, id: EventId) -> Option<EventId> {
        match self.event(id)?.kind {
            EventKind::Send { .. } => Some(id),
            EventKind::Deliver { message, .. } | EventKind::Drop { message, .. } => {
                self.sends.get(message.index()).copied()
            }
            _ => None,
        }
    }

    fn payload(&self, id: EventId) -> Option<&Payload> {
        let EventKind::Send { payload, .. } = &self.event(self.send_event(id)?)?.kind else { return None };
        Some(payload)
    }

    pub(super) fn body(&self, id: EventId) -> Option<&Value> {
        if let Payload::Body(body) = self.payload(id)? { Some(body) } else { None }
    }

    /// Returns the line that sent the message of an event.
    pub(super) fn sender(&self, id: EventId) -> Option<ReadingId> {
        let send = self.send_event(id)?;
        let cause = self.event(send)?.cause?;
        let is_sibling =
            |event: &&Event| event.cause == Some(cause) && matches!(event.kind, EventKind::Send { .. });
        let nth = self.events[cause.index()..send.index()].iter().filter(is_sibling).count();
        let (sender, payload) = self.handler_of_event(cause)?.sent.get(nth)?;
        sender.filter(|_| Some(&**payload) == self.payload(send))
    }

    /// Applies if the runtime has just created a dict that equals a delivered message.
    pub(super) fn message_source(&self, cursor: &ValueCursor) -> Option<ValueSource<'_>> {
        let reading = cursor.reading;
        match self.kind(reading) {
            FlowProbeKind::Await(_) | FlowProbeKind::Entry(_) => {}
            FlowProbeKind::Bind(_, AssignedValue::Parameter { .. })
                if self.frame(reading).caller.is_none() => {}
            FlowProbeKind::Call(call) if call.is_one_of("loads result") => {}
            _ => return None,
        }
        for depth in 0..=cursor.path.len() {
            let (outer, rest) = cursor.path.split_at(depth);
            let Some(object) = self.heap.part(self.value(reading), outer, reading) else { break };
            if let Some(delivery) = self.delivery_of(object, reading) {
                return Some(self.cross(delivery, cursor, rest));
            }
        }
        // The cursor is on the envelope, or on its `src`.
        let body = self.heap.part(self.value(reading), &[name_key("body")], reading)?;
        let delivery = self.delivery_of(body, reading)?;
        Some(match self.sender(delivery) {
            Some(sender) => ValueSource::last_line(TrailStop::new(HopRole::Sent, sender)),
            None => ValueSource::End(TrailEnd::Outside(delivery)),
        })
    }

    fn delivery_of(&self, body: ValueId, reading: ReadingId) -> Option<EventId> {
        if self.heap.values[body].born != reading || !matches!(self.heap.shape(body), FlowShape::Dict { .. })
        {
            return None;
        }
        let text = self.heap.text(body, reading, COMPARED_CHARS);
        let now = self.handler(reading);
        let earlier = self
            .handlers
            .iter()
            .rev()
            .filter(|handler| handler.globals == now.globals && handler.event <= now.event);
        let is_equal = |sent: &Value| Snapshot::of_json(sent).root().show(COMPARED_CHARS) == text;
        earlier
            .take(DELIVERIES_MAX)
            .map(|handler| handler.event)
            .find(|event| self.body(*event).is_some_and(is_equal))
    }

    fn cross(&self, delivery: EventId, received: &ValueCursor, path: &[EntryKey]) -> ValueSource<'_> {
        let MessagePart { message, path } = self
            .stored_by(delivery, path)
            .unwrap_or_else(|| MessagePart { message: delivery, path: path.to_vec() });
        let Some((sender, payload)) = self.sender(message).zip(self.payload(message)) else {
            return ValueSource::End(TrailEnd::Outside(delivery));
        };
        let sent = self.body_cursor(sender, payload, &path).filter(|sent| self.agree(sent, received));
        let next = sent.map_or(ValueSource::End(TrailEnd::Unknown), ValueSource::Expression);
        ValueSource::Lines(vec![TrailStop::new(HopRole::Sent, sender)], Box::new(next))
    }

    /// For a value that was read from a key-value service, returns the last accepted request that stored it there.
    fn stored_by(&self, response: EventId, path: &[EntryKey]) -> Option<MessagePart> {
        let rest = path.strip_prefix(&[name_key("value")]).filter(|_| self.sender(response).is_none())?;
        let send = self.send_event(response)?;
        let Event { cause, kind: EventKind::Send { from: service, .. }, .. } = self.event(send)? else {
            return None;
        };
        let key = self.body((*cause)?)?.get("key")?;
        let value = self.body(send)?.get("value")?;
        self.sends.iter().rev().filter(|earlier| **earlier < send).find_map(|earlier| {
            let field = match self.body(*earlier)?.get("type")?.as_text()? {
                "write_ok" => "value",
                "cas_ok" => "to",
                _ => return None,
            };
            let Event { cause, kind: EventKind::Send { from, .. }, .. } = self.event(*earlier)? else {
                return None;
            };
            let request = self.body((*cause)?)?;
            let is_match = from == service && request.get("key")? == key && request.get(field)? == value;
            is_match.then_some(MessagePart { message: (*cause)?, path: [&[name_key(field)], rest].concat() })
        })
    }

    /// Finds the body among what the sending line has read.
    pub(super) fn body_cursor(
        &self,
        sender: ReadingId,
        payload: &Payload,
        path: &[EntryKey],
    ) -> Option<ValueCursor> {
        let Payload::Body(Value::Map(fields)) = payload else { return None };
        let own = fields.iter().filter(|(name, _)| !ADDED_FIELDS.contains(&name.as_str()));
        let keys: Vec<EntryKey> = own.map(|(name, _)| name_key(name)).collect();
        let is_body = |reading: &ReadingId| {
            let value = self.value(*reading);
            matches!(self.heap.shape(value), FlowShape::Dict { .. })
                && keys.iter().all(|key| self.heap.last_write(value, key, *reading).is_some())
        };
        Some(ValueCursor::new(self.readings_until(sender).find(is_body)?, path))
    }

    pub(super) fn sending_line(&self, message: EventId) -> Option<TrailStop> {
        let reading = self.sender(message)?;
        let detail = self.body(message).map(|body| Snapshot::of_json(body).root().show(super::DETAIL_CHARS));
        Some(TrailStop { role: HopRole::Sent, reading, detail: detail.unwrap_or_default() })
    }
}
