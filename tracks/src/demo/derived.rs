//! The steps of a task's run that has no file. They stop at the lesson's figures, and end with what held or broke.

use super::{DemoStep, StepMoment};
use crate::{LessonFigure, ProgramName, Task};
use trace::{EventId, EventKind, Outcome, PartSelection, ScenarioReport, Time, Trace};

/// The sentence about a run's end quotes checks until it is this long.
const HELD_CHARS_MAX: usize = 170;
/// Steps without a text run when the viewer goes on, so only the first one has a button.
pub(super) const BUTTON: &str = "Play";

/// A judged run of one program.
#[derive(Debug, Clone, Copy)]
pub struct ProgramRun<'a> {
    pub program: &'a ProgramName,
    /// The heading of the program's side in a pair.
    pub label: &'a str,
    pub report: &'a ScenarioReport,
    /// The lesson has figures of this very run, and the same function draws them.
    pub has_figures: bool,
}

/// A moment with the sentence that explains it.
#[derive(Clone)]
pub struct CaptionedMoment {
    pub moment: StepMoment,
    pub sentence: String,
}

/// Returns the steps for one run, or for two that share a clock. The `extra` stop comes from their pictures.
#[must_use]
pub fn derive_steps(task: &Task, runs: &[ProgramRun<'_>], extra: Option<CaptionedMoment>) -> Vec<DemoStep> {
    let mut stops = Vec::new();
    for run in runs {
        let name_it = |stop: CaptionedMoment| match runs {
            [_] => stop,
            _ => CaptionedMoment { sentence: format!("**{}:** {}", run.label, stop.sentence), ..stop },
        };
        stops.extend(run.figures(task).chain([run.ending(task)]).map(name_it));
    }
    // A sentence of the lesson or of a check says more about the same instant.
    let is_new = |extra: &CaptionedMoment| stops.iter().all(|stop| stop.moment.0.at != extra.moment.0.at);
    let extra = extra.filter(is_new);
    stops.extend(extra);
    stops.sort_by_key(|stop| stop.moment);
    // The picture shows what happens, and the idea says by which rule. Another program may not follow that rule.
    if let ([ProgramRun { program: ProgramName::Solution, .. }], Some(idea)) = (runs, &task.idea) {
        let ending = stops.len() - 1;
        let moment = stops[ending.saturating_sub(1)].moment;
        stops.insert(ending, CaptionedMoment { moment, sentence: format!("**The idea:** {idea}") });
    }
    let step = |CaptionedMoment { moment, sentence: result }| DemoStep {
        stop_at: Some(moment),
        result,
        is_literal: true,
        ..DemoStep::default()
    };
    let mut steps: Vec<DemoStep> = stops.into_iter().map(step).collect();
    if let Some((first, run)) = steps.first_mut().zip(runs.first()) {
        first.text = introduction(run, runs);
        BUTTON.clone_into(&mut first.button);
    }
    steps
}

/// A figure shows the state after a whole handler. If a node crashes right then, the cluster must show that crash too.
fn figure_moment(trace: &Trace, event: EventId) -> StepMoment {
    let at = trace.time_of(event);
    let later = trace.events.iter().skip(event.index() + 1);
    let starts_handler = |kind: &EventKind| {
        matches!(
            kind,
            EventKind::Deliver { .. }
                | EventKind::Timer { .. }
                | EventKind::Synced { .. }
                | EventKind::Start { .. }
        )
    };
    let effects = later.take_while(|next| Some(next.at) == at && !starts_handler(&next.kind));
    let crashes = (1..).zip(effects).filter(|(_, effect)| matches!(effect.kind, EventKind::Kill { .. }));
    let effect_count = crashes.last().map_or(0, |(count, _)| count);
    StepMoment::of_events(trace, event.index() + 1 + effect_count)
}

fn introduction(first: &ProgramRun<'_>, runs: &[ProgramRun<'_>]) -> String {
    let warning = match runs {
        [ProgramRun { program: ProgramName::Mistake(_), .. }] => "**This program has a bug.** ",
        [ProgramRun { program: ProgramName::Starter, .. }] => "**This program isn't finished.** ",
        _ => "",
    };
    warning.to_owned() + &first.situation()
}

impl<'a> ProgramRun<'a> {
    /// `parts` are those of the scenario that have run, and `picture` is the function that draws the run.
    #[must_use]
    pub fn new(
        task: &Task,
        program: &'a ProgramName,
        label: &'a str,
        report: &'a ScenarioReport,
        parts: &PartSelection,
        picture: Option<&str>,
    ) -> Self {
        let figures = task.figures_of(program, &report.scenario, report.seed);
        let is_drawn_alike = figures.first().is_some_and(|figure| Some(figure.picture.as_str()) == picture);
        Self { program, label, report, has_figures: *parts == PartSelection::All && is_drawn_alike }
    }

    fn figures(&'a self, task: &'a Task) -> impl Iterator<Item = CaptionedMoment> + 'a {
        let figures = task.figures_of(self.program, &self.report.scenario, self.report.seed);
        figures.into_iter().filter(|_| self.has_figures).filter_map(|figure| {
            Some(CaptionedMoment {
                moment: self.moment_of(figure),
                sentence: task.caption_of(figure)?.to_owned(),
            })
        })
    }

    #[must_use]
    pub fn moment_of(&self, figure: &LessonFigure) -> StepMoment {
        figure_moment(&self.report.trace, figure.event)
    }

    /// Returns the scenario's title as a sentence.
    #[must_use]
    pub fn situation(&self) -> String {
        format!("{}.", self.report.title.trim_end_matches('.'))
    }

    #[must_use]
    pub fn has_failed(&self) -> bool {
        self.report.checks.iter().any(|check| matches!(check.outcome, Outcome::Fail { .. }))
    }

    /// Returns the first failure, or else the end of the run.
    #[must_use]
    pub fn ending(&self, task: &Task) -> CaptionedMoment {
        let trace = &self.report.trace;
        let end = StepMoment::after(trace.events.last().map_or(Time::ZERO, |event| event.at));
        let failures = self.report.checks.iter().filter_map(|check| {
            let Outcome::Fail { witness, reason, .. } = &check.outcome else { return None };
            let last = witness.iter().max();
            let moment = last.map_or(end, |event| StepMoment::of_events(trace, event.index() + 1));
            Some(CaptionedMoment { moment, sentence: format!("**It goes wrong here.** {reason}") })
        });
        if let Some(failure) = failures.min_by_key(|failure| failure.moment) {
            return failure;
        }
        if self.report.checks.iter().any(|check| check.outcome != Outcome::Pass) {
            return CaptionedMoment { moment: end, sentence: "The run ends without a verdict.".to_owned() };
        }
        let mut held = String::new();
        for sentence in task.claims(self.report) {
            if held.is_empty() || held.len() + sentence.len() <= HELD_CHARS_MAX {
                held.extend([" ", sentence]);
            }
        }
        CaptionedMoment { moment: end, sentence: format!("**The run is over.**{held}") }
    }
}
