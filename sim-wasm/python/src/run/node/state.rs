//! The state of one incarnation outside its interpreter: pending calls, queued jobs, counters and unreported
//! errors.

use super::NodeRules;
use crate::api::aliases::contains_name;
use crate::interpreter::error::PythonError;
use crate::interpreter::host::{HostResponse, ReadyCall};
use crate::run::record::ReplayRecorder;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use trace::{Time, TracebackFrame, Value};

/// The action to take when a timer fires, or CPU work or a sync completes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum TimerPurpose {
    /// Resumes a `sleep` or `work` call, with its entry in [`IncarnationState::work_results`] if there is
    /// one.
    Wake {
        call: u32,
    },
    Synced {
        call: u32,
        file: String,
    },
    RpcTimeout {
        msg_id: i64,
        after_ms: u64,
    },
    MailboxTimeout {
        mailbox: u32,
        call: u32,
    },
    /// Runs the callback of `every`, which has a period, or of `after`.
    Callback {
        period: Option<Time>,
    },
    /// Wakes the event loop of `asyncio`.
    Alarm,
}

/// The condition that a call waits for on a socket.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SocketInterest {
    Opened,
    /// Data or the end of the stream is available.
    Readable,
    Writable,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct SourceLine {
    /// The name of a given file, or `None` for the learner's source.
    pub file: Option<String>,
    pub line: u32,
}

impl SourceLine {
    /// Returns a frame for this line. The line's text is filled in later.
    pub fn frame(self) -> TracebackFrame {
        let Self { file, line } = self;
        TracebackFrame { file, line, column: 1, column_end: 1, function: None, code: String::new() }
    }
}

/// A handler call that waits for a worker.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct HandlerJob {
    pub kind: &'static str,
    pub key: Value,
    pub argument: Value,
}

/// An exception that a handler raised and its worker caught.
#[derive(Debug, Clone)]
pub struct HandlerFailure {
    /// Identifies the handler, such as `message read` or `view`.
    pub handler: String,
    /// The exception with its traceback, unless the run needs no lines.
    pub raised: Option<PythonError>,
    /// The exception's type and text.
    pub exception: (String, String),
    /// The class doesn't inherit from `Exception`.
    pub escapes_except: bool,
}

impl HandlerFailure {
    pub fn is_in_view(&self) -> bool {
        self.handler == "view"
    }

    /// Returns whether a task raised the exception, and the program may still await that task.
    pub fn may_be_retrieved(&self) -> bool {
        self.handler == "waiting task"
    }

    /// Returns whether the exception escapes `except Exception` and therefore ends the process. A cancellation ends only
    /// its handler.
    pub fn is_exit(&self) -> bool {
        self.escapes_except && self.exception_type() != "CancelledError"
    }

    pub fn exception_type(&self) -> &str {
        &self.exception.0
    }
}

