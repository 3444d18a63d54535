//! The check `leads_to`: whenever the antecedent holds, the consequent must hold within a time limit.

use super::condition::{AT_LEAST, AT_MOST, Condition, IS, ONE_OF};
use super::views::{
    FIELD, FieldObservation, NODES, UNORDERED, describe_field, describe_node_field, end_time, observe_field,
};
use crate::check::{Check, EvidenceKind};
use crate::evidence::{Evidence, Record};
use crate::verdict::{Finding, MalformedEvidence};
use settings::{Setting, SettingType, Settings, any, count, limit, word};
use std::collections::BTreeMap;
use trace::{Time, Value, pluralize};

const PREFIX: &str = "then_";

const THEN_FIELD: Setting =
    word("then_field", "", "The field of the second condition. If it is empty, it is the same field.");
const THEN_IS: Setting = any("then_is", "Second condition: the field has this value.");
const THEN_ONE_OF: Setting =
    any("then_one_of", "Second condition: the field has one of the values in this list.");
const THEN_AT_LEAST: Setting =
    limit("then_at_least", "Second condition: the field is a number, and at least this one.");
const THEN_AT_MOST: Setting =
    limit("then_at_most", "Second condition: the field is a number, and at most this one.");
const WITHIN: Setting = count(
    "within",
    1_000,
    0..=1_000_000_000,
    "How long it may take until the second condition holds, in ms.",
);
const ON: Setting = Setting {
    name: "on",
    value_type: SettingType::Choice { default: "same", choices: &["same", "any"] },
    description: "Whether the second condition must hold on the same node, or on any node.",
};

pub(super) const CHECK: Check = Check {
    name: "leads_to",
    needs: EvidenceKind::Records,
    settings: &[
        FIELD,
        NODES,
        IS,
        ONE_OF,
        AT_LEAST,
        AT_MOST,
        THEN_FIELD,
        THEN_IS,
        THEN_ONE_OF,
        THEN_AT_LEAST,
        THEN_AT_MOST,
        WITHIN,
        ON,
        UNORDERED,
    ],
    description: "Whenever a first condition holds in a record, a second condition holds at that moment or within a time limit. This \
           is \"leads to\" in temporal logic. A value is valid until the next record of its node, so the second condition may \
           already hold before the first one does. Records that have neither field are ignored.\n\n\
           A record isn't judged if the run ends before the time limit. With on=\"same\", it isn't judged either if its node \
           crashes before the second condition holds.\n\n\
           The verdict is unknown if no record could be judged.\n\n\
           Results:\n\n\
           - `first`: how often the first condition held.\n\
           - `followed`: how often the second condition followed in time.\n\
           - `open`: how many records weren't judged.\n\
           - `worst_ms`: the longest time until the second condition held.\n\n\
           Source: Owicki and Lamport, Proving Liveness Properties of Concurrent Programs, 1982.",
    is_measurement: false,
    run,
};

/// The spans in which the consequent holds, on one node or on any node.
#[derive(Default)]
struct ConsequentSpans {
    /// The index and the time of each record in which the consequent holds.
    starts: Vec<(usize, Time)>,
    /// The indexes of the records at which it stops holding, including crashes.
    ends: Vec<usize>,
    crashes: Vec<(usize, Time)>,
}

const CUT_SHORT: &str =
    "The check didn't judge the cases in which the run ended or the node crashed before the time limit.";

fn run(evidence: &Evidence, settings: &Settings) -> Result<Finding, MalformedEvidence> {
    let antecedent = Condition::read(settings, "")?;
    let consequent = Condition::read(settings, PREFIX)?;
    let field = settings.word(FIELD.name);
    let nodes = settings.words(NODES.name);
    let consequent_field =
        Some(settings.word(THEN_FIELD.name)).filter(|name| !name.is_empty()).unwrap_or(field);
    let views = observe_field(&evidence.records, field, &nodes)?;
    let checker = LeadsToChecker {
        consequent: &consequent,
        consequent_field,
        is_any_node: settings.choice(ON.name) == "any",
        within: Time::from_ms(settings.count(WITHIN.name)),
        end: end_time(evidence),
    };
    let spans = checker.spans(&observe_field(&evidence.records, consequent_field, &nodes)?)?;
    let mut counts = LeadsToCounts::default();
    for observation in &views {
        let Some(value) = observation.value else { continue };
        if antecedent.holds(value, observation.record, field)? {
            let key = checker.key(observation.record);
            counts.add(observation, checker.outcome(observation, spans.get(key)));
        }
    }
    let violation = counts.violation.map(|observation| checker.failure(observation, field));
    let finding = match violation {
        Some(finding) => finding,
        None if counts.triggered == 0 => Finding::unknown(format!(
            "no node's {} was ever {}, so there is nothing to judge",
            describe_field(field),
            antecedent.describe()
        )),
        None if counts.met == 0 => Finding::unknown(format!(
            "in {}, the run ended or the node crashed before the time limit, so there is nothing to judge",
            pluralize(counts.triggered, "case")
        )),
        None => Finding::pass().with_blind_spot(counts.met < counts.triggered, CUT_SHORT),
    };
    Ok(counts.add_results(finding))
}

