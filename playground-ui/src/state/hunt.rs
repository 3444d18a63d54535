//! The hunt that follows a green Run. Its find becomes one more failed scenario of that Run, and is shrunk at once.

use super::attention::{Awaited, LateResult};
use super::{RunResults, ScenarioStatus, SharedReport, TaskState, ToolProblem};
use crate::supervisor::JobUpdate;
use worker_api::Response;
use worker_api::failure::{HuntReport, OrderedRuns, Recheck, hunt_budget};

#[derive(Debug, Clone, PartialEq, Default)]
pub struct HuntState {
    /// Grows with every start. Updates of older jobs are ignored.
    pub job: u32,
    pub phase: HuntPhase,
    pub budget: u64,
    pub runs: OrderedRuns,
    /// One for each open bug. They follow the ordinary runs, one after another.
    rechecks: Vec<(Recheck, OrderedRuns)>,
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
    SetBudget(u64),
    SetRechecks(Vec<Recheck>),
    Resume,
    Stop,
    /// Has the job, and the position of the seed.
    Update(u32, u32, JobUpdate),
}

impl HuntState {
    pub fn start(&mut self, is_project: bool) {
        self.budget = hunt_budget(is_project);
        self.apply(HuntAction::Resume);
    }

    /// Returns the index of the recheck that has its turn.
    fn turn(&self) -> Option<usize> {
        let total = &self.runs.total;
        let is_due = total.is_over(self.budget) && total.find.is_none() && total.summary().is_ok();
        self.rechecks.iter().position(|(recheck, runs)| is_due && !runs.total.is_over(recheck.budget))
    }

    /// Returns the only scenario that the next runs may use.
    pub fn rechecked_scenario(&self) -> Option<String> {
        self.turn().map(|index| self.rechecks[index].0.scenario.clone())
    }

    /// Returns the results of the rechecks that have begun.
    pub fn rechecked(&self) -> impl Iterator<Item = &HuntReport> {
        self.rechecks.iter().map(|(_, runs)| &runs.total).filter(|total| total.runs > 0)
    }

    /// Adds up the ordinary runs and the rechecks.
    pub fn whole(&self) -> HuntReport {
        let mut whole = self.runs.total.clone();
        self.rechecked().for_each(|total| whole.add(total.clone()));
        whole
    }

    pub fn whole_budget(&self) -> u64 {
        self.rechecks.iter().map(|(recheck, _)| recheck.budget).fold(self.budget, u64::saturating_add)
    }

    pub fn is_running(&self) -> bool {
        self.phase == HuntPhase::Running
    }

    pub(super) fn reset(&mut self) {
        *self = Self { job: self.job, ..Self::default() };
    }

    pub fn has_survived(&self) -> bool {
        let total = &self.runs.total;
        self.phase == HuntPhase::Ended
            && total.find.is_none()
            && total.summary().is_ok()
            && self.rechecked().all(HuntReport::closes_bug)
    }

    pub fn apply(&mut self, action: HuntAction) {
        match action {
            HuntAction::SetBudget(events) => self.budget = events,
            HuntAction::SetRechecks(rechecks) => {
                self.rechecks =
                    rechecks.into_iter().map(|recheck| (recheck, OrderedRuns::default())).collect();
            }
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
            Response::Hunted(run) => self.add_run(position.into(), run),
            _ => {}
        }
    }

    fn add_run(&mut self, position: u64, run: HuntReport) {
        let counted = self.whole().runs;
        let (budget, runs) = match self.turn() {
            Some(index) => (self.rechecks[index].0.budget, &mut self.rechecks[index].1),
            None => (self.budget, &mut self.runs),
        };
        let first_position = counted - runs.total.runs;
        runs.finish(position - first_position, run, budget);
        if !runs.total.is_over(budget) {
            return;
        }
        if runs.total.find.is_some() {
            self.runs.total = self.whole();
            self.rechecks.clear();
        }
        if self.turn().is_some() {
            // The runs that are under way belong to the part that has ended.
            self.reports.clear();
            self.job += 1;
        } else {
            self.phase = HuntPhase::Ended;
        }
    }
}

impl RunResults {
    pub fn unchecked_invariant(&self) -> Option<&trace::Diagnostic> {
        self.scenarios.iter().find_map(|result| result.report.as_ref()?.unchecked_invariant())
    }

    /// Returns the invariants that held in the shown run of every scenario.
    pub fn held_invariants(&self) -> Vec<&str> {
        let reports = self.scenarios.iter().filter_map(|result| result.report.as_ref());
        let mut lists = reports.map(|report| &report.held_invariants.names);
        let first = lists.next().into_iter().flatten();
        first.filter(|name| lists.clone().all(|names| names.contains(name))).map(String::as_str).collect()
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
        self.hunt.start(self.stage.is_some());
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
        let report = self.runs.own(report.clone());
        self.runs.add_find(report.clone());
        self.deliver(Awaited::Run, LateResult::Failure(report));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn with_an_open_bug_the_recheck_decides() {
        for find in [None, Some(("crashes".to_owned(), 3))] {
            let run = HuntReport { runs: 1, events: hunt_budget(false), ..HuntReport::default() };
            let mut hunt = HuntState::default();
            hunt.start(false);
            hunt.apply(HuntAction::SetRechecks(vec![Recheck {
                scenario: "crashes".to_owned(),
                budget: 2 * run.events,
            }]));
            hunt.add_run(0, run.clone());
            assert_eq!((hunt.is_running(), hunt.rechecked_scenario().as_deref()), (true, Some("crashes")));
            hunt.add_run(2, HuntReport { find: find.clone(), ..run.clone() });
            hunt.add_run(1, run);
            assert_eq!((hunt.has_survived(), hunt.whole().runs), (find.is_none(), 3));
            assert_eq!((hunt.phase, hunt.runs.total.find), (HuntPhase::Ended, find));
        }
    }
}
