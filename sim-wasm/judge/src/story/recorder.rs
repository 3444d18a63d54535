//! Groups the events of a run into steps while it runs, and reads each node after its handler.

use super::changes::{changes_between, differences_after_restart};
use super::steps::{RunStep, SteppedRun};
use super::value::FollowedValue;
use engine::{CrashedDisk, LostMemory, World};
use std::collections::{BTreeMap, BTreeSet};
use trace::{
    DiskOp, Event, EventId, EventKind, FaultId, FaultKind, OpOutcome, ProcessId, ScenarioReport, StreamEvent,
    Time, Value, Variable,
};

/// The variables of a run may take this many bytes to read. Later steps are told without them.
const BUDGET_BYTES: usize = 48 << 20;
/// Every read counts as at least this many bytes, which limits the number of reads.
const READ_BYTES_MIN: usize = 2 << 10;

/// The recorder reads this after each handler. It always reads the lines.
#[derive(Clone, Copy)]
pub enum StepDetail<'a> {
    Lines,
    Changes,
    SightingsOf(&'a FollowedValue),
}

#[derive(Default)]
pub struct StepRecorder {
    steps: BTreeMap<usize, RunStep>,
    seen: usize,
    /// The receiver of each message.
    receivers: Vec<ProcessId>,
    variables: BTreeMap<ProcessId, Vec<Variable>>,
    lasting_faults: BTreeSet<FaultId>,
    spent: usize,
    first_unread: Option<usize>,
}

impl StepRecorder {
    pub fn catch_up(&mut self, world: &mut World, detail: StepDetail<'_>) {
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
                let step = self.read_handler(world, process, crash, (index, is_start), detail);
                self.steps.insert(index, step);
            } else if is_output(event, world) {
                let step = event.cause.and_then(|cause| self.steps.get_mut(&cause.index()));
                step.filter(|step| step.process.is_some())
                    .into_iter()
                    .for_each(|step| step.outputs.push(EventId(index as u32)));
            } else if self.ends_incident(event) || is_incident(event) {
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

    /// Remembers the starts of faults. The jump of a clock and damage to a disk have no end that is worth telling.
    fn ends_incident(&mut self, event: &Event) -> bool {
        if let EventKind::FaultStart { fault, kind } = &event.kind
            && is_incident(event)
            && !matches!(
                kind,
                FaultKind::ClockJump { .. } | FaultKind::ClockSmear { .. } | FaultKind::Disk { .. }
            )
        {
            self.lasting_faults.insert(*fault);
        }
        matches!(&event.kind, EventKind::FaultEnd { fault } if self.lasting_faults.contains(fault))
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

    /// `crash` is set if the process has crashed right after this handler.
    fn read_handler(
        &mut self,
        world: &mut World,
        process: ProcessId,
        crash: Option<&CrashedDisk>,
        (event, is_start): (usize, bool),
        detail: StepDetail<'_>,
    ) -> RunStep {
        let lost = crash.map(|crash| &crash.memory);
        let lines = lost.map_or_else(|| take_lines(world, process), |lost| lost.executed_lines.clone());
        let mut step = RunStep { event, process: Some(process), lines, ..RunStep::default() };
        if self.spent > BUDGET_BYTES || matches!(detail, StepDetail::Lines) {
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
        if let StepDetail::SightingsOf(value) = detail {
            let disk = crash.map(|crash| &crash.before).or_else(|| world.disk(process));
            self.spent += disk
                .iter()
                .flat_map(|disk| disk.list().filter_map(|file| disk.content(file)))
                .map(<[u8]>::len)
                .sum::<usize>();
            step.sightings =
                value.sightings_on_node(self.variables.get(&process).map_or(&[], Vec::as_slice), disk);
        }
        step
    }

    /// A lost object is only a text, so its attributes keep their last known values.
    fn before_crash(&self, process: ProcessId, lost: &LostMemory) -> Vec<Variable> {
        let known = self.variables.get(&process).into_iter().flatten();
        known
            .map(|known| lost.variables.iter().find(|last| last.name == known.name).unwrap_or(known).clone())
            .collect()
    }

    pub fn finish(self, report: ScenarioReport) -> SteppedRun {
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
