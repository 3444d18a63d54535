//! The checks of Maelstrom's workloads beside twins that are written from the definitions alone and are deliberately
//! dumb, and beside evidence that makes no sense.

#[path = "../common/mod.rs"]
mod common;
mod counters;
mod generator;
mod kafka;
mod kafka_reference;
mod malformed;
mod sets;
mod simple;
