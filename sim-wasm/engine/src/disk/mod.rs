//! A simulated file system. Synced content survives a crash. The crash policy and the chooser decide how much
//! unsynced content survives.
//!
//! Creating, renaming and deleting files is durable immediately and in order, as with metadata journaling.
//! Content becomes durable only through a sync. So an unsynced file that was renamed over another can be
//! empty after a crash.
//!
//! `files` maps names to each `file`, which tracks its `changes` until a `sync` or a `crash`. The `meter` counts
//! operations, and `faults` makes them go wrong. A process uses its disk through a `drive`, which can `undo`
//! operations. `crashed_disks` connects crashes to the world.
//!
//! Architecture Invariant: a disk is plain data without access to the world or the time. It adds up the cost
//! of its operations, and the caller lets that time pass.

mod changes;
mod crash;
pub mod crashed_disks;
pub mod drive;
mod error;
mod faults;
mod file;
mod files;
mod meter;
mod rules;
mod sync;
#[cfg(test)]
mod tests;
mod undo;

pub use error::DiskError;
pub(crate) use files::FileId;
pub use meter::DiskCounters;
pub use rules::{CrashPolicy, DiskRules};
pub use sync::SyncTicket;
pub(crate) use undo::{UndoRecord, UndoScope};

use files::FileTable;
use meter::{DiskMeter, cost};
use std::collections::BTreeSet;
use trace::Time;

/// The files of one process. Offsets and lengths are in bytes.
///
/// Reads and writes take time and are counted. Syncs are only counted. `exists`, `size`, `list`, inspection
/// by a director and failed operations are free and not counted.
#[derive(Debug, Clone)]
pub struct Disk {
    rules: DiskRules,
    files: FileTable,
    meter: DiskMeter,
    /// The file names whose next sync fails.
    failing_syncs: BTreeSet<String>,
    /// The number of sectors by which the next write is shifted.
    misdirection: Option<i64>,
    frozen: bool,
}

/// The operations of a process.
impl Disk {
    #[must_use]
    pub fn new(rules: DiskRules) -> Self {
        Self {
            rules,
            files: FileTable::default(),
            meter: DiskMeter::default(),
            failing_syncs: BTreeSet::new(),
            misdirection: None,
            frozen: false,
        }
    }

    /// Reads a whole file. Fails if it is missing or unreadable.
    pub fn read(&mut self, name: &str) -> Result<&[u8], DiskError> {
        self.read_at(name, 0, usize::MAX)
    }

    /// Reads up to `length` bytes from `offset`. Fails if the file is missing or unreadable.
    pub fn read_at(&mut self, name: &str, offset: usize, length: usize) -> Result<&[u8], DiskError> {
        let file = self.files.get(name)?;
        if file.unreadable {
            return Err(DiskError::Unreadable(name.to_owned()));
        }
        let from = offset.min(file.len());
        let read = &file.content()[from..from.saturating_add(length).min(file.len())];
        if !self.frozen {
            let cost = cost(read.len(), self.rules.page, self.rules.read_time);
            self.meter.count_read(name, read.len(), cost);
        }
        Ok(read)
    }

    /// Creates the file if needed. Fails if the disk is full.
    pub fn append(&mut self, name: &str, data: &[u8]) -> Result<(), DiskError> {
        let end = self.files.get(name).map_or(0, |file| file.len());
        self.write_at(name, data, end)
    }

    /// Replaces a file's content, not atomically, and creates the file if needed. Fails if the disk is full.
    pub fn write(&mut self, name: &str, data: &[u8]) -> Result<(), DiskError> {
        if self.frozen {
            return Ok(());
        }
        self.check_capacity(name, data.len())?;
        let id = self.files.id_or_create(name);
        self.files.change(id, |file| {
            file.truncate(0);
            file.extend(data.len());
            file.overwrite(0, data);
        });
        self.count_write(name, data.len());
        Ok(())
    }

    /// Overwrites part of a file, which is created and padded with zeros if needed. An empty write doesn't
    /// extend it. Fails if the disk is full.
    pub fn write_at(&mut self, name: &str, data: &[u8], offset: usize) -> Result<(), DiskError> {
        if self.frozen {
            return Ok(());
        }
        let end = if data.is_empty() { 0 } else { offset.saturating_add(data.len()) };
        self.check_capacity(name, end)?;
        let sectors = if data.is_empty() { 0 } else { self.misdirection.take().unwrap_or(0) };
        let shift = sectors.saturating_mul(i64::try_from(self.rules.sector.max(1)).unwrap_or(i64::MAX));
        let id = self.files.id_or_create(name);
        self.files.change(id, |file| {
            file.extend(end);
            let ClippedWrite { offset, data } = shift_and_clip(offset, data, shift, file.len());
            file.overwrite(offset, data);
        });
        self.count_write(name, data.len());
        Ok(())
    }

