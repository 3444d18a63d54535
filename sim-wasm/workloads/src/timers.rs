//! The timers of a load, multiplexed onto wake-ups of the director. One wake-up serves all timers that are
//! due at its time. So cancelled timeouts don't fill the world's event queue.

use engine::World;
use std::collections::{BTreeMap, BTreeSet};
use trace::Time;

/// This bit marks the token of a wake-up as belonging to a load.
const LOAD_TOKEN_BIT: u64 = 1 << 63;
/// The number of low bits of a token that hold its sequence number.
const SEQUENCE_BITS: u32 = 40;

/// The due time of a timer, and a sequence number that breaks ties.
pub type TimerKey = (Time, u64);

#[derive(Debug, Clone)]
pub struct LoadTimers<T> {
    load_number: u64,
    items: BTreeMap<TimerKey, T>,
    /// The times of the wake-ups that are already scheduled.
    wakeups: BTreeSet<Time>,
    added_count: u64,
    wakeup_count: u64,
}

impl<T> LoadTimers<T> {
    /// `load_number` must be below 2^23 to fit into a token.
    pub const fn new(load_number: u64) -> Self {
        Self {
            load_number,
            items: BTreeMap::new(),
            wakeups: BTreeSet::new(),
            added_count: 0,
            wakeup_count: 0,
        }
    }

    /// Returns whether a wake-up with this token belongs to this load.
    pub const fn owns(&self, token: u64) -> bool {
        token >> SEQUENCE_BITS == (LOAD_TOKEN_BIT | self.load_number << SEQUENCE_BITS) >> SEQUENCE_BITS
    }

    /// Sets a timer. `at` must not be in the past.
    pub fn add(&mut self, world: &mut World, at: Time, item: T) -> TimerKey {
        self.added_count += 1;
        let key = (at, self.added_count);
        self.items.insert(key, item);
        self.schedule_wakeup(world);
        key
    }

    pub fn remove(&mut self, key: TimerKey) {
        self.items.remove(&key);
    }

    pub fn pop_due(&mut self, now: Time) -> Option<T> {
        let first = self.items.first_entry()?;
        (first.key().0 <= now).then(|| first.remove())
    }

    /// Schedules the next wake-up. Call this after handling all timers that are due.
    pub fn rearm(&mut self, world: &mut World) {
        self.wakeups.retain(|at| *at > world.now());
        self.schedule_wakeup(world);
    }

    /// Schedules a wake-up for the first timer, unless an earlier one is pending.
    fn schedule_wakeup(&mut self, world: &mut World) {
        let Some((&(at, _), _)) = self.items.first_key_value() else { return };
        if self.wakeups.first().is_some_and(|wakeup| *wakeup <= at) {
            return;
        }
        self.wakeup_count += 1;
        world.schedule_wakeup(
            at.since(world.now()),
            LOAD_TOKEN_BIT | self.load_number << SEQUENCE_BITS | self.wakeup_count,
        );
        self.wakeups.insert(at);
    }
}
