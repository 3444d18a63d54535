//! Turns Python exceptions into diagnostics with a message, the author's source lines and advice.

use crate::api;
use crate::interpreter::{CONNECTION_ERROR, TOO_MANY_CALLS};
use crate::node::TOO_MANY_WAKEUPS;
use crate::source::PythonScript;
use monty_types::{ExcType, MontyException, StackFrame};
use trace::{Diagnostic, Origin, Severity, TracebackFrame};

/// Longer tracebacks lose their middle, because both ends are enough to understand a deep recursion.
const FRAMES_MAX: usize = 12;

/// Converts an exception to a diagnostic. `sources` pairs each script with its name in tracebacks; the
/// author's own script comes last.
pub fn diagnostic(
    exception: &MontyException,
    sources: &[(&PythonScript, &str)],
    severity: Severity,
) -> Diagnostic {
    let frame = |raw: &StackFrame| {
        let (script, _) = sources.iter().find(|(_, name)| *name == raw.filename)?;
        Some(frame(raw, script))
    };
    let mut frames: Vec<TracebackFrame> = exception.traceback().iter().filter_map(frame).collect();
    if frames.len() > FRAMES_MAX {
        frames.drain(FRAMES_MAX / 2..frames.len() - FRAMES_MAX / 2);
    }
    let origin = sources.last().map_or(Origin::Program, |(script, _)| script.origin);
    let given_file = frames.last().and_then(|frame| frame.file.as_deref());
    Diagnostic {
        severity,
        origin,
        process: None,
        event: None,
        message: exception_message(exception),
        advice: advice(exception, origin, given_file),
        frames,
        count: 1,
    }
}

fn frame(raw: &StackFrame, script: &PythonScript) -> TracebackFrame {
    let same_line = raw.start.line == raw.end.line;
    TracebackFrame {
        file: script.file.as_deref().map(str::to_owned),
        line: raw.start.line,
        column: raw.start.column,
        column_end: if same_line { raw.end.column } else { raw.start.column },
        function: raw.frame_name.clone(),
        code: shorten_line(script.line(raw.start.line)),
    }
}

/// Trims a source line and truncates it for display.
pub fn shorten_line(line: &str) -> String {
    const CODE_CHARS_MAX: usize = 200;
    let line = line.trim();
    match line.char_indices().nth(CODE_CHARS_MAX) {
        None => line.to_owned(),
        Some((end, _)) => format!("{}…", &line[..end]),
    }
}

fn exception_message(exception: &MontyException) -> String {
    let message = exception.message().unwrap_or_default();
    format_exception(&exception.exc_type().to_string(), &replace_internal_names(message))
}

/// Formats an exception as `Kind: text`, using the kind's name in programs.
pub fn format_exception(kind: &str, text: &str) -> String {
    let kind = if kind == CONNECTION_ERROR.to_string() { "ConnectionError" } else { kind };
    if text.is_empty() { kind.to_owned() } else { format!("{kind}: {text}") }
}

/// Truncates a message and replaces the prelude's internal names with the public ones.
pub fn replace_internal_names(message: &str) -> String {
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
        ("_SimDisks", "disks"),
        ("_SimStreams", "streams"),
        ("_SimTrace", "trace"),
        ("_SimWorkload", "workload"),
        ("_SimCheck", "check"),
        ("_SimClient", "client"),
        ("_SimLoad", "workload"),
        ("_SimOp", "op"),
        ("_sim_", ""),
        ("The monty syntax parser does not yet support", "This playground's Python does not have"),
    ];
    let message: String = message.chars().take(MESSAGE_CHARS_MAX).collect();
    PUBLIC_NAMES.iter().fold(message, |message, (internal, public)| message.replace(internal, public))
}

