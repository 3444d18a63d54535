//! Tests which uncaught exceptions fail a run whose checks all pass.

use crate::common::handler::{SCENARIO, program};
use crate::common::spec;
use worker_api::UNCAUGHT_ERROR;

/// Returns the failed checks. The statement runs in a timer, so the client still gets its response.
fn failed_checks(statement: &str, fault: &str) -> Vec<String> {
    let timer = format!("import json\ntable = {{1: 1}}\nitems = {{1}}\nasync def tick():\n    {statement}\n");
    let scenarios = SCENARIO
        .replace("client, ", "client, net, ")
        .replace("c = client()", &format!("c = client(); {fault}"));
    let report =
        judge::run(&spec(&scenarios), &program(&timer, "after(1, tick)\nawait sleep(50)"), "go", 1).unwrap();
    assert!(crate::common::first_error(&report.diagnostics).is_some(), "{statement} must raise");
    report.checks.into_iter().filter(|check| !check.outcome.is_pass()).map(|check| check.name).collect()
}

#[test]
fn a_programming_error_fails_the_run() {
    for statement in [
        "table[2]",
        "table + 1",
        "table.size",
        "[][0]",
        "1 // 0",
        "assert not table",
        "[].remove(1)",
        "json.loads('{')",
        "for key in table: table[key + 1] = 1",
        "for item in items: items.add(item + 1)",
    ] {
        assert_eq!(failed_checks(statement, "pass"), [UNCAUGHT_ERROR], "{statement}");
    }
    assert_eq!(failed_checks("table[2]", "net.corrupt(1, 2)"), [UNCAUGHT_ERROR]);
}

#[test]
fn an_error_that_a_fault_can_cause_does_not() {
    for (statement, fault) in [
        ("await rpc('n2', {'type': 'ping'}, timeout=5)", "net.drop('ping')"),
        ("await connect('n2')", "fault.kill('n2')"),
        ("json.loads('{')", "net.corrupt(1, 2)"),
        ("raise RuntimeError('no quorum')", "pass"),
    ] {
        assert!(failed_checks(statement, fault).is_empty(), "{statement}");
    }
}
