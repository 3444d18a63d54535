//! Helpers that the judge's tests share.

pub mod handler;
pub mod timeline;

use trace::{Diagnostic, EventKind, Outcome, ScenarioReport, Severity};
use worker_api::TaskSpec;

pub fn spec(scenarios: &str) -> TaskSpec {
    TaskSpec { task: "test/test".into(), scenarios: scenarios.into(), ..TaskSpec::default() }
}

pub fn outcome<'a>(report: &'a ScenarioReport, name: &str) -> &'a Outcome {
    &report.checks.iter().find(|check| check.name == name).expect("the scenario declares the check").outcome
}

pub fn assert_clean(report: &ScenarioReport) {
    let diagnostics = format_diagnostics(&report.diagnostics);
    assert!(report.passed() && diagnostics.is_empty(), "{:?}\n{diagnostics}", report.checks);
}

/// Unlike [`assert_clean`], this allows notes.
pub fn assert_no_error(report: &ScenarioReport, label: &str) {
    let error = first_error(&report.diagnostics);
    assert!(error.is_none(), "{label}: {error:?}");
    assert!(report.checks.iter().all(|check| check.outcome == Outcome::Pass), "{label}: {:?}", report.checks);
}

pub fn printed(report: &ScenarioReport) -> Vec<&str> {
    let lines = report.trace.events.iter().filter_map(|event| match &event.kind {
        EventKind::Log { text, .. } => Some(text.as_str()),
        _ => None,
    });
    lines.collect()
}

/// Returns the first diagnostic that isn't a note.
pub fn first_error(diagnostics: &[Diagnostic]) -> Option<&Diagnostic> {
    diagnostics.iter().find(|diagnostic| diagnostic.severity != Severity::Note)
}

/// Formats one diagnostic per line, for assertion messages.
pub fn format_diagnostics(diagnostics: &[Diagnostic]) -> String {
    let line = |diagnostic: &Diagnostic| {
        format!(
            "  {:?} at line {:?}: {} ({:?})\n",
            diagnostic.severity,
            diagnostic.line(),
            diagnostic.message,
            diagnostic.advice
        )
    };
    diagnostics.iter().map(line).collect()
}
