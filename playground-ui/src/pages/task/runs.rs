//! What has been run and what came out: the pure part that hears the supervisor's news.

use super::report::SharedReport;
use crate::supervisor::{JobOutcome, JobUpdate};
use std::rc::Rc;
use trace::protocol::{NodePrograms, Response, ScenarioInfo, TaskSpec};
use trace::{Diagnostic, Figure, Origin, Outcome, ScenarioReport, Severity};
use tracks::Task;

/// How many seeds a press of Run tries in every scenario.
pub const SEEDS_PER_RUN: u32 = 3;

/// Everything that was run in this visit of the task; the latest run only.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct RunResults {
    /// Where the run is.
    pub status: RunStatus,
    /// Nothing was heard for a while, and the learner has not said that waiting is fine.
    pub is_slow: bool,
    /// The scenarios, with what came out of them.
    pub scenarios: Vec<ScenarioResult>,
    /// Why the program, or the scenarios, could not even be loaded.
    pub load_errors: Vec<Diagnostic>,
    /// What the latest run was.
    pub config: Option<RunConfig>,
    /// The figures of all runs of this visit, in order.
    pub metrics: Vec<RunMetrics>,
    current: Option<CurrentScenario>,
}

/// Where a run is.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub enum RunStatus {
    /// Nothing was run yet.
    #[default]
    Idle,
    /// Asked for; the simulator has not begun.
    Requested,
    /// Running.
    Running {
        /// Runs finished.
        done: u32,
        /// Runs at the most.
        total: u32,
    },
    /// Over; whether every check held.
    Finished {
        /// How.
        outcome: JobOutcome,
        /// Whether every check held in every scenario.
        passed: bool,
    },
}

/// What was ordered.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RunConfig {
    /// The program.
    pub program: Rc<str>,
    /// The first seed.
    pub seed: u64,
    /// Who plays nodes in its stead.
    pub node_programs: NodePrograms,
    /// Functions that the reference solution runs in the program's place.
    pub reference: Vec<String>,
}

impl RunConfig {
    /// Whether all nodes run the program and nothing else: only then is a task solved.
    pub fn is_unassisted(&self) -> bool {
        self.node_programs == NodePrograms::Learner && self.reference.is_empty()
    }

    /// What the judge needs to run it.
    pub fn spec(&self, task: &Task) -> TaskSpec {
        TaskSpec { node_programs: self.node_programs.clone(), ..task.spec_with_reference(&self.reference) }
    }
}

/// The figures of a run.
#[derive(Debug, Clone, PartialEq)]
pub struct RunMetrics {
    /// The scenario.
    pub scenario: String,
    /// What it measured.
    pub figures: Rc<[Figure]>,
}

impl RunMetrics {
    /// Its first two figures, as a point.
    pub fn point(&self) -> Option<(f64, f64)> {
        match &*self.figures {
            [x, y, ..] => Some((x.value, y.value)),
            _ => None,
        }
    }
}

/// Runs of a visit whose figures are kept.
const METRICS_HISTORY_MAX: usize = 100;

/// A scenario and what came out of it.
#[derive(Debug, Clone, PartialEq)]
pub struct ScenarioResult {
    /// The scenario.
    pub info: ScenarioInfo,
    /// What came out.
    pub status: ScenarioStatus,
    /// How many seeds it has passed in this run.
    pub seeds_passed: u32,
    /// The report to look at: of the failing seed if there is one.
    pub report: Option<SharedReport>,
}

/// What came out of a scenario.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum ScenarioStatus {
    /// Not run, and not about to be.
    #[default]
    NotRun,
    /// About to be run.
    Waiting,
    /// Running.
    Running,
    /// Every check held.
    Passed,
    /// A check did not hold, or the run broke off.
    Failed,
    /// No check failed, but not every one could be asked.
    Unknown,
}

#[derive(Debug, Clone, PartialEq)]
struct CurrentScenario {
    scenario: String,
    has_report: bool,
}

impl ScenarioStatus {
    /// The verdict of a report.
    pub fn of(report: &ScenarioReport) -> Self {
        let is_failure = |outcome: &Outcome| matches!(outcome, Outcome::Fail { .. });
        let has_fatal_error =
            report.diagnostics.iter().any(|diagnostic| diagnostic.severity == Severity::Fatal);
        if report.passed() {
            Self::Passed
        } else if has_fatal_error || report.checks.iter().any(|check| is_failure(&check.outcome)) {
            Self::Failed
        } else {
            Self::Unknown
        }
    }
}

impl RunResults {
    /// Whether something is running or about to.
    pub const fn is_busy(&self) -> bool {
        matches!(self.status, RunStatus::Requested | RunStatus::Running { .. })
    }

    /// Scenarios of a status.
    pub fn count(&self, status: ScenarioStatus) -> usize {
        self.scenarios.iter().filter(|result| result.status == status).count()
    }

    /// The first scenario worth looking at: one that does not pass, else the first.
    pub fn most_relevant(&self) -> Option<&ScenarioResult> {
        let has_not_passed = |result: &&ScenarioResult| {
            matches!(result.status, ScenarioStatus::Failed | ScenarioStatus::Unknown)
                && result.report.is_some()
        };
        self.scenarios
            .iter()
            .find(has_not_passed)
            .or_else(|| self.scenarios.iter().find(|result| result.report.is_some()))
    }

