//! Keeps the exceptions of a node that may be refusals, whether or not the program catches them.
//!
//! Telling them from mistakes needs the parsed program, so it waits until a run hasn't passed. Nothing here reaches the trace.

use super::runtime::NodeRuntime;
use crate::explain::{self, UnwindPath, may_be_refusal};
use crate::program::NodeProgram;
use engine::Context;
use monty_types::{MontyException, SourceRange, StackFrame};
use trace::{Diagnostic, EventId, ProcessId};

/// The number of different exceptions per node.
const CANDIDATES_MAX: usize = 100;

#[derive(Debug, Clone, Default)]
pub struct RefusalLog(Vec<RefusalCandidate>);

#[derive(Debug, Clone)]
struct RefusalCandidate {
    exception: MontyException,
    path: UnwindPath,
    process: ProcessId,
    event: Option<EventId>,
}

impl RefusalLog {
    /// Lets the runtime take a step, and keeps the candidates of that step.
    pub fn watch(
        &mut self,
        program: &NodeProgram,
        runtime: &mut NodeRuntime,
        context: &mut Context<'_>,
        step: impl FnOnce(&mut NodeRuntime, &mut Context<'_>) -> Result<(), MontyException>,
    ) -> Result<(), MontyException> {
        let (result, watched) = monty::watch_exceptions(may_be_refusal, || runtime.recorded(context, step));
        let file_of = |name: &str| runtime.script_names.iter().position(|known| known == name);
        for raised in watched {
            let place = |range: &SourceRange| {
                let file = file_of(&range.filename)?;
                let before = program.files[file].text.get(..range.start as usize)?;
                Some((file, before.split('\n').count() as u32))
            };
            let exception = MontyException::new(raised.kind, Some(raised.text));
            self.add(exception, raised.stack.iter().rev().filter_map(place), context);
        }
        // The compiler refuses some features before any code runs.
        if let Err(exception) = &result {
            let place = |frame: &StackFrame| Some((file_of(&frame.filename)?, frame.start.line));
            self.add(exception.clone(), exception.traceback().iter().rev().filter_map(place), context);
        }
        result
    }

    fn add(
        &mut self,
        exception: MontyException,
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
            let refusal = explain::refusal(exception, path, &program.files)?;
            Some(Diagnostic { process: Some(*process), event: *event, ..refusal })
        })
    }
}
