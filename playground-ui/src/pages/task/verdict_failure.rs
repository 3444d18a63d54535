//! The verdict of a program that fails. It states the evidence: the message of a check, or an error in the learner's code.
//!
//! Architecture Invariant: it names no known mistake and gives no hint until the learner asks.

use super::evidence::NudgeProofProps;
use super::panes::Panes;
use crate::components::lazy::{AppPart, Lazy, PartProps};
use crate::components::{
    IconKind, NudgeOffer, TaskVerdict, VerdictTone, capitalized, earlier_fault, has_story, hints_of,
    load_error_title, verdict_message, verdict_note, why_button,
};
use crate::state::{
    BugReplay, Column, FailureCause, FailureFocus, LeadingException, Reading, SharedReport, ShownLine,
    TaskAction, WorkbenchAction,
};
use crate::store::assignment;
use crate::strings::failures::{DEBUG_STEP, EXPLAIN, hunt, invariant};
use crate::strings::task::{results, verdict as texts};
use trace::{CheckReport, Diagnostic, EventId, Origin, Outcome, RunVerdict};
use yew::prelude::*;

impl Panes<'_> {
    pub fn load_error(&self) -> Option<TaskVerdict> {
        let runs = &self.controller.state.runs;
        let error = runs.load_errors.first()?;
        let label = self.place_of(error).filter(|_| error.origin == Origin::Program);
        let label = label.unwrap_or_else(|| format!("{}.", load_error_title(error.origin)));
        let button = match runs.unloadable_line() {
            Some(line) => self.verdict_button(texts::GO_TO_LINE, TaskAction::ShowLine(None, line)),
            None => self.details_button(),
        };
        let buttons = html! { <>{ button }{ self.failure_text_button() }</> };
        Some(TaskVerdict::new(VerdictTone::Failed, label, with_advice(error)).with_button(buttons))
    }

    pub fn failure(&self) -> Option<TaskVerdict> {
        let state = &self.controller.state;
        let Some(report) = state.flawed_run() else {
            let verdict = TaskVerdict::new(VerdictTone::Failed, texts::ORDER_FAILED, "")
                .with_button(self.details_button());
            return state.has_failed_order().then_some(verdict);
        };
        let mut verdict = match state.cause_in(report) {
            Some(FailureCause::Error(error, event)) => self.error(report, &error, event),
            Some(FailureCause::Check(check)) => self.with_error(report, self.check(report, &check)),
            None => {
                TaskVerdict::new(VerdictTone::Open, texts::UNDECIDED, "").with_button(self.details_button())
            }
        };
        verdict.label = self.label_of_find().unwrap_or(verdict.label);
        let mended = state.mended_checks();
        verdict.notes = html! {
            <>
                { verdict.notes }
                if !mended.is_empty() { { verdict_note(IconKind::Pass, verdict_message(&texts::mended(&mended))) } }
            </>
        };
        Some(self.with_help(report, verdict))
    }

    /// An assignment without hints has no nudges either.
    fn with_help(&self, report: &SharedReport, verdict: TaskVerdict) -> TaskVerdict {
        let state = &self.controller.state;
        let offer = NudgeOffer {
            mistakes: state.recognised_mistakes(self.task),
            hints: hints_of(self.task, state.part_rule()),
            shown: state.nudges.shown,
        };
        let has_nudges =
            assignment::offers_hints(&self.task.id) && !(offer.mistakes.is_empty() && offer.hints.is_empty());
        let next = state.next_nudge(&offer.mistakes);
        let on_press = self.controller.on_action.reform(move |_| TaskAction::Nudge(next));
        let buttons = html! {
            <>if has_nudges { { offer.button(next, on_press) } }{ verdict.buttons }{ self.failure_text_button() }</>
        };
        let earlier = earlier_fault(self.task, &state.runs).unwrap_or_default();
        TaskVerdict {
            aside: html! { <>{ earlier }if has_nudges { { offer.text(self.proof(report)) } }</> },
            buttons,
            ..verdict
        }
    }

    /// Only a task with several functions leaves open which of them to read.
    fn proof(&self, report: &SharedReport) -> Html {
        let is_shown = self.controller.state.run_view.judged.as_ref() == Some(report)
            && self.controller.source.is_some();
        let has_failure = report.opening_event().is_some() && !report.was_aborted();
        let props = PartProps::new(NudgeProofProps { controller: self.controller.clone() });
        html! {
            if is_shown && has_failure && self.task.functions.len() > 1 {
                <Lazy part={AppPart::NudgeProof} placeholder={Html::default()} {props} />
            }
        }
    }

    /// Returns the moment of the failed check whose message stands in the verdict, so that the caption doesn't repeat it.
    pub fn told_failure(&self) -> Option<EventId> {
        let state = &self.controller.state;
        let is_told = |report: &&SharedReport| Some(*report) == state.run_view.judged.as_ref();
        // The last failure stays told during the next Run. Otherwise the caption would announce it again.
        let report = if state.is_running() { state.run_view.judged.as_ref() } else { state.flawed_run() };
        let report = report.filter(is_told)?;
        let FailureCause::Check(check) = state.cause_in(report)? else { return None };
        check.outcome.moment(&report.trace)
    }

    /// A failure outside the scenarios says where it comes from.
    fn label_of_find(&self) -> Option<String> {
        let state = &self.controller.state;
        let total = &state.hunt.runs.total;
        Some(match state.runs.find() {
            _ if state.bug_replay == Some(BugReplay::Failed) => texts::OPEN_BUG.to_owned(),
            Some(_) if total.find.is_some() => hunt::found(total.runs),
            Some(_) => hunt::FAILS_AGAIN.to_owned(),
            None if state.runs.run_with_broken_invariant().is_some() => invariant::BROKEN.to_owned(),
            None if state.has_failed_order() && state.passed_run().is_some() => {
                texts::ORDER_FAILED.to_owned()
            }
            None => return None,
        })
    }

    fn place_of(&self, error: &Diagnostic) -> Option<String> {
        let lines = self.file_lines(self.controller.state.runs.config.as_ref());
        let place = match lines.place(None, error.line()?) {
            ShownLine { file: Some(file), line } => format!("{file}, {}", results::line(line)),
            ShownLine { file: None, line } => results::line(line),
        };
        Some(texts::error_in(&place))
    }

    fn error(&self, report: &SharedReport, error: &Diagnostic, event: Option<EventId>) -> TaskVerdict {
        let button = self.debug_button(report, event).unwrap_or_else(|| self.details_button());
        let (tone, label) = match report.verdict() {
            RunVerdict::Undecided if error.is_limit() => (VerdictTone::Open, None),
            _ => (VerdictTone::Failed, self.place_of(error)),
        };
        let plain = if tone == VerdictTone::Open { texts::UNDECIDED } else { texts::FAILED };
        let verdict = TaskVerdict::new(tone, label.unwrap_or(plain.to_owned()), with_advice(error));
        let notes = match report.check_beside_error().map(|check| &check.outcome) {
            Some(Outcome::Fail { reason, .. }) => second_failure(texts::CHECK_TOO, reason),
            _ => Html::default(),
        };
        TaskVerdict { notes, ..verdict.with_button(button) }
    }

    fn debug_button(&self, report: &SharedReport, event: Option<EventId>) -> Option<Html> {
        let has_lines = report.config().is_some_and(|config| !config.is_external());
        let event = event.filter(|_| has_lines)?;
        Some(self.verdict_button(DEBUG_STEP, TaskAction::DebugEvent(report.clone(), event)))
    }

    /// The exception keeps its explanation and its button, below the check that began to fail before it.
    fn with_error(&self, report: &SharedReport, verdict: TaskVerdict) -> TaskVerdict {
        let Some(LeadingException { error, event }) =
            report.exception().filter(|_| report.check_beside_error().is_some())
        else {
            return verdict;
        };
        let label = self.place_of(error).unwrap_or(texts::ERROR.to_owned());
        let buttons = html! { <>{ verdict.buttons }{ self.debug_button(report, event) }</> };
        TaskVerdict { notes: second_failure(&label, &with_advice(error)), buttons, ..verdict }
    }

    fn check(&self, report: &SharedReport, check: &CheckReport) -> TaskVerdict {
        match &check.outcome {
            Outcome::Fail { reason, .. } => {
                let tone = if report.passed() { VerdictTone::Open } else { VerdictTone::Failed };
                let label = if self.is_shortened(report) { texts::FAILED_SHORTER } else { texts::FAILED };
                TaskVerdict::new(tone, label, reason).with_button(self.way_in(report, &check.name))
            }
            Outcome::Unknown { reason } => {
                TaskVerdict::new(VerdictTone::Open, texts::UNDECIDED, capitalized(reason))
                    .with_button(self.details_button())
            }
            Outcome::Pass => unreachable!("a check that has passed is no cause of a failure"),
        }
    }

    /// The message of a story's run can have other numbers than the one that the learner has just read.
    fn is_shortened(&self, report: &SharedReport) -> bool {
        let Some(story) = self.controller.state.shown_story() else { return false };
        let is_told = story.story.as_ref().is_some_and(|(_, planned)| planned.report == *report);
        is_told && story.shrunk.as_ref().is_some_and(|shrunk| shrunk.size != shrunk.original_size)
    }

    /// A failure has one way in: its story, and from there the debugger.
    fn way_in(&self, report: &SharedReport, check: &str) -> Html {
        let state = &self.controller.state;
        let on_action = &self.controller.on_action;
        let is_told =
            |focus: &FailureFocus| matches!(focus, FailureFocus::Story(story) if story.run.check == check);
        let is_reading = self.shows(Column::Lesson)
            && matches!(state.workbench.reading, Reading::Story | Reading::Debugger);
        match state.failures.focus.as_ref().is_some_and(is_told) {
            true if is_reading => {
                let question =
                    state.failure_question().filter(|_| state.can_debug() && state.shown_story().is_some());
                question
                    .map(|question| why_button(question, &on_action.reform(TaskAction::Debugger)))
                    .unwrap_or_default()
            }
            true => self.verdict_button(
                EXPLAIN,
                TaskAction::Workbench(WorkbenchAction::EnterReading(Reading::Story)),
            ),
            false if has_story(self.task, check) => {
                self.verdict_button(EXPLAIN, TaskAction::Explain(report.clone(), check.to_owned()))
            }
            false => self.details_button(),
        }
    }
}

fn second_failure(label: &str, message: &str) -> Html {
    html! {
        <p role="none" class="verdict-note" data-test="second-failure">
            { " " }<strong role="none">{ label }</strong>{ " " }{ verdict_message(message) }
        </p>
    }
}

pub fn with_advice(error: &Diagnostic) -> String {
    let message = capitalized(&error.message);
    error
        .advice
        .as_ref()
        .map_or_else(|| message.clone(), |advice| format!("{}. {advice}", message.trim_end_matches('.')))
}
