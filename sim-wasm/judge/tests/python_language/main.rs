//! Tests that ordinary Python works in every kind of program.

#[path = "../common/mod.rs"]
mod common;
mod simulation;
mod snippets;
