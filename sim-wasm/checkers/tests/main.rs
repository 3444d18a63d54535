//! Tests the checks, one family per folder.

#![cfg(test)]

mod delivery;
mod distinct;
mod formats;
mod golden;
mod linear;
mod maelstrom;
mod numbers;
mod progress;
mod protocols;
mod sessions;
mod support;
mod transactions;
