//! Remembers the files of a program whose text doesn't tell them, because an unfinished string covers a `# file:` line.

use super::local;

/// The path and the text of each file.
pub type SavedTabs = Vec<(String, String)>;

fn key(task: &str) -> String {
    format!("tabs/{task}")
}

pub fn load(task: &str) -> Option<SavedTabs> {
    local::read_note(&key(task))
}

pub fn save(task: &str, tabs: &SavedTabs) {
    local::write_note(&key(task), Some(tabs));
}
