//! Finds the first step in which two programs act differently. Only what both have in common counts: messages, kinds
//! of disk operations, errors, and variables of the same name.

use super::cause::StoryCause;
use super::changes::{differing_part, differing_variables};
use super::sentences::{StepTeller, describe_message};
use super::steps::{RunStep, SteppedRun};
use std::collections::{BTreeMap, BTreeSet};
use std::mem::discriminant;
use trace::{EventKind, Payload, ProcessId, Time, Value, join_with_and};

const PHRASES_MAX: usize = 4;

/// Decides which variables two runs have in common.
pub struct SharedVariables<'a> {
    pub names: BTreeSet<&'a str>,
    until: Time,
}

impl<'a> SharedVariables<'a> {
    pub fn of(first: &'a SteppedRun, second: &'a SteppedRun) -> Self {
        let names = first.variable_names.intersection(&second.variable_names).map(String::as_str).collect();
        Self { names, until: first.changes_until.min(second.changes_until) }
    }

    /// Returns what a step does, in a form in which the order of messages and of their fields doesn't matter.
    pub fn effects(&self, run: &SteppedRun, step: &RunStep) -> Vec<String> {
        let outputs = step.outputs.iter().map(|output| match &run.event(output.index()).kind {
            EventKind::Send { to, payload, .. } => match &**payload {
                Payload::Body(body) => format!("{to:?}{}", with_sorted_keys(body)),
                text => format!("{to:?}{}", describe_message(text, true)),
            },
            EventKind::Disk { op, .. } => op.name().to_owned(),
            _ => "stops".to_owned(),
        });
        let changes = step
            .changes
            .iter()
            .filter(|change| step.at < self.until && self.names.contains(change.variable.as_str()));
        let mut effects: Vec<String> = outputs.chain(changes.map(|change| change.text.clone())).collect();
        effects.sort_unstable();
        effects
    }
}

fn with_sorted_keys(value: &Value) -> Value {
    match value {
        Value::List(items) => Value::List(items.iter().map(with_sorted_keys).collect()),
        Value::Map(pairs) => {
            let mut pairs: Vec<_> =
                pairs.iter().map(|(key, item)| (key.clone(), with_sorted_keys(item))).collect();
            pairs.sort_unstable_by(|a, b| a.0.cmp(&b.0));
            Value::Map(pairs)
        }
        other => other.clone(),
    }
}

/// Returns the bodies of a step's messages, in the order of their receivers.
fn sent_bodies(run: &SteppedRun, step: usize) -> Vec<&Value> {
    let sent = run
        .sent(step)
        .filter_map(|(to, payload)| if let Payload::Body(body) = payload { Some((to, body)) } else { None });
    let mut sent: Vec<_> = sent.collect();
    sent.sort_by_key(|(to, _)| *to);
    sent.into_iter().map(|(_, body)| body).collect()
}

/// Indices of steps in the program's run and in the reference's run.
#[derive(Debug, Clone, Copy)]
pub struct StepDifference {
    pub own: usize,
    /// This is `None` if the reference does nothing at that moment.
    reference: Option<usize>,
}

/// The moment and the process of a step, and its effects.
type StepKey = ((Time, Option<ProcessId>), Vec<String>);

/// Returns the steps with effects that the other run doesn't have.
fn unmatched<'a>(run: &'a [(usize, StepKey)], other: &[(usize, StepKey)]) -> Vec<&'a (usize, StepKey)> {
    let mut available: BTreeMap<&StepKey, usize> = BTreeMap::new();
    other.iter().for_each(|(_, key)| *available.entry(key).or_default() += 1);
    let mut take =
        |key: &StepKey| available.get_mut(key).filter(|count| **count > 0).map(|count| *count -= 1);
    run.iter().filter(|(_, key)| take(key).is_none()).collect()
}

impl StepDifference {
    pub fn first(own: &SteppedRun, reference: &SteppedRun) -> Option<Self> {
        let shared = SharedVariables::of(own, reference);
        let keys = |run: &SteppedRun| -> Vec<(usize, StepKey)> {
            let steps = run.steps.iter().map(|step| ((step.at, step.process), shared.effects(run, step)));
            steps.enumerate().filter(|(_, (_, effects))| !effects.is_empty()).collect()
        };
        let (own_keys, reference_keys) = (keys(own), keys(reference));
        let (extra, missing) = (unmatched(&own_keys, &reference_keys), unmatched(&reference_keys, &own_keys));
        let extra = extra.first().map(|(index, (place, _))| {
            let counterpart = missing.iter().find(|(_, (other_place, _))| other_place == place);
            Self { own: *index, reference: counterpart.map(|(other, _)| *other) }
        });
        let missing = missing.first().and_then(|(index, ((at, _), _))| {
            Some((*at, Self::of_missing_step(own, reference, *index, &shared)?))
        });
        let (Some(extra), Some((at, missing))) = (extra, missing) else {
            return extra.or(missing.map(|(_, missing)| missing));
        };
        let is_missing_first =
            (at, missing.own) < (own.steps[extra.own].at, extra.own) && missing.reference != extra.reference;
        Some(if is_missing_first { missing } else { extra })
    }

