//! Priority queues: the smallest value is removed first.
//!
//! The values are taken from the smallest on. No larger one hinders its removal, so it is best to let it in as late and
//! out as early as it can be: then it is inside only where it must be. If smaller ones are inside all through the
//! earliest moments, it waits for the first gap between them, and is then inside at no moment at which none of those
//! and not itself would have to be. So a value can be removed if and only if its removal has a moment at which no
//! smaller value must be inside.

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

/// The gaps in which it can be removed.
fn removal_gaps(lifetime: &ValueLifetime) -> std::ops::Range<usize> {
    lifetime.removed.start.max(lifetime.inserted.start)..lifetime.removed.end
}

fn blocks(first: &ValueLifetime, second: &ValueLifetime) -> bool {
    first.value < second.value && first.inserted.end <= removal_gaps(second).start
}
