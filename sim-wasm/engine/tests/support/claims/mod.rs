//! The claims that a golden scenario can make. Each is a sentence with a function that checks it on a trace.

mod communication;
mod reads;
mod requests;

use requests::requests;
use trace::{EventKind, ProcessId, Time, Trace, Value};

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ClaimVerdict {
    Holds,
    Broken(String),
    /// The trace has no event that the claim applies to.
    Vacuous,
}

/// A `*` matches a name or a number.
pub const CLAIM_PATTERNS: &[&str] = &[
    "every question is answered",
    "no answer takes longer than * ms",
    "no time goes back",
    "the true time is within every interval",
    "what was answered is read back",
    "what was not answered is not read back",
    "nothing is read twice",
    "nothing is made up",
    "what is read is in order",
    "the log and its copy hold the same",
    "* and * hold the same",
    "everybody hears everybody",
    "everybody speaks for himself",
    "no secret gets out",
    "no two leases overlap",
    "* reads what * says",
    "* reads what * says within * ms",
    "both ends of every connection learn of its end",
];

pub fn check_claim(claim: &str, trace: &Trace) -> ClaimVerdict {
    let pattern = find_pattern(claim).unwrap_or_else(|| panic!("unknown claim {claim:?}"));
    let arguments: Vec<&str> = pattern
        .split(' ')
        .zip(claim.split(' '))
        .filter_map(|(word, actual)| (word == "*").then_some(actual))
        .collect();
    match (pattern, &arguments[..]) {
        ("every question is answered", _) => requests::all_get_responses(trace),
        ("no answer takes longer than * ms", [limit]) => requests::responses_within(trace, limit),
        ("no time goes back", _) => requests::clocks_are_monotonic(trace),
        ("the true time is within every interval", _) => requests::true_time_within(trace),
        ("what was answered is read back", _) => reads::acknowledged_writes_are_read(trace),
        ("what was not answered is not read back", _) => reads::unacknowledged_writes_are_not_read(trace),
        ("nothing is read twice", _) => reads::no_duplicates(trace),
        ("nothing is made up", _) => reads::only_written_values(trace),
        ("what is read is in order", _) => reads::in_order(trace),
        ("the log and its copy hold the same", _) => reads::copy_is_the_same(trace),
        ("* and * hold the same", [one, other]) => reads::hold_the_same(trace, one, other),
        ("everybody hears everybody", _) => communication::fully_connected(trace),
        ("everybody speaks for himself", _) => communication::no_forged_senders(trace),
        ("no secret gets out", _) => communication::no_secret_leaks(trace),
        ("no two leases overlap", _) => communication::no_leases_overlap(trace),
        ("* reads what * says", [reader, writer]) => communication::reads_match_writes(trace, reader, writer),
        ("* reads what * says within * ms", [reader, writer, limit]) => {
            communication::reads_in_time(trace, reader, writer, limit)
        }
        ("both ends of every connection learn of its end", _) => {
            communication::no_half_open_connections(trace)
        }
        _ => unreachable!("{pattern:?} has no check"),
    }
}

pub fn find_pattern(claim: &str) -> Option<&'static str> {
    let matches = |pattern: &&&str| {
        let (words, actual): (Vec<&str>, Vec<&str>) =
            (pattern.split(' ').collect(), claim.split(' ').collect());
        words.len() == actual.len()
            && words.iter().zip(&actual).all(|(word, actual)| *word == "*" || word == actual)
    };
    CLAIM_PATTERNS.iter().find(matches).copied()
}

/// Builds a verdict from the number of checked cases and the first failure.
fn verdict(cases: usize, reason: Option<String>) -> ClaimVerdict {
    match (cases, reason) {
        (0, _) => ClaimVerdict::Vacuous,
        (_, Some(reason)) => ClaimVerdict::Broken(reason),
        (_, None) => ClaimVerdict::Holds,
    }
}

fn name(trace: &Trace, process: ProcessId) -> &str {
    &trace.processes[process.index()].name
}

fn format_values(values: &[Value]) -> String {
    Value::List(values.to_vec()).to_json()
}

fn log_lines(trace: &Trace) -> impl Iterator<Item = (Time, ProcessId, &str)> {
    trace.events.iter().filter_map(|event| match &event.kind {
        EventKind::Log { process, text } => Some((event.at, *process, text.as_str())),
        _ => None,
    })
}
