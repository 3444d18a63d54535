//! Tests imports from `lib`. Each file has its own namespace, and an exception names both the module's line
//! and the scenario's.

use crate::director_api::support::NODE;
use trace::{Diagnostic, Origin, ScenarioReport, Severity};
use worker_api::TaskSpec;

/// A module whose functions call each other, with names that scenarios commonly define too.
const PROBE: &str = r#"from sim import client

LIMIT = 3
count = 0

class Note:
    def __init__(self, text):
        self.text = text

def who():
    return "lib"

def ask():
    return who()

def many(values):
    global count
    count += 1
    return [len(values), max(values), LIMIT, count]

def caller():
    return client().name

def note(text):
    return Note(text)

def first(items, at=0):
    return items[at]

async def later(items):
    return first(items)
"#;

/// A second module that reuses names of the first.
const OTHER: &str = r#"from lib.probe import ask as asked, LIMIT

def who():
    return "other"

def ask():
    return [who(), asked(), LIMIT]
"#;

fn spec(scenario: &str) -> TaskSpec {
    let library = [("probe", PROBE), ("other", OTHER)].map(|(name, text)| (name.into(), text.into()));
    TaskSpec { library: library.into(), ..crate::common::spec(scenario) }
}

fn run(top_level: &str, body: &str) -> (ScenarioReport, String) {
    let body: String = body.trim().lines().map(|line| format!("    {line}\n")).collect();
    let text = format!(
        "from sim import scenario, check, activity, gather, cluster, sleep, start, actor, client as a_client\n{}\n\
         @scenario(\"It works\", checks=[\"works\"])\nasync def play():\n{body}    activity(True)\n",
        top_level.trim()
    );
    let report = judge::run(&spec(&text), NODE, "play", 1).expect("the scenario loads");
    (report, text)
}

fn assert_passes(top_level: &str, body: &str) {
    let (report, text) = run(top_level, body);
    assert!(report.passed(), "{text}\n{:#?}\n{:#?}", report.checks, report.diagnostics);
}

fn fatal_error_and_line(top_level: &str, body: &str) -> (Diagnostic, String) {
    let (report, text) = run(top_level, body);
    let diagnostic = report.diagnostics.into_iter().find(|diagnostic| diagnostic.severity == Severity::Fatal);
    let diagnostic = diagnostic.expect("the run has a fatal error");
    assert_eq!(diagnostic.origin, Origin::Scenario);
    let line = diagnostic.line().and_then(|line| text.lines().nth(line as usize - 1)).unwrap_or_default();
    (diagnostic, line.trim().to_owned())
}

#[test]
fn a_scenarios_names_do_not_replace_those_of_a_module() {
    assert_passes(
        r#"
from lib.probe import ask, caller, many, note
count = 100
LIMIT = 50
max = "a word"
def who():
    return "scenario"
def client():
    return None
def len(x):
    return -1
class Note:
    pass
"#,
        r#"
check("works", [who(), ask()] == ["scenario", "lib"], f"{who()} {ask()}")
check("works", many([4, 5]) == [2, 5, 3, 1] and many([1]) == [1, 1, 3, 2], "its own variables")
check("works", (count, LIMIT, max, len([])) == (100, 50, "a word", -1), f"{count}")
check("works", caller() == "c1", "what it imports from sim is its own, too")
check("works", note("hi").text == "hi", "its own class")
"#,
    );
}

#[test]
fn modules_do_not_replace_each_others_names_and_an_import_may_rename() {
    assert_passes(
        "from lib.other import ask\nfrom lib.probe import ask as probe, LIMIT as limit, who",
        r#"
check("works", ask() == ["other", "lib", 3] and probe() == "lib" and who() == "lib" and limit == 3, f"{ask()}")
from lib.other import who as other
check("works", other() == "other", "in a function")
"#,
    );
}

#[test]
fn an_imported_name_can_be_given_another_value_without_changing_the_module() {
    assert_passes(
        "from lib.probe import LIMIT, many\nLIMIT = 7",
        "check(\"works\", LIMIT == 7 and many([1]) == [1, 1, 3, 1], f\"{LIMIT} {many([1])}\")",
    );
}

#[test]
fn names_look_the_same_wherever_they_are_shown() {
    assert_passes(
        r#"
from lib.probe import note
count = 5
class Point:
    count = 1
    def __init__(self, count):
        self.count = count
def twice(count):
    return [count for _ in range(2)] + [(lambda count: count)(3)]
"#,
        r#"
check("works", type(note("x")).__name__ == "Note" and type(Point(1)).__name__ == "Point", "classes")
check("works", twice(count=4) == [4, 4, 3] and Point(count=2).count == 2 and Point.count == 1, "parameters")
check("works", count == 5, "and variables")
"#,
    );
    let (report, _) = run("count = 5", "check(\"works\", False, f\"{count=}\")");
    assert!(format!("{:?}", report.checks).contains("\"count=5\""), "{:?}", report.checks);
}

