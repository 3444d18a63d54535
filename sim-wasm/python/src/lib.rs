//! Runs Python in a simulation: a learner's program as an engine process, and `scenarios.py` as the director
//! of a run. Both use the `monty` interpreter, which can access only what its host provides.
//!
//! Each folder uses only those below it in this list, and `tests/module_layers.rs` checks that.
//!
//! | folder | job |
//! | --- | --- |
//! | `inspect` | looks inside a program: invariants, conditions and **Why?** |
//! | `run` | runs nodes and scenarios, and records their replays |
//! | `explain` | turns an exception into a message with its lines and advice |
//! | `load` | turns source files into the text that the interpreter runs |
//! | `interpreter` | wraps `monty`, with its values, exceptions and limits |
//! | `api` | describes every name of `sim`, for imports, the manual and the editor |
//! | `syntax` | parses, searches and edits source text |
//!
//! Architecture Invariant: no other crate uses the interpreter. A run never depends on
//! addresses, the interpreter's own hashes, or the platform's floats.

mod api;
mod explain;
mod inspect;
mod interpreter;
mod load;
mod run;
mod syntax;

pub use api::{
    ApiEntry, ApiPage, DIRECTOR_PAGE, Export, FAULT_SCHEDULE, INVARIANTS, NODE, NODE_PAGE, reference,
};
pub use explain::is_missing_feature;
pub use inspect::condition::{ConditionError, NodeCondition};
pub use inspect::invariants::Invariants;
pub use inspect::library_check::check_library_module;
pub use interpreter::resource_limits::{allow_other_memory, with_instruction_percent};
pub use interpreter::snapshot::is_constant;
pub use load::code_statements::{CodeStatement, code_statements};
pub use load::own_files::{join_imported_files, without_invariants};
pub use load::program::ProgramCode;
pub use load::script::PythonScript;
pub use run::director::{
    LibraryNodes, PictureFunction, PictureProgram, ProgramProvider, ProvidedProgram, ScenarioCall,
    ScenarioDeclaration, ScenarioKind, Scenarios, ScriptDirector, TraceOracle, outcome_of,
};
pub use run::node::{NodeRules, ScriptNodes, ScriptProcess};
pub use run::node_program::NodeProgram;
pub use run::record::{FlowRecorder, LineRecorder, RecordedHandlers, RecorderScope, RunFlow};
pub use syntax::mutants::{Mutant, mutants};
pub use syntax::text::function_names;
