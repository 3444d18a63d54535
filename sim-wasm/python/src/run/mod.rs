//! Runs loaded programs in a simulation.
//!
//! - `node` makes a learner's program a process of the engine, and `director` makes a scenario its director.
//! - `prelude` has the Python half of both.
//! - `record` records the lines and values of a replay for the debugger.

mod arguments;
mod crypto_call;
pub mod director;
pub mod node;
pub mod node_program;
pub mod record;
