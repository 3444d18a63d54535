//! Checks a finished trace against the invariants of the engine. It uses only the trace and the scenario, and
//! shares no logic with the engine.

mod connections;
mod faults;
mod invariant;
mod messages;
mod processes;
mod syncs;

pub use invariant::{TraceInvariant, TraceViolation};

use super::plan::ScenarioPlan;
use super::run::PlanRun;
use connections::ConnectionTracker;
use engine::StopReason;
use faults::FaultTracker;
use messages::MessageTracker;
use processes::ProcessTracker;
use scenes::VIOLATION_PREFIX;
use std::collections::BTreeMap;
use syncs::SyncTracker;
use trace::{
    DiskOp, Event, EventId, EventKind, FaultKind, OpId, Phase, ProcessId, Statistics, StreamEvent, Time,
    Trace,
};

/// The facts about a run that its trace doesn't contain.
#[derive(Debug, Clone)]
pub struct RunFacts<'a> {
    pub plan: &'a ScenarioPlan,
    /// Whether the run ended with an empty event queue.
    pub idle: bool,
    /// The time at which the run ended.
    pub now: Time,
    pub statistics: &'a Statistics,
    /// The bytes written, sent, delivered and read, for each direction of each connection.
    pub flows: &'a [[u64; 4]],
}

impl<'a> RunFacts<'a> {
    pub fn new(plan: &'a ScenarioPlan, result: &'a PlanRun) -> Self {
        let idle = result.stop_reason == StopReason::Idle;
        Self { plan, idle, now: result.now, statistics: &result.statistics, flows: &result.flows }
    }
}

/// Returns all violations in a run.
pub fn observe(plan: &ScenarioPlan, result: &PlanRun) -> Vec<TraceViolation> {
    observe_trace(&result.trace, &RunFacts::new(plan, result))
}

pub fn observe_trace(trace: &Trace, facts: &RunFacts<'_>) -> Vec<TraceViolation> {
    let mut observer = TraceObserver::new(trace, facts);
    for (index, event) in trace.events.iter().enumerate() {
        observer.index = index;
        observer.on_event(event);
    }
    observer.index = trace.events.len();
    observer.finish();
    observer.violations
}

struct TraceObserver<'a> {
    trace: &'a Trace,
    facts: &'a RunFacts<'a>,
    /// The position of the current event.
    index: usize,
    processes: ProcessTracker,
    network: MessageTracker,
    faults: FaultTracker,
    syncs: SyncTracker,
    connections: ConnectionTracker,
    /// The process that tapped or intercepted a message, by event index.
    eavesdroppers: BTreeMap<usize, ProcessId>,
    /// For each operation that was invoked, whether it has returned.
    operations: Vec<bool>,
    violations: Vec<TraceViolation>,
}

impl<'a> TraceObserver<'a> {
    fn new(trace: &'a Trace, facts: &'a RunFacts<'a>) -> Self {
        Self {
            trace,
            facts,
            index: 0,
            processes: ProcessTracker::new(trace),
            network: MessageTracker::default(),
            faults: FaultTracker::default(),
            syncs: SyncTracker::default(),
            connections: ConnectionTracker::default(),
            eavesdroppers: BTreeMap::new(),
            operations: Vec::new(),
            violations: Vec::new(),
        }
    }

    fn report(&mut self, rule: TraceInvariant) {
        self.violations.push(TraceViolation { index: self.index, rule });
    }

    fn require(&mut self, holds: bool, rule: TraceInvariant) {
        if !holds {
            self.report(rule);
        }
    }

    fn on_event(&mut self, event: &Event) {
        self.check_order(event);
        match &event.kind {
            EventKind::Send { .. }
            | EventKind::Copy { .. }
            | EventKind::Deliver { .. }
            | EventKind::Drop { .. } => self.on_message_event(event),
            EventKind::Invoke { op, .. } => self.on_invoke(*op),
            EventKind::Return { op, .. } => self.on_return(*op),
            EventKind::FaultStart { fault, kind } => self.on_fault_start(event, *fault, kind),
            EventKind::FaultEnd { fault } => self.on_fault_end(*fault),
            EventKind::Phase(Phase::Heal) => {
                self.require(!self.faults.has_healable(), TraceInvariant::Unhealed)
            }
            EventKind::Phase(Phase::Run | Phase::Recover) => {}
            EventKind::Violation { .. } => self.report(TraceInvariant::BrokenGuarantee),
            EventKind::Start { .. }
            | EventKind::Kill { .. }
            | EventKind::Pause { .. }
            | EventKind::Resume { .. }
            | EventKind::Exit { .. }
            | EventKind::Leave { .. } => self.on_lifecycle_event(event),
            EventKind::Timer { process } => self.on_timer(*process, event),
            EventKind::Synced { process, file, .. } => self.on_synced(*process, file, event),
            EventKind::Stream { connection, detail } => self.on_stream(event, *connection, detail),
            EventKind::Disk { process, op: DiskOp::Sync, file, .. } => {
                self.on_sync_start(*process, file, event)
            }
            EventKind::ProgramError { process, message, .. } => self.on_error(*process, message, event),
            EventKind::Disk { process, .. }
            | EventKind::Log { process, .. }
            | EventKind::Metric { process, .. } => self.check_effect(*process, event),
        }
    }

