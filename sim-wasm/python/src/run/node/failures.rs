//! Explains the exceptions of a node, and decides what each one causes.

use super::NodeRules;
use super::state::HandlerFailure;
use crate::api::NODE;
use crate::explain::{self, MissedLookup, exception_topic, format_exception};
use crate::interpreter::error::PythonError;
use crate::run::node_program::NodeProgram;
use engine::Effect;
use monty_types::ExcType;
use trace::{Diagnostic, Origin, Severity};

/// An explanation takes a parse of the program, so a node gets at most this many.
const EXPLAINED_MAX: usize = 64;

/// A text may contain data, so one line can fail in endless ways. This many of them get their own advice.
const TEXTS_MAX: usize = 6;

/// A task's exception is reported some steps after it was raised, so this many failed lookups are kept.
const LOOKUPS_MAX: usize = 64;

#[derive(Debug, Clone, Default)]
pub struct FailureExplainer {
    explained: Vec<(PythonError, Diagnostic)>,
    /// The latest failed lookups, each with the text of its `KeyError`.
    lookups: Vec<(String, MissedLookup)>,
}

impl FailureExplainer {
    pub fn add_lookups(&mut self, lookups: Vec<(String, MissedLookup)>) {
        self.lookups.extend(lookups);
        self.lookups.drain(..self.lookups.len().saturating_sub(LOOKUPS_MAX));
    }

    /// Explains an exception that a worker has caught. `script_names` are the traceback names of the program's files.
    pub fn caught(
        &mut self,
        failure: &HandlerFailure,
        program: &NodeProgram,
        script_names: &[String],
    ) -> Diagnostic {
        let Some(exception) = &failure.raised else { return without_traceback(failure) };
        let at_same_place: Vec<_> =
            self.explained.iter().filter(|(known, _)| known.traceback() == exception.traceback()).collect();
        if let Some((_, known)) = at_same_place.iter().find(|(known, _)| known == exception) {
            return self.with_keys(exception, known.clone());
        }
        if at_same_place.len() >= TEXTS_MAX || self.explained.len() >= EXPLAINED_MAX {
            let frames = at_same_place.last().map(|(_, known)| known.frames.clone()).unwrap_or_default();
            return Diagnostic { frames, ..without_traceback(failure) };
        }
        let explained = diagnostic(exception, program, script_names);
        self.explained.push((exception.clone(), explained.clone()));
        self.with_keys(exception, explained)
    }

    /// Explains the exception that has ended a program.
    pub fn uncaught(
        &self,
        exception: &PythonError,
        program: &NodeProgram,
        script_names: &[String],
    ) -> Diagnostic {
        self.with_keys(exception, diagnostic(exception, program, script_names))
    }

    fn with_keys(&self, exception: &PythonError, error: Diagnostic) -> Diagnostic {
        let is_cause =
            |text: &str| exception.exc_type() == ExcType::KeyError && exception.message() == Some(text);
        let lookup = self.lookups.iter().rev().find(|(text, _)| is_cause(text));
        Diagnostic { advice: lookup.and_then(|(_, lookup)| lookup.advice(&error)).or(error.advice), ..error }
    }
}

fn diagnostic(exception: &PythonError, program: &NodeProgram, script_names: &[String]) -> Diagnostic {
    let sources: Vec<_> = program.code.files.iter().zip(script_names.iter().map(String::as_str)).collect();
    Diagnostic { severity: Severity::Error, ..explain::diagnostic(exception, &sources, NODE) }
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
