//! `--record` and `--replay`: the random choices of one run, in a file.

use super::scenarios::{ScenarioVerdict, SelectedScenarios, select, summarize};
use super::{RunError, RunJob, RunResult};
use crate::judging::{self, on_judge_thread};
use crate::{files, release_0_1};
use std::path::Path;
use trace::ScenarioReport;

pub(super) fn record(job: &RunJob<'_>, file: &Path) -> Result<RunResult, RunError> {
    let SelectedScenarios { spec, names } = select(job)?;
    let [name] = names.as_slice() else {
        return Err("--record saves the choices of one run. Name its scenario with --scenario."
            .to_owned()
            .into());
    };
    let judge::RunWithRecord { report, recorded } =
        on_judge_thread(|| judging::record(&spec, &job.programs.own.source, name, job.options.first_seed()))?;
    files::write(file, recorded.to_json())?;
    let count = recorded.recording.choices.len();
    Ok(result_of(job, report, &format!("The {count} random choices of this run are in {}.", file.display())))
}

pub(super) fn replay(job: &RunJob<'_>, file: &Path) -> Result<RunResult, RunError> {
    let recorded = judge::RecordedRun::from_json(&files::read(file)?)?;
    let spec = &job.programs.own.spec;
    if recorded.task != spec.task {
        let file = file.display();
        let recorded = &recorded.task;
        let task = &spec.task;
        return Err(format!(
            "{file} has the choices of a run of {recorded}, so it can't be used for {task}."
        )
        .into());
    }
    let old_spec = if recorded.sources.is_none() { release_0_1::spec(spec) } else { None };
    let spec = old_spec.as_ref().unwrap_or(spec);
    let report = on_judge_thread(|| judging::replay(spec, &job.programs.own.source, &recorded))?;
    let is_same = report.digest.to_string() == recorded.trace;
    let comparison = if is_same {
        "This run is the same as the recorded one."
    } else {
        "This run differs from the recorded one: the program or the simulator has changed."
    };
    let mut result = result_of(job, report, comparison);
    result.details.push(("same_as_recorded", is_same.into()));
    Ok(result)
}

fn result_of(job: &RunJob<'_>, report: ScenarioReport, last_line: &str) -> RunResult {
    let mut result = summarize(job, &[ScenarioVerdict { report, other_passing_seeds: Vec::new() }]);
    result.text += last_line;
    result
}
