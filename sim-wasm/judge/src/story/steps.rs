//! Repeats a run, and records for each handler call what it sent, what it changed and which lines it ran.

use super::changes::VariableChange;
use super::recorder::{StepDetail, StepRecorder};
use super::value::{FollowedValue, Sighting};
use crate::planned_run::PlannedRun;
use crate::programs::prepared::PreparedTask;
use engine::Limits;
use std::collections::BTreeSet;
use trace::{Diagnostic, EventId, ProcessId, ScenarioReport, Time};
use worker_api::failure::{FailingRun, RunPlan, TaskProgram};

/// A message is late if it takes this much longer than twice the median.
const LATE_MARGIN: Time = Time::from_ms(25);

#[derive(Clone, Copy, PartialEq)]
pub struct CodeEdge {
    pub line: u32,
    /// The next new line that runs after it.
    pub next: Option<u32>,
}

/// A handler call, or something that the scenario or the network does.
#[derive(Debug, Clone)]
pub struct RunStep {
    pub event: EventId,
    pub at: Time,
    /// The process whose handler ran.
    pub process: Option<ProcessId>,
    /// The wall clock of that process.
    pub clock: Option<Time>,
    /// The messages, disk changes and errors of the handler.
    pub outputs: Vec<EventId>,
    pub changes: Vec<VariableChange>,
    /// Each line is here once, in the order in which they first ran.
    pub lines: Vec<u32>,
    /// Where the process has the followed value afterwards, if that is known.
    pub sightings: Option<Vec<Sighting>>,
    pub has_late_message: bool,
    /// For the timeout of an `rpc`, the `msg_id` of its request.
    pub timed_out_request: Option<i64>,
    /// For a crash, the files that lost changes.
    pub lost_files: Vec<String>,
    /// Those of them that kept a part of the changes.
    pub torn_files: Vec<String>,
    /// For a handler, the files with changes that aren't synced afterwards.
    pub unsynced_files: Vec<String>,
}

impl RunStep {
    pub const fn new(event: EventId, process: Option<ProcessId>) -> Self {
        Self {
            event,
            at: Time::ZERO,
            process,
            clock: None,
            outputs: Vec::new(),
            changes: Vec::new(),
            lines: Vec::new(),
            sightings: None,
            has_late_message: false,
            timed_out_request: None,
            lost_files: Vec::new(),
            torn_files: Vec::new(),
            unsynced_files: Vec::new(),
        }
    }

    pub fn edges(&self) -> impl Iterator<Item = CodeEdge> {
        self.lines
            .iter()
            .enumerate()
            .map(|(index, line)| CodeEdge { line: *line, next: self.lines.get(index + 1).copied() })
    }
}

#[derive(Clone, Copy)]
pub enum RunEnd<'a> {
    Whole,
    AtFailureOf(&'a str),
}

pub struct SteppedRun {
    pub report: ScenarioReport,
    /// The steps are in the order of their events.
    pub steps: Vec<RunStep>,
    pub variable_names: BTreeSet<String>,
    /// Steps from this time on have no changes, because the budget was spent.
    pub changes_until: Time,
}

impl SteppedRun {
    pub fn record(
        task: &PreparedTask,
        plan: &RunPlan,
        limits: Limits,
        end: RunEnd<'_>,
    ) -> Result<Self, Vec<Diagnostic>> {
        let mut run = Self::record_with(PlannedRun::new(task, plan, limits)?, end, StepDetail::Changes);
        if matches!(plan, RunPlan::Seeded { .. }) {
            run.mark_late_messages();
        }
        if task.is_project {
            run.put_rare_changes_first();
        }
        Ok(run)
    }

    fn record_with(mut run: PlannedRun, end: RunEnd<'_>, detail: StepDetail<'_>) -> Self {
        let mut recorder = StepRecorder::new(run.world(), detail);
        let mut continues = true;
        while continues {
            continues = run.step() && !matches!(end, RunEnd::AtFailureOf(check) if run.has_failed(check));
            recorder.catch_up(run.world());
        }
        recorder.finish(run.into_report())
    }

    /// Adds lines and sightings. They come from a second run, because the value to follow is known only after the first.
    pub fn add_details(
        &mut self,
        program: &TaskProgram,
        failing: &FailingRun,
        value: Option<&FollowedValue>,
    ) -> Result<(), Vec<Diagnostic>> {
        // The nodes of a fault schedule run given code. And reporting lines makes an endless loop take several times as long.
        let has_lines =
            program.spec.submission == worker_api::Submission::Node && self.report.fatal_error().is_none();
        let report_lines = |parsed: &mut python::NodeProgram| {
            if has_lines {
                parsed.report_lines(&program.source);
            }
        };
        let reporting = PreparedTask::with_edit(&program.spec, &program.source, report_lines)?;
        let reporting = reporting.checking(&failing.check, &program.source);
        let detail = value.map_or(StepDetail::Lines, StepDetail::SightingsOf);
        let planned = PlannedRun::new(&reporting, &failing.plan, Limits::default())?;
        let second = Self::record_with(planned, RunEnd::AtFailureOf(&failing.check), detail);
        // The second run has the same steps, unless the limit on real time ends one of the runs early.
        for (step, same) in self.steps.iter_mut().zip(second.steps) {
            step.lines = same.lines;
            step.sightings = same.sightings;
        }
        Ok(())
    }

    /// A step is told with its first few changes, and a node's new role says more than its next deadline.
    fn put_rare_changes_first(&mut self) {
        let counts = self.change_counts();
        for step in &mut self.steps {
            step.changes.sort_by_key(|change| (!change.cuts_list, counts[&change.variable]));
        }
    }

    fn mark_late_messages(&mut self) {
        let mut latencies = Vec::new();
        for (index, step) in self.steps.iter().enumerate() {
            if let Some(message) = self.received(index)
                && step.process.is_some()
                && !self.is_client(message.from)
            {
                latencies.push((step.at.since(self.event(message.send).at), index));
            }
        }
        latencies.sort_unstable();
        let Some(&(median, _)) = latencies.get(latencies.len().saturating_sub(1) / 2) else { return };
        for (latency, index) in latencies {
            self.steps[index].has_late_message = latency > median + median + LATE_MARGIN;
        }
    }
}
