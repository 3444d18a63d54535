//! The ordinary run: every scenario on the seeds of the page, until one of them fails.

use super::{RunError, RunJob, RunResult, nudge, parts, stages};
use crate::course::did_you_mean;
use crate::external::{self, ChildCommand};
use crate::judging::{self, with_progress_on};
use crate::report::{self, format_diagnostics, format_diagnostics_in, program_errors};
use crate::{release_0_1, terminal};
use judge::RunSeries;
use std::io::IsTerminal as _;
use std::sync::atomic::{AtomicUsize, Ordering};
use trace::{Diagnostic, EventId, EventKind, RunVerdict, ScenarioReport};
use worker_api::failure::{FailingRun, RunPlan};
use worker_api::{FLOOD, ScenarioInfo, TaskSpec};

/// The report that stands for a scenario in a [`RunSeries`].
pub(super) struct ScenarioVerdict {
    pub report: ScenarioReport,
    pub other_passing_seeds: Vec<u64>,
}

pub(super) fn run(job: &RunJob<'_>) -> Result<RunResult, RunError> {
    let SelectedScenarios { spec, names } = select(job)?;
    let mut results = Vec::from_iter(failing_find(job)?);
    let total = results.len() + names.len();
    results.extend(run_all(job, &spec, &names)?);
    let mut result = summarize(job, &results);
    let passed = results.iter().filter(|result| result.report.passed()).count();
    result.text += &nudge::format_nudge(job, &results);
    result.text += &stages::overview(job.task, &results);
    let failed = names_with(RunVerdict::Failed, &results);
    result.text += &list_failed(failed.iter().copied());
    if let Some(last) = results.last().filter(|_| results.len() < total) {
        let flooded = &last.report.scenario;
        let count = results.len();
        result.text +=
            &format!("Stopped after {count} of {total} scenarios, because {FLOOD} in {flooded}.\n");
    }
    if let Some(report) =
        results.iter().map(|result| &result.report).find(|report| report.broken_invariant.is_some())
    {
        result.text += &format!(
            "An invariant breaks, first in {}. That fails nothing, but it is an open bug. Add --story to read its story.\n",
            report.scenario
        );
    }
    result.text += &terminal::format_totals(passed, failed.len());
    let undecided = names_with(RunVerdict::Undecided, &results);
    if !undecided.is_empty() {
        result.text += &format!(", {} without a verdict: {}", undecided.len(), undecided.join(", "));
    }
    Ok(result)
}

fn names_with(verdict: RunVerdict, results: &[ScenarioVerdict]) -> Vec<&str> {
    let reports = results.iter().map(|result| &result.report);
    reports.filter(|report| report.verdict() == verdict).map(|report| report.scenario.as_str()).collect()
}

pub(super) fn failing_find(job: &RunJob<'_>) -> Result<Option<ScenarioVerdict>, RunError> {
    let Some((name, seed)) = super::hunt::repeat_finds(job)? else { return Ok(None) };
    let program = &job.programs.own;
    let report = judging::on_judge_thread(|| judging::run(&program.spec, &program.source, &name, seed))?;
    Ok(Some(ScenarioVerdict { report, other_passing_seeds: Vec::new() }))
}

/// Returns a line with these names, unless there are none.
pub(super) fn list_failed<'a>(scenarios: impl IntoIterator<Item = &'a str>) -> String {
    let names = Vec::from_iter(scenarios);
    if names.is_empty() { String::new() } else { format!("Failed scenarios: {}\n", names.join(", ")) }
}

pub(super) fn run_all(
    job: &RunJob<'_>,
    spec: &TaskSpec,
    names: &[String],
) -> Result<Vec<ScenarioVerdict>, RunError> {
    let children = job.options.real_time.then(|| child_command(job)).transpose()?;
    let first_flood = AtomicUsize::new(usize::MAX);
    let run_scenario = |&(index, name): &(usize, &String)| -> Result<_, Vec<Diagnostic>> {
        if index > first_flood.load(Ordering::Relaxed) {
            return Ok(None);
        }
        let result = run_seeds(job, spec, name, children.as_ref())?;
        if worker_api::is_flood(&result.report) {
            first_flood.fetch_min(index, Ordering::Relaxed);
        }
        if names.len() > 1 && !job.options.json {
            show_early(job, &result.report);
        }
        Ok(Some(result))
    };
    let threads = if children.is_some() { external::RUNS_AT_ONCE } else { judging::cores() };
    let numbered: Vec<_> = names.iter().enumerate().collect();
    let mut results = with_progress_on(threads, "scenarios", &numbered, run_scenario);
    // Other cores may have begun later scenarios, but the output must not depend on that.
    results.truncate(first_flood.into_inner().saturating_add(1));
    let results: Vec<_> = results.into_iter().filter_map(Result::transpose).collect::<Result<_, _>>()?;
    results.iter().try_for_each(|result| external::expect_started(&result.report))?;
    Ok(results)
}

