//! Repeats a run, and records for each handler call what it sent, what it changed and which lines it ran.

use super::changes::VariableChange;
use super::recorder::{StepDetail, StepRecorder};
use super::value::{FollowedValue, Sighting};
use crate::planned_run::PlannedRun;
use crate::prepared::PreparedTask;
use engine::Limits;
use protocol::failure::{FailingRun, RunPlan};
use std::collections::{BTreeMap, BTreeSet};
use trace::{
    Diagnostic, Event, EventId, EventKind, OpOutcome, Outcome, Payload, ProcessId, ProcessKind,
    ScenarioReport, Time,
};

/// A message is late if it takes this much longer than twice the median.
const LATE_MARGIN: Time = Time::from_ms(25);

/// A line, and the next new line that runs after it.
pub type CodeEdge = (u32, Option<u32>);

/// A handler call, or something that the scenario or the network does.
#[derive(Debug, Clone, Default)]
pub struct RunStep {
    /// The index of its first event.
    pub event: usize,
    pub at: Time,
    /// The process whose handler ran.
    pub process: Option<ProcessId>,
    /// The messages, disk changes and errors of the handler.
    pub outputs: Vec<EventId>,
    pub changes: Vec<VariableChange>,
    /// Each line is here once, in the order in which they first ran.
    pub lines: Vec<u32>,
    /// Where the process has the followed value afterwards, if that is known.
    pub sightings: Option<Vec<Sighting>>,
    pub has_late_message: bool,
    /// For a crash, the files that lost changes.
    pub lost_files: Vec<String>,
}

impl RunStep {
    pub fn edges(&self) -> impl Iterator<Item = CodeEdge> {
        self.lines.iter().enumerate().map(|(index, line)| (*line, self.lines.get(index + 1).copied()))
    }
}

#[derive(Clone, Copy)]
pub enum RunEnd<'a> {
    Whole,
    AtFailureOf(&'a str),
}

pub struct SteppedRun {
    pub report: ScenarioReport,
    pub steps: Vec<RunStep>,
    pub variable_names: BTreeSet<String>,
    /// Steps from this time on have no changes, because the budget was spent.
    pub changes_until: Time,
}

impl SteppedRun {
    /// The lines come from a second run, because reporting them changes the columns in error messages, and could make a
    /// handler too slow. If that run goes another way, the steps get none.
    pub fn add_details(
        &mut self,
        reporting: &PreparedTask,
        failing: &FailingRun,
        value: Option<&FollowedValue>,
    ) -> Result<(), Vec<Diagnostic>> {
        let (end, detail) =
            (RunEnd::AtFailureOf(&failing.check), value.map_or(StepDetail::Lines, StepDetail::SightingsOf));
        let second = Self::record_with(reporting, &failing.plan, Limits::default(), end, detail)?;
        if second.steps.len() == self.steps.len() {
            for (step, same) in self.steps.iter_mut().zip(second.steps) {
                (step.lines, step.sightings) = (same.lines, same.sightings);
            }
        }
        Ok(())
    }

    pub fn record(
        task: &PreparedTask,
        plan: &RunPlan,
        limits: Limits,
        end: RunEnd<'_>,
    ) -> Result<Self, Vec<Diagnostic>> {
        Self::record_with(task, plan, limits, end, StepDetail::Changes)
    }

    pub fn record_with(
        task: &PreparedTask,
        plan: &RunPlan,
        limits: Limits,
        end: RunEnd<'_>,
        detail: StepDetail<'_>,
    ) -> Result<Self, Vec<Diagnostic>> {
        let mut run = PlannedRun::new(task, plan, limits)?;
        let mut recorder = StepRecorder::default();
        run.world().take_crashed_disks();
        let mut continues = true;
        while continues {
            continues = run.step() && !matches!(end, RunEnd::AtFailureOf(check) if run.has_failed(check));
            recorder.catch_up(run.world(), detail);
        }
        let mut run = recorder.finish(run.into_report());
        if matches!(plan, RunPlan::Seeded { .. }) {
            run.mark_late_messages();
        }
        if task.is_project {
            run.put_rare_changes_first();
        }
        Ok(run)
    }

