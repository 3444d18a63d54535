//! Derives from a trace whether a scenario covers several processes, faults and recovery.

use super::problem::Problem;
use std::collections::BTreeMap;
use trace::{
    ConnectionId, DropReason, EventKind, FaultKind, MessageId, Phase, ProcessId, ProcessKind, ScenarioReport,
    StreamEvent, Time, Trace,
};
use tracks::{FaultClass, Task};

/// The conditions that occurred in the solution's run of a scenario.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct ScenarioCoverage {
    /// At least two processes ran, or one crashed. Clients count, because their network can fail too.
    pub is_distributed: bool,
    /// A fault affected the network, a machine or a clock.
    pub has_faults: bool,
    /// There were faults that end with `heal` and that nodes recover from.
    pub needs_recovery: bool,
    /// Messages took different times to arrive.
    pub latency_varies: bool,
    /// The scenario called `heal` and then checked the nodes.
    pub checks_recovery: bool,
}

impl ScenarioCoverage {
    #[must_use]
    pub fn from_report(report: &ScenarioReport) -> Self {
        let trace = &report.trace;
        let has = |kind: fn(&EventKind) -> bool| trace.events.iter().any(|event| kind(&event.kind));
        Self {
            is_distributed: trace.processes.len() > 1 || has(|kind| matches!(kind, EventKind::Kill { .. })),
            // A link with `loss` drops messages without a `FaultStart` event.
            has_faults: has(|kind| {
                matches!(
                    kind,
                    EventKind::FaultStart { .. } | EventKind::Drop { reason: DropReason::Loss, .. }
                )
            }),
            needs_recovery: has(|kind| matches!(kind, EventKind::FaultStart { kind, .. } if is_outage(kind))),
            latency_varies: latency_varies(trace),
            checks_recovery: has(|kind| matches!(kind, EventKind::Phase(Phase::Recover))),
        }
    }

    /// Returns whether the scenario tests a distributed system under faults or varying latency.
    #[must_use]
    pub const fn is_difficult(self) -> bool {
        self.is_distributed && (self.has_faults || self.latency_varies)
    }
}

/// The page tells viewers that no scenario has the faults in `untested`, so none may occur.
pub fn wrongly_untested(task: &Task, report: &ScenarioReport) -> Option<Problem> {
    let mut faults =
        report.trace.events.iter().filter_map(|event| FaultClass::of_event(&report.trace, &event.kind));
    let fault = faults.find(|fault| task.untested.contains(fault))?;
    Some(Problem::FaultIsTested(report.scenario.clone(), fault))
}

/// Returns whether the fault can prevent progress, so that a scenario must check recovery. A correct program
/// keeps working under clock faults and Byzantine faults.
const fn is_outage(fault: &FaultKind) -> bool {
    match fault {
        FaultKind::Loss { .. }
        | FaultKind::Duplication { .. }
        | FaultKind::Corruption { .. }
        | FaultKind::Falsification { .. }
        | FaultKind::Reordering { .. }
        | FaultKind::Cut { .. }
        | FaultKind::Outage(_)
        | FaultKind::Down { .. }
        | FaultKind::Paused { .. }
        | FaultKind::Slow { .. }
        | FaultKind::Disk { .. } => true,
        FaultKind::ClockJump { .. }
        | FaultKind::ClockDrift { .. }
        | FaultKind::ClockSmear { .. }
        | FaultKind::Byzantine { .. }
        | FaultKind::Unauthenticated
        | FaultKind::Tap { .. }
        | FaultKind::Interception { .. } => false,
    }
}

/// Compares the latencies of connection requests and of the first copy of each message. Client links have
/// their own latency, so they form a separate group.
fn latency_varies(trace: &Trace) -> bool {
    let kind = |process: ProcessId| trace.processes.get(process.index()).map(|info| info.kind);
    let with_client =
        |from: ProcessId, to: ProcessId| [kind(from), kind(to)].contains(&Some(ProcessKind::Client));
    let mut in_flight = BTreeMap::new();
    let mut first_latencies: BTreeMap<bool, Time> = BTreeMap::new();
    for event in &trace.events {
        let arrived = match event.kind {
            EventKind::Send { message, from, to, .. } => {
                in_flight.insert(TransferId::Message(message), (with_client(from, to), event.at));
                continue;
            }
            EventKind::Stream { connection, detail: StreamEvent::Connect { from, to } } => {
                in_flight.insert(TransferId::Connect(connection), (with_client(from, to), event.at));
                continue;
            }
            EventKind::Deliver { message, copy: 0, .. } => TransferId::Message(message),
            EventKind::Stream { connection, detail: StreamEvent::Accept } => TransferId::Connect(connection),
            _ => continue,
        };
        let Some((with_client, sent_at)) = in_flight.remove(&arrived) else { continue };
        let latency = event.at.since(sent_at);
        if *first_latencies.entry(with_client).or_insert(latency) != latency {
            return true;
        }
    }
    false
}

/// Identifies a message or a connection request in flight.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum TransferId {
    Message(MessageId),
    Connect(ConnectionId),
}
