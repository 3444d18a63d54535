//! Proves that tasks are sound: programs that should fail do so, the solution passes, and every mistake fails its check.
//! The rules are in the course's README.
//!
//! [`selection`] says which tasks. All cores share the questions about them ([`probe`]), [`verdict`] turns the answers into
//! the problems of each task, and [`summary`] prints them.

pub mod changed;
pub mod facts;
pub mod messages;
pub mod probe;
pub mod problem;
pub mod selection;
pub mod signatures;
pub mod stub;
pub mod summary;
pub mod verdict;

use crate::files;
use crate::judging::{in_parallel, list};
use probe::{Finding, Subject, TaskProbe};
use problem::Problem;
use selection::{belongs, chosen};
use std::io::IsTerminal as _;
use std::path::PathBuf;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use trace::protocol::{NodePrograms, ScenarioInfo, TaskSpec};
use tracks::{AuthorError, CourseScan, Task};
use verdict::{TaskVerdict, Verdict, task_verdict};

pub use selection::Shard;

/// The seeds on which the solution runs in each scenario, if no option says otherwise.
pub const SEEDS: u32 = 3;
/// The same with `--changed`, for the tasks that a change touches.
pub const SEEDS_CHANGED: u32 = 20;
/// A module runs on one seed for every three of the solution, alone and beside the solution.
const MODULE_SEEDS_DIVISOR: u64 = 3;
/// The most seeds on which a module runs.
const MODULE_SEEDS_MAX: u64 = 20;
/// The fewest seeds on which `verify` looks for a mistake's failure.
const MISTAKE_SEEDS_MIN: u64 = 10;

/// What to prove.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct VerifyOptions {
    /// The folder of the course.
    pub root: PathBuf,
    /// A track or a task; the whole course when `None`.
    pub only: Option<String>,
    /// How many unchanged tasks to draw; all of them when `None`.
    pub sample: Option<usize>,
    /// Which machine's share of the tasks.
    pub shard: Shard,
    /// The seeds on which the solution runs in each scenario.
    pub seeds: Option<u32>,
    /// Whether tasks that a change touches get more seeds.
    pub changed: bool,
    /// Whether to run solutions only.
    pub solutions: bool,
    /// Whether to record first how each mistake fails.
    pub bless: bool,
    /// Where to write the verdict as JSON.
    pub json: Option<PathBuf>,
    /// Where to write the table as a page.
    pub table: Option<PathBuf>,
}

/// Proves tasks and prints the verdict. Tells whether every task is sound.
///
/// # Errors
/// If it can't begin, or can't write a file that an option names.
pub fn command(options: &VerifyOptions) -> Result<bool, String> {
    if options.bless {
        bless(options)?;
    }
    let verdict = verify(options)?;
    if let Some(path) = &options.json {
        files::write(path, summary::json(&verdict))?;
    }
    if let Some(path) = &options.table {
        files::write(path, summary::page(&verdict))?;
    }
    print!("{}", summary::text(&verdict));
    Ok(verdict.failed() == 0)
}

/// Proves the tasks that the options select.
///
/// # Errors
/// If there is no such course or task, or git can't tell what changed.
pub fn verify(options: &VerifyOptions) -> Result<Verdict, String> {
    let survey = files::survey(&options.root)?;
    let prepared = prepare(&survey, options)?;
    let mut verdicts = run_probes(&prepared);
    let course = complaints(&survey, options, &mut verdicts);
    Ok(Verdict { course, tasks: verdicts })
}

/// The selected tasks with their scenarios, or with the problem that keeps these from being loaded.
fn prepare<'a>(
    survey: &'a CourseScan,
    options: &VerifyOptions,
) -> Result<Vec<(Subject<'a>, Option<Problem>)>, String> {
    let tasks = chosen(survey, options)?;
    let seeds = seeds_of(&tasks, options)?;
    let exams: Vec<TaskSpec> = tasks.iter().map(|task| task.spec()).collect();
    let listed = in_parallel(&exams, list);
    let mut prepared = Vec::new();
    for (((task, spec), seeds), listed) in tasks.iter().zip(exams).zip(seeds).zip(listed) {
        let problem = listed.as_ref().err().map(|why| probe::unloadable(task, "scenarios.py", why));
        let subject = Subject {
            task,
            spec,
            mistakes: task.spec_for_mistakes(),
            scenarios: listed.unwrap_or_default(),
            seeds: u64::from(seeds),
            is_solution_alone: options.solutions,
            scenario_stops: AtomicBool::new(false),
        };
        prepared.push((subject, problem));
    }
    Ok(prepared)
}

