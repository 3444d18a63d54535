//! Follows the value that a failure is about: the request that brought it, and the messages, variables and files that
//! held it. This needs only texts, so it works for any design.
//!
//! This module chooses the value. `sightings` finds it in texts, `life` lists its moves, and `fate` finds the one at fault.

mod fate;
mod life;
mod sightings;

pub use life::ValueLife;
pub use sightings::Sighting;

use super::selection::is_request;
use super::steps::SteppedRun;
use sightings::{scalars, words};
use std::cmp::Reverse;
use std::collections::BTreeMap;
use trace::{Payload, ProcessKind, Value};

/// Clients bring values in these fields. The briefs and Maelstrom fix them, unlike the messages between nodes.
const VALUE_FIELDS: [&str; 5] = ["value", "to", "message", "msg", "element"];
const VALUE_CHARS_MAX: usize = 40;

pub struct FollowedValue {
    text: String,
    /// For every value of the run, the step of the first request that has it.
    origins: BTreeMap<String, usize>,
    /// The steps of the last request of the witness, and of its response.
    request: usize,
    response: usize,
    count_in_response: usize,
}

impl FollowedValue {
    /// `witness` has the steps that show the failure.
    pub fn choose(run: &SteppedRun, witness: &[usize], reason: &str) -> Option<Self> {
        let mut operations: Vec<_> =
            witness.iter().rev().filter_map(|step| last_operation(run, witness, *step)).collect();
        // A read shows a value better than a write that ends just after it.
        operations.truncate(2);
        operations.sort_by_key(|(request, ..)| !values_of(run, *request).is_empty());
        let is_last = |response: usize| {
            operations.iter().all(|(request, ..)| run.steps[*request].at <= run.steps[response].at)
        };
        Self::shown_by(run, *operations.iter().find(|(_, response, _)| is_last(*response))?, witness, reason)
    }

    fn shown_by(
        run: &SteppedRun,
        (request, response, payload): (usize, usize, &Payload),
        witness: &[usize],
        reason: &str,
    ) -> Option<Self> {
        let (returned, named) = (payload_text(payload), words_without_times(reason));
        let returned = scalars(&returned);
        let count =
            |value: &str| returned.iter().filter(|scalar| scalar.text == value && !scalar.is_key).count();
        let requests = (0..response).filter(|step| *step != request);
        let brought: Vec<(String, usize)> = requests
            .flat_map(|step| values_of(run, step).into_iter().map(move |value| (value, step)))
            .collect();
        let is_named =
            |value: &str| value.split('-').take(1).chain([value]).any(|part| named.contains(&part));
        let candidates = brought.iter().filter(|(value, step)| is_named(value) || witness.contains(step));
        let (text, _) = candidates.max_by_key(|(value, step)| {
            let uses = brought.iter().filter(|(other, _)| other == value).count();
            (
                witness.contains(step),
                is_named(value),
                count(value) > 1,
                count(value) == 0,
                Reverse(uses),
                *step,
            )
        })?;
        let origins = brought.iter().rev().cloned().collect();
        Some(Self { text: text.clone(), origins, request, response, count_in_response: count(text) })
    }

    fn origin(&self) -> usize {
        self.origins[&self.text]
    }
}

/// If a step responds to a client, this returns the steps of the request and the response, and that response.
fn last_operation<'a>(
    run: &'a SteppedRun,
    witness: &[usize],
    step: usize,
) -> Option<(usize, usize, &'a Payload)> {
    let responses = run.sent(step).filter(|(to, _)| run.kind(*to) == ProcessKind::Client);
    let operations = responses.filter_map(|(client, payload)| {
        let request =
            (0..=step).rfind(|earlier| run.received(*earlier).is_some_and(|(from, _)| from == client))?;
        Some((request, step, payload))
    });
    operations.max_by_key(|(request, ..)| (witness.contains(request), *request))
}

/// Returns the values that a client's request brings.
fn values_of(run: &SteppedRun, step: usize) -> Vec<String> {
    let Some((_, Payload::Body(body))) = run.received(step).filter(|_| is_request(run, step)) else {
        return Vec::new();
    };
    let operations = if let Some(Value::List(operations)) = body.get("txn") { &operations[..] } else { &[] };
    let written = operations
        .iter()
        .filter_map(|operation| if let Value::List(parts) = operation { parts.get(2) } else { None });
    let values = VALUE_FIELDS.iter().filter_map(|field| body.get(field)).chain(written);
    let texts = values.filter_map(|value| {
        value.as_int().map(|number| number.to_string()).or_else(|| Some(value.as_text()?.to_owned()))
    });
    texts.filter(|text| text.len() <= VALUE_CHARS_MAX && words(text).eq([text.as_str()])).collect()
}

fn payload_text(payload: &Payload) -> String {
    match payload {
        Payload::Body(body) => body.to_json(),
        Payload::Text(text) => text.clone(),
    }
}

/// Later lines of a failure message list many other operations, so only the first one counts.
fn words_without_times(reason: &str) -> Vec<&str> {
    let parts: Vec<&str> = reason.lines().take(1).flat_map(str::split_whitespace).collect();
    let is_unit = |index: usize| {
        parts
            .get(index)
            .is_some_and(|part| ["ms", "s"].contains(&part.trim_end_matches([')', ',', '.', ':'])))
    };
    let is_time = |index: usize| is_unit(index + 1) || (is_unit(index + 3) && parts[index + 1] == "to");
    (0..parts.len()).filter(|index| !is_time(*index)).flat_map(|index| words(parts[index])).collect()
}
