//! One file: its visible content, its durable content, and the changes between the two.

use super::changes::{DirtyRanges, FilePatch};
use std::collections::VecDeque;

/// Invariant: applying the `pending` patches in order and then `dirty` turns `durable` into `content`. So
/// `durable` is always an earlier version of the content, even if syncs finish out of order.
#[derive(Debug, Clone, Default)]
pub(super) struct Inode {
    content: Vec<u8>,
    durable: Vec<u8>,
    /// The numbered patches of unfinished syncs, oldest first.
    pending: VecDeque<(u64, FilePatch)>,
    /// Changes since the last sync began.
    dirty: DirtyRanges,
    last_patch: u64,
    /// Incrementing this invalidates all pending syncs.
    generation: u64,
    pub unreadable: bool,
}

/// The version of a file that a sync covers.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct SyncPoint {
    patch: u64,
    generation: u64,
}

impl Inode {
    pub fn content(&self) -> &[u8] {
        &self.content
    }

    pub fn durable(&self) -> &[u8] {
        &self.durable
    }

    pub const fn len(&self) -> usize {
        self.content.len()
    }

    /// Pads the file with zeros to at least `length` bytes.
    pub fn extend(&mut self, length: usize) {
        if length > self.content.len() {
            self.dirty.mark_written(self.content.len(), length);
            self.content.resize(length, 0);
        }
    }

    /// The range must be inside the file.
    pub fn overwrite(&mut self, offset: usize, data: &[u8]) {
        let end = offset + data.len();
        self.content[offset..end].copy_from_slice(data);
        self.dirty.mark_written(offset, end);
    }

    pub fn truncate(&mut self, length: usize) {
        if length < self.content.len() {
            self.dirty.truncate(length);
            self.content.truncate(length);
        }
    }

    pub fn begin_sync(&mut self) -> SyncPoint {
        if let Some(patch) = self.dirty.take_patch(&self.content) {
            self.last_patch += 1;
            self.pending.push_back((self.last_patch, patch));
        }
        SyncPoint { patch: self.last_patch, generation: self.generation }
    }

    pub const fn is_pending(&self, sync_point: SyncPoint) -> bool {
        self.generation == sync_point.generation
    }

    /// Makes the version at `sync_point` durable, unless a later one already is.
    pub fn commit(&mut self, sync_point: SyncPoint) {
        while let Some((_, patch)) = self.pending.pop_front_if(|(number, _)| *number <= sync_point.patch) {
            patch.apply(&mut self.durable);
        }
        let is_synced = self.pending.is_empty() && self.dirty.is_empty();
        assert!(!is_synced || self.durable.len() == self.content.len(), "a synced file is durable");
    }

    /// Undoes the non-durable changes before `sync_point` and invalidates all pending syncs. Later
    /// truncations stay, and later writes keep their offsets.
    pub fn roll_back(&mut self, sync_point: SyncPoint) {
        self.begin_sync();
        let mut later_changes = DirtyRanges::default();
        let later = self.pending.iter().filter(|(number, _)| *number > sync_point.patch);
        later.for_each(|(_, patch)| patch.merge_into(&mut later_changes));
        let mut content = self.durable.clone();
        if let Some(patch) = later_changes.take_patch(&self.content) {
            patch.apply(&mut content);
        }
        // The whole file is dirty, because gaps may have been filled with zeros.
        self.dirty = DirtyRanges::whole(content.len());
        self.content = content;
        self.pending.clear();
        self.generation += 1;
    }

    /// Sets both the visible and the durable content, after a crash.
    pub fn reset_to(&mut self, bytes: Vec<u8>) {
        self.durable.clone_from(&bytes);
        self.content = bytes;
        self.pending.clear();
        self.dirty = DirtyRanges::default();
        self.generation += 1;
    }

    /// Flips bits of a byte in every version. Returns `false` if neither the visible nor the durable content
    /// has that byte.
    pub fn flip(&mut self, offset: usize, bits: u8) -> bool {
        if offset >= self.content.len().max(self.durable.len()) {
            return false;
        }
        self.pending.iter_mut().for_each(|(_, patch)| patch.flip(offset, bits));
        for bytes in [&mut self.content, &mut self.durable] {
            if let Some(byte) = bytes.get_mut(offset) {
                *byte ^= bits;
            }
        }
        true
    }

    pub fn assert_invariants(&self) {
        let mut bytes = self.durable.clone();
        self.pending.iter().for_each(|(_, patch)| patch.apply(&mut bytes));
        if let Some(patch) = self.dirty.clone().take_patch(&self.content) {
            patch.apply(&mut bytes);
        }
        assert!(bytes == self.content, "every change to a file is durable, being synced or dirty");
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    #[should_panic = "every change to a file is durable, being synced or dirty"]
    fn a_write_that_no_sync_would_cover_is_a_bug() {
        let mut file = Inode::default();
        file.reset_to(b"old".to_vec());
        file.content.copy_from_slice(b"new");
        file.assert_invariants();
    }
}
