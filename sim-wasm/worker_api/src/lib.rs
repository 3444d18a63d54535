//! The messages between the page and the simulation worker, which are encoded with postcard.
//!
//! A worker handles requests in order. It posts [`Response::Progress`] and each report as soon as they are ready. So
//! the page keeps the finished results if it terminates the worker.
//!
//! The page sends the next request only when the last one has finished, so messages need no IDs. No request cancels
//! another, because a busy worker wouldn't read it. For one scenario that passes on three seeds, the exchange is:
//!
//! ```text
//! page:   Judge
//! worker: Progress, Report, Progress, Progress, Judged
//! ```
//!
//! A [`Request::Judge`] carries the whole task and program, so a new worker can take it without any earlier request.
//! Postcard writes neither the names of fields nor those of variants. So both sides must come from the same build,
//! which the page checks in [`Response::Ready`].
//!
//! Architecture Invariant: this crate holds plain data and does no I/O, so the page, the command line and the tests
//! share it.

pub mod debug;
mod external;
pub mod failure;
pub mod live;
mod picture;
mod program_files;
mod register;
mod task;
pub mod why;

pub use external::{ExternalFile, FinishedRun, MODULE_BYTES_MAX};
pub use picture::{PICTURE_FIELD, PictureFrame, PictureSpec};
pub use program_files::{
    IMPORT_LEVELS_MAX, INVARIANTS_FILE, PROGRAM_BYTES_MAX, ProgramFile, join_files, main_file, split_files,
};
pub use register::{RegisterAccess, TimedAccess};
pub use task::{GivenFile, NodePrograms, SOLUTION_FILE, Submission, TaskKind, TaskSpec};

use crate::debug::{DebugAnswer, DebugRequest, RepeatedRun};
use crate::failure::{
    BreakingMove, FailingRun, HuntPlan, HuntReport, HuntRun, Move, NextMoves, ProgramPair, RunComparison,
    RunPlan, SearchReport, ShrinkProgress, Story, TaskProgram,
};
use crate::live::{Catalog, LiveSlice, LoadVerdict, SessionRecord, SliceRequest};
use serde::{Deserialize, Serialize};
use std::time::Duration;
use trace::{
    Diagnostic, DiagnosticTopic, DiskCrash, Event, EventId, ProcessId, ScenarioReport, Variable, ViewSnapshot,
};

/// **Run** tries each scenario on this many seeds, beginning with [`FIRST_SEED`].
pub const SEEDS_PER_RUN: u32 = 3;
pub const FIRST_SEED: u64 = 1;

/// A limit on instructions normally stops an endless handler. The wall clock also stops it after this time, because one
/// instruction can be slow, such as one that copies a long text. In the page, this guard must come before the supervisor gives up on a silent worker.
pub const WALL_TIME_MAX: Duration = Duration::from_secs(if cfg!(target_arch = "wasm32") { 25 } else { 120 });

pub use trace::UNCAUGHT_ERROR;

/// The note on a failed run with far too many messages begins like this.
pub const FLOOD: &str = "your nodes flood the network";

/// Returns whether a Run should skip the scenarios after this one.
#[must_use]
pub fn is_flood(report: &ScenarioReport) -> bool {
    report.diagnostics.iter().any(|note| note.topic == Some(DiagnosticTopic::Flood))
}

/// A message from the page to the worker. `program` is the learner's source, and scenarios are identified by
/// name.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Request {
    /// Lists the scenarios and their checks without running them. The response is [`Response::Listed`].
    List {
        spec: TaskSpec,
    },
    /// Judges a program.
    ///
    /// Each run begins with a [`Response::Progress`]. A [`Response::Report`] follows the first seed of a scenario,
    /// and a later seed only if it doesn't pass or is the first to break an invariant. [`Response::Judged`] comes
    /// last.
    Judge {
        spec: TaskSpec,
        program: String,
        /// An empty list selects all scenarios.
        scenarios: Vec<String>,
        /// The first seed.
        seed: u64,
        /// The number of consecutive seeds per scenario. A scenario stops at its first failing seed.
        seeds: u32,
    },
    /// Repeats a run of `events` events to read the state of its nodes. The response is [`Response::Badges`].
    Badges {
        program: TaskProgram,
        plan: RunPlan,
        events: u64,
        picture: Option<PictureSpec>,
        /// The function that says what a run that has passed achieves.
        sentence: Option<PictureSpec>,
        /// A long run isn't drawn after every event, but it is after these.
        exact: Vec<EventId>,
    },
    /// Reads the top-level variables of every node just after an event. The response is
    /// [`Response::Inspected`].
    Inspect {
        run: RepeatedRun,
        /// The index of the event in the trace.
        event: u32,
    },
    /// Simulates the next part of a live session. The response is [`Response::Slice`].
    Slice(Box<SliceRequest>),
    /// Lists the choices for the setup of a live session. The response is [`Response::Catalog`].
    Catalog,
    Failure(Box<FailureRequest>),
    /// Judges a live session whose load has been ended. The response is [`Response::LoadJudged`].
    JudgeLoad(Box<SessionRecord>),
    /// Repeats a run for the debugger. The response is [`Response::Debugged`].
    Debug(Box<DebugRequest>),
    /// The response is [`Response::Answered`].
    Why(Box<why::WhyRequest>),
    /// Asks whether the task has nodes for two programs. The response is [`Response::CanMix`].
    CanMix(Box<TaskSpec>),
    /// Loads an [`ExternalFile`]. The only response is [`Response::LoadFailed`], if it can't be a node.
    CheckFile {
        program: String,
    },
    /// Asks whether each history is linearizable. The response is [`Response::HistoriesChecked`].
    CheckHistories(Vec<Vec<TimedAccess>>),
    /// Judges one run. The response is [`Response::Report`].
    Run {
        program: TaskProgram,
        plan: RunPlan,
    },
    /// Plays a cluster with the moves of a puzzle, until it is silent. The response is one [`Response::Slice`].
    Puzzle(Box<live::PuzzleRequest>),
}

