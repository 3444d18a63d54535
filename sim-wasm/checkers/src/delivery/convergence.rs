//! Checks that all nodes converge to the same value after the last fault or update.

use super::facts::field;
use crate::check::{Check, EvidenceKind};
use crate::evidence::Evidence;
use crate::progress::condition::{Condition, ViewClaim};
use crate::progress::timeline::{ClusterPredicate, Evaluation, evaluate_timeline, holds_since};
use crate::progress::views::{Equality, FIELD, FieldObservation, NODES, UNORDERED, last_heal, observe_field};
use crate::values::int_value;
use crate::verdict::{Finding, Location, MalformedEvidence, WitnessedReason};
use settings::{Setting, Settings, any, count, word};
use trace::{Time, Value};

const WITHIN: Setting = count("within", 1_000, 0..=1_000_000_000, "How long it may take, in ms.");
const TO: Setting =
    any("to", "The value that all nodes must have in the end. Without it, any value will do.");
const UPDATE: Setting = word(
    "update",
    "",
    "The field that marks a record as an update, such as `sent`. The time then counts from the last update. Without it, \
           the time counts from the end of all faults.",
);

pub(super) const CHECK: Check = Check {
    name: "convergence",
    needs: EvidenceKind::Records,
    settings: &[FIELD, NODES, WITHIN, TO, UPDATE, UNORDERED],
    description: "The nodes converge: all live nodes have the same value within a time limit, and keep it until the end of the run. \
           This is **eventual consistency** with a limit. The time counts from the end of all faults (phase `heal`) or \
           from the last update, whichever is later.\n\n\
           A record of a node is valid until its next record or its crash. Records without the field are ignored.\n\n\
           The verdict is unknown if the run has neither a phase `heal` nor an update, or if no two live nodes \
           have the field at the same time.\n\n\
           Results: `after_ms` is the time that the nodes took to converge.\n\n\
           Source: Terry and others, Managing Update Conflicts in Bayou, 1995; Vogels, Eventually Consistent, 2009.",
    is_measurement: false,
    run,
};

/// The event from which the time limit counts.
struct TimeLimitStart {
    at: Time,
    location: Location,
    description: String,
}

fn run(evidence: &Evidence, settings: &Settings) -> Result<Finding, MalformedEvidence> {
    let Some(start) = time_limit_start(evidence, settings)? else {
        return Ok(Finding::unknown(
            "the run has neither a phase `heal` nor an update from which the time limit could count",
        ));
    };
    let update = settings.word(UPDATE.name);
    let field_name = settings.word(FIELD.name);
    let is_view =
        |observation: &FieldObservation| update.is_empty() || observation.record.get(update).is_none();
    let mut views = observe_field(&evidence.records, field_name, &settings.words(NODES.name))?;
    views.retain(is_view);
    let predicate = ClusterPredicate { field: field_name, claim: claim(settings), is_existential: false };
    match (max_live_nodes(&views), &predicate.claim) {
        (0, _) => {
            return Ok(Finding::unknown("there is no record of a live node, so there is nothing to judge"));
        }
        (1, ViewClaim::Same) => {
            return Ok(Finding::unknown(
                "no two nodes were alive at the same time, so there is nothing to compare",
            ));
        }
        _ => {}
    }
    let evaluations = evaluate_timeline(&views, &predicate, settings)?;
    let deadline = start.at + Time::from_ms(settings.count(WITHIN.name));
    Ok(match holds_since(&evaluations).filter(|since| *since <= deadline) {
        Some(since) => Finding::pass().with("after_ms", int_value(since.since(start.at).as_ms())),
        None => divergence_failure(&views, &evaluations, &predicate, settings, &start, deadline),
    })
}

fn claim(settings: &Settings) -> ViewClaim {
    match settings.value(TO.name) {
        Value::Null => ViewClaim::Same,
        value => ViewClaim::Each(Condition::Is(value.clone(), Equality::from_settings(settings))),
    }
}

fn time_limit_start(
    evidence: &Evidence,
    settings: &Settings,
) -> Result<Option<TimeLimitStart>, MalformedEvidence> {
    let heal = last_heal(evidence).map(|heal| TimeLimitStart {
        at: heal.at,
        location: heal.location,
        description: "the end of all faults".to_owned(),
    });
    let update = settings.word(UPDATE.name);
    let mut last = None;
    for record in evidence.records.iter().filter(|_| !update.is_empty()) {
        if let Some(value) = field(record, update)? {
            let description = format!("the last update, {value} by {}", record.node);
            last = Some(TimeLimitStart { at: record.at, location: record.location, description });
        }
    }
    Ok([heal, last].into_iter().flatten().max_by_key(|start| start.at))
}

fn max_live_nodes(observations: &[FieldObservation]) -> usize {
    let mut live = crate::progress::views::LiveNodes::default();
    let counts = observations.iter().map(|observation| {
        live.update(observation);
        live.len()
    });
    counts.max().unwrap_or_default()
}

fn divergence_failure(
    observations: &[FieldObservation],
    evaluations: &[Evaluation],
    predicate: &ClusterPredicate,
    settings: &Settings,
    start: &TimeLimitStart,
    deadline: Time,
) -> Finding {
    let WitnessedReason { reason: explanation, witness: mut locations } =
        predicate.explain_last_violation(observations, evaluations, settings);
    let within = deadline.since(start.at);
    let since = &start.description;
    let claim = predicate.describe("must be");
    locations.push(start.location);
    locations.sort_unstable();
    Finding::fail(format!("{explanation}. From {deadline} on ({within} after {since}), {claim}."), locations)
}
