//! What a program's life is made of, the interpreter apart: what it waits for, what it has asked for,
//! and what is to be told of it.

use super::NodeRules;
use super::io_log::IoLog;
use crate::interpreter::HostResponse;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use trace::{Time, TracebackFrame, Value, Variable};

/// What a timer, a piece of work or a sync is for.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum TimerPurpose {
    /// A `sleep`, or the end of some `work`: whoever called goes on, with what [`IncarnationState::work_results`] holds.
    Wake { call: u32 },
    /// A sync of a file.
    Synced { call: u32, file: String },
    /// An `rpc` has waited long enough.
    RpcTimeout { msg_id: i64, after_ms: u64 },
    /// A mailbox's `take` has waited long enough.
    MailboxTimeout { mailbox: u32, call: u32 },
    /// An `every` or `after` is due.
    Callback { period: Option<Time> },
}

/// What somebody waits for at a connection.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SocketInterest {
    /// That it stands.
    Opened,
    /// Bytes, or their end.
    Readable,
    /// Room.
    Writable,
}

/// A line of a program.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct SourceLine {
    /// The given file; `None` for the learner's own source.
    pub file: Option<String>,
    pub line: u32,
}

impl SourceLine {
    /// A frame of which nothing else is known; the text of its line is added later.
    pub fn frame(self) -> TracebackFrame {
        let Self { file, line } = self;
        TracebackFrame { file, line, column: 1, column_end: 1, function: None, code: String::new() }
    }
}

/// Something for a worker to do.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct HandlerJob {
    pub kind: &'static str,
    pub key: Value,
    pub argument: Value,
}

/// A step that raised, caught by its worker.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct HandlerFailure {
    /// Which job it was, counted from 1 in each life; 0 is the view.
    pub job: u64,
    /// The exception's type and text.
    pub exception: (String, String),
}

/// All that a program's life is made of, the interpreter apart.
#[derive(Debug, Clone, Default)]
pub struct IncarnationState {
    /// Workers that wait for something to do.
    pub idle_workers: VecDeque<u32>,
    /// The looker, when it waits.
    pub inspector: Option<u32>,
    /// Whether it is looked at, rather than running.
    pub is_inspecting: bool,
    /// Who waits for the answer to which message, and the timer that ends the waiting.
    pub pending_rpcs: BTreeMap<i64, (u32, u64)>,
    /// Who waits at which mailbox, and the timer that ends the waiting.
    pub mailbox_waiters: BTreeMap<u32, VecDeque<(u32, Option<u64>)>>,
    /// Who waits at which connection, and for what.
    pub socket_waiters: BTreeMap<i64, Vec<(u32, SocketInterest)>>,
    /// What timers are for.
    pub timers: BTreeMap<u64, TimerPurpose>,
    /// What those get who wait for the end of some work, where it is not nothing.
    pub work_results: BTreeMap<u32, HostResponse>,
    /// Waiting calls to answer as soon as the interpreter is blocked.
    pub ready: VecDeque<(u32, HostResponse)>,
    /// Jobs that no worker was free for.
    pub backlog: VecDeque<HandlerJob>,
    /// What came of what it did to its disk and its connections.
    pub io_log: IoLog,
    /// The same for the last look at it.
    pub inspection_io_log: IoLog,
    /// Whether it reads undecoded text.
    pub reads_text: bool,
    /// Whether it takes connections.
    pub accepts_connections: bool,
    /// Whether it has ended by itself.
    pub has_exited: bool,
    /// Steps that raised since this was last looked at.
    pub failures: Vec<HandlerFailure>,
    /// What a look has shown.
    pub variables: Vec<Variable>,
    /// Rounds of loops since a step last went on; counted only where the source ticks.
    pub iterations: u32,
    /// Where the loop stands whose round was counted last.
    pub last_loop: Option<SourceLine>,
    /// What the view has shown.
    pub view: Option<Value>,
    /// What the program has asked for since it was last woken.
    pub call_count: u32,
    /// Whether it printed more than one step may.
    pub has_dropped_output: bool,
    /// Connections that it has asked for.
    pub connect_count: u32,
    /// Calls of `crypto`, by name.
    pub crypto_calls: BTreeMap<&'static str, u64>,
    /// Where its random bytes come from, and how many blocks of them were made.
    pub random: (u64, u64),
    pub has_reported_return: bool,
    /// Places whose calls were told to lack an `await`.
    pub unawaited: BTreeSet<SourceLine>,
    pub withheld: Vec<String>,
    pub next_token: u64,
    pub next_msg_id: i64,
    pub next_mailbox: u32,
    /// The instant at which it was last woken, and how often it was.
    wakeups: (Time, u32),
}

/// How often a program may be woken at the same instant.
const WAKEUPS_PER_INSTANT_MAX: u32 = 20_000;

/// Message ids of a life begin behind those of the life before, so that a late answer to a dead
/// process is never taken for one to its successor.
const MSG_IDS_PER_INCARNATION: i64 = 1_000_000;

impl IncarnationState {
    /// A life that has not begun, the how-manieth of its process, from 1.
    pub fn new(incarnation: u32, seed: u64, rules: &NodeRules) -> Self {
        let next_msg_id = i64::from(incarnation - 1) * MSG_IDS_PER_INCARNATION + 1;
        Self { next_msg_id, random: (seed, 0), withheld: rules.withheld.clone(), ..Self::default() }
    }

    /// Notes that the program is woken; tells whether simulated time still goes on for it.
    pub fn admit_wakeup(&mut self, now: Time) -> bool {
        self.call_count = 0;
        self.wakeups = if self.wakeups.0 == now { (now, self.wakeups.1 + 1) } else { (now, 1) };
        self.wakeups.1 <= WAKEUPS_PER_INSTANT_MAX
    }

    /// Whether a task withholds something.
    pub fn is_withheld(&self, name: &str) -> bool {
        self.withheld.iter().any(|withheld| withheld == name)
    }
}
