//! One run of a hunt: its verdict, its cost, and the counts for the summary.

use crate::programs::prepared::PreparedTask;
use crate::programs::provider::TaskPrograms;
use crate::run::build_report_without_digest;
use engine::{Limits, Random, StopReason};
use std::collections::BTreeSet;
use trace::{EventKind, FaultKind, RunVerdict, ScenarioReport};
use worker_api::failure::{HuntReport, Variation};

/// One run that floods the network must not use up the budget.
const DECLARED_EVENTS_MAX: u64 = 200_000;
/// A varied scenario may wait for something that never comes.
const VARIED_EVENTS_MAX: u64 = 15_000;
/// The start of a run takes about as long as this many events, and so many bytes of a message as long as one.
pub const START_EVENTS: u64 = 100;
const BYTES_PER_EVENT: usize = 300;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum HuntVerdict {
    Survived,
    Find,
    /// The run has neither passed nor failed, for example because of a limit.
    Undecided,
    /// The run says nothing about the program, for example because the solution fails it too.
    Discarded,
}

pub struct HuntedRun {
    /// This report has no digest.
    pub report: ScenarioReport,
    stop_reason: StopReason,
}

impl HuntedRun {
    /// Runs the program in a hunt that `scenarios.py` declares.
    pub fn declared(task: &PreparedTask, name: &str, seed: u64) -> Self {
        Self::new(task, &task.programs, name, seed, DECLARED_EVENTS_MAX)
    }

    /// Runs the program or the solution in a task's scenario, or in one of its variations.
    pub fn varied(task: &PreparedTask, programs: &TaskPrograms, name: &str, seed: u64) -> Self {
        let events_max = match Variation::parse(name).map(|varied| varied.variation) {
            None | Some(Variation::Seeds) => Limits::default().events_max,
            Some(Variation::Times | Variation::Requests | Variation::Nudged) => VARIED_EVENTS_MAX,
        };
        Self::new(task, programs, name, seed, events_max)
    }

    fn new(task: &PreparedTask, programs: &TaskPrograms, name: &str, seed: u64, events_max: u64) -> Self {
        let limits = Limits { events_max, ..Limits::default() };
        let mut engine = task.engine_with(programs, name, Box::new(Random { seed }), limits);
        let stop_reason = engine.run();
        let report = build_report_without_digest(engine, &stop_reason, name, seed, task.is_project);
        Self { report, stop_reason }
    }

    /// An exception that alone fails the run counts as a check, even if the run was cut short.
    pub fn failed_checks(&self) -> BTreeSet<String> {
        let failed = self.report.checks.iter().filter(|check| check.outcome.is_fail());
        let mut names: BTreeSet<_> = failed.map(|check| check.name.clone()).collect();
        if names.is_empty()
            && self.report.verdict() == RunVerdict::Failed
            && self.stop_reason != StopReason::Aborted
        {
            names.insert(worker_api::UNCAUGHT_ERROR.to_owned());
        }
        names
    }

    /// Returns the verdict that the run also has alone, except that a broken invariant is a find. A run that a limit
    /// has left undecided stays so, with or without invariants.
    pub fn verdict(&self) -> HuntVerdict {
        let has_bug = self.report.broken_invariant.is_some() && self.report.limit().is_none();
        match self.report.verdict() {
            RunVerdict::Failed => HuntVerdict::Find,
            RunVerdict::Passed | RunVerdict::Undecided if has_bug => HuntVerdict::Find,
            RunVerdict::Passed => HuntVerdict::Survived,
            RunVerdict::Undecided => HuntVerdict::Undecided,
        }
    }

    /// Returns the part of a task's budget that the run uses.
    pub fn cost(&self) -> u64 {
        let events = &self.report.trace.events;
        let mut cost = START_EVENTS + events.len() as u64;
        for event in events {
            if let EventKind::Send { payload, .. } = &event.kind {
                cost += (payload.footprint() / BYTES_PER_EVENT) as u64;
            }
        }
        cost
    }

    /// `events` is the part of the budget that the verdict has used.
    pub fn summarize(&self, verdict: HuntVerdict, events: u64) -> HuntReport {
        assert!(events > 0, "each run uses some budget, so that a hunt ends");
        // A handler that had to be stopped has taken as long as the longest run.
        let was_slow = self.stop_reason == StopReason::Aborted && self.verdict() == HuntVerdict::Undecided;
        let events = if was_slow { events.max(DECLARED_EVENTS_MAX) } else { events };
        let name_and_seed = (self.report.scenario.clone(), self.report.seed);
        let mut summary = HuntReport { runs: 1, events, ..HuntReport::default() };
        match verdict {
            HuntVerdict::Survived => {}
            HuntVerdict::Find => summary.find = Some(name_and_seed),
            HuntVerdict::Undecided => {
                summary.undecided.push(name_and_seed);
                summary.unjudged_events = events;
            }
            HuntVerdict::Discarded => return HuntReport { discarded: 1, unjudged_events: events, ..summary },
        }
        summary.requests = self.report.statistics.operations;
        for event in &self.report.trace.events {
            match event.kind {
                EventKind::Kill { .. } => summary.crashes += 1,
                EventKind::Pause { .. } => summary.pauses += 1,
                EventKind::FaultStart { kind: FaultKind::Cut { .. }, .. } => summary.cuts += 1,
                _ => {}
            }
        }
        summary
    }
}
