//! Segments: what travels between the two ends of a connection.

use trace::ConnectionId;

/// Which end of a connection.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Side {
    /// The one that connected.
    Initiator,
    /// The one that was called.
    Responder,
}

impl Side {
    /// Both, the caller first.
    pub const BOTH: [Self; 2] = [Self::Initiator, Self::Responder];

    /// The end at the other side.
    #[must_use]
    pub const fn other(self) -> Self {
        match self {
            Self::Initiator => Self::Responder,
            Self::Responder => Self::Initiator,
        }
    }

    /// Its position in [`Side::BOTH`].
    #[must_use]
    pub const fn index(self) -> usize {
        self as usize
    }
}

/// One thing on its way from one end of a connection to the other.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Segment {
    /// Of which connection.
    pub connection: ConnectionId,
    /// From which end.
    pub from: Side,
    /// The how-manieth that departs from this end, from 0.
    pub sequence: u64,
    /// What it carries.
    pub kind: SegmentKind,
}

/// What a segment carries; in brackets TCP's name for it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SegmentKind {
    /// May I connect? (SYN)
    Syn,
    /// Yes. (SYN and ACK)
    SynAck,
    /// No. (RST)
    Refused,
    /// The next bytes, at least one.
    Data(Vec<u8>),
    /// There are no more bytes. (FIN)
    Fin,
    /// This end is gone. (RST)
    Reset,
}

/// Whom a segment finds where it arrives.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ReceiverState {
    /// A process that runs, or one that stands still: segments reach its machine all the same.
    Up {
        /// Whether it accepts connections; asked for [`SegmentKind::Syn`] alone.
        accepts: bool,
    },
    /// A machine on which the process does not run: it answers with [`SegmentKind::Reset`].
    Down,
}
