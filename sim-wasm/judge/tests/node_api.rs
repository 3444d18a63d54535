//! Tests the node API through `judge::run`: time, disk, exit, sender names and disabled functions.

use crate::common::handler::{
    SCENARIO, UPPERCASE_SERVER, assert_passes, assert_passes_in, error_and_line, program,
};
use crate::common::{first_error, format_diagnostics, outcome, spec};
use trace::EventKind;

// ---- time ---------------------------------------------------------------------------------------

#[test]
fn work_queues_for_the_core_of_the_node() {
    assert_passes(
        "import asyncio\n",
        r#"
began = now()
async def one():
    await work(10)
    return now() - began
assert await asyncio.gather(one(), one(), one()) == [10, 20, 30]
await work(0.5)
"#,
    );
}

#[test]
fn the_interval_contains_the_clock_reading() {
    assert_passes(
        "",
        r#"
earliest, latest = interval()
assert type(earliest) is int and type(latest) is int
assert earliest <= clock() <= latest
"#,
    );
}

// ---- the disk -----------------------------------------------------------------------------------

#[test]
fn a_disk_reads_and_writes_text_and_bytes() {
    assert_passes(
        "",
        r#"
assert disk.exists("a") == False
disk.append("a", "grün\n")
disk.append("a", b"\x00\xff")
assert disk.exists("a")
assert disk.size("a") == 8
assert disk.read_bytes("a") == b"gr\xc3\xbcn\n\x00\xff"
assert disk.read("a") == "grün\n\x00\ufffd"
assert disk.read_lines("a") == ["grün", "\x00\ufffd"]
assert disk.read("a", 2, 2) == "ü"
assert disk.read("a", at=4) == "n\n\x00\ufffd"
assert disk.read_bytes("a", length=2) == b"gr"
assert disk.read_bytes("a", 8) == b"" and disk.read_bytes("a", 10**15) == b""
disk.write("a", b"X", at=1)
disk.write("a", "end", 10)
assert disk.read_bytes("a") == b"gX\xc3\xbcn\n\x00\xff\x00\x00end"
disk.write("a", "new")
disk.truncate("a", 2)
disk.rename("a", "b")
assert disk.list() == ["b"] and disk.read("b") == "ne"
await disk.sync("b")
disk.truncate("b")
assert disk.size("b") == 0
disk.delete("b")
assert disk.list() == [] and disk.read_lines("b") == []
"#,
    );
}

#[test]
fn disk_errors_can_be_caught() {
    assert_passes(
        "",
        r#"
async def error_of(operation):
    try:
        result = operation()
        if type(result).__name__ == "coroutine":
            await result
    except OSError as error:
        return type(error).__name__
for operation in [
    lambda: disk.read("none"),
    lambda: disk.read_bytes("none", 1, 2),
    lambda: disk.size("none"),
    lambda: disk.truncate("none"),
    lambda: disk.rename("none", "other"),
    lambda: disk.delete("none"),
]:
    assert await error_of(operation) == "FileNotFoundError"
try:
    await disk.sync("none")
    assert False
except FileNotFoundError:
    pass
assert await error_of(lambda: disk.write("huge", "x" * 20_000_000)) == "OSError"
assert await error_of(lambda: disk.write("far", "x", at=10**15)) == "OSError"
assert disk.list() == []
"#,
    );
}

#[test]
fn replay_locates_an_exception_that_depends_on_a_disk_read() {
    let top_level = "runs = disk.read_lines(\"runs\")\ndisk.append(\"runs\", \"x\\n\")\n";
    let go = "await disk.sync(\"runs\")\nif len(runs) == 1:\n    await sleep(5)\n    raise ValueError(disk.read(\"runs\"))\n";
    let (message, line) = error_and_line(&program(top_level, go), "twice");
    assert_eq!(
        (message.as_str(), line.as_str()),
        ("ValueError: x\nx\n", "raise ValueError(disk.read(\"runs\"))")
    );
}

#[test]
fn a_view_can_read_the_disk_but_not_write_it() {
    let scenario = SCENARIO
        .replace("activity(True)", "activity(view(\"n1\") == {\"lines\": [\"a\"]}, str(view(\"n1\")))");
    let scenario = scenario.replace("import scenario,", "import scenario, view,");
    let top_level = "@node.view\ndef look():\n    return {\"lines\": disk.read_lines(\"log\")}\n";
    let reads = program(top_level, "disk.append(\"log\", \"a\\n\")");
    let report = judge::run(&spec(&scenario), &reads, "go", 1).unwrap();
    assert!(report.passed(), "{:?}\n{}", report.checks, format_diagnostics(&report.diagnostics));
    let writes =
        reads.replace("    return {\"lines\"", "    disk.write(\"log\", \"b\")\n    return {\"lines\"");
    let report = judge::run(&spec(&scenario), &writes, "go", 1).unwrap();
    let diagnostic = first_error(&report.diagnostics).unwrap();
    assert_eq!(diagnostic.message, "RuntimeError: disk.write: a view can only read state");
    assert_eq!(diagnostic.frames.last().map(|frame| frame.code.as_str()), Some("disk.write(\"log\", \"b\")"));
}

