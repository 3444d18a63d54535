//! What the network does with connections: it fetches segments that depart, and brings them or not.

use super::Streams;
use super::connection::EndpointState;
use super::pipe::Pipe;
use super::segment::{ReceiverState, Segment, SegmentKind, Side};
use super::socket::{Notice, Socket};
use trace::{ConnectionId, ProcessId};

impl Streams {
    /// The next segment that can depart now; `None` when all that can has.
    ///
    /// `choose` picks one of so many options (the last number, at least 2) for the size of a segment of
    /// bytes, of which it is told the connection, the end and the segment's number: a key that no other
    /// choice has.
    pub fn next_segment(
        &mut self,
        choose: &mut dyn FnMut(ConnectionId, Side, u64, u64) -> u64,
    ) -> Option<Segment> {
        while let Some((socket, kind)) = self.control.pop_front() {
            if self.is_still_valid(socket, &kind) {
                return Some(self.new_segment(socket, kind));
            }
        }
        while let Some(socket) = self.dirty.front().copied() {
            if let Some(kind) = self.next_from_pipe(socket, choose) {
                self.notify_if_writable(socket);
                return Some(self.new_segment(socket, kind));
            }
            self.dirty.pop_front();
            if let Some(pipe) = self.connection_mut(socket).pipe_mut(socket.side) {
                pipe.queued = false;
            }
        }
        None
    }

    /// Who sends a segment, and to whom.
    ///
    /// # Panics
    /// When it is not a segment of these streams.
    #[must_use]
    pub fn route(&self, segment: &Segment) -> (ProcessId, ProcessId) {
        let endpoints = &self.connections[segment.connection.index()].endpoints;
        (endpoints[segment.from.index()].owner, endpoints[segment.from.other().index()].owner)
    }

    /// Whether a segment that was lost is worth sending again: nobody sends for an end that is over, but
    /// a machine repeats its own resets and refusals. One that is not must be given up.
    #[must_use]
    pub fn should_retransmit(&self, segment: &Segment) -> bool {
        let sender = Socket { connection: segment.connection, side: segment.from };
        matches!(segment.kind, SegmentKind::Reset | SegmentKind::Refused) || self.is_open(sender)
    }

    /// A segment arrives; in any order, and a second time without effect. It is held until those before
    /// it are there; only a reset acts at once, and what it overtook comes to nothing.
    ///
    /// # Panics
    /// When it is not a segment of these streams.
    pub fn receive(&mut self, segment: Segment, receiver: ReceiverState) {
        let socket = Socket { connection: segment.connection, side: segment.from.other() };
        match (segment.kind, receiver) {
            (SegmentKind::Reset, _) => self.on_reset(socket),
            (SegmentKind::Syn, ReceiverState::Up { accepts }) => {
                self.on_syn(socket, segment.sequence, accepts)
            }
            (kind, ReceiverState::Up { .. }) => self.on_segment(socket, segment.sequence, kind),
            (SegmentKind::Refused, ReceiverState::Down) => {}
            (_, ReceiverState::Down) => self.respond_with_reset(socket),
        }
    }

    /// A segment was sent as often as one tries, and did not arrive: the end that sent it is broken. The
    /// other one is not told, and may wait for ever. Only if this was the answer that it waits for (whether
    /// it may connect, or that it sends to a dead end) has it tried in vain itself, and is broken too.
    ///
    /// # Panics
    /// When it is not a segment of these streams.
    pub fn time_out(&mut self, segment: &Segment) {
        let sender = Socket { connection: segment.connection, side: segment.from };
        let peer = sender.other();
        let peer_waits = match segment.kind {
            SegmentKind::SynAck | SegmentKind::Refused => self.state(peer) == EndpointState::Opening,
            SegmentKind::Reset => self.endpoint(peer).is_some_and(|endpoint| endpoint.unacknowledged),
            SegmentKind::Syn | SegmentKind::Data(_) | SegmentKind::Fin => false,
        };
        match segment.kind {
            SegmentKind::Syn => self.abandon_if_absent(peer),
            SegmentKind::Reset => self.mark_silent(sender),
            _ => {}
        }
        self.abort(sender);
        if peer_waits {
            self.abort(peer);
        }
    }

    /// Whether a segment is still to be sent for its end, which may have changed since.
    fn is_still_valid(&self, socket: Socket, kind: &SegmentKind) -> bool {
        match kind {
            SegmentKind::Syn => self.state(socket) == EndpointState::Opening,
            SegmentKind::SynAck => self.state(socket) == EndpointState::Open,
            SegmentKind::Refused | SegmentKind::Reset | SegmentKind::Data(_) | SegmentKind::Fin => true,
        }
    }

    fn new_segment(&mut self, socket: Socket, kind: SegmentKind) -> Segment {
        let endpoint = self.connection_mut(socket).endpoint_mut(socket.side);
        let sequence = endpoint.next_sequence;
        endpoint.next_sequence += 1;
        Segment { connection: socket.connection, from: socket.side, sequence, kind }
    }

