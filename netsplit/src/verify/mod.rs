//! `./dev verify`: tests that tasks are valid. Trivial programs must fail, the solution must pass, and every
//! mistake must fail its check. `tracks/README.md` lists the rules.
//!
//! [`selection`] chooses the tasks, [`probe`] runs them on all cores, [`results`] collects each task's
//! problems, and [`summary`] prints them.

pub mod changed;
pub mod coverage;
pub mod demos;
pub mod messages;
pub mod probe;
pub mod problem;
pub mod results;
pub mod searches;
pub mod selection;
pub mod signatures;
pub mod stub;
pub mod summary;

use crate::files;
use crate::judging::{in_parallel, list};
use probe::{ProbeResult, TaskContext, TaskProbe};
use problem::Problem;
use protocol::{NodePrograms, ScenarioInfo, TaskSpec};
use results::{CourseReport, TaskReport, task_report};
use selection::{belongs_to, select_tasks};
use std::io::IsTerminal as _;
use std::path::PathBuf;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use tracks::{AuthorError, CourseScan, Task};

pub use selection::Shard;

/// The default number of seeds on which the solution runs in each scenario.
pub const SEEDS: u32 = 3;
/// With `--changed`, changed tasks run on this many seeds.
pub const SEEDS_CHANGED: u32 = 20;
/// A module runs on one seed for every three seeds of the solution.
const MODULE_SEEDS_DIVISOR: u64 = 3;
const MODULE_SEEDS_MAX: u64 = 20;
/// `verify` tries at least this many seeds to find a mistake's failure.
const MISTAKE_SEEDS_MIN: u64 = 10;

#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct VerifyOptions {
    /// The folder of the course.
    pub root: PathBuf,
    /// The ID of a track, a task or a demo, or `None` for the whole course.
    pub filter: Option<String>,
    /// The number of unchanged tasks to sample, or `None` for all.
    pub sample: Option<usize>,
    pub shard: Shard,
    /// Overrides [`SEEDS`].
    pub seeds: Option<u32>,
    /// Whether tasks that differ from the last commit run on [`SEEDS_CHANGED`] seeds.
    pub changed: bool,
    /// Whether to run solutions only.
    pub solutions: bool,
    /// The only scenario to run. It implies `solutions`, because a mistake may need any scenario to fail.
    pub scenario: Option<String>,
    /// Whether to update the failure signatures of all mistakes first.
    pub bless: bool,
    /// The output file for the report as JSON.
    pub json: Option<PathBuf>,
    /// The output file for the table as Markdown.
    pub table: Option<PathBuf>,
}

/// Prints the report and returns whether every task is valid. Fails like [`verify`], or if an output file
/// can't be written.
pub fn command(options: &VerifyOptions) -> Result<bool, String> {
    if options.bless {
        bless(options)?;
    }
    let report = verify(options)?;
    if let Some(path) = &options.json {
        files::write(path, summary::json(&report))?;
    }
    if let Some(path) = &options.table {
        files::write(path, summary::markdown(&report))?;
    }
    print!("{}", summary::text(&report));
    Ok(report.failed() == 0)
}

/// Verifies the selected tasks. Fails if the course or task doesn't exist, or if git can't list the changes.
pub fn verify(options: &VerifyOptions) -> Result<CourseReport, String> {
    let scan = files::scan_course(&options.root)?;
    let demos = demos::verify(options)?;
    let prepared = if demos::selects_only_demos(options) { Vec::new() } else { prepare(&scan, options)? };
    let mut reports = run_probes(&prepared);
    let course_errors = assign_file_errors(&scan, options, &mut reports);
    Ok(CourseReport { course_errors, tasks: reports, demos })
}

/// Loads the scenarios of the selected tasks. A task comes with a problem if loading fails.
fn prepare<'a>(
    scan: &'a CourseScan,
    options: &VerifyOptions,
) -> Result<Vec<(TaskContext<'a>, Option<Problem>)>, String> {
    let tasks = select_tasks(scan, options)?;
    let seeds = seed_counts(&tasks, options)?;
    let specs: Vec<TaskSpec> = tasks.iter().map(|task| task.spec()).collect();
    let scenarios = in_parallel(&specs, list);
    let mut prepared = Vec::new();
    for (((task, spec), seeds), scenarios) in tasks.iter().zip(specs).zip(seeds).zip(scenarios) {
        let problem =
            scenarios.as_ref().err().map(|errors| probe::load_failure(task, "scenarios.py", errors));
        let context = TaskContext {
            task,
            spec,
            mistake_spec: task.spec_for_mistakes(),
            scenarios: scenarios.unwrap_or_default(),
            seeds: u64::from(seeds),
            is_solution_only: options.solutions || options.scenario.is_some(),
            only_scenario: options.scenario.clone(),
            is_aborted: AtomicBool::new(false),
        };
        if let (Some(name), None, None) = (&options.scenario, &problem, context.selected_scenarios().next()) {
            let names: Vec<&str> = context.scenarios.iter().map(|scenario| scenario.name.as_str()).collect();
            return Err(format!("{} has no scenario {name:?}. It has: {}.", task.id, names.join(", ")));
        }
        prepared.push((context, problem));
    }
    Ok(prepared)
}

