//! Remembers whether the learner follows a path or the tracks.

use super::local;
use std::cell::RefCell;

/// The value is `true` for the short path, `false` for the tracks, or the slug of another path.
const KEY: &str = "follows-path";

thread_local! {
    /// The choice that was made in this tab. It also holds if the storage is blocked.
    static CHOICE: RefCell<Option<String>> = const { RefCell::new(None) };
}

/// Returns the slug of the path.
pub fn followed_path() -> Option<String> {
    match CHOICE.with_borrow(Clone::clone).or_else(|| local::read_text(KEY))?.as_str() {
        "false" => None,
        "true" => Some(String::new()),
        slug => Some(slug.to_owned()),
    }
}

pub fn follow_path(slug: Option<&str>) {
    let value = slug.map_or("false", |slug| if slug.is_empty() { "true" } else { slug });
    CHOICE.set(Some(value.to_owned()));
    local::write_text(KEY, value);
}

pub fn has_chosen_list() -> bool {
    CHOICE.with_borrow(Option::is_some) || local::read_text(KEY).is_some()
}
