//! Tests the scenario API one function at a time. Most tests run the program in `node.py`.

mod actors;
mod background;
mod checks;
mod cluster;
mod forks;
mod hunts;
mod imports;
mod machines;
mod maelstrom;
mod network;
mod nodes;
mod planned_faults;
mod processes;
mod streams;
pub mod support;
mod transfers;
mod triggers;
mod unreadable;
mod workloads;
