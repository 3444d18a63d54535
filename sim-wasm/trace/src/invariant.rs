//! The results of invariants. They are no part of the trace, and never decide whether a run passes.

use crate::{CheckReport, EventId, Outcome, Time, pluralize, with_commas};
use serde::{Deserialize, Serialize};

/// Shrinking, stories and links name a failure by its check. An invariant's name gets this prefix there.
const CHECK_PREFIX: &str = "invariant ";

/// The invariants that were checked to the end of a run, and were true after every step.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct HeldInvariants {
    pub names: Vec<String>,
    /// The steps of all nodes together.
    pub steps: u64,
}

impl HeldInvariants {
    /// Returns `None` if there are none.
    #[must_use]
    pub fn summary(&self) -> Option<String> {
        let count = pluralize(self.names.len(), "invariant");
        let steps = with_commas(self.steps);
        let unit = if self.steps == 1 { "step" } else { "steps" };
        (!self.names.is_empty())
            .then(|| format!("{count} held over {steps} {unit}: {}", self.names.join(", ")))
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BrokenInvariant {
    pub name: String,
    /// The message of the assertion. It can be empty.
    pub message: String,
    /// The event that began the step.
    pub event: EventId,
    pub at: Time,
    /// The node that took the step.
    pub node: String,
    pub columns: Vec<NodeColumn>,
    pub rows: Vec<ValueRow>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct NodeColumn {
    pub node: String,
    /// A node that is down has its last values.
    pub is_down: bool,
}

impl NodeColumn {
    #[must_use]
    pub fn label(&self) -> String {
        if self.is_down { format!("{} (down)", self.node) } else { self.node.clone() }
    }
}

/// One value on all nodes, after the step.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ValueRow {
    /// An expression such as `raft.log[3]`.
    pub path: String,
    /// One text per column. It is [`Self::MISSING`] if that node has no such value.
    pub values: Vec<String>,
    /// The earlier value on the node that took the step, if the step changed it.
    pub before: Option<String>,
}

impl ValueRow {
    pub const MISSING: &str = "–";
}

impl BrokenInvariant {
    #[must_use]
    pub fn is_check_name(check: &str) -> bool {
        check.starts_with(CHECK_PREFIX)
    }

    #[must_use]
    pub fn check_name(&self) -> String {
        format!("{CHECK_PREFIX}{}", self.name)
    }

    #[must_use]
    pub fn reason(&self) -> String {
        let Self { name, message, at, node, .. } = self;
        format!("A step of {node} at {at} broke the invariant {name}. {message}").trim_end().to_owned()
    }

    /// Returns the form in which the tools for failures handle it.
    #[must_use]
    pub fn as_check(&self) -> CheckReport {
        CheckReport::new(&self.check_name(), Outcome::fail(vec![self.event], self.reason()))
    }
}
