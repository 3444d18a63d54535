//! How the start and the end of a Run change the rest of the task page.

use super::attention::{Attention, Awaited, LateResult};
use super::{Column, DebuggerAction, FailureFocus, RunConfig, RunStatus, RunViewState, TaskState};
use crate::supervisor::JobUpdate;
use worker_api::{Response, SEEDS_PER_RUN};

impl TaskState {
    /// The story of an earlier failure would cover the new run, so it closes.
    pub(super) fn start_run(&mut self, config: RunConfig) {
        self.runs.start(config);
        self.hunt.reset();
        (self.failures.focus, self.awaited_figure) = (None, None);
        (self.offer, self.bug_replay) = (None, None);
        self.attention = Attention::awaiting(Awaited::Run);
        self.is_run_unseen = true;
        if self.runs.is_of_starter() {
            self.show_outcome();
        }
    }

    /// The columns change only once the learner's program has loaded, because a syntax error shows at its line.
    pub(super) fn handle_response(&mut self, worker: usize, response: Response) {
        if matches!(response, Response::Report(_)) {
            self.show_outcome();
        }
        self.runs.handle_response(worker, response);
    }

    /// If the simulator or the scenarios can't load, the learner should know before they write a program.
    pub(super) fn handle_list_update(&mut self, update: JobUpdate) {
        let was_idle = self.runs.status == RunStatus::Idle;
        self.runs.handle_list_update(update);
        let has_failed = self.runs.status != RunStatus::Idle || !self.runs.load_errors.is_empty();
        if was_idle && has_failed {
            self.reveal_run(Column::Code);
        }
    }

    fn show_outcome(&mut self) {
        if !std::mem::take(&mut self.is_run_unseen) {
            return;
        }
        if let Some(line) = self.runs.unloadable_line().filter(|_| !self.attention.is_busy) {
            return self.show_file(None, Some(line));
        }
        // The lesson says what to look for in the starter's run.
        let is_reading =
            self.runs.is_of_starter() && !self.workbench.is_lesson_hidden && !self.debugger.is_open;
        self.reveal_run(if is_reading { Column::Lesson } else { Column::Code });
    }

    pub(super) fn handle_run_update(&mut self, update: JobUpdate) {
        let is_finished = matches!(update, JobUpdate::Finished(_));
        self.runs.handle_run_update(update);
        self.show_outcome();
        if !is_finished {
            return;
        }
        // A project that passes shows a scenario of its latest stage, because the first stage is the plainest.
        let has_passed = matches!(self.runs.status, RunStatus::Finished { passed: true, .. });
        let latest = self.runs.scenarios.last().filter(|_| has_passed && self.stage.is_some());
        let has_view = self.attention.has_room_for(Awaited::Run);
        let tells_failure = !has_passed && matches!(self.failures.focus, Some(FailureFocus::Story(_)));
        match latest.or_else(|| self.runs.most_relevant()).and_then(|result| result.report.as_ref()) {
            // The learner pressed Explain during this Run, so they have its failure already.
            Some(_) if tells_failure => {}
            Some(report) => self.deliver(Awaited::Run, LateResult::Run(report.clone())),
            // The trace of an earlier program would be misleading.
            None if has_view => self.run_view = RunViewState::default(),
            None => {}
        }
        let is_unassisted = self.runs.config.as_ref().is_some_and(RunConfig::is_unassisted);
        let solved = is_unassisted && has_passed;
        self.progress = self.progress.with_run(if solved { SEEDS_PER_RUN } else { 0 });
        if let Some(report) = self.runs.run_with_broken_invariant().cloned() {
            self.deliver(Awaited::Run, LateResult::Failure(report));
        } else if solved && !self.runs.hunts.is_empty() {
            self.start_hunt();
        }
        if solved {
            self.forget_failures_of_other_programs();
            if has_view {
                self.debugger.apply(DebuggerAction::Close, &mut self.run_view);
            }
            for report in self.runs.scenarios.iter().filter_map(|result| result.report.as_ref()) {
                self.best.record(&report.scenario, report.seed, &report.figures);
            }
        }
    }

    /// Returns whether a search has found an order of events in which the program of the last Run fails.
    pub fn has_failed_order(&self) -> bool {
        let search = self.failures.search.as_ref().zip(self.runs.config.as_ref());
        let report = search
            .filter(|(search, run)| search.config.program == run.program)
            .and_then(|(search, _)| search.report.as_ref());
        report.is_some_and(|report| report.properties.iter().any(|property| property.outcome.is_fail()))
    }

    fn forget_failures_of_other_programs(&mut self) {
        let program = self.program();
        self.failures.search.take_if(|search| *search.config.program != program);
    }
}
