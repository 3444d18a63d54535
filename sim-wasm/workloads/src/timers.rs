//! What is to be done when, and the cues that wake for it. One cue stands for everything that is due at
//! its time, and what is taken off leaves no cue behind that matters: a load that is answered in time
//! does not fill the world's queue with timeouts.

use engine::World;
use std::collections::{BTreeMap, BTreeSet};
use trace::Time;

/// The bit that marks a cue token as a load's.
const LOAD_TOKEN_BIT: u64 = 1 << 63;
/// Bits of a token that count a load's cues.
const COUNT_BITS: u32 = 40;

/// Where something stands on the agenda.
pub type TimerKey = (Time, u64);

/// What is to be done when, in order.
#[derive(Debug, Clone)]
pub struct LoadTimers<T> {
    load_number: u64,
    items: BTreeMap<TimerKey, T>,
    /// Times at which a cue will come.
    wakeups: BTreeSet<Time>,
    added_count: u64,
    wakeup_count: u64,
}

impl<T> LoadTimers<T> {
    /// An empty one for the load of this number, below 2^23.
    pub const fn new(load_number: u64) -> Self {
        Self {
            load_number,
            items: BTreeMap::new(),
            wakeups: BTreeSet::new(),
            added_count: 0,
            wakeup_count: 0,
        }
    }

    /// Whether a cue's token is one of ours.
    pub const fn owns(&self, token: u64) -> bool {
        token >> COUNT_BITS == (LOAD_TOKEN_BIT | self.load_number << COUNT_BITS) >> COUNT_BITS
    }

    /// Puts something on it for a time that is not over.
    pub fn add(&mut self, world: &mut World, at: Time, item: T) -> TimerKey {
        self.added_count += 1;
        let key = (at, self.added_count);
        self.items.insert(key, item);
        self.schedule_wakeup(world);
        key
    }

    /// Takes something off.
    pub fn remove(&mut self, key: TimerKey) {
        self.items.remove(&key);
    }

    /// Takes off the first thing that is due.
    pub fn pop_due(&mut self, now: Time) -> Option<T> {
        let first = self.items.first_entry()?;
        (first.key().0 <= now).then(|| first.remove())
    }

    /// A cue of ours came, and all that was due is done.
    pub fn rearm(&mut self, world: &mut World) {
        self.wakeups.retain(|at| *at > world.now());
        self.schedule_wakeup(world);
    }

    /// Asks for a cue, unless one comes early enough.
    fn schedule_wakeup(&mut self, world: &mut World) {
        let Some((&(at, _), _)) = self.items.first_key_value() else { return };
        if self.wakeups.first().is_some_and(|wakeup| *wakeup <= at) {
            return;
        }
        self.wakeup_count += 1;
        world.schedule_wakeup(
            at.since(world.now()),
            LOAD_TOKEN_BIT | self.load_number << COUNT_BITS | self.wakeup_count,
        );
        self.wakeups.insert(at);
    }
}
