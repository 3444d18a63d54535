//! Tells a failing run in a few sentences, and compares it with the run of another program.
//!
//! 1. `steps` repeats the run, and `recorder` groups its events by the handler call that made them.
//! 2. `failure` and `operation` find the steps that the check names, and `value` follows its value.
//! 3. In a task, `takeover` proves which function is at fault, and `difference` finds its step. In a project, `clues`
//!    may find a step. `lines` ranks the lines of that step.
//! 4. `selection` picks the other steps, and `sentences` words them.
//!
//! Architecture Invariant: a story shows the check's message, but never reads it.

mod attributes;
mod changes;
mod clues;
mod comparison;
mod difference;
mod failure;
mod lines;
mod notation;
mod operation;
mod queries;
mod recorder;
mod selection;
mod sentences;
mod steps;
mod takeover;
mod value;

pub use clues::ClueMark;
pub use comparison::{ComparedEdit, compare};
pub(crate) use difference::with_sorted_keys;
pub(crate) use sentences::describe_message;
pub(crate) use takeover::{DecisiveCall, decisive_call};

use crate::programs::prepared::PreparedTask;
use clues::{ClueFacts, StoryCause};
use engine::Limits;
use failure::StoryFailure;
use python::CodeStatement;
use selection::StepSelection;
use sentences::StepTeller;
use std::collections::BTreeSet;
use steps::{RunEnd, SteppedRun};
use takeover::{FaultFinding, TaskMark};
use trace::{BrokenInvariant, Diagnostic, PartSelection, ScenarioReport};
use value::{FollowedValue, ValueLife};
use worker_api::failure::{FailingRun, ProgramPair, RunPlan, Story, StoryGap, StoryStep};
use worker_api::{ExternalFile, NodePrograms};

const GAP_STEPS_MAX: usize = 500;

const UNKNOWN_CAUSE: &str =
    "The cause isn't known, so no step is marked. It can be in any step before the failure.";

const INVARIANT_CAUSE: &str = "The mistake is in the last step, in an earlier one, or in the invariant.";

pub struct ExplainedFailure {
    pub report: ScenarioReport,
    pub story: Story,
}

/// Repeats a run up to its failure. The report has only the failing check, because the others may need parts that
/// were left out.
///
/// # Errors
/// Fails like [`crate::run`].
pub fn explain(programs: &ProgramPair, failing: &FailingRun) -> Result<ExplainedFailure, Vec<Diagnostic>> {
    let explained = ExplainedRun::record(programs, failing)?;
    let story = explained.story()?;
    let mut report = explained.run.report;
    report.checks.retain(|check| check.name == failing.check);
    report.broken_invariant.take_if(|broken| broken.check_name() != failing.check);
    if matches!(failing.plan, RunPlan::Seeded { parts: PartSelection::Only(_), .. }) {
        report.title = format!("Shortened from: {}", report.title);
    }
    Ok(ExplainedFailure { report, story })
}

/// Returns the mark of every clue that applies to a run, so that a benchmark can judge each clue alone.
///
/// # Errors
/// Fails like [`crate::run`].
pub fn marks_of_clues(
    programs: &ProgramPair,
    failing: &FailingRun,
) -> Result<Vec<ClueMark>, Vec<Diagnostic>> {
    let explained = ExplainedRun::record(programs, failing)?;
    let Some(facts) = explained.facts() else { return Ok(Vec::new()) };
    let statements = explained.statements()?;
    let lines = |cause: &StoryCause| lines::likeliest_lines(&explained.run, cause, &statements);
    Ok(facts.all_causes().map(|(clue, cause)| ClueMark { clue, lines: lines(&cause) }).collect())
}

struct ExplainedRun<'a> {
    programs: &'a ProgramPair,
    failing: &'a FailingRun,
    is_about_invariant: bool,
    run: SteppedRun,
    /// This is `None` if the check doesn't fail in this run.
    failure: Option<StoryFailure>,
    value: Option<FollowedValue>,
    /// Another design differs from the reference in every step, so any difference would mislead.
    has_own_design: bool,
}

impl<'a> ExplainedRun<'a> {
    fn record(programs: &'a ProgramPair, failing: &'a FailingRun) -> Result<Self, Vec<Diagnostic>> {
        // An invariant often breaks nearer to the mistake than the check does.
        let task = PreparedTask::of(&programs.own)?.with_invariants(&programs.own.source);
        let end = RunEnd::AtFailureOf(&failing.check);
        let mut run = SteppedRun::record(&task, &failing.plan, Limits::default(), end)?;
        run.report.checks = run.report.checks_with_invariant();
        let failure = StoryFailure::of(&run, &failing.check);
        let mut value = None;
        if let Some(failure) = &failure {
            value = FollowedValue::of(&run, failure);
            run.add_details(&programs.own, failing, value.as_ref())?;
        }
        let is_external = ExternalFile::parse(&programs.own.source).is_some();
        let has_own_design = task.is_project || is_external;
        let is_about_invariant = BrokenInvariant::is_check_name(&failing.check);
        Ok(Self { programs, failing, is_about_invariant, run, failure, value, has_own_design })
    }

