//! Parses Python, searches its syntax tree, and edits its text. Nothing here runs a program, or knows what `sim` offers.
//!
//! Start with `text`, which parses one file. `errors` explains a file that doesn't parse.

pub mod bindings;
mod depth;
pub mod edits;
pub mod errors;
pub mod index;
pub mod mutants;
pub mod outline;
#[cfg(test)]
pub mod public_members;
pub mod reachable;
pub mod scan;
pub mod text;
