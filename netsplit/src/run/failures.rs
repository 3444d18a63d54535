//! The options that find and explain failures, as the page does: `--seeds`, `--story` and `--search`.

use super::scenarios::{SelectedScenarios, failing_find, list_failed, run_all, run_of, select, summarize};
use super::story::{ToldStory, announce_failure, tell_story};
use super::{RunError, RunJob, RunOptions, RunResult};
use crate::course::did_you_mean;
use crate::judging::{guarded, on_judge_thread, run_seeds};
use crate::program_paths::ProgramPaths;
use crate::report::{format_diagnostics_in, note_found, program_errors};
use crate::terminal::{self, FAIL, PASS, UNDECIDED};
use judge::SeedRunner;
use serde_json::{Value as Json, json};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;
use std::ops::ControlFlow;
use std::sync::Once;
use trace::{Diagnostic, Outcome};
use tracks::ScenarioSeed;
use worker_api::failure::{FailingRun, ProgramPair, RunPlan, SearchEnd, SearchReport, SeedResult};
use worker_api::{ScenarioInfo, TaskSpec};

pub(super) fn judged<T: Send>(
    work: impl Fn() -> Result<T, Vec<Diagnostic>> + Sync,
) -> Result<T, Vec<Diagnostic>> {
    on_judge_thread(|| guarded(&work))
}

/// Reports the first failure of each check.
pub(super) fn many_seeds(job: &RunJob<'_>, count: u32) -> Result<RunResult, RunError> {
    let programs = with_scenarios_of(&select(job)?.spec, &job.programs);
    let results = try_seeds(&programs, job.options, count)?;
    let mut firsts = BTreeMap::new();
    for (run, reason) in results.iter().flat_map(|result| &result.failures) {
        firsts.entry(&run.check).or_insert((run, reason, 0)).2 += 1;
    }
    let mut result = RunResult { passed: firsts.is_empty(), ..RunResult::default() };
    let mut failures = Vec::new();
    for (check, (run, reason, count)) in &firsts {
        let Some(ScenarioSeed { scenario, seed }) = seeded(run) else { continue };
        result.text +=
            &format!("{check} fails in {count} runs, first in {scenario} with seed {seed}: {reason}\n");
        let story = if job.options.story { add_story(job, &programs, run, &mut result)? } else { Json::Null };
        result.shown.get_or_insert_with(|| (*run).clone());
        failures.push(
            json!({"check": check, "runs": count, "scenario": scenario, "seed": seed, "reason": reason, "story": story}),
        );
    }
    let plans = results.iter().flat_map(|result| &result.failures).filter_map(|(run, _)| seeded(run));
    result.text += &list_failed(plans.map(|plan| plan.scenario).collect::<BTreeSet<_>>());
    let runs: u32 = results.iter().map(|result| result.runs).sum();
    result.text += &format!("{runs} runs, {} checks failed", firsts.len());
    result.details = vec![("run_count", runs.into()), ("failures", failures.into())];
    Ok(result)
}

fn seeded(run: &FailingRun) -> Option<ScenarioSeed<'_>> {
    let RunPlan::Seeded { scenario, seed, .. } = &run.plan else { return None };
    Some(ScenarioSeed { scenario, seed: *seed })
}

fn try_seeds(
    programs: &ProgramPair,
    options: &RunOptions,
    count: u32,
) -> Result<Vec<SeedResult>, Vec<Diagnostic>> {
    let progress = terminal::progress("seeds", count as usize);
    let mut announced = BTreeSet::new();
    let mut results = Vec::new();
    let keep = |result: SeedResult| {
        progress.inc(1);
        for (run, _) in &result.failures {
            let ScenarioSeed { scenario, seed } = seeded(run).expect("the run of a seed has a seeded plan");
            if !options.json && announced.insert((scenario.to_owned(), run.check.clone())) {
                note_found(scenario, seed, &format!("{} fails", run.check));
            }
        }
        results.push(result);
        ControlFlow::Continue(())
    };
    // Each core prepares its own runner.
    let note = Once::new();
    let prepare = || {
        let runner = SeedRunner::for_scenario(programs, options.scenario.as_deref())?;
        note.call_once(|| note_left_out(&runner.left_out));
        Ok(runner)
    };
    run_seeds(options.first_seed(), count.into(), prepare, SeedRunner::run, keep)?;
    Ok(results)
}

/// A program that fails only these scenarios would otherwise seem to pass them all.
fn note_left_out(scenarios: &[String]) {
    if !scenarios.is_empty() {
        let names = scenarios.join(", ");
        terminal::note(&format!(
            "note: --seeds leaves out the scenarios that ask for one seed: {names}. Run without --seeds to test them."
        ));
    }
}

