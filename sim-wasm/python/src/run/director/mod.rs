//! Runs `scenarios.py` as the director of a simulation.
//!
//! A scenario is a function that runs from top to bottom, but the engine calls its director with one input at a time.
//! [`ScriptDirector`] joins the two by suspending the scenario at every `await`. For `await sleep(100)`, this
//! happens:
//!
//! 1. The interpreter calls the `host`, which asks the world for a wakeup in 100 ms. The `state` keeps the call under
//!    that wakeup's token.
//! 2. The call stays pending. When no other call can go on, the director returns to the engine.
//! 3. The engine handles the events of the next 100 ms, and then gives the director the token.
//! 4. The host queues a response for the call, and `script` resumes the interpreter with it.
//!
//! A client's request waits in the same way, for its response or its timeout. So no simulated time passes between two
//! waits, and no node runs while a scenario builds the cluster or evaluates a check.
//!
//! `functions` lists what a scenario may call. Unlike a process, the director changes the world directly: `cluster`
//! adds nodes, `clients` sends requests, and `faults` injects faults. `evidence` evaluates the checks. Their outcomes
//! collect in the `state`, and the judge reads them after the run.
//!
//! A scenario has one limit on instructions for its whole run. So a program that floods its network can't keep the
//! checks busy for ever.

mod calls;
mod clients;
mod cluster;
mod evidence;
mod exceptions;
mod exploring;
mod faults;
mod files;
mod functions;
mod host;
mod live;
mod picture;
mod script;
mod state;
mod triggers;

pub use calls::ScenarioCall;
pub use clients::requests::outcome_of;
pub use cluster::{ProgramProvider, ProvidedProgram};
pub use exploring::variation::TraceOracle;
pub use files::library_nodes::LibraryNodes;
pub use files::modules::locate_in_module;
pub use files::scenarios::{ScenarioDeclaration, ScenarioKind, Scenarios};
pub use picture::{PictureFunction, PictureProgram};
pub use script::ScriptDirector;
