//! Repeats a failing run with another text of the program, and says whether that text passes.

use crate::planned_run::PlannedRun;
use crate::programs::prepared::PreparedTask;
use crate::trial::limits_beyond;
use crate::verdict::uncaught::first_programming_error;
use engine::Limits;
use trace::{Outcome, ScenarioReport};
use worker_api::failure::{RunPlan, TaskProgram};

/// A run that the learner's program fails, and which other texts of that program can try.
pub struct FailedTrial<'a> {
    own: &'a TaskProgram,
    check: &'a str,
    pub plan: RunPlan,
    pub limits: Limits,
    /// How often the scenario has evaluated the check at its failure. A shortened run may go wrong after that for any program.
    evaluations: u64,
    /// The learner's own exception.
    error: Option<String>,
}

/// The end of a run that stops at a failure, or after some evaluations of its check.
pub struct TrialEnd {
    pub has_failed: bool,
    pub has_passed: bool,
    evaluations: u64,
    pub report: ScenarioReport,
}

impl TrialEnd {
    fn error(&self) -> Option<String> {
        Some(first_programming_error(&self.report.diagnostics, &self.report.trace)?.message.clone())
    }
}

impl<'a> FailedTrial<'a> {
    /// Returns `None` unless the learner's program fails.
    pub fn new(own: &'a TaskProgram, check: &'a str, plan: RunPlan) -> Option<Self> {
        let trial = Self { own, check, plan, limits: Limits::default(), evaluations: 0, error: None };
        let end = trial.run(&own.source).filter(|end| end.has_failed)?;
        let is_seeded = matches!(trial.plan, RunPlan::Seeded { .. });
        let limits = if is_seeded { limits_beyond(&end.report.statistics) } else { trial.limits };
        Some(Self { limits, evaluations: end.evaluations, error: end.error(), ..trial })
    }

    fn prepare(&self, source: &str) -> Option<PreparedTask> {
        Some(PreparedTask::new(&self.own.spec, source).ok()?.checking(self.check, source))
    }

    /// Returns `None` if the text doesn't load.
    pub fn run(&self, source: &str) -> Option<TrialEnd> {
        let mut run = PlannedRun::new(&self.prepare(source)?, &self.plan, self.limits).ok()?;
        let evaluations_in = |run: &PlannedRun| match run {
            PlannedRun::Seeded(run) => run.engine.director.evaluations(self.check),
            PlannedRun::Moves(_) => 0,
        };
        let is_decided = |run: &PlannedRun| self.evaluations > 0 && evaluations_in(run) >= self.evaluations;
        while run.step() && !run.has_failed(self.check) && !is_decided(&run) {}
        let evaluations = evaluations_in(&run);
        // The scenario may go on to fail the check in the step that passes the decisive evaluation.
        let is_confirmed = match &run {
            PlannedRun::Seeded(seeded) if self.evaluations > 0 => Some(match seeded.outcome(self.check) {
                Some(Outcome::Pass) => is_decided(&run) || seeded.engine.director.is_done(),
                Some(Outcome::Fail { .. }) => evaluations > self.evaluations,
                Some(Outcome::Unknown { .. }) | None => false,
            }),
            _ => None,
        };
        let report = run.into_report();
        let has_failed =
            report.checks_with_invariant().iter().any(|it| it.name == self.check && it.outcome.is_fail());
        Some(TrialEnd { has_failed, has_passed: is_confirmed.unwrap_or(!has_failed), evaluations, report })
    }

    /// A node that only raises exceptions breaks no promise, so a new exception is no pass.
    pub fn passes(&self, source: &str) -> bool {
        self.run(source).is_some_and(|end| end.has_passed && !self.has_new_error(&end))
    }

    pub fn has_new_error(&self, end: &TrialEnd) -> bool {
        end.error().is_some_and(|error| Some(error) != self.error)
    }
}
