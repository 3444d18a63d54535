//! The fuzzer's log: every socket call with its result, every segment and every notice.

use engine::{
    FlowCounters, Notice, ReadResult, ReceiverState, Segment, Side, Socket, StreamError, StreamRules,
};
use trace::{ConnectionId, ProcessId};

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
    /// No segment or notice is pending. `open` counts the open endpoints of each process.
    Flushed {
        open: Vec<usize>,
    },
    /// No segment is in flight and every program is idle. `flows` has the final counters of each connection.
    Finished {
        flows: Vec<[FlowCounters; 2]>,
    },
}
