//! The check `long_fork`: all reads of a group of keys see the writes in one order.

use crate::check::{Check, EvidenceKind};
use crate::evidence::Evidence;
use crate::history::{History, Operation};
use crate::verdict::{Finding, MalformedEvidence};
use settings::Settings;
use std::collections::{BTreeMap, BTreeSet};
use trace::Value;

pub const CHECK: Check = Check {
    name: "long_fork",
    needs: EvidenceKind::History,
    settings: &[],
    description: "No two reads see two writes in opposite orders. That anomaly is a **long fork**, and snapshot isolation forbids \
           it. The function is `txn` as in `rw_register`, but clients write each key only once. The check compares \
           read-only transactions that read the same keys.\n\n\
           The verdict is unknown if there are no two such transactions.\n\n\
           Source: Jepsen's workload `long-fork`.",
    is_measurement: false,
    run,
};

/// A read-only transaction.
struct GroupRead<'a> {
    operation: &'a Operation,
    /// The keys for which it saw a value.
    seen: BTreeSet<String>,
}

fn run(evidence: &Evidence, _: &Settings) -> Result<Finding, MalformedEvidence> {
    let history = &evidence.history;
    let mut finding =
        Finding::unknown("no two transactions read the same keys, so there is nothing to compare");
    let groups = reads_by_group(history)?;
    let mut keys = BTreeSet::new();
    let groups_overlap = groups.keys().flatten().any(|key| !keys.insert(key));
    for mut reads in groups.into_values() {
        // Without a fork, each read contains all smaller ones. So it is enough to compare neighbours.
        reads.sort_by_key(|read| read.seen.len());
        for (smaller, larger) in reads.iter().zip(&reads[1..]) {
            if let Some((one, other)) =
                smaller.seen.difference(&larger.seen).zip(larger.seen.difference(&smaller.seen)).next()
            {
                let reason = format!(
                    "{} saw the write of key {one} without that of key {other}, but {} saw the opposite.",
                    history.describe_as(smaller.operation, "transaction"),
                    history.describe_as(larger.operation, "transaction")
                );
                let mut witness: Vec<_> =
                    smaller.operation.locations().chain(larger.operation.locations()).collect();
                witness.sort_unstable();
                return Ok(Finding::fail(reason, witness));
            }
            finding = Finding::pass();
        }
    }
    Ok(finding.with_blind_spot(
        groups_overlap,
        "The check didn't compare reads that share only some keys; `rw_register` with the model `snapshot-isolation` does.",
    ))
}

fn reads_by_group(
    history: &History,
) -> Result<BTreeMap<BTreeSet<String>, Vec<GroupRead<'_>>>, MalformedEvidence> {
    let mut groups: BTreeMap<_, Vec<_>> = BTreeMap::new();
    let mut written = BTreeSet::new();
    for operation in history.operations.iter().filter(|operation| !operation.is_failed()) {
        let steps = parse_steps(operation)?;
        if let Some(ForkStep { key, .. }) =
            steps.iter().find(|step| step.kind == "w" && !written.insert(step.key.to_json()))
        {
            let message = format!("key {key} is written twice; use `rw_register` for such a history");
            return Err(MalformedEvidence::at(operation.called, message));
        }
        if operation.is_ok() && steps.iter().all(|step| step.kind == "r") {
            let key = |step: &ForkStep<'_>| step.key.to_json();
            let seen = steps.iter().filter(|step| *step.value != Value::Null).map(key).collect();
            groups.entry(steps.iter().map(key).collect()).or_default().push(GroupRead { operation, seen });
        }
    }
    Ok(groups)
}

struct ForkStep<'a> {
    kind: &'a str,
    key: &'a Value,
    value: &'a Value,
}

/// Returns the steps, from the response if there is one.
fn parse_steps(operation: &Operation) -> Result<Vec<ForkStep<'_>>, MalformedEvidence> {
    if operation.function != "txn" {
        return Err(operation.unknown_function(&["txn"]));
    }
    let txn = operation.response_field("txn")?.map_or_else(|| operation.required_argument("txn"), Ok)?;
    let steps = if let Value::List(steps) = txn { steps.iter().map(parse_step).collect() } else { None };
    steps.ok_or_else(|| {
        let message =
            format!("`txn` must be a list of [\"r\", key, value] and [\"w\", key, value], not {txn}");
        MalformedEvidence::at(operation.called, message)
    })
}

fn parse_step(step: &Value) -> Option<ForkStep<'_>> {
    let Value::List(parts) = step else { return None };
    let [Value::Text(kind), key, value] = parts.as_slice() else { return None };
    (kind == "r" || kind == "w").then_some(ForkStep { kind, key, value })
}
