//! Native results for the browser tests to compare with.

pub mod random_sessions;
pub mod solutions;
