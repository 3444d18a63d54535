//! Reports a call that lacks `await` when a node first runs its statement. The note doesn't reach the trace.

use super::state::HandlerFailure;
use super::watcher::{StepWatcher, place};
use crate::explain::{ProgramLine, is_about_coroutine};
use crate::run::node_program::NodeProgram;
use engine::Effect;
use std::collections::BTreeSet;

/// An exception about a coroutine shows that a call lacks `await`. This names the call, if the program has only one.
pub fn note_after(failure: &HandlerFailure, program: &NodeProgram) -> Option<Effect> {
    let (_, text) = &failure.exception;
    let mut calls = program.code.lost_calls();
    let call = calls.next().filter(|call| !call.is_proved && calls.next().is_none())?;
    is_about_coroutine(text).then(|| Effect::Note(Box::new(call.note.clone())))
}

#[derive(Debug, Clone, Default)]
pub struct LostCallReporter {
    /// The statements that have run before, each as the index of a file and an offset.
    seen: BTreeSet<(usize, u32)>,
}

impl LostCallReporter {
    /// Returns the notes for one step. `script_names` are the traceback names of the program's files.
    pub fn notes(
        &mut self,
        watcher: &StepWatcher,
        program: &NodeProgram,
        script_names: &[String],
    ) -> Vec<Effect> {
        let mut notes = Vec::new();
        for (source, offset) in watcher.statements() {
            let Some(file) = script_names.iter().position(|name| name == source) else { continue };
            let calls = &program.code.files[file].lost_calls;
            if !calls.is_empty()
                && self.seen.insert((file, offset))
                && let Some(ProgramLine { line, .. }) = place(program, script_names, source, offset)
            {
                let reached = calls.iter().filter(|call| call.is_proved && call.lines.contains(&line));
                notes.extend(reached.map(|call| Effect::Note(Box::new(call.note.clone()))));
            }
        }
        notes
    }
}
