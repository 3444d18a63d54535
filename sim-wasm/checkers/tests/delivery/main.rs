//! Tests the delivery checks against naive reference models, and on malformed and mutated evidence.

#[path = "../support/comparison.rs"]
mod comparison;
mod convergence;
#[path = "../support/golden.rs"]
mod golden;
mod malformed;
mod messages;
#[path = "../support/records.rs"]
mod records;
#[path = "../support/verdict.rs"]
mod verdict;

use checkers::{Evidence, Record};
use trace::Value;

fn int(number: u64) -> Value {
    Value::Int(number as i64)
}

fn evidence(records: Vec<Record>) -> Evidence {
    Evidence { records, ..Evidence::default() }
}
