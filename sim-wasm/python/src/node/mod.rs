//! A node's program: a [`Script`] as an engine process.

mod arguments;
mod core;
mod host;
mod input_log;
mod outcomes;
mod process;
mod replay;
mod rules;
mod state;

pub use arguments::CONNECTION_ERROR;
pub use core::TIME_STANDS_STILL;
pub use process::{ScriptNodes, ScriptProcess};
pub use rules::Rules;
