//! Sets: each value is by itself, only what finds the set empty looks at them all. A value is best inside only where it
//! must be: from the first moment at which its insertion has returned or somebody who saw it has, to the last at which
//! its removal is called or somebody who sees it still calls.

use super::Container;
use super::lifetimes::{SetLookup, ValueLifetime, ValueLifetimes};
use super::reason::{Reason, Stop};
use indexmap::IndexMap;
use rustc_hash::FxBuildHasher;

pub(super) const SET: Container = Container { has_contains: true, decide, hinders: |_, _| false };

type Looks<'a> = IndexMap<u32, Vec<&'a SetLookup>, FxBuildHasher>;

fn decide(lifetimes: &ValueLifetimes) -> Result<(), Stop> {
    let mut looks = Looks::default();
    for lookup in &lifetimes.looks {
        looks.entry(lookup.value).or_default().push(lookup);
    }
    let mut narrowed = Vec::with_capacity(lifetimes.entries.len());
    for lifetime in &lifetimes.entries {
        narrowed.push(narrow(lifetime, looks.swap_remove(&lifetime.value).unwrap_or_default())?);
    }
    if let Some(lookup) = looks.values().flatten().find(|lookup| lookup.is_found) {
        return Err(Stop::because(Reason::NeverInserted { value: lookup.value }, [lookup.operation]));
    }
    let empties = lifetimes.empties.clone();
    ValueLifetimes {
        entries: narrowed,
        empties,
        looks: Vec::new(),
        unknown: Vec::new(),
        places: lifetimes.places,
    }
    .judge_empties()
}

/// The life of a value, only as long as what was seen of it asks.
fn narrow(lifetime: &ValueLifetime, looks: Vec<&SetLookup>) -> Result<ValueLifetime, Stop> {
    let mut narrow = lifetime.clone();
    let value = lifetime.value;
    for lookup in looks.iter().filter(|lookup| lookup.is_found) {
        if lookup.gaps.end < lifetime.inserted.start {
            return Err(Stop::because(
                Reason::SeenBeforeInserted { value },
                [lifetime.insert, lookup.operation],
            ));
        }
        if lookup.gaps.start > lifetime.removed.end {
            let operations = lifetime.operations().chain([lookup.operation]);
            return Err(Stop::because(Reason::SeenAfterRemoved { value }, operations));
        }
        if lookup.gaps.end < narrow.inserted.end {
            (narrow.inserted.end, narrow.insert) = (lookup.gaps.end, lookup.operation);
        }
        if lookup.gaps.start > narrow.removed.start {
            (narrow.removed.start, narrow.remove) = (lookup.gaps.start, Some(lookup.operation));
        }
    }
    let inside = narrow.inside();
    let missed = looks.iter().find(|lookup| {
        !lookup.is_found && inside.start <= lookup.gaps.start && lookup.gaps.end <= inside.end
    });
    match missed {
        Some(lookup) => {
            let operations = lifetime.operations().chain(narrow.operations()).chain([lookup.operation]);
            Err(Stop::because(Reason::MissedWhileInside { value }, operations))
        }
        None => Ok(narrow),
    }
}
