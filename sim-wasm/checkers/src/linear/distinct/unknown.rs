//! Handles open removals. Each of them removed either nothing or a value that no other operation removed.
//!
//! If the history is valid without these removals, it is valid. If it is invalid even when every remaining
//! value can be removed from the first such call on, it is invalid. Otherwise, each value gets a deadline for
//! its removal, and the removals are assigned earliest deadline first. If there are too few, the history is
//! invalid. If there are enough, the assignment may give a valid order. This always decides queues that are
//! never found empty, because they have no other constraints.

use super::ContainerRules;
use super::lifetimes::{OpenRemoval, ValueLifetime, ValueLifetimes};
use super::reason::{ContradictionReason, DecisionError, NotCovered};

pub(super) fn decide(mut lifetimes: ValueLifetimes, rules: &ContainerRules) -> Result<(), DecisionError> {
    if (rules.decide)(&lifetimes).is_ok() {
        return Ok(());
    }
    let mut open_removals = std::mem::take(&mut lifetimes.unknown_removals);
    open_removals.sort_unstable_by_key(|removal| removal.called);
    let original = lifetimes.entries.clone();
    for lifetime in
        lifetimes.entries.iter_mut().filter(|lifetime| lifetime.removed.end > lifetimes.endpoint_count)
    {
        if open_removals[0].called < lifetime.removed.start {
            assign_removal(lifetime, open_removals[0]);
        }
    }
    (rules.decide)(&lifetimes)?;
    lifetimes.entries = original;
    assign_removals(&mut lifetimes, rules, &open_removals)?;
    let count = open_removals.len();
    (rules.decide)(&lifetimes).map_err(|_| DecisionError::NotCovered(NotCovered::UnknownRemovals { count }))
}

/// A value that an open removal may have removed.
struct RemovalDeadline {
    index: usize,
    /// The endpoint before which the value must be removed. It is after all endpoints if the value may stay.
    deadline: usize,
    /// The operations that impose the deadline.
    causes: Vec<usize>,
}

/// Assigns the open removals to values, earliest deadline first.
fn assign_removals(
    lifetimes: &mut ValueLifetimes,
    rules: &ContainerRules,
    open_removals: &[OpenRemoval],
) -> Result<(), DecisionError> {
    let may_stay = |lifetime: &ValueLifetime| lifetime.removed.end > lifetimes.endpoint_count;
    let candidates = (0..lifetimes.entries.len()).filter(|index| may_stay(&lifetimes.entries[*index]));
    let mut urgent: Vec<RemovalDeadline> =
        candidates.map(|index| removal_deadline(lifetimes, index, rules)).collect();
    urgent.retain(|candidate| {
        let lifetime = &lifetimes.entries[candidate.index];
        lifetime.remove.is_none() || lifetime.removed.start >= candidate.deadline
    });
    urgent.sort_unstable_by_key(|candidate| {
        (candidate.deadline, lifetimes.entries[candidate.index].inserted.end)
    });
    for (count, RemovalDeadline { index, deadline, .. }) in urgent.iter().enumerate() {
        match open_removals.get(count) {
            Some(removal) if removal.called < *deadline => {
                assign_removal(&mut lifetimes.entries[*index], *removal)
            }
            _ if *deadline > lifetimes.endpoint_count => break,
            _ => return Err(too_few_removals(lifetimes, &urgent[..=count], open_removals)),
        }
    }
    Ok(())
}

fn too_few_removals(
    lifetimes: &ValueLifetimes,
    urgent: &[RemovalDeadline],
    open_removals: &[OpenRemoval],
) -> DecisionError {
    let values: Vec<usize> = urgent.iter().map(|candidate| candidate.index).collect();
    let causes = urgent.iter().flat_map(|candidate| candidate.causes.iter().copied());
    let removals = open_removals.iter().map(|removal| removal.operation);
    let operations: Vec<usize> = lifetimes.operations(&values).chain(causes).chain(removals).collect();
    DecisionError::contradiction(
        ContradictionReason::TooFewRemovals { values: lifetimes.values(&values) },
        operations,
    )
}

/// A value must be removed before any value that it blocks, and before a removal finds the container empty.
fn removal_deadline(lifetimes: &ValueLifetimes, index: usize, rules: &ContainerRules) -> RemovalDeadline {
    let lifetime = &lifetimes.entries[index];
    let is_blocked = |other: &&ValueLifetime| (rules.blocks)(lifetime, other);
    let others = lifetimes.entries.iter().filter(is_blocked);
    let others = others.map(|other| (other.removed.end, [Some(other.insert), other.remove]));
    let empties = lifetimes.empty_removals.iter().filter(|(_, gaps)| lifetime.inserted.end <= gaps.start);
    let empties = empties.map(|(operation, gaps)| (gaps.end, [Some(*operation), None]));
    let first = others.chain(empties).min();
    let (deadline, causes) = first.unwrap_or((lifetimes.endpoint_count + 1, [None; 2]));
    RemovalDeadline { index, deadline, causes: causes.into_iter().flatten().collect() }
}

const fn assign_removal(lifetime: &mut ValueLifetime, removal: OpenRemoval) {
    lifetime.remove = Some(removal.operation);
    lifetime.removed.start = removal.called;
}
