//! Keeps a gap in Netsplit's Python from becoming a verdict on the program, even if the program catches the exception.
//!
//! A run that passes stays as it is, because the program may have a fallback. So does a check that failed before the refusal.

use trace::{Diagnostic, DiagnosticTopic, EventKind, Outcome, ScenarioReport};

/// Takes the report of a run that hasn't passed.
pub fn excuse(report: &mut ScenarioReport, refusal: Diagnostic) {
    let earlier = &report.trace.events[..refusal.event.map_or(0, |event| event.index())];
    for check in &mut report.checks {
        let is_violation = |kind: &EventKind| matches!(kind, EventKind::Violation { check: name, .. } if *name == check.name);
        if !earlier.iter().any(|event| is_violation(&event.kind)) {
            withdraw(&mut check.outcome, "Netsplit refused something");
        }
    }
    match report.diagnostics.iter_mut().find(|error| error.message == refusal.message) {
        Some(uncaught) => uncaught.topic = Some(DiagnosticTopic::Refusal),
        None => {
            let message = format!("the program met a limit of Netsplit, and went on: {}", refusal.message);
            report.diagnostics.insert(0, Diagnostic { message, ..refusal });
        }
    }
}

/// Makes a failure undecided. Its reason stays, because the program may also have a bug.
pub fn withdraw(outcome: &mut Outcome, cause: &str) {
    if let Some(reason) = outcome.failure_reason() {
        *outcome = Outcome::Unknown { reason: format!("{cause}, which may have caused this: {reason}") };
    }
}
