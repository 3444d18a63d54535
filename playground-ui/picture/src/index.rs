//! An index that pairs related events of a trace: send and delivery, invocation and return, start and end of
//! a fault. All drawing code reads from it.

use crate::builder::IndexBuilder;
use crate::{ConnectionInfo, FaultSpan};
use std::collections::BTreeMap;
use trace::{
    ConnectionId, DropReason, EventId, EventKind, FaultId, FaultKind, Phase, ProcessId, ProcessKind,
    StreamEvent, Trace,
};

#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct TraceIndex {
    /// The processes from top to bottom: clients, nodes, services.
    pub lanes: Vec<Lane>,
    /// Every copy of every message, in the order of sending, and every segment, in the order of arrival.
    pub transmissions: Vec<Transmission>,
    /// The connections, in the order in which they were requested.
    pub connections: Vec<ConnectionInfo>,
    /// The operations, indexed by their ID.
    pub operations: Vec<OperationSpan>,
    /// The faults, ordered by their start. Crashes and pauses are in `downtimes` instead.
    pub faults: Vec<FaultSpan>,
    /// The links of the network's shape, or none if every node can reach every other node.
    pub links: Vec<(ProcessId, ProcessId)>,
    pub downtimes: Vec<Downtime>,
    pub phases: Vec<PhaseSpan>,
    /// Events without a duration: log lines, timers, errors, starts, disk operations and notifications from
    /// connections.
    pub point_events: Vec<EventId>,
    /// The events at which checks failed.
    pub violations: Vec<EventId>,
    /// The number of rows that the network faults need.
    pub fault_rows: usize,
    pub uses_disks: bool,
    pub(crate) rows: Vec<usize>,
    pub(crate) sends: Vec<EventId>,
    pub(crate) connection_indices: BTreeMap<ConnectionId, usize>,
    pub(crate) fault_starts: BTreeMap<FaultId, EventId>,
}

/// The horizontal line of one process.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Lane {
    pub process: ProcessId,
    pub name: String,
    pub kind: ProcessKind,
    /// The maximum number of concurrent operations.
    pub levels: usize,
    /// The maximum number of concurrent faults.
    pub fault_rows: usize,
}

/// One copy of a message, or one segment of a connection, from sender to receiver.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Transmission {
    /// This is 0 for the original, and counts up for duplicates.
    pub copy: u32,
    pub from: ProcessId,
    pub to: ProcessId,
    /// The send or duplication event. For a segment, it is the event that the sender was handling.
    pub sent: EventId,
    /// The delivery or drop event. It equals `sent` if the run ended first.
    pub ended: EventId,
    pub outcome: TransmissionOutcome,
    pub kind: TransmissionKind,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum TransmissionKind {
    Message,
    /// A request to open a connection.
    Connect,
    /// A data segment of a connection.
    Bytes,
    /// The end of the stream in one direction.
    End,
    Reset,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum TransmissionOutcome {
    Delivered,
    /// The message was delivered, but the network changed its content.
    Altered,
    Dropped(DropReason),
    /// The receiver refused the connection request.
    Refused,
    /// The connection request got no response.
    TimedOut,
    /// The run ended before the delivery.
    InFlight,
}

/// A client's operation, from invocation to return.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct OperationSpan {
    pub client: ProcessId,
    pub invoked: EventId,
    /// This is `None` if the operation was still pending at the end of the run.
    pub returned: Option<EventId>,
    /// This is `Some(false)` if the operation was refused, and `None` if its outcome is unknown.
    pub succeeded: Option<bool>,
    /// The position in the stack of the client's concurrent operations, from 0.
    pub level: usize,
}

/// An interval in which a process was not running.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Downtime {
    pub process: ProcessId,
    pub from: EventId,
    /// This is `None` if the process never ran again.
    pub to: Option<EventId>,
    pub reason: DowntimeReason,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum DowntimeReason {
    Killed,
    /// The process terminated itself.
    Exited,
    /// The process left the cluster permanently.
    Left,
    Paused,
}

