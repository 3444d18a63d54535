//! Repeats a run, and records for each handler call what it sent, what it changed and which lines it ran.

use super::changes::{VariableChange, changes_between, differences_after_restart};
use crate::planned_run::PlannedRun;
use crate::prepared::PreparedTask;
use engine::{Limits, LostMemory, World};
use protocol::failure::{FailingRun, RunPlan, TaskProgram};
use std::collections::{BTreeMap, BTreeSet};
use trace::{
    Diagnostic, DiskOp, Event, EventId, EventKind, FaultKind, OpOutcome, ProcessId, ScenarioReport,
    StreamEvent, Time, Value, Variable,
};

/// The variables of a run may take this many bytes to read. Later steps are told without them.
const BUDGET_BYTES: usize = 48 << 20;
/// Every read counts as at least this many bytes, which limits the number of reads.
const READ_BYTES_MIN: usize = 2 << 10;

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
    pub lines: Vec<u32>,
    /// For a crash, the files that lost changes.
    pub lost_files: Vec<String>,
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
    /// Runs up to the failure. The lines come from a second run, because reporting them changes the columns in error
    /// messages, and could make a handler too slow.
    pub fn with_lines(program: &TaskProgram, failing: &FailingRun) -> Result<Self, Vec<Diagnostic>> {
        let (plan, end) = (&failing.plan, RunEnd::AtFailureOf(&failing.check));
        let mut run = Self::record(&PreparedTask::of(program)?, plan, Limits::default(), end)?;
        let reporting = PreparedTask::new(&program.spec, &python::with_line_reports(&program.source));
        let second = reporting.and_then(|task| Self::record(&task, plan, Limits::default(), end));
        if let Some(second) = second.ok().filter(|second| second.steps.len() == run.steps.len()) {
            run.steps.iter_mut().zip(second.steps).for_each(|(step, same)| step.lines = same.lines);
        }
        Ok(run)
    }

    pub fn record(
        task: &PreparedTask,
        plan: &RunPlan,
        limits: Limits,
        end: RunEnd<'_>,
    ) -> Result<Self, Vec<Diagnostic>> {
        let mut run = PlannedRun::new(task, plan, limits)?;
        let mut recorder = StepRecorder::default();
        run.world().take_crashed_disks();
        let mut continues = true;
        while continues {
            continues = run.step() && !matches!(end, RunEnd::AtFailureOf(check) if run.has_failed(check));
            recorder.catch_up(run.world());
        }
        let mut run = recorder.finish(run.into_report());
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

    /// Returns the index of the step that begins with an event.
    pub fn step_at(&self, event: EventId) -> Option<usize> {
        self.steps.binary_search_by_key(&event.index(), |step| step.event).ok()
    }

    pub fn event(&self, index: usize) -> &Event {
        &self.report.trace.events[index]
    }
}

#[derive(Default)]
struct StepRecorder {
    steps: BTreeMap<usize, RunStep>,
    seen: usize,
    /// The receiver of each message.
    receivers: Vec<ProcessId>,
    variables: BTreeMap<ProcessId, Vec<Variable>>,
    spent: usize,
    first_unread: Option<usize>,
}

impl StepRecorder {
    fn catch_up(&mut self, world: &mut World) {
        let events: Vec<Event> = world.recorder().log.iter_from(self.seen).cloned().collect();
        let crashes = world.take_crashed_disks();
        for (index, event) in (self.seen..).zip(&events) {
            if let EventKind::Send { to, .. } = event.kind {
                self.receivers.push(to);
            }
            if let Some(process) = self.handling_process(event, world) {
                let is_start = matches!(event.kind, EventKind::Start { .. });
                let crash =
                    crashes.iter().find(|crash| crash.process == process && crash.event.index() > index);
                let step =
                    self.read_handler(world, process, crash.map(|crash| &crash.memory), (index, is_start));
                self.steps.insert(index, step);
            } else if is_output(event, world) {
                let step = event.cause.and_then(|cause| self.steps.get_mut(&cause.index()));
                step.filter(|step| step.process.is_some())
                    .into_iter()
                    .for_each(|step| step.outputs.push(EventId(index as u32)));
            } else if is_incident(event) {
                self.steps.insert(index, RunStep { event: index, ..RunStep::default() });
            }
        }
        self.seen += events.len();
        for crashed in crashes {
            let lost = crashed
                .before
                .list()
                .filter(|file| crashed.before.content(file) != crashed.after.content(file));
            if let Some(step) = self.steps.get_mut(&crashed.event.index()) {
                step.lost_files = lost.map(str::to_owned).collect();
            }
        }
    }

