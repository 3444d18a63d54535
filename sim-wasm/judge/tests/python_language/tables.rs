//! Runs the generated tables of `tests/cpython/tables.py` in a node, beside CPython.
//!
//! A right expression must have CPython's result, or be a refusal. A wrong one must never be a refusal.
//! `--nocapture` shows the counts, and `$NETSPLIT_RUNS` sets the number of rows.

use crate::common::{format_diagnostics, printed, spec};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;
use std::process::Command;
use trace::{RunVerdict, ScenarioReport, Value};

const PRELUDE: &str = include_str!("../../../../tests/cpython/table_prelude.py");

const SCENARIOS: &str = r#"
from sim import activity, cluster, scenario, sleep

@scenario("A node starts")
async def starts():
    cluster(nodes=1)
    await sleep(1)
    activity(True)
"#;

/// One program tries this many cases, so that loading it costs little.
const BATCH_SIZE: usize = 250;

#[derive(Clone)]
struct Case {
    code: String,
    modules: Vec<String>,
    /// The outcome in CPython.
    expected: String,
    /// CPython rejects the case, but our manual says that it works.
    may_work: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum TableResult {
    Agrees,
    Refused,
    /// CPython raises an error, and we raise another one, or none.
    Lenient,
    /// We raise no error, as the manual says.
    Documented,
    /// The function is missing, so the call's arguments don't matter.
    Missing,
    Blamed,
    Differs,
    Excused,
}

fn is_error(outcome: &str) -> bool {
    outcome.starts_with("raises ")
}

fn generate(table: &str) -> Vec<Vec<Case>> {
    let mut python = Command::new(testing::python());
    python.args(["-B", concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/cpython/tables.py"), table]);
    let output = python.output().expect("Python is installed");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let items = |list: &Value| if let Value::List(items) = list { items.clone() } else { panic!("{list}") };
    let text = |value: &Value| value.as_text().unwrap().to_owned();
    let case = |case: &Value| Case {
        code: text(case.get("code").unwrap()),
        modules: items(case.get("modules").unwrap()).iter().map(text).collect(),
        expected: text(case.get("outcome").unwrap()),
        may_work: case.get("may_work") == Some(&Value::Bool(true)),
    };
    let lines = String::from_utf8(output.stdout).unwrap();
    lines.lines().map(|line| items(&Value::from_json(line).unwrap()).iter().map(case).collect()).collect()
}

/// The program ends with an error of its own. So its run fails, unless one of the cases is a refusal.
fn run(cases: &[&Case]) -> ScenarioReport {
    let modules: BTreeSet<&String> = cases.iter().flat_map(|case| &case.modules).collect();
    let mut program = PRELUDE.to_owned();
    modules.iter().for_each(|module| writeln!(program, "import {module}").unwrap());
    cases.iter().for_each(|case| writeln!(program, "print(outcome(lambda: {}))", case.code).unwrap());
    judge::run(&spec(SCENARIOS), &(program + "{}['end']\n"), "starts", 1).unwrap()
}

fn outcomes(cases: &[&Case]) -> Vec<String> {
    let report = run(cases);
    let lines = printed(&report);
    if lines.len() == cases.len() {
        return lines.into_iter().map(str::to_owned).collect();
    }
    assert!(cases.len() > 1, "{}: {}", cases[0].code, format_diagnostics(&report.diagnostics));
    cases.chunks(cases.len() / 2).flat_map(outcomes).collect()
}

/// Returns those of the cases that are refusals. Most batches have none.
fn refused<'a>(cases: &[&'a Case]) -> Vec<&'a str> {
    match cases {
        _ if cases.is_empty() || run(cases).verdict() == RunVerdict::Failed => Vec::new(),
        [only] => vec![&only.code],
        _ => cases.chunks(cases.len().div_ceil(8)).flat_map(refused).collect(),
    }
}

#[derive(Default)]
struct TableResults(BTreeMap<TableResult, Vec<String>>);

impl TableResults {
    /// Returns the result of each case.
    fn add(&mut self, cases: &[&Case]) -> Vec<TableResult> {
        cases.chunks(BATCH_SIZE).flat_map(|batch| self.add_batch(batch)).collect()
    }