#[test]
fn an_undefined_name_is_reported_with_its_line() {
    let (error, line) = fatal_error_and_line("", "who()");
    assert_eq!((error.message.as_str(), line.as_str()), ("NameError: name 'who' is not defined", "who()"));
    let cases = [
        ("from lib.probe import asks\n", "lib/probe.py has no `asks`", Some(1)),
        ("x = 1\nfrom lib.none import x\n", "there is no module tracks/lib/none.py", Some(2)),
        ("from lib.probe import *\n", "`import *` doesn't work", Some(1)),
    ];
    for (text, expected, line) in cases {
        let errors = judge::list(&spec(text)).expect_err("the source is invalid");
        assert!(errors[0].message.contains(expected) && errors[0].line() == line, "{errors:?}");
    }
}

#[test]
fn an_exception_in_a_module_names_the_lines_in_both_files() {
    let location = ", in lib/probe.py line 28: `return items[at]`";
    let calls = [
        "first([])",
        "await later([])",
        "await gather(later([]), sleep(5))",
        "await gather(sleep(5), gather(later([])))",
        "await start(later([]))",
    ];
    for call in calls {
        let (error, line) = fatal_error_and_line("from lib.probe import first, later", call);
        assert_eq!(error.message, format!("IndexError: list index out of range{location}"), "{call}");
        assert_eq!(line, call);
    }
    for (text, expected) in [
        ("x = 1\ny = x.z\n", ", in lib/probe.py line 2: `y = x.z`"),
        ("x = 1\ny = (\n", ", in lib/probe.py line 2: `y = (`"),
    ] {
        let library = vec![("probe".to_owned(), text.to_owned())];
        let spec = TaskSpec { library, ..spec("import json\nfrom lib.probe import x\n") };
        let errors = judge::list(&spec).expect_err("the source is invalid");
        assert!(errors[0].message.ends_with(expected) && errors[0].line() == Some(2), "{errors:?}");
    }
}

/// A node program that echoes a value twice, and raises an `IndexError` on a `trip` message.
const WORKER: &str = r#"from sim import node, reply, rpc

@node.on("echo")
def echo(msg):
    reply(msg, {"type": "echo_ok", "echo": [msg["body"]["echo"]] * 2})

@node.on("trip")
def trip(msg):
    return [][0]
"#;

const WORKER_SCENARIOS: &str = r#"
from sim import scenario, check, activity, cluster, client, fault, join, sleep

@scenario("It works", checks=["works"])
async def play():
    cluster(nodes=2, programs={"n2": "lib/worker.py"}, without=["rpc"])
    join("n3", program="lib/worker.py")
    c = client()
    async def echo(name):
        return (await c.rpc(name, {"type": "echo", "echo": 1}))["echo"]
    found = [await echo(name) for name in ["n1", "n2", "n3"]]
    check("works", found == [1, [1, 1], [1, 1]], f"{found}")
    fault.replace("n2")
    await sleep(5)
    check("works", await echo("n2") == [1, 1], "the replacement runs the same program")
    c.send("n2", {"type": "trip"})
    await sleep(5)
    activity(True)

@scenario("There is no such program", checks=["works"])
async def missing():
    cluster(nodes=1, program="lib/none.py")
"#;

#[test]
fn a_node_can_run_a_program_of_the_course() {
    let mut spec = spec(WORKER_SCENARIOS);
    spec.library.push(("worker".to_owned(), WORKER.to_owned()));
    let program = "from sim import node, reply\n@node.on(\"echo\")\ndef echo(msg):\n    reply(msg, {\"type\": \"echo_ok\", \"echo\": 1})\n";
    let report = judge::run(&spec, program, "play", 1).expect("the scenario loads");
    assert!(report.passed(), "{:#?}\n{:#?}", report.checks, report.diagnostics);
    let diagnostic: Vec<_> = report
        .diagnostics
        .iter()
        .map(|diagnostic| (diagnostic.origin, diagnostic.message.as_str()))
        .collect();
    let expected = "IndexError: list index out of range, in lib/worker.py line 9: `return [][0]`";
    assert_eq!(diagnostic, [(Origin::Scenario, expected)]);
    let report = judge::run(&spec, program, "missing", 1).expect("the scenario loads");
    assert!(
        report.diagnostics[0].message.contains("there is no program tracks/lib/none.py"),
        "{:?}",
        report.diagnostics
    );
}
