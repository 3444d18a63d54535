//! One check can fail in several ways, and a shorter run must fail in the same one. Otherwise a duplicate could shrink
//! into a value that only seems lost, because the last reads were left out.

use crate::planned_run::SeededRun;
use trace::{EventKind, OpOutcome, Outcome};

/// The facts of a failure that don't depend on its keys, values, nodes and times.
#[derive(Debug, PartialEq, Eq)]
pub struct FailureShape {
    anomaly: Option<String>,
    has_witness: bool,
    /// Whether the operation that shows the failure has an unknown outcome.
    is_timeout: bool,
    /// Whether the failure is about a value that breaks no promise, but shouldn't be there.
    is_surplus: bool,
}

impl FailureShape {
    /// Returns `None` unless the check has failed.
    pub fn of(run: &SeededRun, check: &str) -> Option<Self> {
        let Outcome::Fail { witness, subject, .. } = run.outcome(check)? else {
            return None;
        };
        let symptom = subject.symptom.and_then(|event| run.engine.world.recorder().log.get(event));
        let symptom = symptom.map(|event| &event.kind);
        Some(Self {
            anomaly: subject.anomaly.clone(),
            has_witness: !witness.is_empty(),
            is_timeout: matches!(symptom, Some(EventKind::Return { outcome: OpOutcome::Unknown { .. }, .. })),
            is_surplus: subject.value.is_some() && subject.promise.is_none(),
        })
    }
}
