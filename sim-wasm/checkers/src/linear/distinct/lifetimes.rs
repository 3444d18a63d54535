//! Computes for each value of a container the intervals in which it can have been inserted and removed.

use super::reason::{ContradictionReason, DecisionError, NotCovered};
use super::{ContainerAction, ContainerOperation, OPEN, cover};
use indexmap::IndexMap;
use rustc_hash::FxBuildHasher;
use std::ops::Range;

/// The insertion and removal of a value as ranges of gaps (see [`cover`]). A value that is never removed
/// counts as removed in a gap after all endpoints.
#[derive(Debug, Clone)]
pub(super) struct ValueLifetime {
    pub(super) value: u32,
    /// The index of the insertion in the input.
    pub(super) insert: usize,
    /// The index of the removal in the input.
    pub(super) remove: Option<usize>,
    pub(super) inserted: Range<usize>,
    pub(super) removed: Range<usize>,
}

impl ValueLifetime {
    /// Returns the gaps in which the value is definitely present, from its latest insertion to its earliest
    /// removal. The range may be empty.
    pub(super) const fn present_gaps(&self) -> Range<usize> {
        self.inserted.end..self.removed.start
    }

    pub(super) fn operations(&self) -> impl Iterator<Item = usize> {
        [Some(self.insert), self.remove].into_iter().flatten()
    }
}

pub(super) struct SetLookup {
    pub(super) operation: usize,
    pub(super) value: u32,
    pub(super) is_found: bool,
    pub(super) gaps: Range<usize>,
}

#[derive(Clone, Copy)]
pub(super) struct OpenRemoval {
    pub operation: usize,
    /// The rank of the call among the endpoints.
    pub called: usize,
}

/// The history of a container, grouped by value.
pub(super) struct ValueLifetimes {
    pub(super) entries: Vec<ValueLifetime>,
    /// The index and the gaps of each removal that found the container empty.
    pub(super) empty_removals: Vec<(usize, Range<usize>)>,
    pub(super) lookups: Vec<SetLookup>,
    /// The index and the call position of each removal whose value is unknown.
    pub(super) unknown_removals: Vec<OpenRemoval>,
    /// The number of calls and returns. This is also the removal gap of values that are never removed.
    pub(super) endpoint_count: usize,
}

/// A value that was removed twice, and the removals.
struct DuplicateRemoval {
    value: u32,
    operations: [usize; 2],
}

/// The indices of one value's operations.
#[derive(Default)]
struct ValueOperations {
    insert: Option<usize>,
    remove: Option<usize>,
}

type OperationsByValue = IndexMap<u32, ValueOperations, FxBuildHasher>;

struct GroupedOperations {
    values: OperationsByValue,
    duplicate: Option<DuplicateRemoval>,
}

impl ValueLifetimes {
    /// Drops open insertions whose value is never observed. Any valid order with such a value stays valid
    /// without it.
    pub(super) fn new(history: &[ContainerOperation], has_contains: bool) -> Result<Self, DecisionError> {
        let RankedSpans { spans, endpoint_count } = spans(history);
        let mut lifetimes = Self {
            entries: Vec::new(),
            empty_removals: Vec::new(),
            lookups: Vec::new(),
            unknown_removals: Vec::new(),
            endpoint_count,
        };
        let GroupedOperations { values, duplicate } =
            lifetimes.group_by_value(history, &spans, has_contains)?;
        if let Some(DuplicateRemoval { value, operations }) = duplicate {
            return Err(DecisionError::contradiction(
                ContradictionReason::RemovedTwice { value },
                operations,
            ));
        }
        lifetimes.add_lifetimes(history, &spans, values)?;
        Ok(lifetimes)
    }

    fn group_by_value(
        &mut self,
        history: &[ContainerOperation],
        spans: &[Range<usize>],
        has_contains: bool,
    ) -> Result<GroupedOperations, DecisionError> {
        let mut values = OperationsByValue::default();
        let mut duplicate = None;
        for (operation, (current, span)) in history.iter().zip(spans).enumerate() {
            let is_open = current.returned == OPEN;
            match current.action {
                ContainerAction::Insert(value) => {
                    let insert = &mut values.entry(value).or_default().insert;
                    if insert.replace(operation).is_some() {
                        return Err(DecisionError::NotCovered(NotCovered::InsertedTwice { value }));
                    }
                }
                ContainerAction::Remove(value) => {
                    let remove = &mut values.entry(value).or_default().remove;
                    let conflict = record_removal(history, remove, operation);
                    duplicate = duplicate
                        .or(conflict.map(|other| DuplicateRemoval { value, operations: [other, operation] }));
                }
                ContainerAction::RemoveUnknown if is_open => {
                    self.unknown_removals.push(OpenRemoval { operation, called: span.start })
                }
                ContainerAction::Contains(value, is_found) if has_contains => {
                    if !is_open {
                        self.lookups.push(SetLookup { operation, value, is_found, gaps: span.clone() });
                    }
                }
                ContainerAction::RemoveUnknown | ContainerAction::Contains(..) => {
                    return Err(DecisionError::NotCovered(NotCovered::UnsupportedOperation { operation }));
                }
                ContainerAction::RemoveEmpty if is_open => {}
                ContainerAction::RemoveEmpty => self.empty_removals.push((operation, span.clone())),
            }
        }
        Ok(GroupedOperations { values, duplicate })
    }

