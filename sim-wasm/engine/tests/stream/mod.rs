//! Shared code for the stream tests: fixtures for delivering segments by hand, a fuzzer, and a reference
//! model that checks the fuzzer's log.

#![allow(dead_code, reason = "each test file uses a part of this")]

pub mod fixtures;
pub mod fuzzer;
pub mod log;
pub mod model;
