//! Picks the steps that a story tells: the marked step, the faults, and a few others in order of importance.

use super::clues::ClueFacts;
use super::steps::SteppedRun;
use super::value::ValueLife;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use trace::EventKind;
use worker_api::failure::RunPlan;

/// Beside its faults and the changes of its value, the story of a task has at most this many steps.
const TASK_STEPS_MAX: usize = 9;
const PROJECT_STEPS_MAX: usize = 14;
/// A run with at most this many steps is told in full.
const SHORT_RUN_STEPS_MAX: usize = 8;
/// A search finds a shortest run, so every one of its steps is needed.
const SEARCH_STEPS_MAX: usize = 25;
/// A run has more faults than these only if it hardly shrinks. The earlier ones are then in the gaps.
const FAULTS_MAX: usize = 40;
const MESSAGE_FAULTS_MAX: usize = 12;
/// The followed value changes more often only if it moves in a circle.
const VALUE_CHANGES_MAX: usize = 20;
const FALLS_MAX: usize = 3;
/// A list is a log, and not a queue, if it changes at least this many times for each cut.
const CHANGES_PER_CUT_MIN: usize = 3;

pub struct StepSelection<'a> {
    run: &'a SteppedRun,
    facts: &'a ClueFacts<'a>,
    marked: Option<usize>,
    /// Steps from here on come after the failure and the mark.
    end: usize,
    /// The candidates, the most important first.
    ranked: Vec<usize>,
}

impl<'a> StepSelection<'a> {
    /// The marked step is always told.
    pub fn new(facts: &'a ClueFacts<'a>, marked: Option<usize>) -> Self {
        let end = facts.failure.end(facts.run).max(marked.map_or(0, |step| step + 1));
        let mut selection = Self { run: facts.run, facts, marked, end, ranked: Vec::new() };
        selection.add(1, marked);
        selection.add(1, facts.failure.promise.map(|promise| promise.decision));
        if let Some(step) = facts.run.breaking_step() {
            selection.add(2, std::iter::once(step).chain(facts.run.causes(step)));
        }
        selection
    }

    /// Returns the chosen steps in ascending order.
    pub fn for_task(mut self, plan: &RunPlan) -> Vec<usize> {
        let run = self.run;
        let eventful = run.steps_where(0..run.steps.len(), SteppedRun::is_eventful);
        let is_search = matches!(plan, RunPlan::Moves { .. });
        if eventful.len() <= if is_search { SEARCH_STEPS_MAX } else { SHORT_RUN_STEPS_MAX } {
            self.add(eventful.len(), eventful);
            return self.with_faults(usize::MAX);
        }
        let witness = &self.facts.failure.witness;
        self.add(3, witness.iter().rev().copied());
        self.add(1, witness.iter().copied());
        self.add(1, self.last_output_before_crash());
        self.add(2, self.earlier_changes_of_node(self.marked.unwrap_or(self.end - 1)));
        self.add(3, self.steps_of_value());
        self.add(3, self.latest(SteppedRun::is_request));
        self.add(3, witness.last().into_iter().flat_map(|last| run.causes(*last)));
        self.add(1, self.latest(SteppedRun::is_eventful));
        self.with_faults(TASK_STEPS_MAX)
    }

    /// Like [`Self::for_task`], for a program in which most steps may be heartbeats. It prefers steps that are rare.
    pub fn for_any_design(mut self) -> Vec<usize> {
        let run = self.run;
        let witness = &self.facts.failure.witness;
        self.add(4, witness.iter().rev().copied());
        self.add(3, self.cuts_of_logs());
        self.add(5, self.steps_of_value());
        if let Some(marked) = self.marked.filter(|step| !run.is_request(*step)) {
            self.add(1, run.causes(marked));
        }
        self.add(2, witness.iter().copied());
        if self.facts.life.is_none() {
            self.add(1, self.lost_consequence());
        }
        self.add(1, self.last_output_before_crash());
        self.add(4, self.rare_changes());
        self.add(2, self.latest(|run, step| run.is_request(step) && run.has_changes(step)));
        let end = self.end;
        let mut chosen = self.with_faults(PROJECT_STEPS_MAX);
        chosen.extend(falls_of_told_numbers(run, &chosen, end));
        chosen.sort_unstable();
        chosen
    }

    /// Adds the first `count` of these steps.
    fn add(&mut self, count: usize, steps: impl IntoIterator<Item = usize>) {
        for step in steps.into_iter().take(count) {
            assert!(step < self.run.steps.len(), "a candidate is a step of the run");
            if !self.ranked.contains(&step) {
                self.ranked.push(step);
            }
        }
    }

