//! Sets: each value is by itself, only what finds the set empty looks at them all. A value is best inside only where it
//! must be: from the first moment at which its insertion has returned or somebody who saw it has, to the last at which
//! its removal is called or somebody who sees it still calls.

use super::ContainerRules;
use super::lifetimes::{SetLookup, ValueLifetime, ValueLifetimes};
use super::reason::{ContradictionReason, DecisionError};
use indexmap::IndexMap;
use rustc_hash::FxBuildHasher;

pub(super) const SET: ContainerRules = ContainerRules { has_contains: true, decide, blocks: |_, _| false };

type LookupsByValue<'a> = IndexMap<u32, Vec<&'a SetLookup>, FxBuildHasher>;

fn decide(lifetimes: &ValueLifetimes) -> Result<(), DecisionError> {
    let mut lookups = LookupsByValue::default();
    for lookup in &lifetimes.lookups {
        lookups.entry(lookup.value).or_default().push(lookup);
    }
    let mut narrowed = Vec::with_capacity(lifetimes.entries.len());
    for lifetime in &lifetimes.entries {
        narrowed.push(narrow(lifetime, lookups.swap_remove(&lifetime.value).unwrap_or_default())?);
    }
    if let Some(lookup) = lookups.values().flatten().find(|lookup| lookup.is_found) {
        return Err(DecisionError::contradiction(
            ContradictionReason::NeverInserted { value: lookup.value },
            [lookup.operation],
        ));
    }
    let empty_removals = lifetimes.empty_removals.clone();
    ValueLifetimes {
        entries: narrowed,
        empty_removals,
        lookups: Vec::new(),
        unknown_removals: Vec::new(),
        endpoint_count: lifetimes.endpoint_count,
    }
    .check_empty_removals()
}

/// The life of a value, only as long as what was seen of it asks.
fn narrow(lifetime: &ValueLifetime, lookups: Vec<&SetLookup>) -> Result<ValueLifetime, DecisionError> {
    let mut narrowed = lifetime.clone();
    let value = lifetime.value;
    for lookup in lookups.iter().filter(|lookup| lookup.is_found) {
        if lookup.gaps.end < lifetime.inserted.start {
            return Err(DecisionError::contradiction(
                ContradictionReason::SeenBeforeInserted { value },
                [lifetime.insert, lookup.operation],
            ));
        }
        if lookup.gaps.start > lifetime.removed.end {
            let operations = lifetime.operations().chain([lookup.operation]);
            return Err(DecisionError::contradiction(
                ContradictionReason::SeenAfterRemoved { value },
                operations,
            ));
        }
        if lookup.gaps.end < narrowed.inserted.end {
            (narrowed.inserted.end, narrowed.insert) = (lookup.gaps.end, lookup.operation);
        }
        if lookup.gaps.start > narrowed.removed.start {
            (narrowed.removed.start, narrowed.remove) = (lookup.gaps.start, Some(lookup.operation));
        }
    }
    let present = narrowed.present_gaps();
    let missed = lookups.iter().find(|lookup| {
        !lookup.is_found && present.start <= lookup.gaps.start && lookup.gaps.end <= present.end
    });
    match missed {
        Some(lookup) => {
            let operations = lifetime.operations().chain(narrowed.operations()).chain([lookup.operation]);
            Err(DecisionError::contradiction(ContradictionReason::MissedWhilePresent { value }, operations))
        }
        None => Ok(narrowed),
    }
}
