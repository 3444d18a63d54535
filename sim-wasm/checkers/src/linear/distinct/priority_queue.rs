//! Decides priority queues, which remove the smallest value first.
//!
//! The algorithm processes values in ascending order. Larger values never block a removal, so it is best to
//! insert each value as late and remove it as early as possible. If smaller values block the earliest gaps,
//! the removal moves to the first free gap. This delay covers no gap that wasn't already covered. So a value
//! can be removed if and only if its removal has a gap in which no smaller value is definitely present.

use super::ContainerRules;
use super::cover::GapCover;
use super::lifetimes::{ValueLifetime, ValueLifetimes};
use super::reason::{ContradictionReason, DecisionError};

pub(super) const PRIORITY_QUEUE: ContainerRules = ContainerRules { has_contains: false, decide, blocks };

fn decide(lifetimes: &ValueLifetimes) -> Result<(), DecisionError> {
    let mut by_value: Vec<&ValueLifetime> = lifetimes.entries.iter().collect();
    by_value.sort_unstable_by_key(|lifetime| lifetime.value);
    let mut smaller = GapCover::new(lifetimes.endpoint_count + 1);
    for lifetime in by_value {
        let removal = removal_gaps(lifetime);
        if smaller.covers(&removal) {
            let chain = lifetimes.minimal_cover(&removal, |other| other.value < lifetime.value);
            let reason = ContradictionReason::NotSmallest {
                removed: lifetime.value,
                present: lifetimes.values(&chain),
            };
            return Err(DecisionError::contradiction(
                reason,
                lifetime.operations().chain(lifetimes.operations(&chain)),
            ));
        }
        smaller.add(lifetime.present_gaps());
    }
    lifetimes.check_empty_removals()
}

fn removal_gaps(lifetime: &ValueLifetime) -> std::ops::Range<usize> {
    lifetime.removed.start.max(lifetime.inserted.start)..lifetime.removed.end
}

fn blocks(first: &ValueLifetime, second: &ValueLifetime) -> bool {
    first.value < second.value && first.inserted.end <= removal_gaps(second).start
}
