//! How the story and the debugger open and close, and which run stands beside them.

use super::attention::{Attention, Awaited, LateResult};
use super::failures::RunToShow;
use super::{
    Column, DebuggerAction, FailureAction, Reading, RunViewAction, RunViewState, SharedReport, StoryAction,
    TaskState,
};
use super::{FailureFocus, StoryState};
use crate::supervisor::JobUpdate;
use trace::EventId;
use worker_api::debug::{CodeLine, DebugQuery};
use worker_api::failure::{FailingRun, RunPlan};
use worker_api::why::WhyQuestion;

impl TaskState {
    /// The debugger would show the code of the solution in a figure's or a trap's run, and a WASI module has no lines.
    pub fn can_debug(&self) -> bool {
        self.shown_figure().is_none()
            && !self.shows_our_try()
            && !self.is_run_held()
            && self.shown_run().is_none_or(|run| !run.config.is_external())
    }

    pub(super) fn update_debugger(&mut self) {
        if self.debugger.is_open && !self.can_debug() {
            self.debugger.apply(DebuggerAction::Close, &mut self.run_view);
        }
        self.debugger.follow(&self.run_view);
    }

    /// The line numbers of an edited program say nothing about the run, and the debugger explains that.
    pub(super) fn list_visits(&mut self, line: CodeLine) {
        if self.run_view.run.is_none() {
            return;
        }
        let is_stale = line.file.is_none() && self.is_shown_run_edited();
        let action =
            if is_stale { DebuggerAction::Open } else { DebuggerAction::Search(DebugQuery::Line(line)) };
        self.apply_to_debugger(action);
    }

    pub(super) fn apply_to_debugger(&mut self, action: DebuggerAction) {
        if matches!(
            action,
            DebuggerAction::Open
                | DebuggerAction::Ask(_)
                | DebuggerAction::Search(_)
                | DebuggerAction::ShowSearch(_)
        ) {
            self.attention = Attention::ON_RUN_VIEW;
            self.workbench.show_reading(Reading::Debugger);
            self.workbench.make_room_for(Column::Code);
        }
        self.debugger.apply(action, &mut self.run_view);
    }

    /// Closing the debugger leads back to the story, and closing that to the lesson.
    pub(super) fn leave_closed_tab(&mut self) {
        let has_story = self.failures.focus.is_some();
        let is_closed = match self.workbench.reading {
            Reading::Debugger => !self.debugger.is_open,
            Reading::Story => !has_story,
            _ => false,
        };
        if is_closed {
            self.workbench.reading = if has_story { Reading::Story } else { self.workbench.first_reading };
        }
    }

    /// Shows a run that the learner has chosen.
    pub(super) fn show(&mut self, report: &SharedReport) -> &mut RunViewState {
        self.attention = Attention::ON_RUN_VIEW;
        self.run_view.show(report);
        // A phone stays in the output, where the arrow keys go on to the next line.
        if self.workbench.is_reading(Reading::Output) {
            self.workbench.make_room_for(Column::Run);
        } else {
            self.workbench.show(Column::Run);
        }
        &mut self.run_view
    }

    /// A run that is in view already returns to its failure.
    pub(super) fn show_run(&mut self, report: &SharedReport) {
        let was_shown = self.run_view.run.as_ref().is_some_and(|run| run.report == *report);
        let view = self.show(report);
        if let Some(event) = report.opening_event().filter(|_| was_shown) {
            view.apply(RunViewAction::Select(event));
        }
    }

    pub(super) fn debug_event(&mut self, report: &SharedReport, event: EventId) {
        self.run_view.show(report);
        self.run_view.apply(RunViewAction::Select(event));
        self.apply_to_debugger(DebuggerAction::Open);
    }

    /// Returns the story whose run is in view.
    pub fn shown_story(&self) -> Option<&StoryState> {
        let Some(FailureFocus::Story(story)) = &self.failures.focus else { return None };
        let (_, planned) = story.story.as_ref()?;
        (self.run_view.run.as_ref()?.report == planned.report).then_some(story)
    }

    /// Asks about the check whose story or witness is open, or else about the first failed one.
    pub fn failure_question(&self) -> Option<WhyQuestion> {
        // A run that the viewer has changed has no verdict.
        let report = self.run_view.judged.as_ref().filter(|_| self.run_view.record.is_none())?;
        let witnessed = self.run_view.witness.as_ref().map(|opened| opened.check.as_str());
        let opened = witnessed.or(self.shown_story().map(|story| story.run.check.as_str()));
        let mut checks = report
            .checks_with_invariant()
            .into_iter()
            .filter(|check| opened.is_none_or(|name| check.name == name));
        checks.find_map(|check| WhyQuestion::of_failure_in(&report.trace, &check.outcome))
    }

    pub(super) fn explain(&mut self, report: &SharedReport, check: String) {
        let run = FailingRun { plan: RunPlan::whole(&report.scenario, report.seed), check };
        if let Some(config) = report.config().cloned() {
            self.apply_to_tools(FailureAction::Explain(config, run));
        }
    }

    fn return_to_results(&mut self) {
        if let Some(report) = self.runs.most_relevant().and_then(|result| result.report.as_ref()) {
            self.run_view.show(report);
        }
    }

    pub(super) fn handle_search_update(&mut self, job: u32, update: JobUpdate) {
        let Some(story) = self.failures.handle_search_update(job, update) else { return };
        self.deliver(Awaited::Search, LateResult::Counterexample(story.into()));
    }

    pub(super) fn apply_to_tools(&mut self, action: FailureAction) {
        if let Some(result) = awaited_after(&action) {
            self.attention = Attention::awaiting(result);
        }
        if action == FailureAction::CloseFocus {
            self.return_to_results();
        }
        let plays =
            matches!(action, FailureAction::Story(StoryAction::ShowOriginal(_) | StoryAction::ShowEdited(_)));
        // A step plays in the picture, even if the code was larger.
        if plays {
            self.workbench.show_reading(Reading::Story);
            self.workbench.make_room_for(Column::Run);
        }
        let openings = self.failures.openings;
        let run = self.failures.apply(action);
        if self.failures.openings != openings {
            self.workbench.show_reading(Reading::Story);
        }
        // Otherwise the learner is using the run in view, and each step of the story leads to this one.
        let Some(RunToShow { planned, selected }) =
            run.filter(|_| self.attention.has_room_for(Awaited::Story))
        else {
            return;
        };
        self.run_view.show(&planned.report);
        if let Some(event) = selected {
            self.run_view.apply(if plays {
                RunViewAction::Play(event)
            } else {
                RunViewAction::Select(event)
            });
        }
        self.planned = Some(planned);
    }
}

const fn awaited_after(action: &FailureAction) -> Option<Awaited> {
    match action {
        FailureAction::Explain(..)
        | FailureAction::OpenLink(..)
        | FailureAction::Story(_)
        | FailureAction::StartPlaying(..)
        | FailureAction::Play(_) => Some(Awaited::Story),
        FailureAction::StartSearch(..) => Some(Awaited::Search),
        FailureAction::CloseFocus | FailureAction::FocusUpdate(..) | FailureAction::StopSearch => None,
    }
}
