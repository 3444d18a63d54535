//! Runs a node's Python program as an engine process.

mod failures;
mod host;
mod input_log;
mod io_log;
mod process;
mod replay;
mod rules;
mod runtime;
mod state;
mod unwinding;

pub use process::{ScriptNodes, ScriptProcess};
pub use rules::NodeRules;
pub use runtime::TOO_MANY_WAKEUPS;
