//! Remembers whether the learner follows the short path or the tracks.

use super::local;
use std::cell::Cell;

const KEY: &str = "follows-path";

thread_local! {
    /// The choice that was made in this tab. It also holds if the storage is blocked.
    static CHOICE: Cell<Option<bool>> = const { Cell::new(None) };
}

pub fn follows_path() -> bool {
    CHOICE.get().unwrap_or_else(|| local::read_text(KEY).is_some_and(|text| text == "true"))
}

pub fn set_follows_path(follows: bool) {
    CHOICE.set(Some(follows));
    local::write_text(KEY, &follows.to_string());
}
