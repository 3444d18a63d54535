//! Tells a failing run in a few sentences, and compares it with the run of another program.
//!
//! `steps` groups the events of a trace by the handler call that made them, `selection` picks the steps that matter,
//! and `sentences` words them. In a project, `outside` picks the steps without the reference.
//!
//! A story repeats the run with a source that reports its lines, and reads the variables after each handler.

mod changes;
mod comparison;
mod difference;
mod outside;
mod selection;
mod sentences;
mod steps;

pub use comparison::compare;
pub(crate) use sentences::describe_message;

use crate::prepared::PreparedTask;
use crate::trial::limits_beyond;
use difference::StepDifference;
use engine::Limits;
use protocol::failure::{FailingRun, ProgramPair, RunPlan, Story, StoryStep, TaskProgram};
use protocol::{NodePrograms, SOLUTION_FILE};
use selection::is_eventful;
use sentences::StepTeller;
use std::collections::BTreeSet;
use steps::{RunEnd, SteppedRun};
use trace::{Diagnostic, EventId, Outcome, PartSelection, ScenarioReport, Time};

/// Repeats a run up to its failure. The report has only the failing check, because the others may need parts that
/// were left out.
///
/// # Errors
/// Fails like [`crate::run`].
pub fn explain(
    programs: &ProgramPair,
    failing: &FailingRun,
) -> Result<(ScenarioReport, Story), Vec<Diagnostic>> {
    let mut own = SteppedRun::with_lines(&programs.own, failing)?;
    let reference = reference_run(&programs.reference, &own, &failing.plan)?;
    own.report.checks.retain(|check| check.name == failing.check);
    let story = match own.report.checks.first().map(|check| &check.outcome) {
        Some(Outcome::Fail { witness, reason }) => Story {
            reason: Some(reason.clone()),
            ..tell(&own, reference.as_ref(), witness, &programs.own, &failing.plan)
        },
        _ => Story { steps: Vec::new(), suspect: None, reference: None, reason: None },
    };
    if matches!(failing.plan, RunPlan::Seeded { parts: PartSelection::Only(_), .. }) {
        own.report.title = format!("Shrunk from: {}", own.report.title);
    }
    Ok((own.report, story))
}

/// Returns the run with which a story compares. The program of a project differs from the reference in every step.
fn reference_run(
    reference: &TaskProgram,
    own: &SteppedRun,
    plan: &RunPlan,
) -> Result<Option<SteppedRun>, Vec<Diagnostic>> {
    let (task, known) = (PreparedTask::of(reference)?, &own.report.statistics);
    let limits = match plan {
        RunPlan::Seeded { .. } => Limits { time_max: known.duration + Time(1), ..limits_beyond(known) },
        RunPlan::Moves { .. } => Limits::default(),
    };
    (!task.is_project).then(|| SteppedRun::record(&task, plan, limits, RunEnd::Whole)).transpose()
}

fn tell(
    own: &SteppedRun,
    reference: Option<&SteppedRun>,
    witness: &[EventId],
    program: &TaskProgram,
    plan: &RunPlan,
) -> Story {
    // A module has other variables and other details than the solution, so any difference would mislead.
    let is_python = program.spec.node_programs.module().is_none_or(|module| module == SOLUTION_FILE);
    let difference =
        reference.filter(|_| is_python).and_then(|other| Some((StepDifference::first(own, other)?, other)));
    let differing_step = difference.map(|(difference, _)| difference.own);
    let (chosen, last_response) = match reference {
        Some(_) => (selection::select(own, plan, witness, differing_step), None),
        None => outside::select(own, witness),
    };
    let differing = difference.into_iter().flat_map(|(difference, other)| difference.variables(own, other));
    let variables = match program.spec.node_programs {
        NodePrograms::Module(_) => own.variable_names.iter().map(String::as_str).collect(),
        _ => variables_in(own, &program.source).chain(differing).collect(),
    };
    let suspect = chosen.iter().position(|index| Some(*index) == differing_step.or(last_response));
    let shows_ids = difference.is_some_and(|(difference, other)| difference.is_only_in_ids(own, other));
    let tell_step = |(position, index): (usize, &usize)| {
        let (trace, is_detailed) = (&own.report.trace, Some(position) == suspect);
        let teller =
            StepTeller { trace, variables: &variables, is_detailed, shows_ids: shows_ids && is_detailed };
        let untold = position.checked_sub(1).map_or(0, |previous| chosen[previous] + 1)..*index;
        StoryStep {
            untold_before: untold.filter(|index| is_eventful(own, *index)).count(),
            ..teller.step(&own.steps[*index])
        }
    };
    Story {
        steps: chosen.iter().enumerate().map(tell_step).collect(),
        suspect: suspect.or_else(|| chosen.iter().rposition(|index| !own.steps[*index].lines.is_empty())),
        reference: difference.map(|(difference, other)| difference.describe_reference(own, other, shows_ids)),
        reason: None,
    }
}

/// Returns the variables that a source mentions. Given code has many more, which the learner needn't follow.
fn variables_in<'a>(run: &'a SteppedRun, source: &str) -> impl Iterator<Item = &'a str> {
    let words: BTreeSet<&str> =
        source.split(|character: char| !character.is_alphanumeric() && character != '_').collect();
    let is_mentioned =
        move |name: &&str| name.split(['.', '[']).next().is_some_and(|root| words.contains(root));
    run.variable_names.iter().map(String::as_str).filter(is_mentioned)
}
