//! Tests that no check panics on golden histories with dropped, duplicated, swapped or corrupted records.

use crate::common::Dice;
use crate::golden::golden_texts;
use checkers::formats::netsplit;
use checkers::{Evidence, Record};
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
    golden_texts(check).iter().map(|text| netsplit::read(text).unwrap().records).collect()
}

/// Replaces `value`, or a random value nested in it, with an edge case.
fn replace(rng: &mut Dice, value: &mut Value) {
    let part = match value {
        Value::List(items) if rng.falls(3, 4) => choose_mut(rng, items),
        Value::Map(pairs) if rng.falls(7, 8) => choose_mut(rng, pairs).map(|(_, value)| value),
        _ => None,
    };
    match part {
        Some(part) => replace(rng, part),
        None => *value = Value::from_json(rng.one_of(&EDGE_VALUES)).unwrap(),
    }
}

fn choose_mut<'a, T>(rng: &mut Dice, items: &'a mut [T]) -> Option<&'a mut T> {
    let index = rng.below(items.len().max(1) as u64) as usize;
    items.get_mut(index)
}

fn mutate(rng: &mut Dice, records: &mut Vec<Record>) {
    let index = rng.below(records.len() as u64) as usize;
    match rng.below(5) {
        0 => drop(records.remove(index)),
        1 => records.push(records[index].clone()),
        2 => {
            let other = rng.below(records.len() as u64) as usize;
            records.swap(index, other);
        }
        _ => replace(rng, &mut records[index].value),
    }
}

#[test]
fn checks_never_panic_on_mutated_records() {
    let mut rng = Dice::of(1);
    for check in checkers::protocols::CHECKS {
        let goldens = golden_records(check.name);
        for _ in 0..ROUNDS / checkers::protocols::CHECKS.len() + 1 {
            let mut records = rng.one_of(&goldens).clone();
            for _ in 0..1 + rng.below(3) {
                if !records.is_empty() {
                    mutate(&mut rng, &mut records);
                }
            }
            // Both a finding and an error are fine. Only a panic fails the test.
            let _ = check.judge(&Evidence { records, ..Evidence::default() }, &[]);
        }
    }
}
