//! The state that the simulator keeps for each process, and how processes join and leave a run.

use super::Process;
use super::clock::Clock;
use super::cores::Cores;
use crate::disk::drive::Drive;
use crate::disk::{Disk, DiskRules};
use crate::faults::byzantine::ByzantineState;
use crate::faults::hardware::HardwareFault;
use crate::run::queue::EventHandle;
use crate::run::scheduled::ScheduledEvent;
use crate::world::World;
use std::collections::{BTreeMap, VecDeque};
use trace::{EventKind, FaultId, ProcessId, ProcessInfo, ProcessKind, Time};

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ProcessState {
    /// The start is scheduled. Until then, nothing is delivered to the process.
    Starting,
    Running,
    /// Inputs wait in the inbox until the process resumes.
    Paused,
    /// The process crashed or exited, and can be restarted.
    Dead,
    /// The process left the cluster permanently.
    Removed,
}

pub(crate) struct ProcessEntry {
    pub kind: ProcessKind,
    pub program: Option<Box<dyn Process>>,
    /// The program for the next incarnation.
    pub next_program: Option<Box<dyn Process>>,
    pub state: ProcessState,
    /// This grows with every restart, so no event belongs to a later one.
    pub incarnation: u32,
    /// The reading of the monotonic clock when this incarnation started.
    pub started_at: Time,
    /// Exactly these timers of the process are in the queue. A crash cancels them.
    pub timers: BTreeMap<u64, EventHandle>,
    /// The events that arrived while the process was paused or blocked, oldest first. A crash empties it.
    pub inbox: VecDeque<ScheduledEvent>,
    /// Whether this incarnation has a `PollInbox` event in the queue. A running process has one as long as its
    /// inbox isn't empty.
    pub poll_scheduled: bool,
    pub pauses_at_start: bool,
    /// Whether a trigger paused the process before the first operation in its inbox. Triggers must not count
    /// that operation again.
    pub is_at_pause_point: bool,
    /// Whether the last crash left the peers without a connection reset.
    pub crashed_silently: bool,
    /// The time at which the pending disk operations finish, or zero. The deferred effects reset it, so that
    /// other events at the same instant can't overtake them.
    pub blocked_until: Time,
    pub clock: Clock,
    pub cores: Cores,
    pub drive: Drive,
    /// The capacity to restore when a disk-full fault ends.
    pub saved_capacity: Option<usize>,
    /// The time at which all pending syncs have finished.
    pub disk_free_at: Time,
    /// The active crash or pause fault. A paused process has one, and a running or starting one doesn't.
    pub fault: Option<FaultId>,
    pub hardware_faults: BTreeMap<HardwareFault, FaultId>,
    pub byzantine: Option<ByzantineState>,
    /// This counts across all Byzantine faults of the process, so that draw keys never repeat.
    pub byzantine_sends: u64,
    pub choices: u64,
    pub crashes: u64,
}

impl ProcessEntry {
    fn new(kind: ProcessKind, program: Option<Box<dyn Process>>, now: Time, disk_rules: DiskRules) -> Self {
        let starts = program.is_some();
        Self {
            kind,
            program,
            next_program: None,
            state: if starts { ProcessState::Starting } else { ProcessState::Running },
            incarnation: u32::from(starts),
            started_at: now,
            timers: BTreeMap::new(),
            inbox: VecDeque::new(),
            poll_scheduled: false,
            pauses_at_start: false,
            is_at_pause_point: false,
            crashed_silently: false,
            blocked_until: Time::ZERO,
            clock: Clock::new(),
            cores: Cores::new(1),
            drive: Drive::new(Disk::new(disk_rules)),
            saved_capacity: None,
            disk_free_at: Time::ZERO,
            fault: None,
            hardware_faults: BTreeMap::new(),
            byzantine: None,
            byzantine_sends: 0,
            choices: 0,
            crashes: 0,
        }
    }

    pub fn fork(&self) -> Option<Self> {
        let fork = |program: &Option<Box<dyn Process>>| match program {
            Some(program) => program.fork().map(Some),
            None => Some(None),
        };
        Some(Self {
            program: fork(&self.program)?,
            next_program: fork(&self.next_program)?,
            timers: self.timers.clone(),
            inbox: self.inbox.clone(),
            cores: self.cores.clone(),
            drive: self.drive.clone(),
            hardware_faults: self.hardware_faults.clone(),
            byzantine: self.byzantine.clone(),
            ..*self
        })
    }

    pub const fn is_alive(&self) -> bool {
        matches!(self.state, ProcessState::Running | ProcessState::Paused)
    }

    /// Returns whether this incarnation is still alive. Events for any other one are stale.
    pub const fn is_current(&self, incarnation: u32) -> bool {
        assert!(incarnation <= self.incarnation, "incarnations only grow");
        self.incarnation == incarnation && self.is_alive()
    }

    /// Notes the fault that stands for a crash or a pause.
    pub const fn set_fault(&mut self, fault: FaultId) {
        assert!(self.fault.is_none(), "a crash or pause ends before the next one");
        self.fault = Some(fault);
    }

    /// Returns whether the process is paused or blocked on its disk.
    pub fn is_suspended(&self) -> bool {
        self.state == ProcessState::Paused || self.blocked_until > Time::ZERO
    }
}

impl World {
    /// Adds a process and schedules its start. The inputs of a process without a program go to the director.
    /// Returns `None` if the name is taken or the process limit is reached.
    pub fn join(
        &mut self,
        name: &str,
        kind: ProcessKind,
        program: Option<Box<dyn Process>>,
    ) -> Option<ProcessId> {
        if self.processes.len() >= self.limits.processes_max {
            return None;
        }
        let id = self.directory.add(name)?;
        assert!(id.index() == self.processes.len(), "the directory lists every process");
        self.chooser.on_join(name);
        self.recorder.add_process(ProcessInfo { name: name.to_owned(), kind });
        if kind == ProcessKind::Node {
            self.directory.nodes.push(id);
        }
        let starts = program.is_some();
        self.processes.push(ProcessEntry::new(kind, program, self.now, self.disk_rules));
        self.network.grow(self.processes.len());
        if starts {
            self.queue.push(self.now, ScheduledEvent::Start { process: id, incarnation: 1 });
        }
        Some(id)
    }

    /// Stops a process permanently and frees its name.
    pub fn leave(&mut self, process: ProcessId) {
        if self.processes[process.index()].state == ProcessState::Removed {
            return;
        }
        self.end_incarnation(process, false);
        if let Some(fault) = self.processes[process.index()].fault.take() {
            self.end_fault(fault);
        }
        self.recorder.record(self.now, || EventKind::Leave { process });
        self.processes[process.index()].state = ProcessState::Removed;
        self.directory.remove(process);
    }

    /// Sets the program for the next incarnation, as in an upgrade. The disk is preserved.
    pub fn install(&mut self, process: ProcessId, program: Box<dyn Process>) {
        self.processes[process.index()].next_program = Some(program);
    }

    /// By default, all nodes are neighbours.
    pub fn set_neighbours(&mut self, process: ProcessId, neighbours: Vec<ProcessId>) {
        self.directory.neighbours.insert(process, neighbours);
    }
}
