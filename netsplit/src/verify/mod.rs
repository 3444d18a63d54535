//! `netsplit verify`: tests that tasks are valid. Trivial programs must fail, the solution must pass, and every
//! mistake must fail its check. `tracks/README.md` lists the rules.
//!
//! [`selection`] chooses the tasks, [`probe`] runs them on all cores, [`results`] collects each task's
//! problems, and [`summary`] prints them.

mod cache;
mod cases;
pub mod changed;
pub mod coverage;
mod demo_path;
pub mod demos;
mod hunts;
pub mod looks;
pub mod messages;
mod options;
pub mod parts;
mod pictures;
mod posters;
pub mod probe;
pub mod problem;
mod puzzles;
pub mod results;
pub mod searches;
pub mod selection;
pub mod signatures;
mod stages;
mod starter;
pub mod stub;
pub mod summary;

use crate::course::{did_you_mean, scan_for};
use crate::judging::{in_parallel, with_progress};
use crate::{files, load_errors, terminal, text_warnings};
use cache::ProofCache;
use changed::TaskChanges;
use probe::{ProbeResult, TaskContext, TaskProbe};
use problem::Problem;
use results::{CourseReport, TaskReport, task_report};
use selection::{belongs_to, select_tasks};
use std::sync::atomic::{AtomicBool, Ordering};
use tracks::{AuthorError, CourseScan, Task};
use worker_api::{NodePrograms, ScenarioInfo, TaskSpec};

pub use options::{EXAMPLES, VerifyOptions};

/// With `--changed`, changed tasks run on this many seeds.
pub const SEEDS_CHANGED: u32 = 20;
/// A module runs on one seed for every three seeds of the solution.
const MODULE_SEEDS_DIVISOR: u64 = 3;
const MODULE_SEEDS_MAX: u64 = 20;
/// A project's second solution runs on as few seeds as a module, up to this many.
const SECOND_SOLUTION_SEEDS_MAX: u64 = 50;
/// `verify` tries at least this many seeds to find a mistake's failure.
const MISTAKE_SEEDS_MIN: u64 = 10;

/// Prints the report and returns whether every task is valid. Fails like [`verify`], or if an output file
/// can't be written.
pub fn command(options: &VerifyOptions) -> Result<bool, String> {
    let options = &demo_path::resolve(options)?;
    if options.bless {
        bless(options)?;
    }
    let report = verify(options)?;
    if let Some(path) = &options.json {
        terminal::write_or_print(path, &summary::json(&report))?;
    }
    if let Some(path) = &options.table {
        files::write(path, summary::markdown(&report))?;
    }
    if options.json.as_ref().is_none_or(|path| path != terminal::STDOUT) {
        terminal::print(&summary::text(&report));
    }
    Ok(report.failed() == 0)
}

/// Verifies the selected tasks. Fails if the course or task doesn't exist, or if git can't list the changes.
pub fn verify(options: &VerifyOptions) -> Result<CourseReport, String> {
    if let Some(file) = options.filter.as_ref().filter(|name| crate::course::is_demo_file(name)) {
        let of_course = [
            ("--solutions", options.solutions),
            ("--scenario", options.scenario.is_some()),
            ("--pictures", options.pictures),
            ("--changed", options.changed),
            ("--sample", options.sample.is_some()),
            ("--cache", options.cache.is_some()),
        ];
        terminal::note_unused("for a demo's file", &of_course);
        return Ok(demos::verify_file(file, options.seeds.unwrap_or(1)));
    }
    let source = options.course.open()?;
    let options = &options.with_full_id(&source)?;
    let scan = scan_for(&source, options.filter.as_deref());
    let cache = options.cache.as_deref().map(|folder| ProofCache::open(folder, options));
    let CourseReport { demos, proved_before, .. } = demos::verify(&source, options, cache.as_ref())?;
    let mut tasks =
        if demos::selects_only_demos(options) { Vec::new() } else { select_tasks(&scan, options)? };
    let selected = tasks.clone();
    tasks.retain(|task| {
        let has_errors = scan.errors.iter().any(|error| belongs_to(error, &task.id));
        has_errors || !cache.as_ref().is_some_and(|cache| cache.of_task(task, options.seed_count()).exists())
    });
    let prepared = prepare(&tasks, options)?;
    let mut reports = run_probes(&prepared);
    let course_errors = assign_file_errors(&scan, options, &mut reports);
    if let Some(cache) = cache {
        record_passes(&cache, &prepared, &reports)?;
    } else if let Some(passes) = changed::passes_in_repository(options)?
        && let Err(problem) = record_passes(&passes, &prepared, &reports)
    {
        terminal::note(&format!("These tasks will still count as changed: {problem}"));
    }
    let mut warnings =
        text_warnings::of_course(&source, false, |path| selection::includes_file(options, path));
    warnings.extend(demos.iter().flat_map(|demo| demo.warnings.clone()));
    if !options.solutions && options.scenario.is_none() {
        // A task that the cache has skipped is valid, and keeps its warnings.
        let is_valid =
            |task: &&Task| reports.iter().all(|report| report.id != task.id || report.problems.is_empty());
        warnings.extend(looks::tasks::warnings(
            &source,
            &Vec::from_iter(selected.iter().copied().filter(is_valid)),
        )?);
    }
    Ok(CourseReport {
        course_errors,
        warnings,
        tasks: reports,
        demos,
        proved_before: proved_before + selected.len() - tasks.len(),
    })
}

