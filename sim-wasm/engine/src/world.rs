//! The world: everything there is in a run, and who is in it. It moves only through
//! [`crate::Engine`]; here nothing waits and nothing happens by itself. What a director may do to it is
//! in `faults`, what goes over its wires in `wire`, what happens when a time has come in `run`.

use crate::byzantine::ByzantineState;
use crate::chooser::{Chooser, Draw, DrawKind};
use crate::clock::Clock;
use crate::cores::Cores;
use crate::disk::{Disk, DiskRules};
use crate::drive::Drive;
use crate::limits::Limits;
use crate::network::Network;
use crate::process::{Context, Directory, Effect, Input, Process};
use crate::queue::{EventHandle, EventQueue};
use crate::record::{Recorder, RunRecord};
use crate::scheduled::ScheduledEvent;
use crate::segments::ConnectionKey;
use crate::signer::Signer;
use crate::stream::Streams;
use crate::triggers::ArmedTrigger;
use crate::views::ViewRecorder;
use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;
use trace::{
    ConnectionId, Diagnostic, EventId, EventKind, FaultId, OpId, OpOutcome, Payload, Phase, ProcessId,
    ProcessInfo, ProcessKind, Severity, Time, Variable,
};

/// Whether a process runs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ProcessState {
    /// It will, as soon as time goes on; until then nothing reaches it.
    Starting,
    /// It does.
    Running,
    /// It stands still; what arrives waits.
    Paused,
    /// It was killed, or ended by itself.
    Dead,
    /// It left the cluster for good.
    Removed,
}

/// One process.
pub(crate) struct ProcessEntry {
    pub kind: ProcessKind,
    pub program: Option<Box<dyn Process>>,
    /// What it runs from its next life on.
    pub next_program: Option<Box<dyn Process>>,
    pub state: ProcessState,
    pub incarnation: u32,
    /// What its monotonic clock showed when its life began.
    pub started_at: Time,
    pub timers: BTreeMap<u64, EventHandle>,
    /// What reached it while it could not handle it, in order.
    pub inbox: VecDeque<ScheduledEvent>,
    /// Whether it is planned that it looks at that.
    pub poll_scheduled: bool,
    /// Whether it is to stand still as soon as it has begun.
    pub pauses_at_start: bool,
    /// Whether it died without a word to its connections.
    pub crashed_silently: bool,
    /// Until when its own disk keeps it from handling anything; zero when it does not. Ended by the effects
    /// of the step that waits, not by the time: others may come at the same instant.
    pub blocked_until: Time,
    pub clock: Clock,
    pub cores: Cores,
    pub drive: Drive,
    /// How much its disk holds, while a fault says it is full.
    pub saved_capacity: Option<usize>,
    /// When its disk has done the syncs that it was asked for.
    pub disk_free_at: Time,
    /// The fault that keeps it from running.
    pub fault: Option<FaultId>,
    /// Faults of its clock, cores and disk that act until somebody ends them.
    pub hardware_faults: BTreeMap<String, FaultId>,
    pub byzantine: Option<ByzantineState>,
    /// Messages that it sent as a liar, whichever fault made it one.
    pub byzantine_sends: u64,
    pub choices: u64,
    pub crashes: u64,
}

impl ProcessEntry {
    /// Whether it has begun and not been killed.
    pub const fn is_alive(&self) -> bool {
        matches!(self.state, ProcessState::Running | ProcessState::Paused)
    }

    /// Whether what reaches it must wait.
    pub fn is_suspended(&self) -> bool {
        self.state == ProcessState::Paused || self.blocked_until > Time::ZERO
    }
}

