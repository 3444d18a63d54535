//! Groups the events of a run into steps while it runs, and reads each node after its handler.

use super::attributes::attributes;
use super::changes::{VariableChange, changes_between, differences_after_restart};
use super::steps::{RunStep, SteppedRun};
use super::value::FollowedValue;
use engine::{CrashedDisk, Disk, World};
use std::collections::{BTreeMap, BTreeSet};
use trace::{
    DiskOp, Event, EventId, EventKind, FaultId, FaultKind, OpOutcome, ProcessId, ProcessKind, ScenarioReport,
    Snapshot, StreamEvent, Time, Value,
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

pub struct StepRecorder<'a> {
    detail: StepDetail<'a>,
    steps: BTreeMap<EventId, RunStep>,
    next_event: EventId,
    /// The receiver of each message.
    receivers: Vec<ProcessId>,
    /// The variables of each process after its last handler.
    variables: BTreeMap<ProcessId, Snapshot>,
    variable_names: BTreeSet<String>,
    /// The faults whose end is worth telling.
    lasting_faults: BTreeSet<FaultId>,
    spent_bytes: usize,
    first_unread: Option<EventId>,
}

impl<'a> StepRecorder<'a> {
    pub fn new(world: &mut World, detail: StepDetail<'a>) -> Self {
        // The world keeps crashed disks only after the first request for them.
        world.take_crashed_disks();
        Self {
            detail,
            steps: BTreeMap::new(),
            next_event: EventId(0),
            receivers: Vec::new(),
            variables: BTreeMap::new(),
            variable_names: BTreeSet::new(),
            lasting_faults: BTreeSet::new(),
            spent_bytes: 0,
            first_unread: None,
        }
    }

    /// Records the events since the last call.
    pub fn catch_up(&mut self, world: &mut World) {
        let events: Vec<Event> = world.recorder().log.iter_from(self.next_event.index()).cloned().collect();
        let crashes = world.take_crashed_disks();
        for event in &events {
            self.record_event(world, event, &crashes);
            self.next_event.0 += 1;
        }
        for CrashedDisk { event, before, after, .. } in crashes {
            // A process that exits by itself does so within the step of its handler.
            let Some(step) = self.steps.get_mut(&event) else { continue };
            for file in unsynced_files(&before) {
                let remains = after.content(&file);
                if remains == before.content(&file) {
                    continue;
                }
                if remains != before.durable(&file) && remains.is_some_and(|bytes| !bytes.is_empty()) {
                    step.torn_files.push(file.clone());
                }
                step.lost_files.push(file);
            }
        }
    }