fn child_command(job: &RunJob<'_>) -> Result<ChildCommand, String> {
    let path = crate::local_program::find_main(job.task, job.options.program.as_deref())?;
    let lead = format!("netsplit run {} --real-time", job.options.task);
    let read = || crate::local_program::read(job.task, &path);
    let command = external::cpython::node_command(&path, &job.options.arguments, &lead, read)?;
    terminal::note(external::REAL_TIME);
    Ok(command)
}

fn run_seeds(
    job: &RunJob<'_>,
    spec: &TaskSpec,
    name: &str,
    children: Option<&ChildCommand>,
) -> Result<ScenarioVerdict, Vec<Diagnostic>> {
    let run = |seed: u64| match children {
        Some(command) => external::run_children(command, spec, name, seed),
        None => judging::run(spec, &job.programs.own.source, name, seed),
    };
    let seeds = job.options.seeds_per_scenario();
    let mut series = RunSeries::new(&[name.to_owned()], seeds[0], seeds.len() as u32);
    let mut result = None;
    while let Some(judge::NextRun { seed, .. }) = series.next_run() {
        let report = run(seed)?;
        if series.finish_run(&report) {
            result = Some(ScenarioVerdict { report, other_passing_seeds: Vec::new() });
        } else if let Some(result) = result.as_mut().filter(|_| report.is_flawless()) {
            result.other_passing_seeds.push(seed);
        }
    }
    Ok(result.expect("the first report stands until another replaces it"))
}

/// A terminal shows each scenario as it ends. A log gets only the failures of projects, which take long.
fn show_early(job: &RunJob<'_>, report: &ScenarioReport) {
    let is_watched = std::io::stderr().is_terminal();
    if is_watched && report.passed() {
        terminal::note(&format!("{} passes", report.scenario));
    } else if is_watched || job.task.project.is_some() {
        report::note_failure(report);
    }
}

/// Puts the errors of the program first, because they are the likely cause of every failed check in their run.
pub(super) fn summarize(job: &RunJob<'_>, results: &[ScenarioVerdict]) -> RunResult {
    let reports = || results.iter().map(|result| &result.report);
    let failed = || reports().filter(|report| !report.passed());
    let mut errors: Vec<&Diagnostic> = Vec::new();
    let mut text = String::new();
    for (report, leading) in failed().filter_map(|report| Some((report, report.leading_error()?))) {
        for error in std::iter::once(leading).chain(program_errors(report)) {
            if !errors.iter().any(|earlier| is_same_error(earlier, error)) {
                text += &format_diagnostics_in(job.file, std::slice::from_ref(error), Some(&report.trace));
                text.push('\n');
                errors.push(error);
            }
        }
    }
    text.extend(results.iter().map(|result| format_result(job, result)));
    let runs = reports().map(|report| report::report_as_json(job.file, report, job.options.trace));
    let described = failed().filter(|report| job.task.opens.as_ref() == Some(&report.scenario));
    let flawed = reports().filter(|report| !report.is_flawless());
    let shown = described.chain(failed()).chain(flawed).chain(reports()).next();
    RunResult {
        passed: failed().next().is_none(),
        is_undecided: failed().next().is_some() && names_with(RunVerdict::Failed, results).is_empty(),
        text,
        details: vec![("runs", runs.collect())],
        needs_cpython: failed().flat_map(|report| &report.diagnostics).any(python::is_missing_feature),
        shown: shown.map(run_of),
        unrepeatable: shown.filter(|_| job.options.real_time).cloned(),
    }
}

/// Messages often differ only in a key or a number, so an error is identified by its place.
fn is_same_error(a: &Diagnostic, b: &Diagnostic) -> bool {
    let kind = |error: &Diagnostic| error.message.split(':').next().map(str::to_owned);
    a.frames == b.frames && kind(a) == kind(b)
}

