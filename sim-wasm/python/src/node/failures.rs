//! Decides which of a node's exceptions get a replay. A replay takes as long as the node has run, so a handler
//! that keeps failing in the same way reuses the line of an earlier failure. It also decides what each exception causes.

use super::NodeRules;
use super::state::HandlerFailure;
use crate::explain::{exception_topic, format_exception};
use engine::Effect;
use monty_types::MontyException;
use trace::{Diagnostic, Origin, Severity};

/// The number of different failures per node that get a replay.
const KNOWN_MAX: usize = 24;

/// A text may contain data, so one line can fail in endless ways. This many get a replay per handler and type.
const TEXTS_MAX: usize = 6;

/// A failure that seems known may come from another line. It is replayed this many times, and then whenever
/// its count has doubled.
const FIRST_REPLAYS: u32 = 4;

/// All replays of a node's known failures together handle at most this many inputs.
const REPEATED_INPUTS_MAX: usize = 200;

#[derive(Debug, Clone, Default)]
pub struct KnownFailures {
    failures: Vec<KnownFailure>,
    repeated_inputs: usize,
}

#[derive(Debug, Clone)]
struct KnownFailure {
    failure: HandlerFailure,
    count: u32,
    diagnostic: Diagnostic,
}

impl KnownFailures {
    /// Explains a failure that came after this many inputs.
    pub fn explain(
        &mut self,
        failure: &HandlerFailure,
        inputs: usize,
        replay: impl FnOnce() -> Option<Diagnostic>,
    ) -> Diagnostic {
        let is_similar = |known: &KnownFailure| {
            known.failure.handler == failure.handler
                && known.failure.exception_type() == failure.exception_type()
        };
        let is_same =
            |known: &KnownFailure| is_similar(known) && known.failure.exception == failure.exception;
        if let Some(known) = self.failures.iter_mut().find(|known| is_same(known)) {
            known.count = known.count.saturating_add(1);
            let is_due = known.count <= FIRST_REPLAYS || known.count.is_power_of_two();
            if is_due && self.repeated_inputs + inputs <= REPEATED_INPUTS_MAX {
                self.repeated_inputs += inputs;
                if let Some(diagnostic) = replay() {
                    known.diagnostic = diagnostic.clone();
                    return diagnostic;
                }
            }
            if failure.exception_type() == "AssertionError" {
                // Only a replay sees the compared values, and this time they may be others.
                return Diagnostic {
                    message: without_traceback(failure).message,
                    ..known.diagnostic.clone()
                };
            }
            return known.diagnostic.clone();
        }
        let similar: Vec<_> = self.failures.iter().filter(|known| is_similar(known)).collect();
        if similar.len() >= TEXTS_MAX || self.failures.len() >= KNOWN_MAX {
            let frames = similar.last().map(|known| known.diagnostic.frames.clone()).unwrap_or_default();
            return Diagnostic { frames, ..without_traceback(failure) };
        }
        let diagnostic = replay().unwrap_or_else(|| without_traceback(failure));
        self.failures.push(KnownFailure {
            failure: failure.clone(),
            count: 1,
            diagnostic: diagnostic.clone(),
        });
        diagnostic
    }
}

pub fn has_type_of(exception: &MontyException, failure: &HandlerFailure) -> bool {
    // The interpreter qualifies some names with their module, such as `json.JSONDecodeError`.
    exception.exc_type().to_string().rsplit('.').next() == Some(failure.exception_type())
}

/// Decides whether an exception is a note, an error, or the end of the process.
pub fn failure_effect(failure: &HandlerFailure, mut diagnostic: Diagnostic, rules: &NodeRules) -> Effect {
    if failure.may_be_retrieved() {
        diagnostic.severity = Severity::Note;
        diagnostic.message = format!("a task that nothing has awaited for 1 s raised {}", diagnostic.message);
        Effect::Note(Box::new(diagnostic))
    } else if !failure.is_in_view() && (rules.crash_on_error || failure.is_exit()) {
        Effect::Crash(Box::new(diagnostic))
    } else {
        Effect::ProgramError(Box::new(diagnostic))
    }
}

fn without_traceback(failure: &HandlerFailure) -> Diagnostic {
    let (kind, text) = &failure.exception;
    let error = Diagnostic::new(Severity::Error, Origin::Program, format_exception(kind, text), None);
    Diagnostic { topic: exception_topic(kind, text), ..error }
}
