//! What the engine's own tests share: scenarios made by chance, processes that fill them, and an
//! observer that knows the rules of a run but nothing of how the engine keeps them.

#![allow(dead_code, reason = "each test file uses a part of this")]

pub mod claims;
pub mod commands;
pub mod disk;
pub mod golden;
pub mod link_bounds;
pub mod mutations;
pub mod observer;
pub mod programs;
pub mod script;
pub mod trace_edit;

pub use scenes::{dice, plan, run};