/// Returns the message and advice if a limit stopped the interpreter, or `None` if the program itself raised
/// the exception.
/// `subject` names the code that was running, such as "a handler".
pub fn limit_explanation(exception: &MontyException, subject: &str) -> Option<(String, String)> {
    let message = exception.message().unwrap_or_default();
    let (summary, advice) = match exception.exc_type() {
        ExcType::TimeoutError if message.contains("time limit exceeded") => (
            format!("{subject} didn't end: it computed for too long without waiting"),
            "Look for a loop that never ends. To wait, use `await sleep(ms)` in an `async def`.",
        ),
        ExcType::TimeoutError if message == TOO_MANY_CALLS => (
            format!("{subject} didn't end: it made more than 200,000 calls without waiting"),
            "Look for a loop that never ends. To wait, use `await sleep(ms)` in an `async def`.",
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
    Some((summary, advice.to_owned()))
}

/// Reports a handler whose printed lines exceeded the limit on effects.
pub fn too_many_effects(max: usize) -> Diagnostic {
    Diagnostic {
        severity: Severity::Error,
        origin: Origin::Program,
        process: None,
        event: None,
        message: format!("one handler did more than {max} things at once, so the rest was ignored"),
        advice: Some(TOO_MANY_EFFECTS_ADVICE.to_owned()),
        frames: Vec::new(),
        count: 1,
    }
}

const TOO_MANY_EFFECTS_ADVICE: &str = "Look for a loop that sends or logs forever.";

/// Returns advice for an exception. `given_file` is set if the task's given code raised it.
fn advice(exception: &MontyException, origin: Origin, given_file: Option<&str>) -> Option<String> {
    let message = exception.message().unwrap_or_default();
    let text = match exception.exc_type() {
        ExcType::NameError => return name_advice(message, origin, given_file),
        ExcType::ModuleNotFoundError => {
            return Some(format!(
                "You can't install packages here. These modules are available: {}.",
                modules().join(", ")
            ));
        }
        ExcType::NotImplementedError => return missing_feature_advice(message),
        ExcType::RecursionError => {
            "A function calls itself too many times. Add a case that ends the recursion, or write a loop."
        }
        ExcType::KeyError => {
            "The dict has no such key. `d.get(key)` returns None instead of raising an error."
        }
        ExcType::FileNotFoundError => {
            "Check with `disk.exists(name)` first. `disk.read_lines` returns [] if the file doesn't exist."
        }
        CONNECTION_ERROR => {
            "Connections can break or be refused. Catch the error with `try:` ... `except ConnectionError:`, and connect again."
        }
        ExcType::PermissionError => {
            "Programs can't open files here. Use the node's own disk: `from sim import disk`."
        }
        ExcType::SystemExit | ExcType::KeyboardInterrupt => {
            "This stops the whole node, like a crash. To end only this handler, use `return`."
        }
        ExcType::TypeError | ExcType::RuntimeError | ExcType::AttributeError | ExcType::ValueError => {
            return misuse_advice(message).or_else(|| usage_advice(message, origin));
        }
        _ => return None,
    };
    Some(text.to_owned())
}

fn modules() -> Vec<&'static str> {
    crate::polyfill::module_names()
}

/// Returns advice for common mistakes with `await`, views and limits.
fn misuse_advice(message: &str) -> Option<String> {
    const ADVICE: &[(&str, &str)] = &[
        (
            "'coroutine' object",
            "Write `await` before the call. Without it you get a coroutine instead of the result.",
        ),
        (
            "was not awaited",
            "Write `await` before the call. Without it you get a coroutine instead of the result.",
        ),
        (
            "can't be awaited",
            "Use `await` only for calls that wait: rpc, sleep, work, connect, disk.sync, a mailbox's take, or an `async def`.",
        ),
        (
            "isn't available in this task",
            "In this task you build it yourself. Use what the given code imports.",
        ),
        (
            "a view can only read",
            "Do this in a handler, store the result in a variable, and return the variable from the view.",
        ),
        ("things at once", TOO_MANY_EFFECTS_ADVICE),
        ("a message cannot hold more than", "Send only what the receiver doesn't have yet."),
        ("a message cannot hold that much", "Send only what the receiver doesn't have yet."),
        ("`await` doesn't work at the top level", "Put it into an `async def` with `@node.start` above it."),
        (
            "module 'asyncio'",
            "Only `asyncio.gather` is available. For background work, use `every` and `after`.",
        ),
        (
            "'NoneType' object is not callable",
            "You called something that is None. Was the name assigned another value, or did you write `f()` where `f` is expected?",
        ),
    ];
    ADVICE.iter().find(|(pattern, _)| message.contains(pattern)).map(|(_, advice)| (*advice).to_owned())
}

/// Shows the signature of the API function whose name starts the error message.
fn usage_advice(message: &str, origin: Origin) -> Option<String> {
    if origin != Origin::Program {
        return None;
    }
    let entry = api::NODE_PAGE.entry(message.split([':', ' ', '(']).next()?)?;
    Some(format!("Call it like this: `{}`.", entry.usage()))
}

fn name_advice(message: &str, origin: Origin, given_file: Option<&str>) -> Option<String> {
    let name = message.split('\'').nth(1)?;
    if let Some(file) = given_file {
        return Some(format!("The given code in {file} uses `{name}`, so your program has to define it."));
    }
    let table = if origin == Origin::Program { api::NODE } else { api::DIRECTOR };
    if api::internal_name(table, name).is_some() {
        return Some(format!("Import it: `from sim import {name}`."));
    }
    // Short names are close to too many others for a useful suggestion.
    if let Some(suggestion) = api::nearest(table, name).filter(|_| name.len() > 4) {
        return Some(format!("Did you mean `{suggestion}`? Import it: `from sim import {suggestion}`."));
    }
    match name {
        "callable" | "globals" | "locals" | "eval" | "exec" | "input" | "exit" | "quit" | "__import__" => {
            Some(format!("`{name}` is not part of this playground's Python."))
        }
        _ => Some(format!("There is no `{name}`. Check the spelling, and assign it before you use it.")),
    }
}

/// Suggests a replacement for a Python feature that the interpreter lacks.
fn missing_feature_advice(message: &str) -> Option<String> {
    const ADVICE: &[(&str, &str)] = &[
        ("'del'", "Write `d.pop(key)` instead of `del d[key]`, and `x = None` instead of `del x`."),
        ("yield", "Return a list instead of yielding one item at a time."),
        ("inherit", "Classes can't inherit here. Use functions, or store the other object in a field."),
        ("base class", "Classes can't inherit here. Use functions, or store the other object in a field."),
        ("async for", "Write a `for` loop with `await` inside."),
        ("async with", "Write `try:` ... `finally:` instead."),
        ("import *", "Name what you import: `from sim import node, send`."),
        ("decorator", "Call the function yourself instead of decorating with it."),
    ];
    let found = ADVICE.iter().find(|(pattern, _)| message.contains(pattern));
    found.map(|(_, advice)| (*advice).to_owned()).or_else(|| {
        Some(
            "This playground supports only a part of Python, and not this. Write it in a simpler way."
                .to_owned(),
        )
    })
}

/// Checks a line that doesn't parse for the most common mistakes.
pub fn syntax_advice(source: &str, line: u32) -> Option<String> {
    let text = source.lines().nth(line.saturating_sub(1) as usize)?.trim_end();
    let block_keywords =
        ["def ", "if ", "for ", "while ", "else", "elif ", "try", "except", "with ", "async def ", "class "];
    let opens_block = block_keywords.iter().any(|word| text.trim_start().starts_with(word));
    if opens_block && !text.ends_with(':') {
        return Some("A line that opens a block ends with a colon.".to_owned());
    }
    let opened = text.matches(['(', '[', '{']).count();
    let closed = text.matches([')', ']', '}']).count();
    (opened != closed).then(|| "Check the brackets in this line and the one above.".to_owned())
}
