//! Tests the delivery checks against naive reference models, and on malformed and mutated evidence.

mod convergence;
mod malformed;
mod messages;

use checkers::{Evidence, Record};
use trace::Value;

fn int(number: u64) -> Value {
    Value::Int(number as i64)
}

fn evidence(records: Vec<Record>) -> Evidence {
    Evidence { records, ..Evidence::default() }
}
