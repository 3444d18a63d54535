//! The fast path for containers with distinct values. It takes near-linear time where the general search is
//! exponential.
//!
//! Only the search produces an order, so small histories are searched first. For a large invalid history, the
//! fast path finds a small counterexample. Searching only that counterexample gives the explanation.

use super::checker::{OrderChecker, OrderConstraint};
use super::distinct::{ContainerAction, ContainerOperation, ContainerVerdict, OPEN};
use super::subhistory::{EncodedOperation, Subhistory};
use crate::history::History;

/// Subhistories of up to this size are searched before the fast path is tried.
pub(super) const INITIAL_SEARCH_OPERATIONS_MAX: usize = 100;

/// The budget of that initial search.
pub(super) const INITIAL_SEARCH_STEPS: u64 = 50_000;

/// The history of one container, encoded for a decision procedure of `distinct`.
pub(super) struct ContainerHistory {
    pub(super) decide: fn(&[ContainerOperation]) -> ContainerVerdict,
    /// One action per operation of the subhistory.
    pub(super) actions: Vec<ContainerAction>,
    /// Maps the values in `actions` to the model's value IDs.
    pub(super) values: Vec<u32>,
}

pub(super) enum FastPathResult {
    /// A valid order exists, but the fast path doesn't construct it.
    Valid,
    /// No valid order exists. The fields are the reason and a counterexample.
    Invalid(String, Subhistory),
    NotApplicable,
}

impl OrderChecker<'_> {
    /// Encodes a subhistory for the fast path, if the model and the constraint support it.
    pub(super) fn container(&self, index: usize) -> Option<ContainerHistory> {
        let calls: Vec<u32> = self.subhistories.parts[index].ops.iter().map(|op| op.call).collect();
        (self.constraint == OrderConstraint::RealTime).then(|| self.model.container(&calls)).flatten()
    }

    pub(super) fn try_fast_path(&self, index: usize, container: &ContainerHistory) -> FastPathResult {
        let part = &self.subhistories.parts[index];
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

/// Replaces locations with ranks, which are distinct even if a call and a return share a line.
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
