//! Tests that no check panics on golden histories with dropped, duplicated, swapped or corrupted records.

use crate::support::golden::golden_texts;
use checkers::formats::netsplit;
use checkers::{Evidence, Record};
use rand::rngs::SmallRng;
use rand::seq::SliceRandom;
use rand::{Rng, SeedableRng};
use testing::cases;
use trace::Value;

/// The minimum total number of mutated histories.
const ROUNDS: usize = 20_000;

const EDGE_VALUES: [&str; 14] = [
    "null",
    "true",
    "-1",
    "0",
    "9223372036854775807",
    "-9223372036854775808",
    "1e18",
    "0.5",
    "\"\"",
    "\"leader\"",
    "[]",
    "[null, [1, 2]]",
    "{}",
    "{\"term\": 9223372036854775807}",
];

fn golden_records(check: &str) -> Vec<Vec<Record>> {
    golden_texts(&[check]).iter().map(|text| netsplit::read(text).unwrap().records).collect()
}

/// Replaces `value`, or a random value nested in it, with an edge case.
fn replace(rng: &mut SmallRng, value: &mut Value) {
    let part = match value {
        Value::List(items) if rng.gen_ratio(3, 4) => items.choose_mut(rng),
        Value::Map(pairs) if rng.gen_ratio(7, 8) => pairs.choose_mut(rng).map(|(_, value)| value),
        _ => None,
    };
    match part {
        Some(part) => replace(rng, part),
        None => *value = Value::from_json(EDGE_VALUES.choose(rng).unwrap()).unwrap(),
    }
}

fn mutate(rng: &mut SmallRng, records: &mut Vec<Record>) {
    let index = rng.gen_range(0..records.len());
    match rng.gen_range(0..5) {
        0 => drop(records.remove(index)),
        1 => records.push(records[index].clone()),
        2 => {
            let other = rng.gen_range(0..records.len());
            records.swap(index, other);
        }
        _ => replace(rng, &mut records[index].value),
    }
}

#[test]
fn checks_never_panic_on_mutated_records() {
    let mut rng = SmallRng::seed_from_u64(1);
    for check in checkers::protocols::CHECKS {
        let goldens = golden_records(check.name);
        for _ in 0..cases(ROUNDS) / checkers::protocols::CHECKS.len() + 1 {
            let mut records = goldens.choose(&mut rng).unwrap().clone();
            for _ in 0..rng.gen_range(1..=3) {
                if !records.is_empty() {
                    mutate(&mut rng, &mut records);
                }
            }
            // Both a finding and an error are fine. Only a panic fails the test.
            let _ = check.judge(&Evidence { records, ..Evidence::default() }, &[]);
        }
    }
}
