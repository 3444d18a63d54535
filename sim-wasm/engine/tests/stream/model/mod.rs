//! A twin of the streams that knows nothing of how they work: of each connection it keeps two vectors
//! of bytes and a list of segments, and from a log it tells which rules were broken.

mod direction;
mod network;
mod notices;

use super::log::StreamLogEntry;
use direction::ModelDirection;
use engine::{Notice, ReadResult, SegmentKind, Side, Socket, StreamError, StreamRules};
use trace::{ConnectionId, ProcessId};

/// What a log can be guilty of.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum StreamInvariant {
    /// Bytes departed or were read that were not written there.
    Altered,
    /// A read gave more or less than had arrived.
    ReadLength,
    /// An end departed or was read before the last byte, or without a writer's end.
    EarlyFin,
    /// A call was answered as it should not have been.
    WrongResult,
    /// A write took more or less than there was room for.
    WriteLength,
    /// More bytes departed than the reader had room for.
    Overflow,
    /// A segment is larger or smaller than the rules allow.
    SegmentSize,
    /// A segment's number is not the next.
    Numbering,
    /// A segment departed without a reason.
    SpuriousSegment,
    /// A segment should have departed and did not.
    MissingSegment,
    /// Somebody was not told what happened to its end.
    MissingNotice,
    /// Somebody was told what did not happen, or had been told already.
    SpuriousNotice,
    /// Somebody waits for what is there.
    LostWakeUp,
    /// At the end something is still unanswered.
    Hanging,
    /// At the end not all has arrived, though nobody did any harm.
    MissingData,
    /// A counter is wrong.
    Miscounted,
}

/// A rule that a log breaks.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StreamViolation {
    pub rule: StreamInvariant,
    /// The entry at which it shows.
    pub index: usize,
    pub message: String,
}

