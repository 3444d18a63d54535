//! Checks linearizability and sequential consistency: whether one total order of all operations explains
//! every response.
//!
//! `models` encodes operations as compact calls on an object, and `subhistory` splits the history into
//! independent parts. `search` looks for a valid order under the real-time or per-process constraint of
//! `frontier`. `explain` describes the result, and `witness` picks the operations that show a failure.

mod checker;
pub mod distinct;
mod explain;
mod fast_path;
mod frontier;
mod linearizable;
mod memo;
mod models;
mod search;
mod sequential;
mod subhistory;
mod witness;

use crate::check::{Check, Family};

pub const FAMILY: Family = Family {
    name: "Linearizability and sequential consistency",
    description: include_str!("family.md"),
    checks: CHECKS,
};

pub const CHECKS: &[Check] = &[LINEARIZABLE, sequential::CHECK];

/// Other families run this check on parts of a history.
pub(crate) const LINEARIZABLE: Check = linearizable::CHECK;
