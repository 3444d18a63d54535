//! Decides first-in, first-out queues.
//!
//! Once each removal has its insertion, only two violations are possible. One value overtakes another, or a
//! removal finds the queue empty while a value is present. These are the patterns VOrd and VWit of Henzinger,
//! Sezgin and Vafeiadis (CONCUR 2013).

use super::ContainerRules;
use super::lifetimes::{ValueLifetime, ValueLifetimes};
use super::reason::{ContradictionReason, DecisionError};

pub(super) const QUEUE: ContainerRules = ContainerRules { has_contains: false, decide, blocks };

fn decide(lifetimes: &ValueLifetimes) -> Result<(), DecisionError> {
    check_fifo_order(lifetimes)?;
    lifetimes.check_empty_removals()
}

/// Looks for a value that was inserted strictly after another but removed strictly before it. The sweep
/// compares each new insertion with the already inserted value whose removal starts last.
fn check_fifo_order(lifetimes: &ValueLifetimes) -> Result<(), DecisionError> {
    let mut ends: Vec<Option<&ValueLifetime>> = vec![None; lifetimes.endpoint_count];
    let mut starts: Vec<Option<&ValueLifetime>> = vec![None; lifetimes.endpoint_count];
    for lifetime in &lifetimes.entries {
        starts[lifetime.inserted.start] = Some(lifetime);
        if let Some(end) = ends.get_mut(lifetime.inserted.end) {
            *end = Some(lifetime);
        }
    }
    let mut latest: Option<&ValueLifetime> = None;
    for (started, ended) in starts.into_iter().zip(ends) {
        if let (Some(first), Some(second)) = (latest, started)
            && second.removed.end < first.removed.start
        {
            let was_first_removed = first.remove.is_some();
            let reason = ContradictionReason::Overtaken {
                first: first.value,
                second: second.value,
                was_first_removed,
            };
            return Err(DecisionError::contradiction(reason, first.operations().chain(second.operations())));
        }
        if let Some(ended) = ended
            && latest.is_none_or(|lifetime| ended.removed.start > lifetime.removed.start)
        {
            latest = Some(ended);
        }
    }
    Ok(())
}

const fn blocks(first: &ValueLifetime, second: &ValueLifetime) -> bool {
    first.inserted.end < second.inserted.start
}
