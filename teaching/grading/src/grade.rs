//! The result of one program for one task.

use serde::{Deserialize, Serialize};
use trace::{Diagnostic, Origin, Outcome, RunVerdict, ScenarioReport, Severity};
use worker_api::failure::{FailingRun, RunPlan};

/// A program chooses the text of its exceptions.
const REASON_CHARS_MAX: usize = 1_000;

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Grade {
    /// The hand-in has no program for the task.
    Missing,
    Waiting,
    /// The program has passed if there are no failures.
    Judged(Vec<GradeFailure>),
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct GradeFailure {
    /// The scenario and the seed. This is `None` if the program didn't start.
    pub run: Option<(String, u64)>,
    /// The names of the failed checks.
    pub checks: Vec<String>,
    pub reason: String,
    /// The program has hit a limit. Other runs would only take as long again, so they are left out.
    pub is_final: bool,
    /// The program itself is at fault, and not the computer, the scenario or Netsplit.
    pub has_verdict: bool,
}

impl Grade {
    #[must_use]
    pub fn failures(&self) -> &[GradeFailure] {
        if let Self::Judged(failures) = self { failures } else { &[] }
    }

    #[must_use]
    pub const fn has_passed(&self) -> bool {
        matches!(self, Self::Judged(failures) if failures.is_empty())
    }

    #[must_use]
    pub fn lacks_verdict(&self) -> bool {
        !self.failures().is_empty() && !self.failures().iter().any(|failure| failure.has_verdict)
    }

    #[must_use]
    pub fn word(&self) -> &'static str {
        match self {
            Self::Missing => "missing",
            Self::Waiting => "waiting",
            _ if self.has_passed() => "pass",
            _ if self.lacks_verdict() => "undecided",
            Self::Judged(_) => "fail",
        }
    }
}

impl GradeFailure {
    /// Returns `None` if the run has passed. An error of the program comes first, because it is the likely cause.
    #[must_use]
    pub fn of_report(report: &ScenarioReport) -> Option<Self> {
        let fatal = report.fatal_error();
        let error = report.diagnostics.iter().find(|found| found.severity == Severity::Error);
        let failed = || report.checks.iter().filter(|check| check.outcome.is_fail());
        let of_check = failed().chain(&report.checks).find_map(|check| match &check.outcome {
            Outcome::Fail { reason, .. } | Outcome::Unknown { reason } => Some(reason.clone()),
            Outcome::Pass => None,
        });
        let has_verdict = report.verdict() == RunVerdict::Failed;
        let cause = report.limit().filter(|_| !has_verdict).or(fatal).or(error);
        (!report.passed()).then(|| Self {
            run: Some((report.scenario.clone(), report.seed)),
            checks: failed().map(|check| check.name.clone()).collect(),
            is_final: fatal.is_some(),
            has_verdict,
            ..Self::without_run(&cause.map(describe).or(of_check).unwrap_or_default())
        })
    }

    #[must_use]
    pub fn of_load(diagnostics: &[Diagnostic]) -> Self {
        let reason = diagnostics.first().map(describe).unwrap_or_default();
        Self { has_verdict: diagnostics.iter().any(Diagnostic::blames_program), ..Self::without_run(&reason) }
    }

    /// Stands for a run that was stopped from outside, and so has no verdict.
    #[must_use]
    pub fn without_run(reason: &str) -> Self {
        Self {
            run: None,
            checks: Vec::new(),
            reason: reason.chars().take(REASON_CHARS_MAX).collect(),
            is_final: true,
            has_verdict: false,
        }
    }

    #[must_use]
    pub fn failing_run(&self) -> Option<FailingRun> {
        let (scenario, seed) = self.run.as_ref()?;
        Some(FailingRun {
            plan: RunPlan::whole(scenario, *seed),
            check: self.checks.first().cloned().unwrap_or_default(),
        })
    }

    /// Names the run and its failed checks.
    #[must_use]
    pub fn heading(&self) -> String {
        match &self.run {
            None => "The program couldn't run".to_owned(),
            Some((scenario, seed)) if !self.has_verdict => {
                format!("Scenario {scenario} has no verdict with seed {seed}")
            }
            Some((scenario, seed)) if self.checks.is_empty() => {
                format!("Scenario {scenario} didn't finish with seed {seed}")
            }
            Some((scenario, seed)) => {
                format!("Scenario {scenario} fails with seed {seed} ({})", self.checks.join(", "))
            }
        }
    }
}

fn describe(error: &Diagnostic) -> String {
    let line = error.line().filter(|_| error.origin == Origin::Program);
    line.map(|line| format!("Line {line}: ")).unwrap_or_default() + &error.message
}
