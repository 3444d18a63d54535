//! Programs in other languages than Python. A WASI `module` runs in the simulation. Any other executable runs as child processes:
//! `child` controls one, `real_time` makes them nodes, and `gaps` knows what a scenario can't do to them.
//!
//! A run with child processes is the only kind of run that a seed doesn't decide.

mod child;
pub mod cpython;
mod gaps;
mod module;
mod real_time;

pub use child::ChildCommand;
pub use gaps::{MissedParts, RealTimeGap};
pub use module::{module_bytes, read_module};
pub use real_time::run_children;

/// Runs in real time would delay each other's messages.
pub const RUNS_AT_ONCE: usize = 1;
pub const REAL_TIME: &str =
    "This program runs in real time, so the run can't be replayed. A WASI module's run can.";
pub const NO_ARGUMENTS: &str =
    "A simulated Python file gets no arguments. Leave them out, or add --real-time.";

/// Fails for a task.
pub fn expect_project(task: &tracks::Task) -> Result<(), String> {
    let reason = "Only projects take other languages, because a task calls your Python functions.";
    task.project.as_ref().map(|_| ()).ok_or_else(|| format!("{} isn't a project. {reason}", task.id))
}

/// Fails if the system refused to start the program, because such a run has tested nothing.
pub fn expect_started(report: &trace::ScenarioReport) -> Result<(), String> {
    match report.fatal_error().filter(|error| error.advice.as_deref() == Some(child::START_ADVICE)) {
        Some(error) => Err(format!("{}. {}", error.message, child::START_ADVICE)),
        None => Ok(()),
    }
}
