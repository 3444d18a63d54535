//! How long calls took.

use super::calls::{count, locations};
use super::measure::{
    AT_LEAST, AT_MOST, Measured, QUANTILE, Ratio, none_or, place_of, quantile, quantile_of,
};
use crate::check::{Check, Needs};
use crate::evidence::Evidence;
use crate::history::Operation;
use crate::verdict::{Finding, Malformed};
use crate::words::counted;
use trace::{Settings, Time};

pub const LATENCY: Check = Check {
    name: "latency",
    needs: Needs::History,
    settings: &[AT_MOST, AT_LEAST, QUANTILE],
    description: "The **latency** of successful calls: the time from the call to its response, in milliseconds of simulated time. \
           `quantile` says which of the latencies to judge.\n\n\
           The verdict is unknown if no call succeeded.\n\n\
           Results: `value` is the latency, `ok` the number of calls that succeeded.",
    is_number: true,
    run,
};

fn run(evidence: &Evidence, settings: &Settings) -> Result<Finding, Malformed> {
    let quantile = quantile(settings)?;
    let history = &evidence.history;
    let mut latencies: Vec<(Time, &Operation)> =
        history.operations.iter().filter_map(|operation| Some((took(operation)?, operation))).collect();
    latencies.sort_by_key(|(took, _)| *took);
    let Some((latency, operation)) = latencies.get(place_of(quantile, latencies.len())) else {
        return Ok(Finding::unknown("no call succeeded, so there is no latency"));
    };
    let longer = latencies.iter().filter(|(took, _)| took > latency).count();
    let measured = Measured {
        subject: quantile_of(quantile, "latency"),
        value: Ratio::ms(*latency).value(),
        unit: " ms",
        detail: format!(
            "{} took that long. Of {}, {} took longer.",
            history.describe(operation),
            counted(latencies.len(), "successful call"),
            none_or(longer)
        ),
        witness: locations([*operation]),
    };
    Ok(measured.judged(settings).with("ok", count(latencies.len())))
}

fn took(operation: &Operation) -> Option<Time> {
    let returned_at = operation.returned_at.filter(|_| operation.is_ok())?;
    Some(returned_at.since(operation.called_at))
}
