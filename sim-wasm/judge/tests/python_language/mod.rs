//! Tests that ordinary Python works in every kind of program.

mod hashes;
mod library;
mod limits;
mod simulation;
mod snippets;
