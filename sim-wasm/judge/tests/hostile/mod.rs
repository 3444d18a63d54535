//! Tests that hostile and broken code gets a helpful diagnostic, and never crashes or hangs the judge.

mod cases;
mod director;
mod limits;
mod node;
mod programs;
mod resources;