/// Everything there is in a run.
pub struct World {
    pub(crate) now: Time,
    pub(crate) queue: EventQueue<ScheduledEvent>,
    pub(crate) processes: Vec<ProcessEntry>,
    pub(crate) network: Network,
    pub(crate) streams: Streams,
    /// When the last piece of a connection arrives, by connection and sending side.
    pub(crate) last_segment_arrivals: BTreeMap<(ConnectionId, bool), Time>,
    /// How many connections were asked for over each directed link ...
    pub(crate) connection_counts: BTreeMap<(ProcessId, ProcessId), u64>,
    /// ... and which of them a connection is: the key of every draw about it.
    pub(crate) connection_keys: BTreeMap<ConnectionId, ConnectionKey>,
    pub(crate) directory: Directory,
    pub(crate) recorder: Recorder,
    pub(crate) limits: Limits,
    pub(crate) disk_rules: DiskRules,
    pub(crate) aborted: bool,
    pub(crate) effects: Vec<Effect>,
    pub(crate) line_count: u32,
    /// Bytes of the large messages sent so far.
    pub(crate) retained_bytes: usize,
    pub(crate) triggers: Vec<ArmedTrigger>,
    pub(crate) views: ViewRecorder,
    /// Cues that are due before time goes on.
    pub(crate) due_wakeups: VecDeque<u64>,
    pub(crate) chooser: Box<dyn Chooser>,
    pub(crate) phase: Phase,
    pub(crate) fault_count: u32,
    pub(crate) message_count: u32,
    pub(crate) partition_count: u64,
    signer: Signer,
    epoch: Time,
    operation_count: u32,
    director_draws: u64,
}

impl World {
    /// An empty world in which `chooser` makes every choice.
    #[must_use]
    pub fn new(mut chooser: Box<dyn Chooser>, limits: Limits) -> Self {
        let key = chooser.choose(Draw { kind: DrawKind::SigningKey, subject: 0, sequence: 0 }, u64::MAX);
        Self {
            now: Time::ZERO,
            queue: EventQueue::default(),
            processes: Vec::new(),
            network: Network::default(),
            streams: Streams::default(),
            last_segment_arrivals: BTreeMap::new(),
            connection_counts: BTreeMap::new(),
            connection_keys: BTreeMap::new(),
            directory: Directory::default(),
            recorder: Recorder::new(),
            limits,
            disk_rules: DiskRules { capacity: limits.disk_bytes_max, ..DiskRules::default() },
            aborted: false,
            effects: Vec::new(),
            line_count: 0,
            retained_bytes: 0,
            triggers: Vec::new(),
            views: ViewRecorder::default(),
            due_wakeups: VecDeque::new(),
            chooser,
            phase: Phase::Run,
            fault_count: 0,
            message_count: 0,
            partition_count: 0,
            signer: Signer::new(key),
            // 2024-01-01 00:00 UTC: a date that a learner recognises as one.
            epoch: Time(1_704_067_200_000_000),
            operation_count: 0,
            director_draws: 0,
        }
    }

    /// A second world in the same state, whatever happens to either; `None` when a program cannot be
    /// copied. What has been written down is shared.
    #[must_use]
    pub fn fork(&self) -> Option<Self> {
        Some(Self {
            processes: self.processes.iter().map(ProcessEntry::fork).collect::<Option<_>>()?,
            queue: self.queue.clone(),
            network: self.network.clone(),
            streams: self.streams.clone(),
            last_segment_arrivals: self.last_segment_arrivals.clone(),
            connection_counts: self.connection_counts.clone(),
            connection_keys: self.connection_keys.clone(),
            directory: self.directory.clone(),
            recorder: self.recorder.clone(),
            effects: Vec::new(),
            triggers: self.triggers.clone(),
            views: self.views.clone(),
            due_wakeups: self.due_wakeups.clone(),
            chooser: self.chooser.fork(),
            ..*self
        })
    }

    // ---- reading -------------------------------------------------------------------------------

    /// Simulated time since the run began.
    #[must_use]
    pub const fn now(&self) -> Time {
        self.now
    }

    /// The date at which the run began, as true wall clocks tell it.
    #[must_use]
    pub const fn epoch(&self) -> Time {
        self.epoch
    }

    /// Sets the date at which the run began: microseconds since 1970.
    pub const fn set_epoch(&mut self, epoch: Time) {
        self.epoch = epoch;
    }

    /// The limits of the run.
    #[must_use]
    pub const fn limits(&self) -> &Limits {
        &self.limits
    }

    /// Who is there.
    #[must_use]
    pub const fn directory(&self) -> &Directory {
        &self.directory
    }

    /// What was written down so far.
    #[must_use]
    pub const fn recorder(&self) -> &Recorder {
        &self.recorder
    }

    /// Turns the keeping of events off (for benches and searches) or on.
    pub const fn keep_events(&mut self, keep: bool) {
        self.recorder.keeps_events = keep;
    }

    /// Ends the world and hands its notes over.
    #[must_use]
    pub fn into_record(self) -> RunRecord {
        self.recorder.into()
    }

