//! Finds an author's Python that doesn't load: it can't be parsed, or its top level raises an exception.
//!
//! Architecture Invariant: `verify` rejects everything that this file reports, so no valid course is refused.

use crate::judging::{self, guarded, on_judge_thread, with_progress};
use crate::playthrough::{at_once, simulator};
use proof::{Playthrough, with_starter};
use python::{NodeProgram, PictureFunction, PictureProgram, PythonScript, Scenarios};
use std::cmp::Reverse;
use std::rc::Rc;
use trace::{Diagnostic, Origin, Severity, TracebackFrame};
use tracks::demo::Demo;
use tracks::{CourseContent, CourseSource, SOLUTION_FOLDERS, Task};
use worker_api::{FIRST_SEED, PictureSpec, SOLUTION_FILE, ScenarioInfo, Submission, TaskSpec};

const SCENARIOS_FILE: &str = "scenarios.py";

struct LoadError {
    /// The file or folder that was being loaded, as a path in the course.
    path: String,
    diagnostic: Box<Diagnostic>,
}

/// Returns the first error of each task and demo, with its file and line.
pub fn of_course(source: &CourseSource, content: &CourseContent) -> Result<Vec<String>, String> {
    let tasks: Vec<&Task> = crate::course::tasks(&content.scan).collect();
    let mut errors = with_progress("tasks loaded", &tasks, |task| load_task(task).err());
    errors.extend(judging::in_parallel(&content.demos, |demo| {
        load_demo(demo).err().map(|diagnostic| LoadError { path: demo.path(), diagnostic })
    }));
    let paths = source.files.paths()?;
    let describe = |error: LoadError| {
        message(&format!("{}/{}", source.name(), locate(source, &paths, &error)), &error.diagnostic)
    };
    let mut messages: Vec<String> = errors.into_iter().flatten().map(describe).collect();
    // Several tasks can share a file.
    messages.sort();
    messages.dedup();
    Ok(messages)
}

/// Fails if the program of a demo that stands alone doesn't load. `name` is its file.
pub fn check_demo(name: &str, demo: &Demo) -> Result<(), String> {
    on_judge_thread(|| load_demo(demo)).map_err(|diagnostic| {
        let line = diagnostic.line().map(|line| format!(":{line}"));
        message(&format!("{name}{}", line.unwrap_or_default()), &diagnostic)
    })
}

fn message(location: &str, diagnostic: &Diagnostic) -> String {
    format!("{location}: this Python doesn't load: {}", diagnostic.message)
}

fn load_task(task: &Task) -> Result<(), LoadError> {
    let in_file = |name: &str| {
        let path = format!("{}/{name}", task.id);
        move |mut errors: Vec<Diagnostic>| LoadError { path, diagnostic: Box::new(errors.remove(0)) }
    };
    let spec = task.spec();
    let mistake_spec = task.spec_for_mistakes();
    let scenarios =
        load_scenarios(&task.with_part_scenarios(task.spec())).map_err(in_file(SCENARIOS_FILE))?;
    let solution_file = if task.project.is_some() { SOLUTION_FOLDERS[0] } else { SOLUTION_FILE };
    parse(&spec, &task.starter).map_err(in_file("starter.py"))?;
    parse(&spec, &task.solution).map_err(in_file(solution_file))?;
    for mistake in &task.mistakes {
        parse(&mistake_spec, &mistake.program).map_err(in_file(&mistake.file()))?;
    }
    let figures = task.figures.iter().map(|figure| &figure.picture);
    for picture in task
        .picture
        .iter()
        .chain(figures)
        .chain(&task.pass.sentence)
        .filter_map(|name| task.picture_spec(Some(name)))
    {
        guarded(|| load_picture(&picture)).map_err(in_file("task.toml"))?;
    }
    // The top level of a program runs only when a node starts.
    let Some(first) = scenarios.first() else { return Ok(()) };
    let report =
        judging::run(&spec, &task.solution, &first.name, FIRST_SEED).map_err(in_file(solution_file))?;
    check_top_level(&report.diagnostics).map_err(|error| in_file(solution_file)(vec![*error]))
}

fn parse(spec: &TaskSpec, program: &str) -> Result<(), Vec<Diagnostic>> {
    guarded(|| {
        let parsed = match spec.submission {
            Submission::Node => NodeProgram::new(&spec.given, &[], program).map(drop),
            Submission::FaultSchedule => PythonScript::fault_schedule(program).map(drop),
        };
        parsed.map_err(|error| vec![error])
    })
}

