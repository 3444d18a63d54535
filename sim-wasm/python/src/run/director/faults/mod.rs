//! The faults that a scenario or a learner's fault schedule can inject, and their history.

pub mod connections;
pub mod hardware;
pub mod history;
pub mod network;
pub mod omissions;
pub mod processes;
pub mod schedule;
