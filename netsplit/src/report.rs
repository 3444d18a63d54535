//! Formats a report as plain text or JSON: the statistics, every check with its reason and witness, and every
//! error with its line. `file` always has the names under which the learner knows the program's files.

use crate::operation_chart::format_operations;
use crate::program_paths::{PathAndLine, ProgramPaths};
use crate::terminal::{ERROR, FAIL, FATAL, NOTE, PASS, UNDECIDED};
use serde_json::{Value as Json, json};
use std::fmt::Write as _;
use trace::{
    CheckReport, Diagnostic, EventId, EventKind, Origin, Outcome, RunVerdict, ScenarioReport, Severity,
    Statistics, Time, Trace, TracebackFrame, describe,
};

/// At most this many events are printed per check.
const WITNESS_EVENTS_MAX: usize = 12;

#[must_use]
pub fn format_report(file: &ProgramPaths, report: &ScenarioReport) -> String {
    let mut out = String::new();
    let _ = writeln!(out, "{}: {}", report.scenario, report.title);
    let _ = writeln!(out, "  seed {}, {}", report.seed, format_statistics(&report.statistics));
    // Errors and notes come first, because they are the likely cause of a failed check. An error in given code isn't.
    let mut diagnostics = format_diagnostics_in(file, &report.diagnostics, Some(&report.trace));
    if program_errors(report).next().is_none() || report.leading_error().is_some() || report.passed() {
        out += &std::mem::take(&mut diagnostics);
    }
    for check in &report.checks {
        write_check(&mut out, &report.trace, check);
    }
    out += &diagnostics;
    out += &crate::invariant::format_results(report);
    for figure in &report.figures {
        let line = format!("  {}: {} {}", figure.name, figure.value, figure.unit);
        let _ = writeln!(out, "{}", line.trim_end());
    }
    let _ = writeln!(out, "  digest {}", report.digest);
    out
}

/// Formats a run whose error has been shown already, with the last fault before that error.
#[must_use]
pub fn format_after_fault(report: &ScenarioReport, fault: EventId) -> String {
    let ScenarioReport { scenario, title, seed, trace, .. } = report;
    let at = trace.time_of(fault).expect("the fault is an event of this run");
    let mut out = format!("{scenario}: {title}\n");
    let _ =
        writeln!(out, "  {ERROR} with seed {seed}. It follows a fault, so its cause can be an earlier step.");
    let _ = writeln!(out, "  last fault before it, at {at}: {}", describe(trace, fault));
    for check in &report.checks {
        write_check(&mut out, trace, check);
    }
    out + &crate::invariant::format_results(report)
}

/// Formats a run whose error has been shown already, with the failed check that stands beside that error.
#[must_use]
pub fn format_beside_error(report: &ScenarioReport, check: &CheckReport) -> String {
    let ScenarioReport { scenario, title, seed, trace, .. } = report;
    let mut out = format!("{scenario}: {title}\n");
    let _ = writeln!(out, "  error with seed {seed}, and a check fails too. Add --trace to see all checks.");
    write_check(&mut out, trace, check);
    out + &crate::invariant::format_results(report)
}

/// Formats a run that a limit has left undecided, and whose errors have been shown already.
#[must_use]
pub fn format_at_limit(report: &ScenarioReport, limit: &Diagnostic) -> String {
    let ScenarioReport { scenario, title, seed, .. } = report;
    let invariants = crate::invariant::format_results(report);
    format!(
        "{scenario}: {title}\n  {UNDECIDED:5} no verdict with seed {seed}: {}\n{invariants}",
        limit.message
    )
}

/// Names a run that hasn't passed, so that nobody has to wait for the end of a long command.
pub fn note_failure(report: &ScenarioReport) {
    let failed = report
        .checks
        .iter()
        .find(|check| check.outcome.is_fail())
        .map(|check| format!("{} fails", check.name));
    let cause = report.fatal_error().map(|error| error.message.clone()).or(failed);
    let ScenarioReport { scenario, seed, .. } = report;
    match report.verdict() {
        RunVerdict::Passed => {}
        RunVerdict::Failed => {
            note_found(scenario, *seed, cause.as_deref().unwrap_or("the program has an error"))
        }
        RunVerdict::Undecided => {
            crate::terminal::note(&format!("{scenario} has no verdict with seed {seed}"))
        }
    }
}

