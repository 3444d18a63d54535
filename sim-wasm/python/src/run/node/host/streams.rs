//! Implements a node's byte-stream connections. A program refers to a socket by an integer handle, so each
//! operation checks who owns it.

use super::{NodeHost, unknown_function};
use crate::interpreter::error::CONNECTION_ERROR;
use crate::interpreter::host::{HostResponse, HostResult, PyError, ReadyCall};
use crate::run::arguments::{Arguments, integer_at};
use crate::run::node::state::SocketInterest;
use engine::{ReadResult, Side, Socket, StreamError, StreamRules, Streams};
use monty_types::{CallArgs, ExcType, MontyObject};
use trace::ConnectionId;

const OPEN_CONNECTIONS_MAX: usize = 1_000;

const CONNECTS_PER_INCARNATION_MAX: u32 = 50_000;

impl NodeHost<'_> {
    pub(super) fn connect(&mut self, id: u32, arguments: &Arguments<'_>) -> HostResult {
        let name = arguments.labelled_text("dest", "dest, a node's name,")?;
        let to = self.directory.address(name).ok_or_else(|| PyError {
            kind: ExcType::ValueError,
            message: self.directory.unknown_process(name),
        })?;
        self.check_wait_limit(1)?;
        self.state.connect_count += 1;
        if self.state.connect_count > CONNECTS_PER_INCARNATION_MAX {
            let message =
                format!("this node has asked for more than {CONNECTS_PER_INCARNATION_MAX} connections");
            return Err(PyError { kind: ExcType::RuntimeError, message });
        }
        if self.streams.open_count(self.me) >= OPEN_CONNECTIONS_MAX {
            let message =
                format!("this node has {OPEN_CONNECTIONS_MAX} connections open: end or reset some of them");
            return Err(PyError { kind: ExcType::OSError, message });
        }
        let socket = self.streams.connect(self.me, to, StreamRules::default());
        self.state
            .socket_waiters
            .entry(socket_handle(socket))
            .or_default()
            .push((id, SocketInterest::Opened));
        Ok(HostResponse::Pending)
    }

    pub(super) fn connection(&mut self, operation: &str, arguments: &Arguments<'_>) -> HostResult {
        let socket = arguments
            .receiver()
            .and_then(|socket| socket.as_int())
            .and_then(socket_from_handle)
            .ok_or_else(unknown_connection)?;
        match operation {
            "read" => {
                let limit =
                    arguments.integer_in("limit", "limit, a number of bytes,", 1..=i64::MAX, Some(65_536))?;
                let limit = usize::try_from(limit).unwrap_or(usize::MAX);
                self.read_socket(socket, limit)
            }
            "write" => {
                let data = arguments.data("data", "what is written", None)?;
                self.check_owner(socket)?;
                let written = self.streams.write(socket, data).map_err(stream_error)?;
                Ok(HostResponse::Value(MontyObject::int(written as i64)))
            }
            "writable" => self.poll_writable(socket),
            "end" => self.close_socket(socket, Streams::shutdown),
            "reset" => self.close_socket(socket, Streams::reset),
            other => Err(unknown_function(other)),
        }
    }

    /// The engine doesn't notify a process of its own actions, so this wakes the calls that wait on the socket.
    /// The prelude retries them, and they either raise the error or wait again.
    fn close_socket(
        &mut self,
        socket: Socket,
        close: fn(&mut Streams, Socket) -> Result<(), StreamError>,
    ) -> HostResult {
        self.check_owner(socket)?;
        close(self.streams, socket).map_err(stream_error)?;
        let waiters = self.state.socket_waiters.remove(&socket_handle(socket)).unwrap_or_default();
        self.state
            .ready
            .extend(waiters.into_iter().map(|(call, _)| ReadyCall { call, response: HostResponse::none() }));
        Ok(HostResponse::none())
    }

    /// Resets a connection that its task no longer waits for.
    pub(super) fn abandon_connection(&mut self, handle: i64) {
        if let Some(socket) = socket_from_handle(handle) {
            // The connection may have failed meanwhile.
            let _ = self.close_socket(socket, Streams::reset);
        }
    }

    /// Returns the next bytes, or Python's `None` if the read would block.
    fn read_socket(&mut self, socket: Socket, limit: usize) -> HostResult {
        self.check_owner(socket)?;
        Ok(HostResponse::Value(match self.streams.read(socket, limit).map_err(stream_error)? {
            ReadResult::Bytes(bytes) => {
                self.charge_bytes(bytes.len());
                MontyObject::bytes(bytes)
            }
            ReadResult::End => MontyObject::bytes(Vec::new()),
            ReadResult::WouldBlock => MontyObject::none(),
        }))
    }

    fn poll_writable(&mut self, socket: Socket) -> HostResult {
        self.check_owner(socket)?;
        let has_room = self.streams.free_space(socket) > 0;
        if !has_room {
            // Writing to a full buffer transfers nothing, but subscribes to the notification that there is
            // room.
            self.streams.write(socket, &[0]).map_err(stream_error)?;
        }
        Ok(HostResponse::Value(MontyObject::bool(has_room)))
    }

    fn check_owner(&self, socket: Socket) -> Result<(), PyError> {
        if self.streams.owner(socket) == Some(self.me) { Ok(()) } else { Err(unknown_connection()) }
    }

    /// Returns the name of the process at the other end.
    pub(super) fn peer(&mut self, raw_args: &CallArgs) -> HostResult {
        let socket = socket_from_handle(integer_at(raw_args, 0, "peer")?).ok_or_else(unknown_connection)?;
        if self.state.is_withheld("conn.peer") {
            return Ok(HostResponse::none());
        }
        let peer = self.streams.peer(socket).ok_or_else(unknown_connection)?;
        Ok(HostResponse::Value(MontyObject::string(self.directory.name(peer))))
    }

    /// Suspends the caller until the socket is readable or writable.
    pub(super) fn wait_for_socket(&mut self, id: u32, raw_args: &CallArgs) -> HostResult {
        let handle = integer_at(raw_args, 0, "read")?;
        let for_writing = raw_args.arg(1).is_some_and(|for_writing| for_writing.is_truthy());
        self.check_wait_limit(1)?;
        let interest = if for_writing { SocketInterest::Writable } else { SocketInterest::Readable };
        self.state.socket_waiters.entry(handle).or_default().push((id, interest));
        Ok(HostResponse::Pending)
    }
}

/// Encodes the connection and the side in one integer.
pub fn socket_handle(socket: Socket) -> i64 {
    i64::from(socket.connection.0) * 2 + i64::from(socket.side == Side::Responder)
}

fn socket_from_handle(handle: i64) -> Option<Socket> {
    let connection = ConnectionId(u32::try_from(handle / 2).ok()?);
    let side = if handle % 2 == 0 { Side::Initiator } else { Side::Responder };
    (handle >= 0).then_some(Socket { connection, side })
}

fn stream_error(error: StreamError) -> PyError {
    PyError { kind: CONNECTION_ERROR, message: error.to_string() }
}

fn unknown_connection() -> PyError {
    stream_error(StreamError::Unknown)
}

pub fn connection_refused() -> PyError {
    stream_error(StreamError::Refused)
}

pub fn connect_timeout() -> PyError {
    let message = "no response for a long time: the node is unreachable or down";
    PyError { kind: CONNECTION_ERROR, message: message.to_owned() }
}
