//! The texts of the verdict. A label stands before its sentence.

pub const TITLE: &str = "Verdict";
pub const INVITATION: &str = "Press Run to test your program.";
pub const LOADING: &str = "Loading the simulator…";
pub const RUNNING: &str = "Running…";
pub const SLOW: &str =
    "This run is taking a long time. You can keep waiting, or stop it and look for an endless loop.";
pub const WAIT: &str = "Keep waiting";
pub const PASSED: &str = "Passed.";
pub const ASSISTED: &str = "Passed with help.";
pub const PATH_DONE: &str = "You have finished the path.";
pub const ALL_HELD: &str = "Every check held in every scenario.";
pub const FAILED: &str = "Failed.";
pub const FAILED_SHORTER: &str = "Failed in a shorter run too.";
pub const ERROR: &str = "Error.";
pub const CHECK_TOO: &str = "A check fails too.";
pub const UNDECIDED: &str = "No verdict.";
pub const ORDER_FAILED: &str = "An order of events fails.";
pub const OPEN_BUG: &str = "Open bug.";
pub const CHANGED: &str = "Press Run to test your changes";
pub const SHOW_NEW_RUN: &str = "Show the new run";
pub const SHOW_FAILURE: &str = "Show the new failure";
pub const GO_TO_LINE: &str = "Go to the line";
pub const NEXT_STEP: &str = "Next step";
pub const COPY: &str = "Copy as text";
pub const DETAILS: &str = "Details";
pub const RESULTS_TITLE: &str = "Show the results of all scenarios";

pub fn error_in(place: &str) -> String {
    format!("Error in {place}.")
}

pub fn mended(checks: &[&str]) -> String {
    let names = trace::join_with_and(&Vec::from_iter(checks.iter().map(|name| format!("`{name}`"))));
    if checks.len() == 1 {
        format!("The check {names} passes now.")
    } else {
        format!("The checks {names} pass now.")
    }
}

pub fn chapter_done(number: usize) -> String {
    format!("Chapter {number} is done.")
}

pub fn scenarios(passed: Option<usize>, total: usize) -> String {
    passed.map_or_else(|| trace::pluralize(total, "scenario"), |passed| format!("{passed} of {total} passed"))
}

pub mod nudge {
    pub const ASK: &str = "Give me a nudge";
    pub const ASK_CURE: &str = "Tell me the fix";
    pub const ASK_HINT: &str = "Give me a hint";
    pub const ASK_NEXT_HINT: &str = "Next hint";
    pub const SPENT: &str = "No hint is left";
    pub const ONE_MISTAKE: &str = "A known mistake fails the same way. Is it yours?";
    pub const SEVERAL_MISTAKES: &str = "These known mistakes fail the same way. Is one of them yours?";
    pub const CURE: &str = "The fix:";
    pub const NONE_LEFT: &str = "You have seen every hint. You can read them again under Hints.";
}

/// The dialog of "Copy as text", and the Markdown that it copies.
pub mod failure_text {
    pub const PURPOSE: &str = "This Markdown is for a forum or a colleague. It has the contract, your program and the failure, but no hints.";
    pub const COPIED: &str = "The text is on your clipboard.";
    pub const NO_FAILURE: &str = "The latest Run has no failure to copy.";
    pub const CONTRACT: &str = "## The contract";
    pub const PROGRAM: &str = "## My program";
    pub const MODULE: &str = "It is a WASI module, so its source isn't here.";
    pub const FAILURE: &str = "## The failure";
    pub const UNLOADABLE: &str = "The program can't be run.";

    pub fn run(title: &str, scenario: &str, seed: u64) -> String {
        format!("Scenario `{scenario}`, seed {seed}: {title}")
    }

    pub fn failed_check(name: &str, description: &str) -> String {
        format!("The check `{name}` fails. {description}")
    }

    pub fn undecided_check(name: &str) -> String {
        format!("The check `{name}` has no verdict.")
    }

    pub fn replaced(functions: &str) -> String {
        format!("In this run, the course's solution stood in for {functions}.")
    }

    pub const OTHER_PROGRAMS: &str = "In this run, some or all nodes ran another program than mine.";
    pub const EARLIER_CODE: &str = "This run also used my solutions of earlier tasks, which aren't here.";
}
