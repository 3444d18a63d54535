//! Runs a workload: assigns operations to clients, handles responses and timeouts, and records the results.
//! The director owns a load and forwards its timers and messages.

use crate::operation::{ClientOperation, LoadCounters, OperationPurpose};
use crate::pace::ArrivalProcess;
use crate::plan::{FinishMode, LoadPlan};
use crate::registry::ConfiguredWorkload;
use crate::rpc::Rpc;
use crate::timers::{LoadTimers, TimerKey};
use crate::workload::{ClientInfo, PlannedRequest, Workload};
use engine::{ChooserRng, Draw, DrawKind, World};
use rand::RngCore;
use std::collections::VecDeque;
use trace::{ProcessId, Time, Value};

mod diagnostics;
mod phases;
mod requests;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum LoadPhase {
    /// Every node receives a setup request.
    SettingUp,
    /// Clients start operations.
    Running,
    /// No new operations start, but some are still in flight.
    Draining,
    /// All operations have completed. The load waits for [`Load::finish`] or for the end of the recovery
    /// time.
    Drained,
    /// Clients send their final requests.
    Finishing,
    Done,
}

/// A running workload.
///
/// A client has one request outstanding, unless requests may overlap ([`crate::BusyPolicy::Overlap`]). Client
/// `i` talks to node `i` modulo the number of nodes. After an indefinite outcome, a new logical client takes
/// over, as in Jepsen: the process stays the same, but its `session` grows.
///
/// Every draw is keyed by its purpose, such as the arrival time, client or request of operation `n`. So a
/// late or lost response does not change other requests, unless the workload reacts to responses.
///
/// Its timer tokens have the highest bit set, then the load's number, then a 40-bit sequence number. A clone
/// in a forked world behaves like the original.
#[derive(Debug, Clone)]
pub struct Load {
    number: u16,
    workload: Box<dyn Workload>,
    rpcs: &'static [Rpc],
    plan: LoadPlan,
    nodes: Vec<ProcessId>,
    node_names: Vec<String>,
    /// One slot per client, followed by extra slots for overlapping requests.
    clients: Vec<ClientSlot>,
    /// The number of slots without the extra ones.
    client_count: usize,
    phase: LoadPhase,
    /// The time at which the setup ended.
    started_at: Time,
    /// This is `None` in a closed loop.
    arrivals: Option<ArrivalProcess>,
    /// The time of the last scheduled arrival, relative to `started_at`.
    last_arrival_ns: u64,
    /// The arrival times of the operations that wait for an idle client.
    waiting: VecDeque<Time>,
    /// The position of the round robin in `clients`.
    next_client: usize,
    /// No further final requests start after this time.
    finals_deadline: Time,
    timers: LoadTimers<LoadTimer>,
    setup_operations: Vec<ClientOperation>,
    operations: Vec<ClientOperation>,
    counts: LoadCounters,
}

/// The maximum number of operations that wait for an idle client.
const WAITING_MAX: usize = 10_000;
/// The maximum number of overlapping requests.
const IN_FLIGHT_MAX: usize = 10_000;
/// The maximum number of final requests per client. The deadline is not enough if responses take no time.
const FINALS_MAX: u32 = 10_000;
/// A closed-loop client waits at least this long after an instant response. Otherwise simulated time would
/// never advance.
const THINK_TIME_MIN: Time = Time::from_ms(1);

#[derive(Debug, Clone)]
struct ClientSlot {
    process: ProcessId,
    name: String,
    /// The index of the client that this slot belongs to.
    client_index: usize,
    session: u32,
    last_msg_id: i64,
    /// The `msg_id` of the latest request that timed out. Responses up to this one may simply be late.
    timed_out_msg_id: i64,
    /// A message that arrived during the current request, and fits no request.
    dropped: Option<Value>,
    final_count: u32,
    state: SlotState,
}

#[derive(Debug, Clone, Copy)]
enum SlotState {
    Idle,
    /// The client waits before it sends a planned request.
    Delaying,
    /// The client of a closed loop waits until this timer ends its think time.
    Thinking(TimerKey),
    /// The client waits for a response.
    Waiting(InFlightRequest),
}

/// A request that waits for its response or for a retry.
#[derive(Debug, Clone, Copy)]
struct InFlightRequest {
    purpose: OperationPurpose,
    /// The index in `operations`, or in `setup_operations` for a setup request.
    index: usize,
    msg_id: i64,
    /// The timer of the timeout or of the next retry.
    timer: TimerKey,
    /// Whether an earlier attempt of the same operation may have taken effect.
    is_indefinite: bool,
}

#[derive(Debug, Clone)]
enum LoadTimer {
    Arrival,
    ThinkTimeOver(usize),
    /// A client sends a planned request.
    Invoke(usize, OperationPurpose, PlannedRequest),
    Timeout(usize),
    Retry(usize),
    TimeLimit,
    RecoveryOver,
}

/// The decision that a draw is for. It is part of the draw's key, together with an index.
#[derive(Debug, Clone, Copy)]
enum DrawPurpose {
    /// The time of an arrival, indexed by arrival.
    Arrival = 1,
    /// The client that runs an operation, indexed by operation.
    Client = 2,
    /// The content of a request, indexed by operation.
    Request = 3,
    /// The think time of a client, indexed by operation.
    ThinkTime = 4,
    /// The reaction to a response, indexed by operation.
    FollowUp = 5,
    /// A final request, indexed by round and client.
    Final = 6,
}

