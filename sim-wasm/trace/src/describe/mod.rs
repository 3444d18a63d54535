//! Describes each event in one short sentence, for the page, the terminal and reports.
//!
//! The time of an event is not part of its sentence. An event may refer to an earlier one, as a delivery refers to the
//! message that was sent: the sentence then includes the earlier event's content, if the trace has it.

mod disk;
mod faults;
mod streams;

pub use disk::describe_operation as describe_disk_operation;

use crate::error_codes::describe_error_code;
use crate::{
    DropReason, Event, EventId, EventKind, FaultKind, MessageId, OpId, OpOutcome, Payload, Phase, ProcessId,
    Trace, Value,
};

/// Longer sentences are truncated.
const CHARS_MAX: usize = 240;

/// Returns the sentence for an event, or an empty string if the trace has no such event.
#[must_use]
pub fn describe(trace: &Trace, event: EventId) -> String {
    let Some(found) = trace.events.get(event.index()) else { return String::new() };
    truncate(EventText { trace, event }.sentence(found))
}

/// Returns the name of a fault and what it affects, such as "crash of n1".
#[must_use]
pub fn describe_fault(trace: &Trace, kind: &FaultKind) -> String {
    truncate(EventText { trace, event: EventId(0) }.fault(kind))
}

struct EventText<'a> {
    trace: &'a Trace,
    event: EventId,
}

struct FoundSend<'a> {
    from: ProcessId,
    to: ProcessId,
    payload: &'a Payload,
}

impl EventText<'_> {
    fn sentence(&self, event: &Event) -> String {
        let name = |process: &ProcessId| self.name(*process);
        match &event.kind {
            EventKind::Start { process, incarnation } => describe_start(name(process), *incarnation),
            EventKind::Kill { process } => format!("{} crashes and loses its memory", name(process)),
            EventKind::Exit { process } => format!("{} exits by itself and loses its memory", name(process)),
            EventKind::Leave { process } => format!("{} leaves the cluster and won't return", name(process)),
            EventKind::Pause { process } => format!("{} is paused", name(process)),
            EventKind::Resume { process } => format!("{} resumes", name(process)),
            EventKind::Send { from, to, payload, .. } => self.route(*from, *to, payload),
            EventKind::Copy { message, copy } => self.duplicate(*message, *copy, event),
            EventKind::Deliver { message, altered, .. } => self.delivery(*message, altered.as_deref(), event),
            EventKind::Drop { message, reason, .. } => {
                format!("{}: {}", self.drop_reason(*reason, *message, event), self.message(*message, event))
            }
            EventKind::Timer { process } => format!("a timer fires on {}", name(process)),
            EventKind::Disk { process, op, file, bytes } => {
                format!("{} {}", name(process), disk::describe_operation(*op, file, *bytes))
            }
            EventKind::Synced { process, file, ok } => disk::describe_sync(name(process), file, *ok),
            EventKind::Stream { connection, detail } => self.stream(*connection, detail),
            EventKind::Invoke { client, node, body, .. } => {
                format!("request from {} to {}: {}", name(client), name(node), payload_text(body))
            }
            EventKind::Return { op, outcome } => self.response(*op, outcome),
            EventKind::FaultStart { kind, .. } => self.fault_start(kind),
            EventKind::FaultEnd { fault } => self.fault_end(*fault),
            EventKind::Phase(phase) => describe_phase(*phase).to_owned(),
            EventKind::Log { process, text } => format!("{} logs: {text}", name(process)),
            EventKind::Metric { process, name: metric, value } => {
                format!("{} reports {metric} = {value}", name(process))
            }
            EventKind::ProgramError { process, message, line } => {
                describe_program_error(name(process), message, *line)
            }
            EventKind::Violation { check, reason } => format!("check {check} failed: {reason}"),
        }
    }

    fn name(&self, process: ProcessId) -> &str {
        self.trace.process_name(process)
    }

    fn route(&self, from: ProcessId, to: ProcessId, payload: &Payload) -> String {
        format!("{} → {}: {}", self.name(from), self.name(to), payload_text(payload))
    }

    /// Finds the sender, receiver and payload of a message. The send is usually the event's cause, so that is
    /// tried first.
    fn find_send(&self, message: MessageId, event: &Event) -> Option<FoundSend<'_>> {
        let cause = event.cause.and_then(|cause| self.trace.events.get(cause.index()));
        let earlier = self.trace.events[..self.event.index()].iter().rev();
        cause.into_iter().chain(earlier).find_map(|event| match &event.kind {
            EventKind::Send { message: sent, from, to, payload } if *sent == message => {
                Some(FoundSend { from: *from, to: *to, payload })
            }
            _ => None,
        })
    }

    fn message(&self, message: MessageId, event: &Event) -> String {
        self.find_send(message, event).map_or_else(
            || format!("message {}", message.0),
            |send| self.route(send.from, send.to, send.payload),
        )
    }

    fn duplicate(&self, message: MessageId, copy: u32, event: &Event) -> String {
        format!("duplicated by the network (copy {copy}): {}", self.message(message, event))
    }

    fn delivery(&self, message: MessageId, altered: Option<&Payload>, event: &Event) -> String {
        let Some(altered) = altered else { return format!("delivered: {}", self.message(message, event)) };
        let content = match self.find_send(message, event) {
            Some(FoundSend { from, to, .. }) => self.route(from, to, altered),
            None => payload_text(altered),
        };
        format!("delivered, but corrupted: {content}")
    }

    fn drop_reason(&self, reason: DropReason, message: MessageId, event: &Event) -> String {
        match reason {
            DropReason::Loss => "lost".to_owned(),
            DropReason::Cut => "blocked by a network partition".to_owned(),
            DropReason::ReceiverDown => {
                let to = self.find_send(message, event).map_or("its receiver", |send| self.name(send.to));
                format!("not delivered because {to} is not running")
            }
            DropReason::Corrupted => "corrupted on the way and discarded".to_owned(),
            DropReason::Intercepted => "intercepted on the way, not delivered".to_owned(),
            DropReason::Overflow => "discarded because the link's queue was full".to_owned(),
        }
    }

    fn response(&self, op: OpId, outcome: &OpOutcome) -> String {
        let endpoints =
            self.trace.events[..self.event.index()].iter().rev().find_map(|event| match &event.kind {
                EventKind::Invoke { op: invoked, client, node, .. } if *invoked == op => {
                    Some((*client, *node))
                }
                _ => None,
            });
        let (client, node) =
            endpoints.map_or(("a client", "a node"), |(client, node)| (self.name(client), self.name(node)));
        match outcome {
            OpOutcome::Ok(body) => format!("response from {node} to {client}: {}", payload_text(body)),
            OpOutcome::Refused { code, body } => {
                format!(
                    "error response from {node} to {client}, {}: {}",
                    describe_error_code(*code),
                    payload_text(body)
                )
            }
            // A response is caused by a delivery. A timeout has no cause.
            OpOutcome::Unknown { code: 0 } if !self.has_cause() => {
                format!("{client} got no response from {node} and stopped waiting")
            }
            OpOutcome::Unknown { code } => format!(
                "error response from {node} to {client}, {}: {node} may or may not have carried out the request",
                describe_error_code(*code)
            ),
        }
    }

    fn has_cause(&self) -> bool {
        self.trace.events.get(self.event.index()).is_some_and(|event| event.cause.is_some())
    }
}

