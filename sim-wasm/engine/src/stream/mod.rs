//! A TCP-like transport: ordered byte streams between two processes, or from a process to itself. It is a
//! state machine without time. The caller takes each segment from [`Streams::next_segment`] and must pass it
//! to either [`Streams::receive`] or [`Streams::time_out`].
//!
//! As in TCP:
//! - Bytes keep their order, but write boundaries are lost.
//! - A slow reader blocks the writer.
//! - Each direction is shut down separately.
//! - A reset discards unread bytes.
//! - A connection can be half-open, and sending to a closed endpoint causes a reset.
//!
//! Unlike in TCP, acknowledgements and window updates are instant, even across a cut. There is no congestion
//! control, urgent data or timer.
//!
//! After every change, call `next_segment` and then `next_notice` until each returns `None`. Their cost
//! depends on the changes, not on the number of connections.
//!
//! A `connection` has a `pipe` in each direction. `process_side` offers it through a `socket`, `network_side`
//! exchanges each `segment`, and `linger` finishes the work of a process that has exited.
//!
//! Architecture Invariant: this module is independent of time, loss, cuts, traces and the meaning of the
//! bytes. Only segment sizes are random.

mod connection;
mod linger;
mod network_side;
mod pipe;
mod process_side;
mod rules;
mod segment;
mod socket;

pub use pipe::FlowCounters;
pub use rules::StreamRules;
pub use segment::{ReceiverState, Segment, SegmentKind, Side};
pub use socket::{Notice, ReadResult, Socket, StreamError};

use connection::{Connection, Endpoint, EndpointState};
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use trace::{ConnectionId, ProcessId};

/// All connections of a run.
#[derive(Debug, Clone, Default)]
pub struct Streams {
    connections: Vec<Connection>,
    /// Handshake and reset segments that wait to be sent, with their senders.
    control: VecDeque<(Socket, SegmentKind)>,
    /// Endpoints that may have data or a FIN to send.
    dirty: VecDeque<Socket>,
    notices: VecDeque<AddressedNotice>,
    /// The endpoints of each process that are opening or open, and no others.
    open: BTreeMap<ProcessId, BTreeSet<Socket>>,
    /// The endpoints that were open when their process exited.
    orphans: BTreeMap<ProcessId, Vec<Socket>>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AddressedNotice {
    pub process: ProcessId,
    pub socket: Socket,
    pub notice: Notice,
}

impl Streams {
    /// Returns whether no segment or notice is pending.
    #[must_use]
    pub fn is_idle(&self) -> bool {
        self.control.is_empty() && self.dirty.is_empty() && self.notices.is_empty()
    }

    /// Removes the next pending notice and returns it with its recipient.
    pub fn next_notice(&mut self) -> Option<AddressedNotice> {
        self.notices.pop_front()
    }

    /// Returns the byte counters of one direction, or `None` for an unknown connection.
    #[must_use]
    pub fn flow(&self, connection: ConnectionId, writer: Side) -> Option<FlowCounters> {
        self.connections.get(connection.index()).map(|state| state.flow(writer))
    }

    /// Changes the rules for the bytes that `writer` writes. Segments in flight and buffered bytes are
    /// unaffected.
    pub fn set_rules(&mut self, writer: Socket, rules: StreamRules) {
        let Some(connection) = self.connections.get_mut(writer.connection.index()) else { return };
        connection.endpoint_mut(writer.side).rules = rules.clamped();
        self.mark_dirty(writer);
        self.notify_if_writable(writer);
    }

    /// Returns the open sockets of `owner` that lead to `peer`.
    pub(crate) fn sockets_to(&self, owner: ProcessId, peer: ProcessId) -> Vec<Socket> {
        let open = self.open.get(&owner).into_iter().flatten().copied();
        open.filter(|socket| self.peer(*socket) == Some(peer)).collect()
    }

