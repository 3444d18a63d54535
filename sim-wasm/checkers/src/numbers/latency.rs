//! Measures the latency of successful calls.

use super::calls::locations;
use super::measure::{
    AT_LEAST, AT_MOST, Measurement, QUANTILE, Ratio, count_or_none, describe_quantile, quantile,
    quantile_index,
};
use crate::check::{Check, EvidenceKind};
use crate::evidence::Evidence;
use crate::history::Operation;
use crate::phrases::pluralize;
use crate::values::int_value;
use crate::verdict::{Finding, MalformedEvidence};
use trace::{Settings, Time};

pub const LATENCY: Check = Check {
    name: "latency",
    needs: EvidenceKind::History,
    settings: &[AT_MOST, AT_LEAST, QUANTILE],
    description: "The **latency** of successful calls: the time from the call to its response, in milliseconds of simulated time. \
           `quantile` says which of the latencies to judge.\n\n\
           The verdict is unknown if no call succeeded.\n\n\
           Results: `value` is the latency, `ok` the number of calls that succeeded.",
    is_measurement: true,
    run,
};

fn run(evidence: &Evidence, settings: &Settings) -> Result<Finding, MalformedEvidence> {
    let quantile = quantile(settings)?;
    let history = &evidence.history;
    let mut latencies: Vec<(Time, &Operation)> =
        history.operations.iter().filter_map(|operation| Some((latency_of(operation)?, operation))).collect();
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
            "{} took that long. Of {}, {} took longer.",
            history.describe(operation),
            pluralize(latencies.len(), "successful call"),
            count_or_none(longer)
        ),
        witness: locations([*operation]),
    };
    Ok(measurement.judge(settings).with("ok", int_value(latencies.len())))
}

fn latency_of(operation: &Operation) -> Option<Time> {
    let returned_at = operation.returned_at.filter(|_| operation.is_ok())?;
    Some(returned_at.since(operation.called_at))
}