    /// Shrinking has left only the faults that the failure or its message needs, so all of them are told.
    fn with_faults(self, steps_max: usize) -> Vec<usize> {
        let mut chosen: BTreeSet<usize> = self.ranked.iter().copied().take(steps_max).collect();
        let faults = self.run.steps_where(0..self.run.steps.len(), SteppedRun::is_fault);
        for fault in faults.into_iter().rev().take(FAULTS_MAX) {
            chosen.insert(fault);
            chosen.extend(self.run.end_of_fault(fault));
        }
        chosen.extend(self.latest(SteppedRun::is_message_fault).into_iter().take(MESSAGE_FAULTS_MAX));
        chosen.extend(self.facts.life.iter().flat_map(ValueLife::changes).take(VALUE_CHANGES_MAX));
        chosen.into_iter().collect()
    }

    fn latest(&self, selects: fn(&SteppedRun, usize) -> bool) -> Vec<usize> {
        let mut steps = self.run.steps_where(0..self.end, selects);
        steps.reverse();
        steps
    }

    fn steps_of_value(&self) -> Vec<usize> {
        self.facts.life.iter().flat_map(ValueLife::main_steps).collect()
    }

    fn earlier_changes_of_node(&self, anchor: usize) -> Vec<usize> {
        let mut steps = self.latest(SteppedRun::has_changes);
        steps
            .retain(|step| *step < anchor && self.run.steps[*step].process == self.run.steps[anchor].process);
        steps
    }

    fn last_output_before_crash(&self) -> Option<usize> {
        (0..self.end).rev().find_map(|crash| {
            let EventKind::Kill { process } = *self.run.trigger(crash) else { return None };
            self.run.steps[..crash]
                .iter()
                .rposition(|step| step.process == Some(process) && !step.outputs.is_empty())
        })
    }

    /// Returns a dropped message that a step of the witness has caused. Many programs send from a timer instead, so
    /// any dropped message of the first step's node will do.
    fn lost_consequence(&self) -> Option<usize> {
        let witness = &self.facts.failure.witness;
        let first = *witness.first()?;
        let drops = self.run.steps_where(first..self.end, SteppedRun::is_drop);
        let is_caused = |drop: &&usize| {
            self.run.causes(**drop).take_while(|step| *step >= first).any(|step| witness.contains(&step))
        };
        let is_from_node = |drop: &&usize| {
            self.run.received(**drop).map(|message| message.from) == self.run.steps[first].process
        };
        drops.iter().find(is_caused).or_else(|| drops.iter().find(is_from_node)).copied()
    }

    /// Returns the steps that cut the end off a list that otherwise grows, the latest first.
    fn cuts_of_logs(&self) -> Vec<usize> {
        let mut cuts: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
        for (index, step) in self.run.steps[..self.end].iter().enumerate() {
            for change in step.changes.iter().filter(|change| change.cuts_list) {
                cuts.entry(&change.variable).or_default().push(index);
            }
        }
        let counts = self.run.change_counts();
        cuts.retain(|variable, steps| counts[*variable] >= CHANGES_PER_CUT_MIN * steps.len());
        let steps: BTreeSet<usize> = cuts.into_values().flatten().collect();
        steps.into_iter().rev().collect()
    }

    /// Returns the last change of each variable since the witness began, unless it is told anyway. Variables that change
    /// least often come first, such as a node's role.
    fn rare_changes(&self) -> Vec<usize> {
        let start = self.facts.failure.witness.first().copied().unwrap_or(0);
        let counts = self.run.change_counts();
        let mut last_changes = BTreeMap::new();
        for index in
            (start..self.end).filter(|step| !self.ranked.contains(step) && !self.run.is_restart(*step))
        {
            let variables = self.run.steps[index].changes.iter().map(|change| &change.variable);
            if let Some(rarest) = variables.min_by_key(|variable| counts[*variable]) {
                last_changes.insert(rarest, (counts[rarest], Reverse(index)));
            }
        }
        let ranked: BTreeSet<_> = last_changes.into_values().collect();
        ranked.into_iter().map(|(_, Reverse(index))| index).collect()
    }
}

/// Returns the last untold steps that lower a number which a told step has raised. The story would mislead without them.
fn falls_of_told_numbers(run: &SteppedRun, told: &[usize], end: usize) -> Vec<usize> {
    let mut raised = BTreeSet::new();
    let mut falls = BTreeSet::new();
    for (index, step) in run.steps[..end].iter().enumerate() {
        let is_told = told.binary_search(&index).is_ok();
        for (path, has_grown) in step.changes.iter().filter_map(|change| change.number.as_ref()) {
            let number = (step.process, path);
            if *has_grown && is_told {
                raised.insert(number);
            } else if !has_grown && raised.remove(&number) && !is_told {
                falls.insert(index);
            }
        }
    }
    falls.into_iter().rev().take(FALLS_MAX).collect()
}
