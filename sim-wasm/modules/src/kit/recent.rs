//! A short history for pictures, whose size doesn't grow with the length of a session.

use std::collections::VecDeque;

/// The last `N` items. They are numbered from 1, and keep their numbers when older ones go.
#[derive(Debug, Clone)]
pub struct Recent<T, const N: usize> {
    items: VecDeque<(usize, T)>,
    count: usize,
}

impl<T, const N: usize> Default for Recent<T, N> {
    fn default() -> Self {
        Self { items: VecDeque::new(), count: 0 }
    }
}

impl<T, const N: usize> Recent<T, N> {
    /// Returns the number of the new item.
    pub fn push(&mut self, item: T) -> usize {
        if self.items.len() == N {
            self.items.pop_front();
        }
        self.count += 1;
        self.items.push_back((self.count, item));
        self.count
    }

    /// Later items continue the numbering.
    pub fn clear(&mut self) {
        self.items.clear();
    }

    pub fn get_mut(&mut self, number: usize) -> Option<&mut T> {
        self.items.iter_mut().find(|(known, _)| *known == number).map(|(_, item)| item)
    }

    pub fn last(&self) -> Option<&T> {
        self.items.back().map(|(_, item)| item)
    }

    /// Returns the items with their numbers, the oldest first.
    pub fn numbered(&self) -> impl Iterator<Item = (usize, &T)> {
        self.items.iter().map(|(number, item)| (*number, item))
    }

    pub fn items(&self) -> impl Iterator<Item = &T> {
        self.items.iter().map(|(_, item)| item)
    }
}
