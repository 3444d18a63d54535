//! Measures the hit rate of a cache from a field of its responses.

use super::calls::locations;
use super::measure::{AT_LEAST, AT_MOST, Measurement, Ratio};
use crate::check::{Check, EvidenceKind};
use crate::evidence::Evidence;
use crate::history::{History, Operation};
use crate::values::int_value;
use crate::verdict::{Finding, MalformedEvidence};
use settings::{Settings, word};
use trace::{Value, pluralize};

pub const HIT_RATE: Check = Check {
    name: "hit_rate",
    needs: EvidenceKind::History,
    settings: &[
        AT_MOST,
        AT_LEAST,
        word("field", "hit", "The response field that is true for a hit and false for a miss."),
    ],
    description: "The **hit rate** of a cache, from 0 to 1: the share of responses whose field `hit` is true, of all successful \
           responses that have the field.\n\n\
           The verdict is unknown if no response has the field.\n\n\
           Results: `value` is the hit rate, `hits` the number of hits, `answers` the number of responses with the field.",
    is_measurement: true,
    run,
};

fn run(evidence: &Evidence, settings: &Settings) -> Result<Finding, MalformedEvidence> {
    let history = &evidence.history;
    let field = settings.word("field");
    let responses = classify_responses(history, field)?;
    let hits = responses.iter().filter(|response| response.is_hit).count();
    let Some(ratio) = Ratio::new(hits, responses.len()) else {
        return Ok(Finding::unknown(format!(
            "no response has the field `{field}`, so there are neither hits nor misses"
        )));
    };
    let example = |expected: bool| {
        responses.iter().find(|response| response.is_hit == expected).map(|response| response.operation)
    };
    let hit = example(true);
    let miss = example(false);
    let first =
        miss.map_or_else(String::new, |miss| format!(" The first miss was {}.", history.describe(miss)));
    let measurement = Measurement {
        subject: "The hit rate".to_owned(),
        value: ratio.value(),
        unit: "",
        detail: format!(
            "Of {}, {hits} had `{field}` set to true.{first}",
            pluralize(responses.len(), "response")
        ),
        witness: locations(hit.into_iter().chain(miss)),
    };
    Ok(measurement.judge(settings).with("hits", int_value(hits)).with("answers", int_value(responses.len())))
}

struct ClassifiedResponse<'a> {
    is_hit: bool,
    operation: &'a Operation,
}

/// Returns the successful operations whose response has `field`, each with whether it was a hit.
fn classify_responses<'a>(
    history: &'a History,
    field: &str,
) -> Result<Vec<ClassifiedResponse<'a>>, MalformedEvidence> {
    let mut responses = Vec::new();
    for operation in &history.operations {
        match operation.output().and_then(|output| output.get(field)) {
            None => {}
            Some(Value::Bool(is_hit)) => responses.push(ClassifiedResponse { is_hit: *is_hit, operation }),
            Some(other) => {
                let location = operation.returned.unwrap_or(operation.called);
                return Err(MalformedEvidence::at(
                    location,
                    format!("`{field}` must be true or false, not {other}"),
                ));
            }
        }
    }
    Ok(responses)
}
