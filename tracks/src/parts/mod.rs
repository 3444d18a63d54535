//! The parts of a guided task. Each shows a situation, may ask for a prediction, and has a goal for the learner's program.
//! `docs/writing-parts.md` describes the format.
//!
//! Architecture Invariant: parts are derived from the lesson's text, and change no verdict. [`Task::spec`] leaves their scenarios
//! out, so Run, the hunt, grading and a task's version never see them.

mod lesson_text;
mod one_page;
mod parser;
mod question;
#[cfg(test)]
mod tests;

#[cfg(not(target_arch = "wasm32"))]
pub use parser::FormatProblem;
pub use parser::parse;

use crate::{FailureSignature, LessonFigure, ProgramName, Task};
use trace::{EventId, ScenarioReport, Time};
use worker_api::TaskSpec;
use worker_api::failure::TaskProgram;

/// In a task with parts, a scenario with this prefix belongs only to them.
pub const PART_SCENARIO_PREFIX: &str = "part_";
/// The name of a trap's figure is this prefix and the number of its part.
const TRAP_FIGURE_PREFIX: &str = "part-";
/// The folder of a task that holds the likely program after each part.
pub const ATTEMPTS_FOLDER: &str = "attempts";

/// All texts are Markdown, and may be empty.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct GuidedLesson {
    /// The text between the title and the first part.
    pub introduction: String,
    pub parts: Vec<LessonPart>,
    /// The fold-outs at the end, without the recipe. Only the lesson as one page has them.
    pub appendix: String,
}

#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct LessonPart {
    pub title: String,
    /// Without a question, this is all the text before the rule.
    pub situation: String,
    pub question: Option<PartQuestion>,
    /// This text follows the answer, and says what to try.
    pub challenge: String,
    pub rule: String,
    /// This text follows the rule, and waits until the part is done.
    pub afterword: String,
    /// The scenarios that the learner's program must pass. The first is the one to watch.
    pub goal: Vec<String>,
    /// The goal of the last part also includes the whole Run.
    pub is_last: bool,
    /// The solution's functions of these names stand in for the learner's.
    pub ours: Vec<String>,
    pub trap: Option<PartTrap>,
}

#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct PartQuestion {
    pub text: String,
    pub choices: Vec<PartChoice>,
    /// The first paragraph after the choices.
    pub explanation: String,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PartChoice {
    pub text: String,
    pub is_right: bool,
}

/// The run of an obvious but wrong program, which pauses for the part's question.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PartTrap {
    /// The starter or a mistake.
    pub program: ProgramName,
    pub scenario: String,
    pub seed: u64,
    pub pause_ms: u64,
    /// The time at which the run shows the answer, if that isn't its next failure.
    pub until_ms: Option<u64>,
}

/// The program that a learner is likely to have when a part is done. Only `verify` reads it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PartAttempt {
    /// The number of the part, from 1.
    pub part: usize,
    pub program: String,
}

impl LessonPart {
    /// Returns all scenarios of the goal. That of the last part includes those of Run.
    pub fn goal_scenarios<'a>(&self, of_run: impl Iterator<Item = &'a String>) -> Vec<String> {
        let further = of_run.filter(|name| self.is_last && !self.goal.contains(name));
        self.goal.iter().cloned().chain(further.cloned()).collect()
    }
}

impl PartQuestion {
    /// A valid task has exactly one right choice.
    #[must_use]
    pub fn answer(&self) -> Option<&PartChoice> {
        self.choices.iter().find(|choice| choice.is_right)
    }
}

impl PartTrap {
    /// Returns the last event before the run pauses.
    #[must_use]
    pub fn pause_event(&self, report: &ScenarioReport) -> EventId {
        last_event_until(report, Time::from_ms(self.pause_ms))
    }

    /// Returns the event at which the run stops after the answer. Without a stated time or a later failure, that is the last one.
    #[must_use]
    pub fn answer_event(&self, report: &ScenarioReport) -> EventId {
        let pause = self.pause_event(report);
        let exception = report.leading_error().and_then(|error| error.event);
        let failures = report.checks.iter().filter_map(|check| check.outcome.moment(&report.trace));
        let next_failure = failures.chain(exception).filter(|event| *event > pause).min();
        let stated = self.until_ms.map(|ms| last_event_until(report, Time::from_ms(ms)));
        stated.or(next_failure).unwrap_or_else(|| last_event_until(report, Time(u64::MAX)))
    }
}

fn last_event_until(report: &ScenarioReport, time: Time) -> EventId {
    let count = report.trace.events.partition_point(|event| event.at <= time);
    EventId(count.saturating_sub(1) as u32)
}

