//! `scenarios.py`: the author's Python as the director of a run.
//!
//! Read `powers` for the table of what a scenario may call, `given` for how arguments are read, `host` for
//! what comes in and goes out, `script` for how it is suspended and resumed.

mod arguments;
mod calls;
mod cluster;
mod fault_history;
mod fault_schedule;
mod faults;
mod files;
mod host;
mod judging;
mod loads;
mod machines;
mod messages;
mod names;
mod network;
mod powers;
mod provided;
mod reading;
mod scenarios;
mod script;
mod sockets;
mod state;
mod triggers;
mod watching;

pub use cluster::{ProgramProvider, ProvidedProgram};
pub use judging::render_checks;
pub use loads::render_workloads;
pub use names::LIBRARY;
pub use provided::ProvidedNodes;
pub use scenarios::{Declared, Scenarios};
pub use script::ScriptDirector;
pub use state::Verdict;
