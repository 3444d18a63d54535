//! Raft's log in memory. An entry is `{term, command}`, and the first entry has index 1.

use crate::kit::bodies::natural;
use trace::{FieldChange, Value};

#[derive(Debug, Clone, Default)]
pub struct RaftLog {
    entries: Vec<Value>,
    /// The number of entries that haven't changed since [`Self::take_change`].
    unchanged: usize,
}

impl RaftLog {
    pub const fn last_index(&self) -> usize {
        self.entries.len()
    }

    pub fn last_term(&self) -> usize {
        self.term_at(self.last_index()).unwrap_or(0)
    }

    pub fn entry(&self, index: usize) -> Option<&Value> {
        self.entries.get(index.checked_sub(1)?)
    }

    /// Index 0 stands for the empty start of every log, and has term 0.
    pub fn term_at(&self, index: usize) -> Option<usize> {
        if index == 0 { Some(0) } else { self.entry(index).map(|entry| natural(entry, "term")) }
    }

    pub fn entries_after(&self, index: usize) -> &[Value] {
        self.entries.get(index..).unwrap_or_default()
    }

    /// Returns how many of the first `entries` the log already has after `index`.
    pub fn count_matching(&self, index: usize, entries: &[Value]) -> usize {
        let pairs = self.entries_after(index).iter().zip(entries);
        pairs.take_while(|(own, new)| natural(own, "term") == natural(new, "term")).count()
    }

    pub fn replace_after(&mut self, index: usize, entries: &[Value]) {
        self.entries.truncate(index);
        self.entries.extend_from_slice(entries);
        self.unchanged = self.unchanged.min(index);
    }

    /// Returns the change since the last call, so that watching a node doesn't copy its log after every message.
    pub fn take_change(&mut self) -> FieldChange {
        let prefix_len = std::mem::replace(&mut self.unchanged, self.entries.len());
        FieldChange::Spliced { prefix_len, suffix: self.entries_after(prefix_len).to_vec() }
    }
}
