//! Interns the states and calls of models as integer IDs.

use indexmap::{Equivalent, IndexSet};
use rustc_hash::FxBuildHasher;
use std::hash::Hash;

/// Assigns IDs to items in order of first appearance, from 0.
#[derive(Debug)]
pub(super) struct IdTable<T> {
    items: IndexSet<T, FxBuildHasher>,
    /// The number of 64-bit words allocated outside the table.
    heap_words: usize,
}

impl<T> Default for IdTable<T> {
    fn default() -> Self {
        Self { items: IndexSet::default(), heap_words: 0 }
    }
}

impl<T: Eq + Hash> IdTable<T> {
    pub(super) fn intern(&mut self, item: T) -> u32 {
        index(self.items.insert_full(item).0)
    }

    /// Returns the ID of an item without interning it.
    pub(super) fn find<Q: ?Sized + Hash + Equivalent<T>>(&self, item: &Q) -> Option<u32> {
        self.items.get_index_of(item).map(index)
    }

    pub(super) fn get(&self, id: u32) -> &T {
        &self.items[id as usize]
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = &T> {
        self.items.iter()
    }

    /// Estimates the memory use in 64-bit words.
    pub(super) fn size_in_words(&self) -> usize {
        self.items.len() * (size_of::<T>() / 8 + 3) + self.heap_words
    }
}

impl<U: Copy + Eq + Hash> IdTable<Box<[U]>> {
    /// Interns a slice, and allocates only if it is new.
    pub(super) fn intern_slice(&mut self, list: &[U]) -> u32 {
        if let Some(found) = self.find(list) {
            return found;
        }
        self.heap_words += size_of_val(list).div_ceil(8);
        self.intern(list.into())
    }
}

fn index(index: usize) -> u32 {
    u32::try_from(index).expect("a search interns fewer than 2^32 items")
}
