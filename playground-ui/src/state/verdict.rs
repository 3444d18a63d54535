//! Chooses the failure that the verdict tells, and keeps the sentence of a pass.

use super::{SharedReport, TaskState};
use trace::{CheckReport, Diagnostic, EventId, Outcome};

/// The most helpful thing that one run has to say about its failure.
#[derive(Debug, Clone, PartialEq)]
pub enum FailureCause {
    Error(Diagnostic, Option<EventId>),
    /// The check has failed, or has no verdict.
    Check(CheckReport),
}

#[derive(Debug, Clone, PartialEq)]
pub struct ToldPass {
    report: SharedReport,
    sentence: String,
}

impl TaskState {
    /// Returns the run in view if it has a flaw, or else the most urgent one of the latest Run.
    pub fn flawed_run(&self) -> Option<&SharedReport> {
        let runs = self.told_runs();
        let own = || runs.scenarios.iter().filter_map(|result| result.report.as_ref());
        let is_current = |report: &&SharedReport| {
            self.offer.is_none()
                && (self.shown_story().is_some()
                    || self.bug_replay.is_some()
                    || own().any(|own| own == *report))
        };
        let shown = self.run_view.judged.as_ref().filter(is_current);
        let urgent = runs.most_relevant().and_then(|result| result.report.as_ref());
        shown.into_iter().chain(urgent).find(|report| !report.is_flawless())
    }

    /// A check that the learner has opened comes first. Then comes a missing `await`, and then whatever began earlier.
    pub fn cause_in(&self, report: &SharedReport) -> Option<FailureCause> {
        let is_shown = self.run_view.judged.as_ref() == Some(report);
        let witnessed = self.run_view.witness.as_ref().map(|opened| opened.check.as_str());
        let opened =
            witnessed.or(self.shown_story().map(|story| story.run.check.as_str())).filter(|_| is_shown);
        let checks = report.checks_with_invariant();
        let find = |is_it: &dyn Fn(&CheckReport) -> bool| {
            checks.iter().find(|check| is_it(check)).cloned().map(FailureCause::Check)
        };
        let may_be_symptom = report.leading_error().is_some_and(|error| !error.is_missing_await());
        find(&|check| Some(check.name.as_str()) == opened && check.outcome.is_fail())
            .or_else(|| {
                report.check_beside_error().filter(|_| may_be_symptom).cloned().map(FailureCause::Check)
            })
            .or_else(|| {
                report.exception().map(|leading| FailureCause::Error(leading.error.clone(), leading.event))
            })
            .or_else(|| find(&|check| check.outcome.is_fail()))
            .or_else(|| find(&|check| matches!(check.outcome, Outcome::Unknown { .. })))
    }

    /// A program that couldn't be loaded has shown nothing, so the failures before it stay.
    pub(super) fn remember_failures(&mut self) {
        if self.runs.load_errors.is_empty() {
            self.earlier_failures = self.runs.failures();
        }
    }

    /// Returns the checks that failed in the Run before, and that now pass in every scenario. A part has its tick instead.
    pub fn mended_checks(&self) -> Vec<&str> {
        if self.parts().is_some() {
            return Vec::new();
        }
        let reports = self.runs.scenarios.iter().filter_map(|result| result.report.as_ref());
        let checks = reports.flat_map(|report| &report.checks);
        let mut mended = Vec::new();
        for name in self.earlier_failures.iter().map(|failure| failure.check.as_str()) {
            let mut outcomes = checks.clone().filter(|check| check.name == name).peekable();
            if !mended.contains(&name)
                && outcomes.peek().is_some()
                && outcomes.all(|check| check.outcome.is_pass())
            {
                mended.push(name);
            }
        }
        mended
    }

    pub(super) fn tell_pass(&mut self, sentence: String) {
        self.told_pass = self.run_view.judged.clone().map(|report| ToldPass { report, sentence });
    }

    /// Returns what the latest Run has achieved, once a worker has drawn its run.
    pub fn pass_sentence(&self) -> Option<&str> {
        let told = self.told_pass.as_ref().filter(|told| Some(&told.report) == self.passed_run())?;
        Some(&told.sentence)
    }
}
