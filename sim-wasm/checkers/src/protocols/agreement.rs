//! Checks the safety properties of consensus: agreement, validity and integrity.

use super::fields::{describe_second_node, field, instance_key, live_records, locations, name_suffix};
use crate::check::{Check, EvidenceKind};
use crate::evidence::{Evidence, Record};
use crate::intern::Interner;
use crate::values::int_value;
use crate::verdict::{Finding, MalformedEvidence};
use settings::{Settings, word};
use std::collections::{BTreeMap, BTreeSet};
use trace::Value;

pub(super) const CHECK: Check = Check {
    name: "agreement",
    needs: EvidenceKind::Records,
    settings: &[
        word("decided", "decided", "The field with the value that a node has decided, or null before that."),
        word("proposed", "proposed", "The field with a value that a node proposes."),
        word("instance", "instance", "The field that names the instance of consensus, if there are several."),
    ],
    description: "The nodes reach **consensus**:\n\n\
           - *Agreement*: no two nodes decide different values in the same instance.\n\
           - *Integrity*: a node never changes its decision, not even after a restart.\n\
           - *Validity*: a node proposed the decided value before, or in the same record. The check judges this only in \
           instances with a proposal.\n\n\
           Nodes may stay undecided.\n\n\
           The verdict is unknown if no node decided.\n\n\
           Results: `instances` is the number of instances with a decision.\n\n\
           Source: Cachin, Guerraoui and Rodrigues, \"Introduction to Reliable and Secure Distributed Programming\", 2011, \
           section 5.1 (uniform consensus).",
    is_measurement: false,
    run,
};

const NO_PROPOSALS: &str = "The check didn't look for decisions that no node proposed; it does if records have the field that `proposed` names.";

fn run(evidence: &Evidence, settings: &Settings) -> Result<Finding, MalformedEvidence> {
    let decided = settings.word("decided");
    let proposed = settings.word("proposed");
    let instance = settings.word("instance");
    let records = live_records(evidence)?;
    let proposal_instance =
        |record: &&Record| field(record, proposed).map(|_| instance_key(record, instance));
    let instances_with_proposals: BTreeSet<String> = records.iter().filter_map(proposal_instance).collect();
    let mut values = Interner::default();
    let mut proposals = BTreeSet::new();
    let mut first_decisions: BTreeMap<String, &Record> = BTreeMap::new();
    let mut node_decisions: BTreeMap<(String, &str), &Record> = BTreeMap::new();
    for record in records {
        let key = instance_key(record, instance);
        if let Some(value) = field(record, proposed) {
            proposals.insert((key.clone(), values.intern(value)));
        }
        let Some(value) = field(record, decided) else { continue };
        let differs = |earlier: &Record| field(earlier, decided) != Some(value);
        let before = *node_decisions.entry((key.clone(), &record.node)).or_insert(record);
        if differs(before) {
            return Ok(conflict_failure(before, record, decided, instance));
        }
        let earliest = *first_decisions.entry(key.clone()).or_insert(record);
        if differs(earliest) {
            return Ok(conflict_failure(earliest, record, decided, instance));
        }
        if instances_with_proposals.contains(&key) && !proposals.contains(&(key, values.intern(value))) {
            return Ok(validity_failure(record, value, instance));
        }
    }
    if first_decisions.is_empty() {
        return Ok(Finding::unknown("no node ever decided, so there is nothing to judge"));
    }
    let lacks_proposals = first_decisions.keys().any(|key| !instances_with_proposals.contains(key));
    let finding = Finding::pass().with_blind_spot(lacks_proposals, NO_PROPOSALS);
    Ok(finding.with("instances", int_value(first_decisions.len())))
}

fn instance_suffix(record: &Record, instance: &str) -> String {
    match name_suffix(record, instance) {
        empty if empty.is_empty() => empty,
        name => format!(" in instance{name}"),
    }
}

fn conflict_failure(first: &Record, second: &Record, decided: &str, instance: &str) -> Finding {
    let value = |record: &Record| field(record, decided).unwrap_or(&Value::Null).to_string();
    let advice = if first.node == second.node {
        "A decision must never change, not even after a restart."
    } else {
        "All nodes must decide the same value."
    };
    let reason = format!(
        "{} decided {} at {}, but {} decided {} at {}{}. {advice}",
        first.node,
        value(first),
        first.at,
        describe_second_node(first, second),
        value(second),
        second.at,
        instance_suffix(second, instance)
    );
    Finding::fail(reason, locations([first, second]))
}

fn validity_failure(record: &Record, value: &Value, instance: &str) -> Finding {
    let reason = format!(
        "At {}, {} decided {value}{}, but no node had proposed {value}. A decision must be one of the proposed values.",
        record.at,
        record.node,
        instance_suffix(record, instance)
    );
    Finding::fail(reason, locations([record]))
}
