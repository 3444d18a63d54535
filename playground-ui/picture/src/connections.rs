//! Indexes the connections of a run: their endpoints, when each side was open, and their segments.
//!
//! A trace records only the arrival of a segment. Its line starts at the cause of that arrival, which is the
//! event that the sender was handling.

use crate::builder::IndexBuilder;
use crate::{Transmission, TransmissionKind, TransmissionOutcome};
use trace::{ConnectionId, EventId, ProcessId, StreamEvent};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ConnectionInfo {
    /// The process that opened the connection.
    pub from: ProcessId,
    /// The process that received the connection request.
    pub to: ProcessId,
    pub requested: EventId,
    /// This is `None` unless the responder accepted the connection.
    pub accepted: Option<EventId>,
    /// The events that closed the initiator's and the responder's side: a refusal, a reset, a crash, or the
    /// second end of stream. An entry is `None` if that side is still open or was never opened.
    pub ended: [Option<EventId>; 2],
    /// The number of directions that have reached the end of their stream, from 0 to 2.
    closed_directions: u8,
}

/// The time during which a process had its side of a connection open.
pub struct OpenSide {
    pub process: ProcessId,
    pub from: EventId,
    /// This is `None` if the side is still open.
    pub to: Option<EventId>,
}

impl ConnectionInfo {
    const fn new(from: ProcessId, to: ProcessId, requested: EventId) -> Self {
        Self { from, to, requested, accepted: None, ended: [None, None], closed_directions: 0 }
    }

    #[must_use]
    pub fn peer_of(&self, process: ProcessId) -> ProcessId {
        if process == self.to { self.from } else { self.to }
    }

    /// Returns each side that was opened.
    pub fn open_sides(&self) -> impl Iterator<Item = OpenSide> {
        let initiator = OpenSide { process: self.from, from: self.requested, to: self.ended[0] };
        let responder =
            self.accepted.map(|since| OpenSide { process: self.to, from: since, to: self.ended[1] });
        std::iter::once(initiator).chain(responder)
    }

    fn close_side(&mut self, side: usize, event: EventId) {
        self.ended[side].get_or_insert(event);
    }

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
    pub(crate) fn add_stream_event(&mut self, id: EventId, connection: ConnectionId, detail: &StreamEvent) {
        match detail {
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

    /// Closes this process's side of all connections, after it crashed, exited or left.
    pub(crate) fn close_connections_of(&mut self, id: EventId, process: ProcessId) {
        for connection in &mut self.trace_index.connections {
            connection.close_sides_of(process, id);
        }
    }

    fn connect(&mut self, id: EventId, connection: ConnectionId, from: ProcessId, to: ProcessId) {
        self.trace_index.connection_indices.insert(connection, self.trace_index.connections.len());
        self.trace_index.connections.push(ConnectionInfo::new(from, to, id));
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

    fn finish_connect(&mut self, id: EventId, connection: ConnectionId, outcome: TransmissionOutcome) {
        if let Some(index) = self.pending_connects.remove(&connection) {
            let transmission = &mut self.trace_index.transmissions[index];
            transmission.ended = id;
            transmission.outcome = outcome;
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

    /// A reset comes from the peer or from a local timeout. After a timeout, nothing was transmitted and the
    /// state of the peer is unknown.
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
        // A cause that comes after its effect is invalid and can't be drawn.
        self.trace.events.get(id.index())?.cause.filter(|cause| *cause < id)
    }
}
