//! Records what the debugger shows. It works on a replay, so it may be slow, but it must not change what happens.
//!
//! - `sites` makes the statements of functions report themselves to `tracer.py`, which passes the reports to the host.
//! - `marks` reads the reports, and `recorder` turns them into steps.
//! - `flow` records the values of a whole run in another replay.
//! - `reported_lines` tells a story which lines ran. It needs no edits, because the interpreter reports them.
//!
//! One flag guards all reports, so a handler that isn't recorded pays little. A test compares the digests of recorded
//! and plain runs.

pub mod flow;
mod marks;
mod recorder;
pub mod reported_lines;
pub mod sites;

pub use flow::recorder::FlowRecorder;
pub use flow::run::RunFlow;
pub use recorder::{LineRecorder, RecordedHandlers, RecorderScope};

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
}