/// Returns whether a run fails with exactly the messages of the trap's run, and raises no other exception.
#[must_use]
pub fn fails_like_trap(own: &ScenarioReport, trap: &ScenarioReport) -> bool {
    let exception = |report: &ScenarioReport| report.leading_error().map(|error| error.message.clone());
    !own.passed()
        && FailureSignature::from_report(own) == FailureSignature::from_report(trap)
        && exception(own) == exception(trap)
}

pub fn trap_figure_name(part_number: usize) -> String {
    format!("{TRAP_FIGURE_PREFIX}{part_number}")
}

impl Task {
    /// A lesson has parts if the comment under one of its headings names a scenario as a goal. So no other comment makes it guided.
    ///
    /// Every run asks this, also in an embed, which doesn't load the parser of Markdown. So this only looks for such a comment.
    #[must_use]
    pub fn has_parts(&self) -> bool {
        self.lesson.match_indices("<!--").any(|(start, opening)| {
            let line_before = self.lesson[..start].trim_end().rsplit('\n').next().unwrap_or_default().trim();
            let is_under_heading =
                line_before.starts_with("## ") || line_before.ends_with("--") || line_before.ends_with("-->");
            let goal = self.lesson[start + opening.len()..].trim_start().strip_prefix("goal:");
            let name = goal.and_then(|names| names.trim_start().split([' ', ';', '\n', '-']).next());
            is_under_heading
                && name.is_some_and(|name| self.scenarios.contains(&["\nasync def ", name, "("].concat()))
        })
    }

    #[must_use]
    pub fn guided_lesson(&self) -> Option<GuidedLesson> {
        self.has_parts().then(|| parse(self).lesson).filter(|lesson| !lesson.parts.is_empty())
    }

    /// Returns the source of the scenarios of Run. Those of parts are the end of the file, so this is the file as it would be
    /// without parts.
    #[must_use]
    pub fn run_scenarios(&self) -> &str {
        let definition = self.scenarios.find(&["\nasync def ", PART_SCENARIO_PREFIX].concat());
        let decorator = definition.and_then(|end| self.scenarios[..end].rfind("\n@"));
        match decorator.filter(|_| self.has_parts()) {
            Some(start) => &self.scenarios[..=self.scenarios[..start].trim_end_matches('\n').len()],
            None => &self.scenarios,
        }
    }

    /// Returns whether Run skips the scenario of this name.
    #[must_use]
    pub fn is_part_scenario(&self, name: &str) -> bool {
        name.starts_with(PART_SCENARIO_PREFIX) && self.has_parts()
    }

    #[must_use]
    pub fn with_part_scenarios(&self, spec: TaskSpec) -> TaskSpec {
        TaskSpec { scenarios: self.scenarios.clone(), ..spec }
    }

    /// Returns the spec in which the learner's program tries the goal of a part.
    #[must_use]
    pub fn spec_for_part(&self, part: &LessonPart) -> TaskSpec {
        self.with_part_scenarios(self.spec_with_reference(&part.ours))
    }

    #[must_use]
    pub fn spec_for_mistakes_in(&self, part: &LessonPart) -> TaskSpec {
        self.with_part_scenarios(TaskSpec { replaced: part.ours.clone(), ..self.spec_for_mistakes() })
    }

    /// Returns `None` if the part has no trap, or the task lacks its mistake.
    #[must_use]
    pub fn trap_program(&self, part: &LessonPart) -> Option<TaskProgram> {
        self.program_in_part(&part.trap.as_ref()?.program, part)
    }

    /// Returns the starter or a mistake with the stand-ins of a part.
    #[must_use]
    pub fn program_in_part(&self, name: &ProgramName, part: &LessonPart) -> Option<TaskProgram> {
        if *name == ProgramName::Starter {
            return Some(TaskProgram { spec: self.spec_for_part(part), source: self.starter.clone() });
        }
        Some(TaskProgram {
            spec: self.spec_for_mistakes_in(part),
            source: self.mistake(name)?.program.clone(),
        })
    }

    #[must_use]
    pub fn is_trap_figure(&self, figure: &LessonFigure) -> bool {
        figure.name.starts_with(TRAP_FIGURE_PREFIX) && self.has_parts()
    }

    /// Returns the figures that `task.toml` describes. An address can name their runs, unlike those of traps.
    pub fn described_figures(&self) -> impl Iterator<Item = &LessonFigure> {
        self.figures.iter().filter(|figure| !self.is_trap_figure(figure))
    }

    /// Returns the program whose run a figure shows.
    #[must_use]
    pub fn figure_program(&self, figure: &LessonFigure) -> TaskProgram {
        let parts = self.guided_lesson().map(|lesson| lesson.parts).unwrap_or_default();
        let part = (1..).zip(&parts).find(|(number, _)| figure.name == trap_figure_name(*number));
        part.and_then(|(_, part)| self.trap_program(part)).unwrap_or_else(|| {
            let source = if figure.is_starter { &self.starter } else { &self.solution };
            TaskProgram { spec: self.spec(), source: source.clone() }
        })
    }
}
