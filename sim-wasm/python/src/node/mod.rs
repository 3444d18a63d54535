//! Runs a node's Python program as an engine process.

mod arguments;
mod host;
mod input_log;
mod io_log;
mod process;
mod replay;
mod rules;
mod runtime;
mod state;

pub use arguments::CONNECTION_ERROR;
pub use process::{ScriptNodes, ScriptProcess};
pub use rules::NodeRules;
pub use runtime::TOO_MANY_WAKEUPS;
