//! Runs a snippet of Python as a scenario, with the nodes running `node.py`.

use trace::{Diagnostic, EventKind, FaultKind, ScenarioReport, Severity};
use worker_api::TaskSpec;

/// A node with one request type for each action that the tests need.
pub const NODE: &str = include_str!("node.py");

/// Wraps a body that calls `works(ok, reason)` in a complete scenario file.
pub fn scenarios(body: &str) -> String {
    let body: String = body.lines().map(|line| format!("    {line}\n")).collect();
    format!(
        r#"from sim import scenario, cluster, join, service, client, actor, actor_send, actor_reply, workload, net
from sim import fault, clock, disks, streams, wait_for, check, measure, watch, activity, heal, sleep, now, view, trace, gather, start, random
from sim import constant, crypto, uniform, exponential

def works(ok, reason):
    check("works", ok, f"{{reason}}")

@scenario("It works", checks=["works"])
async def play():
{body}    activity(True)
"#
    )
}

pub fn spec(body: &str) -> TaskSpec {
    TaskSpec { task: "test/test".into(), scenarios: scenarios(body), ..TaskSpec::default() }
}

/// Runs a body whose check is called `safe`.
pub fn run_with_safe_check(program: &str, body: &str) -> ScenarioReport {
    let text = scenarios(body).replace(r#"checks=["works"]"#, r#"checks=["safe"]"#);
    judge::run(&crate::common::spec(&text), program, "play", 1).expect("the scenario loads")
}

pub fn assert_passes(body: &str) -> ScenarioReport {
    assert_passes_with(NODE, body)
}

pub fn assert_passes_with(program: &str, body: &str) -> ScenarioReport {
    let report = judge::run(&spec(body), program, "play", 1).expect("the scenario loads");
    let errors: Vec<_> =
        report.diagnostics.iter().filter(|diagnostic| diagnostic.severity == Severity::Fatal).collect();
    assert!(report.passed() && errors.is_empty(), "{body}\n{:#?}\n{errors:#?}", report.checks);
    report
}

/// Asserts that at least one fault started and that all ended. Byzantine faults and disabled authentication
/// are ignored.
pub fn assert_faults_ended(report: &ScenarioReport) {
    let mut active = Vec::new();
    let mut started = 0;
    for event in &report.trace.events {
        match &event.kind {
            EventKind::FaultStart {
                kind: FaultKind::Byzantine { .. } | FaultKind::Unauthenticated, ..
            } => {}
            EventKind::FaultStart { fault, kind } => {
                started += 1;
                active.push((*fault, kind.clone()));
            }
            EventKind::FaultEnd { fault } => active.retain(|(id, _)| id != fault),
            _ => {}
        }
    }
    assert!(started > 0, "no fault began");
    assert!(active.is_empty(), "these faults are still active: {active:?}");
}

/// Returns the error that ended the run, and the text of its line.
pub fn fatal_error_and_line(body: &str) -> (Diagnostic, String) {
    let spec = spec(body);
    let report = judge::run(&spec, NODE, "play", 1).expect("the scenario loads");
    assert!(!report.passed());
    let diagnostic = report.diagnostics.into_iter().find(|diagnostic| diagnostic.severity == Severity::Fatal);
    let diagnostic = diagnostic.expect("the run has a fatal error");
    let line = diagnostic.line().and_then(|line| spec.scenarios.lines().nth(line as usize - 1));
    let line = line.unwrap_or_default().trim().to_owned();
    (diagnostic, line)
}
