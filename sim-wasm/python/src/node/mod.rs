//! Runs a node's Python program as an engine process.
//!
//! Each node has one interpreter from its start to its crash. The prelude, the task's given code, the learner's source
//! and a driver load as separate sources into one namespace. So every error names the right file and line.
//!
//! The driver starts up to 64 workers by default, so a handler that waits blocks only its own worker. After a handler that
//! didn't wait, the same worker takes the next job without a switch.
//!
//! An exception that a worker catches has lost its line numbers. So the node records all its inputs since its start, and
//! `io_log` the results of its disk and connection calls. For a new exception, `replay` repeats the node up to that
//! point without catching it. If the exception passed through a `try`, a second replay finds its path (`unwinding`).
//! After a `KeyError`, another one finds the keys of the dict (`lookups`).
//! A handler that keeps failing in the same way is replayed less and less often (`failures`).
//!
//! A limit on instructions stops a handler with an endless loop. The run then ends, and fails.
//! A replay that counts iterations and recursive calls finds the line.
//!
//! A node can be forked only natively, because the worker leaves out the interpreter's serializer to save download size.

mod failures;
mod host;
mod input_log;
mod io_log;
mod lookups;
mod process;
mod refusals;
mod replay;
mod rules;
mod runtime;
mod state;
mod unwinding;

pub use process::{ScriptNodes, ScriptProcess};
pub use rules::NodeRules;
pub use runtime::TOO_MANY_WAKEUPS;