fn describe_start(name: &str, incarnation: u32) -> String {
    if incarnation == 1 {
        format!("{name} starts")
    } else {
        format!("{name} restarts (incarnation {incarnation})")
    }
}

fn describe_program_error(name: &str, message: &str, line: Option<u32>) -> String {
    match line {
        Some(line) => format!("error on {name} at line {line}: {message}"),
        None => format!("error on {name}: {message}"),
    }
}

const fn describe_phase(phase: Phase) -> &'static str {
    match phase {
        Phase::Run => "phase run: clients send requests while faults happen",
        Phase::Heal => "phase heal: all faults have ended, and the cluster has time to recover",
        Phase::Recover => "phase recover: the cluster must work correctly again",
    }
}

fn payload_text(payload: &Payload) -> String {
    match payload {
        Payload::Text(text) => format!("{text:?}"),
        Payload::Body(body) => body_text(body),
    }
}

fn body_text(body: &Value) -> String {
    let Value::Map(pairs) = body else {
        return body.to_json();
    };
    let Some(kind) = body.get("type").and_then(Value::as_text) else {
        return body.to_json();
    };
    let rest: Vec<_> = pairs.iter().filter(|(key, _)| key != "type").cloned().collect();
    if rest.is_empty() { kind.to_owned() } else { format!("{kind} {}", Value::Map(rest)) }
}

fn truncate(text: String) -> String {
    match text.char_indices().nth(CHARS_MAX) {
        None => text,
        Some((end, _)) => format!("{}…", &text[..end]),
    }
}

#[cfg(test)]
mod tests;
