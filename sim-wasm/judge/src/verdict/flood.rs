//! Recognises a failed run in which the nodes flood the network. Such runs are slow, so a Run ends after the first one.
//!
//! A flood never changes a verdict, because a wasteful program can still be right.

use std::collections::BTreeMap;
use trace::{Diagnostic, DiagnosticTopic, EventKind, Origin, ScenarioReport, Severity};
use worker_api::FLOOD;

/// A run with fewer messages is quick anyway.
const MESSAGES_MIN: u64 = 10_000;
/// So many requests would explain the messages.
const MESSAGES_PER_OPERATION_MAX: u64 = 20;
const LINK_MESSAGES_PER_SECOND_MAX: u64 = 1_000;

const ADVICE: &str = "Look for a handler that answers each response with a new request. The later scenarios don't run \
    until this one passes or sends fewer messages.";

pub fn note(report: &ScenarioReport) -> Option<Diagnostic> {
    let usual = MESSAGES_MIN.max(MESSAGES_PER_OPERATION_MAX * report.statistics.operations);
    if report.passed() || report.statistics.sent < usual {
        return None;
    }
    let mut counts: BTreeMap<_, u64> = BTreeMap::new();
    for event in &report.trace.events {
        if let EventKind::Send { from, to, .. } = event.kind {
            *counts.entry((event.at.as_ms() / 1_000, from, to)).or_default() += 1;
        }
    }
    let ((second, from, to), count) =
        counts.into_iter().find(|(_, count)| *count > LINK_MESSAGES_PER_SECOND_MAX)?;
    let [from, to] = [from, to].map(|id| &report.trace.processes[id.index()].name);
    let message =
        format!("{FLOOD}: {from} sent {count} messages to {to} between {second} s and {} s", second + 1);
    let note = Diagnostic::new(Severity::Note, Origin::Program, message, Some(ADVICE.to_owned()));
    Some(Diagnostic { topic: Some(DiagnosticTopic::Flood), ..note })
}