/// Runs every mistake and records its failure signatures.
fn bless(options: &VerifyOptions) -> Result<(), String> {
    let scan = files::scan_course(&options.root)?;
    let prepared = prepare(&scan, options)?;
    in_parallel(&prepared, |(context, _)| probe::run_probe(context, &TaskProbe::Empty));
    let jobs: Vec<_> = prepared
        .iter()
        .filter(|(context, _)| !context.is_aborted.load(Ordering::Relaxed))
        .flat_map(|(context, _)| context.task.mistakes.iter().map(move |mistake| (context, mistake)))
        .collect();
    let signatures = in_parallel(&jobs, |(context, mistake)| signatures::collect(context, mistake));
    for (context, _) in prepared.iter().filter(|(context, _)| !context.is_aborted.load(Ordering::Relaxed)) {
        let task_signatures = jobs
            .iter()
            .zip(&signatures)
            .filter(|((job_context, _), _)| job_context.task.id == context.task.id);
        let task_signatures: Vec<_> = task_signatures
            .map(|((_, mistake), signatures)| (mistake.slug.clone(), signatures.clone()))
            .collect();
        signatures::write(&options.root, context.task, &task_signatures)?;
    }
    Ok(())
}

fn seed_counts(tasks: &[&Task], options: &VerifyOptions) -> Result<Vec<u32>, String> {
    let default_seeds = options.seeds.unwrap_or(SEEDS);
    if !options.changed {
        return Ok(vec![default_seeds; tasks.len()]);
    }
    let files = changed::changed_files(&options.root)?;
    let changed_seeds = default_seeds.max(SEEDS_CHANGED);
    Ok(tasks
        .iter()
        .map(|task| if changed::affects(&files, task) { changed_seeds } else { default_seeds })
        .collect())
}

fn probes<'a>(context: &'a TaskContext<'a>) -> Vec<TaskProbe<'a>> {
    let runs = (1..=context.seeds)
        .flat_map(|seed| context.selected_scenarios().map(move |scenario| (seed, scenario)));
    let solution = runs.map(|(seed, scenario)| TaskProbe::Solution { scenario: &scenario.name, seed });
    if context.is_solution_only {
        return solution.collect();
    }
    // These two come first because they detect scenarios that never finish, in which case the other probes
    // are skipped.
    let mut probes = vec![TaskProbe::Empty, TaskProbe::Starter];
    probes.extend(solution);
    probes.push(TaskProbe::Searches);
    probes.extend(stub::STUBS.map(TaskProbe::Stub));
    probes.extend(context.task.mistakes.iter().map(TaskProbe::Mistake));
    for module in &context.task.modules {
        for node_programs in [NodePrograms::Module(module.clone()), NodePrograms::Mixed(module.clone())] {
            let module_probe = |scenario: &'a ScenarioInfo| TaskProbe::Module {
                node_programs: node_programs.clone(),
                scenario: &scenario.name,
                seeds: context.seeds.div_ceil(MODULE_SEEDS_DIVISOR).min(MODULE_SEEDS_MAX),
            };
            probes.extend(context.scenarios.iter().map(module_probe));
        }
    }
    probes
}

fn run_probes(prepared: &[(TaskContext<'_>, Option<Problem>)]) -> Vec<TaskReport> {
    let mut jobs = Vec::new();
    for (index, (context, _)) in prepared.iter().enumerate() {
        if !context.scenarios.is_empty() {
            jobs.extend(probes(context).into_iter().map(|probe| (index, probe)));
        }
    }
    let progress = ProgressLine::new(jobs.len());
    let results = in_parallel(&jobs, |(index, probe)| {
        let result = probe::run_probe(&prepared[*index].0, probe);
        progress.advance();
        result
    });
    let mut results_by_task: Vec<Vec<ProbeResult>> = prepared.iter().map(|_| Vec::new()).collect();
    for ((index, _), result) in jobs.iter().zip(results) {
        results_by_task[*index].push(result);
    }
    let parts = prepared.iter().zip(results_by_task);
    parts.map(|((context, problem), results)| task_report(context, problem.clone(), results)).collect()
}

/// Shows the number of finished probes if stderr is a terminal.
struct ProgressLine {
    done: AtomicUsize,
    total: usize,
    is_shown: bool,
}

impl ProgressLine {
    fn new(jobs: usize) -> Self {
        Self { done: AtomicUsize::new(0), total: jobs, is_shown: std::io::stderr().is_terminal() }
    }

    fn advance(&self) {
        let done = self.done.fetch_add(1, Ordering::Relaxed) + 1;
        if self.is_shown {
            let end = if done == self.total { "\n" } else { "" };
            eprint!("\r{done} of {} probes done{end}", self.total);
        }
    }
}

/// Adds each file error to the report of its task, and returns the errors that belong to no task.
fn assign_file_errors(
    scan: &CourseScan,
    options: &VerifyOptions,
    reports: &mut [TaskReport],
) -> Vec<AuthorError> {
    let is_selected =
        |error: &&AuthorError| options.filter.as_ref().is_none_or(|filter| belongs_to(error, filter));
    let mut course_errors = Vec::new();
    for error in scan.errors.iter().filter(is_selected) {
        match reports.iter_mut().find(|report| belongs_to(error, &report.id)) {
            Some(report) => report.problems.insert(0, Problem::Files(error.clone())),
            None if is_in_loaded_task(scan, error) => {}
            None => course_errors.push(error.clone()),
        }
    }
    course_errors
}

/// Returns whether an error belongs to a readable task. If that task isn't selected, another shard reports
/// the error.
fn is_in_loaded_task(scan: &CourseScan, error: &AuthorError) -> bool {
    scan.tracks.iter().flat_map(|track| &track.tasks).any(|task| belongs_to(error, &task.id))
}
