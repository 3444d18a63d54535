//! Tells a failing run in a few sentences, and compares it with the run of another program.
//!
//! `steps` groups the events of a trace by the handler call that made them, `selection` picks the steps that matter,
//! and `sentences` words them.

mod changes;
mod comparison;
mod difference;
mod selection;
mod sentences;
mod steps;

pub use comparison::compare;
pub(crate) use sentences::{describe_message, join_with_and};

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
    let mut limits = Limits::default();
    if matches!(failing.plan, RunPlan::Seeded { .. }) {
        limits = Limits {
            time_max: own.report.statistics.duration + Time(1),
            ..limits_beyond(&own.report.statistics)
        };
    }
    let reference =
        SteppedRun::record(&PreparedTask::of(&programs.reference)?, &failing.plan, limits, RunEnd::Whole)?;
    own.report.checks.retain(|check| check.name == failing.check);
    let story = match own.report.checks.first().map(|check| &check.outcome) {
        Some(Outcome::Fail { witness, reason }) => Story {
            reason: Some(reason.clone()),
            ..tell(&own, &reference, witness, &programs.own, &failing.plan)
        },
        _ => Story { steps: Vec::new(), suspect: None, reference: None, reason: None },
    };
    if matches!(failing.plan, RunPlan::Seeded { parts: PartSelection::Only(_), .. }) {
        own.report.title = format!("Shrunk from: {}", own.report.title);
    }
    Ok((own.report, story))
}

fn tell(
    own: &SteppedRun,
    reference: &SteppedRun,
    witness: &[EventId],
    program: &TaskProgram,
    plan: &RunPlan,
) -> Story {
    // A module has other variables and other details than the solution, so any difference would mislead.
    let is_python = program.spec.node_programs.module().is_none_or(|module| module == SOLUTION_FILE);
    let difference = StepDifference::first(own, reference).filter(|_| is_python);
    let chosen = selection::select(own, plan, witness, difference.map(|difference| difference.own));
    let differing = difference.into_iter().flat_map(|difference| difference.variables(own, reference));
    let variables = match program.spec.node_programs {
        NodePrograms::Module(_) => own.variable_names.iter().map(String::as_str).collect(),
        _ => variables_in(own, &program.source).chain(differing).collect(),
    };
    let suspect = chosen.iter().position(|index| Some(*index) == difference.map(|difference| difference.own));
    let shows_ids = difference.is_some_and(|difference| difference.is_only_in_ids(own, reference));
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
        reference: difference.map(|difference| difference.describe_reference(own, reference, shows_ids)),
        reason: None,
    }
}

/// Returns the variables that a source mentions. Given code has many more, which the learner needn't follow.
fn variables_in<'a>(run: &'a SteppedRun, source: &str) -> impl Iterator<Item = &'a str> {
    let words: BTreeSet<&str> =
        source.split(|character: char| !character.is_alphanumeric() && character != '_').collect();
    run.variable_names.iter().map(String::as_str).filter(move |name| words.contains(name))
}
