//! Keeps the exceptions of a node that may be refusals, whether or not the program catches them.
//!
//! Telling them from mistakes needs the parsed program, so it waits until a run hasn't passed. Nothing here reaches the trace.

use super::watcher::{StepWatcher, place};
use crate::explain::{self, CallPath};
use crate::interpreter::error::PythonError;
use crate::run::node_program::NodeProgram;
use engine::Context;
use monty_types::{SourceRange, StackFrame};
use trace::{Diagnostic, EventId, ProcessId};

/// The number of different exceptions per node.
const CANDIDATES_MAX: usize = 100;

#[derive(Debug, Clone, Default)]
pub struct RefusalLog(Vec<RefusalCandidate>);

#[derive(Debug, Clone)]
struct RefusalCandidate {
    exception: PythonError,
    path: CallPath,
    process: ProcessId,
    event: Option<EventId>,
}

impl RefusalLog {
    /// Keeps the candidates of one step. `fatal` is the exception that has ended the program.
    pub fn add_step(
        &mut self,
        (program, script_names): (&NodeProgram, &[String]),
        watcher: &StepWatcher,
        fatal: Option<&PythonError>,
        context: &Context<'_>,
    ) {
        for (exception, stack) in &watcher.refusals {
            let place = |range: &SourceRange| place(program, script_names, &range.filename, range.start);
            self.add(exception.clone(), stack.iter().rev().filter_map(place), context);
        }
        // The compiler refuses some features before any code runs.
        if let Some(exception) = fatal {
            let file_of = |name: &str| script_names.iter().position(|known| known == name);
            let place = |frame: &StackFrame| Some((file_of(&frame.filename)?, frame.start.line));
            self.add(exception.clone(), exception.traceback().iter().rev().filter_map(place), context);
        }
    }

    fn add(
        &mut self,
        exception: PythonError,
        path: impl Iterator<Item = (usize, u32)>,
        context: &Context<'_>,
    ) {
        let is_known = self.0.iter().any(|known| known.exception.message() == exception.message());
        if !is_known && self.0.len() < CANDIDATES_MAX {
            self.0.push(RefusalCandidate {
                exception,
                path: path.collect(),
                process: context.me,
                event: context.event,
            });
        }
    }

    pub fn first(&self, program: &NodeProgram) -> Option<Diagnostic> {
        self.0.iter().find_map(|RefusalCandidate { exception, path, process, event }| {
            let refusal = explain::refusal(exception, path, &program.code.files)?;
            Some(Diagnostic { process: Some(*process), event: *event, ..refusal })
        })
    }
}
