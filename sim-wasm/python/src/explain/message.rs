//! Formats the text of a diagnostic, without the names that only Netsplit and its interpreter use.

use crate::director::demangle;
use crate::interpreter::CONNECTION_ERROR;
use crate::polyfill::carried_exception;
use crate::scan::has_word;
use monty_types::{ExcType, MontyException};
use trace::DiagnosticTopic;

/// Programs raise other exceptions on purpose, to give up on a request.
const PROGRAMMING_ERRORS: &str = "AssertionError AttributeError ImportError IndexError KeyError ModuleNotFoundError \
    NameError NotImplementedError RecursionError StopIteration TypeError UnboundLocalError ZeroDivisionError";
const PARSING_ERRORS: &str = "JSONDecodeError UnicodeDecodeError ValueError";
/// Python has no type of its own for these cases of `RuntimeError`, so the interpreter's text is the only source.
const CHANGES_DURING_LOOPS: [&str; 2] = ["dictionary changed size", "Set changed size"];

/// Trims a source line and truncates it for display.
pub fn shorten_line(line: &str) -> String {
    const CODE_CHARS_MAX: usize = 200;
    let line = line.trim_start_matches('\u{FEFF}').trim();
    match line.char_indices().nth(CODE_CHARS_MAX) {
        None => line.to_owned(),
        Some((end, _)) => format!("{}…", &line[..end]),
    }
}

/// Returns the type and text of an exception as the author should read them.
pub fn public_exception(exception: &MontyException) -> (ExcType, String) {
    let text = demangle(exception.message().unwrap_or_default());
    if carried_exception(&text).is_some() {
        return (exception.exc_type(), text);
    }
    let function =
        text.split('\'').nth(1).filter(|_| text.ends_with("cannot suspend in this synchronous context"));
    match function {
        // The interpreter takes the call of any undefined name for a call of the host.
        Some(name) if text.starts_with("external") && !name.starts_with("_sim_") => {
            (ExcType::NameError, format!("name '{name}' is not defined"))
        }
        Some(_) => {
            let text =
                "this call can't run inside a function that Python itself calls, such as a `defaultdict`'s";
            (exception.exc_type(), text.to_owned())
        }
        None => (exception.exc_type(), replace_internal_names(&text)),
    }
}

/// Formats an exception as `Kind: text`, using the kind's name in programs.
pub fn format_exception(kind: &str, text: &str) -> String {
    let (kind, text) = carried_exception(text).unwrap_or((kind, text));
    let kind = if kind == CONNECTION_ERROR.to_string() { "ConnectionError" } else { kind };
    let (kind, text) = (kind.trim_start_matches("json."), replace_internal_names(text));
    if text.is_empty() { kind.to_owned() } else { format!("{kind}: {text}") }
}

/// Says whether an exception can fail a run. It takes the arguments of [`format_exception`].
pub fn exception_topic(kind: &str, text: &str) -> Option<DiagnosticTopic> {
    let (kind, text) = carried_exception(text).unwrap_or((kind, text));
    let is_change_during_loop =
        kind == "RuntimeError" && CHANGES_DURING_LOOPS.iter().any(|start| text.starts_with(start));
    if is_change_during_loop || has_word(PROGRAMMING_ERRORS, kind) {
        return Some(DiagnosticTopic::ProgrammingError);
    }
    has_word(PARSING_ERRORS, kind.trim_start_matches("json.")).then_some(DiagnosticTopic::ParsingError)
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
        ("_Sim", ""),
        ("_sim_", ""),
        ("The monty syntax parser does not yet support", "This playground's Python does not have"),
    ];
    let message: String = message.chars().take(MESSAGE_CHARS_MAX).collect();
    PUBLIC_NAMES.iter().fold(message, |message, (internal, public)| message.replace(internal, public))
}
