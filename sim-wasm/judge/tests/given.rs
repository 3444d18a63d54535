//! Tests that given code and the learner's functions form one program. Errors name the right file, and the
//! reference solution can replace a function.

use crate::common::first_error;
use trace::{Diagnostic, ScenarioReport, Severity};
use worker_api::{GivenFile, TaskSpec};

const SCENARIOS: &str = r#"
from sim import activity, check, client, cluster, constant, scenario, sleep

@scenario("A client adds to a total", checks=["total"])
async def adds():
    cluster(nodes=1, latency=constant(5))
    c = client()
    for i in range(3):
        op = await c.call("n1", {"type": "add", "delta": 2}, timeout=100)
    await sleep(10)
    activity(True, "")
    check("total", op.ok and op.body["total"] == 6, f"the total is {op.body}", witness=op)
"#;

const GIVEN: &str = r#"from sim import every, node, reply

total = 0


@node.on("add")
def on_add(msg):
    reply(msg, {"type": "add_ok", "total": add(msg["body"]["delta"])})


every(10, tick)


def tick():
    pass
"#;

const ADD: &str = "def add(delta):\n    global total\n    total += delta\n    return total\n";

fn spec() -> TaskSpec {
    let given = vec![GivenFile { name: "sum.py".to_owned(), text: GIVEN.to_owned() }];
    TaskSpec { given, ..crate::common::spec(SCENARIOS) }
}

fn run(spec: &TaskSpec, program: &str) -> ScenarioReport {
    judge::run(spec, program, "adds", 1).expect("the program loads")
}

fn error(program: &str) -> Diagnostic {
    first_error(&run(&spec(), program).diagnostics).expect("the run reports an error").clone()
}

#[test]
fn the_learner_writes_only_the_function() {
    let report = run(&spec(), ADD);
    assert!(report.passed(), "{:#?} {:#?}", report.checks, report.diagnostics);
}

#[test]
fn a_missing_function_is_reported_with_advice() {
    let diagnostic = error("");
    assert_eq!(
        (diagnostic.frames[0].file.as_deref(), diagnostic.frames[0].line, diagnostic.line()),
        (Some("sum.py"), 8, None)
    );
    assert_eq!(
        diagnostic.advice.as_deref(),
        Some("The given code in sum.py uses `add`, so your program has to define it.")
    );
}

#[test]
fn an_error_in_a_function_that_given_code_calls_has_the_learners_line() {
    let diagnostic = error("x = 1\ndef add(delta):\n    return delta[0]\n");
    let locations: Vec<_> =
        diagnostic.frames.iter().map(|frame| (frame.file.as_deref(), frame.line)).collect();
    assert_eq!(locations, [(Some("sum.py"), 8), (None, 3)]);
    assert_eq!(diagnostic.frames[1].code, "return delta[0]");
    assert_eq!(diagnostic.line(), Some(3));
}

#[test]
fn an_error_that_given_code_raises_names_its_file() {
    let diagnostic = error("def add(delta):\n    return {1}\n");
    let last = diagnostic.frames.last().expect("the error has a stack frame");
    assert_eq!((last.file.as_deref(), last.line), (Some("sum.py"), 8), "{diagnostic:?}");
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn an_infinite_loop_is_located_in_the_learners_function() {
    let diagnostic = error("def add(delta):\n    while True:\n        pass\n");
    assert_eq!(diagnostic.severity, Severity::Fatal, "{diagnostic:?}");
    assert!(matches!(diagnostic.line(), Some(2 | 3)), "{diagnostic:?}");
}

#[test]
fn the_reference_solution_can_replace_a_function() {
    let mut spec = spec();
    spec.given.push(GivenFile { name: "solution.py".to_owned(), text: ADD.to_owned() });
    spec.replaced = vec!["add".to_owned()];
    assert!(run(&spec, "def add(delta):\n    return None\n").passed());
    spec.replaced.clear();
    assert!(!run(&spec, "def add(delta):\n    return None\n").passed());
}

const OWN_HANDLER: &str = r#"from sim import node, reply

@node.on("add")
def mine(msg):
    reply(msg, {"type": "add_ok", "total": 6})

def add(delta):
    return 0
"#;

#[test]
fn a_program_that_imports_node_and_replaces_a_handler_keeps_the_other_given_code() {
    let report = run(&spec(), OWN_HANDLER);
    assert!(report.passed() && report.diagnostics.is_empty(), "{:#?}", report.diagnostics);
    assert!(report.trace.events.iter().any(|event| matches!(event.kind, trace::EventKind::Timer { .. })));
}

#[test]
fn a_program_with_its_own_protocol_gets_a_note_about_the_given_code_that_it_lacks() {
    let report = run(&spec(), &format!("{OWN_HANDLER}\n@node.on('copy')\ndef copy(msg):\n    pass\n"));
    let [note] = report.diagnostics.as_slice() else { panic!("{:#?}", report.diagnostics) };
    assert_eq!((note.severity, note.line()), (Severity::Note, Some(1)));
    assert_eq!(note.message, "your program runs alone, without the given code and its `every(...)`");
}

#[test]
fn the_value_of_a_timer_or_a_start_handler_gets_no_note() {
    let returns = "def tick():\n    return True\n\n@node.start\ndef begin():\n    return 1\n";
    assert_eq!(run(&spec(), &format!("{ADD}{returns}")).diagnostics, []);
}
