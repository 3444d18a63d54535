//! The state of a scenario outside its interpreter: pending calls, queued jobs and check outcomes.

use super::clients::loads::ScenarioLoads;
use super::clients::requests::ClientRequests;
use super::clients::sockets::ClientSockets;
use super::cluster::Participants;
use super::exploring::hunts::ActionWatch;
use super::exploring::searches::SearchExchange;
use super::exploring::variation::VariedRun;
use super::faults::omissions::PartCounts;
use super::faults::schedule::FaultScheduleState;
use super::live::LiveDirection;
use super::{ScenarioCall, ScenarioDeclaration};
use crate::interpreter::host::{HostResponse, HostResult, ReadyCall};
use monty_types::MontyObject;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use trace::{FaultId, Figure, Outcome, Time};

/// The purpose of a director's timer or trigger token. `call` is the host call to resume.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum PendingWait {
    Sleep { call: u32 },
    RequestTimeout { number: i64 },
    Trigger { call: u32, timeout_token: Option<u64> },
    TriggerTimeout { trigger_token: u64 },
    SocketTimeout { call: u32 },
    ScheduleTimeout,
    Action(engine::Trigger),
    ActionTimeout,
}

#[derive(Debug, Default, Clone)]
pub struct ScenarioState {
    pub declarations: Vec<ScenarioDeclaration>,
    pub outcomes: BTreeMap<String, Outcome>,
    /// The sentences of each check about what it didn't look for.
    pub blind_spots: BTreeMap<String, BTreeSet<String>>,
    /// How often each check was evaluated, up to and including its first failure.
    pub evaluations: BTreeMap<String, u64>,
    pub is_done: bool,
    pub has_failed: bool,
    idle_workers: VecDeque<u32>,
    ready: VecDeque<ReadyCall>,
    backlog: VecDeque<MontyObject>,
    /// The call that awaits each background task, by task number.
    task_waiters: BTreeMap<i64, u32>,
    /// The scenario's pending calls. IDs increase, so the last one is the newest.
    pending: BTreeSet<u32>,
    pub(super) waits: BTreeMap<u64, PendingWait>,
    next_token: u64,
    pub(super) requests: ClientRequests,
    pub(super) participants: Participants,
    pub(super) sockets: ClientSockets,
    pub(super) loads: ScenarioLoads,
    pub(super) cuts: BTreeMap<i64, Vec<FaultId>>,
    pub(super) next_cut: i64,
    pub(super) records_views: bool,
    pub(super) schedule: FaultScheduleState,
    pub(super) part_counts: PartCounts,
    pub(super) search: SearchExchange,
    pub(super) actions: ActionWatch,
    pub(super) varied: Option<VariedRun>,
    pub(super) live: Option<LiveDirection>,
    pub(super) calls: Option<Vec<ScenarioCall>>,
    pub figures: Vec<Figure>,
    call_count: u32,
    wakeups: u32,
    /// The number of sleeps since the scenario last waited for anything else.
    consecutive_sleeps: u32,
    last_wakeup: Time,
    wakeups_this_instant: u32,
}

impl ScenarioState {
    pub(super) fn is_taken_over(&self) -> bool {
        self.live.is_some_and(|live| live.is_taken_over)
    }

    /// Returns the next call to resolve: a ready response, or else a queued job for an idle worker.
    pub fn next_response(&mut self) -> Option<ReadyCall> {
        if let Some(ready) = self.ready.pop_front() {
            self.pending.remove(&ready.call);
            return Some(ready);
        }
        if self.idle_workers.is_empty() {
            return None;
        }
        let job = self.backlog.pop_front()?;
        let worker = self.idle_workers.pop_front()?;
        let is_last = MontyObject::bool(self.idle_workers.is_empty());
        Some(ReadyCall { call: worker, response: HostResponse::Value(MontyObject::tuple([job, is_last])) })
    }

    pub(super) fn add_idle_worker(&mut self, worker: u32) {
        self.idle_workers.push_back(worker);
    }

    pub(super) fn add_pending(&mut self, call: u32, is_sleep: bool) {
        self.pending.insert(call);
        self.consecutive_sleeps = if is_sleep { self.consecutive_sleeps.saturating_add(1) } else { 0 };
    }

    /// Returns whether the scenario appears to sleep in a loop until some condition holds.
    pub(super) const fn is_polling(&self) -> bool {
        self.consecutive_sleeps >= POLLING_SLEEPS_MIN
    }

    pub(super) fn await_task(&mut self, task: i64, call: u32) {
        self.task_waiters.insert(task, call);
    }

    pub(super) fn finish_task(&mut self, task: i64) {
        if let Some(call) = self.task_waiters.remove(&task) {
            self.respond(call, HostResponse::none());
        }
    }

    /// Stores the wait under a new token, and returns that token.
    pub(super) fn register_wait(&mut self, wait: PendingWait) -> u64 {
        self.next_token += 1;
        self.waits.insert(self.next_token, wait);
        self.next_token
    }

    /// Queues the response to a pending call.
    pub(super) fn respond(&mut self, call: u32, response: HostResponse) {
        self.ready.push_back(ReadyCall { call, response });
    }

    /// Responds to an awaited call whose result is already known. The call must still suspend, because
    /// `await` needs a future.
    pub(super) fn respond_immediately(&mut self, call: u32, response: HostResponse) -> HostResult {
        self.respond(call, response);
        Ok(HostResponse::Pending)
    }

    /// Returns the scenario's newest pending call.
    pub fn last_pending(&self) -> Option<u32> {
        self.pending.last().copied()
    }

    /// Queues a job for a worker: a message for an actor's handler, or the number of a background task.
    pub(super) fn enqueue_job(&mut self, job: MontyObject) {
        self.backlog.push_back(job);
    }

    /// Counts a host call, and returns whether it is within the limit.
    pub(super) const fn admit_call(&mut self) -> bool {
        self.call_count += 1;
        self.call_count <= CALLS_PER_INPUT_MAX
    }

    pub(super) const fn reset_call_count(&mut self) {
        self.call_count = 0;
    }

    /// Counts a timer wakeup, and fails if the scenario appears to loop forever.
    pub fn count_wakeup(&mut self, now: Time) -> Result<(), &'static str> {
        self.wakeups += 1;
        self.wakeups_this_instant = if self.last_wakeup == now { self.wakeups_this_instant + 1 } else { 0 };
        self.last_wakeup = now;
        if self.wakeups_this_instant > WAKEUPS_PER_INSTANT_MAX {
            return Err("the scenario waits again and again at the same instant: wait at least 1 ms");
        }
        if self.wakeups > WAKEUPS_MAX {
            return Err("the scenario waited a million times: a scenario must end");
        }
        Ok(())
    }
}

/// These limits stop endless loops that the limit on instructions would catch too late.
const CALLS_PER_INPUT_MAX: u32 = 2_000_000;

const WAKEUPS_MAX: u32 = 1_000_000;
const WAKEUPS_PER_INSTANT_MAX: u32 = 50_000;

/// If a run reaches a limit after this many consecutive sleeps, the report names the line of the last one.
const POLLING_SLEEPS_MIN: u32 = 1_000;
