//! Checks transaction isolation: builds the dependency graph of a history and searches it for forbidden
//! cycles.

mod anomalies;
mod anomaly_names;
mod bank;
mod checker;
pub mod component;
mod cycle_kinds;
pub mod cycles;
mod declared_versions;
pub mod graph;
mod implied_orders;
mod list_append;
mod list_orders;
mod long_fork;
pub mod models;
mod parse;
mod register_analysis;
mod requirements;
mod rw_register;
mod version_constraints;
mod versions;

use crate::check::{Check, Family};

pub const FAMILY: Family = Family { name: "Transactions", description: "", checks: CHECKS };

pub const CHECKS: &[Check] = &[LIST_APPEND, RW_REGISTER, bank::CHECK, long_fork::CHECK];

pub(crate) const LIST_APPEND: Check = list_append::CHECK;

pub(crate) const RW_REGISTER: Check = rw_register::CHECK;

pub(crate) use requirements::{BUDGET, MODELS};
