//! Finds the requests that the clients and actors of a scenario have sent, as actions that send them again.

use super::{LiveAction, SentContent};
use std::collections::BTreeMap;
use trace::{EventKind, Payload, ProcessId, ProcessKind, StreamEvent, Time, Trace, Value};

#[derive(Clone, PartialEq)]
pub struct TimedRequest {
    pub at: Time,
    pub action: LiveAction,
}

/// Returns the requests in order. All bytes that a client has sent over one connection count as one.
#[must_use]
pub fn scenario_requests(trace: &Trace) -> Vec<TimedRequest> {
    let has_program = started(trace);
    let is_request = |from: &ProcessId, to: &ProcessId| !has_program[from.index()] && has_program[to.index()];
    let mut requests = Vec::new();
    let mut connections = BTreeMap::new();
    let mut is_call = false;
    for event in &trace.events {
        match &event.kind {
            EventKind::Send { from, to, payload, .. } if is_request(from, to) => {
                requests.extend(
                    resend(*from, *to, payload, is_call).map(|action| TimedRequest { at: event.at, action }),
                );
            }
            EventKind::Stream { connection, detail: StreamEvent::Connect { from, to } }
                if is_request(from, to) =>
            {
                connections.insert(connection, requests.len());
                requests.push(TimedRequest {
                    at: event.at,
                    action: LiveAction::Send {
                        from: *from,
                        to: *to,
                        content: SentContent::Bytes(Vec::new()),
                    },
                });
            }
            EventKind::Stream { connection, detail: StreamEvent::Arrive { to, data } }
                if has_program[to.index()] =>
            {
                let request = connections.get(connection).map(|index| &mut requests[*index].action);
                if let Some(LiveAction::Send { content: SentContent::Bytes(bytes), .. }) = request {
                    bytes.extend_from_slice(data);
                }
            }
            _ => {}
        }
        is_call = matches!(event.kind, EventKind::Invoke { .. });
    }
    requests
}

/// Returns for each process whether it runs a program. The scenario plays the others.
fn started(trace: &Trace) -> Vec<bool> {
    let mut started: Vec<_> = trace.processes.iter().map(|info| info.kind == ProcessKind::Node).collect();
    for event in &trace.events {
        if let EventKind::Start { process, incarnation: 0 } = event.kind {
            started[process.index()] = true;
        }
    }
    started
}

/// Returns `None` for an actor's response.
fn resend(from: ProcessId, to: ProcessId, payload: &Payload, is_call: bool) -> Option<LiveAction> {
    let content = match payload {
        Payload::Body(Value::Map(fields)) if is_call => {
            let body = Value::Map(fields.iter().filter(|(name, _)| name != "msg_id").cloned().collect());
            return Some(LiveAction::Request { client: from, node: to, body: body.to_json() });
        }
        Payload::Body(body) if body.get("in_reply_to").is_some() => return None,
        Payload::Body(body) => SentContent::Body(body.to_json()),
        Payload::Text(line) => SentContent::Line(line.clone()),
    };
    Some(LiveAction::Send { from, to, content })
}
