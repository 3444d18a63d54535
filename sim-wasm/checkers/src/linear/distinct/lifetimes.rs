//! The values of a container with the stretches of time in which each can have come and gone.

use super::reason::{ContradictionReason, DecisionError, NotCovered};
use super::{ContainerAction, ContainerOperation, OPEN, cover};
use indexmap::IndexMap;
use rustc_hash::FxBuildHasher;
use std::ops::Range;

/// The life of a value: where it came in and where it left, as ranges of gaps (see [`cover`]). One that never left is as
/// one that leaves in a gap after all places.
#[derive(Debug, Clone)]
pub(super) struct ValueLifetime {
    pub(super) value: u32,
    /// Its insertion, by position in what was given.
    pub(super) insert: usize,
    /// Its removal, likewise.
    pub(super) remove: Option<usize>,
    pub(super) inserted: Range<usize>,
    pub(super) removed: Range<usize>,
}

impl ValueLifetime {
    /// The gaps in which it is inside, whatever else: from the last moment at which it can have come to the first at
    /// which it can have left. Empty when there are none.
    pub(super) const fn present_gaps(&self) -> Range<usize> {
        self.inserted.end..self.removed.start
    }

    /// Its operations.
    pub(super) fn operations(&self) -> impl Iterator<Item = usize> {
        [Some(self.insert), self.remove].into_iter().flatten()
    }
}

/// A look for a value.
pub(super) struct SetLookup {
    pub(super) operation: usize,
    pub(super) value: u32,
    pub(super) is_found: bool,
    pub(super) gaps: Range<usize>,
}

/// All that was done with a container.
pub(super) struct ValueLifetimes {
    pub(super) entries: Vec<ValueLifetime>,
    /// Operations that found it empty.
    pub(super) empty_removals: Vec<(usize, Range<usize>)>,
    pub(super) lookups: Vec<SetLookup>,
    /// Removals of which nobody knows what they took, and where they were called.
    pub(super) unknown_removals: Vec<(usize, usize)>,
    /// How many places there are: also the gap in which what never left leaves.
    pub(super) endpoint_count: usize,
}

/// A value that was removed twice, and the removals.
type DuplicateRemoval = (u32, [usize; 2]);

/// Of each value, its insertion and its removal.
type OperationsByValue = IndexMap<u32, (Option<usize>, Option<usize>), FxBuildHasher>;

impl ValueLifetimes {
    /// Reads what was done. Insertions that are open and left no trace are dropped: an order with such a value in it
    /// explains the rest without it as well.
    pub(super) fn new(history: &[ContainerOperation], has_contains: bool) -> Result<Self, DecisionError> {
        let (spans, endpoint_count) = spans(history);
        let mut lifetimes = Self {
            entries: Vec::new(),
            empty_removals: Vec::new(),
            lookups: Vec::new(),
            unknown_removals: Vec::new(),
            endpoint_count,
        };
        let (values, duplicate) = lifetimes.group_by_value(history, &spans, has_contains)?;
        if let Some((value, operations)) = duplicate {
            return Err(DecisionError::contradiction(
                ContradictionReason::RemovedTwice { value },
                operations,
            ));
        }
        lifetimes.add_lifetimes(history, &spans, values)?;
        Ok(lifetimes)
    }

    /// Sorts operations by what they are about.
    fn group_by_value(
        &mut self,
        history: &[ContainerOperation],
        spans: &[Range<usize>],
        has_contains: bool,
    ) -> Result<(OperationsByValue, Option<DuplicateRemoval>), DecisionError> {
        let (mut values, mut duplicate) = (OperationsByValue::default(), None);
        for (operation, (current, span)) in history.iter().zip(spans).enumerate() {
            let is_open = current.returned == OPEN;
            match current.action {
                ContainerAction::Insert(value) => {
                    let (insert, _) = values.entry(value).or_default();
                    if insert.replace(operation).is_some() {
                        return Err(DecisionError::NotCovered(NotCovered::InsertedTwice { value }));
                    }
                }
                ContainerAction::Remove(value) => {
                    let (_, remove) = values.entry(value).or_default();
                    match *remove {
                        // If it happened, then it or another: the one that was called first leaves most open.
                        Some(other) if is_open && history[other].called < current.called => {}
                        Some(other) if is_open && history[other].returned != OPEN => {}
                        Some(other) if history[other].returned != OPEN => {
                            duplicate.get_or_insert((value, [other, operation]));
                        }
                        _ => *remove = Some(operation),
                    }
                }
                ContainerAction::RemoveUnknown if is_open => {
                    self.unknown_removals.push((operation, span.start))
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
        Ok((values, duplicate))
    }

    /// Makes lives of insertions and removals.
    fn add_lifetimes(
        &mut self,
        history: &[ContainerOperation],
        spans: &[Range<usize>],
        values: OperationsByValue,
    ) -> Result<(), DecisionError> {
        let is_open = |operation: usize| history[operation].returned == OPEN;
        let seen: IndexMap<u32, (), FxBuildHasher> =
            self.lookups.iter().filter(|lookup| lookup.is_found).map(|lookup| (lookup.value, ())).collect();
        for (value, (insert, remove)) in values {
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

    /// Whether each operation that found it empty has a moment at which it can have been so.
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

    /// The fewest values, of those wanted, that are surely inside through all of some gaps.
    pub(super) fn minimal_cover(
        &self,
        gaps: &Range<usize>,
        include: impl Fn(&ValueLifetime) -> bool,
    ) -> Vec<usize> {
        let ranges = self.entries.iter().enumerate().filter(|(_, lifetime)| include(lifetime));
        cover::minimal_cover(ranges.map(|(index, lifetime)| (index, lifetime.present_gaps())), gaps)
    }

    /// The values of some lives.
    pub(super) fn values(&self, indices: &[usize]) -> Vec<u32> {
        indices.iter().map(|index| self.entries[*index].value).collect()
    }

    /// The operations of some lives.
    pub(super) fn operations(&self, indices: &[usize]) -> impl Iterator<Item = usize> {
        indices.iter().flat_map(|index| self.entries[*index].operations())
    }
}

/// The gaps of each operation, with places counted from 0 without holes, and how many places there are; what is open
/// ends after them all.
fn spans(history: &[ContainerOperation]) -> (Vec<Range<usize>>, usize) {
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
    (spans, count)
}
