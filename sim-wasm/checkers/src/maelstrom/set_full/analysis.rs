//! Classifies each element by the last read that contains it and the last read that doesn't.

use super::super::values::response_location;
use super::{SetElement, SetHistory};
use crate::history::Operation;
use crate::verdict::Location;
use trace::Time;

pub(super) struct SetAnalysis<'a> {
    /// The status of each element that a client tried to add, with its ID.
    pub statuses: Vec<(u32, ElementStatus<'a>)>,
    /// The elements that should not have been read, each with the first such read and the cause.
    pub unexpected: Vec<(u32, &'a Operation, UnexpectedCause<'a>)>,
}

/// The reason why a read should not have contained an element.
#[derive(Debug, Clone, Copy)]
pub(super) enum UnexpectedCause<'a> {
    /// No client tried to add it.
    NeverAdded,
    /// All adds failed, and this is the first of them.
    Failed(&'a Operation),
    /// This add, the first that did not fail, was called after the read returned.
    TooEarly(&'a Operation),
}

/// The classification of an element, and the operations that decide it.
#[derive(Debug, Clone, Copy)]
pub(super) struct ElementStatus<'a> {
    /// The first response that proved that the element exists: that of an add or a read.
    pub known: Option<&'a Operation>,
    /// The last read, in call order, that contains the element.
    pub present: Option<&'a Operation>,
    /// The last read, in call order, that doesn't contain it.
    pub absent: Option<&'a Operation>,
    pub outcome: ElementOutcome,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ElementOutcome {
    /// From some read on, all reads contain the element.
    Stable,
    /// The element was known, but from some read on, no read contains it.
    Lost,
    /// The element is neither stable nor lost.
    NeverRead,
}

impl<'a> SetAnalysis<'a> {
    pub(super) fn new(set: &SetHistory<'a>) -> Self {
        let mut by_return: Vec<u32> = (0_u32..).zip(&set.reads).map(|(position, _)| position).collect();
        by_return.sort_by_key(|position| std::cmp::Reverse(response_location(set.reads[*position as usize])));
        let mut analysis = Self { statuses: Vec::new(), unexpected: Vec::new() };
        for (id, element) in (0_u32..).zip(&set.elements) {
            if let Some(UnexpectedRead { read, cause }) = element.unexpected(set) {
                analysis.unexpected.push((id, read, cause));
            }
            if element.added.is_some() || element.failed.is_some() {
                analysis.statuses.push((id, element.status(set, &by_return)));
            }
        }
        analysis
    }
}

struct UnexpectedRead<'a> {
    read: &'a Operation,
    cause: UnexpectedCause<'a>,
}

impl<'a> SetElement<'a> {
    fn reads<'s>(&'s self, set: &'s SetHistory<'a>) -> impl DoubleEndedIterator<Item = &'a Operation> + 's {
        self.present.iter().map(|position| set.reads[*position as usize])
    }

    fn unexpected(&self, set: &SetHistory<'a>) -> Option<UnexpectedRead<'a>> {
        let first = self.reads(set).next()?;
        match (self.added, self.failed) {
            (None, None) => Some(UnexpectedRead { read: first, cause: UnexpectedCause::NeverAdded }),
            (None, Some(failed)) => {
                Some(UnexpectedRead { read: first, cause: UnexpectedCause::Failed(failed) })
            }
            (Some(added), _) => {
                let is_too_early =
                    |read: &&Operation| set.history.is_timed && response_location(read) < added.called;
                self.reads(set)
                    .find(is_too_early)
                    .map(|read| UnexpectedRead { read, cause: UnexpectedCause::TooEarly(added) })
            }
        }
    }

    /// Only reads that return after this call are relevant to the element.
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

    /// Returns the last read, in call order, that lacks the element and returned after the add was called.
    ///
    /// The backward scan is cheap, because it only passes reads that contain the element. Reads called before
    /// the add matter only if none was called after it, and few of those can have been in flight.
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
    /// Returns the whole milliseconds from when the element was known to the call of `read`. Returns 0 if
    /// `read` is missing or earlier.
    fn latency(&self, read: Option<&Operation>) -> u64 {
        read.map_or(Time::ZERO, |read| read.called_at - self.known_at()).as_ms()
    }

    pub(super) fn known_at(&self) -> Time {
        self.known.map_or(Time::ZERO, |known| known.returned_at.unwrap_or(known.called_at))
    }

    /// Returns how long reads still lacked a stable element, in milliseconds.
    pub(super) fn stable_latency(&self) -> u64 {
        self.latency(self.absent)
    }

    /// Returns how long reads still contained a lost element, in milliseconds.
    pub(super) fn lost_latency(&self) -> u64 {
        self.latency(self.present)
    }
}
