//! Runs the seeded random programs of `tests/cpython` in a node, and compares what they print with CPython's output.
//!
//! `$NETSPLIT_PROGRAMS` holds the arguments of `generate.py`, and `$PYTHON` names CPython 3.11 or later.

use crate::common::{first_error, printed, spec};
use std::process::Command;
use trace::Value;

const SCENARIOS: &str = r#"
from sim import activity, cluster, scenario, sleep

@scenario("A node runs for an hour")
async def runs():
    cluster(nodes=1)
    await sleep(3_600_000)
    activity(True)
"#;

fn generate() -> Vec<Value> {
    let setting = |name: &str, default: &str| std::env::var(name).unwrap_or_else(|_| default.to_owned());
    let output = Command::new(setting("PYTHON", "python3"))
        .arg(concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/cpython/generate.py"))
        .args(setting("NETSPLIT_PROGRAMS", "12").split(' '))
        .output()
        .expect("Python is installed");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).unwrap().lines().map(|line| Value::from_json(line).unwrap()).collect()
}

fn difference(case: &Value) -> Option<String> {
    let text = |field: &str| case.get(field).and_then(Value::as_text).unwrap();
    let Some(Value::List(expected)) = case.get("printed") else { panic!("{case}") };
    let report = judge::run(&spec(SCENARIOS), text("program"), "runs", 1).unwrap();
    let mut printed = printed(&report).into_iter();
    let mut lines = expected.iter().map(Value::as_text).chain([None]).map(|line| (line, printed.next()));
    let problem = match first_error(&report.diagnostics) {
        Some(error) => format!("{} at line {:?}", error.message, error.line()),
        None => lines
            .find(|(expected, actual)| expected != actual)
            .map(|lines| format!("CPython and we print {lines:?}"))?,
    };
    let file = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join(text("name").replace(' ', "_") + ".py");
    std::fs::write(&file, text("program")).unwrap();
    Some(format!("{}: {problem}\n", file.display()))
}

#[test]
fn random_programs_print_what_cpython_prints() {
    let cases = generate();
    let differences: Vec<String> = cases.iter().filter_map(difference).collect();
    println!("{} of {} programs differ", differences.len(), cases.len());
    assert!(!cases.is_empty() && differences.is_empty(), "{}", differences.concat());
}
