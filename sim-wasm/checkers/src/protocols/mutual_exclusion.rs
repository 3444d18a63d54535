//! Checks mutual exclusion: a lock has at most `holders_max` holders at a time.

use super::fields::{field, instance_key, live_records, locations, name_suffix};
use crate::check::{Check, EvidenceKind};
use crate::evidence::{Evidence, Record};
use crate::phrases::join_and;
use crate::values::{int_value, unquoted};
use crate::verdict::{Finding, MalformedEvidence};
use settings::{Settings, count, word};
use std::collections::BTreeMap;
use trace::{Value, pluralize};

/// The upper bound of the setting `holders_max`.
const HOLDERS_MAX: u64 = 1_000;

pub(super) const CHECK: Check = Check {
    name: "mutual_exclusion",
    needs: EvidenceKind::Records,
    settings: &[
        word("event", "event", "The field that says what happened."),
        word("acquired", "acquired", "The value of that field when a process acquires the lock."),
        word("released", "released", "The value of that field when it releases the lock."),
        word("lock", "lock", "The field that names the lock, if there are several."),
        count("holders_max", 1, 1..=HOLDERS_MAX, "How many processes may hold a lock at the same time."),
    ],
    description: "**Mutual exclusion**: at most `holders_max` processes hold a lock at the same time. A record says that its process \
           acquired or released the lock. A process that crashes releases its locks. It changes nothing if a process acquires a \
           lock that it already holds, or releases one that it doesn't hold.\n\n\
           The verdict is unknown if no process acquired a lock.\n\n\
           Results: `acquired` is how often a process acquired a lock.\n\n\
           Source: Dijkstra, \"Solution of a Problem in Concurrent Programming Control\", CACM 1965.",
    is_measurement: false,
    run,
};

/// The holders of each lock, each with the record in which it acquired the lock.
type LockHolders<'a> = BTreeMap<String, BTreeMap<&'a str, &'a Record>>;

fn run(evidence: &Evidence, settings: &Settings) -> Result<Finding, MalformedEvidence> {
    live_records(evidence)?;
    let lock = settings.word("lock");
    let holders_max = usize::try_from(settings.count("holders_max")).unwrap_or(usize::MAX);
    let mut holders = LockHolders::new();
    let mut acquired = 0;
    for record in &evidence.records {
        let process = record.node.as_str();
        if record.value == Value::Null {
            for holders in holders.values_mut() {
                holders.remove(process);
            }
            continue;
        }
        let Some(event) = field(record, settings.word("event")).map(unquoted) else { continue };
        let holders = holders.entry(instance_key(record, lock)).or_default();
        if event == settings.word("released") {
            holders.remove(process);
        } else if event == settings.word("acquired") {
            acquired += usize::from(!holders.contains_key(process));
            holders.entry(process).or_insert(record);
            if holders.len() > holders_max {
                return Ok(exclusion_failure(record, holders, holders_max, &name_suffix(record, lock)));
            }
        }
    }
    if acquired == 0 {
        return Ok(Finding::unknown("no process ever acquired a lock, so there is nothing to judge"));
    }
    Ok(Finding::pass().with("acquired", int_value(acquired)))
}

fn exclusion_failure(
    record: &Record,
    holders: &BTreeMap<&str, &Record>,
    holders_max: usize,
    lock: &str,
) -> Finding {
    let earlier = holders.values().filter(|holder| holder.node != record.node);
    let since: Vec<String> = earlier.map(|holder| format!("{} (since {})", holder.node, holder.at)).collect();
    let since: Vec<&str> = since.iter().map(String::as_str).collect();
    let reason = format!(
        "{} acquired the lock{lock} at {}, while {} still held it (expected at most {}).",
        record.node,
        record.at,
        join_and(&since, "nobody"),
        pluralize(holders_max, "holder")
    );
    Finding::fail(reason, locations(holders.values().copied()))
}