#[derive(Debug, Clone, Default)]
pub struct IncarnationState {
    /// The pending calls of the workers that wait for a job.
    pub idle_workers: VecDeque<u32>,
    pub worker_count: usize,
    /// The pending call of the coroutine that starts more workers.
    pub worker_starter: Option<u32>,
    /// The pending call of the inspector coroutine, while it is idle.
    pub inspector: Option<u32>,
    pub is_inspecting: bool,
    /// Whether the top level of the program has ended, or runs the event loop.
    pub has_loaded: bool,
    /// How long the top level has slept. Python's own clocks are this far ahead of `now()` and `clock()`.
    pub slept: Time,
    /// Whether failures need their tracebacks.
    pub locates_errors: bool,
    /// The exception that the program is just reporting.
    pub handled: Option<PythonError>,
    /// The pending call of the event loop, while it is idle.
    pub idle_event_loop: Option<u32>,
    /// The time and the token of the event loop's first timer.
    pub alarm: Option<(Time, u64)>,
    /// The exception that `asyncio.run` raised last.
    pub top_level_failure: Option<HandlerFailure>,
    /// The number of start handlers that have been queued.
    pub start_count: i64,
    /// The waiting call and its timeout token, by `msg_id`.
    pub pending_rpcs: BTreeMap<i64, (u32, u64)>,
    /// The `msg_id` of the last call that timed out, for a story.
    pub timed_out_rpc: Option<i64>,
    /// The waiting calls and their timeout tokens, by mailbox.
    pub mailbox_waiters: BTreeMap<u32, VecDeque<(u32, Option<u64>)>>,
    /// The waiting calls, by socket handle.
    pub socket_waiters: BTreeMap<i64, Vec<(u32, SocketInterest)>>,
    pub timers: BTreeMap<u64, TimerPurpose>,
    /// The values to return when CPU work completes, by call.
    pub work_results: BTreeMap<u32, HostResponse>,
    /// The calls to resolve as soon as the interpreter is blocked.
    pub ready: VecDeque<ReadyCall>,
    /// The jobs that wait for a free worker.
    pub backlog: VecDeque<HandlerJob>,
    /// Whether a `@node.raw` handler receives messages as undecoded text.
    pub reads_text: bool,
    /// This is set once a program reads `sys.stdin` under Maelstrom's rules.
    pub lines: Option<engine::LineProtocol>,
    /// Whether the first line of the program starts Python with `-u`, so that it needs no flush.
    pub is_unbuffered: bool,
    pub accepts_connections: bool,
    /// Whether the program called `node.exit()`.
    pub has_exited: bool,
    /// The exceptions that have not been reported yet.
    pub failures: Vec<HandlerFailure>,
    /// The traceback names of the program's files, in load order.
    pub script_names: Vec<String>,
    /// The name that the library has in tracebacks, unless the program needs none.
    pub library_name: String,
    /// The recorder of a debugger's replay, and the number of its reports since the last input.
    pub recorder: Option<ReplayRecorder>,
    pub report_count: usize,
    /// The view that the last inspection reported.
    pub view: Option<Value>,
    /// The number of host calls since the last input.
    pub call_count: u32,
    /// Whether printed lines exceeded the limit on effects.
    pub has_dropped_output: bool,
    pub connect_count: u32,
    /// The seed of `crypto.random_bytes`, and the number of blocks generated.
    pub random: (u64, u64),
    pub has_reported_return: bool,
    pub has_reported_backlog: bool,
    pub has_reported_clocks: bool,
    /// The lines that were already reported for a missing `await`.
    pub unawaited: BTreeSet<SourceLine>,
    pub withheld: Vec<String>,
    pub next_token: u64,
    pub next_msg_id: i64,
    pub next_mailbox: u32,
    /// The time of the last wakeup, and the number of wakeups at that instant.
    wakeups: (Time, u32),
}

const WAKEUPS_PER_INSTANT_MAX: u32 = 20_000;

/// Each incarnation has its own range of message IDs, so a late response can't match a request sent after a
/// restart.
const MSG_IDS_PER_INCARNATION: i64 = 1_000_000;

impl IncarnationState {
    /// Creates the initial state. Incarnations are counted from 1.
    pub fn new(incarnation: u32, seed: u64, rules: &NodeRules) -> Self {
        let next_msg_id = i64::from(incarnation - 1) * MSG_IDS_PER_INCARNATION + 1;
        Self { next_msg_id, random: (seed, 0), withheld: rules.withheld.clone(), ..Self::default() }
    }

    /// Counts a wakeup, and returns `false` if there were too many at this instant.
    pub fn admit_wakeup(&mut self, now: Time) -> bool {
        self.call_count = 0;
        self.report_count = 0;
        self.wakeups = if self.wakeups.0 == now { (now, self.wakeups.1 + 1) } else { (now, 1) };
        self.wakeups.1 <= WAKEUPS_PER_INSTANT_MAX
    }

    /// Returns whether the current wakeup is the last one that this instant admits.
    pub const fn is_out_of_wakeups(&self) -> bool {
        self.wakeups.1 >= WAKEUPS_PER_INSTANT_MAX
    }

    pub fn wake_event_loop(&mut self) {
        self.ready.extend(
            self.idle_event_loop.take().map(|call| ReadyCall { call, response: HostResponse::none() }),
        );
    }

    pub fn is_withheld(&self, name: &str) -> bool {
        contains_name(&self.withheld, name)
    }
}
