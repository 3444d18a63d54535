//! Shared test code: a director that runs one load, test nodes, and Maelstrom's calculation of stable
//! latencies.

#![allow(dead_code, reason = "each test file uses a part of this")]

pub mod broker;
pub mod cluster;
pub mod flood;
pub mod plans;
pub mod receiver;
pub mod set_full;
pub mod stub;
