//! A workload under way: it gives its clients their requests, waits for answers with patience, and
//! writes everything down. It belongs to a director, who hands it the cues that are its own.

use crate::draws::Draws;
use crate::operation::{ClientOperation, LoadCounters, OperationPurpose};
use crate::pace::{ArrivalProcess, Pace};
use crate::plan::LoadPlan;
use crate::timers::{LoadTimers, TimerKey};
use crate::workload::{ClientInfo, PlannedRequest, Workload};
use engine::{Draw, DrawKind, World};
use std::collections::VecDeque;
use trace::{ProcessId, Time};

mod phases;
mod requests;

/// Where a load stands.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum LoadPhase {
    /// Every client sends its set-up request.
    SettingUp,
    /// Operations begin.
    Running,
    /// No operation begins any more; some are under way.
    Draining,
    /// All have ended. [`Load::finish`] is waited for, or the end of the recovery.
    Drained,
    /// Final requests are made.
    Finishing,
    /// All is over.
    Done,
}

/// A workload under way.
///
/// A client has one request outstanding, unless requests may overlap ([`crate::BusyPolicy::Overlap`]). Client `i` talks to
/// node `i` modulo their number. One that does
/// not know how its operation ended is replaced by a fresh one, as in Jepsen: its process goes on, its
/// `session` grows.
///
/// Every draw is keyed by what it decides: when operation `n` arrives, who takes it, what it asks. So
/// what is asked does not change when an answer comes later or not at all, except where a workload
/// asks because of what it was answered.
///
/// Its cues have tokens of which the highest bit is set; the lower 40 bits count them, what is between is
/// the load's number. A clone goes on as this one would, in a copy of its world.
#[derive(Debug, Clone)]
pub struct Load {
    number: u16,
    workload: Box<dyn Workload>,
    plan: LoadPlan,
    nodes: Vec<ProcessId>,
    node_names: Vec<String>,
    /// The clients, and behind them one more for each request that a client has under way besides its first.
    clients: Vec<ClientSlot>,
    /// How many of them are clients.
    client_count: usize,
    phase: LoadPhase,
    /// When operations began to begin.
    started_at: Time,
    gaps: Option<ArrivalProcess>,
    /// When the last arrival was planned, in nanoseconds since `began`.
    last_arrival_ns: u64,
    /// Operations that wait for a client, by when they arrived.
    waiting: VecDeque<Time>,
    /// The client whose turn it is.
    next_client: usize,
    /// Until when final requests begin.
    finals_deadline: Time,
    timers: LoadTimers<LoadTimer>,
    setup_operations: Vec<ClientOperation>,
    operations: Vec<ClientOperation>,
    counts: LoadCounters,
}

/// Operations that wait for a client at most.
const WAITING_MAX: usize = 10_000;
/// Requests that may be under way at once where they overlap.
const IN_FLIGHT_MAX: usize = 10_000;
/// Final requests of a client at most: where answers take no time, time alone ends nothing.
const FINALS_MAX: u32 = 10_000;
/// How long a client in a closed loop waits at least when its answer took no time at all: without it
/// simulated time would stand still.
const THINK_TIME_MIN: Time = Time::from_ms(1);

#[derive(Debug, Clone)]
struct ClientSlot {
    process: ProcessId,
    name: String,
    /// Its place, or that of the client beside whose request it asks.
    client_index: usize,
    session: u32,
    /// Its last `msg_id`.
    last_msg_id: i64,
    /// How many final requests it made.
    final_count: u32,
    state: SlotState,
}

#[derive(Debug, Clone, Copy)]
enum SlotState {
    /// Nothing: it is free.
    Idle,
    /// It waits before it asks what it has to ask.
    Delaying,
    /// It thinks until this stands first on the agenda.
    Thinking(TimerKey),
    /// It waits for an answer.
    Waiting(InFlightRequest),
}

/// A request that waits for its answer, or its repetition.
#[derive(Debug, Clone, Copy)]
struct InFlightRequest {
    kind: OperationPurpose,
    /// Its place among the operations, or those of the set-up.
    index: usize,
    msg_id: i64,
    /// Its timeout, or when it is asked again.
    timer: TimerKey,
    /// Whether an earlier request of the same operation may have had its effect.
    is_indefinite: bool,
}

#[derive(Debug, Clone)]
enum LoadTimer {
    /// An operation arrives.
    Arrival,
    /// A client in a closed loop has thought.
    ThinkTimeOver(usize),
    /// A client sends what it had planned.
    Invoke(usize, OperationPurpose, PlannedRequest),
    /// A client has waited long enough.
    Timeout(usize),
    /// A client asks again.
    Retry(usize),
    /// No more operations begin.
    TimeLimit,
    /// The cluster had its time to recover.
    RecoveryOver,
}

/// What a draw decides.
#[derive(Debug, Clone, Copy)]
enum DrawPurpose {
    /// When an operation arrives; counted by arrival.
    Arrival = 1,
    /// Who takes it; counted by operation.
    Client = 2,
    /// What it asks; counted by operation.
    Request = 3,
    /// How long a client thinks; counted by operation.
    ThinkTime = 4,
    /// What follows an answer; counted by operation.
    FollowUp = 5,
    /// A final request; counted by round and client.
    Final = 6,
}

/// Bits of a draw's count that number the draws for one thing.
const DRAW_BITS: u32 = 16;
/// Bits above which stands what is decided.
const PURPOSE_SHIFT: u32 = 56;

