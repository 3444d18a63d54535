//! The result of a check on a run.

use crate::{EventId, Value};
use serde::{Deserialize, Serialize};

/// A check's verdict. `Unknown` is never a pass.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Outcome {
    /// The check was evaluated and passed.
    Pass,
    Fail {
        /// The events that demonstrate the failure, in order.
        witness: Vec<EventId>,
        /// A sentence for the learner.
        reason: String,
        #[serde(default)]
        subject: Box<FailureSubject>,
    },
    /// The run ended before the check was evaluated, or the check reached a limit.
    Unknown { reason: String },
}

/// The facts of a failure as data, so that no tool has to read its message. A check names those that it knows.
///
/// They are no part of the trace, so they change no digest.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct FailureSubject {
    /// The standard name of the anomaly, such as `lost-write`.
    pub anomaly: Option<String>,
    pub key: Option<Value>,
    /// The value that is lost, is there twice, or shouldn't be there.
    pub value: Option<Value>,
    /// The response whose promise was broken, such as the confirmation of a lost write. This is its `Return` event, or
    /// its `Deliver` event if the client had stopped waiting.
    pub promise: Option<EventId>,
    /// The `Return` event of the operation that shows the failure, such as a stale read. It can be a timeout.
    pub symptom: Option<EventId>,
}

impl Outcome {
    /// Returns a failure that names no subject.
    #[must_use]
    pub fn fail(witness: Vec<EventId>, reason: String) -> Self {
        Self::Fail { witness, reason, subject: Box::default() }
    }

    /// Returns the event that a failure is about, which completes its witness. Without a witness, that is the run's last event.
    #[must_use]
    pub fn moment(&self, trace: &crate::Trace) -> Option<EventId> {
        let Self::Fail { witness, .. } = self else { return None };
        let last = (trace.events.len() as u32).checked_sub(1).map(EventId);
        witness.iter().max().copied().or(last)
    }

    #[must_use]
    pub const fn is_pass(&self) -> bool {
        matches!(self, Self::Pass)
    }

    #[must_use]
    pub const fn is_fail(&self) -> bool {
        matches!(self, Self::Fail { .. })
    }

    /// Returns `None` unless the check has failed.
    #[must_use]
    pub fn failure_reason(&self) -> Option<&str> {
        match self {
            Self::Fail { reason, .. } => Some(reason),
            Self::Pass | Self::Unknown { .. } => None,
        }
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CheckReport {
    /// The check's name, as the task lists it.
    pub name: String,
    pub outcome: Outcome,
    /// For a pass, one sentence for each kind of anomaly that the check didn't look for.
    #[serde(default)]
    pub blind_spots: Vec<String>,
}

impl CheckReport {
    #[must_use]
    pub fn new(name: &str, outcome: Outcome) -> Self {
        Self { name: name.to_owned(), outcome, blind_spots: Vec::new() }
    }
}
