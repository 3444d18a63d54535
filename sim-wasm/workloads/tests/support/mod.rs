//! Shared test code: a director that runs one load, test nodes, and Maelstrom's calculation of stable
//! latencies.

pub mod broker;
pub mod cluster;
pub mod flood;
pub mod plans;
pub mod receiver;
pub mod set_full;
pub mod stub;
