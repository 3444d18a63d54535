//! The result of a check on a run.

use crate::EventId;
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
    },
    /// The run ended before the check was evaluated, or the check reached a limit.
    Unknown { reason: String },
}

impl Outcome {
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
