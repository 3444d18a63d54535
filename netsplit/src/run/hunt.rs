//! `run --hunt`: the ordinary run, and then the hunt.

use super::finds::FindsFile;
use super::{RunError, RunJob, RunOptions, RunResult, failures, scenarios};
use crate::hunt;
use protocol::failure::{HuntPlan, HuntRun};

/// Returns an earlier find that still fails, unless the options ask for particular runs.
pub(super) fn repeat_finds(job: &RunJob<'_>) -> Result<Option<HuntRun>, RunError> {
    if job.options.scenario.is_some() || job.options.seed.is_some() || job.options.real_time {
        return Ok(None);
    }
    let Some(file) = FindsFile::open(job)? else { return Ok(None) };
    Ok(hunt::repeat(&job.programs.own, &file.finds()?)?)
}

pub(super) fn run(job: &RunJob<'_>, plan: HuntPlan) -> Result<RunResult, RunError> {
    let mut result = if job.options.story { failures::first_story(job)? } else { scenarios::run(job)? };
    if !result.passed {
        return Ok(result);
    }
    if result.shown.as_ref().is_some_and(|run| trace::BrokenInvariant::is_check_name(&run.check)) {
        result.text += "\nThe hunt didn't start, because an invariant is already broken.";
        return Ok(RunResult { passed: false, ..result });
    }
    let report = hunt::run(plan, &job.programs.own, job.options.scenario.as_slice())?;
    result.details.push(("hunt", hunt::as_json(&report)));
    if report.runs == 0 {
        result.text +=
            "\nThere is no hunt here. A fault schedule has none, and neither has a stage without faults.";
        return Ok(result);
    }
    result.text += &format!("\n\n{}", report.summary().unwrap_or_else(|reason| reason));
    let Some((scenario, seed)) = report.find else { return Ok(result) };
    if let Some(file) = FindsFile::open(job)? {
        file.keep(&(scenario.clone(), seed));
    }
    let options = RunOptions { scenario: Some(scenario.clone()), seed: Some(seed), ..job.options.clone() };
    let again = RunJob { options: &options, programs: job.programs.clone(), ..*job };
    let found = if options.story {
        failures::first_story(&again)?
    } else {
        let verdicts = scenarios::run_all(&again, &job.programs.own.spec, std::slice::from_ref(&scenario))?;
        scenarios::summarize(&again, &verdicts)
    };
    result.text += &format!("\n{}\n\n", found.text.trim_end());
    result.text +=
        &format!("To repeat this run, replace the hunt's options with --scenario {scenario} --seed {seed}.");
    if !options.story {
        result.text += " Add --story to shrink it.";
    }
    result.details.push(("find", found.details.into_iter().collect()));
    Ok(RunResult { passed: false, shown: found.shown, ..result })
}
