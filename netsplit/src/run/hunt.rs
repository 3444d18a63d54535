//! `run --hunt`: the ordinary run, and then the hunt.

use super::finds::FindsFile;
use super::{RunError, RunJob, RunOptions, RunResult, failures, scenarios};
use crate::{hunt, terminal};
use worker_api::failure::{HuntPlan, HuntReport, HuntRun, Recheck};

/// Returns an earlier find that still fails, unless the options ask for particular runs.
pub(super) fn repeat_finds(job: &RunJob<'_>) -> Result<Option<HuntRun>, RunError> {
    if job.options.scenario.is_some() || job.options.seed.is_some() || job.options.real_time {
        return Ok(None);
    }
    let Some(file) = FindsFile::open(job)? else { return Ok(None) };
    Ok(hunt::repeat(&job.programs.own, &file.finds()?)?)
}

/// After a hunt that was survived, hunts on where each open bug was found. Returns the text about the whole hunt. A find
/// becomes part of `report`.
fn recheck_bugs(job: &RunJob<'_>, plan: HuntPlan, report: &mut HuntReport) -> Result<String, RunError> {
    let has_survived = report.find.is_none() && report.summary().is_ok();
    let mut text = report.summary().unwrap_or_else(|reason| reason);
    let Some(mut file) = FindsFile::open(job)?.filter(|_| has_survived) else { return Ok(text) };
    let RunOptions { hunting, scenario, shard, .. } = job.options;
    let is_limited = hunting.budget.is_some() || scenario.is_some() || shard.is_some();
    let mut whole = report.clone();
    for (scenario, effort) in file.open_bugs()? {
        if !hunt::exists(&job.programs.own, &scenario)? {
            continue;
        }
        if is_limited {
            text += &format!(
                "\nThe bug that {scenario} found is still open. To close it, hunt without --budget, --scenario and --shard."
            );
            continue;
        }
        let budget = Recheck::new(&scenario, effort, plan.budget).budget;
        terminal::note(&format!(
            "{scenario} found a bug earlier, so it runs for {} more events",
            trace::with_commas(budget)
        ));
        let further = HuntPlan { first_seed: plan.first_seed.wrapping_add(whole.runs), budget };
        let rechecked = hunt::run(further, &job.programs.own, std::slice::from_ref(&scenario))?;
        whole.add(rechecked.clone());
        if whole.find.is_some() {
            *report = whole;
            return Ok(report.summary().unwrap_or_else(|reason| reason));
        }
        if rechecked.closes_bug() {
            file.close_bug(&scenario)?;
        }
        text += &format!("\n{}", rechecked.recheck_summary());
    }
    Ok(text)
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
    let mut report = hunt::run(plan, &job.programs.own, job.options.scenario.as_slice())?;
    let summary = recheck_bugs(job, plan, &mut report)?;
    result.details.push(("hunt", hunt::as_json(&report)));
    if report.runs == 0 {
        result.text +=
            "\nThere is no hunt here. A fault schedule has none, and neither has a stage without faults.";
        return Ok(result);
    }
    result.text += &format!("\n\n{summary}");
    let Some((scenario, seed)) = report.find else { return Ok(result) };
    if let Some(file) = FindsFile::open(job)? {
        file.keep(&(scenario.clone(), seed), report.events)?;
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
        result.text += " Add --story to read its story.";
    }
    result.details.push(("find", found.details.into_iter().collect()));
    Ok(RunResult { passed: false, shown: found.shown, ..result })
}
