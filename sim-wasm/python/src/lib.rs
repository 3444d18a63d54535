//! Runs Python in a simulation: a learner's program as an engine process, and `scenarios.py` as the director
//! of a run. Both use the `monty` interpreter, which can access only what its host provides.
//!
//! - `program` combines the files of a node's program.
//! - `own_files` lets a learner's files import each other.
//! - `source` parses and rewrites a file before it runs.
//! - `polyfill` supplies parts of Python that the interpreter lacks.
//! - `debug` records the lines that a replay runs.
//! - `invariants` checks a learner's invariants on the copies that `mirror` keeps.
//! - `interpreter` suspends and resumes an interpreter.
//! - `node` and `director` are the hosts for the two kinds of programs.
//!
//! Architecture Invariant: no other crate uses the interpreter or its parser. A run never depends on
//! addresses, the interpreter's own hashes, or the platform's floats.

mod api;
mod arguments;
mod bindings;
mod code_statements;
mod crypto_call;
mod debug;
mod depth;
mod director;
mod error;
mod explain;
mod given_code;
mod hidden_state;
mod host;
mod imports;
mod interpreter;
mod invariants;
mod mirror;
mod mutants;
mod node;
mod outline;
mod own_files;
mod polyfill;
#[cfg(test)]
mod prelude;
mod program;
mod resource_limits;
mod rewrite;
mod scan;
mod snapshot;
mod source;
mod values;
mod withheld;

pub use api::{ApiEntry, ApiPage, DIRECTOR_PAGE, Export, FAULT_SCHEDULE, NODE, NODE_PAGE, reference};
pub use code_statements::{CodeStatement, code_statements};
pub use debug::{ConditionError, FlowRecorder, LineRecorder, NodeCondition, RecordingScope, RunFlow};
pub use director::{
    LibraryNodes, PictureFunction, PictureProgram, ProgramProvider, ProvidedProgram, ScenarioDeclaration,
    ScenarioKind, Scenarios, ScriptDirector, TraceOracle, outcome_of,
};
pub use explain::is_missing_feature;
pub use invariants::Invariants;
pub use mutants::{Mutant, mutants};
pub use node::{NodeRules, ScriptNodes, ScriptProcess};
pub use own_files::{join_imported_files, without_invariants};
pub use program::NodeProgram;
pub use resource_limits::{allow_other_memory, with_instruction_percent};
pub use snapshot::is_constant;
pub use source::{PythonScript, function_names};
