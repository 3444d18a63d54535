//! The stream transport: connections that carry bytes in order, as TCP does, from a process to another
//! or to itself. A state machine without time: what departs is fetched by [`Streams::next_segment`], travels
//! wherever the caller lets it, and is handed to [`Streams::arrive`] or, when it was sent again in vain
//! too often, to [`Streams::time_out`]. Every segment that departed must end in one of the two.
//!
//! What is as in TCP: bytes keep their order but not the borders of writes; a reader that does not read
//! holds its writer up; each direction is ended by itself; a reset throws away what was not yet read;
//! who hears nothing learns nothing (half-open); who sends to the dead is reset. What is simpler:
//! acknowledgements and news of room are there at once, for nothing, even across a cut; there is no
//! congestion, no urgent data, no timer.
//!
//! After anything that a process did, that arrived or was given up, call `depart` until it gives `None`,
//! then `next_notice` likewise. What a call costs grows with what changed, not with the number of
//! connections.
//!
//! Architecture Invariant: nothing here knows time, loss, cuts, traces or what the bytes mean, and nothing
//! is chosen but the sizes of segments.

mod connection;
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
    /// Segments other than bytes and ends that want to depart, by their sender.
    control: VecDeque<(Socket, SegmentKind)>,
    /// Ends that may have bytes or an end to send.
    dirty: VecDeque<Socket>,
    notices: VecDeque<(ProcessId, Socket, Notice)>,
    /// The open ends of each process.
    open: BTreeMap<ProcessId, BTreeSet<Socket>>,
}

impl Streams {
    /// Whether nothing wants to depart and nobody is to be told anything.
    #[must_use]
    pub fn is_idle(&self) -> bool {
        self.control.is_empty() && self.dirty.is_empty() && self.notices.is_empty()
    }

    /// The next notice and whom it is for; `None` when everybody has been told everything.
    pub fn next_notice(&mut self) -> Option<(ProcessId, Socket, Notice)> {
        self.notices.pop_front()
    }

    /// How far the bytes came that `writer` has written; `None` when there was no such connection.
    #[must_use]
    pub fn flow(&self, connection: ConnectionId, writer: Side) -> Option<FlowCounters> {
        self.connections.get(connection.index()).map(|state| state.flow(writer))
    }

    /// Changes the sizes that govern a connection. Segments that have departed stay as they are, and
    /// what a smaller buffer already holds stays in it.
    pub fn set_rules(&mut self, connection: ConnectionId, rules: StreamRules) {
        let Some(state) = self.connections.get_mut(connection.index()) else { return };
        state.rules = rules.clamped();
        for side in Side::BOTH {
            let socket = Socket { connection, side };
            self.mark_dirty(socket);
            self.notify_if_writable(socket);
        }
    }

    fn endpoint(&self, socket: Socket) -> Option<&Endpoint> {
        self.connections
            .get(socket.connection.index())
            .map(|connection| &connection.endpoints[socket.side.index()])
    }

    fn state(&self, socket: Socket) -> EndpointState {
        self.endpoint(socket).map_or(EndpointState::Gone, |endpoint| endpoint.state)
    }

    /// The connection of a socket that a segment or a call before has shown to be there.
    fn connection_mut(&mut self, socket: Socket) -> &mut Connection {
        &mut self.connections[socket.connection.index()]
    }

    fn notify(&mut self, socket: Socket, notice: Notice) {
        let owner = self.connection_mut(socket).endpoints[socket.side.index()].owner;
        self.notices.push_back((owner, socket, notice));
    }

    /// Notes that an end may have something to send.
    fn mark_dirty(&mut self, socket: Socket) {
        if let Some(pipe) = self.connection_mut(socket).pipe_mut(socket.side)
            && !std::mem::replace(&mut pipe.queued, true)
        {
            self.dirty.push_back(socket);
        }
    }

    /// Tells a writer that was held up when there is room again.
    fn notify_if_writable(&mut self, socket: Socket) {
        let connection = self.connection_mut(socket);
        let rules = connection.rules;
        if let Some(pipe) = connection.pipe_mut(socket.side)
            && pipe.writer_blocked
            && pipe.free_space(rules) > 0
        {
            pipe.writer_blocked = false;
            self.notify(socket, Notice::Writable);
        }
    }

    /// Puts an end on its process's list.
    fn register(&mut self, socket: Socket) {
        let owner = self.connection_mut(socket).endpoints[socket.side.index()].owner;
        self.open.entry(owner).or_default().insert(socket);
    }

    /// Takes an end off its process's list.
    fn unregister(&mut self, socket: Socket) {
        let owner = self.connection_mut(socket).endpoints[socket.side.index()].owner;
        if let Some(open) = self.open.get_mut(&owner) {
            open.remove(&socket);
            if open.is_empty() {
                self.open.remove(&owner);
            }
        }
    }

    /// Ends an end for good, without a word.
    fn close(&mut self, socket: Socket, state: EndpointState) {
        self.connection_mut(socket).close(socket.side, state);
        self.unregister(socket);
        self.mark_silent(socket);
    }

    /// Ends an end for good and lets the other one know, if that has ever heard of it.
    fn close_with_reset(&mut self, socket: Socket, state: EndpointState) {
        let peer_knows = socket.side == Side::Responder
            || self.connection_mut(socket).endpoints[socket.side.index()].next_sequence > 0;
        self.close(socket, state);
        if peer_knows {
            self.connection_mut(socket).endpoint_mut(socket.side).silent = false;
            self.control.push_back((socket, SegmentKind::Reset));
        }
    }

    /// An end is over, and its peer is not being told: it may have to find out.
    fn mark_silent(&mut self, socket: Socket) {
        self.connection_mut(socket).endpoint_mut(socket.side).silent = true;
        self.mark_dirty(socket.other());
    }

    /// Closes the ends of a connection whose directions have both come to their end.
    fn close_if_finished(&mut self, connection: ConnectionId) {
        for socket in Side::BOTH.map(|side| Socket { connection, side }) {
            if self.state(socket) == EndpointState::Open
                && self.connection_mut(socket).is_finished(socket.side)
            {
                self.connection_mut(socket).endpoint_mut(socket.side).state = EndpointState::Finished;
                self.unregister(socket);
            }
        }
        self.connections[connection.index()].free_if_closed();
    }
}
