//! Tests repeated errors, and errors in given code, fault schedules and scenarios.

use crate::errors::{diagnostics, marked_code, task};
use trace::Diagnostic;
use worker_api::{Submission, TaskSpec};

fn lines_and_counts(requests: &[&str], program: &str) -> Vec<(Option<u32>, u32)> {
    diagnostics(&task(requests, ""), program).iter().map(|error| (error.line(), error.count)).collect()
}

#[track_caller]
fn assert_explained(error: &Diagnostic, source: &str, marked: &str, advice: &str) {
    assert_eq!(marked_code(error, source), marked, "{error:?}");
    assert!(error.advice.as_ref().is_some_and(|text| text.contains(advice)), "{error:?}");
}

#[test]
fn the_same_error_in_two_handlers_is_reported_at_both_lines() {
    let program = "@node.on('a')\ndef a(msg):\n    {}['x']\n@node.on('b')\ndef b(msg):\n    {}['x']\n";
    assert_eq!(lines_and_counts(&["a", "a", "a", "a", "a", "b", "a"], program), [(Some(3), 6), (Some(6), 1)]);
}

#[test]
fn the_same_error_in_two_branches_is_reported_at_both_lines() {
    let program =
        "turns = [0, 1]\n@node.on('a')\ndef a(msg):\n    if turns.pop():\n        {}['x']\n    {}['x']\n";
    assert_eq!(lines_and_counts(&["a", "a"], program), [(Some(5), 1), (Some(6), 1)]);
}

#[test]
fn errors_of_one_line_are_merged_even_if_their_texts_differ() {
    let program = "import json\nlog = []\n@node.on('a')\ndef a(msg):\n    log.append(1)\n    json.loads(json.dumps(log)[:-1])\n";
    assert_eq!(lines_and_counts(&["a"; 29], program), [(Some(6), 29)]);
}

#[test]
fn a_long_loop_of_calls_names_the_limit_and_the_loop() {
    let program =
        "from sim import now\n@node.on('a')\ndef a(msg):\n    for i in range(200_001):\n        now()\n";
    let error = &diagnostics(&task(&["a"], ""), program)[0];
    assert_eq!(error.message, "a handler was stopped: it made more than 200,000 calls without waiting");
    assert_eq!(error.frames.iter().map(|frame| frame.line).collect::<Vec<_>>(), [4, 5]);
}

#[test]
fn correct_uses_of_local_variables_get_no_note() {
    let program =
        "term = 0\ndef a():\n    term = 1\n    return term\ndef b():\n    global term\n    term = 2\n";
    assert_eq!(lines_and_counts(&[], program), []);
}

#[test]
fn mistakes_that_involve_given_code_are_marked_in_the_program() {
    let given = "total = 0\ndef save(key, value):\n    pass\n@node.on('a')\ndef a(msg):\n    try:\n        merge(msg, 1)\n    finally:\n        print('done')\n";
    for (program, marked, advice) in [
        ("def merge(msg):\n    pass\n", "merge", "`merge(msg, 1)`"),
        ("def merge(msg, n):\n    save(n)\n", "save(n)", "given.py: `save(key, value)`"),
        ("def merge(msg, n):\n    total += n\n", "total", "`global total`"),
        ("def merge(msg, n):\n    print(totl)\n", "totl", "`total`"),
    ] {
        assert_explained(&diagnostics(&task(&["a"], given), program)[0], program, marked, advice);
    }
}

#[test]
fn an_exception_in_given_code_gets_no_advice_about_that_code() {
    let given = "log = [1]\ndef drop():\n    log.pop()\n@node.on('a')\ndef a(msg):\n    request = build()\n    request['entries']\n    log[0]\n";
    for (program, advice) in [
        ("def build():\n    drop()\n    drop()\n", "The given `drop` failed during your call in line 3."),
        ("def build():\n    pass\n", "The given `a` failed while it used what your `build` returned."),
        (
            "def build():\n    return {'entires': 1}\n",
            "The dict has only the key `\"entires\"`. The given `a` failed while it used what your `build` returned.",
        ),
        (
            "def build():\n    log.clear()\n    return {'entries': 1}\n",
            "The given `a` failed, and none of your functions was running.",
        ),
    ] {
        let error = &diagnostics(&task(&["a"], given), program)[0];
        assert!(error.advice.as_ref().unwrap().starts_with(advice), "{error:?}");
    }
}

#[test]
fn a_key_that_comes_from_data_is_not_taken_for_a_misspelling() {
    let program = "@node.on('a')\ndef a(msg):\n    name = 'alicia'\n    {'alicie': 1}[name]\n";
    let error = &diagnostics(&task(&["a"], ""), program)[0];
    assert!(!error.advice.as_ref().unwrap().contains("Did you mean"), "{error:?}");
}

/// Each row has the body of a function, the marked code and a part of the advice.
const DIRECTOR_MISTAKES: [(&str, &str, &str); 6] = [
    ("count += 1", "count", "`global count`"),
    ("print(count, cuont)", "cuont", "`count`"),
    ("keep(count, 2)", "keep(count, 2)", "`keep(value)`"),
    ("fault.kill('n1')", "fault", "`from sim import fault`"),
    ("keep((1)", "(", "`)`"),
    ("try:\n        [][0]\n    except KeyError:\n        print(1)", "[][0]", "length"),
];

const DEFINITIONS: &str = "count = 0\ndef keep(value):\n    pass\n";

fn scenario(body: &str) -> String {
    let imports = "from sim import scenario, cluster, schedule";
    format!("{imports}\n{DEFINITIONS}@scenario('It runs', checks=['ran'])\nasync def play():\n    {body}\n")
}

#[test]
fn scenarios_get_the_same_marks_and_advice() {
    for (body, marked, advice) in DIRECTOR_MISTAKES {
        let task = TaskSpec { scenarios: scenario(body), ..TaskSpec::default() };
        assert_explained(&diagnostics(&task, "")[0], &task.scenarios, marked, advice);
    }
}

#[test]
fn fault_schedules_get_the_same_marks_and_advice() {
    let scenarios = scenario("cluster(nodes=1, program='echo')\n    await schedule.run()");
    let task = TaskSpec { scenarios, submission: Submission::FaultSchedule, ..TaskSpec::default() };
    for (body, marked, advice) in DIRECTOR_MISTAKES {
        let program = format!("{DEFINITIONS}async def fault_schedule():\n    {body}\n");
        assert_explained(&diagnostics(&task, &program)[0], &program, marked, advice);
    }
    let advice = diagnostics(&task, "def fault_schedule():\n    pass\n").remove(0).advice.unwrap();
    assert!(advice.contains("`async def fault_schedule():`"), "{advice}");
}

#[test]
fn a_wrong_call_of_a_library_function_is_marked_in_the_scenario() {
    let scenarios = format!("from lib.probe import ask\n{}", scenario("ask()"));
    let library = vec![("probe".into(), "def ask(name):\n    pass\n".into())];
    let task = TaskSpec { scenarios, library, ..TaskSpec::default() };
    assert_explained(&diagnostics(&task, "")[0], &task.scenarios, "ask()", "lib/probe.py: `ask(name)`");
}
