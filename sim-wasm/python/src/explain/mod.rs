//! Turns errors in Python into diagnostics: a message, the author's source lines, and advice.
//!
//! - `syntax`, `brackets` and `characters` explain a source that doesn't parse.
//! - `warnings` finds mistakes that raise no exception.
//! - `differences` finds the lines that work differently in CPython.
//! - `traceback` and `calls` find the code that raised an exception.
//! - `advice` says what to do about it, with `names`, `attributes`, `keys`, `calls`, `missing` and `own_files`.
//! - `limits` explains why the interpreter stopped a program.
//!
//! `tests/golden/errors` lists the mistakes with their lines and messages.

mod advice;
mod attributes;
mod brackets;
mod calls;
mod characters;
mod differences;
mod index;
mod keys;
mod limits;
mod message;
mod missing;
mod names;
mod own_files;
mod syntax;
mod traceback;
mod warnings;

pub use differences::FileDifferences;
pub use keys::{MissedLookup, NO_SUCH_KEY};
pub use limits::{limit_explanation, too_many_effects};
pub use message::{exception_topic, format_exception, shorten_line};
pub use missing::is_missing_feature;
pub use syntax::syntax_error;
pub use warnings::warnings;

use crate::api::Export;
use crate::source::PythonScript;
use index::{CodeSpan, SyntaxIndex};
use monty_types::{ExcType, MontyException};
use trace::{Diagnostic, Origin, Severity};

/// Longer tracebacks lose their middle, because both ends are enough to understand a deep recursion.
const FRAMES_MAX: usize = 12;

/// The statements that an exception left, innermost first, each as the index of a file and a line.
pub type UnwindPath = Vec<(usize, u32)>;

/// An exception together with the program that raised it.
struct RaisedError<'a> {
    kind: ExcType,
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
    fn span(&self) -> Option<CodeSpan<'a>> {
        self.spans.last().copied()
    }

    /// Returns one of the parts of the text that are in single quotes.
    fn quoted(&self, index: usize) -> Option<&str> {
        self.text.split('\'').nth(2 * index + 1)
    }
}

/// Converts an exception to a fatal diagnostic. `sources` pairs each script with its name in tracebacks.
/// `unwind_path` is called only if a `try` or `with` statement may have replaced the traceback.
pub fn diagnostic(
    exception: &MontyException,
    sources: &[(&PythonScript, &str)],
    exports: &'static [Export],
    unwind_path: &dyn Fn() -> Option<UnwindPath>,
) -> Diagnostic {
    let modules: Vec<_> = sources.iter().map(|(script, _)| script.source().parse().ok()).collect();
    let bodies = modules.iter().map(|module| module.as_ref().map_or(&[][..], |module| &module.body));
    let files: Vec<_> = sources
        .iter()
        .zip(bodies)
        .map(|((script, _), body)| SyntaxIndex::new(script.source(), body))
        .collect();
    let (kind, text) = message::public_exception(exception);
    let origin = sources.last().map_or(Origin::Program, |(script, _)| script.origin);
    let spans = traceback::spans(exception, sources, &files);
    let mut error = RaisedError { kind, text, origin, exports, files: &files, spans };
    traceback::correct(&mut error, exception, unwind_path);
    if error.spans.len() > FRAMES_MAX {
        error.spans.drain(FRAMES_MAX / 2..error.spans.len() - FRAMES_MAX / 2);
    }
    let message = format_exception(&kind.to_string(), &error.text);
    let topic = exception_topic(&kind.to_string(), &error.text);
    let advice = own_files::advice(&error).or_else(|| advice::advice(&error));
    let frames = error.spans.iter().map(|span| span.frame()).collect();
    Diagnostic { frames, topic, ..Diagnostic::new(Severity::Fatal, origin, message, advice) }
}