/// A request that helps to find or understand a failure.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum FailureRequest {
    /// Shrinks a failing run. The responses are [`Response::Shrunk`], and the last one has the result.
    Shrink { programs: ProgramPair, run: FailingRun },
    /// Repeats a run and explains it. The responses are [`Response::Report`] and [`Response::Story`].
    Explain { programs: ProgramPair, run: FailingRun },
    /// Repeats a run with an edited program. The responses are the [`Response::Report`] of that program and
    /// [`Response::Compared`].
    Compare { programs: ProgramPair, edited: Box<TaskProgram>, run: FailingRun },
    /// Tries all orders of events. The responses are [`Response::Searched`], and the last one has the result.
    Search { program: TaskProgram, search: String, reduces: bool },
    /// Makes a reader's moves. The responses are [`Response::Report`] and [`Response::NextMoves`].
    Play { program: TaskProgram, search: String, moves: Vec<Move> },
    /// Searches from the end of a reader's moves. The last response is [`Response::Suggested`].
    Suggest { program: TaskProgram, search: String, moves: Vec<Move> },
    /// Each run gives a [`Response::Hunted`] with the total so far. The [`Response::Report`] of a find comes before
    /// that. If `scenarios` is empty, all hunts take turns.
    Hunt { program: TaskProgram, scenarios: Vec<String>, plan: HuntPlan },
    /// Repeats earlier finds. The responses are the [`Response::Report`] of the first that still fails, and
    /// [`Response::Judged`].
    RepeatFinds { program: TaskProgram, finds: Vec<HuntRun> },
}

/// A message from the worker to the page.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub enum Response {
    /// The worker has started. Its build ID must equal that of the page.
    Ready {
        build: String,
    },
    Listed {
        /// The order is that of `scenarios.py`.
        scenarios: Vec<ScenarioInfo>,
        /// Searches declare no checks, because their properties are known only once they start.
        searches: Vec<ScenarioInfo>,
        hunts: Vec<ScenarioInfo>,
    },
    /// A run begins.
    Progress {
        scenario: String,
        seed: u64,
        /// The number of runs finished so far.
        done: u32,
        /// The maximum number of runs, including the finished ones.
        total: u32,
    },
    Report(Box<ScenarioReport>),
    /// A part of the next report's events. A long trace travels in parts, because decoding it at once would
    /// block the page.
    Events(Vec<Event>),
    Badges(RunBadges),
    /// All runs of the request have finished.
    Judged {
        /// Whether every run passed.
        passed: bool,
    },
    /// The program or the scenarios could not be loaded.
    LoadFailed {
        diagnostics: Vec<Diagnostic>,
    },
    Inspected {
        /// The name and variables of each node, in cluster order. A crashed node has no variables.
        nodes: Vec<(String, Vec<Variable>)>,
    },
    /// The worker hit a bug in Netsplit and can't continue, so the page must replace it.
    InternalError {
        message: String,
    },
    Slice(Box<LiveSlice>),
    Catalog(Catalog),
    Shrunk(ShrinkProgress),
    Story(Story),
    Compared(RunComparison),
    Searched(SearchReport),
    NextMoves(NextMoves),
    Suggested(BreakingMove),
    LoadJudged(LoadVerdict),
    Debugged(DebugAnswer),
    Answered(why::WhyAnswer),
    CanMix(bool),
    HistoriesChecked(Vec<bool>),
    Hunted(HuntReport),
}

/// The state of the nodes throughout a run, for the run view. It is no part of the trace or its digest.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
pub struct RunBadges {
    /// The fields of `views` that are worth showing.
    pub names: Vec<String>,
    /// The neighbours that the scenario gave to the nodes, or that they chose themselves.
    pub links: Vec<(ProcessId, ProcessId)>,
    pub views: Vec<ViewSnapshot>,
    /// The crashes of processes that had files, in order.
    pub crashes: Vec<DiskCrash>,
    pub pictures: Vec<PictureFrame>,
    /// The name of each node, and its module unless it runs the submitted program.
    pub modules: Vec<(String, Option<String>)>,
    pub pass: Option<PassMoment>,
}

/// The moment that a task is about, in a run that has passed, and what the program has achieved by then.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PassMoment {
    pub event: EventId,
    /// Only backticks have a meaning in this text.
    pub sentence: String,
}

/// The description of a scenario, which is available without running it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ScenarioInfo {
    /// The name of its function in `scenarios.py`.
    pub name: String,
    /// A sentence that describes the scenario to learners.
    pub title: String,
    /// The names of the checks that it declares.
    pub checks: Vec<String>,
}
