//! Python for Netsplit: a learner's source becomes an engine process, an author's `scenarios.py` a
//! director of the run. Everything here drives the `monty` interpreter, which has no access to
//! anything but what it is given.
//!
//! Read [`program`] for how the files of a node's program fit together, [`source`] for what is done to a text before it
//! runs, [`interpreter`] for how an interpreter is
//! suspended and resumed, `node` and `director` for the two kinds of programs.
//!
//! Architecture Invariant: no other crate names the interpreter or its parser. Nothing of a run
//! depends on addresses, hashes of bytes, or the platform's floats.

mod api;
mod depth;
mod director;
mod explain;
mod imports;
mod interpreter;
mod mutants;
mod node;
mod outline;
mod program;
mod resource_limits;
mod rewrite;
mod source;
mod values;

pub use api::reference;
pub use director::{
    LibraryNodes, ProgramProvider, ProvidedProgram, ScenarioDeclaration, ScenarioVerdict, Scenarios,
    ScriptDirector,
};
pub use interpreter::set_parallel_runs;
pub use mutants::{Mutant, mutants};
pub use node::{NodeRules, ScriptNodes, ScriptProcess};
pub use program::NodeProgram;
pub use resource_limits::{ExceededLimit, with_time_factor};
pub use source::{PythonScript, function_names};
