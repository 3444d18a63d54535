//! What a scenario is made of, its interpreter apart: what it waits for, what was checked, what is to be done.

use super::Declared;
use super::calls::Calls;
use super::cluster::Participants;
use super::fault_schedule::FaultScheduleState;
use super::host::Done;
use super::loads::Loads;
use super::sockets::Sockets;
use crate::session::HostResponse;
use monty_types::MontyObject;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use trace::{EventId, FaultId, Figure, Time};

/// How a check stands.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Verdict {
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
        why: String,
    },
}

/// What a scenario waits for.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Waits {
    /// A time.
    Sleep { call: u32 },
    /// The end of a call's patience.
    Deadline { number: i64 },
    /// A moment of the run, and the token of its end.
    Trigger { call: u32, until: Option<u64> },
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
    pub declared: Vec<Declared>,
    pub verdicts: BTreeMap<String, Verdict>,
    pub done: bool,
    pub broken: bool,
    idle: VecDeque<u32>,
    ready: VecDeque<(u32, HostResponse)>,
    backlog: VecDeque<MontyObject>,
    /// Who waits for the end of which work in the background.
    awaited_work: BTreeMap<i64, u32>,
    /// Calls of the scenario that wait for something; the last was made last.
    pending: BTreeSet<u32>,
    pub(super) waits: BTreeMap<u64, Waits>,
    next_token: u64,
    pub(super) calls: Calls,
    pub(super) participants: Participants,
    pub(super) sockets: Sockets,
    pub(super) loads: Loads,
    pub(super) cuts: BTreeMap<i64, Vec<FaultId>>,
    pub(super) next_cut: i64,
    /// Whether views are written down.
    pub(super) watches: bool,
    pub(super) schedule: FaultScheduleState,
    pub figures: Vec<Figure>,
    call_count: u32,
    cues: u32,
    last_wakeup: Time,
    cues_at_once: u32,
}

impl ScenarioState {
    /// A waiting call that can be answered now.
    pub fn next_response(&mut self) -> Option<(u32, HostResponse)> {
        if let Some(ready) = self.ready.pop_front() {
            self.pending.remove(&ready.0);
            return Some(ready);
        }
        if self.idle.is_empty() {
            return None;
        }
        let job = self.backlog.pop_front()?;
        let worker = self.idle.pop_front()?;
        let is_last = MontyObject::bool(self.idle.is_empty());
        Some((worker, HostResponse::Value(MontyObject::tuple([job, is_last]))))
    }

    /// A worker waits for something to do.
    pub(super) fn is_free(&mut self, worker: u32) {
        self.idle.push_back(worker);
    }

    /// The scenario waits for the answer to a call.
    pub(super) fn awaits(&mut self, call: u32) {
        self.pending.insert(call);
    }

    /// The scenario waits for the end of some work in the background.
    pub(super) fn awaits_work(&mut self, work: i64, call: u32) {
        self.awaited_work.insert(work, call);
    }

    /// Some work in the background has ended.
    pub(super) fn work_ends(&mut self, work: i64) {
        if let Some(call) = self.awaited_work.remove(&work) {
            self.respond(call, HostResponse::none());
        }
    }

    /// A token that nobody has, for what is waited for.
    pub(super) fn token(&mut self, waits: Waits) -> u64 {
        self.next_token += 1;
        self.waits.insert(self.next_token, waits);
        self.next_token
    }

    /// Answers a waiting call as soon as the scenario goes on.
    pub(super) fn respond(&mut self, call: u32, respond: HostResponse) {
        self.ready.push_back((call, respond));
    }

    /// An answer to something that is awaited, although it is there already.
    pub(super) fn at_once(&mut self, call: u32, response: HostResponse) -> Done {
        self.respond(call, response);
        Ok(HostResponse::Wait)
    }

    /// The scenario's last call that still waits.
    pub fn last_pending(&self) -> Option<u32> {
        self.pending.last().copied()
    }

    /// Gives a worker something to do: a message for an actor's step, or the number of what `start` was given.
    pub(super) fn act(&mut self, job: MontyObject) {
        self.backlog.push_back(job);
    }

    /// Counts what the scenario asks for; tells whether it may go on before time does.
    pub(super) const fn admit_call(&mut self) -> bool {
        self.call_count += 1;
        self.call_count <= CALLS_PER_INPUT_MAX
    }

    /// Something happened that the scenario reacts to.
    pub(super) const fn is_cued(&mut self) {
        self.call_count = 0;
    }

    /// Counts that time woke the scenario; tells why it may not go on like this.
    pub fn woken(&mut self, now: Time) -> Result<(), &'static str> {
        self.cues += 1;
        self.cues_at_once = if self.last_wakeup == now { self.cues_at_once + 1 } else { 0 };
        self.last_wakeup = now;
        if self.cues_at_once > AT_ONCE_MAX {
            return Err("the scenario waits again and again at the same instant: wait at least 1 ms");
        }
        if self.cues > CUES_MAX {
            return Err("the scenario waited a million times: a run is to come to an end");
        }
        Ok(())
    }
}

/// Calls that a scenario may make before it lets time go on.
const CALLS_PER_INPUT_MAX: u32 = 2_000_000;

/// How often a scenario may be woken in a run, and at one instant.
const CUES_MAX: u32 = 1_000_000;
const AT_ONCE_MAX: u32 = 50_000;
