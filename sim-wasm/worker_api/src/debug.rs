//! The debugger's messages between the page and a worker. Every answer comes from a replay of the run.

use crate::failure::{RunPlan, TaskProgram};
use crate::live::SessionRecord;
use serde::{Deserialize, Serialize};
use trace::{EventId, Outcome, ProcessId, ShownValue, Time};

/// The debugger shows this many steps of one handler.
pub const HANDLER_STEPS_MAX: usize = 2_000;

/// The debugger lists this many runs of one line.
pub const LINE_VISITS_MAX: usize = 20_000;

pub const CONDITION_CHARS_MAX: usize = 500;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum RepeatedRun {
    Planned(Box<TaskProgram>, RunPlan),
    Live(Box<SessionRecord>),
}

impl RepeatedRun {
    #[must_use]
    pub fn planned(program: TaskProgram, plan: RunPlan) -> Self {
        Self::Planned(Box::new(program), plan)
    }

    #[must_use]
    pub fn source(&self) -> Option<&String> {
        match self {
            Self::Planned(program, _) => Some(&program.source),
            Self::Live(record) => record.start.program(),
        }
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DebugRequest {
    pub run: RepeatedRun,
    /// The replay ends after this many events, because the run on the page may end before its scenario does.
    pub events: u64,
    pub query: DebugQuery,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum DebugQuery {
    /// Records the handlers of these events. The answer always has the first, and leaves out later ones if the
    /// variables are large.
    Handlers(Vec<EventId>),
    /// Records the statement at this line in all handlers.
    Line(CodeLine),
    /// Finds the first event after which this Python expression is true.
    Condition(String),
    /// Chooses the data that has most to do with a failure, whose moment is the last of the request's events.
    Evidence {
        check: String,
        failure: Outcome,
        /// The functions of our solution run in place of the learner's, to find the handlers that matter.
        solution: String,
    },
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum DebugAnswer {
    Handlers(Vec<HandlerSteps>),
    Line {
        /// The first line of the statement, or `None` if the line is outside the statements of functions.
        statement: Option<CodeLine>,
        /// The handlers that ran the statement. Their steps have no variables.
        handlers: Vec<HandlerSteps>,
    },
    Condition(ConditionResult),
    Evidence(RunEvidence),
}

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct RunEvidence {
    /// The rows are in the order of the run.
    pub rows: Vec<EvidenceRow>,
    /// This sentence names the functions whose replacement makes the run pass, unless the task has no others.
    pub proof: Option<String>,
}

/// One thing that a process got, computed or sent on the way to a failure. Values are in Python's notation.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct EvidenceRow {
    /// All rows of one handler have its event.
    pub event: EventId,
    pub process: ProcessId,
    pub kind: EvidenceRowKind,
    pub label: String,
    /// This is empty unless the row is a change of something that existed.
    pub old: String,
    pub value: String,
    /// The failed check objects to this value.
    pub is_wrong: bool,
    /// This is the main effect of the handler that gets most of the room. It needn't be wrong.
    pub stands_out: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum EvidenceRowKind {
    /// The label is the sender, and the value is the message.
    Received,
    /// The label names the receivers.
    Sent,
    /// Like `Sent`, but the message never arrived.
    Lost,
    /// The label is a call of the learner's function with its arguments, and the value says what it returned.
    Call,
    /// The label is a statement, and the value is its result.
    Statement,
    /// The label is a variable that the learner's function read.
    Read,
    /// The label is the part of a variable that the learner's function changed. An empty value means that it is gone.
    Change,
    /// The label tells an event without data, such as a crash.
    Event,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum ConditionResult {
    HoldsAfter(EventId),
    NeverHolds,
    /// The condition is not an expression, or it raised an exception every time.
    Invalid(String),
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct CodeLine {
    /// The name of a given file, or `None` for the learner's source.
    pub file: Option<String>,
    /// Lines count from 1.
    pub line: u32,
}

/// The lines that a node ran for one event. A module or a client has no steps.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct HandlerSteps {
    pub event: EventId,
    /// The page compares this time with its own trace, to notice a replay that went another way.
    pub at: Time,
    pub steps: Vec<LineStep>,
    /// The names and values that the steps refer to. Most values are the same in many steps.
    pub texts: Vec<ShownValue>,
    /// The bodies of the handler's messages.
    pub sent: Vec<ShownValue>,
    /// All top-level variables after the handler.
    pub variables: Vec<(String, ShownValue)>,
    /// Whether a limit ended the log before the handler ended.
    pub is_cut: bool,
}

/// One statement. The variables are those after it, except in [`LinePhase::Begin`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LineStep {
    pub place: CodeLine,
    pub code: String,
    pub phase: LinePhase,
    pub visit: LineVisit,
    /// The result in a few words, such as `3 < 2 → False`.
    pub note: String,
    pub changes: Vec<ValueChange>,
    /// The indices of each name and value in [`HandlerSteps::texts`].
    pub locals: Vec<(u32, u32)>,
    /// The top-level variables that the function uses.
    pub globals: Vec<(u32, u32)>,
    pub effects: Vec<StepEffect>,
}

/// Tells apart the runs of one line in one handler. Those that began in an earlier handler count separately.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LineVisit {
    pub is_resumed: bool,
    pub nth: u32,
}

/// A statement takes two steps if other lines run before it ends.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum LinePhase {
    Whole,
    /// The statement calls a function, waits, or raises an exception.
    Begin,
    /// The statement ends after the functions that it called.
    End,
    /// The statement ends after an `await` that began in an earlier handler.
    Resume,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ValueChange {
    /// An expression for the part that changed, such as `state.log[3]`.
    pub path: String,
    /// `None` means that the part didn't exist.
    pub old: Option<String>,
    pub new: Option<String>,
}

/// An effect that can be matched with an event of the trace.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum StepEffect {
    Send,
    Log,
    /// The step set a timer, or began to wait for the disk or the CPU.
    Wait,
    Error,
}

impl HandlerSteps {
    #[must_use]
    pub const fn empty(event: EventId) -> Self {
        Self {
            event,
            at: Time::ZERO,
            steps: Vec::new(),
            texts: Vec::new(),
            sent: Vec::new(),
            variables: Vec::new(),
            is_cut: false,
        }
    }

    #[must_use]
    pub fn text(&self, index: u32) -> &str {
        self.texts.get(index as usize).map_or("", |shown| &shown.text)
    }
}
