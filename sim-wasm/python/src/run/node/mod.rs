//! Runs a node's Python program as an engine process.
//!
//! Each node has one interpreter from its start to its crash. The prelude, the task's given code, the learner's source
//! and a driver load as separate sources into one namespace. So every error names the right file and line.
//!
//! The driver starts up to 64 workers by default, so a handler that waits blocks only its own worker. After a handler that
//! didn't wait, the same worker takes the next job without a switch.
//!
//! A worker catches the exception of a handler, and `failures` explains it with its traceback. A limit on instructions stops
//! a handler with an endless loop. The run then ends, and fails. `watcher` sees each statement and each exception of a step.
//!
//! A node can be forked only natively, because the worker leaves out the interpreter's serializer to save download size.

mod failures;
mod host;
mod lost_calls;
pub mod peeked;
mod process;
mod refusals;
mod rules;
mod runtime;
mod state;
mod watcher;

pub use process::{ScriptNodes, ScriptProcess};
pub use rules::NodeRules;
