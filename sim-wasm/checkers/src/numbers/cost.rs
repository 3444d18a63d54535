//! Measures the sum of a metric that nodes report.

use super::measure::{AT_LEAST, AT_MOST, Measurement};
use crate::check::{Check, EvidenceKind};
use crate::evidence::Evidence;
use crate::phrases::format_times;
use crate::values::int_value;
use crate::verdict::{Finding, Location, MalformedEvidence};
use settings::{Settings, word};
use trace::{EventId, EventKind, Value};

pub const COST: Check = Check {
    name: "cost",
    needs: EvidenceKind::Trace,
    settings: &[AT_MOST, AT_LEAST, word("metric", "cost", "The name of the metric.")],
    description: "The sum of all values that nodes reported for one metric during the run.\n\n\
           The verdict is unknown if no node reported the metric.\n\n\
           Results: `value` is the sum, `reports` the number of reported values.",
    is_measurement: true,
    run,
};

fn run(evidence: &Evidence, settings: &Settings) -> Result<Finding, MalformedEvidence> {
    let metric = settings.word("metric");
    let mut reports: Vec<(Location, &Value, f64)> = Vec::new();
    let mut int_sum = 0_i128;
    for (event, index) in evidence.trace.events.iter().zip(0..) {
        let EventKind::Metric { name, value, .. } = &event.kind else { continue };
        let location = evidence.location(EventId(index));
        match value {
            _ if name != metric => {}
            Value::Int(int) => {
                int_sum += i128::from(*int);
                reports.push((location, value, *int as f64));
            }
            Value::Float(float) => reports.push((location, value, *float)),
            _ => {
                return Err(MalformedEvidence::at(
                    location,
                    format!("the metric `{metric}` must be a number, not {value}"),
                ));
            }
        }
    }
    let float_sum: f64 =
        reports.iter().filter(|(_, value, _)| value.as_int().is_none()).map(|report| report.2).sum();
    let Some((location, greatest, _)) = reports.iter().rev().max_by(|a, b| a.2.total_cmp(&b.2)) else {
        return Ok(Finding::unknown(format!("no node reported the metric `{metric}`")));
    };
    let measurement = Measurement {
        subject: format!("The sum of the metric `{metric}`"),
        value: int_sum as f64 + float_sum,
        unit: "",
        detail: format!(
            "Nodes reported it {}, and the highest value was {greatest}.",
            format_times(reports.len())
        ),
        witness: vec![*location],
    };
    Ok(measurement.judge(settings).with("reports", int_value(reports.len())))
}
