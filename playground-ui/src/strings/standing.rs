//! The texts about passed tasks, open bugs, survived hunts and achievements.

use worker_api::failure::counted;

pub const PASSED: &str = "Passed";
pub const OPEN_BUG: &str = "Open bug";
pub const SURVIVED: &str = "Survived the hunt";
pub const OPEN_BUGS: &str = "Open bugs:";
pub const BUG_TITLE: &str = "A bug that was found earlier is still open.";
pub const BUG_ADVICE: &str =
    "It closes when your program passes a Run with no broken invariant, and survives any hunt that follows.";
pub const TESTED: &str = "The goal was:";
pub const SURVIVED_EARLIER: &str = "One of your programs survived the hunt.";
pub const PASSED_SCENARIOS: &str = "One of your programs passed all scenarios.";

pub fn survived(runs: u64, crashes: u64, cuts: u64) -> String {
    let runs = counted(runs, "run", "runs");
    let faults = [(crashes, "crash", "crashes"), (cuts, "cut in the network", "cuts in the network")];
    let happened = faults.into_iter().filter(|(count, ..)| *count > 0);
    let parts: Vec<_> = happened.map(|(count, one, several)| counted(count, one, several)).collect();
    let with = if parts.is_empty() { "" } else { " with " };
    format!("One of your programs survived {runs}{with}{}.", parts.join(" and "))
}

pub fn stage_of_bug(number: usize) -> String {
    format!("Go to stage {number}, where the bug begins")
}

pub fn goal(task: &str) -> String {
    format!("After “{task}”:")
}

pub fn earned(name: &str) -> String {
    format!("Achievement: {name}.")
}

pub fn waiting(name: &str, task: &str) -> String {
    format!("To earn “{name}”, pass “{task}” and let its hunt for rare bugs finish without a find.")
}
