//! Helpers that the judge's tests share.

pub mod handler;
pub mod timeline;

use protocol::TaskSpec;
use trace::{Diagnostic, Outcome, ScenarioReport, Severity};

pub fn spec(scenarios: &str) -> TaskSpec {
    TaskSpec { task: "test/test".into(), scenarios: scenarios.into(), ..TaskSpec::default() }
}

pub fn outcome<'a>(report: &'a ScenarioReport, name: &str) -> &'a Outcome {
    &report.checks.iter().find(|check| check.name == name).expect("the scenario declares the check").outcome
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
