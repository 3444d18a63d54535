//! Saves drafts, progress and settings in the browser's local storage. Nothing is sent to a server.
//!
//! Storage can be blocked, full or corrupt, and the page must keep working. So reads return `None` on
//! failure, and writes return whether they succeeded. An unreadable record is moved to a backup key instead
//! of being overwritten.

mod record;

pub use record::{Draft, TaskProgress};

use serde::{Serialize, de::DeserializeOwned};
use web_sys::Storage;

/// Increase the version when a record format changes, so that old records keep their keys. The prefix is
/// needed because all sites on one origin share the storage.
const NAMESPACE: &str = "netsplit:1:";
/// Larger records are ignored. The limit is far above the size of any real program.
const RECORD_BYTES_MAX: usize = 400_000;

fn storage() -> Option<Storage> {
    web_sys::window()?.local_storage().ok().flatten()
}

pub fn read_text(key: &str) -> Option<String> {
    let text = storage()?.get_item(&format!("{NAMESPACE}{key}")).ok().flatten()?;
    (text.len() <= RECORD_BYTES_MAX).then_some(text)
}

pub fn write_text(key: &str, text: &str) -> bool {
    storage().is_some_and(|storage| storage.set_item(&format!("{NAMESPACE}{key}"), text).is_ok())
}

pub fn read<T: DeserializeOwned>(key: &str) -> Option<T> {
    let text = read_text(key)?;
    match serde_json::from_str(&text) {
        Ok(record) => Some(record),
        Err(_) => {
            move_to_backup(key, &text);
            None
        }
    }
}

pub fn write<T: Serialize>(key: &str, record: &T) -> bool {
    serde_json::to_string(record).is_ok_and(|text| write_text(key, &text))
}

pub fn is_available() -> bool {
    write_text("probe", "1")
}

/// An unreadable record may still contain a learner's work.
fn move_to_backup(key: &str, text: &str) {
    if let Some(storage) = storage()
        && storage.set_item(&format!("netsplit:aside:{key}"), text).is_ok()
    {
        // If the removal fails, the next visit tries again.
        let _ = storage.remove_item(&format!("{NAMESPACE}{key}"));
    }
}

impl Draft {
    fn key(task: &str) -> String {
        format!("draft:{task}")
    }

    pub fn load(task: &str) -> Option<Self> {
        read(&Self::key(task))
    }

    pub fn save(&self, task: &str) -> bool {
        write(&Self::key(task), self)
    }
}

impl TaskProgress {
    fn key(task: &str) -> String {
        format!("progress:{task}")
    }

    pub fn load(task: &str) -> Option<Self> {
        read(&Self::key(task))
    }

    pub fn save(&self, task: &str) -> bool {
        write(&Self::key(task), self)
    }
}