    fn add_lifetimes(
        &mut self,
        history: &[ContainerOperation],
        spans: &[Range<usize>],
        values: OperationsByValue,
    ) -> Result<(), DecisionError> {
        let is_open = |operation: usize| history[operation].returned == OPEN;
        let seen: IndexMap<u32, (), FxBuildHasher> =
            self.lookups.iter().filter(|lookup| lookup.is_found).map(|lookup| (lookup.value, ())).collect();
        for (value, ValueOperations { insert, remove }) in values {
            let Some(insert) = insert else {
                if let Some(remove) = remove.filter(|remove| !is_open(*remove)) {
                    return Err(DecisionError::contradiction(
                        ContradictionReason::NeverInserted { value },
                        [remove],
                    ));
                }
                continue;
            };
            let is_removed = remove.is_some_and(|remove| !is_open(remove));
            if is_open(insert) && !is_removed && !seen.contains_key(&value) {
                continue;
            }
            let removed =
                remove.map_or(self.endpoint_count..self.endpoint_count + 1, |remove| spans[remove].clone());
            let lifetime = ValueLifetime { value, insert, remove, inserted: spans[insert].clone(), removed };
            if lifetime.removed.end < lifetime.inserted.start {
                return Err(DecisionError::contradiction(
                    ContradictionReason::RemovedBeforeInserted { value },
                    lifetime.operations(),
                ));
            }
            self.entries.push(lifetime);
        }
        Ok(())
    }

    /// Checks that the container can be empty at some point during each removal that found it empty.
    pub(super) fn check_empty_removals(&self) -> Result<(), DecisionError> {
        if self.empty_removals.is_empty() {
            return Ok(());
        }
        let mut present = cover::GapCover::new(self.endpoint_count + 1);
        for lifetime in &self.entries {
            present.add(lifetime.present_gaps());
        }
        match self.empty_removals.iter().find(|(_, gaps)| present.covers(gaps)) {
            None => Ok(()),
            Some((operation, gaps)) => {
                let chain = self.minimal_cover(gaps, |_| true);
                let reason = ContradictionReason::EmptyWhilePresent { present: self.values(&chain) };
                Err(DecisionError::contradiction(reason, self.operations(&chain).chain([*operation])))
            }
        }
    }

    /// Returns the fewest included lifetimes such that one of them is definitely present in each of the
    /// `gaps`.
    pub(super) fn minimal_cover(
        &self,
        gaps: &Range<usize>,
        include: impl Fn(&ValueLifetime) -> bool,
    ) -> Vec<usize> {
        let ranges = self.entries.iter().enumerate().filter(|(_, lifetime)| include(lifetime));
        cover::minimal_cover(ranges.map(|(index, lifetime)| (index, lifetime.present_gaps())), gaps)
    }

    pub(super) fn values(&self, indices: &[usize]) -> Vec<u32> {
        indices.iter().map(|index| self.entries[*index].value).collect()
    }

    pub(super) fn operations(&self, indices: &[usize]) -> impl Iterator<Item = usize> {
        indices.iter().flat_map(|index| self.entries[*index].operations())
    }
}

/// Updates the `removal` of a value with another candidate, `operation`. If both definitely succeeded, returns
/// the one that was recorded first.
fn record_removal(
    history: &[ContainerOperation],
    removal: &mut Option<usize>,
    operation: usize,
) -> Option<usize> {
    let current = &history[operation];
    let is_open = current.returned == OPEN;
    match *removal {
        // Only one removal can take effect. Among open ones, the earliest call allows the most orders.
        Some(other) if is_open && history[other].called < current.called => {}
        Some(other) if is_open && history[other].returned != OPEN => {}
        Some(other) if history[other].returned != OPEN => return Some(other),
        _ => *removal = Some(operation),
    }
    None
}

struct RankedSpans {
    spans: Vec<Range<usize>>,
    endpoint_count: usize,
}

/// Returns the gaps of each operation and the number of endpoints. Endpoints are renumbered consecutively
/// from 0, and open operations end after all of them.
fn spans(history: &[ContainerOperation]) -> RankedSpans {
    let mut endpoints: Vec<(u32, usize, bool)> = Vec::with_capacity(history.len() * 2);
    for (operation, current) in history.iter().enumerate() {
        endpoints.push((current.called, operation, false));
        if current.returned != OPEN {
            endpoints.push((current.returned, operation, true));
        }
    }
    endpoints.sort_unstable();
    let count = endpoints.len();
    let mut spans = vec![0..count + 1; history.len()];
    for (rank, (_, operation, is_return)) in endpoints.into_iter().enumerate() {
        let span = &mut spans[operation];
        *(if is_return { &mut span.end } else { &mut span.start }) = rank;
    }
    RankedSpans { spans, endpoint_count: count }
}
