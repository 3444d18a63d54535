//! The segments that the two endpoints of a connection exchange.

use trace::ConnectionId;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Side {
    Initiator,
    Responder,
}

impl Side {
    pub const BOTH: [Self; 2] = [Self::Initiator, Self::Responder];

    #[must_use]
    pub const fn other(self) -> Self {
        match self {
            Self::Initiator => Self::Responder,
            Self::Responder => Self::Initiator,
        }
    }

    /// Returns the position in [`Side::BOTH`].
    #[must_use]
    pub const fn index(self) -> usize {
        self as usize
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Segment {
    pub connection: ConnectionId,
    pub from: Side,
    /// This counts the sender's segments from 0, not its bytes as in TCP.
    pub sequence: u64,
    pub kind: SegmentKind,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SegmentKind {
    /// Requests a connection.
    Syn,
    /// Accepts a connection.
    SynAck,
    /// Refuses a connection. TCP uses RST for this.
    Refused,
    /// Carries at least one byte.
    Data(Vec<u8>),
    /// Marks the end of the sender's data.
    Fin,
    /// Reports that the sender's endpoint is closed (RST).
    Reset,
}

/// The state of the destination process when a segment arrives.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ReceiverState {
    /// The process is running or paused. Its host receives segments in both cases.
    Up {
        /// Whether the process accepts connections. This only matters for [`SegmentKind::Syn`].
        accepts: bool,
    },
    /// The process isn't running, so its host responds with [`SegmentKind::Reset`].
    Down,
}