    /// Returns how often each variable changes.
    pub fn change_counts(&self) -> BTreeMap<String, usize> {
        let mut counts = BTreeMap::new();
        for change in self.steps.iter().flat_map(|step| &step.changes) {
            *counts.entry(change.variable.clone()).or_default() += 1;
        }
        counts
    }

    /// A step is told with its first few changes, and a node's new role says more than its next deadline.
    fn put_rare_changes_first(&mut self) {
        let counts = self.change_counts();
        self.steps.iter_mut().for_each(|step| step.changes.sort_by_key(|change| counts[&change.variable]));
    }

    fn mark_late_messages(&mut self) {
        let latency = |(index, step): (usize, &RunStep)| {
            self.received(index)
                .filter(|(from, _)| step.process.is_some() && self.kind(*from) != ProcessKind::Client)?;
            Some((step.at.since(self.event(self.event(step.event).cause?.index()).at), index))
        };
        let mut latencies: Vec<_> = self.steps.iter().enumerate().filter_map(latency).collect();
        latencies.sort_unstable();
        for (latency, index) in &latencies {
            let (median, _) = latencies[(latencies.len() - 1) / 2];
            self.steps[*index].has_late_message = *latency > median + median + LATE_MARGIN;
        }
    }

    /// Returns the witness and the message of a failed check.
    pub fn failure(&self, check: &str) -> Option<(&[EventId], &str)> {
        let outcome = &self.report.checks.iter().find(|other| other.name == check)?.outcome;
        if let Outcome::Fail { witness, reason, .. } = outcome { Some((witness, reason)) } else { None }
    }

    pub fn name(&self, process: ProcessId) -> &str {
        &self.report.trace.processes[process.index()].name
    }

    pub fn kind(&self, process: ProcessId) -> ProcessKind {
        self.report.trace.processes[process.index()].kind
    }

    /// Returns the sender and the content of the message that is delivered or dropped in a step.
    pub fn received(&self, step: usize) -> Option<(ProcessId, &Payload)> {
        let cause = self.event(self.event(self.steps[step].event).cause?.index());
        if let EventKind::Send { from, payload, .. } = &cause.kind { Some((*from, payload)) } else { None }
    }

    /// Returns the receiver and the content of each message that a step sends.
    pub fn sent(&self, step: usize) -> impl Iterator<Item = (ProcessId, &Payload)> {
        self.steps[step].outputs.iter().filter_map(|output| {
            if let EventKind::Send { to, payload, .. } = &self.event(output.index()).kind {
                Some((*to, &**payload))
            } else {
                None
            }
        })
    }

    /// Returns the step that responds to a client's request, and the outcome.
    pub fn response_to(&self, request: usize) -> Option<(usize, &OpOutcome)> {
        let send = self.event(self.steps[request].event).cause?.index();
        let EventKind::Invoke { op, .. } = self.event(send.checked_sub(1)?).kind else { return None };
        self.report.trace.events[send..].iter().find_map(|event| {
            let EventKind::Return { op: returned, outcome } = &event.kind else { return None };
            let mut causes = std::iter::successors(event.cause.filter(|_| *returned == op), |cause| {
                self.event(cause.index()).cause
            });
            Some((causes.find_map(|cause| self.step_at(cause))?, outcome))
        })
    }

    /// Returns the index of the step that begins with an event.
    pub fn step_at(&self, event: EventId) -> Option<usize> {
        self.steps.binary_search_by_key(&event.index(), |step| step.event).ok()
    }

    pub fn event(&self, index: usize) -> &Event {
        &self.report.trace.events[index]
    }
}
