//! Runs `scenarios.py` as the director of a simulation.
//!
//! `functions` lists what a scenario may call, `host` dispatches calls and engine inputs, and `script`
//! suspends and resumes the scenario.
//!
//! Scenarios and fault schedules have no replay, so an exception that passed through a `try` is marked at that block.
//!
//! A scenario has one limit on instructions for its whole run. So a program that floods its
//! network can't keep the checks busy for ever.

mod actors;
mod checks;
mod clients;
mod cluster;
mod connections;
mod fault_history;
mod fault_schedule;
mod faults;
mod files;
mod functions;
mod hardware;
mod host;
mod hunts;
mod library_nodes;
mod live;
mod loads;
mod mangling;
mod messages;
mod network;
mod omissions;
mod picture;
mod queries;
mod scenarios;
mod script;
mod searches;
mod sockets;
mod state;
mod triggers;
mod unreadable;
mod variation;
mod views;

pub use clients::outcome_of;
pub use cluster::{ProgramProvider, ProvidedProgram};
#[cfg(test)]
pub use fault_schedule::FORBIDDEN as FORBIDDEN_IN_SCHEDULE;
pub use library_nodes::LibraryNodes;
pub use mangling::{LIBRARY_PREFIX, demangle};
pub use picture::names::reachable_words;
pub use picture::{PictureFunction, PictureProgram};
pub use scenarios::{ScenarioDeclaration, ScenarioKind, Scenarios};
pub use script::ScriptDirector;
pub use variation::TraceOracle;
