//! Tells a failing run in a few sentences, and compares it with the run of another program.
//!
//! `steps` groups the events of a trace by the handler call that made them. The marked step is the first `difference`
//! from the reference solution. Without one, `cause` follows the `value`, or uses the `contrast` with runs that pass.
//! `lines` ranks the lines of that step. `selection` or `outside` picks the other steps, and `sentences` words them.

mod cause;
mod changes;
mod comparison;
mod contrast;
mod difference;
mod lines;
mod outline;
mod outside;
mod recorder;
mod selection;
mod sentences;
mod steps;
mod value;

pub use comparison::compare;
pub(crate) use sentences::describe_message;

use crate::prepared::PreparedTask;
use crate::trial::limits_beyond;
use cause::{StoryCause, UNKNOWN_CAUSE};
use contrast::Contrast;
use difference::StepDifference;
use engine::Limits;
use protocol::failure::{FailingRun, ProgramPair, RunPlan, Story, StoryGap, StoryStep, TaskProgram};
use protocol::{ExternalFile, NodePrograms, SOLUTION_FILE};
use selection::{end_of_fault, is_eventful, witness_steps};
use sentences::StepTeller;
use std::collections::BTreeSet;
use steps::{RunEnd, SteppedRun};
use trace::{Diagnostic, EventId, PartSelection, ScenarioReport, Time};
use value::{FollowedValue, ValueLife};

const GAP_STEPS_MAX: usize = 500;
/// The story of a task gets this many more steps for the followed value.
const VALUE_STEPS_MAX: usize = 3;

/// Repeats a run up to its failure. The report has only the failing check, because the others may need parts that
/// were left out.
///
/// # Errors
/// Fails like [`crate::run`].
pub fn explain(
    programs: &ProgramPair,
    failing: &FailingRun,
) -> Result<(ScenarioReport, Story), Vec<Diagnostic>> {
    let task = PreparedTask::of(&programs.own)?;
    let mut own =
        SteppedRun::record(&task, &failing.plan, Limits::default(), RunEnd::AtFailureOf(&failing.check))?;
    own.report.checks.retain(|check| check.name == failing.check);
    let story =
        match own.failure(&failing.check).map(|(witness, reason)| (witness.to_vec(), reason.to_owned())) {
            Some((witness, reason)) => {
                // Another design differs from the reference in every step, so any difference would mislead.
                let has_own_design = task.is_project
                    || task.is_maelstrom
                    || ExternalFile::parse(&programs.own.source).is_some();
                ExplainedFailure { programs, failing, witness, reason, has_own_design }.story(&mut own)?
            }
            None => Story::default(),
        };
    if matches!(failing.plan, RunPlan::Seeded { parts: PartSelection::Only(_), .. }) {
        own.report.title = format!("Shrunk from: {}", own.report.title);
    }
    Ok((own.report, story))
}

struct ExplainedFailure<'a> {
    programs: &'a ProgramPair,
    failing: &'a FailingRun,
    witness: Vec<EventId>,
    reason: String,
    has_own_design: bool,
}

