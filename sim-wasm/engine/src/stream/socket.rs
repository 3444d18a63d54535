//! The types of the socket API: handles, read results, notices and errors.

use super::segment::Side;
use std::fmt;
use trace::ConnectionId;

/// A handle for one endpoint of a connection.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Socket {
    pub connection: ConnectionId,
    pub side: Side,
}

impl Socket {
    /// Returns the peer's socket.
    #[must_use]
    pub const fn other(self) -> Self {
        Self { connection: self.connection, side: self.side.other() }
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ReadResult {
    Bytes(Vec<u8>),
    /// The peer has shut down its direction, and all bytes were read.
    End,
    /// No bytes are available. Try again after [`Notice::Readable`].
    WouldBlock,
}

/// A notification about a socket. It can be stale: the bytes may have been read, or the connection reset,
/// before the process handles it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Notice {
    /// An incoming connection was accepted.
    Accepted,
    /// An outgoing connection is established.
    Opened,
    /// An outgoing connection was refused, or the peer isn't running.
    Refused,
    /// Data or a FIN has arrived. The notice is edge-triggered: only the first arrival since the last read
    /// causes it. So read until `WouldBlock` or `End` before you wait again.
    Readable,
    /// The send buffer has space again. This is issued once after a partial write.
    Writable,
    /// The peer reset the connection, or it timed out.
    Reset,
}

/// The `Display` texts are shown to learners.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum StreamError {
    /// The socket never existed, or belongs to an earlier incarnation.
    Unknown,
    Reset,
    /// The process wrote after shutting down its direction.
    ShutDown,
    Refused,
}

impl fmt::Display for StreamError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Unknown => "this process has no such connection: a process that restarts has none left",
            Self::Reset => "the connection was reset: what was not yet read is lost, connect again to go on",
            Self::ShutDown => "this end of the connection was ended: nothing more can be written to it",
            Self::Refused => "the connection was refused: nobody accepts connections there",
        })
    }
}

impl std::error::Error for StreamError {}
