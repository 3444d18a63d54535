//! Checks the pictures of a task, and checks or records the figures of its lesson.
//!
//! `verify --bless` writes `figures.json` and the thumbnails of demos, and `verify` compares them. They are stored because the
//! site's build has no native interpreter, and compiling one would add minutes to `cargo install`.

use crate::drawn_run::{FoundFigure, JudgedRun, find_figure};
use crate::passed_run::passed_run;
use crate::stopwatch::CpuClock;
use crate::verify::probe::{ProbeResult, TaskContext, load_failure};
use crate::verify::problem::Problem;
use crate::{files, judging};
use judge::PictureOptions;
use proof::check_drawing;
use std::path::Path;
use trace::{ScenarioReport, Value};
use tracks::{FIGURES_FILE, LessonFigure, Task};
use worker_api::FIRST_SEED;

/// Each run is drawn about this often.
pub const FRAMES: u64 = 24;

/// Reading JSON can change the last digit of a float, so fresh data takes the same way. The order of keys counts.
pub fn is_stored_as(data: &Value, stored: &Value) -> bool {
    Value::from_json(&data.to_json()).is_ok_and(|data| data.to_json() == stored.to_json())
}

/// Repeats a run with the task's picture, and returns the report of the repeat.
pub fn check_run(run: &JudgedRun<'_>, program: &str) -> Result<ScenarioReport, Problem> {
    let spec = run.task.picture_spec(None);
    let name = run.task.picture.as_deref().unwrap_or_default();
    let place = format!("{name} with {program} in the scenario {}", run.report.scenario);
    let problem = |message| Problem::Picture(format!("The picture {place} fails {message}"));
    let options = PictureOptions { spec: spec.as_ref(), frames: FRAMES, ..PictureOptions::default() };
    let drawn = run.draw(options, None).map_err(problem)?;
    if let Some(error) = drawn.error {
        return Err(problem(error));
    }
    for &event in &drawn.changes {
        let flaw = |message| problem(format!("at {}: {message}", drawn.time_of(event)));
        check_drawing(&drawn.data_after(event)).map_err(flaw)?;
    }
    Ok(drawn.report)
}

/// The starter's first run must have a picture, the figures and the poster must be up to date, and the solution must
/// get the sentence of its pass.
pub fn probe(context: &TaskContext<'_>) -> ProbeResult {
    let clock = CpuClock::start();
    let task = context.task;
    let scenario = context.scenarios.first().filter(|_| task.picture.is_some());
    let starter = scenario.and_then(|scenario| check_starter(task, &scenario.name).err());
    let figures = task.figures.iter().filter_map(|figure| {
        let message = check_figure(task, figure).err()?;
        Some(Problem::Picture(format!("The figure {} {message}", figure.name)))
    });
    let poster = super::posters::check(task).err().map(Problem::Picture);
    let stages = (1..=task.card.last_stage()).map(|stage| task.at_stage(stage));
    let passes = stages.filter_map(|task| check_pass(&task).err()).map(Problem::Picture);
    let problems = starter.into_iter().chain(figures).chain(poster).chain(passes).collect();
    ProbeResult { problems, cpu_time: clock.elapsed(), ..ProbeResult::default() }
}

fn check_pass(task: &Task) -> Result<(), String> {
    let Some(function) = &task.pass.sentence else { return Ok(()) };
    let drawn = passed_run(task, &task.solution, FIRST_SEED)?.drawn;
    match (drawn.error, drawn.pass) {
        (Some(error), _) => Err(format!("The pass with {function} fails {error}")),
        (None, None) => Err(format!(
            "{function} returns no sentence for the solution in the scenario {}",
            drawn.report.scenario
        )),
        (None, Some(_)) => Ok(()),
    }
}

fn check_starter(task: &Task, scenario: &str) -> Result<(), Problem> {
    match judging::run(&task.spec(), &task.starter, scenario, 1) {
        Ok(report) => {
            check_run(&JudgedRun { task, source: &task.starter, report: &report }, "starter.py").map(drop)
        }
        // A project has no starter to verify.
        Err(_) if task.project.is_some() => Ok(()),
        Err(errors) => Err(load_failure(task, "starter.py", &errors)),
    }
}

fn check_figure(task: &Task, figure: &LessonFigure) -> Result<(), String> {
    let is_stored = |FoundFigure { event, data }| event == figure.event && is_stored_as(&data, &figure.data);
    if find_figure(task, figure, Some(figure.event)).is_ok_and(is_stored) {
        return check_drawing(&figure.data).map_err(|message| format!("has a flaw: {message}"));
    }
    find_figure(task, figure, None).map_err(|message| format!("can't be found: {message}"))?;
    Err(format!(
        "differs from {FIGURES_FILE}. Run `netsplit verify {} --bless`, and check its caption",
        task.id
    ))
}

/// Writes the figures that can be found, one per line. [`probe`] reports the others.
pub fn write_figures(root: &Path, task: &Task) -> Result<(), String> {
    let line = |figure: &LessonFigure| {
        let FoundFigure { event, data } = find_figure(task, figure, None).ok()?;
        let stored = Value::map([("event", Value::Int(event.0.into())), ("data", data)]);
        Some(format!("{}: {}", Value::text(figure.name.as_str()).to_json(), stored.to_json()))
    };
    let path = root.join(&task.id).join(FIGURES_FILE);
    let lines: Vec<String> = task.figures.iter().filter_map(line).collect();
    if lines.is_empty() {
        return files::remove(&path);
    }
    files::write(&path, format!("{{\n{}\n}}\n", lines.join(",\n")))
}
