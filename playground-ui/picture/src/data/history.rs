//! Keeps the parts of a picture over time.

use trace::{EventId, ProcessId, Time, Trace, Value};

#[derive(Debug, Clone, PartialEq, Default)]
pub struct PictureHistory {
    parts: Vec<(EventId, Option<Value>)>,
}

impl PictureHistory {
    /// Parts must come in the order of their events.
    pub fn add(&mut self, event: EventId, _at: Time, _source: Option<ProcessId>, part: Option<Value>) {
        self.parts.push((event, part));
    }

    pub fn truncate(&mut self, events: usize) {
        self.parts.truncate(self.version(events));
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.parts.is_empty()
    }

    #[must_use]
    pub fn version(&self, events: usize) -> usize {
        self.parts.partition_point(|(event, _)| event.index() < events)
    }

    #[must_use]
    pub fn data(&self, _trace: &Trace, events: usize) -> Option<Value> {
        self.parts[..self.version(events)].iter().rev().find_map(|(_, part)| part.clone())
    }
}
