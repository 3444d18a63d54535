//! Runs a snippet of Python as a node's handler. The snippet tests the node API with its own `assert`
//! statements.

use super::{assert_clean, first_error, spec};
use std::fmt::Write as _;
use trace::ScenarioReport;

/// In each scenario, n1 must respond to `go` with `go_ok`. n2 runs the same program.
pub const SCENARIO: &str = r#"
from sim import scenario, cluster, client, fault, check, activity, sleep, constant

@scenario("A node is asked to go", checks=["went"])
async def go():
    cluster(nodes=2, latency=constant(1), clients=constant(1))
    c = client()
    op = await c.call("n1", {"type": "go"}, timeout=60000)
    check("went", op.body is not None and op.body["type"] == "go_ok", f"go got {op.body}", witness=op)
    activity(True)

@scenario("A node is asked to go, killed, and asked again", checks=["went"])
async def twice():
    cluster(nodes=2, latency=constant(1), clients=constant(1))
    c = client()
    await c.call("n1", {"type": "go"}, timeout=1000)
    fault.kill("n1")
    await sleep(10)
    fault.restart("n1")
    await sleep(10)
    op = await c.call("n1", {"type": "go"}, timeout=1000)
    check("went", op.body is not None and op.body["type"] == "go_ok", f"go got {op.body}", witness=op)
    activity(True)

@scenario("A node is asked to go, and the other one is killed meanwhile", checks=["went"])
async def peer_crash():
    cluster(nodes=2, latency=constant(1), clients=constant(1))
    c = client()
    op = await c.call("n1", {"type": "prepare"}, timeout=1000)
    fault.kill("n2")
    op = await c.call("n1", {"type": "go"}, timeout=1000)
    check("went", op.body is not None and op.body["type"] == "go_ok", f"go got {op.body}", witness=op)
    activity(True)
"#;

const IMPORTS: &str = "from sim import node, send, reply, rpc, sleep, every, after, now, clock, interval, work, mailbox, disk, connect, sign, verify, pack, unpack, compress, decompress, crypto, log, metric\n";

/// Returns a program whose `go` handler runs `body` and then responds.
pub fn program(top_level: &str, body: &str) -> String {
    let mut text = format!("{IMPORTS}{top_level}\n@node.on(\"go\")\nasync def go(msg):\n");
    for line in body.trim_matches('\n').lines() {
        // Writing to a String cannot fail.
        let _ = writeln!(text, "    {line}");
    }
    text + "    reply(msg, {\"type\": \"go_ok\"})\n"
}

pub fn run(program: &str, scenario: &str) -> ScenarioReport {
    judge::run(&spec(SCENARIO), program, scenario, 1).expect("the program loads")
}

/// Asserts that the program passes without diagnostics and that the run is deterministic.
pub fn assert_passes_in(program: &str, scenario: &str) -> ScenarioReport {
    let report = run(program, scenario);
    assert_clean(&report);
    assert_eq!(run(program, scenario).digest, report.digest, "the second run differs");
    report
}

pub fn assert_passes(top_level: &str, body: &str) -> ScenarioReport {
    assert_passes_in(&program(top_level, body), "go")
}

/// Returns the message of the first error and the source line that it points to.
pub fn error_and_line(program: &str, scenario: &str) -> (String, String) {
    let report = run(program, scenario);
    let diagnostic = first_error(&report.diagnostics)
        .unwrap_or_else(|| panic!("no error was reported: {:?}", report.checks));
    let line = diagnostic.line().and_then(|line| program.lines().nth(line as usize - 1)).unwrap_or_default();
    (diagnostic.message.clone(), line.trim().to_owned())
}

/// A server that reads until the end of the stream and sends the data back in upper case.
pub const UPPERCASE_SERVER: &str = r#"
async def read_all(conn, limit):
    data = b""
    while True:
        part = await conn.read(limit)
        if part == b"":
            return data
        assert len(part) <= limit
        data = data + part

async def write_all(conn, data):
    while data:
        data = data[conn.write(data):]
        if data:
            await conn.writable()

@node.accept
async def serve(conn):
    assert conn.peer == "n1"
    data = await read_all(conn, 1000)
    await write_all(conn, data.upper())
    conn.end()
"#;
