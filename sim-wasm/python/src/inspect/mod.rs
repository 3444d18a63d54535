//! Answers questions about running and recorded programs. Nothing here changes a run.
//!
//! - `mirror` keeps copies of the nodes' variables. `invariants` and the debugger's `condition` run on these copies.
//! - `why` follows a recorded value back to its origin.

pub mod condition;
pub mod invariants;
mod mirror;
mod why;
