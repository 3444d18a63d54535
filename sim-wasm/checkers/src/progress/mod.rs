//! Checks of temporal properties: invariants, liveness, and whether enough happened in a run.
//!
//! [`views`] extracts the state of nodes over time, [`condition`] parses conditions, and [`timeline`]
//! evaluates them. The delivery checks use these modules too.

mod always;
pub(crate) mod condition;
mod eventually;
mod happened;
mod leads_to;
pub(crate) mod timeline;
pub(crate) mod views;
mod waiting;

use crate::check::{Check, Family};

pub const FAMILY: Family = Family { name: "Progress", description: "", checks: CHECKS };

pub const CHECKS: &[Check] = &[
    always::ALWAYS,
    always::SOMETIMES,
    eventually::CHECK,
    leads_to::CHECK,
    happened::CHECK,
    waiting::PROGRESS,
    waiting::BOUNDED_WAIT,
];