impl ExplainedFailure<'_> {
    fn story(self, own: &mut SteppedRun) -> Result<Story, Vec<Diagnostic>> {
        let (TaskProgram { spec, source }, shown) = (&self.programs.own, witness_steps(own, &self.witness));
        let value = FollowedValue::choose(own, &shown, &self.reason);
        // The reports can take a program past a limit. Its story then has no lines.
        let reporting = PreparedTask::new(spec, &python::with_line_reports(source)).ok();
        reporting.iter().try_for_each(|task| own.add_details(task, self.failing, value.as_ref()))?;
        let (own, reference) = (&*own, self.reference_run(own)?);
        let has_lines = own.steps.iter().any(|step| !step.lines.is_empty());
        let life = value.as_ref().and_then(|value| ValueLife::of(own, value));
        let contrast = Contrast::new(own, self.failing, reporting.as_ref().filter(|_| has_lines));
        let difference =
            reference.as_ref().and_then(|other| Some((StepDifference::first(own, other)?, other)));
        let cause = difference.map(|(difference, other)| difference.cause(own, other));
        let cause = cause.or_else(|| cause::find(own, (&shown, &self.reason), life.as_ref(), &contrast));
        let differing =
            difference.into_iter().flat_map(|(difference, other)| difference.variables(own, other));
        let variables = match spec.node_programs {
            NodePrograms::Module(_) => own.variable_names.iter().map(String::as_str).collect(),
            _ => variables_in(own, source).chain(differing).collect(),
        };
        let shows_ids = difference.is_some_and(|(difference, other)| difference.is_only_in_ids(own, other));
        let teller = StepTeller {
            trace: &own.report.trace,
            variables: &variables,
            is_detailed: true,
            shows_ids,
            outlines: true,
        };
        let suspect = cause.as_ref().map(|cause| cause.step);
        let detailed = Vec::from_iter(suspect.into_iter().chain(difference.map(|(first, _)| first.own)));
        let chosen = self.select(own, life.as_ref(), &detailed);
        Ok(Story {
            steps: tell(own, &chosen, (&detailed, &teller), life.as_ref()),
            suspect: chosen.iter().position(|step| Some(*step) == suspect),
            suspect_lines: self.suspect_lines(own, cause.as_ref().filter(|_| has_lines))?,
            cause: cause.map_or_else(|| UNKNOWN_CAUSE.to_owned(), |cause| cause.text),
            reason: Some(self.reason),
        })
    }

    fn suspect_lines(
        &self,
        own: &SteppedRun,
        cause: Option<&StoryCause>,
    ) -> Result<Vec<u32>, Vec<Diagnostic>> {
        let Some(cause) = cause else { return Ok(Vec::new()) };
        let statements = python::code_statements(&self.programs.own.source).map_err(|error| vec![error])?;
        Ok(lines::likeliest_lines(own, cause, &statements, &self.reason))
    }

    /// A prebuilt module has other variables and other details than the solution, so it isn't compared either.
    fn reference_run(&self, own: &SteppedRun) -> Result<Option<SteppedRun>, Vec<Diagnostic>> {
        if self.has_own_design
            || self.programs.own.spec.node_programs.module().is_some_and(|module| module != SOLUTION_FILE)
        {
            return Ok(None);
        }
        let (plan, known) = (&self.failing.plan, &own.report.statistics);
        let limits = match plan {
            RunPlan::Seeded { .. } => Limits { time_max: known.duration + Time(1), ..limits_beyond(known) },
            RunPlan::Moves { .. } => Limits::default(),
        };
        SteppedRun::record(&PreparedTask::of(&self.programs.reference)?, plan, limits, RunEnd::Whole)
            .map(Some)
    }

    /// Returns the steps to tell in ascending order. The marked step is the first of `detailed`.
    fn select(&self, own: &SteppedRun, life: Option<&ValueLife<'_>>, detailed: &[usize]) -> Vec<usize> {
        let (mut of_value, suspect) =
            (life.map(ValueLife::main_steps).unwrap_or_default(), detailed.first().copied());
        let chosen = if self.has_own_design {
            outside::select(own, &witness_steps(own, &self.witness), of_value, suspect)
        } else {
            of_value.truncate(VALUE_STEPS_MAX);
            [selection::select(own, &self.failing.plan, &self.witness, suspect), of_value, detailed.to_vec()]
                .concat()
        };
        let faults = (0..own.steps.len()).filter_map(|start| Some([start, end_of_fault(own, start)?]));
        let told = faults.filter(|fault| fault.iter().any(|step| chosen.contains(step))).flatten();
        BTreeSet::from_iter(told.chain(chosen.iter().copied())).into_iter().collect()
    }
}

/// `teller` is for the `detailed` steps.
fn tell(
    run: &SteppedRun,
    chosen: &[usize],
    (detailed, teller): (&[usize], &StepTeller<'_>),
    life: Option<&ValueLife<'_>>,
) -> Vec<StoryStep> {
    let brief = StepTeller { is_detailed: false, shows_ids: false, ..*teller };
    let tell_step = |index: usize| {
        let teller = if detailed.contains(&index) { teller } else { &brief };
        StoryStep { note: life.and_then(|life| life.note(index)), ..teller.step(&run.steps[index]) }
    };
    let with_gap = |(position, index): (usize, &usize)| {
        let untold = position.checked_sub(1).map_or(0, |previous| chosen[previous] + 1)..*index;
        let untold = untold.filter(|index| is_eventful(run, *index));
        let gap_before = StoryGap {
            count: untold.clone().count(),
            steps: untold.take(GAP_STEPS_MAX).map(tell_step).collect(),
        };
        StoryStep { gap_before, ..tell_step(*index) }
    };
    chosen.iter().enumerate().map(with_gap).collect()
}

/// Returns the variables that a source mentions. Given code has many more, which the learner needn't follow.
fn variables_in<'a>(run: &'a SteppedRun, source: &str) -> impl Iterator<Item = &'a str> {
    let words: BTreeSet<&str> = lines::words(source).collect();
    let is_mentioned =
        move |name: &&str| name.split(['.', '[']).next().is_some_and(|root| words.contains(root));
    run.variable_names.iter().map(String::as_str).filter(is_mentioned)
}
