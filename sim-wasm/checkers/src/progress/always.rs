//! The checks `always` and `sometimes`: a condition holds in every recorded view, or in at least one.

use super::condition::{
    AT_LEAST, AT_MOST, Condition, GROWS, IS, ONE_OF, SAME, ViewClaim, compare_numbers, not_a_number,
};
use super::timeline::{ClusterPredicate, evaluate_timeline};
use super::views::{
    Equality, FIELD, FieldObservation, LiveNodes, LiveValue, NODES, UNORDERED, describe_field,
    describe_node_field, observe_field,
};
use crate::check::{Check, EvidenceKind};
use crate::evidence::{Evidence, Record};
use crate::values::int_value;
use crate::verdict::{Finding, MalformedEvidence};
use settings::{Setting, Settings, flag};
use std::collections::BTreeMap;
use trace::{Value, pluralize};

const FORGETS: Setting = flag(
    "forgets",
    false,
    "With `grows`: whether the value may decrease when a node restarts, because the node lost its memory.",
);

pub(super) const ALWAYS: Check = Check {
    name: "always",
    needs: EvidenceKind::Records,
    settings: &[FIELD, NODES, IS, ONE_OF, AT_LEAST, AT_MOST, GROWS, SAME, FORGETS, UNORDERED],
    description: "A condition holds in every record of every node: an **invariant**. With `grows`, a node's value never decreases. \
           With `same`, all live nodes that have the field have the same value at every moment. Records without the field \
           are ignored.\n\n\
           The verdict is unknown if no live node has the field, or, with `same`, if no two live nodes have it at the same time.\n\n\
           Results: `records` is the number of records that were judged.\n\n\
           Source: Lamport, Proving the Correctness of Multiprocess Programs, 1977; Pnueli, The Temporal Logic of Programs, \
           1977, section 3.",
    is_measurement: false,
    run: always,
};

pub(super) const SOMETIMES: Check = Check {
    name: "sometimes",
    needs: EvidenceKind::Records,
    settings: &[FIELD, NODES, IS, ONE_OF, AT_LEAST, AT_MOST, SAME, UNORDERED],
    description: "A condition holds in at least one record. Use it to make sure that the interesting case happened (a leader was \
           elected, a cache was full), so that the other checks could judge it. With `same`, all live nodes that have the \
           field have the same value at one moment at least. There must be two or more of them. Records without the field are \
           ignored.\n\n\
           The verdict is unknown if no live node has the field.\n\n\
           Results: `records` is the number of records that were judged, `at_ms` the time at which the condition first held.",
    is_measurement: false,
    run: sometimes,
};

fn always(evidence: &Evidence, settings: &Settings) -> Result<Finding, MalformedEvidence> {
    let claim = ViewClaim::read(settings, &[GROWS, SAME])?;
    let field = settings.word(FIELD.name);
    let observations = observe_field(&evidence.records, field, &settings.words(NODES.name))?;
    let count = observations.iter().filter(|observation| observation.value.is_some()).count();
    let violation = match &claim {
        _ if count == 0 => return Ok(no_live_nodes()),
        ViewClaim::Each(condition) => check_each(&observations, condition, field)?,
        ViewClaim::Monotonic => check_monotonic(&observations, field, settings.flag(FORGETS.name))?,
        ViewClaim::Same => match check_agreement(&observations, field, settings) {
            AgreementResult::NeverCompared => return Ok(too_few_nodes()),
            AgreementResult::Equal => None,
            AgreementResult::Different(finding) => Some(finding),
        },
    };
    Ok(violation.unwrap_or_else(Finding::pass).with("records", int_value(count)))
}

fn no_live_nodes() -> Finding {
    Finding::unknown("there is no record of a live node, so there is nothing to judge")
}

fn too_few_nodes() -> Finding {
    Finding::unknown("no two nodes were alive at the same time, so there is nothing to compare")
}

fn check_each(
    observations: &[FieldObservation],
    condition: &Condition,
    field: &str,
) -> Result<Option<Finding>, MalformedEvidence> {
    for observation in observations {
        let Some(value) = observation.value else { continue };
        if !condition.holds(value, observation.record, field)? {
            let record = observation.record;
            let expected = condition.describe();
            let subject = describe_node_field(&record.node, field);
            let reason = format!("At {}, {subject} was {value} (expected {expected}).", record.at);
            return Ok(Some(Finding::fail(reason, vec![record.location])));
        }
    }
    Ok(None)
}