pub fn note_found(scenario: &str, seed: u64, cause: &str) {
    crate::terminal::note(&format!("Found in {scenario} with seed {seed}: {cause}"));
}

fn format_statistics(statistics: &Statistics) -> String {
    let Statistics { duration, events, sent, delivered, dropped, operations, succeeded } = statistics;
    format!(
        "{duration} simulated, {events} events, {sent} messages sent, {delivered} delivered, {dropped} dropped, \
         {succeeded} of {operations} operations succeeded"
    )
}

fn write_check(out: &mut String, trace: &Trace, check: &CheckReport) {
    let name = &check.name;
    match &check.outcome {
        Outcome::Pass => {
            let _ = writeln!(out, "  {PASS:5} {name}");
            out.extend(check.blind_spots.iter().map(|sentence| format!("          {sentence}\n")));
        }
        Outcome::Unknown { reason } => {
            let _ = writeln!(out, "  {UNDECIDED:5} {name}: undecided: {reason}");
        }
        Outcome::Fail { witness, reason, .. } => {
            let _ = writeln!(out, "  {FAIL:5} {name}: {}", trace::with_commas_in_times(reason));
            out.extend(witness_lines(trace, witness).iter().map(|line| format!("          {line}\n")));
        }
    }
}

/// Operations are drawn as a chart if they have an order to show. All other events are listed.
fn witness_lines(trace: &Trace, witness: &[EventId]) -> Vec<String> {
    let chart = format_operations(trace, witness);
    let is_drawn = |event: &EventId| {
        let kind = trace.events.get(event.index()).map(|event| &event.kind);
        chart.is_some() && matches!(kind, Some(EventKind::Invoke { .. } | EventKind::Return { .. }))
    };
    let listed: Vec<_> = witness.iter().filter(|event| !is_drawn(event)).collect();
    let mut lines = chart.unwrap_or_default();
    lines.extend(listed.iter().take(WITNESS_EVENTS_MAX).map(|event| event_line(trace, **event)));
    if listed.len() > WITNESS_EVENTS_MAX {
        lines.push(format!("and {} more", listed.len() - WITNESS_EVENTS_MAX));
    }
    lines
}

/// Returns the exceptions and other errors of the learner's program, without notes.
pub fn program_errors(report: &ScenarioReport) -> impl Iterator<Item = &Diagnostic> {
    report
        .diagnostics
        .iter()
        .filter(|found| found.origin == Origin::Program && found.severity != Severity::Note)
}

/// Formats diagnostics about a program that has no file.
#[must_use]
pub fn format_diagnostics(diagnostics: &[Diagnostic]) -> String {
    format_diagnostics_in(&ProgramPaths::single("program"), diagnostics, None)
}

/// Formats diagnostics with their stack frames. Process names come from the trace.
#[must_use]
pub fn format_diagnostics_in(
    file: &ProgramPaths,
    diagnostics: &[Diagnostic],
    trace: Option<&Trace>,
) -> String {
    let mut out = String::new();
    diagnostics.iter().for_each(|diagnostic| write_diagnostic(&mut out, file, diagnostic, trace));
    out
}

const fn severity_name(severity: Severity) -> &'static str {
    match severity {
        Severity::Note => NOTE,
        Severity::Error => ERROR,
        Severity::Fatal => FATAL,
    }
}

