//! Checks strong convergence: a node's state depends only on the set of applied updates, not on their order.

use crate::check::{Check, EvidenceKind};
use crate::evidence::{Evidence, Record};
use crate::intern::Interner;
use crate::progress::views::{Equality, NODES, UNORDERED, describe_node_field, observe_field, value_at_path};
use crate::values::int_value;
use crate::verdict::{Finding, MalformedEvidence};
use settings::{Setting, Settings, word};
use std::collections::BTreeMap;
use trace::Value;

const APPLIED: Setting = word(
    "applied",
    "applied",
    "The field of a view that lists the updates that the node has applied. Order and duplicates don't matter.",
);
const STATE: Setting =
    word("state", "state", "The field of a view with the state that follows from these updates.");

pub(super) const CHECK: Check = Check {
    name: "strong_eventual",
    needs: EvidenceKind::Records,
    settings: &[APPLIED, STATE, NODES, UNORDERED],
    description: "Nodes that have applied the same set of updates have the same state, in whatever order they applied them. This is \
           the **strong convergence** of a CRDT (conflict-free replicated data type). The check compares all views with each \
           other, also those from different times and of the same node. Views without both fields are ignored.\n\n\
           The verdict is unknown if no two nodes have applied the same updates.\n\n\
           Results: `views` is the number of compared views, `sets` the number of different sets of updates in them.\n\n\
           Source: Shapiro, Preguica, Baquero and Zawirski, Conflict-Free Replicated Data Types, 2011, definition 2.2.",
    is_measurement: false,
    run,
};

/// The first state that was recorded for a set of updates.
struct ReplicaState<'a> {
    record: &'a Record,
    state: &'a Value,
    /// Whether another node has applied the same set.
    is_shared: bool,
}

fn run(evidence: &Evidence, settings: &Settings) -> Result<Finding, MalformedEvidence> {
    let applied_field = settings.word(APPLIED.name);
    let state_field = settings.word(STATE.name);
    let mut ids = Interner::default();
    let equality = Equality::from_settings(settings);
    let mut by_set: BTreeMap<Vec<u32>, ReplicaState> = BTreeMap::new();
    let mut view_count = 0;
    let mut violation = None;
    let mut missing_state = None;
    for observation in observe_field(&evidence.records, applied_field, &settings.words(NODES.name))? {
        let record = observation.record;
        let Some(list) = observation.value else { continue };
        let Some(value) = value_at_path(&record.value, state_field) else {
            missing_state.get_or_insert(record);
            continue;
        };
        let list = require_updates(list, record, applied_field)?;
        let mut set: Vec<u32> = list.iter().map(|id| ids.intern(id)).collect();
        set.sort_unstable();
        set.dedup();
        let replica = ReplicaState { record, state: value, is_shared: false };
        view_count += 1;
        let first = by_set.entry(set).or_insert(replica);
        first.is_shared |= first.record.node != record.node;
        if violation.is_none() && !equality.are_equal(first.state, value) {
            violation = Some(divergence_failure(first, record, value, list, state_field));
        }
    }
    if let (0, Some(record)) = (view_count, missing_state) {
        let reason = format!(
            "no record has both `{applied_field}` and `{state_field}`; the first one, from {}, is {}",
            record.node, record.value
        );
        return Err(MalformedEvidence::at(record.location, reason));
    }
    let shared = by_set.iter().any(|(set, replica)| !set.is_empty() && replica.is_shared);
    let finding = violation.unwrap_or_else(|| {
        if shared {
            return Finding::pass();
        }
        Finding::unknown("no two nodes ever applied the same set of updates, so there is nothing to compare")
    });
    Ok(finding.with("views", Value::Int(view_count)).with("sets", int_value(by_set.len())))
}

fn require_updates<'a>(
    list: &'a Value,
    record: &Record,
    applied_field: &str,
) -> Result<&'a [Value], MalformedEvidence> {
    let Value::List(list) = list else {
        let subject = describe_node_field(&record.node, applied_field);
        return Err(MalformedEvidence::at(
            record.location,
            format!("{subject} must be a list of updates, not {list}"),
        ));
    };
    Ok(list)
}

fn divergence_failure(
    first: &ReplicaState,
    record: &Record,
    value: &Value,
    list: &[Value],
    state_field: &str,
) -> Finding {
    let updates = Value::List(list.to_vec());
    let summary = if first.record.node == record.node {
        format!("{} had two different states after the same updates {updates}", record.node)
    } else {
        format!(
            "{} and {} applied the same updates {updates}, but their states differ",
            first.record.node, record.node
        )
    };
    let first_field = describe_node_field(&first.record.node, state_field);
    let second_field = describe_node_field(&record.node, state_field);
    let reason = format!(
        "{summary}. At {}, {first_field} was {}. At {}, {second_field} was {value}. The state must not depend on the order of the updates, or on \
         duplicates.",
        first.record.at, first.state, record.at
    );
    Finding::fail(reason, vec![first.record.location, record.location])
}
