//! The configuration of a disk: capacity, timing and crash behaviour.

use trace::Time;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct DiskRules {
    /// The total size of all files in bytes, capped at [`DiskRules::CAPACITY_MAX`].
    pub capacity: usize,
    /// The unit of atomic writes in bytes. With 1, a write can tear anywhere. 0 counts as 1.
    pub sector: usize,
    /// The unit of `read_time` and `write_time` in bytes. 0 counts as 1.
    pub page: usize,
    /// The time per full or partial page.
    pub read_time: Time,
    /// The time per full or partial page.
    pub write_time: Time,
    /// A sync is asynchronous, so this time isn't part of [`crate::Disk::take_cost`].
    pub sync_time: Time,
    pub crash: CrashPolicy,
}

impl DiskRules {
    /// The upper bound for any disk: 256 MiB.
    pub const CAPACITY_MAX: usize = 256 * 1024 * 1024;
    /// Any other capacity is a rule or a fault that the scenario has chosen.
    pub const DEFAULT_CAPACITY: usize = 16 * 1024 * 1024;
}

impl Default for DiskRules {
    fn default() -> Self {
        Self {
            capacity: Self::DEFAULT_CAPACITY,
            sector: 512,
            page: 4096,
            read_time: Time::ZERO,
            write_time: Time::ZERO,
            sync_time: Time::from_ms(1),
            crash: CrashPolicy::Lost,
        }
    }
}

/// The effect of a crash on unsynced writes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum CrashPolicy {
    /// Every file reverts to its durable content.
    Lost,
    /// All unsynced writes survive.
    Kept,
    /// The chooser decides for each sector whether it survives.
    Torn,
}
