//! Tests that ordinary Python works in every kind of program.

mod simulation;
mod snippets;
