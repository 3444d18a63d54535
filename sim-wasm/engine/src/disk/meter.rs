//! Counts disk operations and adds up their duration.

use std::collections::BTreeMap;
use trace::Time;

/// Only successful operations are counted.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct DiskCounters {
    pub reads: u64,
    /// This includes appends, truncations, renames and deletions.
    pub writes: u64,
    /// A sync is counted when it begins.
    pub syncs: u64,
    pub bytes_read: u64,
    pub bytes_written: u64,
}

#[derive(Debug, Clone, Default)]
pub(super) struct DiskMeter {
    cost: Time,
    totals: DiskCounters,
    by_name: BTreeMap<String, DiskCounters>,
}

impl DiskMeter {
    pub fn count_read(&mut self, name: &str, bytes: usize, cost: Time) {
        self.cost = self.cost + cost;
        self.count(name, |counters| {
            counters.reads += 1;
            counters.bytes_read += bytes as u64;
        });
    }

    pub fn count_write(&mut self, name: &str, bytes: usize, cost: Time) {
        self.cost = self.cost + cost;
        self.count(name, |counters| {
            counters.writes += 1;
            counters.bytes_written += bytes as u64;
        });
    }

    pub fn count_sync(&mut self, name: &str) {
        self.count(name, |counters| counters.syncs += 1);
    }

    /// Takes back the reads and writes of a name since its counters were `earlier`.
    pub fn rewind(&mut self, name: &str, earlier: DiskCounters) {
        let current = self.counters(name);
        self.count(name, |counters| {
            counters.reads -= current.reads - earlier.reads;
            counters.writes -= current.writes - earlier.writes;
            counters.bytes_read -= current.bytes_read - earlier.bytes_read;
            counters.bytes_written -= current.bytes_written - earlier.bytes_written;
        });
    }

    fn count(&mut self, name: &str, update: impl Fn(&mut DiskCounters)) {
        update(&mut self.totals);
        if let Some(counters) = self.by_name.get_mut(name) {
            update(counters);
        } else {
            update(self.by_name.entry(name.to_owned()).or_default());
        }
    }

    pub fn counters(&self, name: &str) -> DiskCounters {
        self.by_name.get(name).copied().unwrap_or_default()
    }

    pub const fn totals(&self) -> DiskCounters {
        self.totals
    }

    /// Returns the accumulated duration and resets it to zero.
    pub fn take_cost(&mut self) -> Time {
        std::mem::take(&mut self.cost)
    }
}

/// Returns the time to transfer `bytes`, rounded up to whole pages.
pub(super) fn cost(bytes: usize, page: usize, page_time: Time) -> Time {
    Time((bytes.div_ceil(page.max(1)) as u64).saturating_mul(page_time.0))
}
