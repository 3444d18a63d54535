//! The data that a scenario reads from its run, and the checks that judge this data.

pub mod checks;
pub mod messages;
pub mod queries;
pub mod unreadable;
pub mod views;
