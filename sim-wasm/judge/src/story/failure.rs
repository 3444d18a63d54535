//! Finds the steps of the events that a failed check names.

use super::operation::OperationSteps;
use super::steps::SteppedRun;
use std::collections::BTreeSet;
use trace::{EventId, EventKind, FailureSubject, Outcome, Value};

pub struct StoryFailure {
    pub reason: String,
    /// The steps that show the failure, in ascending order.
    pub witness: Vec<usize>,
    pub value: Option<Value>,
    /// The operation whose promise was broken.
    pub promise: Option<OperationSteps>,
    /// The operation that shows the failure, if it got a response.
    pub symptom: Option<OperationSteps>,
}

impl StoryFailure {
    /// Returns `None` unless the check has failed.
    pub fn of(run: &SteppedRun, check: &str) -> Option<Self> {
        let report = run.report.checks.iter().find(|other| other.name == check)?;
        let Outcome::Fail { witness, reason, subject } = &report.outcome else { return None };
        Some(Self::new(run, witness, reason, subject))
    }

    pub fn new(run: &SteppedRun, witness: &[EventId], reason: &str, subject: &FailureSubject) -> Self {
        Self {
            reason: reason.to_owned(),
            witness: witness_steps(run, witness),
            value: subject.value.clone(),
            promise: subject.promise.and_then(|event| OperationSteps::ending_at(run, event)),
            symptom: subject.symptom.and_then(|event| OperationSteps::ending_at(run, event)),
        }
    }

    /// Returns the index after the last step that can have caused the failure.
    pub fn end(&self, run: &SteppedRun) -> usize {
        self.witness.last().map_or(run.steps.len(), |last| last + 1)
    }
}

fn witness_steps(run: &SteppedRun, witness: &[EventId]) -> Vec<usize> {
    let mut steps = BTreeSet::new();
    for &id in witness {
        // A scenario can name any number as an event.
        let Some(event) = run.report.trace.events.get(id.index()) else { continue };
        steps.extend(step_showing(run, id));
        // A delivered message is also told where it is sent, because the sender chose its content.
        if let (EventKind::Deliver { .. }, Some(send)) = (&event.kind, event.cause) {
            steps.extend(step_showing(run, send));
        }
    }
    steps.into_iter().collect()
}

/// Returns the step in which an event is told: its own, the one that caused it, or the one that it causes.
fn step_showing(run: &SteppedRun, event: EventId) -> Option<usize> {
    match run.event(event).kind {
        // The engine records a request right after the start of its operation.
        EventKind::Invoke { .. } => run.arrival_of(EventId(event.0 + 1)),
        EventKind::Send { from, .. } if run.is_client(from) => run.arrival_of(event),
        EventKind::Violation { .. } => run.steps.iter().rposition(|step| step.event < event),
        _ => run.event_and_causes(event).find_map(|cause| run.step_at(cause)),
    }
}
