//! Finds the ways in which a learner's function differs from ours in scenarios that it passes.

use crate::planned_run::PlannedRun;
use crate::programs::prepared::PreparedTask;
use crate::story::difference::{SharedVariables, StepDifference};
use crate::story::steps::{RunEnd, SteppedRun};
use engine::Limits;
use trace::Diagnostic;
use worker_api::FIRST_SEED;
use worker_api::failure::{ProgramPair, RunPlan, TaskProgram};

const SCENARIOS_MAX: usize = 12;
const PASSING_RUNS_MAX: usize = 4;
/// A longer run doesn't count as a passing one.
const RUN_EVENTS_MAX: u64 = 20_000;
/// Two programs that differ in style do so early.
const COMPARED_EVENTS_MAX: u64 = 1_500;

/// Our functions know nothing of the variables that the learner has added, so those are left out.
pub fn shared_variables<'a>(
    reference: &TaskProgram,
    [own, ours]: [&'a SteppedRun; 2],
    shares_data: bool,
) -> SharedVariables<'a> {
    let mut known = own.variables_in(&reference.source);
    known.extend(reference.spec.given.iter().flat_map(|file| own.variables_in(&file.text)));
    let mut shared = SharedVariables::of(own, ours);
    shared.names.retain(|name| shares_data && known.contains(name));
    shared
}

/// Returns the topics of the first difference from the text `ours` in each passing run, or `None` if no run passes.
/// Later differences may only follow from the first one.
pub fn harmless_topics(
    programs: &ProgramPair,
    ours: &str,
    shares_data: bool,
) -> Result<Option<Vec<String>>, Vec<Diagnostic>> {
    let own = PreparedTask::of(&programs.own)?;
    let ours = PreparedTask::new(&programs.own.spec, ours)?;
    let scenarios = crate::list(&programs.own.spec)?;
    let plans =
        scenarios.iter().take(SCENARIOS_MAX).map(|scenario| RunPlan::whole(&scenario.name, FIRST_SEED));
    let mut topics = None;
    for plan in plans.filter(|plan| passes(&own, plan)).take(PASSING_RUNS_MAX) {
        let limits = Limits { events_max: COMPARED_EVENTS_MAX, ..Limits::default() };
        let mine = SteppedRun::record(&own, &plan, limits, RunEnd::Whole)?;
        let theirs = SteppedRun::record(&ours, &plan, limits, RunEnd::Whole)?;
        let shared = shared_variables(&programs.reference, [&mine, &theirs], shares_data);
        let end = mine.report.statistics.duration.min(theirs.report.statistics.duration);
        let difference = StepDifference::first(&mine, &theirs, &shared);
        let difference = difference.filter(|difference| mine.steps[difference.own_step].at < end);
        topics.get_or_insert_with(Vec::new).extend(difference.into_iter().flat_map(StepDifference::topics));
    }
    Ok(topics)
}

pub fn passes(task: &PreparedTask, plan: &RunPlan) -> bool {
    let limits = Limits { events_max: RUN_EVENTS_MAX, ..Limits::default() };
    PlannedRun::new(task, plan, limits).is_ok_and(|mut run| {
        while run.step() {}
        run.into_report().passed()
    })
}
