//! Finds the first step in which two programs act differently. Only what both have in common counts: messages, kinds
//! of disk operations, errors, and variables of the same name.

use super::changes::{differing_part, differing_variables};
use super::clues::StoryCause;
use super::queries::StepMessage;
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
        let outputs = step.outputs.iter().map(|output| match &run.event(*output).kind {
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
    let mut sent: Vec<_> = run.sent(step).collect();
    sent.sort_by_key(|message| message.to);
    sent.into_iter().filter_map(StepMessage::body).collect()
}

/// Two steps count as the same one if all of this is equal.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct StepKey {
    at: Time,
    process: Option<ProcessId>,
    effects: Vec<String>,
}

fn step_keys(run: &SteppedRun, shared: &SharedVariables<'_>) -> Vec<StepKey> {
    let key =
        |step: &RunStep| StepKey { at: step.at, process: step.process, effects: shared.effects(run, step) };
    run.steps.iter().map(key).collect()
}

/// Returns the steps with effects that the other run doesn't have.
fn unmatched(keys: &[StepKey], other_keys: &[StepKey]) -> Vec<usize> {
    let mut available: BTreeMap<&StepKey, usize> = BTreeMap::new();
    for key in other_keys {
        *available.entry(key).or_default() += 1;
    }
    let mut steps = Vec::new();
    for (step, key) in keys.iter().enumerate() {
        match available.get_mut(key) {
            _ if key.effects.is_empty() => {}
            Some(count) if *count > 0 => *count -= 1,
            _ => steps.push(step),
        }
    }
    steps
}

fn is_same_moment(first: &RunStep, second: &RunStep) -> bool {
    first.at == second.at && first.process == second.process
}

fn phrases_only_in(these: &[String], those: &[String]) -> Vec<String> {
    these.iter().filter(|phrase| !those.contains(phrase)).take(PHRASES_MAX).cloned().collect()
}

#[derive(Clone, Copy)]
pub struct StepDifference<'a> {
    own: &'a SteppedRun,
    reference: &'a SteppedRun,
    pub own_step: usize,
    /// This is `None` if the reference does nothing at that moment.
    reference_step: Option<usize>,
}

impl<'a> StepDifference<'a> {
    pub fn first(own: &'a SteppedRun, reference: &'a SteppedRun) -> Option<Self> {
        let shared = SharedVariables::of(own, reference);
        let own_keys = step_keys(own, &shared);
        let reference_keys = step_keys(reference, &shared);
        let missing_steps = unmatched(&reference_keys, &own_keys);
        let missing =
            missing_steps.first().and_then(|step| Self::of_missing_step(own, reference, *step, &own_keys));
        let Some(&own_step) = unmatched(&own_keys, &reference_keys).first() else { return missing };
        let extra = &own.steps[own_step];
        let reference_step =
            missing_steps.iter().copied().find(|step| is_same_moment(extra, &reference.steps[*step]));
        if let Some(missing) = missing
            && missing.reference_step != reference_step
            && (reference.steps[missing_steps[0]].at, missing.own_step) < (extra.at, own_step)
        {
            return Some(missing);
        }
        Some(Self { own, reference, own_step, reference_step })
    }

    /// The reference acts, and the program doesn't. If the program isn't even called, its previous call is to blame.
    fn of_missing_step(
        own: &'a SteppedRun,
        reference: &'a SteppedRun,
        index: usize,
        own_keys: &[StepKey],
    ) -> Option<Self> {
        assert_eq!(own_keys.len(), own.steps.len(), "each step has a key");
        let missing = &reference.steps[index];
        if missing.at > own.report.statistics.duration {
            return None;
        }
        let idle = (0..own.steps.len()).find(|step| {
            is_same_moment(&own.steps[*step], missing)
                && discriminant(own.trigger(*step)) == discriminant(reference.trigger(index))
                && own_keys[*step].effects.is_empty()
        });
        let previous =
            own.steps.iter().rposition(|step| step.at <= missing.at && step.process == missing.process);
        Some(Self { own, reference, own_step: idle.or(previous)?, reference_step: Some(index) })
    }

    pub fn variables(self) -> impl Iterator<Item = &'a str> {
        let theirs = self.reference_step.map_or(&[][..], |step| &self.reference.steps[step].changes);
        differing_variables(&self.own.steps[self.own_step].changes, theirs)
    }

    /// Returns what only the program does, and what only the reference does.
    fn phrases(self, shows_ids: bool) -> [Vec<String>; 2] {
        let shared = SharedVariables::of(self.own, self.reference);
        let phrases = |run: &SteppedRun, step: usize| {
            let teller = StepTeller { shows_ids, ..StepTeller::new(run, &shared.names) };
            [teller.changes(&run.steps[step]), teller.outputs(&run.steps[step])].concat()
        };
        let mine = phrases(self.own, self.own_step);
        let theirs = self.reference_step.map_or(Vec::new(), |step| phrases(self.reference, step));
        [phrases_only_in(&mine, &theirs), phrases_only_in(&theirs, &mine)]
    }

    /// Returns whether the two steps would read the same without the IDs of their messages.
    pub fn is_only_in_ids(self) -> bool {
        self.phrases(false).iter().all(Vec::is_empty)
    }

    /// If only given code runs in the differing step, it works with what the learner's code did last.
    pub fn cause(self) -> StoryCause {
        let differing = &self.own.steps[self.own_step];
        let has_code = |step: &RunStep| step.process == differing.process && !step.lines.is_empty();
        let step = self.own.steps[..=self.own_step].iter().rposition(has_code).unwrap_or(self.own_step);
        let mut text = self.describe();
        if step != self.own_step {
            text = format!(
                "Your code last runs here before the node's step at {}, which differs from the solution's. About that step: {text}",
                differing.at
            );
        }
        StoryCause::at(step, text).about(self.variables())
    }

    fn describe(self) -> String {
        let Some(reference_step) = self.reference_step else {
            return "In the run of our solution, this step has no such effect.".to_owned();
        };
        let [mine, theirs] = self.phrases(self.is_only_in_ids()).map(|phrases| join_with_and(&phrases));
        let at = self.reference.steps[reference_step].at;
        if at != self.own.steps[self.own_step].at {
            return format!("Our solution does the same, but at {at} it wakes up and {theirs}.");
        }
        match (mine.is_empty(), theirs.is_empty()) {
            (true, true) => self.describe_detail(reference_step),
            (true, false) => format!("Here our solution also {theirs}."),
            (false, true) => format!("Unlike our solution, this program {mine}."),
            (false, false) => format!("Instead, our solution {theirs}."),
        }
    }

    /// Names the part of a message that differs, for messages that read the same once they are shortened.
    fn describe_detail(self, reference_step: usize) -> String {
        let own_bodies = sent_bodies(self.own, self.own_step);
        for (mine, theirs) in own_bodies.into_iter().zip(sent_bodies(self.reference, reference_step)) {
            if let Some((path, [own_part, reference_part])) = differing_part("", [mine, theirs]) {
                let kind = theirs.get("type").and_then(Value::as_text).unwrap_or("message");
                return format!(
                    "In our solution's `{kind}`, `{path}` is {reference_part}. Here it is {own_part}."
                );
            }
        }
        "Our solution does the same here, but not equally often.".to_owned()
    }
}
