//! The entry point of the simulator: runs a submission in one scenario of a task with one seed, and returns a
//! report. The command-line tool and the browser's worker both call it, so a task behaves the same in both.
//!
//! The rest helps to find and understand a failure: `hunt` tries many seeds, `orders` tries all orders of
//! events, `shrink` makes a failing run small, `story` tells it, `debug` shows its lines, and `why` their causes.
//!
//! Architecture Invariant: judging never fails. Any input from a learner or an author results in a report or
//! a diagnostic, so a panic is a bug in Netsplit. This crate renders nothing and measures no time.

mod badges;
mod crash_note;
mod debug;
mod disk_crashes;
mod external;
mod flood;
mod history;
mod hunt;
mod inspector;
mod list;
mod live_programs;
mod live_verdict;
mod mixing;
mod orders;
mod outcomes;
mod parsing;
mod pictures;
mod planned_run;
mod prepared;
mod programs;
mod recording;
mod refusal;
mod repetition;
mod run;
mod series;
mod shrink;
mod stale;
mod story;
mod trial;
mod uncaught;
mod why;

pub use badges::badges;
pub use debug::{debug, debugged_report};
pub use external::{ExternalProgram, find_program, register_program};
pub use history::check_histories;
pub use hunt::{Hunter, SeedRunner, repeat_finds};
pub use inspector::{NodeVariables, inspect};
pub use list::{list, list_all, list_hunts, list_searches};
pub use live_programs::live_simulator;
pub use live_verdict::judge_load;
pub use mixing::can_mix;
pub use orders::{next_moves, search_orders, suggest_move};
pub use pictures::{PictureOptions, RunPictures, pictures};
pub use prepared::{MAELSTROM_RETAINED_BYTES_MAX, MAELSTROM_TASK};
pub use recording::{RecordedRun, record, replay};
pub use run::{run, run_for_verdict, run_paced, run_plan};
pub use series::RunSeries;
pub use shrink::shrink;
pub use story::{ClueMark, compare, explain, marks_of_clues};
pub use why::{WhySession, recorded_events};

/// The name of the check that every scenario has. It passes if enough happened in the run to test the
/// program.
pub const ACTIVITY: &str = "activity";