    /// Whether a process runs; `None` when there is no such process.
    #[must_use]
    pub fn state(&self, process: ProcessId) -> Option<ProcessState> {
        self.processes.get(process.index()).map(|entry| entry.state)
    }

    /// What a process is; `None` when there is no such process.
    #[must_use]
    pub fn kind(&self, process: ProcessId) -> Option<ProcessKind> {
        self.processes.get(process.index()).map(|entry| entry.kind)
    }

    /// A process's disk; `None` when there is no such process.
    #[must_use]
    pub fn disk(&self, process: ProcessId) -> Option<&Disk> {
        self.processes.get(process.index()).map(|entry| entry.drive.disk())
    }

    /// The connections of the run.
    #[must_use]
    pub const fn streams(&self) -> &Streams {
        &self.streams
    }

    /// What the wall clock of a process shows, in microseconds since 1970.
    #[must_use]
    pub fn wall_clock(&self, process: ProcessId) -> Option<Time> {
        self.processes.get(process.index()).map(|entry| entry.clock.wall(self.now, self.epoch))
    }

    /// The variables of a process that is not dead.
    pub fn variables(&mut self, process: ProcessId) -> Vec<Variable> {
        self.inspect(process, |program, context| program.variables(context)).unwrap_or_default()
    }

    /// The view of a process that is not dead.
    pub fn view(&mut self, process: ProcessId) -> Option<trace::Value> {
        self.inspect(process, |program, context| program.view(context)).flatten()
    }

