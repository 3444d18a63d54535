//! Implements the byte-stream connections of a scenario's clients.

use crate::interpreter::error::CONNECTION_ERROR;
use crate::interpreter::host::{HostResponse, HostResult, PyError};
use crate::interpreter::values::data_of;
use crate::run::arguments::Arguments;
use crate::run::director::host::DirectorHost;
use crate::run::director::state::PendingWait;
use engine::{Notice, ReadResult, Socket, StreamError, StreamRules};
use monty_types::{ExcType, MontyObject};
use std::collections::BTreeMap;
use trace::Time;

#[derive(Debug, Default, Clone)]
pub struct ClientSockets {
    /// The scenario refers to each socket by an integer handle.
    by_handle: BTreeMap<i64, Socket>,
    last_handle: i64,
    waiters: BTreeMap<u32, SocketWaiter>,
}

#[derive(Debug, Clone)]
struct SocketWaiter {
    socket: Socket,
    condition: SocketCondition,
    timeout_token: Option<u64>,
}

struct WaitingCall {
    call: u32,
    condition: SocketCondition,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum SocketCondition {
    Open,
    Readable { limit: usize },
    Writable,
}

const DEFAULT_CONNECT_TIMEOUT: Time = Time::from_ms(1_000);

const READ_BYTES_MAX: u32 = 16 * 1024 * 1024;

impl DirectorHost<'_> {
    pub(crate) fn connect(&mut self, call: u32, arguments: &Arguments<'_>) -> HostResult {
        let client = self.calling_client(arguments)?;
        let node = self.address_argument(arguments, "node")?;
        let timeout = arguments.duration("timeout")?.unwrap_or(DEFAULT_CONNECT_TIMEOUT);
        let socket = self.world.with_streams(|streams| streams.connect(client, node, StreamRules::default()));
        self.wait_for_socket(call, socket, SocketCondition::Open, Some(timeout));
        Ok(HostResponse::Pending)
    }

    pub(crate) fn read_bytes(&mut self, call: u32, arguments: &Arguments<'_>) -> HostResult {
        let socket = self.socket(arguments)?;
        let limit = arguments.count("limit", 1, READ_BYTES_MAX)?.unwrap_or(64 * 1024) as usize;
        let timeout = arguments.duration("timeout")?;
        if let Some(response) = self.try_read(socket, limit) {
            return self.state.respond_immediately(call, response);
        }
        self.reject_second_waiter(arguments, socket, |condition| {
            matches!(condition, SocketCondition::Readable { .. })
        })?;
        self.wait_for_socket(call, socket, SocketCondition::Readable { limit }, timeout);
        Ok(HostResponse::Pending)
    }

    pub(crate) fn write_bytes(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let socket = self.socket(arguments)?;
        let data = arguments
            .get("data")
            .and_then(data_of)
            .ok_or_else(|| arguments.expected_error("data", "bytes or a str"))?;
        let written =
            self.world.with_streams(|streams| streams.write(socket, data)).map_err(connection_error)?;
        Ok(HostResponse::Value(MontyObject::int(written as i64)))
    }

    pub(crate) fn writable(&mut self, call: u32, arguments: &Arguments<'_>) -> HostResult {
        let socket = self.socket(arguments)?;
        let timeout = arguments.duration("timeout")?;
        if self.poll_writable(socket).map_err(connection_error)? {
            return self.state.respond_immediately(call, HostResponse::none());
        }
        self.reject_second_waiter(arguments, socket, |condition| condition == SocketCondition::Writable)?;
        self.wait_for_socket(call, socket, SocketCondition::Writable, timeout);
        Ok(HostResponse::Pending)
    }

    pub(crate) fn end_stream(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let socket = self.socket(arguments)?;
        self.world.with_streams(|streams| streams.shutdown(socket)).map_err(connection_error)?;
        if let Some(WaitingCall { call, .. }) =
            self.find_waiter(socket, |condition| condition == SocketCondition::Writable)
        {
            self.resume_socket_waiter(call, connection_error(StreamError::ShutDown).into());
        }
        Ok(HostResponse::none())
    }

    pub(crate) fn reset_stream(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let socket = self.socket(arguments)?;
        self.world.with_streams(|streams| streams.reset(socket)).map_err(connection_error)?;
        self.fail_socket_waiters(socket, StreamError::Reset);
        Ok(HostResponse::none())
    }

    pub(crate) fn open_streams(&self, arguments: &Arguments<'_>) -> HostResult {
        let process = self.process_argument(arguments, "name")?;
        Ok(HostResponse::Value(MontyObject::int(self.world.streams().open_count(process) as i64)))
    }

    fn socket(&self, arguments: &Arguments<'_>) -> Result<Socket, PyError> {
        let handle = arguments.receiver().and_then(|handle| handle.as_int());
        let socket = handle.and_then(|handle| self.state.sockets.by_handle.get(&handle).copied());
        socket
            .ok_or_else(|| arguments.value_error("this is not a connection: conn = await c.connect(\"n1\")"))
    }