    /// Every diagnostic about the learner's program, once each.
    pub fn program_diagnostics(&self) -> Vec<&Diagnostic> {
        let reports = self.scenarios.iter().filter_map(|result| result.report.as_ref());
        let all = self.load_errors.iter().chain(reports.flat_map(|report| &report.diagnostics));
        let mut unique: Vec<&Diagnostic> = Vec::new();
        for diagnostic in all.filter(|diagnostic| diagnostic.origin == Origin::Program) {
            let is_duplicate = |other: &&Diagnostic| {
                other.line() == diagnostic.line() && other.message == diagnostic.message
            };
            if !unique.iter().any(is_duplicate) {
                unique.push(diagnostic);
            }
        }
        unique
    }

    /// A run was asked for.
    pub fn start(&mut self, config: RunConfig) {
        self.status = RunStatus::Requested;
        self.is_slow = false;
        self.load_errors.clear();
        self.config = Some(config);
        self.current = None;
        for result in &mut self.scenarios {
            (result.status, result.seeds_passed) = (ScenarioStatus::Waiting, 0);
        }
    }

    /// The supervisor has news of the listing.
    pub fn handle_list_update(&mut self, update: JobUpdate) {
        match update {
            JobUpdate::Response(response) => match *response {
                Response::Listed { scenarios } => self.set_scenarios(scenarios),
                Response::LoadFailed { diagnostics } => self.load_errors = diagnostics,
                _ => {}
            },
            JobUpdate::Slow | JobUpdate::Finished(_) => {}
        }
    }

    fn set_scenarios(&mut self, scenarios: Vec<ScenarioInfo>) {
        let status = if self.is_busy() { ScenarioStatus::Waiting } else { ScenarioStatus::NotRun };
        let new_result = |info| ScenarioResult { info, status, seeds_passed: 0, report: None };
        if self.scenarios.is_empty() {
            self.scenarios = scenarios.into_iter().map(new_result).collect();
        }
    }

    /// The supervisor has news of the run.
    pub fn handle_run_update(&mut self, update: JobUpdate) {
        match update {
            JobUpdate::Slow => self.is_slow = true,
            JobUpdate::Finished(outcome) => self.finish(outcome),
            JobUpdate::Response(response) => {
                self.is_slow = false;
                self.handle_response(*response);
            }
        }
    }

    fn handle_response(&mut self, response: Response) {
        match response {
            Response::Progress { scenario, done, total, .. } => {
                self.finish_current();
                self.status = RunStatus::Running { done, total };
                let result = self.scenario_mut(&scenario);
                if result.seeds_passed == 0 {
                    result.status = ScenarioStatus::Running;
                }
                self.current = Some(CurrentScenario { scenario, has_report: false });
            }
            Response::Report(report) => self.handle_report(SharedReport::from(*report)),
            Response::Judged { passed } => {
                self.finish_current();
                self.status = RunStatus::Finished { outcome: JobOutcome::Completed, passed };
            }
            Response::LoadFailed { diagnostics } => self.load_errors = diagnostics,
            Response::Ready { .. }
            | Response::Recorded { .. }
            | Response::Listed { .. }
            | Response::Inspected { .. }
            | Response::InternalError { .. } => {}
        }
    }

    /// A run of which no report came has passed: only first seeds and failures are reported.
    fn finish_current(&mut self) {
        if let Some(CurrentScenario { scenario, has_report: false }) = self.current.take() {
            self.scenario_mut(&scenario).seeds_passed += 1;
        }
    }

    fn handle_report(&mut self, report: SharedReport) {
        if let Some(current) = &mut self.current {
            current.has_report = true;
        }
        self.record_metrics(&report);
        let result = self.scenario_mut(&report.scenario);
        result.status = ScenarioStatus::of(&report);
        // A row that was made for a scenario nobody had listed learns its title here.
        result.info.title.clone_from(&report.title);
        result.seeds_passed += u32::from(result.status == ScenarioStatus::Passed);
        result.report = Some(report);
    }

    fn record_metrics(&mut self, report: &SharedReport) {
        if report.figures.is_empty() {
            return;
        }
        if self.metrics.len() >= METRICS_HISTORY_MAX {
            self.metrics.remove(0);
        }
        let figures = report.figures.clone().into();
        self.metrics.push(RunMetrics { scenario: report.scenario.clone(), figures });
    }

    /// The row of a scenario. One that was never listed gets a row of its own rather than being lost.
    fn scenario_mut(&mut self, name: &str) -> &mut ScenarioResult {
        let index = self.scenarios.iter().position(|result| result.info.name == name).unwrap_or_else(|| {
            let info = ScenarioInfo { name: name.to_owned(), title: name.to_owned(), checks: Vec::new() };
            self.scenarios.push(ScenarioResult {
                info,
                status: ScenarioStatus::Waiting,
                seeds_passed: 0,
                report: None,
            });
            self.scenarios.len() - 1
        });
        &mut self.scenarios[index]
    }

    fn finish(&mut self, outcome: JobOutcome) {
        self.is_slow = false;
        self.current = None;
        let passed = matches!(self.status, RunStatus::Finished { passed: true, .. });
        self.status = RunStatus::Finished { outcome, passed };
        for result in &mut self.scenarios {
            if matches!(result.status, ScenarioStatus::Waiting | ScenarioStatus::Running) {
                (result.status, result.report) = (ScenarioStatus::NotRun, None);
            }
        }
    }
}

#[cfg(test)]
#[path = "runs_tests.rs"]
mod tests;
