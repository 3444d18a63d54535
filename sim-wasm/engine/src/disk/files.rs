//! Maps file names to inodes. A pending sync refers to the inode, so it follows a rename.

use super::error::DiskError;
use super::file::Inode;
use std::collections::BTreeMap;

/// An inode number. A disk never reuses one.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct FileId(u64);

#[derive(Debug, Clone, Default)]
pub(super) struct FileTable {
    /// Each file has exactly one name.
    names: BTreeMap<String, FileId>,
    files: BTreeMap<FileId, Inode>,
    last_id: u64,
    /// The value of `last_id` when the disk was last erased.
    last_erased_id: u64,
    /// The total size of all files in bytes.
    used: usize,
}

impl FileTable {
    pub const fn used(&self) -> usize {
        self.used
    }

    pub fn get(&self, name: &str) -> Result<&Inode, DiskError> {
        self.id(name).and_then(|id| self.files.get(&id)).ok_or_else(|| DiskError::Missing(name.to_owned()))
    }

    pub fn id(&self, name: &str) -> Option<FileId> {
        self.names.get(name).copied()
    }

    pub fn id_or_create(&mut self, name: &str) -> FileId {
        if let Some(id) = self.id(name) {
            return id;
        }
        self.last_id += 1;
        let id = FileId(self.last_id);
        self.names.insert(name.to_owned(), id);
        self.files.insert(id, Inode::default());
        id
    }

    /// Changes a file and updates the total size. Returns `None` if the file was deleted.
    pub fn change<T>(&mut self, id: FileId, change: impl FnOnce(&mut Inode) -> T) -> Option<T> {
        let file = self.files.get_mut(&id)?;
        let before = file.len();
        let result = change(file);
        self.used = self.used - before + file.len();
        Some(result)
    }

    pub fn change_named<T>(
        &mut self,
        name: &str,
        change: impl FnOnce(&mut Inode) -> T,
    ) -> Result<T, DiskError> {
        self.id(name)
            .and_then(|id| self.change(id, change))
            .ok_or_else(|| DiskError::Missing(name.to_owned()))
    }

    /// Changes every file, in the order of their names.
    pub fn change_each(&mut self, mut change: impl FnMut(&mut Inode)) {
        let ids: Vec<FileId> = self.names.values().copied().collect();
        for id in ids {
            self.change(id, &mut change);
        }
    }

    /// Replaces any file named `to`.
    pub fn rename(&mut self, from: &str, to: &str) -> Result<(), DiskError> {
        let id = self.names.remove(from).ok_or_else(|| DiskError::Missing(from.to_owned()))?;
        let replaced = self.names.insert(to.to_owned(), id);
        self.remove(replaced);
        Ok(())
    }

    pub fn delete(&mut self, name: &str) -> Result<(), DiskError> {
        let id = self.names.remove(name).ok_or_else(|| DiskError::Missing(name.to_owned()))?;
        self.remove(Some(id));
        Ok(())
    }

    /// Brings back a deleted file. Its name must be free.
    pub fn restore(&mut self, name: String, id: FileId, file: Inode) {
        self.used += file.len();
        assert!(!self.names.contains_key(&name), "a restored file replaces no other");
        self.names.insert(name, id);
        self.files.insert(id, file);
    }

    fn remove(&mut self, id: Option<FileId>) {
        let removed = id.and_then(|id| self.files.remove(&id));
        self.used -= removed.map_or(0, |file| file.len());
    }

    pub fn clear(&mut self) {
        *self = Self { last_id: self.last_id, last_erased_id: self.last_id, ..Self::default() };
    }

    pub const fn is_erased(&self, id: FileId) -> bool {
        id.0 <= self.last_erased_id
    }

    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.names.keys().map(String::as_str)
    }

    /// All files with their names, sorted by name.
    pub fn iter(&self) -> impl Iterator<Item = (&str, &Inode)> {
        self.names.iter().filter_map(|(name, id)| Some((name.as_str(), self.files.get(id)?)))
    }

    pub fn assert_invariants(&self) {
        let mut named: Vec<_> = self.names.values().collect();
        named.sort_unstable();
        assert!(named.into_iter().eq(self.files.keys()), "each file has one name");
        let used: usize = self.files.values().map(Inode::len).sum();
        assert!(self.used == used, "the used space is that of the files");
        self.files.values().for_each(Inode::assert_invariants);
    }
}
