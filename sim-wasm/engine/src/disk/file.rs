//! One file: what its process sees, what is durable, and the changes that lead from the one to the
//! other.

use super::changes::{DirtyRanges, FilePatch};
use std::collections::VecDeque;

/// A file without its name.
///
/// Invariant: the patches of `covered`, in order, and then the changes of `open` turn `durable` into
/// `content`. What is durable is thus always the content of some moment, and a sync that ends late
/// finds its patches made already.
#[derive(Debug, Clone, Default)]
pub(super) struct Inode {
    content: Vec<u8>,
    durable: Vec<u8>,
    /// Changes that a sync covers, oldest first, each with its number.
    pending: VecDeque<(u64, FilePatch)>,
    /// Changes since the last sync began.
    dirty: DirtyRanges,
    /// The number of the last patch.
    last_patch: u64,
    /// Grows when the syncs under way become void.
    generation: u64,
    /// Whether reading it fails.
    pub unreadable: bool,
}

/// A moment of a file: what a sync that began then covers.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct SyncPoint {
    patch: u64,
    generation: u64,
}

impl Inode {
    /// What its process sees.
    pub fn content(&self) -> &[u8] {
        &self.content
    }

    /// What certainly survives.
    pub fn durable(&self) -> &[u8] {
        &self.durable
    }

    /// How long its process sees it.
    pub const fn len(&self) -> usize {
        self.content.len()
    }

    /// Makes it `length` long at least, with zeros.
    pub fn extend(&mut self, length: usize) {
        if length > self.content.len() {
            self.dirty.mark_written(self.content.len(), length);
            self.content.resize(length, 0);
        }
    }

    /// Writes over bytes that are there.
    pub fn overwrite(&mut self, offset: usize, data: &[u8]) {
        let end = offset + data.len();
        self.content[offset..end].copy_from_slice(data);
        self.dirty.mark_written(offset, end);
    }

    /// Cuts it off after `length` bytes; a shorter file stays as it is.
    pub fn truncate(&mut self, length: usize) {
        if length < self.content.len() {
            self.dirty.truncate(length);
            self.content.truncate(length);
        }
    }

    /// A sync begins: it covers what the file holds now.
    pub fn begin_sync(&mut self) -> SyncPoint {
        if let Some(patch) = self.dirty.take_patch(&self.content) {
            self.last_patch += 1;
            self.pending.push_back((self.last_patch, patch));
        }
        SyncPoint { patch: self.last_patch, generation: self.generation }
    }

    /// Whether a sync that began at `moment` can still end.
    pub const fn is_pending(&self, sync_point: SyncPoint) -> bool {
        self.generation == sync_point.generation
    }

    /// What the file held at `moment` becomes durable, unless later contents already are.
    pub fn commit(&mut self, sync_point: SyncPoint) {
        while let Some((_, patch)) = self.pending.pop_front_if(|(number, _)| *number <= sync_point.patch) {
            patch.apply(&mut self.durable);
        }
    }

    /// Undoes the changes before `moment` that are not durable. Of those after it all stays that is
    /// still to be seen: the file is as short as it became, and what was written stands where it stood.
    /// Syncs under way are void: what they cover is no more.
    pub fn roll_back(&mut self, sync_point: SyncPoint) {
        self.begin_sync();
        let mut later_changes = DirtyRanges::default();
        let later = self.pending.iter().filter(|(number, _)| *number > sync_point.patch);
        later.for_each(|(_, patch)| patch.merge_into(&mut later_changes));
        let mut content = self.durable.clone();
        if let Some(patch) = later_changes.take_patch(&self.content) {
            patch.apply(&mut content);
        }
        // All of it counts as written: where there is a gap now, zeros were.
        self.dirty = DirtyRanges::whole(content.len());
        self.content = content;
        self.pending.clear();
        self.generation += 1;
    }

    /// A crash left these bytes.
    pub fn reset_to(&mut self, bytes: Vec<u8>) {
        self.durable.clone_from(&bytes);
        self.content = bytes;
        self.pending.clear();
        self.dirty = DirtyRanges::default();
        self.generation += 1;
    }

    /// Flips bits of a byte in all that is kept of it; `false` when there is no such byte, neither seen
    /// nor durable.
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
}