    fn record_event(&mut self, world: &mut World, event: &Event, crashes: &[CrashedDisk]) {
        let id = self.next_event;
        match &event.kind {
            EventKind::Send { to, .. } => self.receivers.push(*to),
            EventKind::FaultStart { fault, kind } if is_incident(event) && is_lasting(kind) => {
                self.lasting_faults.insert(*fault);
            }
            _ => {}
        }
        let ends_fault =
            matches!(&event.kind, EventKind::FaultEnd { fault } if self.lasting_faults.contains(fault));
        if let Some(process) = self.handling_process(event, world) {
            let crash = crashes.iter().find(|crash| crash.process == process && crash.event > id);
            let step = self.read_handler(world, event, process, crash);
            self.steps.insert(id, step);
        } else if is_output(event, world) {
            let step = event.cause.and_then(|cause| self.steps.get_mut(&cause));
            if let Some(handler) = step.filter(|step| step.process.is_some()) {
                handler.outputs.push(id);
            }
        } else if ends_fault || is_incident(event) {
            self.steps.insert(id, RunStep::new(id, None));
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
        (world.kind(process) != Some(ProcessKind::Client)).then_some(process)
    }

    /// `crash` is set if the process has crashed right after this handler.
    fn read_handler(
        &mut self,
        world: &mut World,
        event: &Event,
        process: ProcessId,
        crash: Option<&CrashedDisk>,
    ) -> RunStep {
        let mut step = RunStep::new(self.next_event, Some(process));
        step.clock = world.wall_clock(process);
        step.lines = match crash {
            Some(crash) => crash.memory.executed_lines.clone(),
            None => take_lines(world, process),
        };
        step.timed_out_request =
            world.inspect(process, |program, _| program.take_timed_out_request()).flatten();
        step.unsynced_files = disk_of(world, process, crash).map_or(Vec::new(), unsynced_files);
        if self.spent_bytes > BUDGET_BYTES {
            self.first_unread.get_or_insert(step.event);
            return step;
        }
        match self.detail {
            StepDetail::Lines => {}
            StepDetail::Changes => {
                let variables = self.read_variables(world, process, crash);
                step.changes =
                    variables.map(|after| self.replace_variables(event, process, after)).unwrap_or_default();
            }
            StepDetail::SightingsOf(value) => {
                let variables = self.read_variables(world, process, crash);
                let disk = disk_of(world, process, crash);
                self.spent_bytes += disk.map_or(0, used_bytes);
                step.sightings = value.sightings_on_node(variables.as_ref(), disk);
            }
        }
        step
    }

    fn read_variables(
        &mut self,
        world: &mut World,
        process: ProcessId,
        crash: Option<&CrashedDisk>,
    ) -> Option<Snapshot> {
        let variables =
            crash.map_or_else(|| world.variables(process), |crash| crash.memory.variables.clone());
        // A module has no variables, but it may have a view.
        let variables =
            variables.filter(|variables| variables.root().fields().next().is_some()).or_else(|| {
                let view = crash.map_or_else(|| world.view(process), |crash| crash.memory.view.clone());
                if let Value::Map(fields) = view? { Some(Snapshot::of_variables(&fields)) } else { None }
            });
        // A view may have run lines of the program.
        take_lines(world, process);
        let bytes = variables.as_ref().map_or(0, |variables| variables.root().byte_count());
        self.spent_bytes += READ_BYTES_MIN.max(bytes);
        variables
    }

    /// Returns how the variables have changed.
    fn replace_variables(
        &mut self,
        event: &Event,
        process: ProcessId,
        after: Snapshot,
    ) -> Vec<VariableChange> {
        let changes = match (self.variables.get(&process), &event.kind) {
            (None, _) => Vec::new(),
            (Some(before), EventKind::Start { .. }) => differences_after_restart(before.root(), after.root()),
            (Some(before), _) => changes_between(before.root(), after.root()),
        };
        self.variable_names.extend(attributes(after.root()).into_iter().map(|(name, _)| name));
        self.variable_names.extend(changes.iter().map(|change| change.variable.clone()));
        self.variables.insert(process, after);
        changes
    }

    /// The times come from the report, because a run of moves has no common clock while it runs.
    pub fn finish(self, report: ScenarioReport) -> SteppedRun {
        let at = |event| report.trace.time_of(event).expect("the report has every recorded event");
        SteppedRun {
            steps: self.steps.into_values().map(|step| RunStep { at: at(step.event), ..step }).collect(),
            variable_names: self.variable_names,
            changes_until: self.first_unread.map_or(Time(u64::MAX), at),
            report,
        }
    }
}

/// A process that isn't running has no lines.
fn take_lines(world: &mut World, process: ProcessId) -> Vec<u32> {
    world.inspect(process, |program, context| program.take_executed_lines(context)).unwrap_or_default()
}

fn disk_of<'a>(world: &'a World, process: ProcessId, crash: Option<&'a CrashedDisk>) -> Option<&'a Disk> {
    crash.map(|crash| &crash.before).or_else(|| world.disk(process))
}

fn unsynced_files(disk: &Disk) -> Vec<String> {
    disk.list().filter(|file| disk.content(file) != disk.durable(file)).map(str::to_owned).collect()
}

fn used_bytes(disk: &Disk) -> usize {
    disk.list().filter_map(|file| disk.content(file)).map(<[u8]>::len).sum()
}

/// The jump of a clock and damage to a disk have no end that is worth telling.
const fn is_lasting(fault: &FaultKind) -> bool {
    !matches!(fault, FaultKind::ClockJump { .. } | FaultKind::ClockSmear { .. } | FaultKind::Disk { .. })
}

fn is_output(event: &Event, world: &World) -> bool {
    match event.kind {
        EventKind::Send { from, .. } => world.kind(from) != Some(ProcessKind::Client),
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
                || matches!(kind, FaultKind::Cut { .. } | FaultKind::Outage(_))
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
