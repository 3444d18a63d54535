//! Evaluates a predicate on all live nodes over time. Records with the same timestamp are applied together,
//! and the result is valid until the next timestamp.

use super::condition::{Condition, ViewClaim};
use super::views::{Equality, FieldObservation, LiveNodes, LiveValue, describe_field, describe_node_field};
use crate::verdict::{MalformedEvidence, WitnessedReason};
use settings::Settings;
use trace::Time;

/// A claim about one field of the live nodes.
#[derive(Debug, Clone)]
pub(crate) struct ClusterPredicate<'a> {
    pub field: &'a str,
    pub claim: ViewClaim,
    /// Whether it is enough that one live node satisfies the claim.
    pub is_existential: bool,
}

/// The value of a predicate at one timestamp.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Evaluation {
    pub at: Time,
    pub holds: bool,
    /// The number of observations up to and including this timestamp.
    pub observation_count: usize,
}

/// Evaluates the predicate at every timestamp. It is false if no node is alive, or if a comparison has fewer
/// than two nodes.
///
/// # Errors
/// Fails if a value has the wrong type for the condition.
pub(crate) fn evaluate_timeline(
    observations: &[FieldObservation],
    predicate: &ClusterPredicate,
    settings: &Settings,
) -> Result<Vec<Evaluation>, MalformedEvidence> {
    let equality = Equality::from_settings(settings);
    let mut live = LiveNodes::default();
    let mut observation_count = 0;
    let mut timeline = Vec::new();
    for group in observations.chunk_by(|a, b| a.record.at == b.record.at) {
        group.iter().for_each(|observation| live.update(observation));
        observation_count += group.len();
        let holds = predicate.holds(&live, equality)?;
        timeline.push(Evaluation { at: group[0].record.at, holds, observation_count });
    }
    Ok(timeline)
}

/// Returns the time from which the predicate holds until the end, or `None` if it is false at the end.
pub(crate) fn holds_since(timeline: &[Evaluation]) -> Option<Time> {
    let trailing = timeline.iter().rev().take_while(|evaluation| evaluation.holds).last();
    trailing.map(|evaluation| evaluation.at)
}

impl ClusterPredicate<'_> {
    fn holds(&self, live: &LiveNodes, equality: Equality) -> Result<bool, MalformedEvidence> {
        let ViewClaim::Each(condition) = &self.claim else {
            return Ok(live.len() > 1 && equality.differing_pair(live).is_none());
        };
        let mut satisfied = 0;
        for LiveValue { value, record, .. } in live.iter() {
            satisfied += usize::from(condition.holds(value, record, self.field)?);
        }
        Ok(satisfied > 0 && (self.is_existential || satisfied == live.len()))
    }

    /// Explains why the predicate is false after these observations, and returns the witness.
    pub(crate) fn explain_violation(
        &self,
        observations: &[FieldObservation],
        settings: &Settings,
    ) -> WitnessedReason {
        let live = LiveNodes::after(observations);
        match &self.claim {
            _ if live.len() == 0 => WitnessedReason {
                reason: "there was no record of a live node".to_owned(),
                witness: Vec::new(),
            },
            ViewClaim::Each(condition) => self.explain_unmet_condition(condition, &live),
            _ => self.explain_disagreement(&live, settings),
        }
    }

    /// Explains the last period in which the predicate was false: "At the end of the run, n2's `role` was
    /// ...".
    pub(crate) fn explain_last_violation(
        &self,
        observations: &[FieldObservation],
        timeline: &[Evaluation],
        settings: &Settings,
    ) -> WitnessedReason {
        let Some(last) = timeline.iter().rposition(|evaluation| !evaluation.holds) else {
            let first = timeline.first().map_or(Time::ZERO, |evaluation| evaluation.at);
            return WitnessedReason {
                reason: format!("Before {first}, there was no record of a live node"),
                witness: Vec::new(),
            };
        };
        let WitnessedReason { reason: explanation, witness: locations } =
            self.explain_violation(&observations[..timeline[last].observation_count], settings);
        let period = timeline.get(last + 1).map_or_else(
            || "At the end of the run".to_owned(),
            |next| format!("From {} to {}", timeline[last].at, next.at),
        );
        WitnessedReason { reason: format!("{period}, {explanation}"), witness: locations }
    }

    /// Describes the predicate with the given verb: "`role` must be \"leader\" on all live nodes".
    pub(crate) fn describe(&self, verb: &str) -> String {
        let subject = if self.field.is_empty() { "the view".to_owned() } else { describe_field(self.field) };
        let nodes = if self.is_existential { "on at least one live node" } else { "on all live nodes" };
        match &self.claim {
            ViewClaim::Each(condition) => format!("{subject} {verb} {} {nodes}", condition.describe()),
            _ => format!("{subject} {verb} the same {nodes}"),
        }
    }

    fn explain_unmet_condition(&self, condition: &Condition, live: &LiveNodes) -> WitnessedReason {
        let locations = live.iter().map(|live| live.record.location);
        if self.is_existential {
            let values: Vec<String> =
                live.iter().map(|LiveValue { node, value, .. }| format!("{node}: {value}")).collect();
            let subject = describe_field(self.field);
            return WitnessedReason {
                reason: format!(
                    "no live node's {subject} was {} ({})",
                    condition.describe(),
                    values.join(", ")
                ),
                witness: locations.collect(),
            };
        }
        let violator = live.iter().find(|LiveValue { value, record, .. }| {
            !condition.holds(value, record, self.field).unwrap_or(false)
        });
        violator.map_or_else(Default::default, |LiveValue { node, value, record }| WitnessedReason {
            reason: format!("{} was {value}", describe_node_field(node, self.field)),
            witness: vec![record.location],
        })
    }

    fn explain_disagreement(&self, live: &LiveNodes, settings: &Settings) -> WitnessedReason {
        let Some([LiveValue { value, record, .. }, LiveValue { value: other, record: other_record, .. }]) =
            Equality::from_settings(settings).differing_pair(live)
        else {
            let locations = live.iter().map(|live| live.record.location).collect();
            return WitnessedReason {
                reason: "only one node was alive, so there was nothing to compare".to_owned(),
                witness: locations,
            };
        };
        let mut locations = vec![record.location, other_record.location];
        locations.sort_unstable();
        let first = describe_node_field(&record.node, self.field);
        let second = describe_node_field(&other_record.node, self.field);
        WitnessedReason {
            reason: format!("{first} was {value}, but {second} was {other}"),
            witness: locations,
        }
    }
}
