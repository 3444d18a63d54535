//! Connections: what a program does with its ends. A program names an end by a number; whose it is is
//! asked of the world each time.

use super::NodeHost;
use crate::node::arguments::{CONNECTION_ERROR, NodeArguments, NodePyError, text, whole};
use crate::node::outcomes::NodeHostResult;
use crate::node::state::Want;
use crate::session::HostResponse;
use engine::{ReadResult, Side, Socket, StreamError, StreamRules};
use monty_types::{CallArgs, ExcType, MontyObject};
use trace::ConnectionId;

/// Connections that a node may have open at once.
const OPEN_MAX: usize = 1_000;

/// Connections that a node may ask for in one life.
const CONNECTS_MAX: u32 = 50_000;

impl NodeHost<'_> {
    pub(super) fn connect(&mut self, id: u32, arguments: &NodeArguments<'_>) -> NodeHostResult {
        let name = arguments.text("dest", "dest, a node's name,")?;
        let to = self.directory.id(name).ok_or_else(|| (ExcType::ValueError, self.nobody(name)))?;
        self.room(1)?;
        self.state.connects += 1;
        if self.state.connects > CONNECTS_MAX {
            let message = format!("this node has asked for more than {CONNECTS_MAX} connections");
            return Err((ExcType::RuntimeError, message));
        }
        let response = self.witnessed(|host| {
            if host.streams.open_count(host.me) >= OPEN_MAX {
                let message = format!("this node has {OPEN_MAX} connections open: end or reset some of them");
                return Err((ExcType::OSError, message));
            }
            let socket = host.streams.connect(host.me, to, StreamRules::default());
            Ok(HostResponse::Value(MontyObject::int(number(socket))))
        })?;
        if let HostResponse::Value(end) = &response {
            let end = end.as_ref().as_int().unwrap_or_default();
            self.state.listeners.entry(end).or_default().push((id, Want::Opened));
            return Ok(HostResponse::Wait);
        }
        Ok(response)
    }

    pub(super) fn connection(&mut self, operation: &str, arguments: &NodeArguments<'_>) -> NodeHostResult {
        let end =
            arguments.hidden().and_then(|end| end.as_int()).and_then(socket).ok_or_else(no_connection)?;
        match operation {
            "read" => {
                let limit =
                    arguments.whole("limit", "limit, a number of bytes,", 1..=i64::MAX, Some(65_536))?;
                let limit = usize::try_from(limit).unwrap_or(usize::MAX);
                self.witnessed(|host| host.read_end(end, limit))
            }
            "write" => {
                let data = arguments.data("data", "what is written", None)?;
                self.witnessed(|host| {
                    host.mine(end)?;
                    let taken = host.streams.write(end, data).map_err(stream_error)?;
                    Ok(HostResponse::Value(MontyObject::int(taken as i64)))
                })
            }
            "writable" => self.witnessed(|host| host.has_room(end)),
            _ => self.witnessed(|host| {
                host.mine(end)?;
                let ends = operation == "end";
                let done = if ends { host.streams.shutdown(end) } else { host.streams.reset(end) };
                done.map(|()| HostResponse::none()).map_err(stream_error)
            }),
        }
    }

    /// The next bytes; `None` where nothing has arrived yet.
    fn read_end(&mut self, end: Socket, limit: usize) -> NodeHostResult {
        self.mine(end)?;
        Ok(HostResponse::Value(match self.streams.read(end, limit).map_err(stream_error)? {
            ReadResult::Bytes(bytes) => {
                self.handles(bytes.len());
                MontyObject::bytes(bytes)
            }
            ReadResult::End => MontyObject::bytes(Vec::new()),
            ReadResult::WouldBlock => MontyObject::none(),
        }))
    }

    fn has_room(&mut self, end: Socket) -> NodeHostResult {
        self.mine(end)?;
        let room = self.streams.free_space(end) > 0;
        if !room {
            // A write that takes nothing: only whoever was held up is told of room.
            self.streams.write(end, &[0]).map_err(stream_error)?;
        }
        Ok(HostResponse::Value(MontyObject::bool(room)))
    }

    /// Whether an end is this process's own.
    fn mine(&self, end: Socket) -> Result<(), NodePyError> {
        if self.streams.owner(end) == Some(self.me) { Ok(()) } else { Err(no_connection()) }
    }

    /// Who is at the other end.
    pub(super) fn peer(&mut self, args: &CallArgs) -> NodeHostResult {
        let end = socket(whole(args, 0, "peer")?).ok_or_else(no_connection)?;
        if self.state.is_withheld("conn.peer") {
            return Ok(HostResponse::none());
        }
        self.witnessed(|host| {
            let peer = host.streams.peer(end).ok_or_else(no_connection)?;
            Ok(HostResponse::Value(text(host.directory.name(peer))))
        })
    }

    /// Waits until something happens to an end.
    pub(super) fn listen(&mut self, id: u32, args: &CallArgs) -> NodeHostResult {
        let end = whole(args, 0, "read")?;
        let writes = args.arg(1).is_some_and(|writes| writes.is_truthy());
        self.room(1)?;
        let want = if writes { Want::Writable } else { Want::Readable };
        self.state.listeners.entry(end).or_default().push((id, want));
        Ok(HostResponse::Wait)
    }
}

/// What a program calls an end.
pub fn number(socket: Socket) -> i64 {
    i64::from(socket.connection.0) * 2 + i64::from(socket.side == Side::Responder)
}

fn socket(number: i64) -> Option<Socket> {
    let connection = ConnectionId(u32::try_from(number / 2).ok()?);
    let side = if number % 2 == 0 { Side::Initiator } else { Side::Responder };
    (number >= 0).then_some(Socket { connection, side })
}

fn stream_error(error: StreamError) -> NodePyError {
    (CONNECTION_ERROR, error.to_string())
}

fn no_connection() -> NodePyError {
    stream_error(StreamError::Unknown)
}

/// What is said of a connection that was asked for and refused.
pub fn refused() -> NodePyError {
    stream_error(StreamError::Refused)
}

/// What is said of a connection that was asked for when nobody has answered.
pub fn unanswered() -> NodePyError {
    let message = "no response for a long time: the node is unreachable or down";
    (CONNECTION_ERROR, message.to_owned())
}
