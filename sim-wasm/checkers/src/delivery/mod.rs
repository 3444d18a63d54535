//! Checks of delivery guarantees: exactly once, FIFO, causal and total order, and convergence of replicas.

mod convergence;
mod facts;
mod once;
mod order;
mod strong_eventual;
mod total_order;

use crate::check::{Check, Family};

pub const FAMILY: Family = Family { name: "Delivery and effects", description: "", checks: CHECKS };

pub const CHECKS: &[Check] = &[
    once::EXACTLY_ONCE,
    once::AT_MOST_ONCE,
    once::AT_LEAST_ONCE,
    order::FIFO_DELIVERY,
    order::CAUSAL_DELIVERY,
    total_order::CHECK,
    convergence::CHECK,
    strong_eventual::CHECK,
];
