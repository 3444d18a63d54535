//! What the table, the details and a screen reader need of an event besides its sentence, which is
//! `trace::tell`'s, the same here as in a terminal.

mod bytes;
mod category;
mod counterpart;
mod faults;
mod participants;
mod pretty;
mod properties;

pub use bytes::format_bytes;
pub use category::EventCategory;
pub use pretty::pretty;

use crate::strings::events as say;
use picture::TraceIndex;
use trace::{Event, EventId, EventKind, MessageId, OpOutcome, Payload, ProcessId, StreamEvent, Trace};

/// An event as a row.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct EventSummary {
    /// Who.
    pub process: String,
    /// What.
    pub description: String,
}

/// A run with its index: what words are made from.
#[derive(Debug, Clone, Copy)]
pub struct EventDescriber<'a> {
    /// The run.
    pub trace: &'a Trace,
    /// Its index.
    pub trace_index: &'a TraceIndex,
}

impl<'a> EventDescriber<'a> {
    /// An event, by its number.
    pub fn event(&self, id: EventId) -> Option<&'a Event> {
        self.trace.events.get(id.index())
    }

    /// A process's name.
    pub fn name(&self, process: ProcessId) -> &'a str {
        self.trace.processes.get(process.index()).map_or("?", |info| info.name.as_str())
    }

    /// The sending of a message: from, to, what.
    pub fn sent_message(&self, message: MessageId) -> Option<(ProcessId, ProcessId, &'a Payload)> {
        match &self.event(self.trace_index.send_event(message)?)?.kind {
            EventKind::Send { from, to, payload, .. } => Some((*from, *to, payload)),
            _ => None,
        }
    }

    /// What an event carried, when it carried something.
    pub fn payload(&self, id: EventId) -> Option<&'a Payload> {
        match &self.event(id)?.kind {
            EventKind::Send { payload, .. } | EventKind::Invoke { body: payload, .. } => Some(payload),
            EventKind::Deliver { altered: Some(payload), .. } => Some(payload),
            EventKind::Copy { message, .. }
            | EventKind::Deliver { message, .. }
            | EventKind::Drop { message, .. } => self.sent_message(*message).map(|(_, _, payload)| payload),
            EventKind::Return { outcome: OpOutcome::Ok(body) | OpOutcome::Refused { body, .. }, .. } => {
                Some(body)
            }
            _ => None,
        }
    }

    /// What arrived over a connection, when it can be read.
    pub fn segment_text(&self, id: EventId) -> Option<&'a str> {
        match &self.event(id)?.kind {
            EventKind::Stream { detail: StreamEvent::Arrive { data, .. }, .. } => {
                picture::printable_text(data)
            }
            _ => None,
        }
    }

    /// An event in words.
    pub fn summary(&self, id: EventId) -> EventSummary {
        let process = self.trace_index.process_of(self.trace, id).map(|process| self.name(process));
        let process = process.unwrap_or(match self.event(id).map(|event| &event.kind) {
            Some(EventKind::Phase(_)) => say::SCENARIO,
            Some(EventKind::Violation { .. }) => say::CHECK,
            _ => say::NETWORK,
        });
        EventSummary { process: process.to_owned(), description: trace::describe(self.trace, id) }
    }
}

#[cfg(test)]
mod tests;
