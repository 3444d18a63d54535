//! The program `netsplit`: the course, its site and the simulator, for learners, teachers and authors of tasks.
//!
//! [`cli`] lists the commands. Each has a module with its options and a function `command`, which returns whether
//! its checks passed, or a message if it couldn't run. What several commands need lies in modules below them, and
//! `tests/module_layers.rs` has their order.
//!
//! Architecture Invariant: only `judge` runs programs, so a task behaves the same here and on the page. Wall
//! time is reported but never decides a result, except for a program that runs as child processes, and the
//! timeout of `grade`.

mod built_in;
mod check;
pub mod cli;
pub mod course;
pub mod draw;
mod drawn_run;
mod driver;
pub mod external;
pub mod files;
mod grade;
pub mod hunt;
mod init;
mod invariant;
pub mod judging;
mod list;
pub mod live_run;
mod load_errors;
mod local_program;
pub mod maelstrom;
pub mod mutate;
pub mod new;
mod operation_chart;
mod passed_run;
pub mod playthrough;
pub mod program_paths;
pub mod release_0_1;
pub mod report;
pub mod run;
pub mod shard;
mod site;
pub mod stopwatch;
pub mod table;
pub mod terminal;
pub mod text_warnings;
pub mod verify;
