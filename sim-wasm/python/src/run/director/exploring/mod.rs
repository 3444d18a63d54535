//! The director's part in hunts, and in searches over all orders of events.

pub mod hunts;
pub mod searches;
pub mod variation;
