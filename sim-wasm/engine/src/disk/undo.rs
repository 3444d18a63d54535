//! Undoes disk operations that a handler performed after the point at which it crashes. A record holds only
//! the bytes that its operation destroys, so an append costs the same for any size of file and disk.

use super::file::Inode;
use super::{Disk, DiskCounters, DiskError, FileId};
use std::ops::Range;

/// The part of a disk that an operation on a file can destroy.
#[derive(Debug, Clone)]
pub(crate) enum UndoScope<'a> {
    /// The file's length and these bytes.
    Bytes(Range<usize>),
    /// The file's name, and the file that has the name `to`.
    Rename {
        to: &'a str,
    },
    File,
}

impl UndoScope<'_> {
    pub const LENGTH: Self = Self::Bytes(0..0);
}

#[derive(Debug, Clone)]
pub(crate) struct UndoRecord {
    name: String,
    step: UndoStep,
    counters: DiskCounters,
    misdirection: Option<i64>,
}

#[derive(Debug, Clone)]
enum UndoStep {
    Delete,
    RestoreBytes { length: usize, offset: usize, bytes: Vec<u8> },
    RenameBack { to: String, replaced: Option<(FileId, Inode)> },
    RestoreFile(FileId, Inode),
}

impl Disk {
    /// Must be called just before the operation.
    pub(crate) fn prepare_undo(&self, name: &str, scope: UndoScope<'_>) -> UndoRecord {
        let find = |name| self.files.id(name).zip(self.files.get(name).ok());
        let step = match (find(name), scope) {
            (None, _) => UndoStep::Delete,
            (Some((id, file)), UndoScope::File) => UndoStep::RestoreFile(id, file.clone()),
            (Some(_), UndoScope::Rename { to }) => {
                let replaced = find(to).filter(|_| to != name).map(|(id, file)| (id, file.clone()));
                UndoStep::RenameBack { to: to.to_owned(), replaced }
            }
            (Some((_, file)), UndoScope::Bytes(range)) => {
                let length = file.len();
                // A misdirected write can land anywhere in the file.
                let range = if self.misdirection.is_some() { 0..length } else { range };
                let offset = range.start.min(length);
                let bytes = file.content()[offset..range.end.min(length)].to_vec();
                UndoStep::RestoreBytes { length, offset, bytes }
            }
        };
        UndoRecord {
            name: name.to_owned(),
            step,
            counters: self.counters(name),
            misdirection: self.misdirection,
        }
    }

    /// Records must be undone newest first. Syncs that have finished since the operation stay in effect.
    pub(crate) fn undo(&mut self, record: UndoRecord) {
        let UndoRecord { name, step, counters, misdirection } = record;
        self.meter.rewind(&name, counters);
        self.misdirection = self.misdirection.or(misdirection);
        let result = self.undo_step(name, step);
        assert!(result.is_ok(), "a file has the name that its last operation left");
    }

    fn undo_step(&mut self, name: String, step: UndoStep) -> Result<(), DiskError> {
        match step {
            UndoStep::Delete => self.files.delete(&name)?,
            UndoStep::RestoreFile(id, file) => self.files.restore(name, id, file),
            UndoStep::RenameBack { to, replaced } => {
                self.files.rename(&to, &name)?;
                if let Some((id, file)) = replaced {
                    self.files.restore(to, id, file);
                }
            }
            UndoStep::RestoreBytes { length, offset, bytes } => {
                self.files.change_named(&name, |file| {
                    file.truncate(length);
                    file.extend(offset + bytes.len());
                    file.overwrite(offset, &bytes);
                })?;
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::DiskRules;

    #[test]
    fn a_record_holds_only_the_bytes_that_are_overwritten() {
        let mut disk = Disk::new(DiskRules::default());
        disk.write("log", &[7; 10_000]).unwrap();
        for (scope, size) in [(UndoScope::LENGTH, 0), (UndoScope::Bytes(9_990..10_010), 10)] {
            let step = disk.prepare_undo("log", scope).step;
            assert!(matches!(step, UndoStep::RestoreBytes { bytes, .. } if bytes.len() == size));
        }
    }
}
