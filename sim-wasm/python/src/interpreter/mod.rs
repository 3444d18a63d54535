//! Wraps the `monty` interpreter, and converts its values and exceptions into ours.
//!
//! Start with `session`, which suspends and resumes one interpreter. `host` answers its calls, and `snapshot` copies its values.

pub mod error;
pub mod host;
pub mod resource_limits;
pub mod session;
pub mod snapshot;
pub mod values;
