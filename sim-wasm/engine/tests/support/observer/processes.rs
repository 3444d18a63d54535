//! Who runs, who is dead, who stands still, and whose life an event belongs to.

use super::{TraceInvariant, TraceObserver};
use trace::{Event, EventKind, ProcessId, ProcessKind, Time, Trace};

/// One process as the trace shows it so far.
#[derive(Debug, Clone, Copy, Default)]
struct ObservedProcess {
    is_client: bool,
    dead: bool,
    /// Whether it is dead for no fault, and needs none to end before it rises.
    exited: bool,
    removed: bool,
    paused: bool,
    /// Whether its present life has begun.
    started: bool,
    incarnation: u32,
    /// The event that began its present life.
    start_event: usize,
    /// What it turned to last.
    current_input: usize,
    /// When it last could handle something again, after a pause or after its disk had kept it busy.
    unblocked_at: Option<Time>,
    stopped_at: Option<Time>,
}

/// Every process.
#[derive(Debug)]
pub struct ProcessTracker {
    states: Vec<ObservedProcess>,
}

/// Whether a process can take part in something.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ObservedStatus {
    Running,
    Dead,
    Paused,
    Unstarted,
    Unknown,
}

impl ProcessTracker {
    /// Everybody before the run; a client, which has no program, needs no start.
    pub fn new(trace: &Trace) -> Self {
        let state = |kind| ObservedProcess {
            is_client: kind == ProcessKind::Client,
            started: kind == ProcessKind::Client,
            ..ObservedProcess::default()
        };
        Self { states: trace.processes.iter().map(|info| state(info.kind)).collect() }
    }

    pub fn status(&self, process: ProcessId) -> ObservedStatus {
        match self.states.get(process.index()) {
            None => ObservedStatus::Unknown,
            Some(state) if state.dead || state.removed => ObservedStatus::Dead,
            Some(state) if state.paused => ObservedStatus::Paused,
            Some(state) if !state.started => ObservedStatus::Unstarted,
            Some(_) => ObservedStatus::Running,
        }
    }

    pub fn is_client(&self, process: ProcessId) -> bool {
        self.states.get(process.index()).is_some_and(|state| state.is_client)
    }

    pub fn is_paused(&self, process: ProcessId) -> bool {
        self.status(process) == ObservedStatus::Paused
    }

    /// Whether what reaches a process now may have waited for it.
    pub fn was_unblocked(&self, process: ProcessId, now: Time) -> bool {
        self.states.get(process.index()).is_some_and(|state| state.unblocked_at == Some(now))
    }

    /// When a process last died.
    pub fn stopped_at(&self, process: ProcessId) -> Option<Time> {
        self.states.get(process.index()).and_then(|state| state.stopped_at)
    }

    /// A process is up again; its life begins with `Start`.
    pub fn on_restart(&mut self, process: ProcessId) {
        if let Some(state) = self.states.get_mut(process.index()) {
            state.dead = false;
        }
    }

    /// A process turns to an event, now.
    pub fn set_current_input(&mut self, process: ProcessId, event: usize) {
        if let Some(state) = self.states.get_mut(process.index()) {
            state.current_input = event;
        }
    }
}