    fn check_order(&mut self, event: &Event) {
        let before = if self.index == 0 { Time::ZERO } else { self.trace.events[self.index - 1].at };
        self.require(event.at >= before, TraceInvariant::TimeGoesBack);
        self.require(event.cause.is_none_or(|cause| cause.index() < self.index), TraceInvariant::CauseAhead);
    }

    fn on_error(&mut self, process: ProcessId, message: &str, event: &Event) {
        self.check_effect(process, event);
        let is_valid =
            !message.starts_with(VIOLATION_PREFIX) || self.is_explained_by_drift(process, message, event);
        self.require(is_valid, TraceInvariant::BrokenGuarantee);
    }

    /// A timer keeps its deadline when the drift changes, so it can fire early by the process's clock.
    fn is_explained_by_drift(&self, process: ProcessId, message: &str, event: &Event) -> bool {
        let fired = event.cause.map_or(self.index, EventId::index);
        let set = self.trace.events[fired].cause.map_or(fired, EventId::index);
        let mut drifts = Vec::new();
        let changed = self.trace.events[..fired].iter().enumerate().any(|(index, event)| match &event.kind {
            EventKind::FaultStart { fault, kind: FaultKind::ClockDrift { process: owner, .. } } => {
                drifts.extend((*owner == process).then_some(*fault));
                *owner == process && index > set
            }
            EventKind::FaultEnd { fault } => drifts.contains(fault) && index > set,
            _ => false,
        });
        message.ends_with("early") && changed
    }

    fn on_invoke(&mut self, op: OpId) {
        self.require(op.index() == self.operations.len(), TraceInvariant::IdGap);
        self.operations.push(false);
    }

    fn on_return(&mut self, op: OpId) {
        match self.operations.get_mut(op.index()).map(|returned| std::mem::replace(returned, true)) {
            Some(false) => {}
            Some(true) => self.report(TraceInvariant::Twice),
            None => self.report(TraceInvariant::Unknown),
        }
    }

    fn on_fault_start(&mut self, event: &Event, fault: trace::FaultId, kind: &FaultKind) {
        let is_next = self.faults.start(self.facts.plan, fault, kind, event.at);
        self.require(is_next, TraceInvariant::IdGap);
    }

    fn on_fault_end(&mut self, fault: trace::FaultId) {
        match self.faults.end(fault) {
            Some(FaultKind::Down { process }) => self.processes.on_restart(process),
            Some(_) => {}
            None => self.report(TraceInvariant::Unpaired),
        }
    }

    /// Returns the process that gets this event as an input.
    fn handler_of(&self, index: usize) -> Option<ProcessId> {
        match &self.trace.events.get(index)?.kind {
            EventKind::Start { process, .. }
            | EventKind::Timer { process }
            | EventKind::Synced { process, .. }
            | EventKind::Stream { detail: StreamEvent::Handle { by: process }, .. } => Some(*process),
            EventKind::Deliver { message, .. } => self.network.receiver(*message),
            EventKind::Send { .. } | EventKind::Drop { .. } => self.eavesdroppers.get(&index).copied(),
            _ => None,
        }
    }

    fn finish(&mut self) {
        let now = self.facts.now;
        self.require(
            self.trace.events.last().is_none_or(|last| last.at <= now),
            TraceInvariant::TimeGoesBack,
        );
        self.require_nothing_vanished();
        self.require_flows();
        let counted = self.network.counts();
        let statistics = self.facts.statistics;
        let agrees = (statistics.sent, statistics.delivered, statistics.dropped) == counted
            && statistics.events == self.trace.events.len() as u64
            && statistics.operations == self.operations.len() as u64;
        self.require(agrees, TraceInvariant::Miscounted);
    }
}
