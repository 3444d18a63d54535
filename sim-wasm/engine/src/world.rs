//! The complete state of a run. It advances only through [`crate::Engine`] or [`crate::ManualRun`]. Other modules
//! add methods to [`World`]: `run` handles due events, `process` applies effects, `network` sends and delivers, and
//! `faults` injects faults.

use crate::disk::crashed_disks::CrashedDisk;
use crate::disk::{Disk, DiskRules};
use crate::faults::triggers::ArmedTrigger;
use crate::network::Network;
use crate::network::segments::{ConnectionKey, DataArrival};
use crate::process::observers::StepObserver;
use crate::process::signer::Signer;
use crate::process::table::{ProcessEntry, ProcessState};
use crate::process::views::ViewRecorder;
use crate::process::{Context, Directory, Effect, Input, Process};
use crate::random::chooser::{Chooser, Draw, DrawKind};
use crate::random::parts::PartLog;
use crate::run::limits::Limits;
use crate::run::queue::EventQueue;
use crate::run::record::{Recorder, RunRecord};
use crate::run::scheduled::ScheduledEvent;
use crate::stream::Streams;
use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;
use trace::{
    ConnectionId, Diagnostic, EventId, EventKind, OpId, OpOutcome, Payload, Phase, ProcessId, ProcessKind,
    RunPart, Severity, Snapshot, Time,
};

/// The state of a simulation.
pub struct World {
    /// This never goes back, except that a [`crate::ManualRun`] sets it to the clock of the process that acts.
    pub(crate) now: Time,
    /// Under an [`crate::Engine`], no event in it is due before `now`.
    pub(crate) queue: EventQueue<ScheduledEvent>,
    /// A process's ID is its index here and in the directory.
    pub(crate) processes: Vec<ProcessEntry>,
    pub(crate) network: Network,
    pub(crate) streams: Streams,
    /// The latest scheduled arrival, by connection and sending side.
    pub(crate) last_segment_arrivals: BTreeMap<(ConnectionId, bool), Time>,
    /// The number of connections initiated over each directed link.
    pub(crate) connection_counts: BTreeMap<(ProcessId, ProcessId), u64>,
    /// A connection has a key from the moment at which its SYN is sent.
    pub(crate) connection_keys: BTreeMap<ConnectionId, ConnectionKey>,
    pub(crate) data_arrivals: Vec<DataArrival>,
    pub(crate) directory: Directory,
    pub(crate) recorder: Recorder,
    pub(crate) limits: Limits,
    pub(crate) disk_rules: DiskRules,
    pub(crate) aborted: bool,
    /// All handler calls reuse this buffer, to avoid an allocation per call. It is empty between them.
    pub(crate) effects: Vec<Effect>,
    pub(crate) line_count: u32,
    /// The message bytes that count towards [`Limits::retained_bytes_max`].
    pub(crate) retained_bytes: usize,
    pub(crate) triggers: Vec<ArmedTrigger>,
    pub(crate) views: ViewRecorder,
    pub(crate) observers: Vec<Box<dyn StepObserver>>,
    pub(crate) crashed_disks: Option<Vec<CrashedDisk>>,
    /// The tokens of fired triggers, which the director handles before time advances.
    pub(crate) due_wakeups: VecDeque<u64>,
    pub(crate) chooser: Box<dyn Chooser>,
    pub(crate) phase: Phase,
    /// Whether each fault is still active, by ID. A fault ends at most once.
    pub(crate) is_fault_active: Vec<bool>,
    pub(crate) message_count: u32,
    /// The extra copies of messages. Every message and every extra copy is in flight, delivered or dropped.
    pub(crate) duplicate_count: u64,
    pub(crate) partition_count: u64,
    signer: Signer,
    epoch: Time,
    operation_count: u32,
    director_draws: u64,
}

pub struct StartedOperation {
    pub op: OpId,
    pub event: EventId,
}

impl World {
    #[must_use]
    pub fn new(mut chooser: Box<dyn Chooser>, limits: Limits) -> Self {
        let key =
            chooser.choose_checked(Draw { kind: DrawKind::SigningKey, subject: 0, sequence: 0 }, u64::MAX);
        Self {
            now: Time::ZERO,
            queue: EventQueue::default(),
            processes: Vec::new(),
            network: Network::default(),
            streams: Streams::default(),
            last_segment_arrivals: BTreeMap::new(),
            connection_counts: BTreeMap::new(),
            connection_keys: BTreeMap::new(),
            data_arrivals: Vec::new(),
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
            observers: Vec::new(),
            crashed_disks: None,
            due_wakeups: VecDeque::new(),
            chooser,
            phase: Phase::Run,
            is_fault_active: Vec::new(),
            message_count: 0,
            duplicate_count: 0,
            partition_count: 0,
            signer: Signer::new(key),
            // This is 2024-01-01 00:00 UTC, so that timestamps look realistic.
            epoch: Time(1_704_067_200_000_000),
            operation_count: 0,
            director_draws: 0,
        }
    }