impl TraceObserver<'_> {
    pub(super) fn on_lifecycle_event(&mut self, event: &Event) {
        match event.kind {
            EventKind::Start { process, incarnation } => self.on_start(process, incarnation),
            EventKind::Kill { process } => self.on_kill(process),
            EventKind::Exit { process } => {
                self.check_effect(process, event);
                self.stop(process, |state| state.exited = true);
            }
            EventKind::Leave { process } => self.on_leave(process),
            EventKind::Pause { process } => self.on_pause(process),
            EventKind::Resume { process } => self.on_resume(process, event.at),
            _ => {}
        }
    }

    fn on_start(&mut self, process: ProcessId, incarnation: u32) {
        let status = self.processes.status(process);
        let Some(state) = self.processes.states.get_mut(process.index()) else {
            return self.report(TraceInvariant::Unknown);
        };
        let may_start = status == ObservedStatus::Unstarted
            || (status == ObservedStatus::Dead && state.exited && !state.removed);
        let is_valid = may_start && incarnation > state.incarnation;
        (state.started, state.dead, state.exited) = (true, false, false);
        (state.incarnation, state.start_event, state.current_input) = (incarnation, self.index, self.index);
        self.require(is_valid, TraceInvariant::InvalidLifecycle);
    }

    fn on_kill(&mut self, process: ProcessId) {
        let has_fault = self.faults.is_down(process);
        let status = self.processes.status(process);
        // One that ended by itself may be killed just before it begins again.
        let exited =
            self.processes.states.get(process.index()).is_some_and(|state| state.exited && !state.removed);
        let is_valid = matches!(status, ObservedStatus::Running | ObservedStatus::Unstarted)
            || (status == ObservedStatus::Dead && exited);
        self.require(has_fault && is_valid, TraceInvariant::Unpaired);
        self.stop(process, |state| state.exited = false);
    }

    fn on_leave(&mut self, process: ProcessId) {
        let has_fault = self.faults.is_down(process) || self.faults.is_paused(process);
        let removed = self.processes.states.get(process.index()).is_none_or(|state| state.removed);
        self.require(!removed, TraceInvariant::InvalidLifecycle);
        self.require(!has_fault, TraceInvariant::Unpaired);
        self.stop(process, |state| state.removed = true);
    }

    fn stop(&mut self, process: ProcessId, update: impl FnOnce(&mut ObservedProcess)) {
        let now = self.trace.events.get(self.index).map(|event| event.at);
        let Some(state) = self.processes.states.get_mut(process.index()) else {
            return self.report(TraceInvariant::Unknown);
        };
        (state.dead, state.started, state.paused, state.stopped_at) = (true, false, false, now);
        update(state);
        self.syncs.clear(process);
    }

    fn on_pause(&mut self, process: ProcessId) {
        let has_fault = self.faults.is_paused(process);
        let status = self.processes.status(process);
        let Some(state) = self.processes.states.get_mut(process.index()) else {
            return self.report(TraceInvariant::Unknown);
        };
        state.paused = true;
        self.require(has_fault && status == ObservedStatus::Running, TraceInvariant::Unpaired);
    }

    fn on_resume(&mut self, process: ProcessId, at: Time) {
        let has_fault = self.faults.is_paused(process);
        let Some(state) = self.processes.states.get_mut(process.index()) else {
            return self.report(TraceInvariant::Unknown);
        };
        let is_valid = !has_fault && state.paused;
        (state.paused, state.unblocked_at) = (false, Some(at));
        self.require(is_valid, TraceInvariant::Unpaired);
    }

    /// A process does something: it must be able to, and an input of its present life made it do so.
    pub(super) fn check_effect(&mut self, process: ProcessId, event: &Event) {
        if !self.check_can_act(process, event) || self.processes.is_client(process) {
            return;
        }
        let Some(cause) = event.cause.map(trace::EventId::index) else { return };
        let state = &mut self.processes.states[process.index()];
        let current_input = state.current_input;
        if event.at > self.trace.events[cause].at {
            // Its disk kept it busy until now.
            state.unblocked_at = Some(event.at);
        }
        let is_current = !self.is_handled_immediately(cause) || cause == current_input;
        self.require(is_current, TraceInvariant::Interleaved);
    }

    /// A timer of a process fires.
    pub(super) fn on_timer(&mut self, process: ProcessId, event: &Event) {
        self.check_can_act(process, event);
        self.processes.set_current_input(process, self.index);
    }

    /// Tells whether nothing is wrong.
    fn check_can_act(&mut self, process: ProcessId, event: &Event) -> bool {
        let rule = match self.processes.status(process) {
            ObservedStatus::Running => self.cause_violation(process, event),
            ObservedStatus::Dead => Some(TraceInvariant::ByDead),
            ObservedStatus::Paused => Some(TraceInvariant::ByPaused),
            ObservedStatus::Unstarted => Some(TraceInvariant::ByUnstarted),
            ObservedStatus::Unknown => Some(TraceInvariant::Unknown),
        };
        rule.into_iter().for_each(|rule| self.report(rule));
        rule.is_none()
    }

    fn cause_violation(&self, process: ProcessId, event: &Event) -> Option<TraceInvariant> {
        if self.processes.is_client(process) {
            return None;
        }
        let start_event = self.processes.states[process.index()].start_event;
        match event.cause.map(trace::EventId::index) {
            Some(cause) if self.handler_of(cause) != Some(process) => Some(TraceInvariant::WrongCause),
            Some(cause) => (cause < start_event).then_some(TraceInvariant::StaleIncarnation),
            None => Some(TraceInvariant::WrongCause),
        }
    }

    /// Whether a process turns to such an event at that very moment: it may hear of the end of a sync, or
    /// of what it reads along, later.
    fn is_handled_immediately(&self, at: usize) -> bool {
        let kind = &self.trace.events[at].kind;
        !matches!(kind, EventKind::Synced { .. } | EventKind::Send { .. } | EventKind::Drop { .. })
    }
}
