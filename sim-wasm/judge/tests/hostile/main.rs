//! Tests that hostile and broken code gets a helpful diagnostic, and never crashes or hangs the judge.
//!
//! These tests have their own binary, because the interpreter's memory limit counts the whole process.

#![cfg(test)]

mod cases;
#[path = "../common/mod.rs"]
#[expect(dead_code, reason = "the other binary uses the rest")]
mod common;
mod director;
mod node;
mod programs;
mod resources;
#[path = "../director_api/support.rs"]
#[expect(dead_code, reason = "the other binary uses the rest")]
mod support;
