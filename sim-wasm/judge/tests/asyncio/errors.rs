//! Tests how exceptions in tasks and callbacks are reported.

use crate::common::format_diagnostics;
use crate::common::handler::{assert_passes, error_and_line, program, run};
use trace::{EventKind, Severity};

const BUGGY: &str = r#"import asyncio
class Broken:
    def __aiter__(self):
        return self
    async def __anext__(self):
        return bug()
def bug():
    return [][0]
async def buggy():
    await asyncio.sleep(0.001)
    bug()
async def relay():
    await asyncio.create_task(buggy())
"#;

fn assert_reports_the_bug(source: &str) {
    let expected = ("IndexError: list index out of range".to_owned(), "return [][0]".to_owned());
    assert_eq!(error_and_line(source, "go"), expected, "{source}");
}

#[test]
fn an_exception_is_reported_at_the_line_that_raised_it() {
    for body in [
        "asyncio.create_task(buggy())\nawait sleep(5)",
        "task = asyncio.create_task(relay())\nawait sleep(5)",
        "asyncio.gather(buggy(), sleep(1))\nawait sleep(5)",
        "asyncio.get_running_loop().call_later(0.001, bug)\nawait sleep(5)",
        "await relay()",
        "await asyncio.gather(relay(), sleep(1))",
        "await asyncio.wait_for(buggy(), 1)",
        "async with asyncio.Lock():\n    await buggy()",
        "async for item in Broken():\n    pass",
        "async with asyncio.TaskGroup() as group:\n    group.create_task(buggy())",
    ] {
        assert_reports_the_bug(&program(BUGGY, body));
    }
}

#[test]
fn the_line_is_found_while_the_top_level_waits() {
    for end in
        ["asyncio.run(asyncio.sleep(99))", "try:\n    asyncio.run(asyncio.sleep(99))\nfinally:\n    pass"]
    {
        for body in ["await relay()", "async with asyncio.Lock():\n    bug()"] {
            assert_reports_the_bug(&format!("{}{end}\n", program(BUGGY, body)));
        }
    }
}

#[test]
fn an_exception_of_main_crashes_the_node() {
    let source = program(BUGGY, "await sleep(50)") + "asyncio.run(relay())\n";
    assert_reports_the_bug(&source);
    assert!(!run(&source, "go").passed());
}

#[test]
fn a_view_is_reported_at_its_line() {
    let source = format!("from sim import node\n{BUGGY}@node.view\ndef view():\n    return bug()\n");
    let body = "cluster(nodes=1)\nawait sleep(1)\nview('n1')\nworks(True, '')";
    let report = judge::run(&crate::director_api::support::spec(body), &source, "play", 1).unwrap();
    assert_eq!(report.diagnostics[0].frames.last().unwrap().code, "return [][0]");
}

#[test]
fn an_exception_that_is_retrieved_later_is_not_reported() {
    assert_passes(
        BUGGY,
        "task = asyncio.create_task(buggy())\nawait sleep(500)\nassert isinstance(task.exception(), IndexError)",
    );
}

#[test]
fn a_task_that_may_still_be_awaited_gets_a_note() {
    let report = run(&program(BUGGY, "task = asyncio.create_task(buggy())\nawait sleep(2000)"), "go");
    let [note] = &report.diagnostics[..] else { panic!("{}", format_diagnostics(&report.diagnostics)) };
    assert_eq!((note.severity, note.frames.last().unwrap().code.as_str()), (Severity::Note, "return [][0]"));
}

#[test]
fn limits_name_their_cause() {
    for (body, message, line) in [
        (
            "for _ in range(5001):\n    asyncio.create_task(asyncio.sleep(9))",
            "has 5000 unfinished tasks",
            "asyncio.create_task(asyncio.sleep(9))",
        ),
        (
            "await asyncio.open_connection('n2', 80)",
            "has no attribute 'open_connection'",
            "await asyncio.open_connection('n2', 80)",
        ),
    ] {
        let (actual, actual_line) = error_and_line(&program(BUGGY, body), "go");
        assert!(actual.contains(message) && actual_line.contains(line), "{actual} at {actual_line}");
    }
}

#[test]
fn await_at_the_top_level_stays_an_error() {
    let (message, line) = error_and_line(&program(&format!("{BUGGY}await sleep(1)"), "pass"), "go");
    assert!(
        message.contains("`await` doesn't work at the top level") && line == "await sleep(1)",
        "{message}"
    );
}

#[test]
fn a_task_can_exit_the_node() {
    let report = run(
        &program(
            &format!("{BUGGY}async def leave():\n    node.exit()"),
            "await asyncio.create_task(leave())",
        ),
        "go",
    );
    assert!(!report.passed() && report.diagnostics.is_empty(), "{}", format_diagnostics(&report.diagnostics));
    assert!(report.trace.events.iter().any(|event| matches!(event.kind, EventKind::Exit { .. })));
}

#[test]
fn a_handler_that_awaits_a_cancelled_task_is_reported_and_its_node_goes_on() {
    let source = program(BUGGY, "task = asyncio.create_task(buggy())\ntask.cancel()\nawait task");
    assert_eq!(error_and_line(&source, "go"), ("CancelledError".to_owned(), "await task".to_owned()));
    let events = run(&source, "go").trace.events;
    assert!(!events.iter().any(|event| matches!(event.kind, EventKind::FaultStart { .. })));
}

#[test]
fn a_forgotten_await_gets_a_note() {
    let report = run(&program(BUGGY, "mailbox().put(1)\nasyncio.Queue().put(1)"), "go");
    let [note] = &report.diagnostics[..] else { panic!("{}", format_diagnostics(&report.diagnostics)) };
    assert!(note.message.starts_with("`put` was called without `await`"));
    assert_eq!(note.frames[0].code, "asyncio.Queue().put(1)");
}

#[test]
fn only_the_top_level_may_block() {
    let source = program("import asyncio, time\nasync def nap():\n    time.sleep(0.001)", "pass");
    let (message, line) = error_and_line(
        &format!("{source}asyncio.run(asyncio.sleep(0))\ntime.sleep(0)\nasyncio.run(nap())"),
        "go",
    );
    assert!(
        message.contains("would block the whole node") && line == "time.sleep(0.001)",
        "{message} at {line}"
    );
}
