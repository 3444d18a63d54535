//! Describes events for the table, the details pane and screen readers. The main sentence comes from
//! `trace::describe`, which the command-line tool also uses.

pub mod actions;
mod bytes;
pub mod caption;
mod category;
pub mod cluster;
mod counterpart;
pub mod difference;
mod faults;
mod participants;
mod pretty;
mod properties;

pub use bytes::format_bytes;
pub use category::EventCategory;
pub use pretty::pretty;

use crate::strings::events as texts;
use picture::TraceIndex;
use trace::{Event, EventId, EventKind, MessageId, OpOutcome, Payload, ProcessId, StreamEvent, Trace};

/// The text of one row of the event table.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct EventSummary {
    pub process: String,
    pub description: String,
}

#[derive(Debug, Clone, Copy)]
pub struct EventDescriber<'a> {
    pub trace: &'a Trace,
    pub trace_index: &'a TraceIndex,
}

pub struct AddressedPayload<'a> {
    pub from: ProcessId,
    pub to: ProcessId,
    pub payload: &'a Payload,
}

impl<'a> EventDescriber<'a> {
    pub fn event(&self, id: EventId) -> Option<&'a Event> {
        self.trace.events.get(id.index())
    }

    /// Returns "?" for an unknown process.
    pub fn name(&self, process: ProcessId) -> &'a str {
        self.trace.process_name(process)
    }

    pub fn sent_message(&self, message: MessageId) -> Option<AddressedPayload<'a>> {
        match &self.event(self.trace_index.send_event(message)?)?.kind {
            EventKind::Send { from, to, payload, .. } => {
                Some(AddressedPayload { from: *from, to: *to, payload })
            }
            _ => None,
        }
    }

    pub fn payload(&self, id: EventId) -> Option<&'a Payload> {
        match &self.event(id)?.kind {
            EventKind::Send { payload, .. } | EventKind::Invoke { body: payload, .. } => Some(payload),
            EventKind::Deliver { altered: Some(payload), .. } => Some(payload),
            EventKind::Copy { message, .. }
            | EventKind::Deliver { message, .. }
            | EventKind::Drop { message, .. } => self.sent_message(*message).map(|sent| sent.payload),
            EventKind::Return { outcome: OpOutcome::Ok(body) | OpOutcome::Refused { body, .. }, .. } => {
                Some(body)
            }
            _ => None,
        }
    }

    /// Returns the data of a segment if it is printable text.
    pub fn segment_text(&self, id: EventId) -> Option<&'a str> {
        match &self.event(id)?.kind {
            EventKind::Stream { detail: StreamEvent::Arrive { data, .. }, .. } => {
                picture::printable_text(data)
            }
            _ => None,
        }
    }

    pub fn summary(&self, id: EventId) -> EventSummary {
        let process = self.trace_index.process_of(self.trace, id).map(|process| self.name(process));
        let process = process.unwrap_or(match self.event(id).map(|event| &event.kind) {
            Some(EventKind::Phase(_)) => texts::SCENARIO,
            Some(EventKind::Violation { .. }) => texts::CHECK,
            _ => texts::NETWORK,
        });
        EventSummary { process: process.to_owned(), description: sentence(self.trace, id) }
    }
}

/// Describes an event. A cut that gives the network its shape is not called a fault.
pub fn sentence(trace: &Trace, event: EventId) -> String {
    picture::network_shape(trace, event)
        .map_or_else(|| trace::describe(trace, event), |links| shape_sentence(trace, &links))
}

pub fn shape_sentence(trace: &Trace, links: &[(ProcessId, ProcessId)]) -> String {
    let name = |process: &ProcessId| trace.process_name(*process);
    let links: Vec<String> =
        links.iter().map(|(one, other)| format!("{}–{}", name(one), name(other))).collect();
    crate::strings::cluster::network_shape(&links.join(", "))
}

#[cfg(test)]
mod tests;
