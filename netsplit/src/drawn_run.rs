//! A run of a task with its pictures, and the moments that a lesson's figures select.

use crate::judging::{self, guarded};
use crate::report::format_diagnostics;
use judge::PictureOptions;
use picture::{DrawingOptions, PictureHistory, draw_picture};
use trace::{EventId, Outcome, ScenarioReport, Time, Value};
use tracks::{LessonFigure, PosterMatch, Task};
use worker_api::failure::{RunPlan, TaskProgram};
use worker_api::{PassMoment, PictureSpec};

pub struct DrawnRun {
    pub report: ScenarioReport,
    /// The events after which the picture changes.
    pub changes: Vec<EventId>,
    /// The first failure of the picture function.
    pub error: Option<String>,
    pub pass: Option<PassMoment>,
    history: PictureHistory,
}

/// A program and its run, which is repeated for the pictures.
pub struct JudgedRun<'a> {
    pub task: &'a Task,
    pub source: &'a str,
    pub report: &'a ScenarioReport,
}

pub fn judge(task: &Task, source: &str, scenario: &str, seed: u64) -> Result<ScenarioReport, String> {
    judging::run(&task.spec(), source, scenario, seed).map_err(|errors| format_diagnostics(&errors))
}

pub fn judge_program(program: &TaskProgram, scenario: &str, seed: u64) -> Result<ScenarioReport, String> {
    judging::run(&program.spec, &program.source, scenario, seed).map_err(|errors| format_diagnostics(&errors))
}

/// Returns the last event up to a time.
pub fn event_at(report: &ScenarioReport, at: Time) -> EventId {
    EventId(report.trace.events.partition_point(|event| event.at <= at).saturating_sub(1) as u32)
}

#[derive(Clone, Copy)]
pub struct FailureMoment<'a> {
    pub event: EventId,
    pub message: &'a str,
}

/// Returns the failure of the first failed check.
pub fn failure(report: &ScenarioReport) -> Option<FailureMoment<'_>> {
    report.checks.iter().find_map(|check| match &check.outcome {
        Outcome::Fail { witness, reason, .. } => {
            let event = witness.last().copied().unwrap_or(event_at(report, Time(u64::MAX)));
            Some(FailureMoment { event, message: reason })
        }
        Outcome::Pass | Outcome::Unknown { .. } => None,
    })
}

impl JudgedRun<'_> {
    /// Repeats the run to its end, or up to the event `last`.
    pub fn draw(&self, options: PictureOptions<'_>, last: Option<EventId>) -> Result<DrawnRun, String> {
        let program = TaskProgram { spec: self.task.spec(), source: self.source.to_owned() };
        draw_program(&program, self.report, options, last)
    }
}

/// Repeats the run of a program that has its own spec.
pub fn draw_program(
    program: &TaskProgram,
    report: &ScenarioReport,
    options: PictureOptions<'_>,
    last: Option<EventId>,
) -> Result<DrawnRun, String> {
    let plan = RunPlan::whole(&report.scenario, report.seed);
    let events = report.statistics.events;
    let pictures = guarded(|| judge::pictures(program, &plan, events, last, options));
    let judge::RunPictures { frames, error, pass, report } =
        pictures.map_err(|errors| format_diagnostics(&errors))?;
    let changes = frames.iter().map(|frame| frame.event).collect();
    let mut history = PictureHistory::default();
    for frame in frames {
        history.add(frame.event, frame.at, frame.source, frame.part);
    }
    Ok(DrawnRun { report, changes, error, pass, history })
}

impl DrawnRun {
    pub fn data_after(&self, event: EventId) -> Value {
        self.history.data(&self.report.trace, event.index() + 1).unwrap_or(Value::Null)
    }

    pub fn most_like(&self, poster: &Value, expected: Option<EventId>) -> Option<PosterMatch> {
        let found = self.history.most_like(&self.report.trace, poster, expected)?;
        Some(PosterMatch { event: found.event, is_same: found.is_same })
    }

    pub fn most_telling(&self) -> Option<Value> {
        Some(self.data_after(self.history.most_telling(&self.report.trace)?))
    }

    pub fn time_of(&self, event: EventId) -> Time {
        self.report.trace.time_of(event).unwrap_or(Time::ZERO)
    }
}

pub struct FoundFigure {
    pub event: EventId,
    pub data: Value,
}

/// Looks no further than the event `last`.
pub fn find_figure(task: &Task, figure: &LessonFigure, last: Option<EventId>) -> Result<FoundFigure, String> {
    let program = task.figure_program(figure);
    let report = judge_program(&program, &figure.scenario, figure.seed)?;
    let first = match figure.at_ms {
        Some(ms) => event_at(&report, Time::from_ms(ms)),
        None if figure.shows.is_empty() => event_at(&report, Time(u64::MAX)),
        None => EventId(0),
    };
    let spec: Option<PictureSpec> = task.picture_spec(Some(&figure.picture));
    let options = PictureOptions { spec: spec.as_ref(), exact: &[first], ..PictureOptions::default() };
    let run = draw_program(&program, &report, options, last)?;
    if let Some(error) = &run.error {
        return Err(format!("{} fails {error}", figure.picture));
    }
    let events = std::iter::once(first).chain(run.changes.iter().copied().filter(|event| *event > first));
    let shows_all = |FoundFigure { data, .. }: &FoundFigure| {
        let text = draw_picture(data, &DrawingOptions::default()).to_text();
        *data != Value::Null && figure.shows.iter().all(|phrase| text.contains(phrase))
    };
    let found = events.map(|event| FoundFigure { event, data: run.data_after(event) }).find(shows_all);
    found.ok_or_else(|| format!("no picture shows {:?}. `netsplit draw --frames` lists them", figure.shows))
}
