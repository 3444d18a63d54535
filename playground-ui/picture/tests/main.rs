//! The integration tests of this crate.

#![cfg(test)]

mod data;
mod frames;
