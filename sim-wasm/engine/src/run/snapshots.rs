//! Periodic snapshots of a run. Seeking to an event only replays the events since the previous snapshot.

use super::engine::{Director, Engine, StopReason};

/// At this count, every second snapshot is dropped and the interval doubles.
const SNAPSHOTS_MAX: usize = 32;

pub struct Snapshots<D> {
    interval: u64,
    snapshots: Vec<Engine<D>>,
    stop_reason: Option<StopReason>,
    /// The original run. It advances only as far as callers have requested.
    live: Engine<D>,
}

impl<D: Director> Snapshots<D> {
    /// Wraps a run that hasn't started, and takes a snapshot every `interval` events.
    #[must_use]
    pub const fn new(engine: Engine<D>, interval: u64) -> Self {
        Self {
            interval: if interval == 0 { 1 } else { interval },
            snapshots: Vec::new(),
            stop_reason: None,
            live: engine,
        }
    }

    /// Returns the stop reason and the final state, or `None` if the run can't be forked.
    pub fn run_to_end(&mut self) -> Option<(StopReason, &Engine<D>)> {
        self.advance_to(u64::MAX)?;
        Some((self.stop_reason.clone()?, &self.live))
    }

    fn advance_to(&mut self, events: u64) -> Option<()> {
        while self.stop_reason.is_none() && (self.snapshots.is_empty() || event_count(&self.live) < events) {
            self.take_snapshot()?;
            let stop_reason = self.live.run_to(event_count(&self.live) + self.interval);
            self.stop_reason = (stop_reason != StopReason::Paused).then_some(stop_reason);
        }
        Some(())
    }

    /// Returns a fork of the run after `events` events, or `None` if it can't be forked. It can overshoot
    /// like [`Engine::run_to`].
    pub fn at(&mut self, events: u64) -> Option<Engine<D>> {
        self.advance_to(events)?;
        let before = self.snapshots.partition_point(|snapshot| event_count(snapshot) <= events);
        let mut engine = self.snapshots.get(before.checked_sub(1)?)?.fork()?;
        engine.run_to(events);
        Some(engine)
    }

    #[must_use]
    pub const fn count(&self) -> usize {
        self.snapshots.len()
    }

    fn take_snapshot(&mut self) -> Option<()> {
        if self.snapshots.len() == SNAPSHOTS_MAX {
            let mut index = 0;
            self.snapshots.retain(|_| {
                index += 1;
                index % 2 == 1
            });
            self.interval *= 2;
        }
        self.snapshots.push(self.live.fork()?);
        Some(())
    }
}

const fn event_count<D>(engine: &Engine<D>) -> u64 {
    engine.world.recorder().statistics.events
}

impl<D> std::fmt::Debug for Snapshots<D> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{} snapshots, one every {} events", self.snapshots.len(), self.interval)
    }
}
