//! The versions of a learner's program for one task. There is more than one if it was replaced, if two tabs have
//! edited it, or if a backup held a different one.
//!
//! The other versions have their own key, so that a tab with an older release can't overwrite them.

use super::{Draft, local};
use serde::{Deserialize, Serialize};

/// The field names are part of the backup format.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct DraftVersions {
    /// The version that the task opens with.
    pub current: Option<String>,
    /// These differ from each other and from the current version.
    pub others: Vec<String>,
}

fn others_key(task: &str) -> String {
    format!("versions:{task}")
}

impl DraftVersions {
    pub fn load(task: &str) -> Self {
        let mut versions = Self { current: Draft::load(task).map(|draft| draft.text), others: Vec::new() };
        let key = others_key(task);
        let others = local::read::<Vec<String>>(&key).into_iter().chain(local::read_shadowed(&key)).flatten();
        let shadowed = local::read_shadowed::<Draft>(&Draft::key(task)).map(|draft| draft.text);
        others.chain(shadowed).for_each(|text| versions.keep(&text));
        versions
    }

    /// Loads, changes and saves the versions in one step, because another tab can change them at any time.
    pub fn update(task: &str, change: impl FnOnce(&mut Self)) {
        let mut versions = Self::load(task);
        change(&mut versions);
        let key = others_key(task);
        if local::is_in_memory(&key)
            || local::read::<Vec<String>>(&key).unwrap_or_default() != versions.others
        {
            local::write(&key, &versions.others);
        }
        let Some(draft) = versions.current.map(|text| Draft { text }) else { return };
        if local::is_in_memory(&key) {
            // The stored draft may be the only lasting copy of one of the other versions.
            local::keep_in_memory(&Draft::key(task), &draft);
        } else if !Self::is_saved(task) || Draft::load(task).as_ref() != Some(&draft) {
            local::write(&Draft::key(task), &draft);
        }
    }

    /// Returns whether the versions will still exist after the page is closed.
    pub fn is_saved(task: &str) -> bool {
        !local::is_in_memory(&Draft::key(task))
    }

    pub fn iter(&self) -> impl Iterator<Item = &String> {
        self.current.iter().chain(&self.others)
    }

    pub fn contains(&self, text: &str) -> bool {
        self.iter().any(|version| version == text)
    }

    /// Adds a version. It becomes the current one only if there is none.
    pub fn keep(&mut self, text: &str) {
        if self.current.is_none() {
            self.current = Some(text.to_owned());
        } else if !self.contains(text) {
            self.others.push(text.to_owned());
        }
    }

    /// Makes `text` the current version, and keeps all others.
    pub fn select(&mut self, text: &str) {
        self.delete(text);
        if let Some(previous) = self.current.replace(text.to_owned()) {
            self.keep(&previous);
        }
    }

    /// Deletes a version, unless it is the current one.
    pub fn delete(&mut self, text: &str) {
        self.others.retain(|version| version != text);
    }

    /// Records that the editor's text changed. A change to a known version is a switch, which replaces nothing.
    pub fn edit(&mut self, before: &str, after: &str) {
        let is_switch = self.contains(after);
        self.select(after);
        if !is_switch {
            self.delete(before);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::DraftVersions;

    fn after_edits(edits: &[(&str, &str)]) -> Vec<String> {
        let mut versions = DraftVersions::default();
        edits.iter().for_each(|(before, after)| versions.edit(before, after));
        versions.iter().cloned().collect()
    }

    #[test]
    fn one_tab_has_one_version() {
        assert_eq!(after_edits(&[("", "a1"), ("a1", "a2"), ("a2", "a1")]), ["a1"]);
    }

    #[test]
    fn tabs_that_take_turns_keep_one_version_each() {
        assert_eq!(after_edits(&[("", "a1"), ("", "b1"), ("a1", "a2"), ("b1", "b2")]), ["b2", "a2"]);
    }

    #[test]
    fn switching_and_undoing_the_switch_loses_nothing() {
        assert_eq!(after_edits(&[("", "a"), ("", "b"), ("b", "a"), ("a", "b")]), ["b", "a"]);
    }
}
