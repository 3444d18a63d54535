//! The words of the debugger's "Why?".

use worker_api::why::{HopRole, TrailEnd, WhyTopic};

pub const WHY: &str = "Why?";
pub const FAILURE_TITLE: &str = "Go to the line that this failure is about, and follow its values back";
pub const VALUE_TITLE: &str = "Why? Go to the line that last set this value";
pub const HINT: &str =
    "Click a name or any part of a value to ask why it has that value. Or use the arrow keys and Enter.";
pub const UNFOLD: &str = "Show the whole value";
pub const BACK: &str = "Back";
pub const PENDING: &str = "Following the values of this run…";
pub const WHY_IS: &str = "Why is ";
pub const ASK_RAN: &str = "Why did it run?";
pub const WHY_RAN: &str = "Why did that line run?";
pub const WHY_FAILED: &str = "The check failed because of this step, but the bug may be in an earlier one.";
pub const MAY_MATTER: &str = "This moment may matter for the failure.";
pub const ASK_FAILURE: &str = "Start at the failure";
pub const MESSAGES: &str = "The check's messages. Click the part that looks wrong.";
pub const THIS_LINE: &str = "This line ";
pub const BEFORE_RESTART: &str = ", before a restart";
pub const INPUTS: &str = "This line used";
pub const CONDITIONS: &str = "It ran after";
pub const RELATED: &str = "Related lines";

pub fn line(file: Option<&str>, line: u32) -> String {
    file.map_or_else(|| format!("line {line}"), |file| format!("line {line} of {file}"))
}

pub fn sender(node: &str, at: &str) -> String {
    format!("{node} at {at}")
}

pub fn ask_not(node: &str) -> String {
    format!("Why didn't it run on {node} at this moment?")
}

pub fn why_not(line: &str) -> String {
    format!("Why didn't {line} run?")
}

pub fn prevented(line: &str) -> String {
    format!(", so it didn't lead to {line}")
}

pub fn outside(at: &str, event: &str) -> String {
    format!("The list ends at {at}: {event}")
}

pub const fn trail_title(topic: &WhyTopic) -> &'static str {
    match topic {
        WhyTopic::Value { .. } => "The lines that the value passed, latest first",
        WhyTopic::Ran | WhyTopic::Condition(_) => "The lines that led there",
        WhyTopic::NotRan(_) => "The lines that kept it from running, latest first",
        WhyTopic::Failure { .. } => "The lines behind the check's events",
    }
}

/// Completes "This line ...". The hop's detail follows.
pub const fn role(role: &HopRole, has_detail: bool) -> &'static str {
    match role {
        HopRole::Set => "stored",
        HopRole::Removed => "removed the entry",
        HopRole::Copied => "passed it on",
        HopRole::Computed if has_detail => "computed",
        HopRole::Received if has_detail => "received",
        HopRole::Computed | HopRole::Received => "had no such entry",
        HopRole::Sent if has_detail => "sent",
        HopRole::Sent => "sent it",
        HopRole::ChangedFile => "changed the file",
        HopRole::SyncedFile => "began to sync the file",
        HopRole::ReadFile => "read the file",
        HopRole::Condition | HopRole::Prevented(_) if has_detail => "was",
        HopRole::Condition | HopRole::Prevented(_) => "chose what runs in its block",
        HopRole::Skipped => "skipped its block, because it was",
        HopRole::Loop => "took the next item",
        HopRole::Called => "called the function",
        HopRole::Awaited => "had to end first",
        HopRole::Woke => "ended the wait",
        HopRole::Left => "left the block",
        HopRole::Unfinished => "was still waiting, or had raised an exception",
        HopRole::RanLast => "ran last",
        HopRole::OwnRanLast => "was your last one on this node before the line that the check is about",
        HopRole::Ran => "did run here",
        HopRole::SetEarlier => "had stored",
        HopRole::RemovedEarlier => "had removed the entry",
        HopRole::SentInVain => "had sent a message that was dropped:",
        HopRole::UnsyncedFile => "wrote data that a crash found unsynced, in the file",
    }
}

pub const fn end(end: TrailEnd) -> Option<&'static str> {
    Some(match end {
        TrailEnd::Complete | TrailEnd::Outside(_) => return None,
        TrailEnd::Missing => "The entry was missing there, and no line has added it since.",
        TrailEnd::NotCalled => {
            "It hasn't run on this node, and the debugger found no condition that prevented it."
        }
        TrailEnd::Continues => "The list goes on. Select its last line, and ask again.",
        TrailEnd::Unknown => {
            "The debugger can't follow this further, because it records only the lines of your program."
        }
        TrailEnd::TooLong => {
            "This run is too long, so only its beginning is recorded. Ask at an earlier moment, or in a shorter run."
        }
    })
}
