//! An uncaught programming error fails a run. An exception that a fault can cause, such as a timeout, doesn't.

use protocol::UNCAUGHT_ERROR;
use trace::{CheckReport, Diagnostic, EventKind, FaultKind, Origin, Outcome, Severity, Trace};

/// The messages of programming errors begin like this. Programs raise other exceptions on purpose, to give up on a request.
const PROGRAMMING_ERRORS: [&str; 15] = [
    "AssertionError",
    "AttributeError",
    "ImportError",
    "IndexError",
    "KeyError",
    "ModuleNotFoundError",
    "NameError",
    "NotImplementedError",
    "RecursionError",
    "RuntimeError: dictionary changed size",
    "RuntimeError: Set changed size",
    "StopIteration",
    "TypeError",
    "UnboundLocalError",
    "ZeroDivisionError",
];

/// A parser raises these for damaged data, so they count only in a run that has none.
const PARSING_ERRORS: [&str; 3] = ["JSONDecodeError", "UnicodeDecodeError", "ValueError"];

/// Returns a failed check for the first programming error.
pub fn failed_check(diagnostics: &[Diagnostic], trace: &Trace) -> Option<CheckReport> {
    let mut errors = diagnostics
        .iter()
        .filter(|found| found.severity == Severity::Error && found.origin == Origin::Program);
    let error = errors.find(|error| is_programming_error(&error.message, trace))?;
    let node = &trace.processes.get(error.process?.index())?.name;
    let reason = format!("All other checks passed, but {node} raised {}", error.message);
    let outcome = Outcome::fail(error.event.into_iter().collect(), reason);
    Some(CheckReport::new(UNCAUGHT_ERROR, outcome))
}

pub fn is_programming_error(message: &str, trace: &Trace) -> bool {
    let is_one_of = |kinds: &[&str]| kinds.iter().any(|kind| message.starts_with(kind));
    is_one_of(&PROGRAMMING_ERRORS) || (is_one_of(&PARSING_ERRORS) && !has_damaged_data(trace))
}

fn has_damaged_data(trace: &Trace) -> bool {
    use FaultKind::{Byzantine, Corruption, Disk, Falsification, Interception};
    trace.events.iter().any(|event| match &event.kind {
        EventKind::FaultStart { kind, .. } => matches!(
            kind,
            Byzantine { .. } | Corruption { .. } | Disk { .. } | Falsification { .. } | Interception { .. }
        ),
        _ => false,
    })
}
