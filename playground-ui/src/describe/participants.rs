//! Finds the processes that an event involves, for the process filter.

use super::EventDescriber;
use trace::{ConnectionId, EventId, EventKind, FaultKind, ProcessId, StreamEvent};

impl EventDescriber<'_> {
    /// Returns all involved processes, such as both ends of a message or of each cut link.
    pub fn participants(&self, id: EventId) -> Vec<ProcessId> {
        match self.event(id).map(|event| &event.kind) {
            Some(EventKind::Send { from, to, .. }) => vec![*from, *to],
            Some(
                EventKind::Copy { message, .. }
                | EventKind::Deliver { message, .. }
                | EventKind::Drop { message, .. },
            ) => self.sent_message(*message).map_or_else(Vec::new, |sent| vec![sent.from, sent.to]),
            Some(EventKind::Invoke { client, node, .. }) => vec![*client, *node],
            Some(EventKind::Stream { connection, detail }) => self.stream_participants(*connection, detail),
            Some(EventKind::FaultStart { kind, .. }) => kind.processes(),
            Some(EventKind::FaultEnd { fault }) => {
                self.trace_index.fault(self.trace, *fault).map_or_else(Vec::new, FaultKind::processes)
            }
            _ => self.trace_index.process_of(self.trace, id).into_iter().collect(),
        }
    }

    fn stream_participants(&self, connection: ConnectionId, event: &StreamEvent) -> Vec<ProcessId> {
        let endpoints = || self.trace_index.connection(connection).map(|info| vec![info.from, info.to]);
        match event {
            StreamEvent::Connect { from, to } => vec![*from, *to],
            StreamEvent::Accept | StreamEvent::Refuse => endpoints().unwrap_or_default(),
            StreamEvent::Arrive { to, .. } | StreamEvent::End { to } | StreamEvent::Reset { to } => {
                endpoints().unwrap_or_else(|| vec![*to])
            }
            StreamEvent::Handle { by } => vec![*by],
        }
    }
}
