//! Numbers distinct values in the order of their first use, so that a state holds numbers instead of values.

use std::collections::BTreeMap;

pub(super) struct InternTable<T> {
    indices: BTreeMap<T, usize>,
    values: Vec<T>,
}

impl<T: Copy + Ord> InternTable<T> {
    pub(super) fn new() -> Self {
        Self { indices: BTreeMap::new(), values: Vec::new() }
    }

    pub(super) fn intern(&mut self, value: T) -> usize {
        *self.indices.entry(value).or_insert_with(|| {
            self.values.push(value);
            self.values.len() - 1
        })
    }

    pub(super) fn get(&self, index: usize) -> T {
        self.values[index]
    }
}
