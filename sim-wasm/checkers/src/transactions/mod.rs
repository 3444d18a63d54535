//! Whether transactions are isolated: dependencies between them, and the cycles that must not be.

mod anomalies;
mod checker;
pub mod component;
mod cycle_kinds;
pub mod cycles;
mod declared_versions;
pub mod graph;
mod list_append;
mod list_orders;
pub mod models;
mod parse;
mod rw_register;
mod versions;

use crate::check::{Check, Family};

/// The family.
pub const FAMILY: Family = Family { name: "Transactions", description: "", checks: CHECKS };

/// The checks of this family.
pub const CHECKS: &[Check] = &[LIST_APPEND, RW_REGISTER];

/// Lists.
pub(crate) const LIST_APPEND: Check = list_append::CHECK;

/// Registers.
pub(crate) const RW_REGISTER: Check = rw_register::CHECK;

pub(crate) use checker::{BUDGET, MODELS};
