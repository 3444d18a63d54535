//! The texts of lectures.

use trace::capitalize;
use tracks::lecture::{LectureWarning, StepRange};

pub const TITLE: &str = "Lectures";
pub const LEAD: &str = "A lecture presents demos, puzzles and challenges in turn, with slides of text between them. Page Down leads through all of it.";
pub const UNTITLED: &str = "A lecture";
pub const SLIDE: &str = "Slide";
pub const OPEN: &str = "Open a lecture's file";
pub const OPEN_OTHER: &str = "Open another file";
pub const MANUAL: &str = "How to write your own";
pub const FAILED: &str = "Couldn't load this lecture.";
pub const REFUSED: &str = "This lecture can't be given.";
pub const UNREADABLE: &str = "The file couldn't be read. Choose it again.";
pub const TOO_LONG: &str =
    "The file is too long for an address. Divide it, or put it into a course of your own.";
pub const OUTLINE_LEAD: &str =
    "Page Down and Page Up lead through the whole lecture, and Escape returns to this list.";
pub const WARNINGS: &str = "You can give this lecture, but look at these lines of its file first.";
pub const RESUME: &str = "Go on presenting";
pub const HANDOUT: &str = "Handout";
pub const OUTLINE: &str = "Outline";
pub const PRINT: &str = "Print";
pub const PLAYING: &str = "Playing every step for its picture…";
pub const RUN: &str = "run of a task";
pub const PUZZLE: &str = "puzzle";
pub const CHALLENGE: &str = "challenge";

pub fn place(number: usize, count: usize) -> String {
    format!("{number} / {count}")
}

pub fn demo(steps: Option<StepRange>) -> String {
    match steps {
        Some(StepRange { first, last }) if first == last => format!("demo, step {first}"),
        Some(StepRange { first, last }) => format!("demo, steps {first} to {last}"),
        None => "demo".to_owned(),
    }
}

pub fn no_lecture(slug: &str) -> String {
    format!("this site has no lecture called {slug}")
}

pub fn line(number: u32) -> String {
    format!("Line {number}")
}

pub fn warning(LectureWarning { message, fix, .. }: &LectureWarning) -> String {
    format!("{}. {}.", capitalize(message), capitalize(fix))
}

pub fn more_warnings(count: usize) -> String {
    format!("{count} more")
}

pub fn stopped(title: &str) -> String {
    format!("The simulator stopped in \"{title}\".")
}