/// Tells the story of the first failed check. A run that fails without one, or only with an exception, is reported as usual.
pub(super) fn first_story(job: &RunJob<'_>) -> Result<RunResult, RunError> {
    let SelectedScenarios { spec, names } = select(job)?;
    let mut results = Vec::from_iter(failing_find(job)?);
    results.extend(run_all(job, &spec, &names)?);
    let mut result = summarize(job, &results);
    let mut runs = results.iter().map(|result| (&result.report, run_of(&result.report)));
    if let Some((report, failing)) =
        runs.find(|(_, run)| !["", worker_api::UNCAUGHT_ERROR].contains(&&*run.check))
    {
        let errors: Vec<Diagnostic> = program_errors(report).cloned().collect();
        result.text = format_diagnostics_in(job.file, &errors, Some(&report.trace));
        result.text += &format!("{}: {} (seed {})\n", report.scenario, report.title, report.seed);
        result.shown = None;
        if !job.options.json {
            announce_failure(report, &failing.check);
        }
        let story = add_story(job, &with_scenarios_of(&spec, &job.programs), &failing, &mut result)?;
        result.details.push(("story", story));
    } else if result.passed {
        let seeds: Vec<String> = job.options.seeds_per_scenario().iter().map(u64::to_string).collect();
        result.text = format!("No check fails with seed {}.", seeds.join(" or "));
    }
    Ok(result)
}

fn with_scenarios_of(spec: &TaskSpec, programs: &ProgramPair) -> ProgramPair {
    let mut programs = programs.clone();
    for program in [&mut programs.own, &mut programs.reference] {
        program.spec.scenarios = spec.scenarios.clone();
        program.spec.library = spec.library.clone();
    }
    programs
}

/// Runs the task's searches. The program passes if every property holds.
pub(super) fn all_orders(job: &RunJob<'_>) -> Result<RunResult, RunError> {
    let mut result = RunResult { passed: true, ..RunResult::default() };
    let mut searches = Vec::new();
    for ScenarioInfo { name, title, .. } in select_searches(job)? {
        let counter = terminal::counter("states");
        let report = judged(|| {
            let mut show = |report: SearchReport| counter.set_position(report.states);
            judge::search_orders(&job.programs.own, &name, !job.options.no_reductions, &mut show)
        })?;
        drop(counter);
        result.text += &format!("{name}: {title}\n{}\n", format_search(job.file, &report));
        let mut properties = Vec::new();
        for property in &report.properties {
            let mut fields = crate::report::outcome_as_json(&property.name, &property.outcome);
            result.passed &= property.outcome.is_pass();
            if let Some(moves) = property.moves.clone().filter(|_| !property.outcome.is_pass()) {
                let plan = RunPlan::Moves { search: name.clone(), moves };
                let failing = FailingRun { plan, check: property.name.clone() };
                fields["story"] = add_story(job, &job.programs, &failing, &mut result)?;
            }
            properties.push(fields);
        }
        let is_complete = report.end == Some(SearchEnd::AllStates);
        searches.push(
            json!({"search": name, "states": report.states, "complete": is_complete, "checks": properties}),
        );
    }
    result.details = vec![("searches", searches.into())];
    Ok(result)
}

fn select_searches(job: &RunJob<'_>) -> Result<Vec<ScenarioInfo>, RunError> {
    let spec = &job.programs.own.spec;
    let mut searches = judged(|| judge::list_searches(spec))?;
    if searches.is_empty() {
        return Err(format!("{} has no search over all orders. Try --seeds 1000 instead.", spec.task).into());
    }
    let Some(name) = &job.options.scenario else { return Ok(searches) };
    let names: Vec<String> = searches.iter().map(|search| search.name.clone()).collect();
    searches.retain(|search| search.name == *name);
    if searches.is_empty() {
        let advice = did_you_mean(name, names.iter().map(String::as_str));
        let advice = advice.unwrap_or_else(|| format!("The searches are {}.", names.join(", ")));
        return Err(format!("There is no search called {name:?}. {advice}").into());
    }
    Ok(searches)
}

#[must_use]
pub fn format_search(file: &ProgramPaths, report: &SearchReport) -> String {
    let states = match report.end {
        Some(SearchEnd::AllStates) => format!("all {} states", report.states),
        _ => format!("{} states, not all", report.states),
    };
    let mut text = format!("  {states}, {} moves tried, depth {}", report.moves, report.depth);
    // Writing to a String cannot fail.
    if !report.symmetric.is_empty() {
        let _ = write!(text, ", {} interchangeable", report.symmetric.join(" and "));
    }
    for property in &report.properties {
        let _ = match &property.outcome {
            Outcome::Pass => write!(text, "\n  {PASS:5} {}", property.name),
            Outcome::Fail { reason, .. } => write!(text, "\n  {FAIL:5} {}: {reason}", property.name),
            Outcome::Unknown { reason } => write!(text, "\n  {UNDECIDED:5} {}: {reason}", property.name),
        };
    }
    format!("{text}\n{}", format_diagnostics_in(file, &report.exceptions, None)).trim_end().to_owned()
}

/// Shrinks a failing run and appends its story to the text. Returns the story as JSON.
fn add_story(
    job: &RunJob<'_>,
    programs: &ProgramPair,
    failing: &FailingRun,
    result: &mut RunResult,
) -> Result<Json, RunError> {
    let ToldStory { text, json, smallest, .. } = tell_story(programs, failing, job.file)?;
    result.text += &text;
    result.shown.get_or_insert(smallest);
    Ok(json)
}
