//! The words of the debugger.

use worker_api::debug::HANDLER_STEPS_MAX;

pub const TITLE: &str = "Debugger";
pub const CLOSE: &str = "Close the debugger";
pub const OPEN: &str = "Debug";
pub const OPEN_TITLE: &str = "Step through the lines that ran at this moment";
pub const LINE: &str = "Line";
pub const PREVIOUS: &str = "Previous line";
pub const NEXT: &str = "Next line";
pub const CAUSE: &str = "To its cause";
pub const CAUSE_TITLE: &str = "Go to the line that sent this message or set this timer";
pub const NO_CAUSE_TITLE: &str = "No line caused this event: it came from a client or from the scenario";
pub const GIVEN: &str = "Given code";
pub const GIVEN_TITLE: &str = "Also stop at the lines of the given code";
pub const VARIABLES: &str = "Variables";
pub const SEARCH: &str = "Search";
pub const SEARCH_TITLE: &str = "Find the first moment at which a condition holds";
pub const LOADING: &str = "Repeating the run up to this moment…";
pub const FAILED: &str = "Couldn't repeat this run line by line. The run may be too long, or your program may depend on \
                          `locals()` or `id()`.";
pub const RETRY: &str = "Try again";
pub const NO_HANDLERS: &str = "No node started in this run.";
pub const NO_LINES: &str = "No line of a function in your program ran for this event.";
pub const NO_VARIABLES: &str = "This function has no variables yet.";
pub const EDITED: &str =
    "You have edited the code since this run. Press Run to see its lines in the editor again.";
pub const RAISES: &str = "raises an exception";
pub const CALLS: &str = "calls a function…";
pub const WAITS: &str = "waits…";
pub const REMOVED: &str = "removed";
pub const LOCALS: &str = "Local variables";
pub const GLOBALS: &str = "Top-level variables that this function uses";
pub const ALL_VARIABLES: &str = "All top-level variables, after this handler";
pub const SENT: &str = "This line sent";
pub const BODY: &str = "sent body";
pub const CHANGES: &str = "This line changed";
pub const CONDITION: &str = "First moment when";
pub const CONDITION_EXAMPLE: &str = "n1.total != n2.total";
pub const FIND: &str = "Find";
pub const SEARCH_HINT: &str = "Write a Python condition on top-level variables. `total > 3` asks about any node, \
                               `n1.total` reads one node, and `nodes` lists them all.";
pub const LINE_HINT: &str = "To list every time that a line ran, or to ask why it didn't, click its number in the editor or press F9 there.";
pub const SEARCHING: &str = "Searching the run…";
pub const SEARCH_FAILED: &str = "Couldn't finish this search. Try it again.";
pub const NO_STATEMENT: &str = "Only statements inside functions are recorded. Choose another line.";
pub const NEVER_HOLDS: &str = "The condition is never true in this run.";
pub const EARLIER: &str = "Show earlier runs";
pub const LATER: &str = "Show later runs";

pub fn cut() -> String {
    format!(
        "The recording of this handler ends here. It has room for {HANDLER_STEPS_MAX} lines, or fewer with large variables."
    )
}

pub fn resumes(result: &str) -> String {
    if result.is_empty() { "resumes".to_owned() } else { format!("resumes: {result}") }
}

pub fn handles(node: &str, kind: Option<&str>, from: &str) -> String {
    format!("{node} handles {} from {from}", kind.unwrap_or("a message"))
}

pub fn place(file: Option<&str>, line: u32) -> String {
    file.map_or_else(|| format!("Line {line}"), |file| format!("{file}, line {line}"))
}

pub fn visits(place: &str, count: usize, is_cut: bool) -> String {
    match count {
        0 => format!("{place} never ran in this run."),
        1 => format!("{place} ran once."),
        _ if is_cut => format!("{place} ran more often than can be recorded. These are {count} of its runs."),
        _ => format!("{place} ran {count} times."),
    }
}

pub fn holds(at: &str, event: &str) -> String {
    format!("The condition is first true at {at}: {event}")
}

pub fn invalid(reason: &str) -> String {
    format!("Couldn't evaluate the condition: {reason}.")
}