/// Lists the scenarios, for `verify` too. Also fails for a broken module of `lib` that they would load only when they run.
pub fn load_scenarios(spec: &TaskSpec) -> Result<Vec<ScenarioInfo>, Vec<Diagnostic>> {
    let scenarios = judging::list(spec)?;
    for (name, text) in &spec.library {
        guarded(|| python::check_library_module(name, text).map_err(|error| vec![error]))?;
    }
    Ok(scenarios)
}

fn load_picture(picture: &PictureSpec) -> Result<(), Vec<Diagnostic>> {
    let Some((module, function)) = picture.name.split_once('.') else { return Ok(()) };
    // Only this parse names the line of an error.
    let import = format!("from lib.{module} import {function}\n");
    Scenarios::parse(&import, &picture.library)
        .map_err(|error| vec![Diagnostic { frames: Vec::new(), ..error }])?;
    PictureProgram::parse(picture).and_then(PictureFunction::start).map(drop).map_err(|message| {
        vec![Diagnostic::new(
            Severity::Error,
            Origin::Scenario,
            format!("{message}, in lib/{module}.py"),
            None,
        )]
    })
}

/// The error has the lines of the demo's file.
fn load_demo(demo: &Demo) -> Result<(), Box<Diagnostic>> {
    let Some(setup) = demo.cluster().filter(|_| !demo.editable.is_empty()) else { return Ok(()) };
    let load = |program: &str, written_line: &dyn Fn(u32) -> u32| {
        let demo = Rc::new(Demo { starter: program.to_owned(), ..demo.clone() });
        let start = |_| {
            let setup = with_starter(&demo, setup, usize::MAX);
            check_top_level(&at_once(Playthrough::start_diagnostics(&simulator(), &demo, setup)))
        };
        NodeProgram::single(program).map_err(Box::new).and_then(start).map_err(|mut error| {
            error.frames.iter_mut().for_each(|frame| frame.line = written_line(frame.line));
            error
        })
    };
    load(&demo.starter, &|line| line + demo.starter_offset)?;
    demo.puzzle()
        .iter()
        .try_for_each(|puzzle| load(&puzzle.mended_program, &|line| puzzle.written_line(line)))
}

fn check_top_level(diagnostics: &[Diagnostic]) -> Result<(), Box<Diagnostic>> {
    let is_at_top_level = |error: &&Diagnostic| {
        let is_program_error = error.severity != Severity::Note && error.origin == Origin::Program;
        is_program_error && error.frames.first().is_some_and(|frame| frame.function.is_none())
    };
    diagnostics.iter().find(is_at_top_level).map_or(Ok(()), |error| Err(Box::new(error.clone())))
}

/// A line that has the text of the faulty one. The least one is the likeliest.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct CandidateLine<'a> {
    is_in_other_file: bool,
    shared_folder_count: Reverse<usize>,
    distance_lines: u32,
    path: &'a str,
    number: u32,
}

/// A program is joined from several files, and functions are cut out of them. So this looks for the faulty line's text in the
/// files, beginning with the nearest ones.
fn locate(source: &CourseSource, paths: &[String], error: &LoadError) -> String {
    let Some(TracebackFrame { file, line, code, .. }) = error.diagnostic.frames.last() else {
        return error.path.clone();
    };
    let mut candidates = Vec::new();
    for path in paths.iter().filter(|path| path.ends_with(".py") || **path == error.path) {
        let is_named =
            file.as_ref().map_or(path.starts_with(&error.path), |name| path.ends_with(&format!("/{name}")));
        let shared = path.split('/').zip(error.path.split('/')).take_while(|(a, b)| a == b).count();
        // The course was read without errors, so a file that isn't text is no part of a program.
        let text = source.files.read(path).ok().and_then(|bytes| tracks::read_text_file(&bytes).ok());
        for (number, text) in (1..).zip(text.iter().flat_map(|text| text.lines())) {
            if text.trim() == code && (is_named || !code.is_empty()) {
                candidates.push(CandidateLine {
                    is_in_other_file: !is_named,
                    shared_folder_count: Reverse(shared),
                    distance_lines: line.abs_diff(number),
                    path,
                    number,
                });
            }
        }
    }
    match (candidates.into_iter().min(), file) {
        (Some(CandidateLine { path, number, .. }), _) => format!("{path}:{number}"),
        (None, Some(name)) => format!("{}, given file {name}", error.path),
        (None, None) => format!("{}:{line}", error.path),
    }
}