    /// Returns an independent copy, or `None` if a program can't be copied. Both worlds share the events
    /// recorded so far.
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
            data_arrivals: self.data_arrivals.clone(),
            directory: self.directory.clone(),
            recorder: self.recorder.clone(),
            effects: Vec::new(),
            triggers: self.triggers.clone(),
            views: self.views.clone(),
            observers: self.observers.iter().map(|observer| observer.fork()).collect::<Option<_>>()?,
            crashed_disks: self.crashed_disks.clone(),
            due_wakeups: self.due_wakeups.clone(),
            chooser: self.chooser.fork(),
            is_fault_active: self.is_fault_active.clone(),
            ..*self
        })
    }

    // ---- queries -------------------------------------------------------------------------------

    /// Returns the simulated time since the start of the run.
    #[must_use]
    pub const fn now(&self) -> Time {
        self.now
    }

    /// Returns the true wall-clock time at the start of the run, in microseconds since 1970.
    #[must_use]
    pub const fn epoch(&self) -> Time {
        self.epoch
    }

    pub const fn set_epoch(&mut self, epoch: Time) {
        self.epoch = epoch;
    }

    #[must_use]
    pub const fn limits(&self) -> &Limits {
        &self.limits
    }

    #[must_use]
    pub const fn directory(&self) -> &Directory {
        &self.directory
    }

    #[must_use]
    pub const fn recorder(&self) -> &Recorder {
        &self.recorder
    }

    /// Sets whether events are stored. Benchmarks and searches turn this off.
    pub const fn keep_events(&mut self, keep: bool) {
        self.recorder.keeps_events = keep;
    }

    #[must_use]
    pub fn into_record(self) -> RunRecord {
        self.recorder.into()
    }

    #[must_use]
    pub fn state(&self, process: ProcessId) -> Option<ProcessState> {
        self.processes.get(process.index()).map(|entry| entry.state)
    }

    #[must_use]
    pub fn kind(&self, process: ProcessId) -> Option<ProcessKind> {
        self.processes.get(process.index()).map(|entry| entry.kind)
    }

    #[must_use]
    pub fn disk(&self, process: ProcessId) -> Option<&Disk> {
        self.processes.get(process.index()).map(|entry| entry.drive.disk())
    }

    #[must_use]
    pub const fn streams(&self) -> &Streams {
        &self.streams
    }

    /// Reads the wall clock of a process, in microseconds since 1970.
    #[must_use]
    pub fn wall_clock(&self, process: ProcessId) -> Option<Time> {
        self.processes.get(process.index()).map(|entry| entry.clock.wall(self.now, self.epoch))
    }

    /// Returns `None` unless the process is alive and has variables.
    pub fn variables(&mut self, process: ProcessId) -> Option<Snapshot> {
        self.inspect(process, |program, context| program.variables(context))?
    }

    /// Returns `None` unless the process is alive and has a view.
    pub fn view(&mut self, process: ProcessId) -> Option<trace::Value> {
        self.inspect(process, |program, context| program.view(context)).flatten()
    }

    /// Calls into a live process and discards all resulting effects except errors.
    pub fn inspect<T>(
        &mut self,
        process: ProcessId,
        call: impl FnOnce(&mut dyn Process, &mut Context<'_>) -> T,
    ) -> Option<T> {
        self.processes.get(process.index()).filter(|entry| entry.is_alive())?;
        let mut effects = Vec::new();
        let result = self.with_program(process, 0, &mut effects, call)?;
        // Inspection takes no simulated time.
        self.processes[process.index()].drive.take_cost();
        for effect in effects {
            if let Effect::ProgramError(mut diagnostic) = effect {
                diagnostic.process = Some(process);
                self.diagnose(*diagnostic);
            }
        }
        Some(result)
    }

    /// Calls the program of a process with its context. Returns `None` if it has no program.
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
            event: self.recorder.cause,
            incarnation: entry.incarnation,
            now: entry.clock.monotonic(self.now).since(entry.started_at),
            clock: entry.clock.wall(self.now, self.epoch),
            uncertainty: entry.clock.uncertainty,
            seed,
            directory: &self.directory,
            limits: &self.limits,
            disk: &mut entry.drive,
            streams: &mut self.streams,
            signer: self.signer,
            effects,
            chooser: &mut *self.chooser,
            choices: &mut entry.choices,
        };
        Some(call(&mut **program, &mut context))
    }

    /// Runs a handler and collects its effects without applying them.
    #[inline(always)]
    pub(crate) fn call_handler(&mut self, process: ProcessId, input: Input<'_>, effects: &mut Vec<Effect>) {
        let seed = if matches!(input, Input::Start) { self.process_seed(process) } else { 0 };
        self.with_program(process, seed, effects, |program, context| program.handle(input, context));
    }

    // ---- operations ----------------------------------------------------------------------------

    /// Records the start of a client operation.
    pub fn invoke(&mut self, client: ProcessId, node: ProcessId, body: Arc<Payload>) -> StartedOperation {
        let op = OpId(self.operation_count);
        self.operation_count += 1;
        self.recorder.statistics.operations += 1;
        StartedOperation {
            op,
            event: self.recorder.record(self.now, || EventKind::Invoke { op, client, node, body }),
        }
    }

    /// Records the end of a client operation, which must come from [`Self::invoke`].
    pub fn complete(&mut self, op: OpId, outcome: OpOutcome) -> EventId {
        assert!(op.0 < self.operation_count, "an operation ends after it starts");
        if matches!(outcome, OpOutcome::Ok(_)) {
            self.recorder.statistics.succeeded += 1;
        }
        self.recorder.record(self.now, || EventKind::Return { op, outcome })
    }

    // ---- time and choice -----------------------------------------------------------------------

    /// Schedules a [`crate::DirectorInput::Time`] with this token.
    pub fn schedule_wakeup(&mut self, after: Time, token: u64) {
        self.queue.push(self.now + after, ScheduledEvent::Wakeup { token });
    }

    /// Returns a uniform number in `0..options` for the caller's own key.
    pub fn draw(&mut self, draw: Draw, options: u64) -> u64 {
        self.chooser.choose_checked(draw, options)
    }

    /// Returns a uniform number in `0..options` from the director's sequence of draws.
    pub fn choose(&mut self, options: u64) -> u64 {
        self.director_draws += 1;
        let draw = Draw { kind: DrawKind::Director, subject: 0, sequence: self.director_draws };
        self.draw(draw, options)
    }

    /// Returns whether a part of the scenario takes place. Only a [`crate::PartChooser`] leaves any out.
    pub fn includes(&mut self, part: RunPart) -> bool {
        self.chooser.includes(part, EventId(self.recorder.statistics.events as u32))
    }

    #[must_use]
    pub fn part_log(&self) -> Option<&PartLog> {
        self.chooser.part_log()
    }

    /// Draws the seed for the current incarnation of a process.
    fn process_seed(&mut self, process: ProcessId) -> u64 {
        let incarnation = self.processes[process.index()].incarnation;
        let draw = Draw {
            kind: DrawKind::ProcessSeed,
            subject: u64::from(process.0),
            sequence: u64::from(incarnation),
        };
        self.draw(draw, u64::MAX)
    }

    // ---- recording -----------------------------------------------------------------------------

    pub fn set_phase(&mut self, phase: Phase) {
        if self.phase != phase {
            self.phase = phase;
            self.recorder.record(self.now, || EventKind::Phase(phase));
        }
    }

    /// Records the point at which a check first failed.
    pub fn record_violation(&mut self, check: &str, reason: &str) -> EventId {
        self.recorder
            .record(self.now, || EventKind::Violation { check: check.to_owned(), reason: reason.to_owned() })
    }

    /// Lets a director replace the fatal diagnostics when it knows the real cause.
    pub fn clear_fatal_diagnostics(&mut self) {
        self.recorder.diagnostics.retain(|diagnostic| diagnostic.severity != Severity::Fatal);
    }

    /// Returns the earliest [`Process::refusal`], or the earliest limit after which the run went on.
    #[must_use]
    pub fn first_refusal(&self) -> Option<Diagnostic> {
        let refusals = self.processes.iter().filter_map(|entry| entry.program.as_ref()?.refusal());
        let limits = self
            .recorder
            .diagnostics
            .iter()
            .filter(|found| found.is_limit() && found.severity != Severity::Fatal);
        refusals.chain(limits.cloned()).min_by_key(|refusal| refusal.event)
    }

    pub fn diagnose(&mut self, diagnostic: Diagnostic) {
        let limits = self.limits;
        self.recorder.diagnose(diagnostic, &limits);
    }
}

impl std::fmt::Debug for World {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(
            f,
            "World at {} with {} processes, {} scheduled events",
            self.now,
            self.processes.len(),
            self.queue.len()
        )
    }
}
