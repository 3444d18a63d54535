//! The demos that the user is writing. Each is saved like the program of a task, under the name of what it started from.

use super::{Draft, DraftVersions, entries};
use crate::address::Address;
use tracks::demo::DemoText;

const PREFIX: &str = "make?from=";

/// Like the ID of a task, the result is also the address of the draft.
pub fn draft_id(origin: &str) -> String {
    format!("{PREFIX}{origin}")
}

pub struct StoredDemo {
    pub origin: String,
    pub text: String,
}

pub fn drafts() -> Vec<StoredDemo> {
    entries::tasks()
        .iter()
        .filter_map(|id| {
            Some(StoredDemo { origin: id.strip_prefix(PREFIX)?.to_owned(), text: Draft::load(id)?.text })
        })
        .collect()
}

/// Saves a file as a draft of its own, and returns that draft's address. Earlier edits of the same file become another version.
pub fn add(text: &str) -> Address {
    let id = draft_id(&DemoText::slug(text));
    DraftVersions::select(&id, text);
    Address::parse(&id)
}