/// After a fault, an exception is often only a symptom, and a guard against it would hide the bug.
fn last_fault_before_error(report: &ScenarioReport) -> Option<EventId> {
    let error = program_errors(report).next()?.event?;
    let mut earlier = (0..error.0).map(EventId);
    earlier.rfind(|event| matches!(report.trace.events[event.index()].kind, EventKind::FaultStart { .. }))
}

fn format_result(
    job: &RunJob<'_>,
    ScenarioVerdict { report, other_passing_seeds }: &ScenarioVerdict,
) -> String {
    let has_error = report.leading_error().is_some();
    let mut text = match (job.options.trace, has_error) {
        (true, _) => report::transcript(&report.trace) + &report::format_report(job.file, report),
        (false, false) => report::format_report(job.file, report),
        (false, true)
            if let Some(limit) = report.limit().filter(|_| report.verdict() == RunVerdict::Undecided) =>
        {
            report::format_at_limit(report, limit)
        }
        (false, true)
            if job.task.project.is_some()
                && let Some(fault) = last_fault_before_error(report) =>
        {
            report::format_after_fault(report, fault)
        }
        (false, true) if let Some(check) = report.check_beside_error() => {
            report::format_beside_error(report, check)
        }
        (false, true) => format!(
            "{}: {}\n  error with seed {}. Fix it first, or add --trace to see the checks.\n{}",
            report.scenario,
            report.title,
            report.seed,
            crate::invariant::format_results(report)
        ),
    };
    if !other_passing_seeds.is_empty() {
        let seeds: Vec<String> = other_passing_seeds.iter().map(u64::to_string).collect();
        text += &format!("  Seeds {} pass too.\n", seeds.join(" and "));
    }
    text + "\n"
}

/// Names a run and its broken invariant or first failed check, if any.
pub fn run_of(report: &ScenarioReport) -> FailingRun {
    let check = report.checks_with_invariant().into_iter().find(|check| check.outcome.is_fail());
    let check = check.map(|check| check.name).unwrap_or_default();
    FailingRun { plan: RunPlan::whole(&report.scenario, report.seed), check }
}

pub(super) struct SelectedScenarios {
    pub spec: TaskSpec,
    pub names: Vec<String>,
}

/// Returns the scenarios to run and their spec. A scenario that no longer exists is looked up in the first
/// release.
pub(super) fn select(job: &RunJob<'_>) -> Result<SelectedScenarios, String> {
    let spec = job.programs.own.spec.clone();
    let names = names_in(&spec)?;
    let Some(name) = &job.options.scenario else {
        let Some(part) = parts::select(job.task, job.options.part)? else {
            return Ok(SelectedScenarios { spec, names });
        };
        let names = part.goal_scenarios(names_in(&job.task.spec())?.iter());
        return Ok(SelectedScenarios { spec, names });
    };
    if names.contains(name) || names_of(|| judging::guarded(|| judge::list_hunts(&spec)))?.contains(name) {
        return Ok(SelectedScenarios { spec, names: vec![name.clone()] });
    }
    let all = names.join(", ");
    if let Some(old_spec) = release_0_1::spec(&spec)
        && names_in(&old_spec)?.contains(name)
    {
        terminal::note(&format!("{name} is a scenario of the first release; the task now has {all}"));
        return Ok(SelectedScenarios { spec: old_spec, names: vec![name.clone()] });
    }
    let question = did_you_mean(name, names.iter().map(String::as_str)).map(|question| question + " ");
    Err(format!(
        "There is no scenario called {name:?}. {}The scenarios are {all}.",
        question.unwrap_or_default()
    ))
}

fn names_in(spec: &TaskSpec) -> Result<Vec<String>, String> {
    names_of(|| judging::list(spec))
}

fn names_of(
    list: impl Fn() -> Result<Vec<ScenarioInfo>, Vec<Diagnostic>> + Sync,
) -> Result<Vec<String>, String> {
    let scenarios = judging::on_judge_thread(list)
        .map_err(|errors| format!("scenarios.py can't be loaded:\n{}", format_diagnostics(&errors)))?;
    Ok(scenarios.into_iter().map(|scenario| scenario.name).collect())
}
