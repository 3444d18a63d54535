//! The entry point of the simulator: runs a submission in one scenario of a task with one seed, and returns a
//! report. The command-line tool and the browser's worker both call it, so a task behaves the same in both.
//!
//! The rest helps to find and understand a failure: `hunt` tries many seeds, `orders` tries all orders of
//! events, `shrink` makes a failing run small, `story` tells it, and `replay` shows its lines and their causes.
//!
//! Architecture Invariant: judging never fails. Any input from a learner or an author results in a report or
//! a diagnostic, so a panic is a bug in Netsplit. This crate renders nothing and measures no time.

mod evidence;
mod hunt;
mod live_verdict;
mod orders;
mod planned_run;
mod programs;
mod recorded_run;
mod replay;
mod run;
mod series;
mod shrink;
mod story;
mod trial;
mod verdict;

pub use hunt::{Hunter, SeedRunner, repeat_finds};
pub use live_verdict::judge_load;
pub use orders::{next_moves, search_orders, suggest_move};
pub use programs::external::{ExternalProgram, find_program, register_program};
pub use programs::list::{list, list_all, list_hunts, list_searches};
pub use programs::live_programs::live_simulator;
pub use programs::mixing::can_mix;
pub use programs::prepared::MAELSTROM_RETAINED_BYTES_MAX;
pub use recorded_run::{RecordedRun, RunWithRecord, record, replay};
pub use replay::debug::{debug, debugged_report};
pub use replay::inspector::{NodeVariables, inspect};
pub use replay::pictures::{PictureOptions, RunPictures, pictures};
pub use replay::views::badges;
pub use replay::why::{WhySession, recorded_events};
pub use run::{PacedRun, run, run_for_verdict, run_paced, run_plan};
pub use series::{NextRun, RunSeries};
pub use shrink::shrink;
pub use story::{ClueMark, ComparedEdit, ExplainedFailure, compare, explain, marks_of_clues};
pub use verdict::history::check_histories;

/// The name of the check that every scenario has. It passes if enough happened in the run to test the
/// program.
pub const ACTIVITY: &str = "activity";
