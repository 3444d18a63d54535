//! Measures the latency of calls.

use super::calls::locations;
use super::measure::{
    AT_LEAST, AT_MOST, Measurement, QUANTILE, Ratio, count_or_none, describe_quantile, quantile,
    quantile_index,
};
use crate::check::{Check, EvidenceKind};
use crate::evidence::Evidence;
use crate::history::Operation;
use crate::values::int_value;
use crate::verdict::{Finding, MalformedEvidence};
use settings::{Setting, Settings, limit};
use trace::{Time, pluralize};

const FAILED_MS: Setting = limit(
    "failed_ms",
    "The latency in ms that counts for a call that failed or got no response. Without it, such calls are left out.",
);

pub const LATENCY: Check = Check {
    name: "latency",
    needs: EvidenceKind::History,
    settings: &[AT_MOST, AT_LEAST, QUANTILE, FAILED_MS],
    description: "The **latency** of successful calls: the time from the call to its response, in milliseconds of simulated time. \
           `quantile` says which of the latencies to judge.\n\n\
           The verdict is unknown if no call counts.\n\n\
           Results: `value` is the latency, `ok` the number of calls that succeeded.",
    is_measurement: true,
    run,
};

const UNSUCCESSFUL: &str = "The check left out the calls that didn't succeed; they count with `failed_ms`.";

fn run(evidence: &Evidence, settings: &Settings) -> Result<Finding, MalformedEvidence> {
    let quantile = quantile(settings)?;
    let history = &evidence.history;
    let penalty = settings.limit("failed_ms").map(|ms| Time((ms * 1_000.0).round() as u64));
    let with_latency = |operation| Some((latency_of(operation, penalty)?, operation));
    let mut latencies: Vec<(Time, &Operation)> = history.operations.iter().filter_map(with_latency).collect();
    latencies.sort_by_key(|(duration, _)| *duration);
    let Some((latency, operation)) = latencies.get(quantile_index(quantile, latencies.len())) else {
        return Ok(Finding::unknown("no call succeeded, so there is no latency"));
    };
    let longer = latencies.iter().filter(|(duration, _)| duration > latency).count();
    let measurement = Measurement {
        subject: describe_quantile(quantile, "latency"),
        value: Ratio::ms(*latency).value(),
        unit: " ms",
        detail: format!(
            "{} {}. Of {}, {} took longer.",
            history.describe(operation),
            if operation.is_ok() { "took that long" } else { "didn't succeed, so it counts as that slow" },
            pluralize(latencies.len(), if penalty.is_some() { "call" } else { "successful call" }),
            count_or_none(longer)
        ),
        witness: locations([*operation]),
    };
    let ok = latencies.iter().filter(|(_, operation)| operation.is_ok()).count();
    let is_partial = latencies.len() < history.operations.len();
    Ok(measurement.judge(settings).with_blind_spot(is_partial, UNSUCCESSFUL).with("ok", int_value(ok)))
}

fn latency_of(operation: &Operation, penalty: Option<Time>) -> Option<Time> {
    if operation.is_ok() { Some(operation.returned_at?.since(operation.called_at)) } else { penalty }
}