    fn facts(&self) -> Option<ClueFacts<'_>> {
        let life = self.value.as_ref().and_then(|value| ValueLife::of(&self.run, value));
        Some(ClueFacts { run: &self.run, failure: self.failure.as_ref()?, life })
    }

    fn story(&self) -> Result<Story, Vec<Diagnostic>> {
        let Some(facts) = self.facts() else { return Ok(Story::default()) };
        let mut statements = self.statements()?;
        let mut variables = self.told_variables();
        let mut unknown = if self.is_about_invariant { INVARIANT_CAUSE } else { UNKNOWN_CAUSE }.to_owned();
        let is_module = matches!(self.programs.own.spec.node_programs, NodePrograms::Module(_));
        let cause = if self.has_own_design || is_module {
            facts.all_causes().next().map(|(_, cause)| cause)
        } else {
            match takeover::find_fault(self.programs, self.failing, &facts, &statements)? {
                FaultFinding::Marked(TaskMark { cause, suspects, differing_variables }) => {
                    statements = suspects;
                    variables.extend(differing_variables);
                    Some(cause)
                }
                FaultFinding::Located(text) => {
                    unknown = text;
                    None
                }
                FaultFinding::Unknown => clues::exception(&facts).filter(|cause| cause.line.is_some()),
            }
        };
        let marked = cause.as_ref().map(|cause| cause.step);
        let selection = StepSelection::new(&facts, marked);
        let chosen = if self.has_own_design {
            selection.for_any_design()
        } else {
            selection.for_task(&self.failing.plan)
        };
        let lines = cause.as_ref().map(|cause| lines::likeliest_lines(&self.run, cause, &statements));
        Ok(Story {
            steps: self.tell(&facts, &chosen, marked, &variables),
            suspect: marked.map(|step| chosen.binary_search(&step).expect("the marked step is chosen")),
            suspect_lines: lines.unwrap_or_default(),
            cause: cause.map_or(unknown, |cause| cause.text),
            reason: Some(facts.failure.reason.clone()),
        })
    }

    /// A program that has reported no lines needn't be Python.
    fn statements(&self) -> Result<Vec<CodeStatement<'a>>, Vec<Diagnostic>> {
        if self.run.steps.iter().all(|step| step.lines.is_empty()) {
            return Ok(Vec::new());
        }
        python::code_statements(&self.programs.own.source).map_err(|error| vec![error])
    }

    fn tell(
        &self,
        facts: &ClueFacts<'_>,
        chosen: &[usize],
        marked: Option<usize>,
        variables: &BTreeSet<&str>,
    ) -> Vec<StoryStep> {
        assert!(chosen.is_sorted(), "a story is told in the order of its run");
        let brief = StepTeller::new(&self.run, variables);
        let in_detail = StepTeller { is_detailed: true, ..brief };
        let tell_step = |index: usize| {
            let teller = if marked == Some(index) { &in_detail } else { &brief };
            StoryStep { note: self.note(facts, index), ..teller.step(&self.run.steps[index]) }
        };
        let mut told = Vec::new();
        let mut gap_start = 0;
        for &index in chosen {
            let untold = self.run.steps_where(gap_start..index, SteppedRun::is_eventful);
            let steps = untold.iter().copied().take(GAP_STEPS_MAX).map(tell_step).collect();
            told.push(StoryStep { gap_before: StoryGap { count: untold.len(), steps }, ..tell_step(index) });
            gap_start = index + 1;
        }
        told
    }

    fn told_variables(&self) -> BTreeSet<&str> {
        match self.programs.own.spec.node_programs {
            NodePrograms::Module(_) => self.run.variable_names.iter().map(String::as_str).collect(),
            _ => self.run.variables_in(&self.programs.own.source),
        }
    }

    /// Says what a step has to do with the failure.
    fn note(&self, facts: &ClueFacts<'_>, step: usize) -> Option<String> {
        let mut sentences = Vec::new();
        // The name of a node in a request is an address, and no value that the reader could follow.
        let is_name = |word: &str| self.run.report.trace.processes.iter().any(|process| process.name == word);
        if let Some(value) = self.value.as_ref().filter(|value| value.origin == step && !is_name(&value.word))
        {
            sentences.push(format!("This request brings the value {}.", value.word));
        }
        if let Some(life) = &facts.life {
            sentences.extend(life.note(step));
        }
        if facts.failure.promise.is_some_and(|promise| promise.decision == step) {
            sentences.push("The client relies on this response, but the failure contradicts it.".to_owned());
        }
        if let Some(broken) = &self.run.report.broken_invariant
            && self.run.breaking_step() == Some(step)
        {
            let named = format!("This step breaks the invariant `{}`. {}", broken.name, broken.message);
            let sentence =
                if self.is_about_invariant { "This step breaks the invariant." } else { named.trim_end() };
            sentences.push(sentence.to_owned());
        }
        (!sentences.is_empty()).then(|| sentences.join(" "))
    }
}
