//! The socket API for processes. All calls are non-blocking, and a [`crate::Notice`] signals when to try
//! again.

use super::Streams;
use super::connection::{Connection, EndpointState};
use super::rules::StreamRules;
use super::segment::{SegmentKind, Side};
use super::socket::{ReadResult, Socket, StreamError};
use trace::{ConnectionId, ProcessId};

impl Streams {
    /// Opens a connection, which accepts writes immediately. [`crate::Notice::Opened`] or
    /// [`crate::Notice::Refused`] follows only if the peer responds.
    ///
    /// # Panics
    /// Panics after 2^32 connections, which the limits of a run prevent.
    pub fn connect(&mut self, from: ProcessId, to: ProcessId, rules: StreamRules) -> Socket {
        let number =
            u32::try_from(self.connections.len()).expect("the limits end a run long before 2^32 connections");
        let socket = Socket { connection: ConnectionId(number), side: Side::Initiator };
        self.connections.push(Connection::new(from, to, rules));
        self.register(socket);
        self.control.push_back((socket, SegmentKind::Syn));
        socket
    }

    /// Buffers as many bytes as fit and returns their number, possibly 0. After a partial write,
    /// [`crate::Notice::Writable`] signals free space.
    ///
    /// # Errors
    /// Fails if the socket is unknown, reset, refused or shut down.
    pub fn write(&mut self, socket: Socket, bytes: &[u8]) -> Result<usize, StreamError> {
        self.state(socket).check_usable()?;
        let connection = self.connection_mut(socket);
        let rules = connection.rules(socket.side);
        let pipe =
            connection.pipe_mut(socket.side).filter(|pipe| !pipe.shut_down).ok_or(StreamError::ShutDown)?;
        let accepted = pipe.write(bytes, rules);
        self.mark_dirty(socket);
        Ok(accepted)
    }

    /// Returns the number of bytes that a write would accept, or 0 if it would fail.
    #[must_use]
    pub fn free_space(&self, socket: Socket) -> usize {
        let connection = self.connections.get(socket.connection.index());
        let open = connection.filter(|connection| connection.state(socket.side).is_open());
        let pipe =
            open.and_then(|connection| Some((connection.pipe(socket.side)?, connection.rules(socket.side))));
        pipe.filter(|(pipe, _)| !pipe.shut_down).map_or(0, |(pipe, rules)| pipe.free_space(rules))
    }

    /// Reads at most `limit` bytes. After [`ReadResult::End`], every read returns it again.
    ///
    /// # Errors
    /// Fails if the socket is unknown, reset or refused. A reset also discards the bytes that had arrived.
    pub fn read(&mut self, socket: Socket, limit: usize) -> Result<ReadResult, StreamError> {
        self.state(socket).check_usable()?;
        let Some(pipe) = self.connection_mut(socket).pipe_mut(socket.side.other()) else {
            return Ok(ReadResult::End);
        };
        let read = pipe.read(limit);
        if matches!(read, ReadResult::Bytes(_)) {
            self.mark_dirty(socket.other());
            self.close_if_finished(socket.connection);
        }
        Ok(read)
    }

    /// Half-closes the connection: the buffered bytes are sent, followed by a FIN. Reading still works, and a
    /// second call has no effect.
    ///
    /// # Errors
    /// Fails if the socket is unknown, reset or refused.
    pub fn shutdown(&mut self, socket: Socket) -> Result<(), StreamError> {
        self.state(socket).check_usable()?;
        if let Some(pipe) = self.connection_mut(socket).pipe_mut(socket.side) {
            pipe.shut_down = true;
            pipe.writer_blocked = false;
            self.mark_dirty(socket);
        }
        Ok(())
    }

    /// Discards the unsent and unread bytes and sends a reset. A closed endpoint stays unchanged.
    ///
    /// # Errors
    /// Fails if the socket is unknown.
    pub fn reset(&mut self, socket: Socket) -> Result<(), StreamError> {
        match self.state(socket) {
            EndpointState::Absent | EndpointState::Lingering | EndpointState::Gone => {
                Err(StreamError::Unknown)
            }
            EndpointState::Opening | EndpointState::Open => {
                self.close_with_reset(socket, EndpointState::Reset);
                Ok(())
            }
            EndpointState::Finished | EndpointState::Reset | EndpointState::Refused => Ok(()),
        }
    }

    /// Closes the endpoints of a crashed process and drops its notices. Peers get a reset. After a `silent`
    /// crash, such as a power failure, they find out only when they send.
    pub fn on_crash(&mut self, process: ProcessId, silent: bool) {
        self.notices.retain(|pending| pending.process != process);
        if silent {
            self.drop_lingering(process);
        }
        for socket in self.open.get(&process).cloned().unwrap_or_default() {
            if silent {
                self.close(socket, EndpointState::Gone);
            } else {
                self.close_with_reset(socket, EndpointState::Gone);
            }
        }
    }

    /// Returns whether an endpoint is opening or open. It closes on a reset or refusal, or when both
    /// directions are shut down and all bytes are read.
    #[must_use]
    pub fn is_open(&self, socket: Socket) -> bool {
        self.state(socket).is_open()
    }

    /// Returns the number of open endpoints of a process.
    #[must_use]
    pub fn open_count(&self, process: ProcessId) -> usize {
        self.open.get(&process).map_or(0, std::collections::BTreeSet::len)
    }

    /// Returns `None` if the endpoint was never accepted, or was open when its process ended.
    #[must_use]
    pub fn owner(&self, socket: Socket) -> Option<ProcessId> {
        let endpoint = self.endpoint(socket)?;
        (!matches!(endpoint.state, EndpointState::Absent | EndpointState::Lingering | EndpointState::Gone))
            .then_some(endpoint.owner)
    }

    /// Returns the process at the other endpoint, even after a close. Returns `None` for an unknown
    /// connection.
    #[must_use]
    pub fn peer(&self, socket: Socket) -> Option<ProcessId> {
        self.endpoint(socket.other()).map(|endpoint| endpoint.owner)
    }
}
