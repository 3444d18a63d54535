//! Follows the value that a failure is about: the request that brought it, and the messages, variables and files that
//! held it. This needs only texts, so it works for any design.
//!
//! This module finds the request. `sightings` finds the value in texts, and `life` lists its moves.

mod life;
mod sightings;

pub use life::{ValueLife, ValueMove};
pub use sightings::{Sighting, ValuePlace};

use super::failure::StoryFailure;
use super::steps::SteppedRun;
use sightings::first_word;
use std::collections::{BTreeMap, BTreeSet};
use trace::Value;

/// Clients bring values in these fields. The briefs and Maelstrom fix them, unlike the messages between nodes.
const VALUE_FIELDS: [&str; 5] = ["value", "to", "message", "msg", "element"];
const WORD_BYTES_MAX: usize = 40;

pub struct FollowedValue {
    /// The number, or the first word of the text. The rest of a text is padding.
    pub word: String,
    /// The step of the first request that brings it.
    pub origin: usize,
    /// The same for every value of the run.
    origins: BTreeMap<String, usize>,
    /// The value is followed up to this step, which isn't included.
    end: usize,
}

impl FollowedValue {
    /// Returns the value that the check names, or else the only one that the requests of its witness bring.
    pub fn of(run: &SteppedRun, failure: &StoryFailure) -> Option<Self> {
        let word = match &failure.value {
            Some(value) => word_of(value)?,
            None => only_value_of(run, &failure.witness)?,
        };
        let end = failure.end(run);
        let mut origins = BTreeMap::new();
        for step in 0..end {
            for brought in values_of(run, step) {
                origins.entry(brought).or_insert(step);
            }
        }
        Some(Self { origin: *origins.get(&word)?, word, origins, end })
    }
}

fn only_value_of(run: &SteppedRun, steps: &[usize]) -> Option<String> {
    let mut words: BTreeSet<String> = steps.iter().flat_map(|step| values_of(run, *step)).collect();
    if words.len() == 1 { words.pop_first() } else { None }
}

fn word_of(value: &Value) -> Option<String> {
    match value {
        Value::Int(number) => Some(number.to_string()),
        Value::Text(text) => first_word(text).filter(|word| word.len() <= WORD_BYTES_MAX).map(str::to_owned),
        _ => None,
    }
}

/// Returns the words of the values that a step brings, if it is a client's request.
fn values_of(run: &SteppedRun, step: usize) -> Vec<String> {
    let Some(request) = run.received(step).filter(|_| run.is_request(step)) else { return Vec::new() };
    let mut values: Vec<&Value> = VALUE_FIELDS.iter().filter_map(|name| request.field(name)).collect();
    if let Some(Value::List(operations)) = request.field("txn") {
        for operation in operations {
            if let Value::List(parts) = operation
                && let [_function, _key, value] = &parts[..]
            {
                values.push(value);
            }
        }
    }
    values.into_iter().filter_map(word_of).collect()
}
