//! `netsplit run`: runs a program in a task's scenarios, as the page does.
//!
//! [`scenarios`] is the ordinary run. [`replay`] records and replays one run, and [`failures`] finds and explains
//! failures. Each returns a [`RunResult`], which this module prints, as text or as JSON, and shows in the page.

pub mod failures;
mod finds;
mod hunt;
mod nudge;
mod options;
pub(crate) mod page;
mod parts;
mod replay;
mod scenarios;
mod stages;
pub(crate) mod story;
mod swapping;
mod watch;

pub use options::{EXAMPLES, RunOptions};
pub(crate) use scenarios::run_of;

use crate::local_program::{self, LocalProgram};
use crate::program_paths::ProgramPaths;
use crate::report::{diagnostics_as_json, format_diagnostics_in};
use crate::{external, terminal};
use publish::folder::PROGRAM_FILE;
use serde_json::{Value as Json, json};
use std::path::Path;
use trace::{Diagnostic, ScenarioReport};
use tracks::Task;
use worker_api::failure::{FailingRun, ProgramPair};
use worker_api::{FinishedRun, TaskSpec};

/// A program with its task and the options of the command.
struct RunJob<'a> {
    task: &'a Task,
    programs: ProgramPair,
    /// The names of the program's files, for messages.
    file: &'a ProgramPaths,
    options: &'a RunOptions,
}

#[derive(Debug, Default)]
struct RunResult {
    passed: bool,
    /// The program has neither passed nor failed.
    is_undecided: bool,
    text: String,
    /// The fields that `--json` prints beside the task and the verdict.
    details: Vec<(&'static str, Json)>,
    /// The run that `--open` shows. Its check is empty if none fails.
    shown: Option<FailingRun>,
    /// The report of that run, if it ran in real time.
    unrepeatable: Option<ScenarioReport>,
    /// Whether the program uses a part of Python that the simulator lacks.
    needs_cpython: bool,
}

enum RunError {
    /// The program can't be judged, for example because of a syntax error.
    Program(Vec<Diagnostic>),
    /// The command can't run.
    Command(String),
}

impl From<Vec<Diagnostic>> for RunError {
    fn from(diagnostics: Vec<Diagnostic>) -> Self {
        Self::Program(diagnostics)
    }
}

impl From<String> for RunError {
    fn from(message: String) -> Self {
        Self::Command(message)
    }
}

/// Returns whether the program passed. Fails if the task, program or scenario doesn't exist, or if there is no verdict.
pub fn command(options: &RunOptions) -> Result<bool, String> {
    let task = stages::select(options.course.find_task(&options.task)?, options.stage)?;
    options.note_unused();
    let node_programs = swapping::node_programs(&task, options)?;
    if options.swap.is_some() && options.program.is_none() {
        // No node runs the learner's program, so there needn't be one.
        let starter = LocalProgram { text: task.starter.clone(), paths: ProgramPaths::single(PROGRAM_FILE) };
        let spec = task.with_node_programs(task.spec(), &node_programs);
        return run_once(&task, spec, &starter, options, true);
    }
    let path = local_program::find_main(&task, options.program.as_deref())?;
    let is_mistake = local_program::is_mistake(&path);
    let spec = match parts::select(&task, options.part)? {
        Some(part) if is_mistake => task.spec_for_mistakes_in(&part),
        Some(part) => task.spec_for_part(&part),
        None if is_mistake => task.spec_for_mistakes(),
        None => task.spec(),
    };
    let spec = task.with_node_programs(spec, &node_programs);
    let read = || match read_external(&task, &path, options)? {
        Some(program) => Ok(program),
        None => local_program::read(&task, &path),
    };
    let run = |program: &LocalProgram, is_first| run_once(&task, spec.clone(), program, options, is_first);
    if options.watch { watch::on_every_change(read, run) } else { run(&read()?, true) }
}

/// Returns `None` for a program in Python.
fn read_external(task: &Task, path: &Path, options: &RunOptions) -> Result<Option<LocalProgram>, String> {
    let program = if options.real_time {
        Some(LocalProgram { text: String::new(), paths: ProgramPaths::single(&path.display().to_string()) })
    } else {
        external::read_module(path, &options.arguments)?
    };
    match program {
        Some(_) => external::expect_project(task).map(|()| program),
        None if options.arguments.is_empty() => Ok(None),
        None => Err(external::NO_ARGUMENTS.to_owned()),
    }
}

fn run_once(
    task: &Task,
    spec: TaskSpec,
    program: &LocalProgram,
    options: &RunOptions,
    is_first: bool,
) -> Result<bool, String> {
    let is_assisted = spec.node_programs.module().is_some();
    let job =
        RunJob { task, programs: task.program_pair(spec, &program.text), file: &program.paths, options };
    let result = match judge(&job) {
        Ok(result) => result,
        Err(RunError::Command(message)) => return Err(message),
        Err(RunError::Program(errors)) => RunResult {
            text: format!("{}The program can't be run.", format_diagnostics_in(job.file, &errors, None)),
            details: vec![("errors", diagnostics_as_json(job.file, &errors))],
            is_undecided: errors.iter().any(Diagnostic::is_limit),
            needs_cpython: errors.iter().any(python::is_missing_feature),
            ..RunResult::default()
        },
    };
    if options.json {
        let fields =
            [("task", json!(task.id)), ("passed", json!(result.passed))].into_iter().chain(result.details);
        terminal::print_json(&fields.collect::<Json>());
    } else {
        terminal::print(&result.text);
    }
    // A task calls the learner's functions, so only a project can run elsewhere.
    if result.needs_cpython && task.project.is_some() {
        external::cpython::advise(options.in_real_time(), program);
    }
    if is_assisted && result.passed {
        terminal::note(swapping::NOT_SOLVED);
    }
    if let Some(run) = result.shown.filter(|_| options.open) {
        open(&job, run, result.unrepeatable, is_first)?;
    }
    if result.is_undecided && !options.watch { Err(String::new()) } else { Ok(result.passed) }
}

fn open(
    job: &RunJob<'_>,
    run: FailingRun,
    unrepeatable: Option<ScenarioReport>,
    is_first: bool,
) -> Result<(), String> {
    let Some(report) = unrepeatable else { return page::show(job, run, is_first) };
    page::show_finished(FinishedRun {
        program: job.file.main().to_owned(),
        is_real_time: true,
        report,
        story: None,
    })
}

fn judge(job: &RunJob<'_>) -> Result<RunResult, RunError> {
    let is_project = job.task.project.is_some();
    if let Some(plan) = job.options.hunting.plan(job.options.first_seed(), job.options.shard, is_project) {
        return hunt::run(job, plan);
    }
    match job.options {
        RunOptions { replay: Some(file), .. } => replay::replay(job, file),
        RunOptions { search: true, .. } => failures::all_orders(job),
        RunOptions { seeds: Some(count), .. } => failures::many_seeds(job, *count),
        RunOptions { story: true, .. } => failures::first_story(job),
        RunOptions { record: Some(file), .. } => replay::record(job, file),
        _ => scenarios::run(job),
    }
}