    pub(crate) fn assert_invariants(&self) {
        let endpoints = self.connections.iter().flat_map(|connection| &connection.endpoints);
        let open_count = endpoints.filter(|endpoint| endpoint.state.is_open()).count();
        let listed = || self.open.values().flatten();
        assert!(listed().all(|socket| self.is_open(*socket)), "a closed endpoint isn't listed");
        assert!(listed().count() == open_count, "every open endpoint is listed");
    }

    fn endpoint(&self, socket: Socket) -> Option<&Endpoint> {
        self.connections
            .get(socket.connection.index())
            .map(|connection| &connection.endpoints[socket.side.index()])
    }

    fn state(&self, socket: Socket) -> EndpointState {
        self.endpoint(socket).map_or(EndpointState::Gone, |endpoint| endpoint.state)
    }

    /// The caller must have checked that the connection exists.
    fn connection_mut(&mut self, socket: Socket) -> &mut Connection {
        &mut self.connections[socket.connection.index()]
    }

    fn notify(&mut self, socket: Socket, notice: Notice) {
        let owner = self.connection_mut(socket).endpoints[socket.side.index()].owner;
        self.notices.push_back(AddressedNotice { process: owner, socket, notice });
    }

    fn mark_dirty(&mut self, socket: Socket) {
        if let Some(pipe) = self.connection_mut(socket).pipe_mut(socket.side)
            && !std::mem::replace(&mut pipe.queued, true)
        {
            self.dirty.push_back(socket);
        }
    }

    /// Notifies a blocked writer if its send buffer has space again.
    fn notify_if_writable(&mut self, socket: Socket) {
        let connection = self.connection_mut(socket);
        let rules = connection.rules(socket.side);
        if let Some(pipe) = connection.pipe_mut(socket.side)
            && pipe.writer_blocked
            && pipe.free_space(rules) > 0
        {
            pipe.writer_blocked = false;
            self.notify(socket, Notice::Writable);
        }
    }

    fn register(&mut self, socket: Socket) {
        let owner = self.connection_mut(socket).endpoints[socket.side.index()].owner;
        self.open.entry(owner).or_default().insert(socket);
    }

    fn unregister(&mut self, socket: Socket) {
        let owner = self.connection_mut(socket).endpoints[socket.side.index()].owner;
        if let Some(open) = self.open.get_mut(&owner) {
            open.remove(&socket);
            if open.is_empty() {
                self.open.remove(&owner);
            }
        }
    }

    /// Closes an endpoint without informing its peer.
    fn close(&mut self, socket: Socket, state: EndpointState) {
        self.connection_mut(socket).close(socket.side, state);
        self.unregister(socket);
        self.mark_silent(socket);
    }

    /// Closes an endpoint and sends a reset, unless the SYN was never sent.
    fn close_with_reset(&mut self, socket: Socket, state: EndpointState) {
        let peer_knows = socket.side == Side::Responder
            || self.connection_mut(socket).endpoints[socket.side.index()].next_sequence > 0;
        self.close(socket, state);
        if peer_knows {
            self.connection_mut(socket).endpoint_mut(socket.side).silent = false;
            self.control.push_back((socket, SegmentKind::Reset));
        }
    }

    /// Marks an endpoint as closed without the peer's knowledge, so the peer may need a window probe.
    fn mark_silent(&mut self, socket: Socket) {
        self.connection_mut(socket).endpoint_mut(socket.side).silent = true;
        self.mark_dirty(socket.other());
    }

    /// Closes each endpoint for which both directions are finished.
    fn close_if_finished(&mut self, connection: ConnectionId) {
        for socket in Side::BOTH.map(|side| Socket { connection, side }) {
            if self.state(socket) == EndpointState::Open
                && self.connection_mut(socket).is_finished(socket.side)
            {
                self.connection_mut(socket).set_state(socket.side, EndpointState::Finished);
                self.stop_lingering(socket.other());
                self.unregister(socket);
            }
        }
        self.connections[connection.index()].free_if_closed();
    }
}