    fn add_batch(&mut self, cases: &[&Case]) -> Vec<TableResult> {
        let results: Vec<_> = cases.iter().copied().zip(outcomes(cases)).collect();
        let is_missing = |actual: &str| matches!(actual, "raises AttributeError" | "raises NameError");
        let wrong = results.iter().filter(|(case, actual)| is_error(&case.expected) && !is_missing(actual));
        let excused = refused(&wrong.map(|(case, _)| *case).collect::<Vec<_>>());
        let judge = |(case, actual): &(&Case, String)| {
            let result = match (is_error(&case.expected), is_error(actual)) {
                _ if excused.contains(&&*case.code) => TableResult::Excused,
                _ if *actual == case.expected => TableResult::Agrees,
                (true, _) if is_missing(actual) => TableResult::Missing,
                (true, false) if case.may_work => TableResult::Documented,
                (true, _) => TableResult::Lenient,
                (false, true) if refused(&[case]).is_empty() => TableResult::Blamed,
                (false, true) => TableResult::Refused,
                (false, false) => TableResult::Differs,
            };
            let line = format!("{result:?}: {} gives {actual}, and in CPython {}", case.code, case.expected);
            self.0.entry(result).or_default().push(line);
            result
        };
        results.iter().map(judge).collect()
    }

    fn assert_none(&self, table: &str, forbidden: &[TableResult]) {
        let counts: BTreeMap<_, _> = self.0.iter().map(|(result, cases)| (result, cases.len())).collect();
        println!("{table}: {counts:?}");
        let others = self.0.iter().filter(|(result, _)| **result != TableResult::Agrees);
        let lines: Vec<&str> = others.flat_map(|(_, lines)| lines).map(String::as_str).collect();
        let file = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("{table}.txt"));
        std::fs::write(&file, lines.join("\n")).unwrap();
        let faults = forbidden.iter().filter_map(|result| self.0.get(result)).flatten();
        let faults: Vec<&str> = faults.take(20).map(String::as_str).collect();
        assert!(counts.contains_key(&TableResult::Agrees));
        assert!(faults.is_empty(), "{}\n{} lists all.", faults.join("\n"), file.display());
    }
}

const FAULTS: [TableResult; 3] = [TableResult::Blamed, TableResult::Differs, TableResult::Excused];

fn assert_table_holds(table: &str, forbidden: &[TableResult]) {
    if testing::lacks(testing::NeededTool::Python) {
        return;
    }
    let rows = testing::share_of(generate(table));
    let mut results = TableResults::default();
    results.add(&rows.iter().flatten().collect::<Vec<_>>());
    results.assert_none(table, forbidden);
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn a_stand_in_works_wherever_its_base_does() {
    if testing::lacks(testing::NeededTool::Python) {
        return;
    }
    let rows = testing::share_of(generate("stand_ins"));
    let mut plain = TableResults::default();
    let bases = plain.add(&rows.iter().map(|row| &row[0]).collect::<Vec<_>>());
    let working = rows.iter().zip(bases).filter(|(_, base)| *base == TableResult::Agrees);
    let mut varied = TableResults::default();
    varied.add(&working.flat_map(|(row, _)| &row[1..]).collect::<Vec<_>>());
    // Both tables are written before either fails.
    varied.assert_none("stand_ins", &[]);
    plain.assert_none("plain_values", &FAULTS);
    varied.assert_none("stand_ins", &FAULTS);
}

#[test]
fn an_operator_that_cpython_has_works_or_is_a_refusal() {
    assert_table_holds("operators", &FAULTS);
}

#[test]
fn a_keyword_that_cpython_has_works_or_is_a_refusal() {
    assert_table_holds("keyword_calls", &FAULTS);
}

#[test]
fn a_call_that_cpython_rejects_is_never_a_refusal() {
    assert_table_holds("wrong_calls", &FAULTS);
}

#[test]
fn a_pattern_is_a_mistake_exactly_if_cpython_rejects_it_except_for_a_late_flag() {
    assert_table_holds("patterns", &[&FAULTS[..], &[TableResult::Lenient, TableResult::Missing]].concat());
}