struct TaskToVerify<'a> {
    context: TaskContext<'a>,
    /// Why the task's scenarios couldn't be loaded.
    problem: Option<Problem>,
}

fn record_passes(
    passes: &ProofCache,
    prepared: &[TaskToVerify<'_>],
    reports: &[TaskReport],
) -> Result<(), String> {
    let mut valid = prepared.iter().zip(reports).filter(|(_, report)| report.problems.is_empty());
    valid.try_for_each(|(TaskToVerify { context, .. }, _)| passes.of_task(context.task, context.seeds).add())
}

/// Loads the scenarios of the selected tasks.
fn prepare<'a>(tasks: &[&'a Task], options: &VerifyOptions) -> Result<Vec<TaskToVerify<'a>>, String> {
    let seeds = seed_counts(tasks, options)?;
    let specs: Vec<TaskSpec> = tasks.iter().map(|task| task.spec()).collect();
    let scenarios = with_progress("tasks loaded", &specs, load_errors::load_scenarios);
    let mut prepared = Vec::new();
    for (((task, spec), seeds), scenarios) in tasks.iter().zip(specs).zip(seeds).zip(scenarios) {
        let problem =
            scenarios.as_ref().err().map(|errors| probe::load_failure(task, "scenarios.py", errors));
        let context = TaskContext {
            task,
            spec,
            mistake_spec: task.spec_for_mistakes(),
            scenarios: scenarios.unwrap_or_default(),
            right_programs: parts::right_programs(task, options)?,
            seeds,
            is_solution_only: options.solutions || options.pictures || options.scenario.is_some(),
            checks_pictures: !options.solutions && options.scenario.is_none(),
            only_scenario: options.scenario.clone(),
            is_aborted: AtomicBool::new(false),
        };
        if let (Some(name), None, None) = (&options.scenario, &problem, context.selected_scenarios().next()) {
            let names: Vec<&str> = context.scenarios.iter().map(|scenario| scenario.name.as_str()).collect();
            let question = did_you_mean(name, names.iter().copied()).map(|question| question + " ");
            let id = &task.id;
            let question = question.unwrap_or_default();
            return Err(format!("{id} has no scenario {name:?}. {question}It has: {}.", names.join(", ")));
        }
        prepared.push(TaskToVerify { context, problem });
    }
    Ok(prepared)
}