/// Runs every mistake and records beside them how each fails.
fn bless(options: &VerifyOptions) -> Result<(), String> {
    let survey = files::survey(&options.root)?;
    let prepared = prepare(&survey, options)?;
    in_parallel(&prepared, |(subject, _)| probe::run_probe(subject, &TaskProbe::Empty));
    let jobs: Vec<_> = prepared
        .iter()
        .filter(|(subject, _)| !subject.scenario_stops.load(Ordering::Relaxed))
        .flat_map(|(subject, _)| subject.task.mistakes.iter().map(move |mistake| (subject, mistake)))
        .collect();
    let found = in_parallel(&jobs, |(subject, mistake)| signatures::collect(subject, mistake));
    for (subject, _) in prepared.iter().filter(|(subject, _)| !subject.scenario_stops.load(Ordering::Relaxed))
    {
        let mine = jobs.iter().zip(&found).filter(|((of, _), _)| of.task.id == subject.task.id);
        let mine: Vec<_> =
            mine.map(|((_, mistake), signatures)| (mistake.slug.clone(), signatures.clone())).collect();
        signatures::write(&options.root, subject.task, &mine)?;
    }
    Ok(())
}

fn seeds_of(tasks: &[&Task], options: &VerifyOptions) -> Result<Vec<u32>, String> {
    let usual = options.seeds.unwrap_or(SEEDS);
    if !options.changed {
        return Ok(vec![usual; tasks.len()]);
    }
    let files = changed::changed_files(&options.root)?;
    let more = usual.max(SEEDS_CHANGED);
    Ok(tasks.iter().map(|task| if changed::touches(&files, task) { more } else { usual }).collect())
}

fn probes<'a>(subject: &'a Subject<'a>) -> Vec<TaskProbe<'a>> {
    let runs =
        (1..=subject.seeds).flat_map(|seed| subject.scenarios.iter().map(move |scenario| (seed, scenario)));
    let solution = runs.map(|(seed, scenario)| TaskProbe::Solution { scenario: &scenario.name, seed });
    if subject.is_solution_alone {
        return solution.collect();
    }
    // The first two find scenarios that never end, and no other question is worth asking then.
    let mut probes = vec![TaskProbe::Empty, TaskProbe::Starter];
    probes.extend(solution);
    probes.extend(stub::STUBS.map(TaskProbe::Stub));
    probes.extend(subject.task.mistakes.iter().map(TaskProbe::Mistake));
    for module in &subject.task.modules {
        for node_programs in [NodePrograms::Module(module.clone()), NodePrograms::Mixed(module.clone())] {
            let beside = |scenario: &'a ScenarioInfo| TaskProbe::Beside {
                node_programs: node_programs.clone(),
                scenario: &scenario.name,
                seeds: subject.seeds.div_ceil(MODULE_SEEDS_DIVISOR).min(MODULE_SEEDS_MAX),
            };
            probes.extend(subject.scenarios.iter().map(beside));
        }
    }
    probes
}

fn run_probes(prepared: &[(Subject<'_>, Option<Problem>)]) -> Vec<TaskVerdict> {
    let mut jobs = Vec::new();
    for (index, (subject, _)) in prepared.iter().enumerate() {
        if !subject.scenarios.is_empty() {
            jobs.extend(probes(subject).into_iter().map(|probe| (index, probe)));
        }
    }
    let progress = Progress::of(jobs.len());
    let findings = in_parallel(&jobs, |(index, probe)| {
        let finding = probe::run_probe(&prepared[*index].0, probe);
        progress.advance();
        finding
    });
    let mut of_task: Vec<Vec<Finding>> = prepared.iter().map(|_| Vec::new()).collect();
    for ((index, _), finding) in jobs.iter().zip(findings) {
        of_task[*index].push(finding);
    }
    let parts = prepared.iter().zip(of_task);
    parts.map(|((subject, problem), findings)| task_verdict(subject, problem.clone(), findings)).collect()
}

/// How many questions are answered, shown while somebody watches a terminal.
struct Progress {
    done: AtomicUsize,
    of: usize,
    is_shown: bool,
}

impl Progress {
    fn of(jobs: usize) -> Self {
        Self { done: AtomicUsize::new(0), of: jobs, is_shown: std::io::stderr().is_terminal() }
    }

    fn advance(&self) {
        let done = self.done.fetch_add(1, Ordering::Relaxed) + 1;
        if self.is_shown {
            let end = if done == self.of { "\n" } else { "" };
            eprint!("\r{done} of {} steps done{end}", self.of);
        }
    }
}

/// Adds each complaint about a file to the task that it belongs to. The others belong to the course.
fn complaints(
    survey: &CourseScan,
    options: &VerifyOptions,
    verdicts: &mut [TaskVerdict],
) -> Vec<AuthorError> {
    let ours = |error: &&AuthorError| options.only.as_ref().is_none_or(|only| belongs(error, only));
    let mut course = Vec::new();
    for error in survey.errors.iter().filter(ours) {
        match verdicts.iter_mut().find(|verdict| belongs(error, &verdict.id)) {
            Some(verdict) => verdict.problems.insert(0, Problem::Files(error.clone())),
            None if is_read(survey, error) => {}
            None => course.push(error.clone()),
        }
    }
    course
}

/// Whether a complaint is about a task that another machine proves.
fn is_read(survey: &CourseScan, error: &AuthorError) -> bool {
    survey.tracks.iter().flat_map(|track| &track.tasks).any(|task| belongs(error, &task.id))
}
