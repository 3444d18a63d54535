//! Connections of a run: who asked whom, when each end was open, and the pieces that went between them.
//!
//! A trace tells of a piece only when it arrives. It is drawn from the event that its sender was handling
//! when it departed, which is the arrival's cause.

use crate::builder::IndexBuilder;
use crate::{Transmission, TransmissionKind, TransmissionOutcome};
use trace::{ConnectionId, EventId, ProcessId, StreamEvent};

/// A connection.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ConnectionInfo {
    /// Which.
    pub id: ConnectionId,
    /// Who asked for it.
    pub from: ProcessId,
    /// Who was asked.
    pub to: ProcessId,
    /// The asking.
    pub requested: EventId,
    /// The yes, when it was one.
    pub accepted: Option<EventId>,
    /// What ended the asker's end and the other one: a no, a reset, a death, or both directions' ends.
    /// `None` while it is open, and for an end that never was.
    pub ended: [Option<EventId>; 2],
    /// How many of the two directions have come to their end.
    closed_directions: u8,
}

impl ConnectionInfo {
    const fn new(id: ConnectionId, from: ProcessId, to: ProcessId, requested: EventId) -> Self {
        Self { id, from, to, requested, accepted: None, ended: [None, None], closed_directions: 0 }
    }

    /// Who is at the other end.
    #[must_use]
    pub fn peer_of(&self, process: ProcessId) -> ProcessId {
        if process == self.to { self.from } else { self.to }
    }

    /// The times at which its ends were open: whose, since when, until when.
    pub fn open_intervals(&self) -> impl Iterator<Item = (ProcessId, EventId, Option<EventId>)> {
        let initiator = (self.from, self.requested, self.ended[0]);
        let responder = self.accepted.map(|since| (self.to, since, self.ended[1]));
        std::iter::once(initiator).chain(responder)
    }

    fn close_side(&mut self, side: usize, event: EventId) {
        self.ended[side].get_or_insert(event);
    }

    /// Ends the ends of a process.
    fn close_sides_of(&mut self, process: ProcessId, event: EventId) {
        if self.from == process {
            self.close_side(0, event);
        }
        if self.to == process && self.accepted.is_some() {
            self.close_side(1, event);
        }
    }
}

impl IndexBuilder<'_> {
    /// Something happened to a connection.
    pub(crate) fn add_stream_event(
        &mut self,
        id: EventId,
        connection: ConnectionId,
        stream_event: &StreamEvent,
    ) {
        match stream_event {
            StreamEvent::Connect { from, to } => self.connect(id, connection, *from, *to),
            StreamEvent::Accept => self.accept(id, connection),
            StreamEvent::Refuse => self.refuse(id, connection),
            StreamEvent::Arrive { to, .. } => self.add_segment(id, connection, *to, TransmissionKind::Bytes),
            StreamEvent::End { to } => {
                self.add_segment(id, connection, *to, TransmissionKind::End);
                self.close_direction(id, connection);
            }
            StreamEvent::Reset { to } => self.reset(id, connection, *to),
            StreamEvent::Handle { .. } => self.trace_index.point_events.push(id),
        }
    }

    /// A process is no more, and with it its ends.
    pub(crate) fn close_connections_of(&mut self, id: EventId, process: ProcessId) {
        for connection in &mut self.trace_index.connections {
            connection.close_sides_of(process, id);
        }
    }

    fn connect(&mut self, id: EventId, connection: ConnectionId, from: ProcessId, to: ProcessId) {
        self.trace_index.connection_indices.insert(connection, self.trace_index.connections.len());
        self.trace_index.connections.push(ConnectionInfo::new(connection, from, to, id));
        self.pending_connects.insert(connection, self.trace_index.transmissions.len());
        let request = Transmission { kind: TransmissionKind::Connect, ..Transmission::new(0, from, to, id) };
        self.trace_index.transmissions.push(request);
    }

    fn accept(&mut self, id: EventId, connection: ConnectionId) {
        match self.connection_mut(connection) {
            Some(info) => info.accepted = Some(id),
            None => self.trace_index.point_events.push(id),
        }
        self.finish_connect(id, connection, TransmissionOutcome::Delivered);
    }

    fn refuse(&mut self, id: EventId, connection: ConnectionId) {
        match self.connection_mut(connection) {
            Some(info) => info.close_side(0, id),
            None => self.trace_index.point_events.push(id),
        }
        self.finish_connect(id, connection, TransmissionOutcome::Refused);
    }

    /// The asking for a connection came to its end.
    fn finish_connect(&mut self, id: EventId, connection: ConnectionId, outcome: TransmissionOutcome) {
        if let Some(index) = self.pending_connects.remove(&connection) {
            let transmission = &mut self.trace_index.transmissions[index];
            (transmission.ended, transmission.outcome) = (id, outcome);
        }
    }

    fn add_segment(&mut self, id: EventId, connection: ConnectionId, to: ProcessId, kind: TransmissionKind) {
        let from = self.connection_mut(connection).map(|info| info.peer_of(to));
        match (from, self.cause(id)) {
            (Some(from), Some(sent)) => {
                let transmission = Transmission {
                    ended: id,
                    outcome: TransmissionOutcome::Delivered,
                    kind,
                    ..Transmission::new(0, from, to, sent)
                };
                self.trace_index.transmissions.push(transmission);
            }
            _ => self.trace_index.point_events.push(id),
        }
    }

    fn close_direction(&mut self, id: EventId, connection: ConnectionId) {
        let Some(info) = self.connection_mut(connection) else { return };
        info.closed_directions += 1;
        if info.closed_directions == 2 {
            info.close_side(0, id);
            info.close_side(1, id);
        }
    }

    /// A reset comes from the other side, or from the process's own machine, which has tried in vain; then
    /// nothing is known of the other side, and nothing flew.
    fn reset(&mut self, id: EventId, connection: ConnectionId, to: ProcessId) {
        let origin = self.cause(id).and_then(|origin| self.trace_index.process_of(self.trace, origin));
        let Some(info) = self.connection_mut(connection) else {
            return self.trace_index.point_events.push(id);
        };
        let peer = info.peer_of(to);
        info.close_sides_of(to, id);
        let is_from_peer = origin == Some(peer) && peer != to;
        if is_from_peer {
            info.close_sides_of(peer, id);
        }
        if is_from_peer && !self.pending_connects.contains_key(&connection) {
            return self.add_segment(id, connection, to, TransmissionKind::Reset);
        }
        self.finish_connect(id, connection, TransmissionOutcome::TimedOut);
        self.trace_index.point_events.push(id);
    }

    fn connection_mut(&mut self, connection: ConnectionId) -> Option<&mut ConnectionInfo> {
        let index = self.trace_index.connection_indices.get(&connection)?;
        self.trace_index.connections.get_mut(*index)
    }

    fn cause(&self, id: EventId) -> Option<EventId> {
        // A cause comes before what it causes; anything else cannot be drawn.
        self.trace.events.get(id.index())?.cause.filter(|cause| *cause < id)
    }
}
