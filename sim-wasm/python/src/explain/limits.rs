//! Explains why a limit stopped a program.

use super::RaisedError;
use crate::interpreter::error::PythonError;
use crate::interpreter::host::TOO_MANY_CALLS;
use crate::interpreter::resource_limits::TOO_MANY_WAKEUPS;
use crate::interpreter::resource_limits::{TOO_MANY_INSTRUCTIONS, TOO_SLOW};
use monty_types::ExcType;
use ruff_text_size::Ranged;
use trace::{Diagnostic, DiagnosticTopic, Origin, Severity};

pub struct LimitExplanation {
    pub message: String,
    pub advice: String,
}

/// Returns the message and advice if a limit stopped the interpreter, or `None` if the program itself raised
/// the exception.
/// `subject` names the code that was running, such as "a handler".
pub fn limit_explanation(exception: &PythonError, subject: &str) -> Option<LimitExplanation> {
    let message = exception.message().unwrap_or_default();
    let (summary, advice) = match exception.exc_type() {
        ExcType::TimeoutError if message == TOO_MANY_INSTRUCTIONS => (
            format!("{subject} didn't end: it computed for too long without waiting"),
            "Look for a loop or a recursion that never ends. If the work is only long, use less data. To wait, use `await sleep(ms)` in an `async def`.",
        ),
        ExcType::TimeoutError if message == TOO_SLOW => (
            format!("{subject} took too long on this computer, so the run has no verdict"),
            "Look for a loop that never ends, or one that copies a long text or list. If there is none, run it again when the computer is less busy.",
        ),
        ExcType::TimeoutError if message == TOO_MANY_CALLS => (
            format!("{subject} was stopped: it made more than 200,000 calls without waiting"),
            "That is the limit for calls of `sim` in one step. If the loop should run that long, `await sleep(1)` now and then.",
        ),
        ExcType::TimeoutError if message == TOO_MANY_WAKEUPS => (
            "the node was woken more than 20,000 times at the same simulated time".to_owned(),
            "Look for `sleep(0)` in a loop, or for a function that calls `after(0, ...)` for itself. Wait at least 1 ms.",
        ),
        ExcType::MemoryError => {
            ("the program ran out of memory".to_owned(), "Look for a list, text or dict that grows forever.")
        }
        _ => return None,
    };
    Some(LimitExplanation { message: summary, advice: advice.to_owned() })
}

/// The clock and the memory differ between machines, so they prove nothing. The other limits define an endless loop.
pub fn limit_topic(exception: &PythonError) -> Option<DiagnosticTopic> {
    let depends_on_machine =
        exception.exc_type() == ExcType::MemoryError || exception.message() == Some(TOO_SLOW);
    depends_on_machine.then_some(DiagnosticTopic::Limit)
}

/// A limit strikes at any instruction. So the traceback ends at the innermost `while` loop, or else shows a `for` loop.
pub(super) fn mark_endless_code(error: &mut RaisedError<'_>) -> Option<()> {
    let found = error.spans.iter().enumerate().rev().find_map(|(index, span)| {
        Some((index, span.file.span(span.statements().find(|stmt| stmt.is_while_stmt())?.range())))
    });
    let Some((index, header)) = found else { return mark_loop(error) };
    error.spans.truncate(index);
    error.spans.push(header);
    Some(())
}

/// Adds the loop around the statement that exceeded a limit to the traceback.
pub(super) fn mark_loop(error: &mut RaisedError<'_>) -> Option<()> {
    let (index, header) = error.spans.iter().enumerate().rev().find_map(|(index, span)| {
        let block = span.statements().find(|stmt| stmt.is_for_stmt() || stmt.is_while_stmt())?;
        Some((index, span.file.span(block.range())))
    })?;
    (header.line() != error.spans[index].line()).then(|| error.spans.insert(index, header))
}

/// Reports a handler whose printed lines exceeded the limit on effects.
pub fn too_many_effects(max: usize) -> Diagnostic {
    let message = format!("one handler did more than {max} things at once, so the rest was ignored");
    Diagnostic::new(Severity::Error, Origin::Program, message, Some(TOO_MANY_EFFECTS_ADVICE.to_owned()))
}

pub const TOO_MANY_EFFECTS_ADVICE: &str = "Look for a loop that sends or logs forever.";
