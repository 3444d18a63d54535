//! Tests the Maelstrom checks against naive reference models, which follow only the definitions, and on
//! malformed evidence.

mod counters;
mod generator;
#[path = "../support/golden.rs"]
mod golden;
mod kafka;
mod kafka_reference;
mod malformed;
mod sets;
mod simple;