    /// Looks into a process. Whatever it wants to happen meanwhile does not, complaints apart.
    pub(crate) fn inspect<T>(
        &mut self,
        process: ProcessId,
        call: impl FnOnce(&mut dyn Process, &mut Context<'_>) -> T,
    ) -> Option<T> {
        self.processes.get(process.index()).filter(|entry| entry.is_alive())?;
        let mut effects = Vec::new();
        let result = self.with_program(process, 0, &mut effects, call)?;
        // A look costs the process nothing.
        self.processes[process.index()].drive.take_cost();
        for effect in effects {
            if let Effect::ProgramError(mut diagnostic) = effect {
                diagnostic.process = Some(process);
                self.diagnose(*diagnostic);
            }
        }
        Some(result)
    }

    /// Calls a process's program in its surroundings; `None` when it has no program.
    pub(crate) fn with_program<T>(
        &mut self,
        process: ProcessId,
        seed: u64,
        effects: &mut Vec<Effect>,
        call: impl FnOnce(&mut dyn Process, &mut Context<'_>) -> T,
    ) -> Option<T> {
        let entry = &mut self.processes[process.index()];
        let program = entry.program.as_mut()?;
        let mut context = Context {
            me: process,
            incarnation: entry.incarnation,
            now: entry.clock.monotonic(self.now).since(entry.started_at),
            clock: entry.clock.wall(self.now, self.epoch),
            uncertainty: entry.clock.uncertainty,
            seed,
            directory: &self.directory,
            disk: &mut entry.drive,
            streams: &mut self.streams,
            signer: self.signer,
            effects,
            chooser: &mut *self.chooser,
            choices: &mut entry.choices,
        };
        Some(call(&mut **program, &mut context))
    }

    /// Lets a process handle an input; what it wants is put into `effects`.
    pub(crate) fn call_handler(&mut self, process: ProcessId, input: Input<'_>, effects: &mut Vec<Effect>) {
        let seed = if matches!(input, Input::Start) { self.process_seed(process) } else { 0 };
        self.with_program(process, seed, effects, |program, context| program.handle(input, context));
    }

    // ---- who is there --------------------------------------------------------------------------

    /// Adds a process. A node or service starts as soon as time goes on; a client only listens.
    /// `None` when the name is taken or the run is full.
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
        self.recorder.add_process(ProcessInfo { name: name.to_owned(), kind });
        if kind == ProcessKind::Node {
            self.directory.nodes.push(id);
        }
        let starts = program.is_some();
        self.processes.push(ProcessEntry {
            kind,
            program,
            next_program: None,
            state: if starts { ProcessState::Starting } else { ProcessState::Running },
            incarnation: u32::from(starts),
            started_at: self.now,
            timers: BTreeMap::new(),
            inbox: VecDeque::new(),
            poll_scheduled: false,
            pauses_at_start: false,
            crashed_silently: false,
            blocked_until: Time::ZERO,
            clock: Clock::new(),
            cores: Cores::new(1),
            drive: Drive::new(Disk::new(self.disk_rules)),
            saved_capacity: None,
            disk_free_at: Time::ZERO,
            fault: None,
            hardware_faults: BTreeMap::new(),
            byzantine: None,
            byzantine_sends: 0,
            choices: 0,
            crashes: 0,
        });
        self.network.grow(self.processes.len());
        if starts {
            self.queue.push(self.now, ScheduledEvent::Start { process: id, incarnation: 1 });
        }
        Some(id)
    }

    /// Takes a process out for good: it is dead, and its name is free for another.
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

    /// Gives a process another program for its next life: another release on the disk it had.
    pub fn install(&mut self, process: ProcessId, program: Box<dyn Process>) {
        self.processes[process.index()].next_program = Some(program);
    }

    /// Says who is next to whom; without it everybody is everybody's neighbour.
    pub fn set_neighbours(&mut self, process: ProcessId, neighbours: Vec<ProcessId>) {
        self.directory.neighbours.insert(process, neighbours);
    }

    // ---- operations ----------------------------------------------------------------------------

    /// Notes that a client begins an operation.
    pub fn invoke(&mut self, client: ProcessId, node: ProcessId, body: Arc<Payload>) -> (OpId, EventId) {
        let op = OpId(self.operation_count);
        self.operation_count += 1;
        self.recorder.statistics.operations += 1;
        (op, self.recorder.record(self.now, || EventKind::Invoke { op, client, node, body }))
    }

    /// Notes that an operation ended for its client.
    pub fn complete(&mut self, op: OpId, outcome: OpOutcome) -> EventId {
        if matches!(outcome, OpOutcome::Ok(_)) {
            self.recorder.statistics.succeeded += 1;
        }
        self.recorder.record(self.now, || EventKind::Return { op, outcome })
    }

    // ---- time and choice -----------------------------------------------------------------------

    /// Asks for a [`crate::Wakeup::Time`] after a while.
    pub fn schedule_wakeup(&mut self, after: Time, token: u64) {
        self.queue.push(self.now + after, ScheduledEvent::Wakeup { token });
    }

    /// One of `options` equally likely numbers, `0..options`, under a key of the caller's.
    pub fn draw(&mut self, draw: Draw, options: u64) -> u64 {
        self.chooser.choose(draw, options.max(1))
    }

    /// A choice of the director's own.
    pub fn choose(&mut self, options: u64) -> u64 {
        self.director_draws += 1;
        let draw = Draw { kind: DrawKind::Director, subject: 0, sequence: self.director_draws };
        self.draw(draw, options)
    }

    /// Where the random numbers of the present life of a process start.
    fn process_seed(&mut self, process: ProcessId) -> u64 {
        let incarnation = self.processes[process.index()].incarnation;
        let draw = Draw {
            kind: DrawKind::ProcessSeed,
            subject: u64::from(process.0),
            sequence: u64::from(incarnation),
        };
        self.draw(draw, u64::MAX)
    }

    // ---- notes ---------------------------------------------------------------------------------

    /// Enters another phase.
    pub fn set_phase(&mut self, phase: Phase) {
        if self.phase != phase {
            self.phase = phase;
            self.recorder.record(self.now, || EventKind::Phase(phase));
        }
    }

    /// Marks the moment at which a check was first seen not to hold.
    pub fn record_violation(&mut self, check: &str, reason: &str) -> EventId {
        self.recorder
            .record(self.now, || EventKind::Violation { check: check.to_owned(), reason: reason.to_owned() })
    }

    /// Takes back what was told of the end of a run, for a director that knows its cause.
    pub fn clear_fatal_diagnostics(&mut self) {
        self.recorder.diagnostics.retain(|diagnostic| diagnostic.severity != Severity::Fatal);
    }

    /// Notes a diagnostic that belongs to no process.
    pub fn diagnose(&mut self, diagnostic: Diagnostic) {
        let limits = self.limits;
        self.recorder.diagnose(diagnostic, &limits);
    }
}

impl ProcessEntry {
    fn fork(&self) -> Option<Self> {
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
}

impl std::fmt::Debug for World {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(
            f,
            "World at {} with {} processes, {} planned",
            self.now,
            self.processes.len(),
            self.queue.len()
        )
    }
}
