//! `./dev run`: runs a program in a task's scenarios, as the page does.

use crate::{failures, files, judging, release1, report};
use protocol::{ScenarioInfo, TaskSpec};
use std::path::{Path, PathBuf};
use trace::{Diagnostic, ScenarioReport};

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RunOptions {
    /// The folder of the course.
    pub root: PathBuf,
    /// The task's ID, `<track>/<task>`.
    pub task: String,
    pub program: PathBuf,
    pub seed: u64,
    /// All scenarios run if this is `None`.
    pub scenario: Option<String>,
    /// Whether to print every event.
    pub trace: bool,
    /// The file in which to record the random choices of the run.
    pub record: Option<PathBuf>,
    /// A file with recorded choices, which replace those of the seed.
    pub replay: Option<PathBuf>,
    /// The number of seeds to try, each with a subset of the faults.
    pub seeds: Option<u32>,
    /// Whether to shrink and tell a failure.
    pub story: bool,
    /// Whether to run the task's searches instead of its scenarios.
    pub search: bool,
    /// Whether searches use sleep sets and symmetry.
    pub reduces: bool,
}

/// Prints a report for each scenario and returns whether all passed. Fails if the task, program or scenario
/// doesn't exist.
pub fn command(options: &RunOptions) -> Result<bool, String> {
    let scan = files::scan_course(&options.root)?;
    let task = files::find_task(&scan, &options.task)?;
    // A mistake holds only what differs from the solution.
    let is_mistake = options.program.parent().is_some_and(|folder| folder.ends_with("mistakes"));
    let spec = if is_mistake { task.spec_for_mistakes() } else { task.spec() };
    let program = files::read(&options.program)?;
    if let Some(file) = &options.replay {
        return replay_run(&spec, &program, file, options.trace);
    }
    let programs = task.program_pair(spec.clone(), &program);
    if options.search {
        return failures::all_orders(&programs, options);
    }
    if let Some(count) = options.seeds {
        return failures::many_seeds(&programs, count, options);
    }
    let (spec, scenarios) = select_scenarios(spec, options.scenario.as_deref())?;
    if options.story {
        return failures::first_story(&task.program_pair(spec, &program), &scenarios, options.seed);
    }
    if let Some(file) = &options.record {
        return match scenarios.as_slice() {
            [scenario] => record_run(&spec, &program, &scenario.name, options, file),
            _ => Err("--record saves the choices of one run. Name its scenario with --scenario.".to_owned()),
        };
    }
    let passed = on_judge_thread(|| run_scenarios(&spec, &program, &scenarios, options));
    println!("{} passed, {} failed", passed, scenarios.len() - passed);
    Ok(passed == scenarios.len())
}

fn record_run(
    spec: &TaskSpec,
    program: &str,
    scenario: &str,
    options: &RunOptions,
    file: &Path,
) -> Result<bool, String> {
    let (report, recorded) = on_judge_thread(|| judging::record(spec, program, scenario, options.seed))
        .map_err(|errors| format_diagnostics(&errors))?;
    files::write(file, recorded.to_json())?;
    println!("{}", format_run(&report, options.trace));
    println!(
        "The {} random choices of this run are in {}.",
        recorded.recording.choices.len(),
        file.display()
    );
    Ok(report.passed())
}

fn replay_run(spec: &TaskSpec, program: &str, file: &Path, trace: bool) -> Result<bool, String> {
    let recorded = judge::RecordedRun::from_json(&files::read(file)?)?;
    if recorded.task != spec.task {
        return Err(format!(
            "{} has the choices of a run of {}, so it can't be used for {}.",
            file.display(),
            recorded.task,
            spec.task
        ));
    }
    let spec =
        if recorded.sources.is_none() { release1::spec(spec) } else { None }.unwrap_or_else(|| spec.clone());
    let report = on_judge_thread(|| judging::replay(&spec, program, &recorded))
        .map_err(|errors| format_diagnostics(&errors))?;
    println!("{}", format_run(&report, trace));
    let is_identical = report.digest.to_string() == recorded.trace;
    println!(
        "{}",
        if is_identical {
            "This run is the same as the recorded one."
        } else {
            "This run differs from the recorded one: the program or the simulator has changed."
        }
    );
    Ok(report.passed())
}

fn format_run(report: &ScenarioReport, trace: bool) -> String {
    let transcript = if trace { report::transcript(&report.trace) } else { String::new() };
    transcript + &report::format_report(report)
}

/// Runs `work` on a thread whose stack is large enough for the interpreter.
pub fn on_judge_thread<T: Send>(work: impl Fn() -> T + Sync) -> T {
    let results = judging::in_parallel(&[()], |()| work());
    results.into_iter().next().expect("one job gives one result")
}

/// Returns the scenarios to run and their spec. A scenario that no longer exists is looked up in the first
/// release.
fn select_scenarios(spec: TaskSpec, name: Option<&str>) -> Result<(TaskSpec, Vec<ScenarioInfo>), String> {
    let scenarios = list_scenarios(&spec)?;
    let Some(name) = name else { return Ok((spec, scenarios)) };
    let names: Vec<String> = scenarios.iter().map(|scenario| scenario.name.clone()).collect();
    let find_by_name = |scenarios: Vec<ScenarioInfo>| {
        scenarios.into_iter().find(|scenario| scenario.name == name).map(|scenario| vec![scenario])
    };
    if let Some(found) = find_by_name(scenarios) {
        return Ok((spec, found));
    }
    if let Some(old_spec) = release1::spec(&spec)
        && let Some(found) = find_by_name(list_scenarios(&old_spec)?)
    {
        println!("{name} is a scenario of the first release; the task now has {}", names.join(", "));
        return Ok((old_spec, found));
    }
    Err(format!("There is no scenario called {name:?}. The scenarios are {}.", names.join(", ")))
}

fn list_scenarios(spec: &TaskSpec) -> Result<Vec<ScenarioInfo>, String> {
    judging::list(spec)
        .map_err(|errors| format!("scenarios.py can't be loaded:\n{}", format_diagnostics(&errors)))
}

/// Returns the number of scenarios that the program passed.
fn run_scenarios(spec: &TaskSpec, program: &str, scenarios: &[ScenarioInfo], options: &RunOptions) -> usize {
    let mut passed = 0;
    for scenario in scenarios {
        match judging::run(spec, program, &scenario.name, options.seed) {
            Ok(report) => {
                println!("{}", format_run(&report, options.trace));
                passed += usize::from(report.passed());
            }
            Err(errors) => {
                println!("The program can't be run in {}:\n{}", scenario.name, format_diagnostics(&errors));
                return passed;
            }
        }
    }
    passed
}

#[must_use]
pub fn format_diagnostics(diagnostics: &[Diagnostic]) -> String {
    let mut out = String::new();
    diagnostics.iter().for_each(|diagnostic| report::write_diagnostic(&mut out, diagnostic, None));
    out
}
