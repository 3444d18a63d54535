//! The command-line tool behind `./dev`: it verifies tasks, runs programs, packs the course for the page, and
//! checks the style.
//!
//! [`verify`] defines when a task is valid, [`report`] formats the result of a run, and [`tidy`] checks the
//! style rules.
//!
//! Architecture Invariant: only `judge` runs programs, so a task behaves the same here and on the page. Wall
//! time is reported but never decides a result.

pub mod arguments;
pub mod digests;
pub mod random_sessions;
pub mod tidy;
