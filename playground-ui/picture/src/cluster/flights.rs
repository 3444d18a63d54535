//! Everything that travels between processes, indexed so that a frame finds what is under way without
//! reading the whole run.

use super::RunCursor;
use super::series::EventSeries;
use crate::data::order_by;
use std::collections::BTreeMap;
use trace::{ConnectionId, DropReason, EventId, MessageId, ProcessId, Time};

/// A search skips this many flights at once if none of them is under way.
const BLOCK: usize = 64;
/// The typical duration is the median of about this many flights.
const SAMPLES: usize = 200;

/// One copy of a message, a connection request or a segment.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Flight {
    pub from: ProcessId,
    pub to: ProcessId,
    pub sent: EventId,
    pub sent_at: Time,
    /// The event that holds the payload. For a segment, that is its arrival.
    pub content: EventId,
    /// This is `None` if the trace ends first.
    pub end: Option<FlightEnd>,
    pub(super) key: FlightKey,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct FlightEnd {
    pub event: EventId,
    pub at: Time,
    pub dropped: Option<DropReason>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum FlightKey {
    Message(MessageId, u32),
    Connect(ConnectionId),
    Segment(EventId),
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct MessageCopy {
    pub message: MessageId,
    /// The original has the number 0.
    pub copy: u32,
}

impl Flight {
    /// Returns `None` for the traffic of a connection.
    #[must_use]
    pub const fn message(&self) -> Option<MessageCopy> {
        match self.key {
            FlightKey::Message(message, copy) => Some(MessageCopy { message, copy }),
            FlightKey::Connect(_) | FlightKey::Segment(_) => None,
        }
    }

    pub(super) fn is_instant(&self) -> bool {
        self.end.is_some_and(|end| end.at == self.sent_at)
    }

    /// Ignores the end, which changes when a trace grows or is cut back.
    #[must_use]
    pub fn is_same(&self, other: &Self) -> bool {
        self.key == other.key
    }

    #[must_use]
    pub fn has_ended(&self, cursor: RunCursor) -> bool {
        self.end.is_some_and(|end| end.event.index() < cursor.events)
    }
}

#[derive(Debug, Clone, Default)]
pub(super) struct FlightTable {
    flights: Vec<Flight>,
    blocks: Vec<FlightBlock>,
    open: BTreeMap<FlightKey, usize>,
    /// Flights without latency that are under way together form a wave. These are the first arrivals of waves.
    pub waves: EventSeries<Time>,
    /// The pairs of processes that exchange anything, with the event that first showed it.
    pub routes: BTreeMap<(ProcessId, ProcessId), EventId>,
}

/// Bounds of [`BLOCK`] flights. After a truncation they may be wider than necessary.
#[derive(Debug, Clone, Copy)]
struct FlightBlock {
    first_sent: EventId,
    last_end: Time,
    open: usize,
}

impl FlightTable {
    pub fn start(&mut self, flight: Flight) {
        let index = self.flights.len();
        if index / BLOCK == self.blocks.len() {
            self.blocks.push(FlightBlock { first_sent: flight.sent, last_end: Time::ZERO, open: 0 });
        }
        let block = &mut self.blocks[index / BLOCK];
        block.first_sent = block.first_sent.min(flight.sent);
        block.open += 1;
        self.open.insert(flight.key, index);
        self.routes.entry((flight.from.min(flight.to), flight.from.max(flight.to))).or_insert(flight.content);
        self.flights.push(flight);
    }

    pub fn end(&mut self, key: FlightKey, end: FlightEnd) {
        let Some(index) = self.open.remove(&key) else { return };
        let flight = &mut self.flights[index];
        flight.end = Some(end);
        if flight.is_instant() && self.waves.entries().last().is_none_or(|(wave, _)| *wave <= flight.sent) {
            self.waves.insert(end.event, end.at);
        }
        let block = &mut self.blocks[index / BLOCK];
        block.last_end = block.last_end.max(end.at);
        block.open -= 1;
    }

    /// Forgets everything after `cursor`, so flights that ended later are under way again.
    pub fn truncate(&mut self, cursor: RunCursor) {
        let is_kept = |flight: &Flight| flight.sent.max(flight.content).index() < cursor.events;
        let kept = self.flights.partition_point(is_kept);
        self.flights.truncate(kept);
        self.blocks.truncate(kept.div_ceil(BLOCK));
        self.open.clear();
        self.routes.retain(|_, first| first.index() < cursor.events);
        self.waves.truncate(cursor.events);
        for (number, block) in self.blocks.iter_mut().enumerate() {
            if block.open == 0 && block.last_end < cursor.at {
                continue;
            }
            block.open = 0;
            let flights = self.flights.iter_mut().enumerate().skip(number * BLOCK).take(BLOCK);
            for (index, flight) in flights.filter(|(_, flight)| !flight.has_ended(cursor)) {
                flight.end = None;
                block.open += 1;
                self.open.insert(flight.key, index);
            }
        }
    }

    /// Returns the flights that have started at `cursor` and had not ended before `since`.
    pub fn recent(&self, cursor: RunCursor, since: Time) -> impl Iterator<Item = &Flight> {
        let blocks = self.blocks.iter().zip(self.flights.chunks(BLOCK)).filter(move |(block, _)| {
            block.first_sent.index() < cursor.events && (block.open > 0 || block.last_end >= since)
        });
        blocks.flat_map(|(_, flights)| flights).filter(move |flight| {
            flight.sent.index() < cursor.events && flight.end.is_none_or(|end| end.at >= since)
        })
    }

    /// Returns the flights that have started at `cursor`, the latest first.
    pub fn started(&self, cursor: RunCursor) -> impl Iterator<Item = &Flight> {
        let count =
            self.flights.partition_point(|flight| flight.sent.max(flight.content).index() < cursor.events);
        self.flights[..count].iter().rev()
    }

    pub fn typical_duration(&self, counts: impl Fn(&Flight) -> bool) -> Option<Time> {
        let sample = self.flights.iter().step_by(self.flights.len() / SAMPLES + 1);
        let durations =
            sample.filter(|flight| counts(flight)).filter_map(|flight| Some(flight.end?.at - flight.sent_at));
        let durations: Vec<Time> = durations.filter(|duration| *duration > Time::ZERO).collect();
        let order = order_by(durations.len(), &|index| durations[index].0 as f64);
        order.get(order.len() / 2).map(|index| durations[*index])
    }
}