/// The result for one record in which the antecedent holds.
enum Obligation {
    Met(Time),
    Undecided,
    Violated,
}

struct LeadsToChecker<'a> {
    consequent: &'a Condition,
    consequent_field: &'a str,
    is_any_node: bool,
    within: Time,
    end: Time,
}

impl LeadsToChecker<'_> {
    fn key<'a>(&self, record: &'a Record) -> &'a str {
        if self.is_any_node { "" } else { &record.node }
    }

    /// Returns the spans by node. If any node may satisfy the consequent, the only key is "".
    fn spans<'a>(
        &self,
        observations: &[FieldObservation<'a>],
    ) -> Result<BTreeMap<&'a str, ConsequentSpans>, MalformedEvidence> {
        let mut by_node: BTreeMap<&str, ConsequentSpans> = BTreeMap::new();
        // The consequent currently holds on these nodes.
        let mut holding: BTreeMap<&str, ()> = BTreeMap::new();
        for observation in observations {
            let node = observation.record.node.as_str();
            let at = observation.record.at;
            let spans = by_node.entry(self.key(observation.record)).or_default();
            let holds = match observation.value {
                Some(value) => self.consequent.holds(value, observation.record, self.consequent_field)?,
                None => {
                    spans.crashes.push((observation.index, at));
                    false
                }
            };
            if holds {
                holding.insert(node, ());
                spans.starts.push((observation.index, at));
            } else if holding.remove(node).is_some() && (!self.is_any_node || holding.is_empty()) {
                spans.ends.push(observation.index);
            }
        }
        Ok(by_node)
    }

    fn outcome(&self, observation: &FieldObservation, spans: Option<&ConsequentSpans>) -> Obligation {
        let from = observation.record.at;
        let deadline = observation.record.at + self.within;
        let unmet = if deadline > self.end { Obligation::Undecided } else { Obligation::Violated };
        let Some(spans) = spans else { return unmet };
        let next = spans.starts.partition_point(|(index, _)| *index <= observation.index);
        let last = next.checked_sub(1).and_then(|last| spans.starts.get(last));
        let has_ended = |(start, _): &&(usize, Time)| {
            let later = spans.ends.partition_point(|index| index <= start);
            spans.ends.get(later).is_some_and(|index| *index <= observation.index)
        };
        if last.filter(|last| !has_ended(last)).is_some() {
            return Obligation::Met(Time::ZERO);
        }
        let next = spans.starts.get(next).filter(|(_, at)| *at <= deadline);
        let crash = spans.crashes.partition_point(|(index, _)| *index <= observation.index);
        let crash = spans.crashes.get(crash).filter(|(_, at)| !self.is_any_node && *at <= deadline);
        match (next, crash) {
            (Some((start_index, at)), crash)
                if crash.is_none_or(|(crash_index, _)| start_index < crash_index) =>
            {
                Obligation::Met(at.since(from))
            }
            (_, Some(_)) => Obligation::Undecided,
            _ => unmet,
        }
    }

    fn failure(&self, observation: &FieldObservation, field: &str) -> Finding {
        let record = observation.record;
        let value = observation.value.unwrap_or(&Value::Null);
        let deadline = record.at + self.within;
        let owner = if self.is_any_node { "some node's".to_owned() } else { format!("{}'s", record.node) };
        let subject = describe_field(self.consequent_field);
        let reason = format!(
            "At {}, {} was {value}. By {deadline} ({} later), {owner} {subject} had to be {}, but that didn't happen.",
            record.at,
            describe_node_field(&record.node, field),
            self.within,
            self.consequent.describe()
        );
        Finding::fail(reason, vec![record.location])
    }
}

#[derive(Default)]
struct LeadsToCounts<'a> {
    triggered: i64,
    met: i64,
    undecided: i64,
    worst: Time,
    violation: Option<&'a FieldObservation<'a>>,
}

impl<'a> LeadsToCounts<'a> {
    fn add(&mut self, observation: &'a FieldObservation<'a>, outcome: Obligation) {
        self.triggered += 1;
        match outcome {
            Obligation::Met(after) => {
                self.met += 1;
                self.worst = self.worst.max(after);
            }
            Obligation::Undecided => self.undecided += 1,
            Obligation::Violated => self.violation = self.violation.or(Some(observation)),
        }
    }

    fn add_results(&self, finding: Finding) -> Finding {
        let worst = i64::try_from(self.worst.as_ms()).unwrap_or(i64::MAX);
        let results = [
            ("first", self.triggered),
            ("followed", self.met),
            ("open", self.undecided),
            ("worst_ms", worst),
        ];
        results.into_iter().fold(finding, |finding, (name, number)| finding.with(name, Value::Int(number)))
    }
}
