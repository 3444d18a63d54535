//! Finds the first step in which two programs act differently. Only what both have in common counts: messages, kinds
//! of disk operations, errors, and variables of the same name.

use super::changes::{OldValue, VariableChange, differing_variables};
use super::notation::{if_short, python_text};
use super::sentences::{StepTeller, type_of};
use super::steps::{RunStep, SteppedRun};
use std::collections::{BTreeMap, BTreeSet};
use std::mem::discriminant;
use trace::{EventId, EventKind, Payload, ProcessId, Time, Value};

/// A message's number depends on the order of a step's messages, and the text of an error is the program's own choice.
fn is_free(body: &Value, field: &str) -> bool {
    field == "msg_id" || field == "text" && type_of(body) == "error"
}

/// One thing that a step does.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub struct ComparedEffect {
    /// The type of a message, the kind of a disk operation, or the name of a variable.
    topic: String,
    content: String,
}

impl ComparedEffect {
    fn of_output(run: &SteppedRun, output: EventId) -> Self {
        match &run.event(output).kind {
            EventKind::Send { to, payload, .. } => match &**payload {
                Payload::Body(body) => {
                    Self { topic: type_of(body), content: format!("{to:?}{}", with_sorted_keys(body)) }
                }
                Payload::Text(text) => Self { topic: String::new(), content: format!("{to:?}{text}") },
            },
            EventKind::Disk { op, .. } => Self { topic: op.name().to_owned(), content: String::new() },
            _ => Self { topic: "stops".to_owned(), content: String::new() },
        }
    }

    fn of_change(change: &VariableChange) -> Self {
        let name = change.variable.split('[').next().unwrap_or_default();
        Self { topic: format!("`{name}`"), content: change.key.clone() }
    }
}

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

    fn has(&self, step: &RunStep, change: &VariableChange) -> bool {
        step.at < self.until && self.names.contains(change.variable.as_str())
    }

    /// Returns what a step does, in a form in which the order of messages and of their fields doesn't matter.
    pub fn effects(&self, run: &SteppedRun, step: &RunStep) -> Vec<ComparedEffect> {
        let outputs = step.outputs.iter().map(|output| ComparedEffect::of_output(run, *output));
        let changes =
            step.changes.iter().filter(|change| self.has(step, change)).map(ComparedEffect::of_change);
        let mut effects = Vec::from_iter(outputs.chain(changes));
        effects.sort_unstable();
        effects
    }
}

/// Also leaves out the fields that a program may choose freely.
pub fn with_sorted_keys(value: &Value) -> Value {
    match value {
        Value::List(items) => Value::List(items.iter().map(with_sorted_keys).collect()),
        Value::Map(pairs) => {
            let pairs = pairs.iter().filter(|(key, _)| !is_free(value, key));
            let mut pairs: Vec<_> = pairs.map(|(key, item)| (key.clone(), with_sorted_keys(item))).collect();
            pairs.sort_unstable_by(|a, b| a.0.cmp(&b.0));
            Value::Map(pairs)
        }
        other => other.clone(),
    }
}

/// A part of a message that differs between two programs.
struct FieldDifference {
    path: String,
    /// The values of the program and of the reference, unless they are too long.
    values: [Option<String>; 2],
}

/// Finds the first part in which two values differ. The order of keys doesn't matter.
fn differing_field(path: &str, values: [Option<&Value>; 2]) -> Option<FieldDifference> {
    match values {
        [Some(body @ Value::Map(first)), Some(Value::Map(second))] => {
            first.iter().chain(second).filter(|(key, _)| !is_free(body, key)).find_map(|(key, _)| {
                let path = if path.is_empty() { key.clone() } else { format!("{path}[{key:?}]") };
                differing_field(&path, values.map(|value| value?.get(key)))
            })
        }
        [Some(Value::List(first)), Some(Value::List(second))]
            if first.len() == second.len() && if_short(python_text(values[0]?)).is_none() =>
        {
            let mut pairs = first.iter().zip(second).enumerate();
            pairs.find_map(|(index, (one, other))| {
                differing_field(&format!("{path}[{index}]"), [Some(one), Some(other)])
            })
        }
        [first, second] => (first != second).then(|| FieldDifference {
            path: path.to_owned(),
            values: values.map(|value| if_short(value.map_or_else(|| "missing".to_owned(), python_text))),
        }),
    }
}

/// Two steps count as the same one if all of this is equal.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct StepKey {
    at: Time,
    process: Option<ProcessId>,
    effects: Vec<ComparedEffect>,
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

fn first_only_in(these: &[String], those: &[String]) -> Option<String> {
    these.iter().find(|phrase| !those.contains(phrase)).cloned()
}

#[derive(Clone, Copy)]
pub struct StepDifference<'a> {
    own: &'a SteppedRun,
    reference: &'a SteppedRun,
    shared: &'a SharedVariables<'a>,
    pub own_step: usize,
    /// This is `None` if the reference does nothing at that moment.
    reference_step: Option<usize>,
}

struct DifferingMessage {
    kind: String,
    field: FieldDifference,
}

impl<'a> StepDifference<'a> {
    pub fn first(
        own: &'a SteppedRun,
        reference: &'a SteppedRun,
        shared: &'a SharedVariables<'a>,
    ) -> Option<Self> {
        let own_keys = step_keys(own, shared);
        let reference_keys = step_keys(reference, shared);
        let missing_steps = unmatched(&reference_keys, &own_keys);
        let missing = missing_steps.first().and_then(|step| {
            let own_step = Self::step_that_misses(own, reference, *step, &own_keys)?;
            Some(Self { own, reference, shared, own_step, reference_step: Some(*step) })
        });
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
        Some(Self { own, reference, shared, own_step, reference_step })
    }

