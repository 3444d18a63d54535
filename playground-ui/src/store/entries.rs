//! Stores a learner's work so that no order of several tabs' reads and writes can lose any of it.
//!
//! Architecture Invariant: an entry is written once, under a key that no other write uses. A tab removes only entries
//! that it has read, and only after it has stored the one that replaces them. So if two tabs change a record at once,
//! both of their entries stay. Local storage has no locks, and this needs none.
//!
//! The key is `netsplit:2:KIND:TASK#ID`, and an ID sorts after all that its writer has seen. Up to format 8, a record
//! had the one key `netsplit:1:KIND:TASK`, which counts as its oldest entry.
//!
//! An entry that can't be stored waits in memory, so that the learner can still change tasks and save a backup.

use super::local::{self, storage};
use serde::{Serialize, de::DeserializeOwned};
use std::cell::RefCell;
use std::collections::BTreeSet;

const NAMESPACE: &str = "netsplit:2:";

/// Names all entries of one kind for one task.
#[derive(Debug, Clone, Copy)]
pub struct RecordName<'a> {
    pub kind: &'static str,
    pub task: &'a str,
}

#[derive(Debug, Clone)]
pub struct StoredEntry<T> {
    pub key: String,
    pub value: T,
}

struct WaitingEntry {
    key: String,
    text: String,
    /// The keys that are removed once this entry is stored.
    replaces: Vec<String>,
    is_backed_up: bool,
}

thread_local! {
    /// The entries that couldn't be stored yet.
    static WAITING: RefCell<Vec<WaitingEntry>> = const { RefCell::new(Vec::new()) };
}

impl RecordName<'_> {
    fn prefix(self) -> String {
        format!("{NAMESPACE}{}:{}#", self.kind, self.task)
    }

    fn keys(self) -> Vec<String> {
        let old_key = format!("{}{}:{}", local::NAMESPACE, self.kind, self.task);
        let prefix = self.prefix();
        // A replacement moves from the old key to a new one, so this order can't miss both.
        let mut keys = storage().keys(&old_key);
        keys.extend(storage().keys(&prefix));
        WAITING.with_borrow(|waiting| {
            waiting.iter().for_each(|entry| local::insert_sorted(&mut keys, &entry.key));
            keys.retain(|key| !waiting.iter().any(|entry| entry.replaces.contains(key)));
        });
        keys.retain(|key| *key == old_key || key.strip_prefix(&prefix).is_some_and(|id| !id.contains('#')));
        keys
    }

    /// Returns the entries, oldest first. An unreadable one is left out, so nothing ever replaces or removes it.
    pub fn read<T: DeserializeOwned>(self) -> Vec<StoredEntry<T>> {
        let mut keys = self.keys();
        loop {
            let texts: Vec<_> = keys.iter().map(|key| text_of(key)).collect();
            // If an entry has gone since it was listed, another tab has added the one that replaces it.
            if texts.contains(&None)
                && let later_keys = self.keys()
                && later_keys != keys
            {
                keys = later_keys;
                continue;
            }
            let parse = |(key, text): (String, Option<String>)| {
                Some(StoredEntry { key, value: serde_json::from_str(&text?).ok()? })
            };
            return keys.into_iter().zip(texts).filter_map(parse).collect();
        }
    }

    /// Adds the newest entry, in place of those with the keys `replaces`.
    pub fn add(self, value: &impl Serialize, replaces: Vec<String>) {
        let prefix = self.prefix();
        let number_of = |key: &String| key.strip_prefix(&prefix)?.split_once('-')?.0.parse::<u32>().ok();
        let number = self.keys().iter().filter_map(number_of).max().unwrap_or(0).saturating_add(1);
        let key = format!("{prefix}{number:010}-{:x}", storage().random());
        let replaces = replaces.into_iter().flat_map(withdraw).collect();
        let entry = WaitingEntry { key, text: local::to_json(value), replaces, is_backed_up: false };
        WAITING.with_borrow_mut(|waiting| waiting.push(entry));
        save_waiting();
    }

    /// Returns whether all entries will still exist after the page is closed.
    pub fn is_saved(self) -> bool {
        let prefix = self.prefix();
        WAITING.with_borrow(|waiting| !waiting.iter().any(|entry| entry.key.starts_with(&prefix)))
    }
}

fn text_of(key: &str) -> Option<String> {
    let waiting =
        WAITING.with_borrow(|waiting| Some(waiting.iter().find(|entry| entry.key == key)?.text.clone()));
    waiting.or_else(|| storage().get(key))
}

/// Returns the stored keys that go with this entry. One that was never stored stops waiting, and passes on those that it
/// would have replaced.
fn withdraw(key: String) -> Vec<String> {
    WAITING.with_borrow_mut(|waiting| match waiting.iter().position(|entry| entry.key == key) {
        Some(index) => waiting.remove(index).replaces,
        None => vec![key],
    })
}

/// Removes an entry that the learner has deleted. This needs no room in the storage.
pub fn remove(key: &str) {
    withdraw(key.to_owned()).iter().for_each(|key| storage().remove(key));
}

/// Stores the entries that wait in memory, as far as there is room.
pub fn save_waiting() {
    let storage = storage();
    WAITING.with_borrow_mut(|waiting| {
        waiting.retain(|entry| {
            let is_stored = storage.set(&entry.key, &entry.text);
            if is_stored {
                entry.replaces.iter().for_each(|key| storage.remove(key));
            }
            !is_stored
        });
    });
}

/// Returns the kind and the task in the key of an entry.
fn name_in(key: &str) -> Option<(&str, &str)> {
    let old_name = key.strip_prefix(local::NAMESPACE);
    old_name.or_else(|| Some(key.strip_prefix(NAMESPACE)?.rsplit_once('#')?.0))?.split_once(':')
}

/// Returns the tasks that have any entry.
pub fn tasks() -> BTreeSet<String> {
    let mut keys =
        WAITING.with_borrow(|waiting| Vec::from_iter(waiting.iter().map(|entry| entry.key.clone())));
    keys.extend([local::NAMESPACE, NAMESPACE].iter().flat_map(|namespace| storage().keys(namespace)));
    keys.iter().filter_map(|key| name_in(key)).map(|(_, task)| task.to_owned()).collect()
}

/// Returns the tasks for which closing the page would lose an entry of a wanted kind, because no backup has it.
pub fn unsaved_tasks(is_wanted: impl Fn(&str) -> bool) -> BTreeSet<String> {
    WAITING.with_borrow(|waiting| {
        let names =
            waiting.iter().filter(|entry| !entry.is_backed_up).filter_map(|entry| name_in(&entry.key));
        names.filter(|(kind, _)| is_wanted(kind)).map(|(_, task)| task.to_owned()).collect()
    })
}

pub fn mark_backed_up() {
    WAITING.with_borrow_mut(|waiting| waiting.iter_mut().for_each(|entry| entry.is_backed_up = true));
}

/// Drops what waits in memory, before all work is removed.
pub fn forget_waiting() {
    WAITING.take();
}
