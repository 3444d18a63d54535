//! The events of a run. The enums are closed, so code that draws, checks or describes a run must handle every
//! kind.

use crate::{ConnectionId, DiskOp, EventId, MessageId, OpId, ProcessId, Time, Value};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Everything that happened in a run, in order.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Trace {
    /// All processes in the order of joining, indexed by [`ProcessId`].
    pub processes: Vec<ProcessInfo>,
    /// All events in the order of occurrence, indexed by [`EventId`].
    pub events: Vec<Event>,
}

impl Trace {
    /// Returns `?` if the trace has no such process.
    #[must_use]
    pub fn process_name(&self, process: ProcessId) -> &str {
        self.processes.get(process.index()).map_or("?", |info| &info.name)
    }

    #[must_use]
    pub fn time_of(&self, event: EventId) -> Option<Time> {
        self.events.get(event.index()).map(|event| event.at)
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProcessInfo {
    /// The address in messages, such as `n1`, `c1` or `lin-kv`.
    pub name: String,
    pub kind: ProcessKind,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum ProcessKind {
    Node,
    Client,
    /// A prebuilt node. Faults affect it only if a scenario asks for that.
    Service,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Event {
    pub at: Time,
    /// The delivery or timer whose handler produced this event. It is `None` for actions of the scenario and
    /// of the network itself.
    pub cause: Option<EventId>,
    pub kind: EventKind,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum EventKind {
    /// A process started. `incarnation` is 1 at first and grows by one with each restart.
    Start {
        process: ProcessId,
        incarnation: u32,
    },
    /// A process crashed and lost its memory and its timers.
    Kill {
        process: ProcessId,
    },
    /// A process exited by itself, with the same consequences as a crash.
    Exit {
        process: ProcessId,
    },
    /// A process left the cluster permanently.
    Leave {
        process: ProcessId,
    },
    /// A process was paused. Its inputs are queued until `Resume`.
    Pause {
        process: ProcessId,
    },
    Resume {
        process: ProcessId,
    },
    Send {
        /// All copies of the message share this ID.
        message: MessageId,
        from: ProcessId,
        /// The addressee, which may never receive the message.
        to: ProcessId,
        payload: Arc<Payload>,
    },
    /// The network duplicated a message. The original is copy 0.
    Copy {
        message: MessageId,
        /// The new copy's number, from 1.
        copy: u32,
    },
    /// A copy reached its receiver.
    Deliver {
        message: MessageId,
        copy: u32,
        /// The payload that arrived, if the network changed it.
        altered: Option<Arc<Payload>>,
    },
    /// A copy never arrived.
    Drop {
        message: MessageId,
        copy: u32,
        reason: DropReason,
    },
    /// A timer of a process fired.
    Timer {
        process: ProcessId,
    },
    Disk {
        process: ProcessId,
        op: DiskOp,
        file: String,
        /// The number of bytes transferred.
        bytes: u64,
    },
    /// A disk sync finished.
    Synced {
        process: ProcessId,
        file: String,
        /// Whether the writes that the sync covered are now durable.
        ok: bool,
    },
    /// Something happened to a connection.
    Stream {
        connection: ConnectionId,
        detail: StreamEvent,
    },
    /// A client began an operation.
    Invoke {
        op: OpId,
        client: ProcessId,
        node: ProcessId,
        body: Arc<Payload>,
    },
    /// An operation completed, from the point of view of its client.
    Return {
        op: OpId,
        outcome: OpOutcome,
    },
    FaultStart {
        fault: FaultId,
        kind: FaultKind,
    },
    FaultEnd {
        fault: FaultId,
    },
    /// The run entered another phase.
    Phase(Phase),
    /// A process called `log` or `print`.
    Log {
        process: ProcessId,
        text: String,
    },
    /// A process reported a number with `metric`.
    Metric {
        process: ProcessId,
        name: String,
        value: Value,
    },
    /// A handler raised an exception or attempted something that is not allowed.
    ProgramError {
        process: ProcessId,
        /// The text that the learner sees.
        message: String,
        /// The line in the learner's program, counted from 1, if it is known.
        line: Option<u32>,
    },
    /// A check failed at this point of the run.
    Violation {
        check: String,
        reason: String,
    },
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum StreamEvent {
    /// The initiator `from` tries to connect to the responder `to`.
    Connect { from: ProcessId, to: ProcessId },
    /// The responder accepted the connection.
    Accept,
    /// The initiator learned that the connection was refused.
    Refuse,
    /// A segment arrived. The receiver reads segments in order, even if they arrive out of order.
    Arrive { to: ProcessId, data: Vec<u8> },
    /// The end of the peer's data arrived.
    End { to: ProcessId },
    /// A reset arrived, or the peer became unreachable.
    Reset { to: ProcessId },
    /// A process handled the pending events of its endpoint.
    Handle { by: ProcessId },
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Payload {
    /// A decoded message body, which is the usual case.
    Body(Value),
    /// The whole undecoded line as it is transmitted. It need not be JSON.
    Text(String),
}

impl Payload {
    /// Returns the approximate memory use in bytes.
    #[must_use]
    pub fn footprint(&self) -> usize {
        match self {
            Self::Body(body) => body.footprint(),
            Self::Text(text) => text.len(),
        }
    }
}

/// The reason why a copy of a message never arrived.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum DropReason {
    /// The network lost it at random.
    Loss,
    /// The link was cut at the time of delivery.
    Cut,
    /// The receiver was not running at the time of delivery.
    ReceiverDown,
    /// It arrived corrupted, and the receiver accepts only intact messages.
    Corrupted,
    /// The queue of the link was full.
    Overflow,
    /// A man in the middle took it.
    Intercepted,
}

/// The result of an operation, from the point of view of its client.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum OpOutcome {
    Ok(Arc<Payload>),
    /// The operation failed and definitely had no effect.
    Refused {
        /// Maelstrom's error code.
        code: i64,
        /// The whole error response.
        body: Arc<Payload>,
    },
    /// The operation may or may not have taken effect: it timed out or returned an indefinite error.
    Unknown {
        /// Maelstrom's error code, which is 0 for a timeout.
        code: i64,
    },
}

/// Faults are numbered in the order in which they start.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct FaultId(pub u32);

/// The effect of a fault while it is active. Probabilities are `numerator / denominator`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum FaultKind {
    /// Each copy of a message is lost with this probability.
    Loss {
        numerator: u32,
        denominator: u32,
    },
    /// Each message is sent twice with this probability.
    Duplication {
        numerator: u32,
        denominator: u32,
    },
    /// Each copy is corrupted with this probability.
    Corruption {
        numerator: u32,
        denominator: u32,
    },
    /// A value in each copy is changed with this probability. No checksum detects the change.
    Falsification {
        numerator: u32,
        denominator: u32,
    },
    /// Each copy is delayed with this probability, so that later messages overtake it.
    Reordering {
        numerator: u32,
        denominator: u32,
        delay_max: Time,
    },
    /// Nothing arrives over these directed links (from, to).
    Cut {
        /// The links are sorted.
        links: Vec<(ProcessId, ProcessId)>,
    },
    /// The process is not running.
    Down {
        process: ProcessId,
    },
    Paused {
        process: ProcessId,
    },
    /// The process computes at `percent` of its full speed.
    Slow {
        process: ProcessId,
        percent: u32,
    },
    /// The clock of the process changes instantly.
    ClockJump {
        process: ProcessId,
        /// A negative offset sets the clock back.
        offset_us: i64,
    },
    /// The clock and the timers of the process run at the wrong speed.
    ClockDrift {
        process: ProcessId,
        /// The error in parts per million. It is negative for a slow clock.
        ppm: i32,
    },
    /// The clock of the process changes gradually.
    ClockSmear {
        process: ProcessId,
        /// A negative offset sets the clock back.
        offset_us: i64,
        duration: Time,
    },
    Disk {
        process: ProcessId,
        detail: DiskFault,
    },
    /// The process may send conflicting messages to different peers, omit messages or replay them.
    Byzantine {
        process: ProcessId,
    },
    /// Senders are not authenticated, so a Byzantine process can forge the sender of a message.
    Unauthenticated,
    /// The process `by` eavesdrops on a link.
    Tap {
        from: ProcessId,
        to: ProcessId,
        by: ProcessId,
    },
    /// All traffic of a link goes to the man in the middle `by` instead of its receiver.
    Interception {
        from: ProcessId,
        to: ProcessId,
        by: ProcessId,
    },
    Outage(Box<crate::OutageFilter>),
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum DiskFault {
    Full,
    Unreadable {
        file: String,
    },
    /// One bit flips in the byte at `offset`.
    BitRot {
        file: String,
        offset: u64,
    },
    /// The next sync of a file fails and discards the writes that it covered.
    SyncFails {
        file: String,
    },
    /// The next write goes to the wrong offset in its file.
    Misdirected,
    /// All files are lost.
    Erased,
}

/// The phases of a scenario, in order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Phase {
    /// Clients send requests while faults happen.
    Run,
    /// All faults have ended, and the cluster has time to recover.
    Heal,
    /// The cluster must have recovered: liveness is judged here.
    Recover,
}
