//! What a scenario is made of, its interpreter apart: what it waits for, what was checked, what is to be done.

use super::ScenarioDeclaration;
use super::clients::ClientRequests;
use super::cluster::Participants;
use super::fault_schedule::FaultScheduleState;
use super::host::HostResult;
use super::loads::ScenarioLoads;
use super::sockets::ClientSockets;
use crate::interpreter::HostResponse;
use monty_types::MontyObject;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use trace::{EventId, FaultId, Figure, Time};

/// How a check stands.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ScenarioVerdict {
    /// It held each time it was asked.
    Holds,
    /// It did not hold once.
    Failed {
        /// The events that show it.
        witness: Vec<EventId>,
        /// Why.
        reason: String,
    },
    /// Nobody can say: a search was given up, or there was nothing to judge.
    Unknown {
        /// Why.
        reason: String,
    },
}

/// What a scenario waits for.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum PendingWait {
    /// A time.
    Sleep { call: u32 },
    /// The end of a call's patience.
    RequestTimeout { number: i64 },
    /// A moment of the run, and the token of its end.
    Trigger { call: u32, timeout_token: Option<u64> },
    /// The end of the patience for a moment.
    TriggerTimeout { trigger_token: u64 },
    /// The end of the patience for something on a connection.
    SocketTimeout { call: u32 },
    /// The end of the time that a learner's storm has.
    ScheduleTimeout,
}

/// All that a scenario is made of, the interpreter apart.
#[derive(Debug, Default, Clone)]
pub struct ScenarioState {
    pub declarations: Vec<ScenarioDeclaration>,
    pub outcomes: BTreeMap<String, ScenarioVerdict>,
    pub is_done: bool,
    pub has_failed: bool,
    idle_workers: VecDeque<u32>,
    ready: VecDeque<(u32, HostResponse)>,
    backlog: VecDeque<MontyObject>,
    /// Who waits for the end of which work in the background.
    task_waiters: BTreeMap<i64, u32>,
    /// Calls of the scenario that wait for something; the last was made last.
    pending: BTreeSet<u32>,
    pub(super) waits: BTreeMap<u64, PendingWait>,
    next_token: u64,
    pub(super) requests: ClientRequests,
    pub(super) participants: Participants,
    pub(super) sockets: ClientSockets,
    pub(super) loads: ScenarioLoads,
    pub(super) cuts: BTreeMap<i64, Vec<FaultId>>,
    pub(super) next_cut: i64,
    /// Whether views are written down.
    pub(super) records_views: bool,
    pub(super) schedule: FaultScheduleState,
    pub figures: Vec<Figure>,
    call_count: u32,
    wakeups: u32,
    last_wakeup: Time,
    wakeups_this_instant: u32,
}

impl ScenarioState {
    /// A waiting call that can be answered now.
    pub fn next_response(&mut self) -> Option<(u32, HostResponse)> {
        if let Some(ready) = self.ready.pop_front() {
            self.pending.remove(&ready.0);
            return Some(ready);
        }
        if self.idle_workers.is_empty() {
            return None;
        }
        let job = self.backlog.pop_front()?;
        let worker = self.idle_workers.pop_front()?;
        let is_last = MontyObject::bool(self.idle_workers.is_empty());
        Some((worker, HostResponse::Value(MontyObject::tuple([job, is_last]))))
    }

    /// A worker waits for something to do.
    pub(super) fn add_idle_worker(&mut self, worker: u32) {
        self.idle_workers.push_back(worker);
    }

    /// The scenario waits for the answer to a call.
    pub(super) fn add_pending(&mut self, call: u32) {
        self.pending.insert(call);
    }

    /// The scenario waits for the end of some work in the background.
    pub(super) fn await_task(&mut self, task: i64, call: u32) {
        self.task_waiters.insert(task, call);
    }

    /// Some work in the background has ended.
    pub(super) fn finish_task(&mut self, task: i64) {
        if let Some(call) = self.task_waiters.remove(&task) {
            self.respond(call, HostResponse::none());
        }
    }

    /// A token that nobody has, for what is waited for.
    pub(super) fn register_wait(&mut self, wait: PendingWait) -> u64 {
        self.next_token += 1;
        self.waits.insert(self.next_token, wait);
        self.next_token
    }

    /// Answers a waiting call as soon as the scenario goes on.
    pub(super) fn respond(&mut self, call: u32, respond: HostResponse) {
        self.ready.push_back((call, respond));
    }

    /// An answer to something that is awaited, although it is there already.
    pub(super) fn respond_immediately(&mut self, call: u32, response: HostResponse) -> HostResult {
        self.respond(call, response);
        Ok(HostResponse::Pending)
    }

    /// The scenario's last call that still waits.
    pub fn last_pending(&self) -> Option<u32> {
        self.pending.last().copied()
    }

    /// Gives a worker something to do: a message for an actor's step, or the number of what `start` was given.
    pub(super) fn enqueue_job(&mut self, job: MontyObject) {
        self.backlog.push_back(job);
    }

    /// Counts what the scenario asks for; tells whether it may go on before time does.
    pub(super) const fn admit_call(&mut self) -> bool {
        self.call_count += 1;
        self.call_count <= CALLS_PER_INPUT_MAX
    }

    /// Something happened that the scenario reacts to.
    pub(super) const fn reset_call_count(&mut self) {
        self.call_count = 0;
    }

    /// Counts that time woke the scenario; tells why it may not go on like this.
    pub fn count_wakeup(&mut self, now: Time) -> Result<(), &'static str> {
        self.wakeups += 1;
        self.wakeups_this_instant = if self.last_wakeup == now { self.wakeups_this_instant + 1 } else { 0 };
        self.last_wakeup = now;
        if self.wakeups_this_instant > WAKEUPS_PER_INSTANT_MAX {
            return Err("the scenario waits again and again at the same instant: wait at least 1 ms");
        }
        if self.wakeups > WAKEUPS_MAX {
            return Err("the scenario waited a million times: a run is to come to an end");
        }
        Ok(())
    }
}

/// Calls that a scenario may make before it lets time go on.
const CALLS_PER_INPUT_MAX: u32 = 2_000_000;

/// How often a scenario may be woken in a run, and at one instant.
const WAKEUPS_MAX: u32 = 1_000_000;
const WAKEUPS_PER_INSTANT_MAX: u32 = 50_000;
