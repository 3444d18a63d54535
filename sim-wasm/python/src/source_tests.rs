//! Tests how sources are rewritten.

use super::*;
use crate::program::NodeProgram;

fn program(source: &str) -> Result<PythonScript, Diagnostic> {
    NodeProgram::single(source).map(|mut program| program.files.remove(0))
}

#[test]
fn imports_from_sim_are_resolved_on_their_own_lines() {
    let script = program("from sim import (\n    node,\n    send as s,\n)\nx = 1\n").unwrap();
    assert_eq!(&*script.text, "node=_sim_node;s=_sim_send\n\n\n\nx = 1\n");
    assert_eq!(script.variables, ["x"]);
}

#[test]
fn a_misspelt_import_names_the_line_and_the_fix() {
    let error = program("x = 1\nfrom sim import node, sned\n").unwrap_err();
    assert_eq!((error.message.as_str(), error.line()), ("`sim` has no `sned`", Some(2)));
    assert_eq!(error.advice.as_deref(), Some("Did you mean `send`?"));
}

#[test]
fn a_syntax_error_points_at_the_learners_line() {
    let error = program("def f(:\n    pass\n").unwrap_err();
    assert_eq!(error.line(), Some(1));
    assert!(error.message.starts_with("SyntaxError: "), "{}", error.message);
}

#[test]
fn deep_nesting_is_rejected_before_parsing() {
    let deep = format!("x = {}1{}", "(".repeat(100_000), ")".repeat(100_000));
    assert!(program(&deep).unwrap_err().message.contains("deeply"));
}

#[test]
fn deep_nesting_is_reported_at_its_own_line() {
    for opening in ["[", "-", "lambda: ", "f'{"] {
        for rest in ["", "\ny = 2\n"] {
            let source = format!("text = '''\n'''\nx = {}1{rest}", opening.repeat(5_000));
            let error = program(&source).unwrap_err();
            assert!(error.message.contains("deeply"), "{opening}");
            assert_eq!(error.line(), Some(3), "{opening}");
        }
    }
}

#[test]
fn an_import_over_several_lines_may_be_followed_by_a_statement() {
    let script = program("from sim import (node,\n  send); x = 1\n").unwrap();
    assert_eq!(&*script.text, "node=_sim_node;send=(_sim_send\n); x = 1\n");
}

#[test]
fn a_call_without_await_gets_a_warning() {
    let source = "from sim import sleep as nap\nasync def f():\n    nap(5)  # oh\n    await nap(5)\n    x = f()\n    f()\n";
    let text = program(source).unwrap().text.to_string();
    let lines: Vec<&str> = text.lines().collect();
    assert_eq!(lines[2], "    nap(5);_sim_unawaited(\"nap\", 3)  # oh");
    assert_eq!(lines[3..5], ["    await nap(5)", "    x = f()"]);
    assert_eq!(lines[5], "    f();_sim_unawaited(\"f\", 6)");
}

#[test]
fn top_level_variables_are_found_wherever_they_are_assigned() {
    let source = "a = 1\nb: int = 2\nc, (d, [e]) = 1, (2, [3])\nif a:\n    f = 1\nfor g in []:\n    pass\ndef h():\n    i = 1\n";
    assert_eq!(program(source).unwrap().variables, ["a", "b", "c", "d", "e", "f", "g"]);
}
