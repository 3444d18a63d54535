//! Picks the few operations that show a failure on their own. These are an operation that the model rejects, the change
//! that it saw, and the change that it missed. Operations that force this order are added.

use super::checker::OrderChecker;
use super::explain::{RejectedOperation, ReplayedOrder};
use super::fast_path::INITIAL_SEARCH_STEPS;
use super::search::SearchOutcome;
use super::subhistory::{EncodedOperation, Subhistory};
use crate::budget::Budget;
use crate::history::Operation;
use crate::verdict::{FindingSubject, Location};
use trace::Value;

/// At most this many operations are tried in addition to the rejected one and its causes.
const ADDED_MAX: usize = 24;

impl OrderChecker<'_> {
    /// `part` is the index of the subhistory in which the operation is rejected.
    pub(super) fn witness(
        &mut self,
        part: usize,
        rejection: &RejectedOperation,
        replayed: &ReplayedOrder,
    ) -> Vec<Location> {
        let all = self.subhistories.parts[part].ops.clone();
        let Some(rejected) = all.iter().copied().find(|op| op.history_index == rejection.operation) else {
            return Vec::new();
        };
        let mut chosen = vec![rejected];
        let causes = all.iter().filter(|op| rejection.causes.contains(&op.history_index));
        chosen.extend(causes.copied().chain(self.last_fitting_change(rejected, replayed)));
        let latest_first = replayed.order.iter().rev().map(|(op, _)| *op);
        self.complete(&mut chosen, latest_first.chain(all));
        let operations = chosen.iter().map(|op| &self.history.operations[op.history_index]);
        let refused = self.refused_writes(&self.history.operations[rejection.operation]);
        let refused = refused.filter(|_| chosen.len() == 1).into_iter().flatten();
        let mut locations: Vec<Location> = operations.chain(refused).flat_map(Operation::locations).collect();
        locations.sort_unstable();
        locations.dedup();
        locations
    }

    /// The broken promise is the response that the rejected operation had to respect. If that operation saw a value
    /// which only refused writes have, it is the refusal.
    pub(super) fn subject(&self, rejection: &RejectedOperation) -> FindingSubject {
        let operations = &self.history.operations;
        let rejected = &operations[rejection.operation];
        let mut promise = rejection.causes.first().map(|index| &operations[*index]);
        let mut change = rejection.causes.last().map(|index| &operations[*index]);
        if let Some([_, refused]) = self.refused_writes(rejected)
            && operations.iter().all(|other| other.is_failed() || !is_same_write(other, refused))
        {
            promise = Some(refused);
            change = Some(refused);
        }
        FindingSubject {
            key: rejected.argument("key").cloned(),
            value: change.and_then(written_value).cloned(),
            promise: promise.and_then(|operation| operation.returned),
            symptom: rejected.returned,
        }
    }

    /// Returns the last change after which the model would have accepted the operation.
    fn last_fitting_change(
        &mut self,
        op: EncodedOperation,
        replayed: &ReplayedOrder,
    ) -> Option<EncodedOperation> {
        let mut steps = replayed.order.iter().zip(&replayed.states_after).rev();
        let found = steps.find(|((change, changed), state)| {
            *changed && change.key == op.key && self.model.step(**state, op.call).is_some()
        });
        found.map(|((change, _), _)| *change)
    }

    /// Finds failed operations that tried to write the value which a read returned, or which a `cas` found. Returns the
    /// first, which the message names, and the last that began in time, which is the likeliest source.
    fn refused_writes(&self, read: &Operation) -> Option<[&Operation; 2]> {
        let value = read.argument("from").or_else(|| read.output()?.get("value"))?;
        let mut writes = self.history.operations.iter().filter(|write| {
            write.is_failed()
                && write.argument("key") == read.argument("key")
                && written_value(write) == Some(value)
        });
        let first = writes.next()?;
        Some([first, writes.rfind(|write| Some(write.called) < read.returned).unwrap_or(first)])
    }

    /// Adds candidates until no order explains the operations, and then drops the added ones that aren't needed.
    fn complete(
        &mut self,
        chosen: &mut Vec<EncodedOperation>,
        candidates: impl Iterator<Item = EncodedOperation>,
    ) {
        chosen.sort_by_key(|op| op.history_index);
        chosen.dedup_by_key(|op| op.history_index);
        let needed = chosen.len();
        for candidate in candidates {
            if chosen.iter().any(|op| op.history_index == candidate.history_index) {
                continue;
            }
            if chosen.len() == needed + ADDED_MAX || self.is_contradiction(chosen) {
                break;
            }
            chosen.push(candidate);
        }
        for index in (needed..chosen.len()).rev() {
            let dropped = chosen.remove(index);
            if !self.is_contradiction(chosen) {
                chosen.insert(index, dropped);
            }
        }
    }

    fn is_contradiction(&mut self, ops: &[EncodedOperation]) -> bool {
        self.subhistories.parts.push(Subhistory::new(ops.to_vec(), self.history));
        let result = self.search(self.subhistories.parts.len() - 1, &mut Budget::new(INITIAL_SEARCH_STEPS));
        self.subhistories.parts.pop();
        matches!(result.outcome, SearchOutcome::Stuck { .. })
    }
}

fn written_value(write: &Operation) -> Option<&Value> {
    write.argument("value").or_else(|| write.argument("to"))
}

fn is_same_write(first: &Operation, second: &Operation) -> bool {
    first.argument("key") == second.argument("key") && written_value(first) == written_value(second)
}
