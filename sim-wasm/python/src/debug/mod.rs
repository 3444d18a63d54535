//! The Python half of the debugger. It works on a replay, so it may be slow, but it must not change what happens.
//!
//! - `sites` makes the statements of functions report themselves to `tracer.py`, which passes the reports to the host.
//! - `recorder` turns the reports into steps, and `changes` and `show` describe their values.
//! - `flow` records the values of a whole run in another replay, and `why` follows them backwards.
//! - `condition` evaluates an expression on `copies` of the nodes' variables.
//!
//! One flag guards all reports, so a handler that isn't recorded pays little. A test compares the digests of recorded
//! and plain runs.

mod changes;
mod condition;
mod copies;
mod flow;
mod recorder;
mod show;
mod sites;
mod why;

pub use condition::{ConditionError, NodeCondition};
pub use copies::{copy_lost_variables, copy_variables};
pub use flow::recorder::FlowRecorder;
pub use flow::run::RunFlow;
pub use recorder::{LineRecorder, RecordingScope};
pub use show::{fields, is_constant, show, show_text};
pub use sites::MODULE_BODY;

#[derive(Debug, Clone)]
pub enum ReplayRecorder {
    Lines(LineRecorder),
    Flow(FlowRecorder),
}

impl ReplayRecorder {
    /// Returns the source that must load before the program.
    pub fn tracer(&self) -> String {
        match self {
            Self::Lines(recorder) => recorder.tracer.to_string(),
            Self::Flow(recorder) => recorder.tracer(),
        }
    }

    /// Records reports, and returns whether more are wanted. `effects` are those of the handler so far.
    pub fn record(&self, reports: monty_types::ObjectRef<'_>, effects: &[engine::Effect]) -> bool {
        match self {
            Self::Lines(recorder) => recorder.record(reports, effects),
            Self::Flow(recorder) => recorder.record(reports, effects),
        }
    }
}
