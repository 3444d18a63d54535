//! Services for the scenarios of tasks: servers that are slow or reject requests, and an open-loop load
//! generator.

mod auditor;
mod load_driver;
mod queue_server;
mod runner;
mod store;

use crate::Module;

pub const MODULES: &[Module] =
    &[auditor::MODULE, store::MODULE, queue_server::MODULE, load_driver::MODULE, runner::MODULE];
