//! The `netsplit` program.

pub mod failures;
pub mod files;
pub mod judging;
pub mod mutate;
pub mod new;
pub mod release1;
pub mod report;
pub mod run;
pub mod stopwatch;
pub mod table;
pub mod verify;