    /// The reference acts, and the program doesn't. If the program isn't even called, its previous call is to blame.
    fn of_missing_step(
        own: &SteppedRun,
        reference: &SteppedRun,
        index: usize,
        shared: &SharedVariables<'_>,
    ) -> Option<Self> {
        let missing =
            Some(&reference.steps[index]).filter(|step| step.at <= own.report.statistics.duration)?;
        let call = |run: &SteppedRun, step: &RunStep| {
            (step.at, step.process, discriminant(&run.event(step.event).kind))
        };
        let is_idle = |step: &RunStep| {
            call(own, step) == call(reference, missing) && shared.effects(own, step).is_empty()
        };
        let previous =
            || own.steps.iter().rposition(|step| step.at <= missing.at && step.process == missing.process);
        Some(Self { own: own.steps.iter().position(is_idle).or_else(previous)?, reference: Some(index) })
    }

    pub fn variables<'a>(
        self,
        own: &'a SteppedRun,
        reference: &'a SteppedRun,
    ) -> impl Iterator<Item = &'a str> {
        let (mine, theirs) = (
            &own.steps[self.own].changes,
            self.reference.map_or(&[][..], |index| &reference.steps[index].changes),
        );
        differing_variables(mine, theirs)
    }

    /// Returns what only the program does, and what only the reference does.
    fn phrases(
        self,
        own: &SteppedRun,
        reference: &SteppedRun,
        shows_ids: bool,
    ) -> (Vec<String>, Vec<String>) {
        let shared = SharedVariables::of(own, reference);
        let phrases = |run: &SteppedRun, index: usize| {
            let teller = StepTeller {
                trace: &run.report.trace,
                variables: &shared.names,
                is_detailed: true,
                shows_ids,
                outlines: false,
            };
            [teller.changes(&run.steps[index]), teller.outputs(&run.steps[index])].concat()
        };
        let (mine, theirs) = (
            phrases(own, self.own),
            self.reference.map(|index| phrases(reference, index)).unwrap_or_default(),
        );
        let only = |these: &[String], those: &[String]| {
            these.iter().filter(|phrase| !those.contains(phrase)).cloned().collect()
        };
        (only(&mine, &theirs), only(&theirs, &mine))
    }

    /// Returns whether the two steps would read the same without the IDs of their messages.
    pub fn is_only_in_ids(self, own: &SteppedRun, reference: &SteppedRun) -> bool {
        self.phrases(own, reference, false) == (Vec::new(), Vec::new())
    }

    /// Names the part of a message that differs, for messages that read the same once they are shortened.
    fn describe_detail(self, own: &SteppedRun, reference: &SteppedRun) -> Option<String> {
        let (mine, theirs) = (sent_bodies(own, self.own), sent_bodies(reference, self.reference?));
        mine.into_iter().zip(theirs).find_map(|(mine, theirs)| {
            let (path, [own_part, reference_part]) = differing_part("", [mine, theirs])?;
            let kind = theirs.get("type").and_then(Value::as_text).unwrap_or("message");
            Some(format!(
                "In the reference solution's `{kind}`, `{path}` is {reference_part}. Here it is {own_part}."
            ))
        })
    }

    /// If only given code runs in the differing step, it works with what the learner's code did last.
    pub fn cause(self, own: &SteppedRun, reference: &SteppedRun) -> StoryCause {
        let (differing, mut text) = (
            &own.steps[self.own],
            self.describe_reference(own, reference, self.is_only_in_ids(own, reference)),
        );
        let has_code = |step: &RunStep| step.process == differing.process && !step.lines.is_empty();
        let step = own.steps[..=self.own].iter().rposition(has_code).unwrap_or(self.own);
        if step != self.own {
            text = format!(
                "Your code last runs here before the node's step at {}, which differs from the solution's. About that step: {text}",
                differing.at
            );
        }
        StoryCause::at(step, text).about(self.variables(own, reference))
    }

    fn describe_reference(self, own: &SteppedRun, reference: &SteppedRun, shows_ids: bool) -> String {
        let (mut mine, mut theirs) = self.phrases(own, reference, shows_ids);
        mine.truncate(PHRASES_MAX);
        theirs.truncate(PHRASES_MAX);
        let (has_extra, mine, theirs) = (!mine.is_empty(), join_with_and(&mine), join_with_and(&theirs));
        let later =
            self.reference.map(|index| reference.steps[index].at).filter(|at| *at != own.steps[self.own].at);
        match (self.reference, later) {
            (None, _) => "In the run of the reference solution, this step has no such effect.".to_owned(),
            (_, Some(at)) => {
                format!("The reference solution does the same, but at {at} it wakes up and {theirs}.")
            }
            _ if theirs.is_empty() && has_extra => {
                format!("Unlike the reference solution, this program {mine}.")
            }
            _ if theirs.is_empty() => self.describe_detail(own, reference).unwrap_or_else(|| {
                "The reference solution does the same here, but not equally often.".to_owned()
            }),
            _ if has_extra => format!("Instead, the reference solution {theirs}."),
            _ => format!("Here the reference solution also {theirs}."),
        }
    }
}
