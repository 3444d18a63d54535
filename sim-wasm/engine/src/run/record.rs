//! Records the events, diagnostics and statistics of a run.

use super::limits::Limits;
use super::log::EventLog;
use trace::{
    BrokenInvariant, Diagnostic, DiagnosticTopic, Event, EventId, EventKind, ProcessInfo, Statistics, Time,
    Trace,
};

#[derive(Debug, Clone, Default)]
pub struct Recorder {
    /// All processes, in the order in which they joined.
    pub processes: Vec<ProcessInfo>,
    /// This stays empty unless `keeps_events` is set.
    pub log: EventLog,
    /// Equal diagnostics are merged and counted.
    pub diagnostics: Vec<Diagnostic>,
    pub broken_invariant: Option<BrokenInvariant>,
    pub statistics: Statistics,
    /// The event being handled. It becomes the cause of newly recorded events, so it precedes them.
    pub(crate) cause: Option<EventId>,
    /// Whether events are stored. Event IDs advance either way.
    pub(crate) keeps_events: bool,
}

/// The output of a finished run.
#[derive(Debug)]
pub struct RunRecord {
    pub trace: Trace,
    /// Equal diagnostics are merged and counted.
    pub diagnostics: Vec<Diagnostic>,
    pub broken_invariant: Option<BrokenInvariant>,
    pub statistics: Statistics,
}

impl From<Recorder> for RunRecord {
    fn from(recorder: Recorder) -> Self {
        Self {
            trace: Trace { processes: recorder.processes, events: recorder.log.into_events() },
            diagnostics: recorder.diagnostics,
            broken_invariant: recorder.broken_invariant,
            statistics: recorder.statistics,
        }
    }
}

impl Recorder {
    pub(crate) fn new() -> Self {
        Self { keeps_events: true, ..Self::default() }
    }

    pub(crate) fn add_process(&mut self, info: ProcessInfo) {
        self.processes.push(info);
    }

    /// Returns the ID of the latest event, or that of the first one if none has happened yet.
    pub(crate) fn last_event(&self) -> EventId {
        EventId(u32::try_from(self.statistics.events.saturating_sub(1)).unwrap_or(u32::MAX))
    }

    /// Records an event that the current one caused. Calls `kind` only if events are stored.
    pub(crate) fn record(&mut self, at: Time, kind: impl FnOnce() -> EventKind) -> EventId {
        let cause = self.cause;
        self.push(at, cause, kind)
    }

    /// Records a spontaneous event of the network.
    pub(crate) fn record_uncaused(&mut self, at: Time, kind: impl FnOnce() -> EventKind) -> EventId {
        self.push(at, None, kind)
    }

    fn push(&mut self, at: Time, cause: Option<EventId>, kind: impl FnOnce() -> EventKind) -> EventId {
        let id =
            EventId(u32::try_from(self.statistics.events).expect("the limits end a run long before 2^32"));
        assert!(cause.is_none_or(|cause| cause < id), "a cause precedes its event");
        self.statistics.events += 1;
        self.statistics.duration = at;
        if self.keeps_events {
            self.log.push(Event { at, cause, kind: kind() });
        }
        id
    }

    /// Adds a diagnostic, or increments the count of an equal one.
    pub(crate) fn diagnose(&mut self, mut diagnostic: Diagnostic, limits: &Limits) {
        let is_same = |existing: &&mut Diagnostic| {
            existing.severity == diagnostic.severity
                && (existing.message == diagnostic.message || is_same_exception(existing, &diagnostic))
                && existing.line() == diagnostic.line()
                && existing.origin == diagnostic.origin
        };
        if let Some(existing) = self.diagnostics.iter_mut().find(is_same) {
            existing.count += 1;
        } else if self.has_room_for(&diagnostic, limits) {
            diagnostic.count = 1;
            self.diagnostics.push(diagnostic);
        }
    }

    /// Notes on invariants are counted apart, so that they can't crowd out an error that decides the run.
    fn has_room_for(&self, new: &Diagnostic, limits: &Limits) -> bool {
        let is_on_invariant = |found: &Diagnostic| found.topic == Some(DiagnosticTopic::UncheckedInvariant);
        let alike = self.diagnostics.iter().filter(|found| is_on_invariant(found) == is_on_invariant(new));
        alike.count() < limits.diagnostics_max
    }
}

/// Returns whether the same code raised the same type of exception. The texts may differ, because they often
/// contain data.
fn is_same_exception(first: &Diagnostic, second: &Diagnostic) -> bool {
    !first.frames.is_empty()
        && first.frames.last() == second.frames.last()
        && first.message.split(':').next() == second.message.split(':').next()
}
