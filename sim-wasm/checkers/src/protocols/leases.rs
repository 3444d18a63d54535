//! Checks that no two nodes hold the same lease at the same time.

use super::fields::{field, instance_key, live_records, locations, name_suffix, read_field};
use crate::check::{Check, EvidenceKind};
use crate::evidence::{Evidence, Record};
use crate::values::{int_value, unquoted};
use crate::verdict::{Finding, MalformedEvidence};
use settings::{Settings, word};
use std::collections::BTreeMap;
use trace::{Time, Value};

pub(super) const CHECK: Check = Check {
    name: "leases",
    needs: EvidenceKind::Records,
    settings: &[
        word(
            "until",
            "until",
            "The field with the end of the lease: the true time in ms since the start of the run.",
        ),
        word("event", "event", "The field that says what happened, if holders release leases early."),
        word("released", "released", "The value of that field when a holder releases its lease."),
        word("lock", "lock", "The field that names the lease, if there are several."),
    ],
    description: "No two nodes hold the same **lease** at the same true time, whatever their own clocks show. A record with `until` \
           claims the lease for its node, from the time of the record until just before that time. The claim ends early if \
           the node claims the lease again, releases it or crashes.\n\n\
           The verdict is unknown if no node claimed a lease.\n\n\
           Results: `claims` is the number of claims.\n\n\
           Source: Gray and Cheriton, \"Leases: An Efficient Fault-Tolerant Mechanism for Distributed File Cache Consistency\", \
           SOSP 1989.",
    is_measurement: false,
    run,
};

struct LeaseClaim<'a> {
    until: Time,
    record: &'a Record,
}

/// The last claim of each node on each lease.
type LeaseClaims<'a> = BTreeMap<String, BTreeMap<&'a str, LeaseClaim<'a>>>;

fn run(evidence: &Evidence, settings: &Settings) -> Result<Finding, MalformedEvidence> {
    live_records(evidence)?;
    let until = settings.word("until");
    let lock = settings.word("lock");
    let mut claims = LeaseClaims::new();
    let mut count = 0;
    for record in &evidence.records {
        let process = record.node.as_str();
        if record.value == Value::Null {
            for claims in claims.values_mut() {
                claims.remove(process);
            }
            continue;
        }
        let claims = claims.entry(instance_key(record, lock)).or_default();
        if field(record, settings.word("event"))
            .is_some_and(|event| unquoted(event) == settings.word("released"))
        {
            claims.remove(process);
            continue;
        }
        let Some(until) = read_field(record, until, "a time in ms", parse_ms)? else { continue };
        count += 1;
        claims.insert(process, LeaseClaim { until, record });
        let others = claims.values().filter(|other| other.until > record.at && other.record.node != process);
        if let Some(other) = others.min_by_key(|other| other.record.location).filter(|_| until > record.at) {
            return Ok(overlap_failure(other.record, other.until, record, until, &name_suffix(record, lock)));
        }
    }
    if count == 0 {
        return Ok(Finding::unknown("no node ever claimed a lease, so there is nothing to judge"));
    }
    Ok(Finding::pass().with("claims", int_value(count)))
}

/// Parses a time in milliseconds, rounded to the microsecond.
fn parse_ms(value: &Value) -> Option<Time> {
    /// Larger floats are no longer exact to the microsecond.
    const MS_MAX: f64 = 1e12;
    match value {
        Value::Int(ms) => u64::try_from(*ms).ok()?.checked_mul(1_000).map(Time),
        Value::Float(ms) if (0.0..MS_MAX).contains(ms) => Some(Time((ms * 1_000.0).round() as u64)),
        _ => None,
    }
}

fn overlap_failure(
    first: &Record,
    first_end: Time,
    second: &Record,
    second_end: Time,
    lock: &str,
) -> Finding {
    let reason = format!(
        "{} and {} both held the lease{lock} from {} to {}. {} had claimed it from {} to {first_end}, and {} claimed it from {} \
         to {second_end}.",
        first.node,
        second.node,
        second.at,
        first_end.min(second_end),
        first.node,
        first.at,
        second.node,
        second.at
    );
    Finding::fail(reason, locations([first, second]))
}
