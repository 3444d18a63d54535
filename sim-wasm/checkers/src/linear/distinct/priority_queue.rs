//! Priority queues: the smallest value is removed first.
//!
//! The values are taken from the smallest on. No larger one hinders its removal, so it is best to let it in as late and
//! out as early as it can be: then it is inside only where it must be. If smaller ones are inside all through the
//! earliest moments, it waits for the first gap between them, and is then inside at no moment at which none of those
//! and not itself would have to be. So a value can be removed if and only if its removal has a moment at which no
//! smaller value must be inside.

use super::Container;
use super::cover::Cover;
use super::lifetimes::{ValueLifetime, ValueLifetimes};
use super::reason::{Reason, Stop};

pub(super) const PRIORITY_QUEUE: Container = Container { has_contains: false, decide, hinders };

fn decide(lifetimes: &ValueLifetimes) -> Result<(), Stop> {
    let mut by_value: Vec<&ValueLifetime> = lifetimes.entries.iter().collect();
    by_value.sort_unstable_by_key(|lifetime| lifetime.value);
    let mut smaller = Cover::of(lifetimes.places + 1);
    for lifetime in by_value {
        let removal = removal(lifetime);
        if smaller.has_all(&removal) {
            let chain = lifetimes.chain(&removal, |other| other.value < lifetime.value);
            let reason = Reason::NotSmallest { removed: lifetime.value, inside: lifetimes.values(&chain) };
            return Err(Stop::because(reason, lifetime.operations().chain(lifetimes.operations(&chain))));
        }
        smaller.add(lifetime.inside());
    }
    lifetimes.judge_empties()
}

/// The gaps in which it can be removed.
fn removal(lifetime: &ValueLifetime) -> std::ops::Range<usize> {
    lifetime.removed.start.max(lifetime.inserted.start)..lifetime.removed.end
}

fn hinders(first: &ValueLifetime, second: &ValueLifetime) -> bool {
    first.value < second.value && first.inserted.end <= removal(second).start
}
