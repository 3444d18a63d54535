//! A run with copies of it on the way, so that any moment of it is reached at the cost of the events
//! since the copy before it.

use crate::engine::{Director, Engine, StopReason};

/// Copies that are kept at the most; when there are more, every second one is given up.
const SNAPSHOTS_MAX: usize = 32;

/// A run and its copies.
pub struct Snapshots<D> {
    interval: u64,
    snapshots: Vec<Engine<D>>,
    stop_reason: Option<StopReason>,
    /// The run itself, as far as anybody has asked for it.
    live: Engine<D>,
}

impl<D: Director> Snapshots<D> {
    /// Takes a run that has not begun, and a copy of it every so many events.
    #[must_use]
    pub const fn new(engine: Engine<D>, interval: u64) -> Self {
        Self {
            interval: if interval == 0 { 1 } else { interval },
            snapshots: Vec::new(),
            stop_reason: None,
            live: engine,
        }
    }

    /// Runs to the end, if that has not been done; gives how the run ended and the run at its end, `None`
    /// when it cannot be copied.
    pub fn run_to_end(&mut self) -> Option<(StopReason, &Engine<D>)> {
        self.advance_to(u64::MAX)?;
        Some((self.stop_reason.clone()?, &self.live))
    }

    /// Runs on until so many events have been noted, if that has not been done.
    fn advance_to(&mut self, events: u64) -> Option<()> {
        while self.stop_reason.is_none() && (self.snapshots.is_empty() || event_count(&self.live) < events) {
            self.take_snapshot()?;
            let stop_reason = self.live.run_to(event_count(&self.live) + self.interval);
            self.stop_reason = (stop_reason != StopReason::Paused).then_some(stop_reason);
        }
        Some(())
    }

    /// The run as it was when `events` events had been noted (or a few more: an event is handled
    /// whole); `None` when it cannot be copied.
    pub fn at(&mut self, events: u64) -> Option<Engine<D>> {
        self.advance_to(events)?;
        let before = self.snapshots.partition_point(|snapshot| event_count(snapshot) <= events);
        let mut engine = self.snapshots.get(before.checked_sub(1)?)?.fork()?;
        engine.run_to(events);
        Some(engine)
    }

    /// How many copies there are.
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

/// How many events a run has noted.
const fn event_count<D>(engine: &Engine<D>) -> u64 {
    engine.world.recorder().statistics.events
}

impl<D> std::fmt::Debug for Snapshots<D> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "Tape with {} copies, one every {} events", self.snapshots.len(), self.interval)
    }
}
