//! Generates records with random timestamps.

use checkers::{Location, Record};
use rand::Rng;
use rand::rngs::SmallRng;
use trace::{Time, Value};

/// Returns a record that is 0 to 3 ms later than the last one.
pub fn next_record(records: &[Record], process: &str, value: Value, rng: &mut SmallRng) -> Record {
    let last = records.last().map_or(Time::ZERO, |record| record.at);
    let location = Location(u32::try_from(records.len() + 1).unwrap());
    Record { location, at: last + Time::from_ms(rng.gen_range(0..4)), node: process.to_owned(), value }
}