    /// Shortens a file to at most `length` bytes. Fails if it is missing.
    pub fn truncate(&mut self, name: &str, length: usize) -> Result<(), DiskError> {
        self.change(name, |files| files.change_named(name, |file| file.truncate(length)))
    }

    /// Replaces any file named `to`, and is counted under the old name. Fails if `from` is missing.
    pub fn rename(&mut self, from: &str, to: &str) -> Result<(), DiskError> {
        self.change(from, |files| files.rename(from, to))
    }

    /// Fails if the file is missing.
    pub fn delete(&mut self, name: &str) -> Result<(), DiskError> {
        self.change(name, |files| files.delete(name))
    }

    #[must_use]
    pub fn exists(&self, name: &str) -> bool {
        self.files.id(name).is_some()
    }

    /// Returns the size in bytes. Fails if the file is missing.
    pub fn size(&self, name: &str) -> Result<usize, DiskError> {
        self.files.get(name).map(|file| file.len())
    }

    /// Returns the file names in sorted order.
    pub fn list(&self) -> impl Iterator<Item = &str> {
        self.files.names()
    }

    /// Applies a metadata change. It writes no pages, so it takes no time.
    fn change(
        &mut self,
        name: &str,
        change: impl FnOnce(&mut FileTable) -> Result<(), DiskError>,
    ) -> Result<(), DiskError> {
        if self.frozen {
            return Ok(());
        }
        change(&mut self.files)?;
        self.count_write(name, 0);
        Ok(())
    }

    fn count_write(&mut self, name: &str, bytes: usize) {
        self.meter.count_write(name, bytes, cost(bytes, self.rules.page, self.rules.write_time));
    }

    /// Checks that a file may have `length` bytes. A file that doesn't grow always fits.
    fn check_capacity(&self, name: &str, length: usize) -> Result<(), DiskError> {
        let growth = length.saturating_sub(self.files.get(name).map_or(0, |file| file.len()));
        let capacity = self.rules.capacity.min(DiskRules::CAPACITY_MAX);
        if growth > 0 && self.used().saturating_add(growth) > capacity {
            Err(DiskError::Full)
        } else {
            Ok(())
        }
    }
}

/// Configuration and inspection, for the world and its director.
impl Disk {
    #[must_use]
    pub const fn rules(&self) -> &DiskRules {
        &self.rules
    }

    pub const fn rules_mut(&mut self) -> &mut DiskRules {
        &mut self.rules
    }

    /// Existing content stays, even if it exceeds the new capacity.
    pub const fn set_capacity(&mut self, bytes: usize) {
        self.rules.capacity = bytes;
    }

    /// Returns the total size of all files in bytes.
    #[must_use]
    pub const fn used(&self) -> usize {
        self.files.used()
    }

    /// Returns the total duration of the operations since the last call.
    pub fn take_cost(&mut self) -> Time {
        self.meter.take_cost()
    }

    /// Returns the counters for a file name. They belong to the name, and survive renames, deletions and
    /// crashes.
    #[must_use]
    pub fn counters(&self, name: &str) -> DiskCounters {
        self.meter.counters(name)
    }

    /// Returns the sum of the counters of all names.
    #[must_use]
    pub const fn totals(&self) -> DiskCounters {
        self.meter.totals()
    }

    /// Returns the content that the process sees, without counting a read.
    #[must_use]
    pub fn content(&self, name: &str) -> Option<&[u8]> {
        self.files.get(name).ok().map(|file| file.content())
    }

    /// Returns the synced content of a file.
    #[must_use]
    pub fn durable(&self, name: &str) -> Option<&[u8]> {
        self.files.get(name).ok().map(|file| file.durable())
    }

    /// Returns the synced content of all files, sorted by name.
    pub fn durable_files(&self) -> impl Iterator<Item = (&str, &[u8])> {
        self.files.iter().map(|(name, file)| (name, file.durable()))
    }

    pub(crate) fn assert_invariants(&self) {
        self.files.assert_invariants();
    }
}

struct ClippedWrite<'a> {
    offset: usize,
    data: &'a [u8],
}

/// Shifts a write by `shift` bytes and clips it to a file of `length` bytes.
fn shift_and_clip(offset: usize, data: &[u8], shift: i64, length: usize) -> ClippedWrite<'_> {
    let from = i64::try_from(offset).unwrap_or(i64::MAX).saturating_add(shift);
    let clipped = usize::try_from(from.min(0).unsigned_abs()).unwrap_or(usize::MAX);
    let offset = usize::try_from(from.max(0)).unwrap_or(usize::MAX).min(length);
    let data = &data[clipped.min(data.len())..];
    ClippedWrite { offset, data: &data[..data.len().min(length - offset)] }
}
