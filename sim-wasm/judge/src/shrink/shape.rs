//! One check can fail in several ways, and a shorter run must fail in the same one. Otherwise a duplicate could shrink
//! into a value that only seems lost, because the last reads were left out.

use crate::planned_run::SeededRun;
use trace::{EventId, EventKind, OpOutcome, Outcome, Payload, Value};

/// The facts of a failure that don't depend on its keys, values, nodes and times.
pub struct FailureShape {
    anomaly: Option<String>,
    /// The type of the successful response whose promise was broken.
    promise_type: Option<Value>,
    has_witness: bool,
    /// Whether an operation of the witness has an unknown outcome.
    has_timeout: bool,
    /// Whether the failure is about a value that breaks no promise, but shouldn't be there.
    is_surplus: bool,
}

impl FailureShape {
    /// Returns `None` unless the check has failed.
    pub fn of(run: &SeededRun, check: &str) -> Option<Self> {
        let Outcome::Fail { witness, subject, .. } = run.outcome(check)? else {
            return None;
        };
        let mut events = witness.iter().filter_map(|event| run.engine.world.recorder().log.get(*event));
        let has_timeout = events
            .any(|event| matches!(event.kind, EventKind::Return { outcome: OpOutcome::Unknown { .. }, .. }));
        Some(Self {
            anomaly: subject.anomaly.clone(),
            promise_type: subject.promise.and_then(|event| success_type(run, event)),
            has_witness: !witness.is_empty(),
            has_timeout,
            is_surplus: subject.value.is_some() && subject.promise.is_none(),
        })
    }

    /// A timeout may go, because it can be a mere bystander. A new one would be another failure.
    pub fn may_shrink_to(&self, shorter: &Self) -> bool {
        self.anomaly == shorter.anomaly
            && (self.promise_type.is_none() || self.promise_type == shorter.promise_type)
            && self.has_witness == shorter.has_witness
            && self.is_surplus == shorter.is_surplus
            && (self.has_timeout || !shorter.has_timeout)
    }
}

fn success_type(run: &SeededRun, response: EventId) -> Option<Value> {
    let event = run.engine.world.recorder().log.get(response).expect("a promise is an event of its run");
    let EventKind::Return { outcome: OpOutcome::Ok(payload), .. } = &event.kind else { return None };
    let Payload::Body(body) = &**payload else { return None };
    body.get("type").cloned()
}
