//! Disk fault injection. Faults take no time, aren't counted as operations, and also apply to a frozen disk.

use super::{Disk, DiskError, FileId};

impl Disk {
    /// Flips one bit (0 is the lowest) in the visible content, the durable content and pending syncs. Fails
    /// if the file is missing or has no byte at `offset`.
    pub fn flip_bit(&mut self, name: &str, offset: usize, bit: u8) -> Result<(), DiskError> {
        let flipped = self.files.change_named(name, |file| file.flip(offset, 1 << (bit & 7)))?;
        if flipped { Ok(()) } else { Err(DiskError::OutOfRange { file: name.to_owned(), offset }) }
    }

    /// Makes all reads of a file fail, or succeed again. Writes still succeed. The setting survives renames
    /// and crashes. Fails if the file is missing.
    pub fn set_unreadable(&mut self, name: &str, unreadable: bool) -> Result<(), DiskError> {
        self.files.change_named(name, |file| file.unreadable = unreadable)
    }

    /// Identifies a file across renames.
    pub(crate) fn file_id(&self, name: &str) -> Option<FileId> {
        self.files.id(name)
    }

    pub(crate) fn make_readable(&mut self, id: FileId) {
        self.files.change(id, |file| file.unreadable = false);
    }

    /// Makes the next sync of this name fail, even if the file doesn't exist yet. See [`Disk::end_sync`].
    pub fn fail_next_sync(&mut self, name: &str) {
        self.failing_syncs.insert(name.to_owned());
    }

    /// Shifts the next `append` or `write_at` on any file by `sectors`, which can be negative. The file still
    /// gets its intended length, and the intended range keeps its old bytes or zeros. Bytes that land outside
    /// the file are lost.
    pub const fn misdirect_next_write(&mut self, sectors: i64) {
        self.misdirection = Some(sectors);
    }

    /// Simulates a disk replacement: removes all files and armed faults, and invalidates pending syncs.
    /// Rules, counters and cost stay.
    pub fn erase(&mut self) {
        self.files.clear();
        self.failing_syncs.clear();
        self.misdirection = None;
    }

    /// Ignores all writes and syncs until the next crash, although they appear to succeed. This lets a
    /// handler run to its end after its crash point. Reads still work, and nothing is counted.
    pub const fn freeze(&mut self) {
        self.frozen = true;
    }
}
