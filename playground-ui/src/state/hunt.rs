//! The hunt that follows a green Run. Its find becomes one more failed scenario of that Run, and is shrunk at once.

use super::{FailureAction, RunResults, RunViewTab, ScenarioStatus, SharedReport, TaskState, ToolProblem};
use crate::supervisor::JobUpdate;
use protocol::failure::{FailingRun, OrderedRuns, RunPlan, hunt_budget};
use protocol::{Response, UNCAUGHT_ERROR};

#[derive(Debug, Clone, PartialEq, Default)]
pub struct HuntState {
    /// Grows with every start. Updates of older jobs are ignored.
    pub job: u32,
    pub phase: HuntPhase,
    pub budget: u64,
    pub runs: OrderedRuns,
    /// Several workers can have a find, but only that of the first seed counts.
    reports: Vec<SharedReport>,
}

#[derive(Debug, Clone, PartialEq, Default)]
pub enum HuntPhase {
    #[default]
    Idle,
    Running,
    Stopped,
    Ended,
    Broken(ToolProblem),
}

#[derive(Debug, Clone, PartialEq)]
pub enum HuntAction {
    Resume,
    Stop,
    /// Has the job, and the position of the seed.
    Update(u32, u32, JobUpdate),
}

impl HuntState {
    pub fn is_running(&self) -> bool {
        self.phase == HuntPhase::Running
    }

    pub(super) fn reset(&mut self) {
        *self = Self { job: self.job, ..Self::default() };
    }

    pub fn has_survived(&self) -> bool {
        let total = &self.runs.total;
        self.phase == HuntPhase::Ended && total.find.is_none() && total.summary().is_ok()
    }

    pub fn apply(&mut self, action: HuntAction) {
        match action {
            HuntAction::Resume => (self.phase, self.job) = (HuntPhase::Running, self.job + 1),
            _ if !self.is_running() => {}
            HuntAction::Stop => self.phase = HuntPhase::Stopped,
            HuntAction::Update(job, position, update) if job == self.job => self.handle(position, update),
            HuntAction::Update(..) => {}
        }
    }

    fn handle(&mut self, position: u32, update: JobUpdate) {
        if let Some(problem) = ToolProblem::of(&update) {
            self.phase = HuntPhase::Broken(problem);
        }
        let JobUpdate::Response(response) = update else { return };
        match *response {
            Response::Report(report) => self.reports.push((*report).into()),
            Response::Hunted(run) => self.runs.finish(position.into(), run, self.budget),
            _ => {}
        }
        if self.runs.total.is_over(self.budget) {
            self.phase = HuntPhase::Ended;
        }
    }
}

impl RunResults {
    pub fn unchecked_invariant(&self) -> Option<&trace::Diagnostic> {
        self.scenarios.iter().find_map(|result| result.report.as_ref()?.unchecked_invariant())
    }

    /// Returns the first run that breaks an invariant, if all runs pass.
    pub fn run_with_broken_invariant(&self) -> Option<&SharedReport> {
        let all_pass = !self.is_busy() && self.count(ScenarioStatus::Passed) == self.scenarios.len();
        let mut reports = self.scenarios.iter().filter_map(|result| result.report.as_ref());
        reports.find(|report| all_pass && report.broken_invariant.is_some())
    }
}

impl TaskState {
    pub(super) fn start_hunt(&mut self) {
        self.hunt.budget = hunt_budget(self.stage.is_some());
        self.hunt.apply(HuntAction::Resume);
    }

    pub(super) fn apply_to_hunt(&mut self, action: HuntAction) {
        self.hunt.apply(action);
        if let Some((_, seed)) = self.hunt.runs.total.find {
            let reports = std::mem::take(&mut self.hunt.reports);
            reports.iter().filter(|report| report.seed == seed).for_each(|report| self.show_find(report));
        }
    }

    pub(super) fn stop_outdated_hunt(&mut self) {
        if self.hunt.is_running() && self.is_changed() {
            self.hunt.phase = HuntPhase::Stopped;
        }
    }

    fn show_find(&mut self, report: &SharedReport) {
        self.runs.add_find(report.clone());
        self.tell_unasked(report);
    }

    /// The columns stay as they are, because the learner may be reading.
    pub(super) fn tell_unasked(&mut self, report: &SharedReport) {
        self.run_view.show(report);
        self.workbench.shows_all_results = false;
        let checks = report.checks_with_invariant();
        let failed = checks.iter().find(|check| check.outcome.is_fail() && check.name != UNCAUGHT_ERROR);
        if let (Some(check), Some(config)) = (failed, self.runs.config.clone()) {
            let run =
                FailingRun { plan: RunPlan::whole(&report.scenario, report.seed), check: check.name.clone() };
            self.failures.apply(FailureAction::Explain(config, run));
            self.failures.is_unasked = true;
            self.run_view.tab = RunViewTab::Story;
        }
    }
}
