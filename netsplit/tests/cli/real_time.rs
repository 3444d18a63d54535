//! Tests the verdicts on child processes in scenarios whose faults don't all reach them.

use crate::UserFolder;
use crate::maelstrom::expect_in_real_time;
use netsplit::external::MissedParts;
use std::collections::BTreeSet;
use trace::{Outcome, RunVerdict, ScenarioReport, Time};
use worker_api::TaskSpec;
use worker_api::failure::TaskProgram;

/// A shell starts at once, so a restart doesn't delay a response. `$1` is the part of an ID that differs between starts.
const SHELL_NODE: &str = r#"
field() { rest=${line#*\"$1\":}; value=${rest%%[,\}]*}; }
count=0
while read -r line; do
  field src; client=$value; field dest; me=$value; field msg_id; number=$value; field type
  count=$((count + 1))
  eval "start=$1"
  echo "{\"src\": $me, \"dest\": $client, \"body\": {\"type\": ${value%\"}_ok\", \"in_reply_to\": $number, \"id\": [$me, $start, $count]}}"
done
"#;

const PYTHON_NODE: &str = r#"
import uuid
from sim import disk, node, reply

@node.on("generate")
def generate(msg):
    reply(msg, {"type": "generate_ok", "id": uuid.uuid4().hex})
"#;

const LOST_WRITES: &str = "Netsplit can't lose or tear unsynced writes";

#[test]
fn an_executable_that_restarts_has_no_verdict_unless_it_fails() {
    let folder = UserFolder::empty("real-time-verdicts");
    folder.write("node.sh", SHELL_NODE);
    let run = |options: &str, start: &str, code, part| {
        let line = format!("run projects/unique-ids --real-time {options} sh -- node.sh {start}");
        expect_in_real_time(&folder, &line, code, part);
    };
    run("--stage 1", "$$", 0, "1 passed, 0 failed");
    run("--scenario restarts", "$$", 2, LOST_WRITES);
    run("--scenario restarts", "0", 1, "FAIL  unique");
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn a_test_that_asks_for_kills_passes_in_real_time() {
    let folder = UserFolder::empty("real-time-kills");
    folder.write("node.sh", SHELL_NODE);
    let line =
        "test -w unique-ids --time-limit 1 --nemesis kill --nemesis-interval 0.2 --bin sh -- node.sh $$";
    expect_in_real_time(&folder, line, 0, "loses no writes");
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn a_program_for_sim_misses_a_part_of_a_crash_only_if_it_has_files() {
    if testing::lacks(testing::NeededTool::Python) {
        return;
    }
    let folder = UserFolder::empty("real-time-files");
    for (ending, has_gap) in [("", false), ("disk.append('starts', '+')", true)] {
        folder.write("node.py", format!("{PYTHON_NODE}{ending}"));
        let mut run =
            folder.command("run projects/unique-ids node.py --real-time --scenario restarts --json");
        run.env("PATH", std::env::var_os("PATH").unwrap()).env("PYTHON", testing::python());
        let result: serde_json::Value = serde_json::from_slice(&run.output().unwrap().stdout).unwrap();
        // On a busy computer, CPython can start too late for the check `answered`.
        let unique = &result["runs"][0]["checks"][1];
        assert_eq!(unique["check"], "unique");
        assert_eq!(unique["verdict"], if has_gap { "unknown" } else { "pass" }, "{result}");
    }
}

/// Like a child process, this node leaves its simulated disk empty.
const SIMULATED_NODE: &str = r#"
from sim import node, reply

@node.on("echo")
def echo(msg):
    reply(msg, {"type": "echo_ok", "echo": "wrong"})
"#;

fn settled(steps: &str) -> ScenarioReport {
    let scenarios = format!(
        r#"
from sim import activity, check, client, clock, cluster, constant, disks, fault, figure, net
from sim import scenario, service, sleep, trace, view, wait_for, workload

@scenario("A test", checks=["safe"])
async def test():
    cluster(nodes=1, clients=constant(1))
    service("lin-kv")
    ask = lambda: client().call("n1", {{"type": "echo"}})
    {steps}
    check("safe", True)
    activity(True)
"#
    );
    let spec = TaskSpec { scenarios, checks: vec!["safe".to_owned()], ..TaskSpec::default() };
    let program = TaskProgram { spec, source: SIMULATED_NODE.to_owned() };
    let mut run = netsplit::judging::on_judge_thread(|| {
        judge::run_paced(&program, "test", 1, |world| world.now() + Time::from_ms(10))
    })
    .unwrap();
    assert_eq!(run.report.fatal_error(), None, "{steps}");
    MissedParts { calls: &run.calls, at_restarts: BTreeSet::new() }.settle(&mut run.report);
    run.report
}

#[test]
fn a_fault_or_a_budget_that_a_child_misses_leaves_no_verdict() {
    for (steps, action) in [
        ("disks.rules(sync_ms=20)", "slow a disk down"),
        ("disks.rules(['n1'], write_ms=0.5)", "slow a disk down"),
        ("disks.rules(capacity=100)", "fill or damage a disk"),
        ("disks.full('n1')", "fill or damage a disk"),
        ("disks.fail_sync('n1', 'wal')", "fill or damage a disk"),
        ("fault.crash('n1', 'disk.append')", "the moment of a disk operation"),
        ("fault.pause('n1', after='synced')", "the moment of a disk operation"),
        ("await wait_for(disk=True, timeout=1)", "the moment of a disk operation"),
        ("check('safe', disks.counters('n1')['syncs'] < 6)", "files and syncs"),
        ("trace.disk_ops()", "files and syncs"),
        ("clock.skew('n1', -50)", "change a node's clock"),
        ("clock.drift('n1', 200)", "change a node's clock"),
        ("clock.true_time()", "what a node's clock shows"),
        ("fault.slow('n1', 25)", "CPU"),
        ("view('n1')", "variables"),
    ] {
        let report = settled(steps);
        assert_eq!(report.verdict(), RunVerdict::Undecided, "{steps}");
        for check in &report.checks {
            let is_explained =
                matches!(&check.outcome, Outcome::Unknown { reason } if reason.contains(action));
            assert!(is_explained, "{steps}: {check:?}");
        }
    }
}

#[test]
fn a_figure_that_may_come_from_the_simulated_disk_is_left_out() {
    let report = settled("figure('messages', 3); figure('files', len(disks.files('n1')))");
    assert_eq!(Vec::from_iter(report.figures.iter().map(|figure| &figure.name)), ["messages"]);
}

#[test]
fn the_faults_that_reach_a_child_leave_its_pass() {
    for steps in [
        "net.loss(1, 4); net.isolate('n1'); await ask()",
        "disks.rules(sync_ms=2, crash='torn'); fault.kill('n1')",
        "fault.crash('n1', after='send'); await ask()",
        "clock.jump('n1', 0); clock.drift('n1', 0); fault.slow('n1', 100); disks.full('n1', False)",
        "clock.jump('lin-kv', 500); fault.slow('lin-kv', 25)",
    ] {
        assert_eq!(settled(steps).verdict(), RunVerdict::Passed, "{steps}");
    }
}

#[test]
fn a_failure_stays_unless_a_gap_can_explain_it() {
    use RunVerdict::{Failed, Undecided};
    for (steps, verdict) in [
        ("clock.jump('n1', 500); check('safe', False, 'wrong')", Failed),
        ("check('safe', False, 'wrong'); disks.files('n1')", Failed),
        ("disks.files('n1'); check('safe', False, 'wrong', await ask())", Failed),
        ("w = workload.echo(until=20); await w.run(); disks.files('n1'); check.echo('safe', w)", Failed),
        ("files = disks.files('n1'); await sleep(5); check('safe', files, 'no files')", Undecided),
        ("op = await ask(); check('safe', disks.files('n1'), 'no files', op)", Undecided),
        ("disks.full('n1'); op = await ask(); check('safe', not op.ok, 'no error', op)", Undecided),
        (
            "fault.crash('n1', after='disk'); await ask(); activity(trace.crashes('n1'), 'no crash')",
            Undecided,
        ),
    ] {
        assert_eq!(settled(steps).verdict(), verdict, "{steps}");
    }
}
