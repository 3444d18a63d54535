//! Decides what a run or a history counts as, beyond the outcomes of its own checks.

pub mod flood;
pub mod history;
pub mod outcomes;
pub mod refusal;
pub mod uncaught;