    /// Clients have no handlers. Actors count as processes whose variables are unknown.
    fn handling_process(&self, event: &Event, world: &World) -> Option<ProcessId> {
        let process = match event.kind {
            EventKind::Deliver { message, .. } => *self.receivers.get(message.index())?,
            EventKind::Start { process, .. }
            | EventKind::Timer { process }
            | EventKind::Synced { process, .. }
            | EventKind::Stream { detail: StreamEvent::Handle { by: process }, .. } => process,
            _ => return None,
        };
        (world.kind(process) != Some(trace::ProcessKind::Client)).then_some(process)
    }

    /// `lost` is the memory of a process that has crashed right after this handler.
    fn read_handler(
        &mut self,
        world: &mut World,
        process: ProcessId,
        lost: Option<&LostMemory>,
        (event, is_start): (usize, bool),
    ) -> RunStep {
        let mut lines = lost.map_or_else(|| take_lines(world, process), |lost| lost.executed_lines.clone());
        lines.sort_unstable();
        let mut step = RunStep { event, process: Some(process), lines, ..RunStep::default() };
        if self.spent > BUDGET_BYTES {
            self.first_unread.get_or_insert(event);
            return step;
        }
        let variables =
            lost.map_or_else(|| variables_or_view(world, process), |lost| self.before_crash(process, lost));
        // A view may have run lines of the program.
        take_lines(world, process);
        self.spent += READ_BYTES_MIN.max(variables.iter().map(|variable| variable.value.footprint()).sum());
        if !variables.is_empty()
            && let Some(before) = self.variables.insert(process, variables)
        {
            let compare = if is_start { differences_after_restart } else { changes_between };
            step.changes = compare(&before, &self.variables[&process]);
        }
        step
    }

    /// A lost object is only a text, so its attributes keep their last known values.
    fn before_crash(&self, process: ProcessId, lost: &LostMemory) -> Vec<Variable> {
        let known = self.variables.get(&process).into_iter().flatten();
        let attributes = known.filter(|known| lost.variables.iter().all(|other| other.name != known.name));
        lost.variables.iter().chain(attributes).cloned().collect()
    }

    fn finish(self, report: ScenarioReport) -> SteppedRun {
        let at = |event: usize| report.trace.events[event].at;
        SteppedRun {
            steps: self.steps.into_values().map(|step| RunStep { at: at(step.event), ..step }).collect(),
            variable_names: self.variables.into_values().flatten().map(|variable| variable.name).collect(),
            changes_until: self.first_unread.map_or(Time(u64::MAX), at),
            report,
        }
    }
}

fn take_lines(world: &mut World, process: ProcessId) -> Vec<u32> {
    world.inspect(process, |program, context| program.take_executed_lines(context)).unwrap_or_default()
}

/// A module has no variables, but it may have a view.
fn variables_or_view(world: &mut World, process: ProcessId) -> Vec<Variable> {
    let variables = python::variables_with_attributes(world, process);
    match variables.is_empty().then(|| world.view(process)) {
        Some(Some(Value::Map(fields))) => {
            fields.into_iter().map(|(name, value)| Variable { name, value, size: None }).collect()
        }
        _ => variables,
    }
}

fn is_output(event: &Event, world: &World) -> bool {
    match event.kind {
        EventKind::Send { from, .. } => world.kind(from) != Some(trace::ProcessKind::Client),
        EventKind::Disk { op, .. } => op != DiskOp::Read,
        EventKind::ProgramError { .. } | EventKind::Exit { .. } => true,
        _ => false,
    }
}

/// A random fault such as loss is told through the messages that it hits, and a crash through its own event.
fn is_incident(event: &Event) -> bool {
    match &event.kind {
        EventKind::FaultStart { kind, .. } => {
            kind.target().is_some() && !matches!(kind, FaultKind::Down { .. } | FaultKind::Paused { .. })
                || matches!(kind, FaultKind::Cut { .. })
        }
        EventKind::Return { outcome, .. } => {
            event.cause.is_none() && matches!(outcome, OpOutcome::Unknown { code: 0 })
        }
        EventKind::Stream { detail, .. } => {
            matches!(detail, StreamEvent::Arrive { .. } | StreamEvent::Reset { .. } | StreamEvent::End { .. })
        }
        EventKind::Kill { .. }
        | EventKind::Leave { .. }
        | EventKind::Pause { .. }
        | EventKind::Resume { .. }
        | EventKind::Drop { .. } => true,
        _ => false,
    }
}
