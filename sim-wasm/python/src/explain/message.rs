//! Formats the text of a diagnostic, without the names that only Netsplit and its interpreter use.

use crate::interpreter::error::PythonError;
use crate::syntax::scan::demangle;
use crate::syntax::scan::has_word;
use trace::DiagnosticTopic;

/// Programs raise other exceptions on purpose, to give up on a request.
const PROGRAMMING_ERRORS: &str = "AssertionError AttributeError ImportError IndexError KeyError \
    NameError NotImplementedError RecursionError StopIteration TypeError UnboundLocalError ZeroDivisionError";
const PARSING_ERRORS: &str = "JSONDecodeError UnicodeDecodeError ValueError";
/// Python has no type of its own for these cases of `RuntimeError`, so the interpreter's text is the only source.
const CHANGES_DURING_LOOPS: [&str; 2] = ["dictionary changed size", "Set changed size"];

/// Returns the text of an exception as the author should read it.
pub fn public_text(exception: &PythonError) -> String {
    replace_internal_names(&demangle(exception.message().unwrap_or_default()))
}

/// Formats an exception as `Kind: text`.
pub fn format_exception(kind: &str, text: &str) -> String {
    let text = replace_internal_names(text);
    if text.is_empty() { kind.to_owned() } else { format!("{kind}: {text}") }
}

/// Says whether an exception can fail a run. It takes the arguments of [`format_exception`].
pub fn exception_topic(kind: &str, text: &str) -> Option<DiagnosticTopic> {
    let is_change_during_loop =
        kind == "RuntimeError" && CHANGES_DURING_LOOPS.iter().any(|start| text.starts_with(start));
    if kind == "ModuleNotFoundError" {
        return Some(DiagnosticTopic::MissingModule);
    }
    if is_change_during_loop || has_word(PROGRAMMING_ERRORS, kind) {
        return Some(DiagnosticTopic::ProgrammingError);
    }
    has_word(PARSING_ERRORS, kind).then_some(DiagnosticTopic::ParsingError)
}

/// Python has no type of its own for the use of a coroutine as a value, so the interpreter's text is the only source.
pub fn is_about_coroutine(text: &str) -> bool {
    ["'coroutine'", "coroutine object", "not coroutine", "was not awaited"]
        .iter()
        .any(|part| text.contains(part))
}

/// Truncates a message and replaces the prelude's internal names with the public ones.
fn replace_internal_names(message: &str) -> String {
    const MESSAGE_CHARS_MAX: usize = 500;
    const PUBLIC_NAMES: &[(&str, &str)] = &[
        ("_SimDisk", "disk"),
        ("_SimNode", "node"),
        ("_SimMailbox", "mailbox"),
        ("_SimConn", "conn"),
        ("_SimCrypto", "crypto"),
        ("_SimNet", "net"),
        ("_SimFault", "fault"),
        ("_SimClock", "clock"),
        ("_SimStreams", "streams"),
        ("_SimTrace", "trace"),
        ("_SimWorkload", "workload"),
        ("_SimCheck", "check"),
        ("_SimClient", "client"),
        ("_SimLoad", "workload"),
        ("_SimOp", "op"),
        ("_SimMeasure", "measure"),
        ("The monty syntax parser does not yet support", "This playground's Python does not have"),
    ];
    let message: String = message.chars().take(MESSAGE_CHARS_MAX).collect();
    let public =
        PUBLIC_NAMES.iter().fold(message, |message, (internal, public)| message.replace(internal, public));
    // Only the start of a word can be a prefix, so a program's own `max_sim_time` stays whole.
    let words = public.split_inclusive(|next: char| !next.is_alphanumeric() && next != '_');
    words.map(|word| word.trim_start_matches("_sim_").trim_start_matches("_Sim")).collect()
}