    /// The reference acts, and the program doesn't. If the program isn't even called, its previous call is to blame.
    fn step_that_misses(
        own: &SteppedRun,
        reference: &SteppedRun,
        index: usize,
        own_keys: &[StepKey],
    ) -> Option<usize> {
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
        idle.or(previous)
    }

    pub fn variables(self) -> impl Iterator<Item = &'a str> {
        let theirs = self.reference_step.map_or(&[][..], |step| &self.reference.steps[step].changes);
        differing_variables(&self.own.steps[self.own_step].changes, theirs)
    }

    /// Returns the values that only the reference changes in this step. Until then, both runs have had the same ones.
    pub fn untouched_values(self) -> impl Iterator<Item = &'a OldValue> {
        let own = &self.own.steps[self.own_step];
        let twin = self.reference_step.map(|step| &self.reference.steps[step]);
        let theirs = twin.filter(|twin| is_same_moment(own, twin)).into_iter().flat_map(|twin| &twin.changes);
        let shared = theirs.filter(move |change| self.shared.has(own, change)).map(|change| &change.old);
        shared.filter(move |old| {
            let mut paths = own.changes.iter().map(|change| &change.old.path);
            !paths.any(|path| path.starts_with(&old.path) || old.path.starts_with(path))
        })
    }

    /// Returns the effects of the program's step, and those of the reference's.
    fn effects(self) -> [Vec<ComparedEffect>; 2] {
        let theirs =
            self.reference_step.map(|step| self.shared.effects(self.reference, &self.reference.steps[step]));
        [self.shared.effects(self.own, &self.own.steps[self.own_step]), theirs.unwrap_or_default()]
    }

    /// Returns the topics of the effects that only one of the two steps has.
    pub fn topics(self) -> Vec<String> {
        let [mine, theirs] = self.effects();
        let differing = mine.iter().chain(&theirs).filter(|it| mine.contains(it) != theirs.contains(it));
        differing.map(|effect| effect.topic.clone()).collect()
    }

    /// Returns the variables and the field that differ.
    pub fn names(self) -> Vec<String> {
        let field = self.differing_message().map(|message| message.field.path);
        self.variables().map(str::to_owned).chain(field).collect()
    }

    /// Returns the first thing that only the program does, and the same for the reference.
    fn phrases(self) -> [Option<String>; 2] {
        let phrases = |run: &SteppedRun, step: usize, others: &[ComparedEffect]| {
            let mut rest = run.steps[step].clone();
            rest.outputs.retain(|output| !others.contains(&ComparedEffect::of_output(run, *output)));
            rest.changes.retain(|change| !others.contains(&ComparedEffect::of_change(change)));
            let teller = StepTeller::new(run, &self.shared.names);
            [teller.outputs(&rest), teller.changes(&rest)].concat()
        };
        let [own_effects, reference_effects] = self.effects();
        let mine = phrases(self.own, self.own_step, &reference_effects);
        let theirs =
            self.reference_step.map_or(Vec::new(), |step| phrases(self.reference, step, &own_effects));
        [first_only_in(&mine, &theirs), first_only_in(&theirs, &mine)]
    }

    /// If both steps send the same types of messages to the same receivers, returns the first one that differs.
    fn differing_message(self) -> Option<DifferingMessage> {
        let sent = |run: &'a SteppedRun, step: usize| {
            let mut bodies =
                Vec::from_iter(run.sent(step).filter_map(|message| Some((message.to, message.body()?))));
            bodies.sort_by_key(|(to, _)| *to);
            bodies
        };
        let mine = sent(self.own, self.own_step);
        let theirs = sent(self.reference, self.reference_step?);
        let mut pairs = mine.iter().zip(&theirs);
        let are_alike =
            pairs.clone().all(|(one, other)| one.0 == other.0 && type_of(one.1) == type_of(other.1));
        if mine.len() != theirs.len() || !are_alike {
            return None;
        }
        pairs.find_map(|((_, one), (_, other))| {
            Some(DifferingMessage {
                kind: type_of(one),
                field: differing_field("", [Some(one), Some(other)])?,
            })
        })
    }

    /// Says what the node does with our code, and with the learner's. The sentence stands under the step at `marked_at`.
    pub fn describe(self, marked_at: Time) -> Option<String> {
        let own = &self.own.steps[self.own_step];
        let node = self.own.name(own.process?);
        let at = self.reference_step.map_or(own.at, |step| self.reference.steps[step].at);
        let when = if at == marked_at { "here".to_owned() } else { format!("at {}", at.label()) };
        if let Some(DifferingMessage { kind, field: FieldDifference { path, values } }) =
            self.differing_message()
            && let Some(path) = if_short(path).filter(|_| at == own.at)
        {
            let field = format!("With ours, {node} sends `{kind}` {when}, and its `{path}` is");
            return Some(match values {
                [Some(mine), Some(theirs)] => format!("{field} {theirs}. With yours, it is {mine}."),
                _ => format!("{field} different."),
            });
        }
        Some(match self.phrases() {
            [None, None] => return None,
            [Some(mine), None] => format!("With yours, {node} {mine} {when}. With ours, it doesn't."),
            [Some(mine), Some(theirs)] if at == own.at => {
                format!("With ours, {node} {theirs} {when}. With yours, it {mine}.")
            }
            [_, Some(theirs)] => format!("With ours, {node} {theirs} {when}. With yours, it doesn't."),
        })
    }
}
