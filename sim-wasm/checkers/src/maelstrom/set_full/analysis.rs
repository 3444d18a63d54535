//! What became of each element: which read had it last, which had it not, and what that makes of it.

use super::super::values::response_location;
use super::{SetElement, SetHistory};
use crate::history::Operation;
use crate::verdict::Location;
use trace::Time;

/// What became of all elements, by their numbers.
pub(super) struct SetAnalysis<'a> {
    /// Of those that somebody tried to add: what became of each.
    pub statuses: Vec<(u32, ElementStatus<'a>)>,
    /// Those that were read and should not have been, each with its first such read and why.
    pub unexpected: Vec<(u32, &'a Operation, UnexpectedCause<'a>)>,
}

/// Why an element should not have been read.
#[derive(Debug, Clone, Copy)]
pub(super) enum UnexpectedCause<'a> {
    /// Nobody tried to add it.
    NeverAdded,
    /// All who tried failed; this was the first.
    Failed(&'a Operation),
    /// The first that could have added it was called later.
    TooEarly(&'a Operation),
}

/// What became of an element that somebody tried to add.
#[derive(Debug, Clone, Copy)]
pub(super) struct ElementStatus<'a> {
    /// The operation by which it was known: its add or a read.
    pub known: Option<&'a Operation>,
    /// Of the reads that have it, the one called last.
    pub present: Option<&'a Operation>,
    /// Of the reads that do not, the one called last.
    pub absent: Option<&'a Operation>,
    /// What that makes of it.
    pub outcome: ElementOutcome,
}

/// What reads make of an element.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ElementOutcome {
    /// From some read on all have it.
    Stable,
    /// It was known, and from some read on none has it.
    Lost,
    /// Neither can be said.
    NeverRead,
}

impl<'a> SetAnalysis<'a> {
    pub(super) fn new(set: &SetHistory<'a>) -> Self {
        let mut by_return: Vec<u32> = (0_u32..).zip(&set.reads).map(|(position, _)| position).collect();
        by_return.sort_by_key(|position| std::cmp::Reverse(response_location(set.reads[*position as usize])));
        let mut analysis = Self { statuses: Vec::new(), unexpected: Vec::new() };
        for (id, element) in (0_u32..).zip(&set.elements) {
            if let Some((read, cause)) = element.unexpected(set) {
                analysis.unexpected.push((id, read, cause));
            }
            if element.added.is_some() || element.failed.is_some() {
                analysis.statuses.push((id, element.status(set, &by_return)));
            }
        }
        analysis
    }
}

impl<'a> SetElement<'a> {
    fn reads<'s>(&'s self, set: &'s SetHistory<'a>) -> impl DoubleEndedIterator<Item = &'a Operation> + 's {
        self.present.iter().map(|position| set.reads[*position as usize])
    }

    fn unexpected(&self, set: &SetHistory<'a>) -> Option<(&'a Operation, UnexpectedCause<'a>)> {
        let first = self.reads(set).next()?;
        match (self.added, self.failed) {
            (None, None) => Some((first, UnexpectedCause::NeverAdded)),
            (None, Some(failed)) => Some((first, UnexpectedCause::Failed(failed))),
            (Some(added), _) => {
                let is_too_early =
                    |read: &&Operation| set.history.is_timed && response_location(read) < added.called;
                self.reads(set).find(is_too_early).map(|read| (read, UnexpectedCause::TooEarly(added)))
            }
        }
    }

    /// The call from which reads count.
    fn first_add_call(&self) -> Location {
        self.added.or(self.failed).map_or(Location(0), |add| add.called)
    }

    fn status(&self, set: &SetHistory<'a>, by_return: &[u32]) -> ElementStatus<'a> {
        let called = self.first_add_call();
        let is_relevant = |read: &&Operation| response_location(read) > called;
        let present = self.reads(set).rev().find(is_relevant);
        let first_read = self.reads(set).filter(is_relevant).min_by_key(|read| response_location(read));
        let known =
            self.acknowledged.into_iter().chain(first_read).min_by_key(|known| response_location(known));
        let absent = self.last_absent(set, by_return);
        ElementStatus { known, present, absent, outcome: classify(known, present, absent) }
    }

    /// Of the reads that returned after the add was called and do not have the element, the one called last. The walk
    /// from the last read back passes only reads that have it. What was called before the add matters only when
    /// nothing was called after it; then few can have been under way.
    fn last_absent(&self, set: &SetHistory<'a>, by_return: &[u32]) -> Option<&'a Operation> {
        let called = self.first_add_call();
        let mut containing = self.present.iter().rev().peekable();
        for (position, read) in
            set.reads.iter().enumerate().rev().take_while(|(_, read)| read.called > called)
        {
            if containing.next_if(|present| **present as usize == position).is_none() {
                return Some(read);
            }
        }
        if set.reads.last().is_some_and(|last| last.called > called) {
            return None;
        }
        let in_flight = by_return
            .iter()
            .take_while(|position| response_location(set.reads[**position as usize]) > called);
        let absent = in_flight.filter(|position| self.present.binary_search(position).is_err());
        absent.max().map(|position| set.reads[*position as usize])
    }
}

fn classify(
    known: Option<&Operation>,
    present: Option<&Operation>,
    absent: Option<&Operation>,
) -> ElementOutcome {
    match (known, present, absent) {
        (_, Some(_), None) => ElementOutcome::Stable,
        (_, Some(present), Some(absent)) if absent.called < present.called => ElementOutcome::Stable,
        (Some(known), _, Some(absent)) if response_location(known) < absent.called => ElementOutcome::Lost,
        _ => ElementOutcome::NeverRead,
    }
}

impl ElementStatus<'_> {
    /// From when it was known to the call of `read`, in whole ms; 0 when there is no such read, or it was earlier.
    fn latency(&self, read: Option<&Operation>) -> u64 {
        read.map_or(Time::ZERO, |read| read.called_at - self.known_at()).as_ms()
    }

    /// When it was known.
    pub(super) fn known_at(&self) -> Time {
        self.known.map_or(Time::ZERO, |known| known.returned_at.unwrap_or(known.called_at))
    }

    /// How long a stable element was still missed in reads.
    pub(super) fn stable_latency(&self) -> u64 {
        self.latency(self.absent)
    }

    /// How long a lost element was still there.
    pub(super) fn lost_latency(&self) -> u64 {
        self.latency(self.present)
    }
}
