//! The Python half of the debugger. It works on a replay, so it may be slow, but it must not change what happens.
//!
//! - `sites` makes the statements of functions report themselves to `tracer.py`, which passes the reports to the host.
//! - `recorder` turns the reports into steps, and `changes` and `show` describe their values.
//! - `condition` evaluates an expression on `copies` of the nodes' variables.
//!
//! One flag guards all reports, so a handler that isn't recorded pays little. A test compares the digests of recorded
//! and plain runs.

mod changes;
mod condition;
mod copies;
mod recorder;
mod show;
mod sites;

pub use condition::{ConditionError, NodeCondition};
pub use copies::{copy_lost_variables, copy_variables};
pub use recorder::{LineRecorder, RecordingScope};
pub use show::{fields, is_constant, show};
