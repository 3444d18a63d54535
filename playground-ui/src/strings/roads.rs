//! The texts of the page Course: the road of a path, the other roads and the library.

use trace::pluralize;

pub const STEPS: &str = "Steps";
pub const CODE: &str = "Code";
pub const PUZZLE: &str = "Puzzle";
pub const CHALLENGE: &str = "Challenge";
pub const DEMO: &str = "Demo";
pub const PROJECT: &str = "Project";
pub const DEBUG: &str = "Debug";
pub const FINISH: &str = "Finish";
pub const NEXT_STEP: &str = "Your next step";
pub const START: &str = "Start";
pub const READ_POST: &str = "Read the post first.";
pub const CONTINUE: &str = "Continue";
pub const OPEN: &str = "Open";
pub const PATH_DONE: &str = "You have finished this path";
pub const SO_FAR: &str = "So far, your code";
pub const MORE_ROADS: &str = "More roads";
pub const LIBRARY: &str = "The library";
pub const THEORY: &str = "Limits and guarantees";
pub const ACHIEVEMENTS: &str = "Achievements";
pub const SHEET_EMPTY: &str = "Each step that you finish adds its note here.";

pub fn chapter(number: usize) -> String {
    format!("{number} ")
}

/// Screen readers say this before the title of a step.
pub fn stop(number: usize, kind: &str) -> String {
    format!("Step {number}, {kind}: ")
}

pub fn position(number: usize, kind: &str, minutes: u16) -> String {
    format!("Step {number} · {kind} · {minutes} min")
}

/// Returns the rest of the sentence that begins with [`SO_FAR`].
pub fn abilities(all: &[&str]) -> String {
    match all {
        [first, second] => format!(" {first} and {second}."),
        [earlier @ .., last] if !earlier.is_empty() => format!(" {}, and {last}.", earlier.join(", ")),
        _ => format!(" {}.", all.concat()),
    }
}

pub fn steps(done: usize, total: usize) -> String {
    if done == 0 { pluralize(total, "step") } else { format!("{done} of {}", pluralize(total, "step")) }
}

pub fn library_size(tracks: usize, tasks: usize) -> String {
    format!("{}, {}", pluralize(tracks, "track"), pluralize(tasks, "task"))
}

pub fn track_count(solved: usize, total: usize) -> String {
    if solved == 0 { total.to_string() } else { format!("{solved} of {total}") }
}

/// Screen readers say this after [`track_count`].
pub const fn track_unit(solved: usize) -> &'static str {
    if solved == 0 { " tasks" } else { " tasks passed" }
}

pub fn challenges(count: usize) -> String {
    pluralize(count, "challenge")
}

pub fn puzzles(count: usize) -> String {
    pluralize(count, "puzzle")
}

pub fn demos(count: usize) -> String {
    pluralize(count, "demo")
}

pub fn projects(count: usize) -> String {
    pluralize(count, "project")
}

pub fn incidents(count: usize) -> String {
    pluralize(count, "incident")
}

pub fn bugs(count: usize) -> String {
    format!("{} to find", pluralize(count, "bug"))
}

pub const STEP_OF: &str = "This is a step of:";
pub const GO_ON_WITH: &str = "Go on with:";
