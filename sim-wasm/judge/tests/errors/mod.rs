//! Tests that a mistake in Python is marked at the right code and comes with advice.

mod contexts;
mod missing;
mod missing_awaits;
mod table;
mod tracebacks;

use trace::Diagnostic;
use worker_api::{GivenFile, TaskSpec};

const SCENARIO: &str = r#"
from sim import scenario, cluster, client, check, activity, sleep, view

@scenario("A client sends requests", checks=["ran"])
async def play():
    cluster(nodes=2)
    c = client()
    for kind in REQUESTS:
        await c.call("n1", {"type": kind, "key": "x"}, timeout=100)
    await sleep(20)
    view("n1")
    check("ran", True, "")
    activity(True)
"#;

/// Returns a task that sends requests of these types. Its given code also imports `node` and `reply`.
fn task(requests: &[&str], given: &str) -> TaskSpec {
    let given = GivenFile { name: "given.py".into(), text: format!("from sim import node, reply\n{given}") };
    let scenarios = SCENARIO.replace("REQUESTS", &format!("{requests:?}"));
    TaskSpec { task: "test/test".into(), scenarios, given: vec![given], ..TaskSpec::default() }
}

/// Runs a program, and asserts that its diagnostics show no internal name.
fn diagnostics(task: &TaskSpec, program: &str) -> Vec<Diagnostic> {
    let diagnostics =
        judge::run(task, program, "play", 1).map_or_else(|errors| errors, |report| report.diagnostics);
    let shown = format!("{diagnostics:?}");
    for internal in ["_sim", "_Sim", "_lib_", "Repr(", "monty", "e0100"] {
        assert!(!shown.contains(internal), "{shown}");
    }
    diagnostics
}

/// Returns the code that the editor underlines.
fn marked_code(diagnostic: &Diagnostic, source: &str) -> String {
    let Some(frame) = diagnostic.own_frame() else { return String::new() };
    let line = source.lines().nth(frame.line as usize - 1).unwrap();
    line.chars().take(frame.column_end as usize - 1).skip(frame.column as usize - 1).collect()
}
