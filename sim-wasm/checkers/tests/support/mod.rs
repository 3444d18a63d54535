//! Helpers that the tests of several families share.

pub mod comparison;
pub mod golden;
pub mod records;
pub mod verdict;