    fn reject_second_waiter(
        &self,
        arguments: &Arguments<'_>,
        socket: Socket,
        predicate: fn(SocketCondition) -> bool,
    ) -> Result<(), PyError> {
        let has_waiter = self
            .state
            .sockets
            .waiters
            .values()
            .any(|waiter| waiter.socket == socket && predicate(waiter.condition));
        if has_waiter {
            Err(arguments.value_error("another call already waits for this connection"))
        } else {
            Ok(())
        }
    }

    /// Returns whether the send buffer has room. If it is full, the engine sends a notification later.
    fn poll_writable(&mut self, socket: Socket) -> Result<bool, StreamError> {
        self.world.with_streams(|streams| match streams.free_space(socket) {
            // Writing to a full buffer transfers nothing, but subscribes to the notification.
            0 => streams.write(socket, &[0]).map(|_| false),
            _ => Ok(true),
        })
    }

    fn wait_for_socket(
        &mut self,
        call: u32,
        socket: Socket,
        condition: SocketCondition,
        timeout: Option<Time>,
    ) {
        let timeout_token =
            timeout.map(|timeout| self.wake_after(timeout, PendingWait::SocketTimeout { call }));
        self.state.sockets.waiters.insert(call, SocketWaiter { socket, condition, timeout_token });
    }

    /// Resolves a pending call and cancels its timeout.
    fn resume_socket_waiter(&mut self, call: u32, response: HostResponse) {
        if let Some(timeout_token) =
            self.state.sockets.waiters.remove(&call).and_then(|waiter| waiter.timeout_token)
        {
            self.state.waits.remove(&timeout_token);
        }
        self.state.respond(call, response);
    }

    pub(crate) fn on_socket_timeout(&mut self, call: u32) {
        let Some(waiter) = self.state.sockets.waiters.get(&call).cloned() else { return };
        let message = match waiter.condition {
            SocketCondition::Open => {
                // The reset prevents the connection from opening later without an owner.
                let _ = self.world.with_streams(|streams| streams.reset(waiter.socket));
                "the connection request timed out"
            }
            SocketCondition::Readable { .. } => "no bytes came in time",
            SocketCondition::Writable => "no room came in time",
        };
        self.resume_socket_waiter(call, HostResponse::Raise(ExcType::TimeoutError, message.to_owned()));
    }

    pub(crate) fn on_socket_event(&mut self, socket: Socket, notice: Notice) {
        match notice {
            Notice::Accepted => {}
            Notice::Opened => {
                if let Some(WaitingCall { call, .. }) =
                    self.find_waiter(socket, |condition| condition == SocketCondition::Open)
                {
                    let sockets = &mut self.state.sockets;
                    sockets.last_handle += 1;
                    sockets.by_handle.insert(sockets.last_handle, socket);
                    let handle = MontyObject::int(sockets.last_handle);
                    self.resume_socket_waiter(call, HostResponse::Value(handle));
                }
            }
            Notice::Refused => self.fail_socket_waiters(socket, StreamError::Refused),
            Notice::Reset => self.fail_socket_waiters(socket, StreamError::Reset),
            Notice::Readable => {
                if let Some(WaitingCall { call, condition: SocketCondition::Readable { limit } }) = self
                    .find_waiter(socket, |condition| matches!(condition, SocketCondition::Readable { .. }))
                    && let Some(response) = self.try_read(socket, limit)
                {
                    self.resume_socket_waiter(call, response);
                }
            }
            Notice::Writable => {
                // Another write may have filled the buffer since the notification was sent.
                if let Some(WaitingCall { call, .. }) =
                    self.find_waiter(socket, |condition| condition == SocketCondition::Writable)
                    && self.poll_writable(socket).unwrap_or(true)
                {
                    self.resume_socket_waiter(call, HostResponse::none());
                }
            }
        }
    }

    fn find_waiter(
        &self,
        socket: Socket,
        predicate: impl Fn(SocketCondition) -> bool,
    ) -> Option<WaitingCall> {
        let mut waiters = self.state.sockets.waiters.iter();
        let found = waiters.find(|(_, waiter)| waiter.socket == socket && predicate(waiter.condition));
        found.map(|(call, waiter)| WaitingCall { call: *call, condition: waiter.condition })
    }

    /// Raises the error in every call that waits on this socket.
    fn fail_socket_waiters(&mut self, socket: Socket, error: StreamError) {
        while let Some(WaitingCall { call, .. }) = self.find_waiter(socket, |_| true) {
            self.resume_socket_waiter(call, connection_error(error).into());
        }
    }

    /// Returns `None` if the read would block.
    fn try_read(&mut self, socket: Socket, limit: usize) -> Option<HostResponse> {
        match self.world.with_streams(|streams| streams.read(socket, limit)) {
            Ok(ReadResult::Bytes(data)) => Some(HostResponse::Value(MontyObject::bytes(data))),
            Ok(ReadResult::End) => Some(HostResponse::Value(MontyObject::bytes(Vec::new()))),
            Ok(ReadResult::WouldBlock) => None,
            Err(error) => Some(connection_error(error).into()),
        }
    }
}

fn connection_error(error: StreamError) -> PyError {
    PyError { kind: CONNECTION_ERROR, message: error.to_string() }
}
