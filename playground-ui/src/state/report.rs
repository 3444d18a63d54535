//! A reference-counted report that is compared by pointer. A trace can have tens of thousands of events,
//! which is too many to compare on every render.

use super::RunConfig;
use crate::supervisor::JobUpdate;
use picture::TimeScale;
use std::cell::{OnceCell, RefCell};
use std::ops::Deref;
use std::rc::Rc;
use trace::{
    Diagnostic, Digest, Event, EventId, EventKind, Origin, ScenarioReport, Severity, Statistics, Time, Trace,
};
use worker_api::Response;
use worker_api::live::LiveTrace;
use yew::Callback;

/// A later failure stands in a crowd of other requests.
const EARLY_EVENTS_MAX: usize = 1_000;

#[derive(Debug, Clone)]
pub struct SharedReport {
    report: Rc<ScenarioReport>,
    config: Option<Rc<RunConfig>>,
    folded_scale: Rc<OnceCell<TimeScale>>,
}

impl From<ScenarioReport> for SharedReport {
    fn from(report: ScenarioReport) -> Self {
        Self { report: Rc::new(report), config: None, folded_scale: Rc::default() }
    }
}

impl PartialEq for SharedReport {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.report, &other.report)
    }
}

impl Deref for SharedReport {
    type Target = ScenarioReport;

    fn deref(&self) -> &ScenarioReport {
        &self.report
    }
}

pub struct LeadingException<'a> {
    pub error: &'a Diagnostic,
    /// The event that reports the error.
    pub event: Option<EventId>,
}

impl SharedReport {
    /// Ties the report to the program and the options that have produced it.
    pub fn made_by(self, config: &RunConfig) -> Self {
        Self { config: Some(Rc::new(config.clone())), ..self }
    }

    /// Every report of the task page has this. Code that repeats the run must use it, and not the latest configuration.
    pub fn config(&self) -> Option<&RunConfig> {
        self.config.as_deref()
    }

    /// Finding the folds reads every event, so all views of a run share the result.
    pub fn folded_scale(&self) -> TimeScale {
        *self.folded_scale.get_or_init(|| TimeScale::folded(&self.trace))
    }

    pub fn live_trace(&self) -> LiveTrace {
        LiveTrace::Judged(Rc::clone(&self.report))
    }

    /// Holds the trace of a live session for the views of judged runs. It has no checks, statistics or digest.
    pub fn unjudged(trace: Trace) -> Self {
        Self::from(ScenarioReport {
            scenario: String::new(),
            title: String::new(),
            seed: 0,
            checks: Vec::new(),
            diagnostics: Vec::new(),
            statistics: Statistics::default(),
            broken_invariant: None,
            held_invariants: trace::HeldInvariants::default(),
            figures: Vec::new(),
            digest: Digest::of(&Trace::default()),
            trace,
        })
    }

    /// Returns whether the run hit a limit. Repeating it would keep a worker busy until it hits the limit again.
    /// An exception in the scenario is no limit. A malformed message of the learner's node often causes one.
    pub fn was_aborted(&self) -> bool {
        let is_exception = |error: &Diagnostic| {
            error.origin == Origin::Scenario && !error.frames.is_empty() && !error.is_limit()
        };
        self.diagnostics.iter().any(|error| error.severity == Severity::Fatal && !is_exception(error))
    }

    /// Returns the error that leads the verdict.
    pub fn exception(&self) -> Option<LeadingException<'_>> {
        let exception = self.leading_error()?;
        let line = OutputLine::all(self).find(|line| line.is_error && line.text == exception.message);
        // Most notes on a missing `await` are no events, but they know the step that made the call.
        let step = exception.event.filter(|_| exception.is_missing_await());
        Some(LeadingException { error: exception, event: line.map(|line| line.event).or(step) })
    }

    pub fn fails_early(&self) -> bool {
        self.failure_moment().is_some_and(|moment| moment.index() < EARLY_EVENTS_MAX)
    }

    pub fn opening_event(&self) -> Option<EventId> {
        self.exception().and_then(|exception| exception.event).or_else(|| self.failure_moment())
    }
}

/// Something that a process printed, logged or raised.
pub struct OutputLine<'a> {
    pub event: EventId,
    pub at: Time,
    pub process: &'a str,
    pub text: &'a str,
    pub is_error: bool,
}

impl<'a> OutputLine<'a> {
    pub fn of(report: &'a SharedReport, event: EventId) -> Option<Self> {
        let Event { at, kind, .. } = report.trace.events.get(event.index())?;
        let (process, text, is_error) = match kind {
            EventKind::Log { process, text } => (process, text, false),
            EventKind::ProgramError { process, message, .. } => (process, message, true),
            _ => return None,
        };
        Some(Self {
            event,
            at: *at,
            process: &report.trace.processes.get(process.index())?.name,
            text,
            is_error,
        })
    }

    pub fn all(report: &'a SharedReport) -> impl Iterator<Item = Self> {
        (0..).take(report.trace.events.len()).filter_map(|index| Self::of(report, EventId(index)))
    }
}

/// Returns a callback for one job. It moves the events that arrive ahead of a report into that report.
pub fn with_whole_reports(on_update: Callback<JobUpdate>) -> Callback<JobUpdate> {
    let early_events = RefCell::default();
    on_update.reform(move |mut update| {
        if let JobUpdate::Response(response) = &mut update {
            join_report_parts(&mut early_events.borrow_mut(), response);
        }
        update
    })
}

fn join_report_parts(early: &mut Vec<Event>, response: &mut Response) {
    match response {
        Response::Events(events) => early.append(events),
        Response::Report(report) => {
            early.append(&mut report.trace.events);
            report.trace.events = std::mem::take(early);
        }
        _ => {}
    }
}

#[cfg(test)]
pub fn sample_report(trace: Trace, checks: Vec<trace::CheckReport>) -> ScenarioReport {
    ScenarioReport {
        scenario: "calm".to_owned(),
        title: "Calm".to_owned(),
        seed: 1,
        checks,
        diagnostics: Vec::new(),
        statistics: Statistics::default(),
        broken_invariant: None,
        held_invariants: trace::HeldInvariants::default(),
        figures: Vec::new(),
        digest: Digest::of(&trace),
        trace,
    }
}
