//! Shared code for the stream tests: fixtures for delivering segments by hand, a fuzzer, and a reference
//! model that checks the fuzzer's log.

pub mod fixtures;
pub mod fuzzer;
pub mod log;
pub mod model;
