//! Runs the seeded random programs of `tests/cpython` in a node, and compares what they print with CPython's output.
//!
//! `$NETSPLIT_PROGRAMS` holds the arguments of `generate.py`.

use super::noise::with_noise;
use crate::common::{first_error, printed, spec};
use rand::SeedableRng as _;
use rand::rngs::SmallRng;
use std::process::Command;
use std::sync::LazyLock;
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
    let count = if testing::is_full_tier() { "12" } else { "3" };
    let arguments = std::env::var("NETSPLIT_PROGRAMS").unwrap_or_else(|_| count.to_owned());
    let output = Command::new(testing::python())
        .arg(concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/cpython/generate.py"))
        .args(arguments.split(' '))
        .output()
        .expect("Python is installed");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).unwrap().lines().map(|line| Value::from_json(line).unwrap()).collect()
}

/// `edit` changes the program in a way that must not change its output.
fn difference(case: &Value, edit: impl FnOnce(&str) -> String) -> Option<String> {
    let text = |field: &str| case.get(field).and_then(Value::as_text).unwrap();
    let Some(Value::List(expected)) = case.get("printed") else { panic!("{case}") };
    let program = edit(text("program"));
    let report = judge::run(&spec(SCENARIOS), &program, "runs", 1).unwrap();
    let mut printed = printed(&report).into_iter();
    let mut lines = expected.iter().map(Value::as_text).chain([None]).map(|line| (line, printed.next()));
    let problem = match first_error(&report.diagnostics) {
        Some(error) => format!("{} at line {:?}", error.message, error.line()),
        None => lines
            .find(|(expected, actual)| expected != actual)
            .map(|lines| format!("CPython and we print {lines:?}"))?,
    };
    let file = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join(text("name").replace(' ', "_") + ".py");
    std::fs::write(&file, program).unwrap();
    Some(format!("{}: {problem}\n", file.display()))
}

fn assert_programs_agree(mut edit: impl FnMut(&str) -> String) {
    static CASES: LazyLock<Vec<Value>> = LazyLock::new(generate);
    if testing::lacks(testing::NeededTool::Python) {
        return;
    }
    let differences: Vec<String> = CASES.iter().filter_map(|case| difference(case, &mut edit)).collect();
    println!("{} of {} programs differ", differences.len(), CASES.len());
    assert!(!CASES.is_empty() && differences.is_empty(), "{}", differences.concat());
}

#[test]
fn random_programs_print_what_cpython_prints() {
    assert_programs_agree(str::to_owned);
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn comments_and_unused_code_never_change_what_a_program_prints() {
    let mut rng = SmallRng::seed_from_u64(1);
    assert_programs_agree(|program| with_noise(program, &mut rng));
}