fn write_diagnostic(out: &mut String, file: &ProgramPaths, diagnostic: &Diagnostic, trace: Option<&Trace>) {
    let severity = severity_name(diagnostic.severity);
    let process = diagnostic.process.zip(trace).and_then(|(id, trace)| trace.processes.get(id.index()));
    // Equal errors of several nodes are counted together.
    let first = if diagnostic.count > 1 { ", first" } else { "" };
    let in_process = process.map(|info| format!("{first} in {}", info.name)).unwrap_or_default();
    let times = if diagnostic.count > 1 { format!(", {} times", diagnostic.count) } else { String::new() };
    let message = file.message_of(diagnostic);
    let advice = file.advice_of(diagnostic);
    let _ = writeln!(out, "  {severity}{times}{in_process}: {message}");
    for frame in &diagnostic.frames {
        let function = frame.function.as_ref().map(|name| format!(" in {name}")).unwrap_or_default();
        let PathAndLine { path: file, line } = place_of(frame, diagnostic.origin, file);
        let _ = writeln!(out, "          {file}:{line}{function}: {}", frame.code);
    }
    if let Some(advice) = advice {
        let _ = writeln!(out, "          {advice}");
    }
}

/// Returns the file of a frame, and the line in that file.
fn place_of<'a>(frame: &'a TracebackFrame, origin: Origin, program: &'a ProgramPaths) -> PathAndLine<'a> {
    match (frame.file.as_deref(), origin) {
        (Some(given), _) => PathAndLine { path: given, line: frame.line },
        (None, Origin::Program) => program.locate(frame.line),
        (None, Origin::Scenario) => PathAndLine { path: "scenarios.py", line: frame.line },
        (None, Origin::Playground) => PathAndLine { path: "playground", line: frame.line },
    }
}

/// `docs/command-line.md` describes the fields.
#[must_use]
pub fn report_as_json(file: &ProgramPaths, report: &ScenarioReport, with_events: bool) -> Json {
    let mut fields = json!({
        "scenario": report.scenario,
        "title": report.title,
        "seed": report.seed,
        "passed": report.passed(),
        "verdict": match report.verdict() {
            RunVerdict::Passed => "pass",
            RunVerdict::Failed => "fail",
            RunVerdict::Undecided => "unknown",
        },
        "checks": report.checks.iter().map(check_as_json).collect::<Json>(),
        "errors": diagnostics_as_json(file, &report.diagnostics),
        "figures": report.figures,
        "statistics": report.statistics,
        "digest": report.digest.to_string(),
    });
    if let Some(broken) = &report.broken_invariant {
        fields["broken_invariant"] = crate::invariant::as_json(broken);
    }
    if !report.held_invariants.names.is_empty() {
        fields["held_invariants"] = json!(report.held_invariants);
    }
    if with_events {
        let event = |(event, id): (&trace::Event, u32)| json!({"at_us": event.at.0, "text": event_text(&report.trace, EventId(id))});
        fields["events"] = report.trace.events.iter().zip(0..).map(event).collect();
    }
    fields
}

fn check_as_json(check: &CheckReport) -> Json {
    let mut fields = outcome_as_json(&check.name, &check.outcome);
    if !check.blind_spots.is_empty() {
        fields["blind_spots"] = json!(check.blind_spots);
    }
    fields
}

#[must_use]
pub fn outcome_as_json(check: &str, outcome: &Outcome) -> Json {
    let (verdict, reason) = match outcome {
        Outcome::Pass => ("pass", None),
        Outcome::Fail { reason, .. } => ("fail", Some(reason)),
        Outcome::Unknown { reason } => ("unknown", Some(reason)),
    };
    json!({"check": check, "verdict": verdict, "reason": reason})
}

#[must_use]
pub fn diagnostics_as_json(file: &ProgramPaths, diagnostics: &[Diagnostic]) -> Json {
    let as_json = |diagnostic: &Diagnostic| {
        let frame = diagnostic.own_frame().or(diagnostic.frames.last());
        let place = frame.map(|frame| place_of(frame, diagnostic.origin, file));
        let message = file.message_of(diagnostic);
        let advice = file.advice_of(diagnostic);
        json!({
            "severity": severity_name(diagnostic.severity),
            "message": message,
            "advice": advice,
            "file": place.map(|place| place.path),
            "line": place.map(|place| place.line),
            "count": diagnostic.count,
        })
    };
    diagnostics.iter().map(as_json).collect()
}

/// Formats an event as its time, ID and description.
#[must_use]
pub fn event_line(trace: &Trace, event: EventId) -> String {
    let at = trace.time_of(event).unwrap_or(Time::ZERO);
    format!("{:>12}  #{:<5} {}", at.to_string(), event.0, event_text(trace, event))
}

