//! Shared code for the engine's tests: scripted scenarios, test programs, a disk model, and an observer that
//! checks the invariants of traces.

pub mod claims;
pub mod commands;
pub mod disk;
pub mod golden;
pub mod link_bounds;
pub mod mutations;
pub mod observer;
pub mod programs;
pub mod script;
pub mod trace_edit;

pub use scenes::{plan, run};
