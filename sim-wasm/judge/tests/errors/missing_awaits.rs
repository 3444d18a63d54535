//! Tests that a coroutine that is never awaited leads a failing run, and that no right use of one is accused.

use crate::errors::{diagnostics, marked_code, task};
use trace::{Diagnostic, ScenarioReport};
use worker_api::TaskSpec;

const DEFINITIONS: &str = "\
import asyncio
from sim import after, mailbox, sleep
kept = []
async def check():
    await sleep(1)
    return False
def plain():
    return check()
def respond(msg, value):
    reply(msg, {'type': 'read_ok', 'value': value})
class Log:
    async def persist(self):
        await sleep(1)
    async def get(self):
        return 1
";

/// Each row has the body of a handler, and the call that must be marked.
const LOST: [(&str, &str); 20] = [
    ("check()", "check()"),
    ("if not check():\n    return", "check()"),
    ("if msg is None:\n    pass\nelif check():\n    pass", "check()"),
    ("if (\n    msg\n    and check()\n):\n    pass", "check()"),
    ("while check():\n    break", "check()"),
    ("same = check() == False", "check()"),
    ("ok = check()\nif ok:\n    print(ok)", "check()"),
    ("ok = all(check() for _ in range(2))", "check()"),
    ("[check() for _ in range(2)]", "check()"),
    ("reply(msg, {\n    'type': 'read_ok',\n    'value': check(),\n})", "check()"),
    ("respond(msg, check())", "check()"),
    ("return check()", "check()"),
    ("async def forward():\n    return check()\nif await forward():\n    pass", "check()"),
    ("if plain():\n    pass", "check()"),
    ("while (ok := check()) is not None:\n    break", "check()"),
    ("value = check()\nkept.append(value)\nkept[0]['x']", "check()"),
    ("Log().persist()", "Log().persist()"),
    (
        "class Wal(Log):\n    async def flush(self):\n        pass\n    async def add(self):\n        self.flush()\nawait Wal().add()",
        "self.flush()",
    ),
    ("if mailbox().take() == 1:\n    pass", "mailbox().take()"),
    ("try:\n    value = check()\n    value['x']\nexcept Exception:\n    pass", "check()"),
];

const RIGHT: [&str; 18] = [
    "call = check()\nawait sleep(1)\nawait call",
    "call = check()\nif call is not None:\n    await call",
    "await asyncio.create_task(check())",
    "asyncio.create_task(check())",
    "await asyncio.gather(check(), *[check() for _ in range(2)])",
    "calls = [check(), check()]\nif calls:\n    for call in calls:\n        await call",
    "await {'a': check()}['a']",
    "kept.append(check())\nawait kept.pop()",
    "await (check() if msg else sleep(1))",
    "call = check()\nkept.append(call)\nawait asyncio.gather(*kept)",
    "await plain()",
    "async def forward():\n    return check()\nawait (await forward())",
    "after(1, lambda: check())",
    "async def run(call):\n    await call\nawait run(check())",
    "check = lambda: True\nif check():\n    check()",
    "if msg.get('x') or msg['body'].get('key') == 'y':\n    pass",
    "class Clock:\n    def sync(self):\n        pass\nClock().sync()",
    "if msg is None:\n    if check():\n        pass",
];

const FAILING: &str = r#"
from sim import scenario, cluster, client, check, activity, sleep

@scenario("Two reads", checks=["first", "second"])
async def play():
    cluster(nodes=1)
    c = client()
    for name in ["first", "second"]:
        op = await c.call("n1", {"type": "read", "key": name}, timeout=100)
        check(name, op.ok and op.body.get("value") == 1, f"The {name} read failed.", op)
        await sleep(10)
    activity(True)
"#;

fn program(body: &str) -> String {
    format!("{DEFINITIONS}@node.on('read')\nasync def read(msg):\n    {}\n", body.replace('\n', "\n    "))
}

fn notes(source: &str) -> Vec<Diagnostic> {
    diagnostics(&task(&["read"], ""), source).into_iter().filter(Diagnostic::is_missing_await).collect()
}

fn failing_run(given: &str, source: &str) -> ScenarioReport {
    let task = TaskSpec { scenarios: FAILING.to_owned(), ..task(&[], given) };
    judge::run(&task, source, "play", 1).unwrap()
}

#[test]
fn a_coroutine_that_nothing_can_await_is_named_once_with_its_line() {
    for (body, call) in LOST {
        let source = program(body);
        let [note] = &notes(&source)[..] else { panic!("{body}: {:?}", notes(&source)) };
        assert!(note.own_frame().unwrap().code.contains(call), "{body}: {note:?}");
    }
}

#[test]
fn a_coroutine_that_is_awaited_later_or_never_made_is_not_accused() {
    for body in RIGHT {
        let found = diagnostics(&task(&["read"], ""), &program(body));
        let is_accusation = |note: &Diagnostic| note.is_missing_await() || note.advice.is_some();
        assert!(!found.iter().any(is_accusation), "{body}: {found:?}");
    }
}

#[test]
fn a_missing_await_leads_a_failing_run_with_the_first_failed_check_beside_it() {
    let source = program("if check():\n    return respond(msg, 0)\nrespond(msg, 1)");
    let report = failing_run("", &source);
    let note = report.leading_error().unwrap();
    assert!(note.message.ends_with("the condition tests a coroutine, which always counts as true"));
    assert_eq!(marked_code(note, &source), "check()");
    assert_eq!(report.check_beside_error().unwrap().name, "first");
}

#[test]
fn a_missing_await_fails_no_run_and_is_no_event() {
    let report = failing_run("", &program("if check():\n    respond(msg, 1)"));
    assert!(report.passed() && report.leading_error().is_none());
    let without = failing_run("", &program("if True:\n    respond(msg, 1)"));
    assert_eq!(report.digest, without.digest);
}

#[test]
fn an_async_function_that_given_code_does_not_await_is_marked_at_its_def() {
    let given = "@node.on('read')\ndef read(msg):\n    reply(msg, {'type': 'read_ok', 'value': 0 if is_old() else 1})\n";
    let source = "async def is_old():\n    return False\n";
    let report = failing_run(given, source);
    let note = report.leading_error().unwrap();
    assert_eq!(marked_code(note, source), "is_old");
    assert!(note.advice.as_ref().unwrap().ends_with("define it without `async`."));
}

#[test]
fn only_a_check_that_fails_no_later_than_an_exception_stands_beside_it() {
    let beside = |source: &str| {
        let report = failing_run("", source);
        assert!(report.leading_error().unwrap().message.starts_with("IndexError"));
        report.check_beside_error().map(|check| check.name.clone())
    };
    let wrong_then_raises = program("respond(msg, 0)\n[0][int(msg['body']['key'] == 'second')]");
    assert_eq!(beside(&wrong_then_raises).as_deref(), Some("first"));
    let raises_then_wrong = program("respond(msg, int(msg['body']['key'] == 'first'))\n[][0]");
    assert_eq!(beside(&raises_then_wrong), None);
}
