//! The log of a storm: everything that processes asked of the streams and were answered, everything
//! that departed, arrived or was given up, everything that was told.

use engine::{
    FlowCounters, Notice, ReadResult, ReceiverState, Segment, Side, Socket, StreamError, StreamRules,
};
use trace::{ConnectionId, ProcessId};

/// One thing that happened.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum StreamLogEntry {
    Connect {
        socket: Socket,
        from: ProcessId,
        to: ProcessId,
        rules: StreamRules,
    },
    Write {
        socket: Socket,
        offered: Vec<u8>,
        accepted: Result<usize, StreamError>,
    },
    Read {
        socket: Socket,
        limit: usize,
        result: Result<ReadResult, StreamError>,
    },
    Shutdown {
        socket: Socket,
        result: Result<(), StreamError>,
    },
    Reset {
        socket: Socket,
    },
    SetRules {
        connection: ConnectionId,
        rules: StreamRules,
    },
    Crash {
        process: ProcessId,
        silent: bool,
    },
    Send(Segment),
    Receive {
        connection: ConnectionId,
        from: Side,
        sequence: u64,
        receiver: ReceiverState,
    },
    Timeout {
        connection: ConnectionId,
        from: Side,
        sequence: u64,
    },
    Notify {
        process: ProcessId,
        socket: Socket,
        notice: Notice,
    },
    /// Everything that could depart has, and everybody has been told: so many ends of each are open.
    Flushed {
        open: Vec<usize>,
    },
    /// Nothing is on its way, nobody has anything left to do. The flows of each connection.
    Finished {
        flows: Vec<[FlowCounters; 2]>,
    },
}
