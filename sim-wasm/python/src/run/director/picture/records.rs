//! Turns the events of a run into the rows of `run.messages`, `run.operations` and `run.segments`.

use crate::interpreter::values::to_python;
use engine::World;
use monty_types::MontyObject;
use std::collections::BTreeMap;
use trace::{
    ConnectionId, DropReason, Event, EventKind, OpOutcome, Payload, ProcessId, StreamEvent, Time, Value,
};

type RowFields = Vec<(&'static str, MontyObject)>;

pub struct RowUpdate {
    pub list: &'static str,
    pub index: usize,
    /// The fields that are new in this row.
    pub fields: RowFields,
}

#[derive(Debug, Default)]
pub struct RunRecords {
    seen: usize,
    connections: BTreeMap<ConnectionId, [ProcessId; 2]>,
    segments: usize,
}

pub fn milliseconds(time: Time) -> MontyObject {
    MontyObject::float(time.0 as f64 / 1_000.0)
}

impl RunRecords {
    /// Returns the updates since the last call, for the lists that `is_used` accepts.
    pub fn updates(&mut self, world: &World, is_used: impl Fn(&str) -> bool) -> Vec<RowUpdate> {
        let log = &world.recorder().log;
        let mut updates = Vec::new();
        for event in log.iter_from(self.seen) {
            updates.extend(is_used("messages").then(|| message(world, event)).flatten());
            updates.extend(is_used("operations").then(|| operation(world, event)).flatten());
            updates.extend(is_used("segments").then(|| self.segment(world, event)).flatten());
        }
        self.seen = log.len();
        updates
    }

    fn segment(&mut self, world: &World, event: &Event) -> Option<RowUpdate> {
        let EventKind::Stream { connection, detail } = &event.kind else { return None };
        let (kind, to, data) = match detail {
            StreamEvent::Connect { from, to } => {
                self.connections.insert(*connection, [*from, *to]);
                ("connect", *to, &[][..])
            }
            StreamEvent::Arrive { to, data } => ("data", *to, &data[..]),
            StreamEvent::End { to } => ("end", *to, &[][..]),
            StreamEvent::Reset { to } => ("reset", *to, &[][..]),
            StreamEvent::Accept | StreamEvent::Refuse | StreamEvent::Handle { .. } => return None,
        };
        let ends = self.connections.get(connection)?;
        let fields = vec![
            ("kind", MontyObject::string(kind)),
            ("src", name(world, ends[usize::from(ends[0] == to)])),
            ("dest", name(world, to)),
            ("connection", MontyObject::int(connection.index() as i64)),
            ("data", MontyObject::bytes(data)),
            ("arrived", milliseconds(event.at)),
        ];
        self.segments += 1;
        Some(RowUpdate { list: "segments", index: self.segments - 1, fields })
    }
}

fn message(world: &World, event: &Event) -> Option<RowUpdate> {
    let at = milliseconds(event.at);
    let flag = MontyObject::bool;
    let (message, fields) = match &event.kind {
        EventKind::Send { message, from, to, payload } => {
            let mut fields =
                vec![("src", name(world, *from)), ("dest", name(world, *to)), ("body", body(payload))];
            fields.extend([("sent", at), ("arrived", MontyObject::none()), ("lost", flag(false))]);
            fields.extend([("lost_at", MontyObject::none()), ("intercepted", flag(false))]);
            (message, fields)
        }
        EventKind::Deliver { message, copy: 0, .. } => (message, vec![("arrived", at)]),
        EventKind::Drop { message, copy: 0, reason } => {
            let is_intercepted = flag(*reason == DropReason::Intercepted);
            (message, vec![("lost", flag(true)), ("lost_at", at), ("intercepted", is_intercepted)])
        }
        _ => return None,
    };
    Some(RowUpdate { list: "messages", index: message.index(), fields })
}

fn operation(world: &World, event: &Event) -> Option<RowUpdate> {
    let at = milliseconds(event.at);
    let none = MontyObject::none;
    let (op, fields) = match &event.kind {
        EventKind::Invoke { op, client, node, body: request } => {
            let mut fields = vec![("client", name(world, *client)), ("node", name(world, *node))];
            fields.extend([("request", body(request)), ("response", none()), ("start", at), ("end", none())]);
            (op, fields)
        }
        EventKind::Return { op, outcome } => {
            let response = match outcome {
                OpOutcome::Ok(response) | OpOutcome::Refused { body: response, .. } => body(response),
                OpOutcome::Unknown { code: 0 } => none(),
                OpOutcome::Unknown { code } => {
                    to_python(&Value::map([("type", Value::text("error")), ("code", Value::Int(*code))]))
                }
            };
            (op, vec![("response", response), ("end", at)])
        }
        _ => return None,
    };
    Some(RowUpdate { list: "operations", index: op.index(), fields })
}

fn name(world: &World, process: ProcessId) -> MontyObject {
    MontyObject::string(world.directory().name(process))
}

/// A body is always a dict, so that a picture needs no test for a damaged message.
fn body(payload: &Payload) -> MontyObject {
    match payload {
        Payload::Body(body @ Value::Map(_)) => to_python(body),
        Payload::Body(other) => to_python(&Value::map([("text", Value::text(other.to_json()))])),
        Payload::Text(line) => to_python(&Value::map([("text", Value::text(line.as_str()))])),
    }
}
