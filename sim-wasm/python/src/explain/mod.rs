//! Turns exceptions into diagnostics: a message, the author's source lines, and advice.
//!
//! - `traceback` and `calls` find the code that raised an exception.
//! - `advice` says what to do about it, with `names`, `attributes`, `keys`, `calls`, `missing` and `own_files`.
//!   A remedy that depends on something untested names its condition. `in_given_code` replaces all of them there.
//! - `limits` explains why the interpreter stopped a program, and `refusals` tells its gaps from mistakes.
//!
//! `tests/data/golden/errors` lists the mistakes with their lines and messages.

mod advice;
mod attributes;
mod calls;
mod in_given_code;
mod keys;
mod limits;
mod message;
mod missing;
mod names;
mod own_files;
mod refusals;
mod traceback;

pub use keys::{MissedLookup, NO_SUCH_KEY};
pub use limits::{LimitExplanation, limit_explanation, limit_topic, too_many_effects};
pub use message::{exception_topic, format_exception, is_about_coroutine};
pub use missing::is_missing_feature;
pub use refusals::is_refusal;

use crate::api::Export;
use crate::interpreter::error::PythonError;
use crate::load::script::PythonScript;
use crate::syntax::index::{CodeSpan, SyntaxIndex};
use monty_types::ExcType;
use trace::{Diagnostic, DiagnosticTopic, Origin, Severity};

/// Longer tracebacks lose their middle, because both ends are enough to understand a deep recursion.
const FRAMES_MAX: usize = 12;

#[derive(Clone, Debug)]
pub struct ProgramLine {
    /// The index of the file.
    pub file: usize,
    pub line: u32,
}

/// An exception together with the program that raised it.
struct RaisedError<'a> {
    /// The built-in type, from which a program's own class may inherit.
    kind: ExcType,
    class_name: String,
    has_own_class: bool,
    /// The exception's text, without internal names.
    text: String,
    origin: Origin,
    /// The names that the program may import from `sim`.
    exports: &'static [Export],
    files: &'a [SyntaxIndex<'a>],
    /// The traceback, innermost last.
    spans: Vec<CodeSpan<'a>>,
}

impl<'a> RaisedError<'a> {
    fn in_node(exception: &PythonError, files: &'a [SyntaxIndex<'a>], spans: Vec<CodeSpan<'a>>) -> Self {
        Self {
            kind: exception.exc_type(),
            class_name: crate::syntax::scan::demangle(exception.class_name()),
            has_own_class: exception.own_class.is_some(),
            text: message::public_text(exception),
            origin: Origin::Program,
            exports: crate::api::NODE,
            files,
            spans,
        }
    }

    fn span(&self) -> Option<CodeSpan<'a>> {
        self.spans.last().copied()
    }

    fn into_diagnostic(mut self) -> Diagnostic {
        if self.spans.len() > FRAMES_MAX {
            self.spans.drain(FRAMES_MAX / 2..self.spans.len() - FRAMES_MAX / 2);
        }
        let message = format_exception(&self.class_name, &self.text);
        let topic = exception_topic(&self.class_name, &self.text);
        let advice = (!self.has_own_class)
            .then(|| own_files::advice(&self).or_else(|| advice::advice(&self)))
            .flatten();
        let frames = self.spans.iter().map(|span| span.frame()).collect();
        Diagnostic { frames, topic, ..Diagnostic::new(Severity::Fatal, self.origin, message, advice) }
    }

    /// Returns one of the parts of the text that are in single quotes.
    fn quoted(&self, index: usize) -> Option<&str> {
        self.text.split('\'').nth(2 * index + 1)
    }
}

/// Converts an exception to a fatal diagnostic. `sources` pairs each script with its name in tracebacks.
pub fn diagnostic(
    exception: &PythonError,
    sources: &[(&PythonScript, &str)],
    exports: &'static [Export],
) -> Diagnostic {
    with_syntax(sources.iter().map(|(script, _)| *script).collect(), |files| {
        let origin = sources.last().map_or(Origin::Program, |(script, _)| script.origin);
        let spans = traceback::spans(exception, sources, files);
        let mut error = RaisedError { origin, exports, ..RaisedError::in_node(exception, files, spans) };
        traceback::correct(&mut error);
        error.into_diagnostic()
    })
}

/// Returns the note for a node's exception that CPython wouldn't have raised. `path` has the calls that led to it.
/// `path` has the active calls, innermost first.
pub fn refusal(exception: &PythonError, path: &[ProgramLine], scripts: &[PythonScript]) -> Diagnostic {
    with_syntax(scripts.iter().collect(), |files| {
        let lines = path.iter().rev().map(|call| files[call.file].line(call.line));
        let spans = lines.filter(|span| !span.range.is_empty()).collect();
        let refusal = RaisedError::in_node(exception, files, spans).into_diagnostic();
        Diagnostic { severity: Severity::Note, ..refusal.with_topic(DiagnosticTopic::Refusal) }
    })
}

fn with_syntax<T>(scripts: Vec<&PythonScript>, work: impl for<'a> FnOnce(&'a [SyntaxIndex<'a>]) -> T) -> T {
    let modules: Vec<_> = scripts.iter().map(|script| script.source().parse().ok()).collect();
    let bodies = modules.iter().map(|module| module.as_ref().map_or(&[][..], |module| &module.body));
    let files: Vec<_> =
        scripts.iter().zip(bodies).map(|(script, body)| SyntaxIndex::new(script.source(), body)).collect();
    work(&files)
}
