//! Keeps the first exception of a node that is a refusal, whether or not the program catches it.
//!
//! Explaining it needs the parsed program, so that waits until a run hasn't passed. Nothing here reaches the trace.

use super::state::IncarnationState;
use super::watcher::{StepWatcher, place};
use crate::explain::{self, ProgramLine};
use crate::interpreter::error::PythonError;
use crate::load::polyfill::LibraryPlace;
use crate::run::node_program::NodeProgram;
use engine::Context;
use monty::Definition;
use monty_types::{SourceRange, StackFrame};
use trace::{Diagnostic, EventId, ProcessId};

#[derive(Debug, Clone)]
pub struct NodeRefusal {
    exception: PythonError,
    path: Vec<ProgramLine>,
    process: ProcessId,
    event: Option<EventId>,
}

impl NodeRefusal {
    /// Returns the first refusal of one step. `fatal` is the exception that has ended the program.
    pub fn in_step(
        program: &NodeProgram,
        state: &IncarnationState,
        watcher: &StepWatcher,
        fatal: Option<&PythonError>,
        context: &Context<'_>,
    ) -> Option<Self> {
        let scripts = &state.script_names;
        let file_of = |name: &str| scripts.iter().position(|known| known == name);
        let is_library = |name: &str| name == state.library_name && file_of(name).is_none();
        let place_of = |definition: &Definition| {
            let filename = definition.filename.as_deref();
            filename.is_some_and(is_library).then(|| LibraryPlace::at(&program.code.files, definition.offset))
        };
        let refusal = |exception: &PythonError, path: Vec<ProgramLine>| Self {
            exception: exception.clone(),
            path,
            process: context.me,
            event: context.event,
        };
        if let Some(raised) =
            watcher.refusals.iter().find(|raised| explain::is_refusal(&raised.gap, place_of))
        {
            let place = |range: &SourceRange| place(program, scripts, &range.filename, range.start);
            return Some(refusal(&raised.exception, raised.stack.iter().rev().filter_map(place).collect()));
        }
        // The compiler refuses some features before any code runs.
        let exception = fatal.filter(|_| watcher.is_refusing)?;
        let place = |frame: &StackFrame| {
            Some(ProgramLine { file: file_of(&frame.filename)?, line: frame.start.line })
        };
        Some(refusal(exception, exception.traceback().iter().rev().filter_map(place).collect()))
    }

    pub fn explain(&self, program: &NodeProgram) -> Diagnostic {
        let refusal = explain::refusal(&self.exception, &self.path, &program.code.files);
        Diagnostic { process: Some(self.process), event: self.event, ..refusal }
    }
}
