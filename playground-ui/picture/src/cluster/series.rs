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
        let position = if is_last { self.0.len() } else { self.split(event.index() + 1).0.len() };
        self.0.insert(position, (event, value));
    }

    /// Separates the changes in the first `events` events from the later ones.
    pub fn split(&self, events: usize) -> (&SeriesEntries<T>, &SeriesEntries<T>) {
        self.0.split_at(self.0.partition_point(|(event, _)| event.index() < events))
    }

    /// Returns the value after the first `events` events.
    pub fn after(&self, events: usize) -> Option<&T> {
        self.split(events).0.last().map(|(_, value)| value)
    }

    pub fn last(&self) -> Option<&T> {
        self.0.last().map(|(_, value)| value)
    }

    pub fn entries(&self) -> &SeriesEntries<T> {
        &self.0
    }

    pub fn truncate(&mut self, events: usize) {
        self.0.truncate(self.split(events).0.len());
    }
}

type SeriesEntries<T> = [(EventId, T)];
