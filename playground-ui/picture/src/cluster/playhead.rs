//! Moves a cursor through a run as real time passes. Messages travel slowly enough to follow, and quiet time
//! passes quickly. Messages without latency, such as those of most clients, travel while simulated time waits.

use super::{ClusterIndex, Flight};
use trace::{EventId, Time, Trace};

/// The speeds on offer, as how many times slower than real time the run plays.
pub const SLOWDOWNS: [u32; 11] = [1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000];
/// At the default speed, a hop takes at least this many microseconds on screen.
const HOP_ON_SCREEN_MIN: u64 = 550_000;
/// The time between two visible events plays at most as long as this many hops.
const QUIET_HOPS_MAX: f64 = 1.5;
const WAVE_HOPS_MAX: f64 = 0.75;
const LEAD_UP_HOPS: usize = 4;

/// A place in a run. Events can be simultaneous, so a time alone would be ambiguous.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
pub struct RunCursor {
    pub at: Time,
    /// The number of events that have happened.
    pub events: usize,
}

impl RunCursor {
    /// Returns the place after all events up to and including this time.
    #[must_use]
    pub fn at_time(trace: &Trace, at: Time) -> Self {
        Self { at, events: trace.events.partition_point(|event| event.at <= at) }
    }

    /// Returns the place just after the first `events` events.
    #[must_use]
    pub fn after(trace: &Trace, events: usize) -> Self {
        let events = events.min(trace.events.len());
        Self { at: trace.events[..events].last().map_or(Time::ZERO, |event| event.at), events }
    }

    #[must_use]
    pub fn last_event(self) -> Option<EventId> {
        u32::try_from(self.events.checked_sub(1)?).ok().map(EventId)
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Default)]
pub struct Playhead {
    pub cursor: RunCursor,
    /// If this is `None`, the speed follows from the latency of the network.
    pub chosen_slowdown: Option<u32>,
    /// How far the messages without latency have travelled, from 0 to 1.
    pub wave: f64,
}

impl Playhead {
    #[must_use]
    pub fn slowdown(&self, index: &ClusterIndex) -> u32 {
        let is_slow_enough =
            |slowdown: &u32| index.hop().0.saturating_mul(u64::from(*slowdown)) >= HOP_ON_SCREEN_MIN;
        let automatic = SLOWDOWNS.into_iter().find(is_slow_enough);
        self.chosen_slowdown.or(automatic).unwrap_or(SLOWDOWNS[SLOWDOWNS.len() - 1]).max(1)
    }

    /// Plays for `elapsed_ms` of real time, but not beyond `stop`. Returns the time that is left over.
    pub fn advance(&mut self, trace: &Trace, index: &ClusterIndex, elapsed_ms: f64, stop: RunCursor) -> f64 {
        let micros_per_ms = 1_000.0 / f64::from(self.slowdown(index));
        let mut budget = elapsed_ms * micros_per_ms;
        let waves = index.flights.waves.since(self.cursor.events).iter();
        for (arrival, at) in waves.take_while(|(arrival, _)| arrival.index() < stop.events) {
            budget = self.glide(trace, index, budget, RunCursor { at: *at, events: arrival.index() });
            let duration = self.wave_duration(index);
            self.wave += budget / duration;
            if self.wave < 1.0 {
                return 0.0;
            }
            budget = (self.wave - 1.0) * duration;
            self.wave = 0.0;
            self.cursor.events += 1;
        }
        self.glide(trace, index, budget, stop) / micros_per_ms
    }

    /// Returns how many ms of real time it takes to play up to `stop`.
    #[must_use]
    pub fn duration_ms(mut self, trace: &Trace, index: &ClusterIndex, stop: RunCursor) -> f64 {
        const AMPLE_MS: f64 = 1e11;
        AMPLE_MS - self.advance(trace, index, AMPLE_MS, stop)
    }

    /// Waves hurry if there are many of them, above all while they hold up other messages.
    fn wave_duration(&self, index: &ClusterIndex) -> f64 {
        let now = self.cursor.at;
        let hop = index.hop();
        let waves_before = |time: Time| index.flights.waves.entries().partition_point(|(_, at)| *at < time);
        let nearby = (waves_before(now + hop) - waves_before(now - hop)).max(1);
        let hops_for_all = if index.in_flight(self.cursor).all(Flight::is_instant) { 8.0 } else { 1.0 };
        hop.0 as f64 * (hops_for_all / nearby as f64).min(WAVE_HOPS_MAX)
    }

    /// Lets simulated time pass, and returns what is left of `budget`, in simulated microseconds.
    fn glide(&mut self, trace: &Trace, index: &ClusterIndex, mut budget: f64, stop: RunCursor) -> f64 {
        let past = index.steps.until(self.cursor.events);
        let future = index.steps.since(self.cursor.events);
        let mut previous = past.last().map_or(Time::ZERO, |(_, at)| *at);
        let mut now = self.cursor.at;
        for next in future.iter().map(|(_, at)| *at).take_while(|at| *at < stop.at).chain([stop.at]) {
            let haste = ((next - previous).0 as f64 / (index.hop().0 as f64 * QUIET_HOPS_MAX)).max(1.0);
            let cost = (next - now).0 as f64 / haste;
            if cost > budget {
                now = now + Time((budget * haste).ceil() as u64);
                budget = 0.0;
                break;
            }
            budget -= cost;
            previous = next;
            now = next;
        }
        self.cursor = RunCursor::at_time(trace, now).min(stop).max(self.cursor);
        budget
    }

    /// Returns the place from which a few seconds of playing lead to `target`.
    #[must_use]
    pub fn lead_up(trace: &Trace, index: &ClusterIndex, target: RunCursor) -> RunCursor {
        // Going back to a visible event each time skips quiet time.
        let hop_back = |at: Time, _| {
            let earlier = RunCursor::at_time(trace, at - index.hop());
            index.steps.after(earlier.events).copied().unwrap_or_default()
        };
        let at = (0..LEAD_UP_HOPS).fold(target.at, hop_back);
        let start = RunCursor { at, events: trace.events.partition_point(|event| event.at < at) };
        let wave = index.flights.waves.until(target.events).iter().nth_back(LEAD_UP_HOPS);
        wave.map_or(start, |(arrival, _)| start.max(RunCursor::after(trace, arrival.index() + 1))).min(target)
    }

    /// Returns the place after the next or the previous event that changes the picture.
    #[must_use]
    pub fn neighbour(&self, index: &ClusterIndex, forward: bool) -> Option<RunCursor> {
        let place = |(event, at): &(EventId, Time)| RunCursor { at: *at, events: event.index() + 1 };
        let past = index.steps.until(self.cursor.events);
        let future = index.steps.since(self.cursor.events);
        if forward {
            future.first().map(place)
        } else {
            past.iter().map(place).rfind(|place| *place < self.cursor)
        }
    }
}
