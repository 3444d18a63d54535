//! The network's interface to connections: it takes outgoing segments, and delivers them or reports a
//! timeout.

use super::Streams;
use super::connection::EndpointState;
use super::pipe::Pipe;
use super::segment::{ReceiverState, Segment, SegmentKind, Side};
use super::socket::{Notice, Socket};
use trace::{ConnectionId, ProcessId};

impl Streams {
    /// Returns the next segment that can be sent now.
    ///
    /// `choose(connection, side, sequence, options)` picks the size of a data segment from at least 2
    /// options. Its first three arguments form a unique key.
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

    /// While its link is busy, a writer's bytes stay in its send buffer.
    pub(crate) fn set_link_busy(&mut self, writer: Socket, busy: bool) {
        if let Some(pipe) = self.connection_mut(writer).pipe_mut(writer.side) {
            pipe.link_busy = busy;
            self.mark_dirty(writer);
        }
    }

    /// Returns the sender and the receiver of a segment, which must come from these streams.
    #[must_use]
    pub fn sender(&self, segment: &Segment) -> ProcessId {
        self.connections[segment.connection.index()].endpoints[segment.from.index()].owner
    }

    #[must_use]
    pub fn receiver(&self, segment: &Segment) -> ProcessId {
        self.connections[segment.connection.index()].endpoints[segment.from.other().index()].owner
    }

    /// Returns whether a lost segment should be sent again. A closed endpoint retransmits only resets and
    /// refusals. Pass any other segment to [`Streams::time_out`].
    #[must_use]
    pub fn should_retransmit(&self, segment: &Segment) -> bool {
        let sender = Socket { connection: segment.connection, side: segment.from };
        matches!(segment.kind, SegmentKind::Reset | SegmentKind::Refused)
            || self.is_open(sender)
            || self.is_lingering(sender)
    }

    /// Receives a segment, which must come from these streams. Segments are reassembled in order, and
    /// duplicates are ignored. A reset applies immediately and invalidates the segments that it overtook.
    pub fn receive(&mut self, segment: Segment, receiver: ReceiverState) {
        let socket = Socket { connection: segment.connection, side: segment.from.other() };
        let sent_count = self.endpoint(socket.other()).map_or(0, |sender| sender.next_sequence);
        assert!(segment.sequence < sent_count, "a segment is sent before it arrives");
        match (segment.kind, receiver) {
            (SegmentKind::Reset, _) => self.on_reset(socket),
            (kind, _) if self.is_lingering(socket) => self.receive_while_lingering(socket, &kind),
            (SegmentKind::Syn, ReceiverState::Up { accepts }) => {
                self.on_syn(socket, segment.sequence, accepts)
            }
            (kind, ReceiverState::Up { .. }) => self.on_segment(socket, segment.sequence, kind),
            (SegmentKind::Refused, ReceiverState::Down) => {}
            (_, ReceiverState::Down) => self.respond_with_reset(socket),
        }
    }

    /// Aborts the sender's endpoint after the last retransmission failed. The segment must come from these
    /// streams.
    ///
    /// The peer isn't informed and may wait forever. It times out too only if it was waiting for this
    /// segment, as the response to a SYN or to unacknowledged data.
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

    /// The endpoint's state may have changed since the control segment was queued.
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
        let rules = connection.rules(socket.side);
        let sequence = connection.endpoints[socket.side.index()].next_sequence;
        let reader_silent = connection.endpoints[socket.side.other().index()].silent;
        let may_send =
            matches!(connection.state(socket.side), EndpointState::Open | EndpointState::Lingering);
        let pipe = connection.pipe_mut(socket.side).filter(|_| may_send)?;
        pipe.next_segment(rules, reader_silent, |sizes| {
            choose(socket.connection, socket.side, sequence, sizes)
        })
    }

    /// Accepts or refuses a connection. A duplicate SYN has no effect.
    fn on_syn(&mut self, socket: Socket, sequence: u64, accepts: bool) {
        if self.state(socket) != EndpointState::Absent {
            return;
        }
        if !accepts {
            self.abandon_if_absent(socket);
            self.control.push_back((socket, SegmentKind::Refused));
            return;
        }
        self.connection_mut(socket).set_state(socket.side, EndpointState::Open);
        self.register(socket);
        self.control.push_back((socket, SegmentKind::SynAck));
        self.notify(socket, Notice::Accepted);
        self.reassemble(socket, sequence, SegmentKind::Syn);
    }

    /// Closes a responder's endpoint that was never opened.
    fn abandon_if_absent(&mut self, socket: Socket) {
        let connection = self.connection_mut(socket);
        if connection.state(socket.side) == EndpointState::Absent {
            connection.set_state(socket.side, EndpointState::Gone);
            connection.free_if_closed();
        }
    }

    /// Handles a segment for a live process, whose endpoint may already be closed.
    fn on_segment(&mut self, socket: Socket, sequence: u64, kind: SegmentKind) {
        match self.state(socket) {
            EndpointState::Opening | EndpointState::Open => self.reassemble(socket, sequence, kind),
            // The endpoint has received everything, so this is a duplicate.
            EndpointState::Finished => {}
            _ => self.respond_with_reset(socket),
        }
    }

    fn reassemble(&mut self, socket: Socket, sequence: u64, kind: SegmentKind) {
        self.incoming(socket).expect("an open endpoint has pipes").buffer_segment(sequence, kind);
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

    /// Returns the pipe that `socket` reads from.
    pub(super) fn incoming(&mut self, socket: Socket) -> Option<&mut Pipe> {
        self.connection_mut(socket).pipe_mut(socket.side.other())
    }

    /// Applies the next in-order segment to the receiving endpoint.
    fn apply(&mut self, socket: Socket, kind: SegmentKind) {
        match (kind, self.incoming(socket)) {
            (SegmentKind::Data(bytes), Some(pipe)) => pipe.deliver(&bytes),
            (SegmentKind::Fin, Some(pipe)) => pipe.deliver_fin(),
            (SegmentKind::Refused, _) => self.on_refused(socket),
            (SegmentKind::SynAck, _) => {
                self.connection_mut(socket).set_state(socket.side, EndpointState::Open);
                self.notify(socket, Notice::Opened);
                self.mark_dirty(socket);
            }
            // The SYN was handled on arrival.
            (SegmentKind::Syn, _) => {}
            (SegmentKind::Reset | SegmentKind::Data(_) | SegmentKind::Fin, _) => {
                unreachable!("a reset is never buffered, and an open endpoint has pipes")
            }
        }
    }

    fn notify_readable(&mut self, socket: Socket) {
        if self.incoming(socket).is_some_and(|pipe| !std::mem::replace(&mut pipe.reader_notified, true)) {
            self.notify(socket, Notice::Readable);
        }
    }

    /// A reset during the handshake counts as a refusal, as in TCP.
    pub(crate) fn on_reset(&mut self, socket: Socket) {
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
        self.stop_lingering(socket);
        if self.is_open(socket) {
            self.close(socket, EndpointState::Reset);
            self.notify(socket, Notice::Reset);
        }
    }

    /// Handles a segment for a closed endpoint. The sender gets a reset if it is still open.
    pub(super) fn respond_with_reset(&mut self, socket: Socket) {
        self.abandon_if_absent(socket);
        let sender = socket.other();
        self.stop_lingering(sender);
        if self.is_open(sender) {
            self.connection_mut(sender).endpoint_mut(sender.side).unacknowledged = true;
            self.control.push_back((socket, SegmentKind::Reset));
        }
    }
}
