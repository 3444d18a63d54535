//! Turns source files into the text that the interpreter runs. No edit moves a line.
//!
//! - `program` combines the files of a node, and `script` prepares one of them.
//! - `own_files` lets a learner's files import each other, and `imports` resolves the imports from `sim` and `lib`.
//! - `polyfill` supplies the parts of Python that the interpreter lacks.
//! - `differences` and `warnings` find the lines that get a note before they run, and `missing_awaits` those that get one when they run.

pub mod code_statements;
mod differences;
mod given_code;
mod hidden_state;
pub mod imports;
pub mod missing_awaits;
pub mod own_files;
pub mod polyfill;
pub mod program;
pub mod script;
mod warnings;
mod withheld;