impl DowntimeReason {
    #[must_use]
    pub const fn word(self) -> &'static str {
        match self {
            Self::Killed => "crashed",
            Self::Exited => "exited",
            Self::Left => "left",
            Self::Paused => "paused",
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PhaseSpan {
    pub from: EventId,
    /// The start of the next phase, or `None` for the last phase.
    pub to: Option<EventId>,
    pub phase: Phase,
}

impl TraceIndex {
    #[must_use]
    pub fn new(trace: &Trace) -> Self {
        Self::with_client_lanes(trace, usize::MAX)
    }

    /// More than `client_lanes_max` clients share one lane.
    #[must_use]
    pub fn with_client_lanes(trace: &Trace, client_lanes_max: usize) -> Self {
        let mut empty = Self::with_lanes(trace);
        let clients = empty.lanes.partition_point(|lane| lane.kind == ProcessKind::Client);
        if clients > client_lanes_max {
            empty.lanes.drain(1..clients);
            "clients".clone_into(&mut empty.lanes[0].name);
            empty.rows.iter_mut().for_each(|row| *row = row.saturating_sub(clients - 1));
        }
        let mut builder = IndexBuilder::new(trace, empty);
        for (index, event) in trace.events.iter().enumerate() {
            builder.add_event(EventId(u32::try_from(index).unwrap_or(u32::MAX)), &event.kind);
        }
        builder.finish()
    }

    fn with_lanes(trace: &Trace) -> Self {
        let rank = |kind| match kind {
            ProcessKind::Client => 0,
            ProcessKind::Node => 1,
            ProcessKind::Service => 2,
        };
        let mut order: Vec<usize> = (0..trace.processes.len()).collect();
        order.sort_by_key(|index| (rank(trace.processes[*index].kind), *index));
        let mut rows = vec![0; order.len()];
        order.iter().enumerate().for_each(|(row, index)| rows[*index] = row);
        let lane = |index: &usize| {
            let info = &trace.processes[*index];
            let process = ProcessId(u32::try_from(*index).unwrap_or(u32::MAX));
            Lane { process, name: info.name.clone(), kind: info.kind, levels: 0, fault_rows: 0 }
        };
        Self { lanes: order.iter().map(lane).collect(), rows, ..Self::default() }
    }

    #[must_use]
    pub fn row(&self, process: ProcessId) -> usize {
        self.rows.get(process.index()).copied().unwrap_or_default()
    }

    #[must_use]
    pub fn send_event(&self, message: trace::MessageId) -> Option<EventId> {
        self.sends.get(message.index()).copied()
    }

    #[must_use]
    pub fn connection(&self, connection: ConnectionId) -> Option<&ConnectionInfo> {
        self.connection_indices.get(&connection).and_then(|index| self.connections.get(*index))
    }

    #[must_use]
    pub fn fault_start(&self, fault: FaultId) -> Option<EventId> {
        self.fault_starts.get(&fault).copied()
    }

    #[must_use]
    pub fn fault<'a>(&self, trace: &'a Trace, fault: FaultId) -> Option<&'a FaultKind> {
        match &trace.events.get(self.fault_start(fault)?.index())?.kind {
            EventKind::FaultStart { kind, .. } => Some(kind),
            _ => None,
        }
    }

    /// Returns the process on whose lane an event belongs, such as the receiver of a delivery or the target
    /// of a fault.
    #[must_use]
    pub fn process_of(&self, trace: &Trace, event: EventId) -> Option<ProcessId> {
        let endpoints =
            |message| match self.send_event(message).and_then(|send| trace.events.get(send.index())) {
                Some(trace::Event { kind: EventKind::Send { from, to, .. }, .. }) => Some((*from, *to)),
                _ => None,
            };
        match &trace.events.get(event.index())?.kind {
            EventKind::Start { process, .. }
            | EventKind::Kill { process }
            | EventKind::Exit { process }
            | EventKind::Leave { process }
            | EventKind::Pause { process }
            | EventKind::Resume { process }
            | EventKind::Timer { process }
            | EventKind::Disk { process, .. }
            | EventKind::Synced { process, .. }
            | EventKind::Log { process, .. }
            | EventKind::Metric { process, .. }
            | EventKind::ProgramError { process, .. } => Some(*process),
            EventKind::Send { from, .. } => Some(*from),
            EventKind::Copy { message, .. } => endpoints(*message).map(|(from, _)| from),
            EventKind::Deliver { message, .. } | EventKind::Drop { message, .. } => {
                endpoints(*message).map(|(_, to)| to)
            }
            EventKind::Stream { connection, detail } => self.process_of_stream_event(*connection, detail),
            EventKind::Invoke { client, .. } => Some(*client),
            EventKind::Return { op, .. } => self.operations.get(op.index()).map(|operation| operation.client),
            EventKind::FaultStart { kind, .. } => kind.target(),
            EventKind::FaultEnd { fault } => self.fault(trace, *fault).and_then(FaultKind::target),
            EventKind::Phase(_) | EventKind::Violation { .. } => None,
        }
    }

    fn process_of_stream_event(&self, connection: ConnectionId, detail: &StreamEvent) -> Option<ProcessId> {
        match detail {
            StreamEvent::Connect { from, .. } => Some(*from),
            StreamEvent::Accept | StreamEvent::Refuse => self.connection(connection).map(|info| info.to),
            StreamEvent::Arrive { to, .. } | StreamEvent::End { to } | StreamEvent::Reset { to } => Some(*to),
            StreamEvent::Handle { by } => Some(*by),
        }
    }
}

impl Transmission {
    pub(crate) const fn new(copy: u32, from: ProcessId, to: ProcessId, sent: EventId) -> Self {
        Self {
            copy,
            from,
            to,
            sent,
            ended: sent,
            outcome: TransmissionOutcome::InFlight,
            kind: TransmissionKind::Message,
        }
    }
}