/// A log line stays whole, because the terminal has no other place that shows it.
fn event_text(trace: &Trace, event: EventId) -> String {
    if let Some(EventKind::Log { process, text }) = trace.events.get(event.index()).map(|event| &event.kind)
        && let Some(author) = trace.processes.get(process.index())
    {
        return format!("{} logs: {text}", author.name);
    }
    describe(trace, event)
}

/// Formats the whole trace, one event per line.
#[must_use]
pub fn transcript(trace: &Trace) -> String {
    let events = (0..).take(trace.events.len()).map(EventId);
    events.map(|event| event_line(trace, event) + "\n").collect()
}

/// Returns the most relevant reason for a failed run, on one line.
#[must_use]
pub fn failure_reason(report: &ScenarioReport) -> String {
    let describe_check = |check: &CheckReport| match &check.outcome {
        Outcome::Pass => None,
        Outcome::Fail { reason, .. } => Some(format!("{}: {reason}", check.name)),
        Outcome::Unknown { reason } => Some(format!("{} is undecided: {reason}", check.name)),
    };
    let fatal = report.fatal_error().map(proof::diagnostic_line);
    // A fatal error can leave checks undecided, so it takes priority over them.
    let first_failed = report.checks.iter().find(|check| check.outcome.is_fail()).and_then(describe_check);
    first_failed
        .or(fatal)
        .or_else(|| report.checks.iter().find_map(describe_check))
        .unwrap_or_else(|| "The scenario has no checks".to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;
    use trace::{Digest, Event, EventKind, ProcessId, ProcessInfo, ProcessKind};

    fn index_error() -> Diagnostic {
        let frame = TracebackFrame {
            file: None,
            line: 3,
            column: 1,
            column_end: 2,
            function: Some("f".to_owned()),
            code: "x[0]".to_owned(),
        };
        Diagnostic {
            severity: Severity::Error,
            origin: Origin::Program,
            process: Some(ProcessId(0)),
            event: None,
            message: "IndexError: list index out of range".to_owned(),
            advice: Some("Look at the length first.".to_owned()),
            frames: vec![frame],
            count: 2,
            topic: None,
        }
    }

    fn report() -> ScenarioReport {
        let n1 = ProcessInfo { name: "n1".to_owned(), kind: ProcessKind::Node };
        let start = EventKind::Start { process: ProcessId(0), incarnation: 1 };
        let trace =
            Trace { processes: vec![n1], events: vec![Event { at: Time(1_500), cause: None, kind: start }] };
        let fail = Outcome::fail(vec![EventId(0)], "got 5".to_owned());
        let unknown = Outcome::Unknown { reason: "never asked".to_owned() };
        let check = CheckReport::new;
        ScenarioReport {
            scenario: "calm".to_owned(),
            title: "Nothing goes wrong".to_owned(),
            seed: 7,
            checks: vec![check("activity", unknown), check("echoed", fail), check("other", Outcome::Pass)],
            diagnostics: vec![index_error()],
            statistics: Statistics::default(),
            broken_invariant: None,
            held_invariants: trace::HeldInvariants::default(),
            figures: Vec::new(),
            digest: Digest::of(&trace),
            trace,
        }
    }

    #[test]
    fn a_report_has_messages_events_and_lines() {
        let text = format_report(&ProgramPaths::single("mine.py"), &report());
        let expected = "calm: Nothing goes wrong
  seed 7, 0 ms simulated, 0 events, 0 messages sent, 0 delivered, 0 dropped, 0 of 0 operations succeeded
  error, 2 times, first in n1: IndexError: list index out of range
          mine.py:3 in f: x[0]
          Look at the length first.
  ?     activity: undecided: never asked
  FAIL  echoed: got 5
                1.5 ms  #0     n1 starts
  pass  other
";
        assert!(text.starts_with(expected), "{text}");
    }

    #[test]
    fn a_failed_check_takes_priority_over_an_undecided_one() {
        assert_eq!(failure_reason(&report()), "echoed: got 5");
    }
}
