//! Random records for the tests of checks that judge by records.

use crate::common::Dice;
use checkers::{Location, Record};
use trace::{Time, Value};

/// The next record of a run: a moment later, or at the same time.
pub fn next_record(records: &[Record], process: &str, value: Value, rng: &mut Dice) -> Record {
    let last = records.last().map_or(Time::ZERO, |record| record.at);
    let location = Location(u32::try_from(records.len() + 1).unwrap());
    Record { location, at: last + Time::from_ms(rng.below(4)), node: process.to_owned(), value }
}
