//! Removals of which nobody knows whether they happened and what they took. Each took one of the values that nobody else
//! took, or nothing.
//!
//! If the rest has an order without them, that is one. If it has none even when every such value can be taken from the
//! first of these calls on, there is none. In between, each value gets the latest moment at which it must have been out,
//! and the removals are given to the values in that order (earliest deadline first): when they do not suffice, there is
//! no order; when they do, this may give one. For queues that are never found empty this always decides, as nothing else
//! hinders there.

use super::Container;
use super::lifetimes::{ValueLifetime, ValueLifetimes};
use super::reason::{NotCovered, Reason, Stop};

pub(super) fn decide(mut lifetimes: ValueLifetimes, container: &Container) -> Result<(), Stop> {
    if (container.decide)(&lifetimes).is_ok() {
        return Ok(());
    }
    let mut unknown = std::mem::take(&mut lifetimes.unknown);
    unknown.sort_unstable_by_key(|(_, called)| *called);
    let known = lifetimes.entries.clone();
    for lifetime in lifetimes.entries.iter_mut().filter(|lifetime| lifetime.removed.end > lifetimes.places) {
        if unknown[0].1 < lifetime.removed.start {
            take(lifetime, unknown[0]);
        }
    }
    (container.decide)(&lifetimes)?;
    lifetimes.entries = known;
    give(&mut lifetimes, container, &unknown)?;
    let count = unknown.len();
    (container.decide)(&lifetimes).map_err(|_| Stop::NotCovered(NotCovered::UnknownRemovals { count }))
}

/// A value that may have been taken, and by when it must have been.
struct Sought {
    which: usize,
    /// The place before which it must be out; one after all others when it may stay.
    deadline: usize,
    /// The operations that ask for it.
    because: Vec<usize>,
}

/// Gives the removals to the values that need them, the most urgent first, then to the others.
fn give(
    lifetimes: &mut ValueLifetimes,
    container: &Container,
    unknown: &[(usize, usize)],
) -> Result<(), Stop> {
    let may_stay = |lifetime: &ValueLifetime| lifetime.removed.end > lifetimes.places;
    let sought = (0..lifetimes.entries.len()).filter(|which| may_stay(&lifetimes.entries[*which]));
    let mut urgent: Vec<Sought> = sought.map(|which| deadline(lifetimes, which, container)).collect();
    urgent.retain(|sought| {
        let lifetime = &lifetimes.entries[sought.which];
        lifetime.remove.is_none() || lifetime.removed.start >= sought.deadline
    });
    urgent.sort_unstable_by_key(|sought| (sought.deadline, lifetimes.entries[sought.which].inserted.end));
    for (count, Sought { which, deadline, .. }) in urgent.iter().enumerate() {
        match unknown.get(count) {
            Some(removal) if removal.1 < *deadline => take(&mut lifetimes.entries[*which], *removal),
            _ if *deadline > lifetimes.places => break,
            _ => return Err(too_few(lifetimes, &urgent[..=count], unknown)),
        }
    }
    Ok(())
}

fn too_few(lifetimes: &ValueLifetimes, urgent: &[Sought], unknown: &[(usize, usize)]) -> Stop {
    let values: Vec<usize> = urgent.iter().map(|sought| sought.which).collect();
    let because = urgent.iter().flat_map(|sought| sought.because.iter().copied());
    let removals = unknown.iter().map(|(operation, _)| *operation);
    let operations: Vec<usize> = lifetimes.operations(&values).chain(because).chain(removals).collect();
    Stop::because(Reason::TooFewRemovals { values: lifetimes.values(&values) }, operations)
}

/// By when a value must be out: before whatever is removed first of what it hinders, and before anybody finds the
/// container empty.
fn deadline(lifetimes: &ValueLifetimes, which: usize, container: &Container) -> Sought {
    let lifetime = &lifetimes.entries[which];
    let hinders = |other: &&ValueLifetime| (container.hinders)(lifetime, other);
    let others = lifetimes.entries.iter().filter(hinders);
    let others = others.map(|other| (other.removed.end, [Some(other.insert), other.remove]));
    let empties = lifetimes.empties.iter().filter(|(_, gaps)| lifetime.inserted.end <= gaps.start);
    let empties = empties.map(|(operation, gaps)| (gaps.end, [Some(*operation), None]));
    let first = others.chain(empties).min();
    let (deadline, because) = first.unwrap_or((lifetimes.places + 1, [None; 2]));
    Sought { which, deadline, because: because.into_iter().flatten().collect() }
}

const fn take(lifetime: &mut ValueLifetime, (operation, called): (usize, usize)) {
    lifetime.remove = Some(operation);
    lifetime.removed.start = called;
}
