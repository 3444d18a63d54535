//! Containers whose values are all different, decided in near-linear time where the general search would take for ever.
//!
//! A search also finds the order and says how far it got, so small histories are searched first. What contradicts itself
//! in a large one are a few operations: these alone are then searched, for the explanation.

use super::checker::{OrderChecker, OrderConstraint};
use super::distinct::{ContainerAction, ContainerOperation, ContainerVerdict, OPEN};
use super::subhistory::{EncodedOperation, Subhistory};
use crate::history::History;

/// Up to so many operations, the search comes first ...
pub(super) const INITIAL_SEARCH_OPERATIONS_MAX: usize = 100;

/// ... with so many tries.
pub(super) const INITIAL_SEARCH_STEPS: u64 = 50_000;

/// A history of one container as its decider knows it.
pub(super) struct ContainerHistory {
    /// The decider.
    pub(super) decide: fn(&[ContainerOperation]) -> ContainerVerdict,
    /// What was done, call by call.
    pub(super) actions: Vec<ContainerAction>,
    /// Which value of the model's each of the decider's is.
    pub(super) values: Vec<u32>,
}

/// What the decider says of a part.
pub(super) enum FastPathResult {
    /// An order explains it; which, is not known.
    Valid,
    /// None does: why, in a sentence, and the operations that show it.
    Invalid(String, Subhistory),
    /// It is not the special case.
    NotApplicable,
}

impl OrderChecker<'_> {
    /// A part as uses of one container, if it is one.
    pub(super) fn container(&self, index: usize) -> Option<ContainerHistory> {
        let calls: Vec<u32> = self.parts.parts[index].ops.iter().map(|op| op.call).collect();
        (self.constraint == OrderConstraint::RealTime).then(|| self.model.container(&calls)).flatten()
    }

    /// Decides a part, if it is the special case.
    pub(super) fn try_fast_path(&self, index: usize, container: &ContainerHistory) -> FastPathResult {
        let part = &self.parts.parts[index];
        match (container.decide)(&container_operations(part, &container.actions, self.history)) {
            Ok(None) => FastPathResult::Valid,
            Ok(Some(contradiction)) => {
                let name = |value: u32| {
                    container
                        .values
                        .get(value as usize)
                        .map_or_else(String::new, |value| self.model.describe_value(*value))
                };
                let reason = contradiction.reason.describe(name);
                let counterexample =
                    contradiction.operations.iter().filter_map(|position| part.ops.get(*position).copied());
                FastPathResult::Invalid(reason, Subhistory::new(counterexample.collect(), self.history))
            }
            Err(_) => FastPathResult::NotApplicable,
        }
    }
}

/// Calls and returns by their rank: two that share a line (a call that returned where it was called) differ all the same.
fn container_operations(
    part: &Subhistory,
    actions: &[ContainerAction],
    history: &History,
) -> Vec<ContainerOperation> {
    let mut endpoints: Vec<(u32, bool, usize)> = Vec::with_capacity(2 * part.ops.len());
    for (index, EncodedOperation { history_index, .. }) in part.ops.iter().enumerate() {
        let operation = &history.operations[*history_index];
        endpoints.push((operation.called.0, false, index));
        endpoints.extend(operation.returned.map(|returned| (returned.0, true, index)));
    }
    endpoints.sort_unstable();
    let mut operations: Vec<ContainerOperation> = actions
        .iter()
        .map(|action| ContainerOperation { action: *action, called: 0, returned: OPEN })
        .collect();
    for (rank, (_, is_return, index)) in (0..).zip(endpoints) {
        let operation = &mut operations[index];
        *(if is_return { &mut operation.returned } else { &mut operation.called }) = rank;
    }
    operations
}