fn check_monotonic(
    observations: &[FieldObservation],
    field: &str,
    resets_on_crash: bool,
) -> Result<Option<Finding>, MalformedEvidence> {
    let mut last: BTreeMap<&str, (&Value, &Record)> = BTreeMap::new();
    for observation in observations {
        let node = observation.record.node.as_str();
        let Some(value) = observation.value else {
            if resets_on_crash {
                last.remove(node);
            }
            continue;
        };
        let (old, before) =
            last.insert(node, (value, observation.record)).unwrap_or((value, observation.record));
        if compare_numbers(value, old).ok_or_else(|| not_a_number(value, observation.record, field))?.is_lt()
        {
            return Ok(Some(decrease_failure(old, before, value, observation.record, field)));
        }
    }
    Ok(None)
}

fn decrease_failure(old: &Value, before: &Record, new: &Value, now: &Record, field: &str) -> Finding {
    let subject = describe_node_field(&now.node, field);
    let reason = format!("At {}, {subject} went back from {old} to {new}. It must never decrease.", now.at);
    Finding::fail(reason, vec![before.location, now.location])
}

/// The result of comparing all live nodes at all times.
enum AgreementResult {
    NeverCompared,
    Equal,
    Different(Finding),
}

fn check_agreement(observations: &[FieldObservation], field: &str, settings: &Settings) -> AgreementResult {
    let equality = Equality::from_settings(settings);
    let mut live = LiveNodes::default();
    let mut has_compared = false;
    for group in observations.chunk_by(|a, b| a.record.at == b.record.at) {
        group.iter().for_each(|observation| live.update(observation));
        has_compared |= live.len() > 1;
        let Some([LiveValue { value, record, .. }, LiveValue { value: other, record: other_record, .. }]) =
            equality.differing_pair(&live)
        else {
            continue;
        };
        let first = describe_node_field(&record.node, field);
        let second = describe_node_field(&other_record.node, field);
        let at = record.at.max(other_record.at);
        let reason = format!(
            "At {at}, {first} was {value}, but {second} was {other}. All live nodes must have the same value."
        );
        let mut locations = vec![record.location, other_record.location];
        locations.sort_unstable();
        return AgreementResult::Different(Finding::fail(reason, locations));
    }
    if has_compared { AgreementResult::Equal } else { AgreementResult::NeverCompared }
}

fn sometimes(evidence: &Evidence, settings: &Settings) -> Result<Finding, MalformedEvidence> {
    let claim = ViewClaim::read(settings, &[SAME])?;
    let field = settings.word(FIELD.name);
    let observations = observe_field(&evidence.records, field, &settings.words(NODES.name))?;
    let live: Vec<&FieldObservation> =
        observations.iter().filter(|observation| observation.value.is_some()).collect();
    if live.is_empty() {
        return Ok(no_live_nodes());
    }
    let first = match &claim {
        ViewClaim::Each(condition) => {
            let mut held = None;
            for observation in &observations {
                let Some(value) = observation.value else { continue };
                let holds = condition.holds(value, observation.record, field)?;
                held = held.or(holds.then_some(observation.record.at));
            }
            held
        }
        _ => {
            let predicate = ClusterPredicate { field, claim: ViewClaim::Same, is_existential: false };
            let timeline = evaluate_timeline(&observations, &predicate, settings)?;
            timeline.iter().find(|evaluation| evaluation.holds).map(|evaluation| evaluation.at)
        }
    };
    let finding = match first {
        Some(at) => Finding::pass().with("at_ms", int_value(at.as_ms())),
        None => never_held_failure(&live, &claim, field),
    };
    Ok(finding.with("records", int_value(live.len())))
}

fn never_held_failure(live: &[&FieldObservation], claim: &ViewClaim, field: &str) -> Finding {
    let Some(last) = live.last() else { return no_live_nodes() };
    let records = pluralize(live.len(), "record");
    let reason = match claim {
        ViewClaim::Each(condition) => {
            let value = last.value.map(Value::to_string).unwrap_or_default();
            format!(
                "No node's {} was ever {} (expected at least once). In the last of {records}, at {}, {} was {value}.",
                describe_field(field),
                condition.describe(),
                last.record.at,
                describe_node_field(&last.record.node, field)
            )
        }
        _ => format!(
            "The live nodes never had the same {} (expected at least once). There are {records}, the last one from {}.",
            describe_field(field),
            last.record.at
        ),
    };
    Finding::fail(reason, vec![last.record.location])
}
