//! The processes that a scenario plays: clients, actors and workloads.

pub mod actors;
pub mod loads;
pub mod requests;
pub mod sockets;
