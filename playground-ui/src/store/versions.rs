//! The versions of a learner's program for one task. There is more than one if it was replaced, if two tabs have
//! edited it, or if a backup held a different one.
//!
//! Each version is an entry of its own. An edit replaces the entry that it started from, and never a kept one.

use super::entries::{self, RecordName, StoredEntry};
use super::local::{self, storage};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The version of a program that its task opens with.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Draft {
    pub text: String,
}

impl Draft {
    pub fn load(task: &str) -> Option<Self> {
        current(&name(task).read()).map(|entry| Self { text: entry.value.text.clone() })
    }
}

/// The field names are part of the saved JSON format. Format 1 also had `ranges` and `unlocked`, which are ignored.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
struct VersionEntry {
    text: String,
    /// The time since 1970. Up to format 8, versions had none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    saved_ms: Option<u64>,
    /// The version was put aside, so it stays until the learner uses or deletes it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    is_kept: bool,
}

const fn name(task: &str) -> RecordName<'_> {
    RecordName { kind: "draft", task }
}

/// Up to format 8, the other versions were one list under this key. Only a deletion changes that list, so it only shrinks.
fn list_key(task: &str) -> String {
    format!("versions:{task}")
}

fn listed_versions(task: &str) -> Vec<String> {
    local::read_note(&list_key(task)).unwrap_or_default()
}

fn current(stored: &[StoredEntry<VersionEntry>]) -> Option<&StoredEntry<VersionEntry>> {
    stored.iter().rfind(|entry| !entry.value.is_kept).or_else(|| stored.last())
}

fn keys_with(stored: &[StoredEntry<VersionEntry>], text: &str) -> Vec<String> {
    stored.iter().filter(|entry| entry.value.text == text).map(|entry| entry.key.clone()).collect()
}

/// Returns the key of the entry that an editor with this text works on. Another tab may have edited it away.
fn edited_key(stored: &[StoredEntry<VersionEntry>], text: &str) -> Option<String> {
    let entry = stored.iter().rfind(|entry| !entry.value.is_kept && entry.value.text == text)?;
    Some(entry.key.clone())
}

fn add_now(task: &str, text: &str, is_kept: bool, replaces: Vec<String>) {
    let entry = VersionEntry { text: text.to_owned(), saved_ms: Some(storage().now_ms()), is_kept };
    name(task).add(&entry, replaces);
}

/// The field names are part of the backup format.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct DraftVersions {
    /// The version that the task opens with.
    pub current: Option<String>,
    /// These differ from each other and from the current version. The oldest comes first.
    pub others: Vec<String>,
    /// When each text was saved, in milliseconds since 1970.
    #[serde(skip)]
    pub saved_ms: BTreeMap<String, u64>,
}

impl DraftVersions {
    pub fn load(task: &str) -> Self {
        let stored = name(task).read::<VersionEntry>();
        let mut texts = listed_versions(task);
        texts.extend(stored.iter().map(|entry| entry.value.text.clone()));
        let current = current(&stored).map(|entry| &entry.value.text).or_else(|| texts.first()).cloned();
        let mut others = Vec::new();
        for text in texts.into_iter().rev() {
            if current.as_ref() != Some(&text) && !others.contains(&text) {
                others.push(text);
            }
        }
        others.reverse();
        let times = stored.into_iter().filter_map(|entry| Some((entry.value.text, entry.value.saved_ms?)));
        Self { current, others, saved_ms: times.collect() }
    }

    /// Returns whether the versions will still exist after the page is closed.
    pub fn is_saved(task: &str) -> bool {
        name(task).is_saved()
    }

    pub fn iter(&self) -> impl Iterator<Item = &String> {
        self.current.iter().chain(&self.others)
    }

    pub fn contains(&self, text: &str) -> bool {
        self.iter().any(|version| version == text)
    }

    /// Adds a version from elsewhere, unless it is known. It becomes the current one only if there is none.
    pub fn keep(task: &str, text: &str, saved_ms: Option<u64>) {
        let known = Self::load(task);
        if !known.contains(text) {
            let entry = VersionEntry { text: text.to_owned(), saved_ms, is_kept: known.current.is_some() };
            name(task).add(&entry, Vec::new());
        }
    }

    /// Makes `text` the current version, and keeps all others.
    pub fn select(task: &str, text: &str) {
        let previous = Draft::load(task).map(|draft| draft.text);
        Self::switch(task, text, None);
        if let Some(previous) = previous.filter(|previous| previous != text) {
            Self::put_aside(task, &previous);
        }
    }

    /// Deletes a version, also if it is the current one.
    pub fn delete(task: &str, text: &str) {
        keys_with(&name(task).read(), text).iter().for_each(|key| entries::remove(key));
        let mut listed = listed_versions(task);
        if listed.iter().any(|version| version == text) {
            listed.retain(|version| version != text);
            local::write_note(&list_key(task), Some(&listed).filter(|listed| !listed.is_empty()));
        }
        entries::save_waiting();
    }

    /// Makes `after` the current version in place of `before`.
    pub(super) fn edit(task: &str, before: &str, after: &str) {
        add_now(task, after, false, Vec::from_iter(edited_key(&name(task).read(), before)));
    }

    /// Makes `text` the current version in place of `dropped`, and takes it from the other versions.
    pub(super) fn switch(task: &str, text: &str, dropped: Option<&str>) {
        let stored = name(task).read();
        let dropped_key = dropped.and_then(|dropped| edited_key(&stored, dropped));
        let is_current =
            current(&stored).is_some_and(|entry| entry.value.text == text && !entry.value.is_kept);
        if !is_current || dropped_key.is_some() {
            add_now(task, text, false, keys_with(&stored, text).into_iter().chain(dropped_key).collect());
        }
    }

    /// Keeps a text in a new entry, which a tab that still edits that text can't replace.
    pub(super) fn put_aside(task: &str, text: &str) {
        add_now(task, text, true, keys_with(&name(task).read(), text));
    }
}

#[cfg(test)]
mod tests {
    use super::VersionEntry;

    #[test]
    fn drafts_of_format_1_still_load() {
        let stored = r#"{"text":"x = 1\n","ranges":[[0,5]],"unlocked":true}"#;
        let expected = VersionEntry { text: "x = 1\n".to_owned(), saved_ms: None, is_kept: false };
        assert_eq!(serde_json::from_str::<VersionEntry>(stored).unwrap(), expected);
        assert!(serde_json::from_str::<VersionEntry>(r#"{"program": "x"}"#).is_err(), "text is required");
    }
}