    fn next_from_pipe(
        &mut self,
        socket: Socket,
        choose: &mut dyn FnMut(ConnectionId, Side, u64, u64) -> u64,
    ) -> Option<SegmentKind> {
        let connection = self.connection_mut(socket);
        let (rules, sequence) = (connection.rules, connection.endpoints[socket.side.index()].next_sequence);
        let reader_silent = connection.endpoints[socket.side.other().index()].silent;
        let open = connection.state(socket.side) == EndpointState::Open;
        let pipe = connection.pipe_mut(socket.side).filter(|_| open)?;
        pipe.next_segment(rules, reader_silent, |sizes| {
            choose(socket.connection, socket.side, sequence, sizes)
        })
    }

    /// A caller asks for the end at `socket`; a second copy of its segment changes nothing.
    fn on_syn(&mut self, socket: Socket, sequence: u64, accepts: bool) {
        if self.state(socket) != EndpointState::Absent {
            return;
        }
        if !accepts {
            self.abandon_if_absent(socket);
            self.control.push_back((socket, SegmentKind::Refused));
            return;
        }
        self.connection_mut(socket).endpoint_mut(socket.side).state = EndpointState::Open;
        self.register(socket);
        self.control.push_back((socket, SegmentKind::SynAck));
        self.notify(socket, Notice::Accepted);
        self.reassemble(socket, sequence, SegmentKind::Syn);
    }

    /// An answerer's end that has not come about never will.
    fn abandon_if_absent(&mut self, socket: Socket) {
        let connection = self.connection_mut(socket);
        if connection.state(socket.side) == EndpointState::Absent {
            connection.endpoint_mut(socket.side).state = EndpointState::Gone;
            connection.free_if_closed();
        }
    }

    /// A segment arrives where somebody is; the end that it is for may be over all the same.
    fn on_segment(&mut self, socket: Socket, sequence: u64, kind: SegmentKind) {
        match self.state(socket) {
            EndpointState::Opening | EndpointState::Open => self.reassemble(socket, sequence, kind),
            EndpointState::Absent | EndpointState::Reset | EndpointState::Refused | EndpointState::Gone => {
                self.respond_with_reset(socket)
            }
            // It has everything: this is a second copy.
            EndpointState::Finished => {}
        }
    }

    fn reassemble(&mut self, socket: Socket, sequence: u64, kind: SegmentKind) {
        if let Some(pipe) = self.incoming(socket) {
            pipe.buffer_segment(sequence, kind);
        }
        let mut arrived = false;
        while let Some(kind) = self.incoming(socket).and_then(Pipe::next_in_order) {
            arrived |= matches!(kind, SegmentKind::Data(_) | SegmentKind::Fin);
            self.apply(socket, kind);
        }
        if arrived {
            self.notify_readable(socket);
            self.close_if_finished(socket.connection);
        }
    }

    /// The direction out of which an end reads.
    fn incoming(&mut self, socket: Socket) -> Option<&mut Pipe> {
        self.connection_mut(socket).pipe_mut(socket.side.other())
    }

    /// The next segment in order acts on the end at which it arrived.
    fn apply(&mut self, socket: Socket, kind: SegmentKind) {
        match (kind, self.incoming(socket)) {
            (SegmentKind::Data(bytes), Some(pipe)) => pipe.deliver(&bytes),
            (SegmentKind::Fin, Some(pipe)) => pipe.fin_received = true,
            (SegmentKind::Refused, _) => self.on_refused(socket),
            (SegmentKind::SynAck, _) => {
                self.connection_mut(socket).endpoint_mut(socket.side).state = EndpointState::Open;
                self.notify(socket, Notice::Opened);
                self.mark_dirty(socket);
            }
            // The first has acted, the second acts without waiting for others; an open end has its pipes.
            (SegmentKind::Syn | SegmentKind::Reset | SegmentKind::Data(_) | SegmentKind::Fin, _) => {}
        }
    }

    fn notify_readable(&mut self, socket: Socket) {
        if self.incoming(socket).is_some_and(|pipe| !std::mem::replace(&mut pipe.reader_notified, true)) {
            self.notify(socket, Notice::Readable);
        }
    }

    /// A reset reaches an end. A caller that waits for an answer takes it for a no, as in TCP.
    fn on_reset(&mut self, socket: Socket) {
        match self.state(socket) {
            EndpointState::Opening => self.on_refused(socket),
            _ => self.abort(socket),
        }
    }

    fn on_refused(&mut self, socket: Socket) {
        self.close(socket, EndpointState::Refused);
        self.notify(socket, Notice::Refused);
    }

    fn abort(&mut self, socket: Socket) {
        if self.is_open(socket) {
            self.close(socket, EndpointState::Reset);
            self.notify(socket, Notice::Reset);
        }
    }

    /// A segment arrives where its end is not: its sender is answered with a reset, unless it is gone too.
    fn respond_with_reset(&mut self, socket: Socket) {
        self.abandon_if_absent(socket);
        let sender = socket.other();
        if self.is_open(sender) {
            self.connection_mut(sender).endpoint_mut(sender.side).unacknowledged = true;
            self.control.push_back((socket, SegmentKind::Reset));
        }
    }
}
