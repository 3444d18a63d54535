//! A pool of keys as Elle keeps one: few at a time, some touched far more often than others, each
//! replaced by a fresh one when it was written often enough.

use crate::draws::Draws;
use std::collections::BTreeMap;

/// The keys in use and how often each was written.
#[derive(Debug, Clone)]
pub struct KeyPool {
    active: Vec<u64>,
    writes_max: u64,
    /// The number of the next write of each key.
    next_value: BTreeMap<u64, u64>,
    /// Writes are numbered behind this one ...
    value_base: u64,
    /// ... and this is the highest number so far.
    last_value: u64,
}

/// What to do to a key.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PoolAccess {
    /// Read it.
    Read(u64),
    /// Write to it this number, which it never had.
    Write(u64, u64),
}

impl KeyPool {
    /// Most keys there may be at a time: the rarest is drawn once in two to this power.
    pub const COUNT_MAX: u64 = 32;

    /// `count` keys, 1 to [`Self::COUNT_MAX`], each written at most so often.
    #[must_use]
    pub fn new(count: u64, writes_max: u64) -> Self {
        let active = (0..count.clamp(1, Self::COUNT_MAX)).collect();
        Self {
            active,
            writes_max: writes_max.max(1),
            next_value: BTreeMap::new(),
            value_base: 0,
            last_value: 0,
        }
    }

    /// A read or a write, equally likely. Each key in the pool is touched twice as often as the one before
    /// it.
    pub fn next_access(&mut self, draws: &mut Draws<'_>) -> PoolAccess {
        loop {
            let is_write = draws.happens(1, 2);
            // One of 2^count - 1 numbers: 1 of them has one binary digit, 2 have two, 4 three, ...
            let index = (draws.below((1 << self.active.len()) - 1) + 1).ilog2() as usize;
            let key = self.active[index];
            if !is_write {
                return PoolAccess::Read(key);
            }
            let value = self.next_value.get(&key).copied().unwrap_or(self.value_base + 1);
            if value <= self.value_base.saturating_add(self.writes_max) {
                self.last_value = self.last_value.max(value);
                self.next_value.insert(key, value + 1);
                return PoolAccess::Write(key, value);
            }
            self.replace(index);
        }
    }

    /// The highest number of a write so far.
    #[must_use]
    pub const fn last_unique_number(&self) -> u64 {
        self.last_value
    }

    /// Numbers the writes of each key behind this one.
    pub const fn continue_numbers_after(&mut self, last_value: u64) {
        (self.value_base, self.last_value) = (last_value, last_value);
    }

    fn replace(&mut self, index: usize) {
        let new_key = self.active.iter().max().map_or(0, |key| key + 1);
        self.next_value.remove(&self.active[index]);
        self.active[index] = new_key;
    }
}

#[cfg(test)]
mod tests {
    use super::{KeyPool, PoolAccess};
    use crate::draws::Draws;
    use engine::{Chooser, Draw, DrawKind, Random};
    use std::collections::{BTreeMap, BTreeSet};

    fn accesses(mut pool: KeyPool, accesses: u64) -> Vec<PoolAccess> {
        let mut random = Random { seed: 8 };
        let mut sequence = 0;
        let mut choose = |options| {
            sequence += 1;
            random.choose(Draw { kind: DrawKind::Workload, subject: 1, sequence }, options)
        };
        let mut draws = Draws::new(&mut choose);
        (0..accesses).map(|_| pool.next_access(&mut draws)).collect()
    }

    #[test]
    fn each_key_is_accessed_twice_as_often_as_the_one_before() {
        let mut counts = BTreeMap::new();
        for access in accesses(KeyPool::new(4, u64::MAX), 30_000) {
            let (PoolAccess::Read(key) | PoolAccess::Write(key, _)) = access;
            *counts.entry(key).or_insert(0_u64) += 1;
        }
        // Shares 1, 2, 4, 8 of 15: 2,000, 4,000, 8,000, 16,000; six standard deviations are 520 at most.
        for (key, count) in counts {
            assert!(count.abs_diff(2_000 << key) < 520, "{key}: {count}");
        }
    }

    #[test]
    fn writes_per_key_are_limited_and_their_values_are_unique() {
        let mut written = BTreeSet::new();
        for access in accesses(KeyPool::new(10, 16), 10_000) {
            if let PoolAccess::Write(key, value) = access {
                assert!((1..=16).contains(&value) && written.insert((key, value)), "{key}: {value}");
            }
        }
        // Half of 10,000 write, 16 to a key.
        let keys: BTreeSet<u64> = written.iter().map(|(key, _)| *key).collect();
        assert!((290..=340).contains(&keys.len()), "{}", keys.len());
    }
}