/// The number of low bits of a draw's key that count the draws of one decision, including those that
/// `gen_range` rejects (at most half of them on average).
const DRAW_BITS: u32 = 16;
/// The position of the purpose in a draw's key.
const PURPOSE_SHIFT: u32 = 56;

impl Load {
    /// Starts a load. Every node receives a setup request, and operations start when all of those have
    /// completed. `number` must be unique among the loads of a run.
    ///
    /// The clients must have joined without a program and belong to this load only. The nodes should have
    /// joined before.
    ///
    /// # Panics
    /// Panics if there is no client or no node.
    pub fn start(
        world: &mut World,
        number: u16,
        workload: ConfiguredWorkload,
        plan: LoadPlan,
        clients: Vec<ProcessId>,
        nodes: Vec<ProcessId>,
    ) -> Self {
        assert!(!clients.is_empty() && !nodes.is_empty(), "a load needs a client and a node");
        let name = |process: &ProcessId| world.directory().name(*process).to_owned();
        let node_names = nodes.iter().map(name).collect();
        let clients = clients.iter().enumerate();
        let clients: Vec<_> =
            clients.map(|(index, client)| ClientSlot::new(*client, name(client), index)).collect();
        let mut load = Self {
            number,
            workload: workload.generator,
            rpcs: workload.rpcs,
            plan,
            nodes,
            node_names,
            client_count: clients.len(),
            clients,
            phase: LoadPhase::SettingUp,
            started_at: world.now(),
            arrivals: plan.pace.arrival_process(),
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

    /// Handles a timer of the director. Returns `false` if the token does not belong to this load.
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

    /// Stops starting operations before the time limit. Operations in flight still complete.
    pub fn stop(&mut self, world: &mut World) {
        if self.phase == LoadPhase::Running {
            self.start_draining(world);
        }
    }

    /// Gives the load new limits and Maelstrom's ending. A load that has passed one of the limits stops at once.
    pub fn conclude(&mut self, time_limit: Time, operations: u64, world: &mut World) {
        let operations_max = Some(operations);
        let finish_mode = FinishMode::MAELSTROM;
        self.plan = LoadPlan { time_limit, operations_max, finish_mode, ..self.plan };
        let end = self.started_at + time_limit;
        if end <= world.now() || self.counts.started >= operations {
            self.stop(world);
        } else if self.phase == LoadPhase::Running {
            self.timers.add(world, end, LoadTimer::TimeLimit);
        }
    }

    /// Starts the final requests. Returns `false` and does nothing unless the load is drained.
    pub fn finish(&mut self, world: &mut World) -> bool {
        let is_drained = self.phase == LoadPhase::Drained;
        if is_drained {
            self.start_finals(world);
        }
        is_drained
    }

    #[must_use]
    pub const fn rpcs(&self) -> &'static [Rpc] {
        self.rpcs
    }

    #[must_use]
    pub const fn phase(&self) -> LoadPhase {
        self.phase
    }

    #[must_use]
    pub const fn is_done(&self) -> bool {
        matches!(self.phase, LoadPhase::Done)
    }

    /// Returns all operations so far in the order of invocation, without the setup.
    #[must_use]
    pub fn operations(&self) -> &[ClientOperation] {
        &self.operations
    }

    #[must_use]
    pub fn setup_operations(&self) -> &[ClientOperation] {
        &self.setup_operations
    }

    #[must_use]
    pub const fn counts(&self) -> LoadCounters {
        self.counts
    }

    pub fn clients(&self) -> impl Iterator<Item = ProcessId> + '_ {
        self.clients[..self.client_count].iter().map(|client| client.process)
    }

    /// See [`Workload::last_unique_number`].
    #[must_use]
    pub fn last_unique_number(&self) -> u64 {
        self.workload.last_unique_number()
    }

    /// Sends future requests to `new` instead of `old`.
    pub fn replace_node(&mut self, old: ProcessId, new: ProcessId) {
        self.nodes.iter_mut().filter(|node| **node == old).for_each(|node| *node = new);
    }

    fn client_info(&self, client: usize, now: Time) -> ClientInfo<'_> {
        client_info(&self.clients, self.client_count, &self.node_names, client, now)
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
            timed_out_msg_id: 0,
            dropped: None,
            final_count: 0,
            state: SlotState::Idle,
        }
    }

    const fn is_idle(&self) -> bool {
        matches!(self.state, SlotState::Idle)
    }
}

/// Describes the client of a slot to the workload.
fn client_info<'a>(
    slots: &'a [ClientSlot],
    client_count: usize,
    nodes: &'a [String],
    client: usize,
    now: Time,
) -> ClientInfo<'a> {
    let ClientSlot { name, session, client_index, .. } = &slots[client];
    ClientInfo { index: *client_index, client_count, name, nodes, session: *session, now }
}

/// Returns the generator for one decision of a load. Its draws are independent of those of all other decisions.
fn decision_rng(load_number: u16, world: &mut World, purpose: DrawPurpose, index: usize) -> impl RngCore {
    let mut sequence = (purpose as u64) << PURPOSE_SHIFT | (index as u64) << DRAW_BITS;
    ChooserRng(move |options| {
        let draw = Draw { kind: DrawKind::Workload, subject: u64::from(load_number), sequence };
        sequence += 1;
        world.draw(draw, options)
    })
}
