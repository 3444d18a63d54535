//! The texts of the disk view.

use trace::{ByteSpan, ByteState, CrashedFile, Time};

pub const TITLE: &str = "Files before and after the crash";
pub const NO_CRASH: &str = "No node with files crashed in this run.";
pub const PENDING: &str = "The files appear here in a moment, unless the run was stopped early.";
pub const PREVIOUS: &str = "Previous crash";
pub const NEXT: &str = "Next crash";
pub const BEFORE: &str = "before";
pub const AFTER: &str = "after";
pub const EMPTY: &str = "The file is empty.";

pub fn crash(number: usize, total: usize, node: &str, at: Time) -> String {
    format!("Crash {number} of {total}: {node} at {at}")
}

pub fn verdict(file: &CrashedFile) -> &'static str {
    if file.is_torn() {
        "is torn: only part of a write reached the disk."
    } else if file.has_lost_data() {
        "lost data."
    } else if file.before == file.after {
        "is unchanged."
    } else {
        "survived without a sync, by luck."
    }
}

pub fn span(span: &ByteSpan) -> String {
    let state = match span.state {
        ByteState::Synced => "synced",
        ByteState::Unsynced => "not synced",
        ByteState::Survived => "survived",
        ByteState::Reverted => "of old content",
        ByteState::Garbage => "of garbage",
        ByteState::Lost => "lost",
    };
    format!("{} {state}", trace::pluralize(span.length, "byte"))
}

pub fn more_files(count: usize) -> String {
    format!("and {}", trace::pluralize(count, "more file"))
}

pub fn more_spans(count: usize) -> String {
    format!("and {}", trace::pluralize(count, "more part"))
}
