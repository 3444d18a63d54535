//! Metrics of a run, each a pure function of its trace. The settings `at_most` and `at_least` turn a metric
//! into a check. An undefined metric, such as a latency without responses, is `Unknown`.

mod calls;
mod cost;
mod fairness;
mod hits;
mod latency;
mod load;
mod measure;
mod movement;
mod staleness;
mod traffic;

use crate::check::{Check, Family};

pub const FAMILY: Family = Family { name: "Numbers", description: "", checks: CHECKS };

pub const CHECKS: &[Check] = &[
    calls::AVAILABILITY,
    latency::LATENCY,
    calls::THROUGHPUT,
    calls::DURATION,
    traffic::MESSAGES_PER_OPERATION,
    traffic::BYTES_PER_OPERATION,
    load::LOAD_BALANCE,
    fairness::FAIRNESS,
    staleness::STALENESS,
    movement::MOVEMENT,
    hits::HIT_RATE,
    cost::COST,
];
