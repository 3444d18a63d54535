//! Runs programs that were written for Maelstrom, with its workloads and their checks.

use crate::common::assert_clean;
use crate::director_api::support::spec;
use trace::ScenarioReport;
use worker_api::{GivenFile, TaskSpec};

const ECHO_AND_IDS: &str = include_str!("programs/echo_and_ids.py");

const BROADCAST: &str = include_str!("programs/broadcast.py");

const PARTITION: &str = "async def split():\n    await sleep(300)\n    net.partition('halves')\n    await sleep(1500)\n    await heal(0)\nstart(split())";

fn run_workload(program: &str, workload: &str, check: &str, setup: &str) -> ScenarioReport {
    let body = format!(
        "cluster(nodes=3)\n{setup}\nw = workload.{workload}(clients=3, rate=30, until=2000, maelstrom=True)\nawait w.run()\n\
         check.{check}('works', w)\ncheck.stats('works', w)"
    );
    judge::run(&spec(&body), program, "play", 1).expect("the program loads")
}

#[test]
fn programs_for_the_library_pass_their_workloads() {
    for (program, workload, check, setup) in [
        (ECHO_AND_IDS, "echo", "echo", ""),
        (ECHO_AND_IDS, "unique_ids", "unique_ids", PARTITION),
        (BROADCAST, "broadcast", "broadcast", PARTITION),
        (include_str!("programs/counter.py"), "g_counter", "g_counter", "service('seq-kv')"),
        (include_str!("programs/transactions.py"), "txn_list_append", "txn_list_append", "service('lin-kv')"),
    ] {
        assert_clean(&run_workload(program, workload, check, setup));
    }
}

#[test]
fn a_broadcast_without_retries_loses_messages() {
    let program = BROADCAST.replace("while (await node.rpc", "if (await node.rpc");
    assert!(!run_workload(&program, "broadcast", "broadcast", PARTITION).passed());
}

const PROBE: &str = r#"
from maelstrom import Error, Node, Request
node = Node()
@node.handler
async def ask(request):
    await node._send(Request(node.node_id, "n2", {"type": "hint"}))
    response = await node.rpc("n2", {"type": request.body["kind"]})
    return {"type": "ask_ok", "codes": {1: response["code"]}, "is_definite": Error(response["code"]).is_definite()}
@node.handler
async def hint(request):
    pass
@node.handler
async def broken(request):
    return request.body["missing"]
node.run()
"#;

#[test]
fn errors_and_timeouts_are_responses_and_the_given_code_stays_out() {
    let body = r#"
cluster(nodes=2, latency=constant(1), clients=constant(1))
unknown = await client().call("n1", {"type": "ask", "kind": "given"})
works(unknown.body["codes"] == {"1": 10} and unknown.body["is_definite"], unknown.body)
before = now()
broken = await client().call("n1", {"type": "ask", "kind": "broken"}, timeout=2000)
works(broken.body["codes"] == {"1": 0} and not broken.body["is_definite"] and now() - before == 1002, broken.body)
"#;
    let text = "from sim import node, reply\n@node.on('given')\n@node.on('ask')\ndef given(msg):\n    reply(msg, {})\n";
    let spec =
        TaskSpec { given: vec![GivenFile { name: "given.py".into(), text: text.into() }], ..spec(body) };
    let report = judge::run(&spec, PROBE, "play", 1).unwrap();
    let lines: Vec<_> =
        report.diagnostics.iter().map(|error| error.frames.last().unwrap().code.as_str()).collect();
    let failed = report.checks.iter().filter(|check| !check.outcome.is_pass());
    assert!(
        failed.map(|check| check.name.as_str()).eq([worker_api::UNCAUGHT_ERROR])
            && lines == ["return request.body[\"missing\"]"],
        "{:?}\n{lines:?}",
        report.checks
    );
}

#[test]
fn programs_that_read_stdin_pass_their_workloads() {
    for (program, workload) in [
        (include_str!("programs/stdin_loop.py"), "echo"),
        (include_str!("programs/stdin_loop.py"), "unique_ids"),
        (include_str!("programs/stdin_tasks.py"), "echo"),
        (include_str!("programs/stdin_polling.py"), "echo"),
        (&include_str!("programs/stdin_polling.py").replace("time.sleep(0.005)", "pass"), "echo"),
    ] {
        assert_clean(&run_workload(program, workload, workload, ""));
    }
}

#[test]
fn a_line_on_stdout_that_is_no_message_is_an_error() {
    let program =
        include_str!("programs/stdin_loop.py").replace("line.strip(), file=sys.stderr", "'got a line'");
    let report = run_workload(&program, "echo", "echo", "");
    assert!(report.diagnostics[0].message.starts_with("a line was not sent: it is not JSON"));
}
