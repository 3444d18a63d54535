//! The texts about passed tasks, open bugs, survived hunts and achievements.

pub const PASSED: &str = "Passed";
pub const OPEN_BUG: &str = "Open bug";
pub const SURVIVED: &str = "Survived the hunt";
pub const OPEN_BUGS: &str = "Open bugs:";
pub const BUG_TITLE: &str = "A hunt has found a bug, which is still open.";
pub const BUG_ADVICE: &str = "Run repeats the failing run. The bug closes when your program survives a hunt.";
pub const EARNED: &str = "Achievement earned.";

pub fn goal(task: &str) -> String {
    format!("After “{task}”:")
}

pub fn waiting(task: &str) -> String {
    format!("You earn the achievement of “{task}” when your program survives its hunt.")
}
