//! Numbers for states and calls.

use indexmap::{Equivalent, IndexSet};
use rustc_hash::FxBuildHasher;
use std::hash::Hash;

/// Things that were seen, each with the number of its first sight, from 0.
#[derive(Debug)]
pub(super) struct IdTable<T> {
    items: IndexSet<T, FxBuildHasher>,
    /// Words of 64 bits outside of the table.
    heap_words: usize,
}

impl<T> Default for IdTable<T> {
    fn default() -> Self {
        Self { items: IndexSet::default(), heap_words: 0 }
    }
}

impl<T: Eq + Hash> IdTable<T> {
    /// The number of a thing.
    pub(super) fn intern(&mut self, item: T) -> u32 {
        index(self.items.insert_full(item).0)
    }

    /// The number of a thing that was seen.
    pub(super) fn find<Q: ?Sized + Hash + Equivalent<T>>(&self, item: &Q) -> Option<u32> {
        self.items.get_index_of(item).map(index)
    }

    /// The thing behind a number.
    pub(super) fn get(&self, id: u32) -> &T {
        &self.items[id as usize]
    }

    /// All there are.
    pub(super) fn iter(&self) -> impl Iterator<Item = &T> {
        self.items.iter()
    }

    /// Their size in words of 64 bits.
    pub(super) fn size_in_words(&self) -> usize {
        self.items.len() * (size_of::<T>() / 8 + 3) + self.heap_words
    }
}

impl<U: Copy + Eq + Hash> IdTable<Box<[U]>> {
    /// The number of a list.
    pub(super) fn list(&mut self, list: &[U]) -> u32 {
        if let Some(found) = self.find(list) {
            return found;
        }
        self.heap_words += size_of_val(list).div_ceil(8);
        self.intern(list.into())
    }
}

fn index(index: usize) -> u32 {
    u32::try_from(index).expect("a search keeps fewer things than 2^32")
}
