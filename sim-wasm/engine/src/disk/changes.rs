//! What was changed in a file since its last sync began: only where, until a sync covers it, and then with
//! the bytes. So a sync costs what was written since, not what the file holds.

use std::collections::BTreeMap;

/// Which parts of a file were written, and how short it was meanwhile.
#[derive(Debug, Clone, Default)]
pub(super) struct DirtyRanges {
    /// The shortest that it was cut to, when it was cut.
    truncated_to: Option<usize>,
    /// The written parts, from their first byte to behind their last; no two touch.
    written: BTreeMap<usize, usize>,
}

impl DirtyRanges {
    /// The whole file was written anew, with `length` bytes.
    pub fn whole(length: usize) -> Self {
        let mut changes = Self { truncated_to: Some(0), written: BTreeMap::new() };
        changes.mark_written(0, length);
        changes
    }

    /// The bytes from `start` to before `end` were written.
    pub fn mark_written(&mut self, mut start: usize, mut end: usize) {
        if start >= end {
            return;
        }
        while let Some((first, last)) = self.written.range(..=end).next_back().map(|(a, b)| (*a, *b)) {
            if last < start {
                break;
            }
            self.written.remove(&first);
            (start, end) = (start.min(first), end.max(last));
        }
        self.written.insert(start, end);
    }

    /// The file was cut to `length`, shorter than it was.
    pub fn truncate(&mut self, length: usize) {
        self.truncated_to = Some(self.truncated_to.map_or(length, |truncated_to| truncated_to.min(length)));
        self.written.split_off(&length);
        if let Some(mut last) = self.written.last_entry() {
            let end = *last.get();
            last.insert(end.min(length));
        }
    }

    /// The changes with their bytes, as `content` holds them now; none when there are none.
    pub fn take_patch(&mut self, content: &[u8]) -> Option<FilePatch> {
        let Self { truncated_to, written } = std::mem::take(self);
        let extents: Vec<(usize, Vec<u8>)> =
            written.into_iter().map(|(start, end)| (start, content[start..end].to_vec())).collect();
        (truncated_to.is_some() || !extents.is_empty()).then_some(FilePatch { truncated_to, extents })
    }
}

/// Changes with their bytes: what turns a file as it was into the file as it then was.
#[derive(Debug, Clone)]
pub(super) struct FilePatch {
    truncated_to: Option<usize>,
    extents: Vec<(usize, Vec<u8>)>,
}

impl FilePatch {
    /// Makes the changes. Where the file is too short for them, zeros fill the gap.
    pub fn apply(&self, bytes: &mut Vec<u8>) {
        if let Some(truncated_to) = self.truncated_to {
            bytes.truncate(truncated_to);
        }
        for (start, extent) in &self.extents {
            let end = start + extent.len();
            if bytes.len() < end {
                bytes.resize(end, 0);
            }
            bytes[*start..end].copy_from_slice(extent);
        }
    }

    /// Adds them to other changes, without the bytes.
    pub fn merge_into(&self, changes: &mut DirtyRanges) {
        if let Some(truncated_to) = self.truncated_to {
            changes.truncate(truncated_to);
        }
        self.extents.iter().for_each(|(start, extent)| changes.mark_written(*start, start + extent.len()));
    }

    /// Flips bits of a byte, where it is among what was written.
    pub fn flip(&mut self, offset: usize, bits: u8) {
        for (start, extent) in &mut self.extents {
            if let Some(byte) = offset.checked_sub(*start).and_then(|index| extent.get_mut(index)) {
                *byte ^= bits;
            }
        }
    }
}
