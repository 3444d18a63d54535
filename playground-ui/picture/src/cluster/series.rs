//! A value that changes at events. Reading it at any point and cutting it back take a binary search.

use trace::EventId;

#[derive(Debug, Clone, PartialEq)]
pub(super) struct EventSeries<T>(Vec<(EventId, T)>);

impl<T> Default for EventSeries<T> {
    fn default() -> Self {
        Self(Vec::new())
    }
}

impl<T> EventSeries<T> {
    pub fn insert(&mut self, event: EventId, value: T) {
        let is_last = self.0.last().is_none_or(|(last, _)| *last <= event);
        let position = if is_last { self.0.len() } else { self.until(event.index() + 1).len() };
        self.0.insert(position, (event, value));
    }

    /// Returns the changes in the first `events` events.
    pub fn until(&self, events: usize) -> &SeriesEntries<T> {
        &self.0[..self.0.partition_point(|(event, _)| event.index() < events)]
    }

    /// Returns the changes after the first `events` events.
    pub fn since(&self, events: usize) -> &SeriesEntries<T> {
        &self.0[self.until(events).len()..]
    }

    /// Returns the value after the first `events` events.
    pub fn after(&self, events: usize) -> Option<&T> {
        self.until(events).last().map(|(_, value)| value)
    }

    pub fn last(&self) -> Option<&T> {
        self.0.last().map(|(_, value)| value)
    }

    pub fn entries(&self) -> &SeriesEntries<T> {
        &self.0
    }

    pub fn truncate(&mut self, events: usize) {
        self.0.truncate(self.until(events).len());
    }
}

type SeriesEntries<T> = [(EventId, T)];
