//! A record of a task that several tabs can change at once, because any two states of it can be merged.

use super::entries::{self, RecordName, StoredEntry};
use serde::{Serialize, de::DeserializeOwned};

pub(super) trait TaskRecord: Default + Clone + PartialEq + Serialize + DeserializeOwned {
    /// This is part of the saved format.
    const KIND: &str;

    /// Returns a record that has all the work of both.
    fn merge(self, newer: &Self) -> Self;

    fn read(task: &str) -> Self {
        merged(&RecordName { kind: Self::KIND, task }.read())
    }

    /// Changes the record as this tab sees it. If another tab changes it meanwhile, the next read merges the two.
    fn change(task: &str, change: impl FnOnce(&mut Self)) {
        let name = RecordName { kind: Self::KIND, task };
        let stored = name.read();
        let before: Self = merged(&stored);
        let mut after = before.clone();
        change(&mut after);
        if after == before {
            return;
        }
        let keys = stored.into_iter().map(|entry| entry.key);
        if after == Self::default() {
            keys.for_each(|key| entries::remove(&key));
        } else {
            name.add(&after, keys.collect());
        }
    }

    fn add_to(&self, task: &str) {
        Self::change(task, |record| *record = std::mem::take(record).merge(self));
    }
}

fn merged<R: TaskRecord>(stored: &[StoredEntry<R>]) -> R {
    stored.iter().fold(R::default(), |record, entry| record.merge(&entry.value))
}
