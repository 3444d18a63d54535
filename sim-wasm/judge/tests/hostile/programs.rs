//! Tests hostile programs of nodes. They are in the Python files of this folder, and `cases.rs` describes
//! their format.

use super::cases::{HostileCase, SCENARIO, check_cases, check_exhausting_cases, parse_cases};
use crate::common::spec;
use worker_api::debug::RepeatedRun;

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn infinite_loops_are_stopped() {
    check_exhausting_cases(&parse_cases(include_str!("loops.py")));
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn floods_are_limited() {
    check_cases(&parse_cases(include_str!("floods.py")));
}

#[test]
fn unsupported_values_are_rejected() {
    check_cases(&parse_cases(include_str!("values.py")));
}

#[test]
fn invalid_arguments_are_reported_with_the_expected_form() {
    check_cases(&parse_cases(include_str!("calls.py")));
}

#[test]
fn python_errors_are_explained() {
    check_cases(&parse_cases(include_str!("python.py")));
}

#[test]
fn unbounded_allocation_is_stopped() {
    check_exhausting_cases(&parse_cases(include_str!("memory.py")));
}

#[test]
fn invalid_sources_are_rejected() {
    let case = |(name, program, expected): (&str, String, &str)| HostileCase {
        name: name.to_owned(),
        program,
        expected: expected.to_owned(),
        needs_line: true,
    };
    let cases: Vec<HostileCase> = invalid_sources().into_iter().map(case).collect();
    check_cases(&cases);
}

/// Returns (name, source, expected message) for sources that are too large or too unusual to keep in a file.
fn invalid_sources() -> Vec<(&'static str, String, &'static str)> {
    let chain = |start: &str, link: &str| format!("x = {start}{}\n", link.repeat(50_000));
    let blocks: String = (0..600).map(|depth| format!("{}if 1:\n", " ".repeat(depth))).collect();
    vec![
        ("a huge source", "x = 1\n".repeat(50_000), "longer than 256 kB"),
        ("nested brackets", format!("x = {}1{}\n", "(".repeat(90_000), ")".repeat(90_000)), "too deeply"),
        ("nested blocks", blocks + &" ".repeat(600) + "pass\n", "too deeply"),
        ("a chain of nots", chain("", "not "), "too deeply"),
        ("a chain of sums", chain("1", "+1"), "this expression is too long"),
        ("a chain of fields", chain("x", ".a"), "this expression is too long"),
        ("a chain of calls", chain("f", "()"), "this expression is too long"),
        ("a chain of subscripts", chain("x", "[0]"), "this expression is too long"),
        (
            "a chain of sums that does not parse",
            chain("1", "+1").replace('\n', ")\n"),
            "this expression is too long",
        ),
        ("a chain of elifs", "if 1:\n  pass\n".to_owned() + &"elif 1:\n  pass\n".repeat(8_000), "too deeply"),
        ("a very long number", format!("x = {}\n", "9".repeat(200_000)), "Exceeds the limit"),
        ("too many arguments", format!("f({})\n", "1,".repeat(50_000)), "more than 255 positional arguments"),
        ("a null byte", "x = 1\0\n".to_owned(), "invisible character (U+0000)"),
        ("an emoji for a name", "x = 😀\n".to_owned(), "invalid character (U+1F600)"),
        ("a zero-width space", "x\u{200b} = 1\n".to_owned(), "invisible character (U+200B)"),
        ("a right-to-left override", "x = '\u{202e}'\nundefined\n".to_owned(), "'undefined' is not defined"),
        ("a byte order mark", "\u{feff}x = 1\nundefined\n".to_owned(), "'undefined' is not defined"),
        ("Windows line endings", "x = 1\r\nundefined\r\n".to_owned(), "'undefined' is not defined"),
        ("an unterminated string", "x = \"\"\"abc\n".to_owned(), "a quote was never closed"),
        ("a backslash at the end", "x = 1\\".to_owned(), "SyntaxError"),
        ("Python 2", "print \"hello\"\n".to_owned(), "SyntaxError"),
        ("a misspelt import", "from sim import node, sned\n".to_owned(), "`sim` has no `sned`"),
    ]
}

#[test]
fn objects_that_pose_as_polyfills_can_be_inspected() {
    let program =
        "class Odd: pass\na, b, c = Odd(), Odd(), Odd()\na.__value__, b._sim_message, c._name_ = a, b, 'x'\n";
    let program = worker_api::failure::TaskProgram { spec: spec(SCENARIO), source: program.to_owned() };
    let run = RepeatedRun::planned(program, worker_api::failure::RunPlan::whole("visit", 1));
    let nodes = judge::inspect(&run, 5).expect("the program loads");
    let texts: Vec<_> = nodes[0].1.iter().map(|variable| variable.value.as_text().unwrap()).collect();
    assert_eq!(texts, ["…", "Odd()", "Odd(_name_=\"x\")"]);
}

#[test]
fn inspected_variables_are_truncated() {
    let program = "v = [1]\nfor i in range(60):\n    v = [v, v]\nw = 'x' * 10000000\nf = lambda: v\n";
    let program = worker_api::failure::TaskProgram { spec: spec(SCENARIO), source: program.to_owned() };
    let nodes =
        judge::inspect(&RepeatedRun::planned(program, worker_api::failure::RunPlan::whole("visit", 1)), 5)
            .expect("the program loads");
    let sizes: Vec<usize> = nodes[0].1.iter().map(|variable| variable.value.to_json().len()).collect();
    assert_eq!(
        nodes[0].1.iter().map(|variable| variable.name.as_str()).collect::<Vec<_>>(),
        ["f", "i", "v", "w"]
    );
    assert!(sizes.iter().all(|bytes| *bytes < 10_000), "{sizes:?}");
}