/// Records thumbnails, figures, posters, and the failure signatures or the find of every mistake.
fn bless(options: &VerifyOptions) -> Result<(), String> {
    let root = options.course.folder("--bless")?;
    let source = options.course.open()?;
    let options = &options.with_full_id(&source)?;
    let scan = scan_for(&source, options.filter.as_deref());
    demos::write_thumbnails(&root, &source, options)?;
    let mut tasks =
        if demos::selects_only_demos(options) { Vec::new() } else { select_tasks(&scan, options)? };
    in_parallel(&tasks, |task| {
        pictures::write_figures(&root, task).and_then(|()| posters::write(&root, task))
    })
    .into_iter()
    .collect::<Result<(), _>>()?;
    tasks.iter().filter(|_| !options.pictures).try_for_each(|task| hunts::renew_finds(&root, task))?;
    // Another design can fail in the same way for another reason, so the page explains no mistakes in projects.
    tasks.retain(|task| task.project.is_none() && !cases::is_derived(task) && !options.pictures);
    let prepared = prepare(&tasks, options)?;
    in_parallel(&prepared, |task| probe::run_probe(&task.context, &TaskProbe::Empty));
    let jobs: Vec<_> = prepared
        .iter()
        .filter(|task| !task.context.is_aborted.load(Ordering::Relaxed))
        .flat_map(|TaskToVerify { context, .. }| {
            context.task.mistakes.iter().map(move |mistake| (context, mistake))
        })
        .collect();
    let signatures =
        with_progress("mistakes", &jobs, |(context, mistake)| signatures::collect(context, mistake));
    for TaskToVerify { context, .. } in
        prepared.iter().filter(|task| !task.context.is_aborted.load(Ordering::Relaxed))
    {
        let task_signatures = jobs
            .iter()
            .zip(&signatures)
            .filter(|((job_context, _), _)| job_context.task.id == context.task.id);
        let task_signatures: Vec<_> = task_signatures
            .map(|((_, mistake), signatures)| (mistake.slug.clone(), signatures.clone()))
            .collect();
        signatures::write(&root, context.task, &task_signatures)?;
    }
    Ok(())
}

fn seed_counts(tasks: &[&Task], options: &VerifyOptions) -> Result<Vec<u64>, String> {
    if !options.changed {
        return Ok(vec![options.seed_count(); tasks.len()]);
    }
    let changes = TaskChanges::find(options, "--changed")?;
    let count = |task: &&Task| {
        if changes.includes(task) { options.changed_seed_count() } else { options.seed_count() }
    };
    Ok(tasks.iter().map(count).collect())
}

fn probes<'a>(context: &'a TaskContext<'a>) -> Vec<TaskProbe<'a>> {
    let runs = (1..=context.seeds)
        .flat_map(|seed| context.selected_scenarios().map(move |scenario| (seed, scenario)));
    let second_seeds = context.seeds.div_ceil(MODULE_SEEDS_DIVISOR).min(SECOND_SOLUTION_SEEDS_MAX);
    let has_second = context.task.project.as_ref().is_some_and(|project| !project.second_solution.is_empty());
    let second = (runs.clone().filter(|(seed, _)| has_second && *seed <= second_seeds))
        .map(|(seed, scenario)| TaskProbe::SecondSolution { scenario: &scenario.name, seed });
    let solution =
        runs.map(|(seed, scenario)| TaskProbe::Solution { scenario: &scenario.name, seed }).chain(second);
    let solution = solution.chain(context.checks_pictures.then_some(TaskProbe::Pictures));
    if context.task.id.split('/').next() == Some(tracks::BUG_ROUNDS) {
        return cases::probes_of_round(context);
    } else if context.is_solution_only {
        return solution.collect();
    }
    // These two come first because they detect scenarios that never finish, in which case the other probes
    // are skipped.
    let mut probes = vec![TaskProbe::Empty];
    probes.extend(context.task.project.is_none().then_some(TaskProbe::Starter));
    probes.extend((1..=context.task.stages().len()).map(TaskProbe::Stage));
    probes.extend(solution);
    probes.extend([TaskProbe::Searches, TaskProbe::Hunts, TaskProbe::Parts]);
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

fn run_probes(prepared: &[TaskToVerify<'_>]) -> Vec<TaskReport> {
    let mut jobs = Vec::new();
    for (index, TaskToVerify { context, .. }) in prepared.iter().enumerate() {
        if !context.scenarios.is_empty() {
            jobs.extend(probes(context).into_iter().map(|probe| (index, probe)));
        }
    }
    let results =
        with_progress("tests", &jobs, |(index, probe)| probe::run_probe(&prepared[*index].context, probe));
    let mut results_by_task: Vec<Vec<ProbeResult>> = prepared.iter().map(|_| Vec::new()).collect();
    for ((index, _), result) in jobs.iter().zip(results) {
        results_by_task[*index].push(result);
    }
    let parts = prepared.iter().zip(results_by_task);
    parts
        .map(|(TaskToVerify { context, problem }, results)| task_report(context, problem.clone(), results))
        .collect()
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