/// What is wrong with the first entry of a log that breaks a rule. What follows it is not looked at.
pub fn check_log(log: &[StreamLogEntry]) -> Vec<StreamViolation> {
    let mut model = StreamModel::default();
    for (index, entry) in log.iter().enumerate() {
        model.index = index;
        model.apply(entry);
        if !model.violations.is_empty() {
            break;
        }
    }
    model.violations
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum ModelEndpointState {
    Absent,
    Opening,
    Open,
    Reset,
    Refused,
    Gone,
}

#[derive(Debug)]
struct ModelConnection {
    owners: [ProcessId; 2],
    states: [ModelEndpointState; 2],
    /// Whether a segment of this end found nobody.
    unacknowledged: [bool; 2],
    /// Whether this end is no more, and nobody is on the way to tell its peer.
    silent: [bool; 2],
    /// What each end writes.
    directions: [ModelDirection; 2],
    rules: StreamRules,
}

#[derive(Debug, Default)]
struct StreamModel {
    index: usize,
    connections: Vec<ModelConnection>,
    expected_notices: Vec<(Socket, Notice)>,
    expected_segments: Vec<(Socket, SegmentKind)>,
    violations: Vec<StreamViolation>,
}

const fn socket(connection: ConnectionId, side: Side) -> Socket {
    Socket { connection, side }
}

impl StreamModel {
    fn report(&mut self, rule: StreamInvariant, message: impl Into<String>) {
        self.violations.push(StreamViolation { rule, index: self.index, message: message.into() });
    }

    fn check(&mut self, holds: bool, rule: StreamInvariant, message: &str) {
        if !holds {
            self.report(rule, message);
        }
    }

    fn apply(&mut self, entry: &StreamLogEntry) {
        match entry {
            StreamLogEntry::Connect { from, to, rules, .. } => self.on_connect(*from, *to, *rules),
            StreamLogEntry::Write { socket, offered, accepted } => self.on_write(*socket, offered, *accepted),
            StreamLogEntry::Read { socket, limit, result } => self.on_read(*socket, *limit, result),
            StreamLogEntry::Shutdown { socket, result } => self.on_shutdown(*socket, *result),
            StreamLogEntry::Reset { socket } => self.on_reset(*socket),
            StreamLogEntry::SetRules { connection, rules } => {
                self.connections[connection.index()].rules = *rules
            }
            StreamLogEntry::Crash { process, silent } => self.on_crash(*process, *silent),
            StreamLogEntry::Send(segment) => self.on_send(segment),
            StreamLogEntry::Receive { connection, from, sequence, receiver } => {
                self.on_receive(socket(*connection, *from), *sequence, *receiver);
            }
            StreamLogEntry::Timeout { connection, from, sequence } => {
                self.on_timeout(socket(*connection, *from), *sequence)
            }
            StreamLogEntry::Notify { process, socket, notice } => self.on_notice(*process, *socket, *notice),
            StreamLogEntry::Flushed { open } => self.on_flushed(open),
            StreamLogEntry::Finished { flows } => self.on_finished(flows),
        }
    }

    fn on_connect(&mut self, from: ProcessId, to: ProcessId, rules: StreamRules) {
        let initiator = socket(ConnectionId(self.connections.len() as u32), Side::Initiator);
        self.connections.push(ModelConnection {
            owners: [from, to],
            states: [ModelEndpointState::Opening, ModelEndpointState::Absent],
            unacknowledged: [false; 2],
            silent: [false; 2],
            directions: Default::default(),
            rules,
        });
        self.expected_segments.push((initiator, SegmentKind::Syn));
    }

    // ---- looking -----------------------------------------------------------------------------------

    fn connection_mut(&mut self, socket: Socket) -> &mut ModelConnection {
        &mut self.connections[socket.connection.index()]
    }

    fn state(&self, socket: Socket) -> ModelEndpointState {
        self.connections[socket.connection.index()].states[socket.side.index()]
    }

    /// What is written at an end.
    fn outgoing(&mut self, socket: Socket) -> &mut ModelDirection {
        &mut self.connection_mut(socket).directions[socket.side.index()]
    }

    /// Whether both directions have come to their end for it.
    fn is_finished(&self, socket: Socket) -> bool {
        let directions = &self.connections[socket.connection.index()].directions;
        let (outgoing, incoming) =
            (&directions[socket.side.index()], &directions[socket.side.other().index()]);
        outgoing.fin_delivered && incoming.fin_delivered && incoming.read == incoming.delivered
    }

    fn is_open(&self, socket: Socket) -> bool {
        matches!(self.state(socket), ModelEndpointState::Opening | ModelEndpointState::Open)
            && !self.is_finished(socket)
    }

    fn is_aborted(&self, socket: Socket) -> bool {
        matches!(
            self.state(socket),
            ModelEndpointState::Reset | ModelEndpointState::Refused | ModelEndpointState::Gone
        )
    }

    fn sockets(&self) -> Vec<Socket> {
        let ids = (0..self.connections.len()).map(|index| ConnectionId(index as u32));
        ids.flat_map(|id| Side::BOTH.map(|side| socket(id, side))).collect()
    }

    fn expected_error(&self, socket: Socket) -> Option<StreamError> {
        match self.state(socket) {
            ModelEndpointState::Absent | ModelEndpointState::Gone => Some(StreamError::Unknown),
            ModelEndpointState::Reset => Some(StreamError::Reset),
            ModelEndpointState::Refused => Some(StreamError::Refused),
            ModelEndpointState::Opening | ModelEndpointState::Open => None,
        }
    }

    // ---- processes ---------------------------------------------------------------------------------

    fn on_write(&mut self, socket: Socket, offered: &[u8], accepted: Result<usize, StreamError>) {
        let (failure, rules) = (self.expected_error(socket), self.connection_mut(socket).rules);
        let direction = self.outgoing(socket);
        let failure = failure.or(direction.shut_down.then_some(StreamError::ShutDown));
        let free_space = direction.free_space(rules).min(offered.len());
        match (accepted, failure) {
            (Ok(accepted), None) => {
                let accepted = accepted.min(offered.len());
                direction.written.extend(&offered[..accepted]);
                direction.writer_blocked = accepted < offered.len();
                self.check(
                    accepted == free_space,
                    StreamInvariant::WriteLength,
                    "a write took another number of bytes",
                );
            }
            (accepted, failure) => {
                self.check(accepted.err() == failure, StreamInvariant::WrongResult, "a write")
            }
        }
    }

    fn on_read(&mut self, socket: Socket, limit: usize, result: &Result<ReadResult, StreamError>) {
        let failure = self.expected_error(socket);
        let direction = self.outgoing(socket.other());
        (direction.reader_notified, direction.has_new_data) = (false, false);
        let expected = match failure {
            Some(failure) => Err(failure),
            None => Ok(direction.expected_read(limit)),
        };
        if let Ok(ReadResult::Bytes(bytes)) = result {
            direction.read += bytes.len();
        }
        let rule = match (result, &expected) {
            (Ok(ReadResult::Bytes(result)), Ok(ReadResult::Bytes(expected)))
                if result.len() == expected.len() =>
            {
                StreamInvariant::Altered
            }
            (Ok(ReadResult::End), Ok(_)) => StreamInvariant::EarlyFin,
            (Ok(_), Ok(_)) => StreamInvariant::ReadLength,
            _ => StreamInvariant::WrongResult,
        };
        self.check(*result == expected, rule, "a read gave something else");
    }

    fn on_shutdown(&mut self, socket: Socket, result: Result<(), StreamError>) {
        let failure = self.expected_error(socket);
        let direction = self.outgoing(socket);
        direction.shut_down |= failure.is_none();
        // Who writes no more waits for no room.
        direction.writer_blocked &= failure.is_some();
        self.check(result.err() == failure, StreamInvariant::WrongResult, "an end");
    }

    fn on_reset(&mut self, socket: Socket) {
        let exists = !matches!(self.state(socket), ModelEndpointState::Absent | ModelEndpointState::Gone);
        self.check(exists, StreamInvariant::WrongResult, "a reset of what is not there");
        if self.is_open(socket) {
            self.close(socket, ModelEndpointState::Reset, true);
        }
    }

    fn on_crash(&mut self, process: ProcessId, silent: bool) {
        let connections = &self.connections;
        let owner = |socket: Socket| connections[socket.connection.index()].owners[socket.side.index()];
        self.expected_notices.retain(|(endpoint, _)| owner(*endpoint) != process);
        for socket in self.sockets() {
            if self.connection_mut(socket).owners[socket.side.index()] == process && self.is_open(socket) {
                self.close(socket, ModelEndpointState::Gone, !silent);
            }
        }
    }

    /// An end is no more; whether its peer is to hear of it, if it ever heard of the connection.
    fn close(&mut self, socket: Socket, state: ModelEndpointState, sends_reset: bool) {
        let peer_knows = socket.side == Side::Responder || !self.outgoing(socket).segments.is_empty();
        self.connection_mut(socket).states[socket.side.index()] = state;
        self.connection_mut(socket).silent[socket.side.index()] = !sends_reset;
        self.expected_segments.retain(|(endpoint, _)| *endpoint != socket);
        if !peer_knows {
            self.connection_mut(socket).states[Side::Responder.index()] = ModelEndpointState::Gone;
        } else if sends_reset {
            self.expected_segments.push((socket, SegmentKind::Reset));
        }
    }
}