impl Load {
    /// Begins a load at once: every client sends its set-up request, and the operations begin when all
    /// of them have ended. `number` tells it from the other loads of the run. The clients must have
    /// joined without a program, and are the load's own; nodes should have joined before.
    ///
    /// # Panics
    /// When there is no client or no node.
    pub fn start(
        world: &mut World,
        number: u16,
        workload: Box<dyn Workload>,
        plan: LoadPlan,
        clients: Vec<ProcessId>,
        nodes: Vec<ProcessId>,
    ) -> Self {
        assert!(!clients.is_empty() && !nodes.is_empty(), "a load needs a client and a node");
        let name = |process: &ProcessId| world.directory().name(*process).to_owned();
        let node_names = nodes.iter().map(name).collect();
        let clients = clients.iter().enumerate();
        let clients: Vec<_> = clients
            .map(|(client_index, client)| ClientSlot::new(*client, name(client), client_index))
            .collect();
        let gaps = match plan.pace {
            Pace::Open { rate, arrivals, .. } => Some(ArrivalProcess::new(rate, arrivals)),
            Pace::Closed { .. } => None,
        };
        let mut load = Self {
            number,
            workload,
            plan,
            nodes,
            node_names,
            client_count: clients.len(),
            clients,
            phase: LoadPhase::SettingUp,
            started_at: world.now(),
            gaps,
            last_arrival_ns: 0,
            waiting: VecDeque::new(),
            next_client: 0,
            finals_deadline: Time::ZERO,
            timers: LoadTimers::new(u64::from(number)),
            setup_operations: Vec::new(),
            operations: Vec::new(),
            counts: LoadCounters::default(),
        };
        load.start_setup(world);
        load
    }

    /// Takes a cue that came at its time. `false` when it is not one of this load's.
    pub fn on_timer(&mut self, token: u64, world: &mut World) -> bool {
        if !self.timers.owns(token) {
            return false;
        }
        while let Some(timer) = self.timers.pop_due(world.now()) {
            self.fire_timer(timer, world);
        }
        self.timers.rearm(world);
        true
    }

    /// Ends the run before its time limit. Operations under way go on to their ends.
    pub fn stop(&mut self, world: &mut World) {
        if self.phase == LoadPhase::Running {
            self.start_draining(world);
        }
    }

    /// Makes the final requests, once all operations have ended. `false` when they have not.
    pub fn finish(&mut self, world: &mut World) -> bool {
        let is_drained = self.phase == LoadPhase::Drained;
        if is_drained {
            self.start_finals(world);
        }
        is_drained
    }

    /// Where it stands.
    #[must_use]
    pub const fn phase(&self) -> LoadPhase {
        self.phase
    }

    /// Whether all is over.
    #[must_use]
    pub const fn is_done(&self) -> bool {
        matches!(self.phase, LoadPhase::Done)
    }

    /// Every operation so far, in order of beginning, the set-up apart.
    #[must_use]
    pub fn operations(&self) -> &[ClientOperation] {
        &self.operations
    }

    /// The requests of the set-up.
    #[must_use]
    pub fn setup_operations(&self) -> &[ClientOperation] {
        &self.setup_operations
    }

    /// What is only counted.
    #[must_use]
    pub const fn counts(&self) -> LoadCounters {
        self.counts
    }

    /// The clients' processes, in order.
    pub fn clients(&self) -> impl Iterator<Item = ProcessId> + '_ {
        self.clients[..self.client_count].iter().map(|client| client.process)
    }

    /// The highest number that its workload has given to something, see [`Workload::last_unique_number`].
    #[must_use]
    pub fn last_unique_number(&self) -> u64 {
        self.workload.last_unique_number()
    }

    /// Lets `new` be asked from now on instead of `old`.
    pub fn replace_node(&mut self, old: ProcessId, new: ProcessId) {
        self.nodes.iter_mut().filter(|node| **node == old).for_each(|node| *node = new);
    }

    fn client_info(&self, client: usize, now: Time) -> ClientInfo<'_> {
        client_info((&self.clients, self.client_count), &self.node_names, client, now)
    }

    /// Lets `draw` draw for one thing.
    fn draw<T>(
        &self,
        world: &mut World,
        purpose: DrawPurpose,
        index: usize,
        draw: impl FnOnce(&mut Draws<'_>) -> T,
    ) -> T {
        drawing(self.number, world, purpose, index, draw)
    }
}

impl ClientSlot {
    const fn new(process: ProcessId, name: String, client_index: usize) -> Self {
        Self {
            process,
            name,
            client_index,
            session: 0,
            last_msg_id: 0,
            final_count: 0,
            state: SlotState::Idle,
        }
    }

    const fn is_idle(&self) -> bool {
        matches!(self.state, SlotState::Idle)
    }
}

/// A client as its workload sees it; with all of them stands how many are clients.
fn client_info<'a>(
    (slots, client_count): (&'a [ClientSlot], usize),
    nodes: &'a [String],
    client: usize,
    now: Time,
) -> ClientInfo<'a> {
    let ClientSlot { name, session, client_index, .. } = &slots[client];
    ClientInfo { index: *client_index, client_count, name, nodes, session: *session, now }
}

/// Lets `draw` draw for one thing of the load of this number.
fn drawing<T>(
    number: u16,
    world: &mut World,
    purpose: DrawPurpose,
    index: usize,
    draw: impl FnOnce(&mut Draws<'_>) -> T,
) -> T {
    let first = (purpose as u64) << PURPOSE_SHIFT | (index as u64) << DRAW_BITS;
    let mut drawn = 0;
    let mut choose = |options| {
        let draw = Draw { kind: DrawKind::Workload, subject: u64::from(number), sequence: first + drawn };
        drawn += 1;
        world.draw(draw, options)
    };
    draw(&mut Draws::new(&mut choose))
}