// ---- exit and sender names ----------------------------------------------------------------------

#[test]
fn no_code_runs_after_a_node_exits() {
    let exits = program(
        "starts = disk.read_lines(\"starts\")\n",
        r#"
if len(starts) == 0:
    disk.append("starts", "x\n")
    await disk.sync("starts")
    log("before exit")
    try:
        node.exit()
    finally:
        log("after exit")
        disk.append("starts", "y\n")
    log("after exit")
assert starts == ["x"]
"#,
    );
    let report = assert_passes_in(&exits, "twice");
    let log_count = |expected: &str| {
        let is_match = |kind: &EventKind| matches!(kind, EventKind::Log { text, .. } if text == expected);
        report.trace.events.iter().filter(|event| is_match(&event.kind)).count()
    };
    assert_eq!((log_count("before exit"), log_count("after exit")), (1, 0));
    assert!(report.trace.events.iter().any(|event| matches!(event.kind, EventKind::Exit { .. })));
}

#[test]
fn an_honest_node_cannot_forge_the_sender() {
    let (message, _) = error_and_line(&program("", "send(\"n2\", {\"type\": \"x\"}, src=\"c1\")"), "go");
    assert_eq!(message, "a message in the name of c1 was not sent");
    assert_passes("@node.on(\"x\")\ndef x(msg):\n    pass\n", "send(\"n2\", {\"type\": \"x\"}, src=\"n1\")");
}

// ---- disabled functions -------------------------------------------------------------------------

#[test]
fn a_scenario_can_disable_dotted_names() {
    let go = |statement: &str| program("", statement);
    let cases = [
        ("crypto.seal", go("crypto.seal(b\"\", b\"\", b\"\")"), "crypto.seal(b\"\", b\"\", b\"\")"),
        ("disk.read_bytes", go("disk.read_bytes(\"x\")"), "disk.read_bytes(\"x\")"),
        ("disk.sync", go("await disk.sync(\"x\")"), "await disk.sync(\"x\")"),
        ("node.exit", go("node.exit()"), "node.exit()"),
        ("node.accept", program("@node.accept\ndef serve(conn):\n    pass\n", "pass"), "@node.accept"),
        (
            "conn.reset",
            program(UPPERCASE_SERVER, "(await connect(\"n2\")).reset()"),
            "(await connect(\"n2\")).reset()",
        ),
    ];
    for (name, program, line) in cases {
        let scenario = SCENARIO.replace("nodes=2,", &format!("nodes=2, without=[\"{name}\"],"));
        let report = judge::run(&spec(&scenario), &program, "go", 1).unwrap();
        let diagnostic = first_error(&report.diagnostics).unwrap_or_else(|| panic!("{name}"));
        assert!(
            diagnostic.message.contains(&format!("`{name}` isn't available in this task")),
            "{name}: {}",
            diagnostic.message
        );
        assert!(
            diagnostic
                .advice
                .as_deref()
                .is_some_and(|advice| advice.starts_with("In this task you build it yourself")),
            "{name}"
        );
        assert_eq!(diagnostic.frames.first().map(|frame| frame.code.as_str()), Some(line), "{name}");
        assert!(!report.passed(), "{name}");
    }
    for name in ["connect", "sign", "compress", "crypto", "interval"] {
        let scenario = SCENARIO.replace("nodes=2,", &format!("nodes=2, without=[\"{name}\"],"));
        let report = judge::run(&spec(&scenario), &program("", "pass"), "go", 1).unwrap();
        assert_eq!(report.diagnostics[0].message, format!("`{name}` isn't available in this task"));
    }
}

// ---- the reference page -------------------------------------------------------------------------

#[test]
fn the_example_of_the_reference_page_runs() {
    let (_, page) =
        python::reference().into_iter().find(|(file, _)| *file == "node.md").expect("node.md is generated");
    let example = page
        .split("```")
        .nth(1)
        .and_then(|block| block.strip_prefix("python\n"))
        .expect("node.md has a Python example");
    let scenario = SCENARIO
        .replace("{\"type\": \"go\"}", "{\"type\": \"add\", \"delta\": 2}")
        .replace("go_ok", "add_ok");
    let report = judge::run(&spec(&scenario), example, "twice", 1).unwrap();
    assert!(report.passed() && report.diagnostics.is_empty(), "{}", format_diagnostics(&report.diagnostics));
    assert!(outcome(&report, "went").is_pass());
    let logs_total =
        |kind: &EventKind| matches!(kind, EventKind::Log { text, .. } if text == "total is now 4");
    assert!(
        report.trace.events.iter().any(|event| logs_total(&event.kind)),
        "synced data survives the crash"
    );
}
