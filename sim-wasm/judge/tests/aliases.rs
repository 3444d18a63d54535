//! Tests that the API names of the first release still work, and that they bypass no restriction.

use crate::common::handler::{SCENARIO, assert_passes, program};
use crate::common::{first_error, format_diagnostics, spec};
use trace::ScenarioReport;
use worker_api::{Submission, TaskSpec};

const OLD_SCENARIO: &str = r#"
from sim import activity, actor, check, client, cluster, fault, moment, net, scenario, sleep, trace, workload

@scenario("Uses every renamed name", checks=["works", "fails"])
async def main():
    cluster(nodes=2, programs={"n2": "echo"})
    c, received = client(), []
    actor("spy", step=lambda msg: received.append(msg))
    c.send("spy", {"type": "hello"})
    c.send("n1", {"type": "fail"})
    assert await moment(said="failing", timeout=100)
    first, second = net.cut("c1", "n1"), net.cut("c1", "n2")
    net.mend(first)
    assert not (await c.call("n2", {"type": "echo", "echo": 1})).ok
    assert trace.messages(type="echo")[0]["dropped"][0]["why"] == "cut"
    net.mend(cut=second)
    assert (await c.call("n2", {"type": "echo", "echo": 1})).ok
    w = workload.echo(nodes=["n2"], ops_max=1)
    await w.run()
    assert w.ops()[0]["answer"]["type"] == "echo_ok"
    await c.connect("n1")
    assert trace.connections()[0]["asked_at"] > 0
    fault.lies("n2", silent=(1, 2))
    fault.kill("n1")
    await sleep(1)
    assert len(trace.deaths("n1")) == 1 and len(received) == 1
    check("works", trace.troubles()[0]["says"] == "ValueError: on purpose")
    check("fails", False, says="the reason of the check")
    activity(False, says="the reason of the activity")
"#;

const FAILING_NODE: &str = r#"
from sim import log, node

@node.on("fail")
def fail(msg):
    log("failing")
    raise ValueError("on purpose")

@node.accept
def accept(conn):
    pass
"#;

const SCHEDULE_SCENARIO: &str = r#"
from sim import activity, cluster, scenario, schedule, storm

@scenario("The schedule injects exactly one fault")
async def main():
    cluster(nodes=2, program="echo")
    await storm.run(until=100)
    activity(len(storm.actions()) == 1 and storm.actions() == schedule.actions())
"#;

fn run_schedule(source: &str) -> ScenarioReport {
    let spec = TaskSpec { submission: Submission::FaultSchedule, ..spec(SCHEDULE_SCENARIO) };
    let source = format!("from sim import fault, moment, net\n{source}");
    judge::run(&spec, &source, "main", 1).expect("the schedule loads")
}

fn assert_error(report: &ScenarioReport, expected: &str) {
    let is_reported = first_error(&report.diagnostics).is_some_and(|error| error.message.contains(expected));
    assert!(is_reported, "expected {expected:?} in:\n{}", format_diagnostics(&report.diagnostics));
}

#[test]
fn old_and_new_node_names_do_the_same() {
    let body = r#"
assert await unfold(await compress("abc")) == await decompress(await fold("abc")) == b"abc"
assert await crypto.slow_hash("a", b"b", 1) == await crypto.pbkdf2("a", b"b", 1)
assert verify("n1", 1, mark=sign(1)) and verify("n1", 1, signature=sign(1))
fired = []
after(1, step=lambda: fired.append(1))
after(2, handler=lambda: fired.append(2))
every(7, step=lambda: fired.append(3))
every(8, handler=lambda: fired.append(4))
await sleep(10)
assert fired == [1, 2, 3, 4]
"#;
    assert_passes("from sim import compress, decompress, fold, unfold", body);
}

#[test]
fn a_scenario_with_old_names_has_the_same_trace_as_with_new_ones() {
    let renames = [
        ("moment", "wait_for"),
        ("said=", "logged="),
        ("step=", "handler="),
        ("says=", "reason="),
        (".mend", ".heal"),
        (".lies", ".byzantine"),
        (".deaths", ".crashes"),
        (".troubles", ".errors"),
        ("says", "message"),
        ("why", "reason"),
        ("answer", "response"),
        ("asked_at", "requested_at"),
    ];
    let renamed = renames.iter().fold(OLD_SCENARIO.to_owned(), |text, (old, new)| text.replace(old, new));
    let [old, new] = [OLD_SCENARIO, &renamed]
        .map(|scenario| judge::run(&spec(scenario), FAILING_NODE, "main", 1).unwrap());
    assert!(old.checks[0].outcome.is_pass(), "{}", format_diagnostics(&old.diagnostics));
    assert_eq!(format!("{:?}", old.checks).matches("the reason of").count(), 2);
    assert_eq!((old.digest, old.checks), (new.digest, new.checks));
}

#[test]
fn an_old_program_may_define_a_new_name_itself() {
    let top_level = "from sim import fold, unfold\ndef compress(text):\n    return text[0]";
    assert_passes(top_level, "assert await unfold(await fold(compress('abc'))) == b'a'");
    let scenario = format!("{OLD_SCENARIO}\nschedule = []\ndef wait_for():\n    pass\n");
    assert!(judge::run(&spec(&scenario), FAILING_NODE, "main", 1).unwrap().checks[0].outcome.is_pass());
}

#[test]
fn the_old_name_starts_a_schedule_only_if_the_new_one_is_missing() {
    const NEW: &str = "async def fault_schedule():\n    fault.kill('n1')\n";
    const UNUSED: &str = "async def storm():\n    pass\n";
    for source in [
        "async def storm():\n    fault.kill('n1')\n".to_owned(),
        "def storm(name):\n    fault.kill(name)\nasync def fault_schedule():\n    storm('n1')\n".to_owned(),
        format!("{NEW}{UNUSED}"),
        format!("{UNUSED}{NEW}"),
        format!("storm = ['n1']\n{NEW}"),
        format!("{NEW}async def storm():\n    await fault_schedule()\n    fault.kill('n2')\n"),
    ] {
        let report = run_schedule(&source);
        assert!(report.passed(), "{source}: {}", format_diagnostics(&report.diagnostics));
    }
}

#[test]
fn a_wildcard_import_brings_no_old_name() {
    let source = "from helpers import *\nfrom sim import *\nassert fold(1) == 2\n";
    let source =
        format!("{source}{}\n# file: helpers.py\ndef fold(x):\n    return x + 1\n", program("", "pass"));
    let report = crate::common::handler::run(&source, "go");
    assert!(report.passed(), "{}", format_diagnostics(&report.diagnostics));
}

#[test]
fn a_new_keyword_of_a_prelude_wins_over_the_old_one() {
    let body = r#"
fired = []
after(1, lambda: fired.append("new"), step=lambda: fired.append("old"))
every(7, lambda: fired.append("new"), step=lambda: fired.append("old"))
await sleep(10)
assert fired == ["new", "new"]
"#;
    assert_passes("", body);
    let scenario = OLD_SCENARIO
        .replace("says=", "reason='the new text', says=")
        .replace("step=", "step=print, handler=");
    let report = judge::run(&spec(&scenario), FAILING_NODE, "main", 1).unwrap();
    assert_eq!(format!("{:?}", report.checks).matches("the new text").count(), 2);
}

#[test]
fn withholding_either_spelling_withholds_both() {
    for spellings in [["fold", "compress"], ["unfold", "decompress"], ["crypto.slow_hash", "crypto.pbkdf2"]] {
        for (withheld, used) in [(spellings[0], spellings[1]), (spellings[1], spellings[0])] {
            let scenario = SCENARIO.replace("cluster(", &format!("cluster(without=[{withheld:?}], "));
            let source = if used.contains('.') {
                program("", &format!("await {used}('a', b'b', 1)"))
            } else {
                format!("from sim import {used}\n")
            };
            let report = judge::run(&spec(&scenario), &source, "go", 1).unwrap();
            assert_error(&report, "isn't available in this task");
        }
    }
}

#[test]
fn the_rules_for_schedules_apply_to_old_names() {
    for method in ["lies", "byzantine"] {
        let report = run_schedule(&format!("async def storm():\n    fault.{method}('n1', silent=(1, 2))\n"));
        assert_error(&report, "a fault schedule can't call fault.byzantine");
    }
    let source =
        "async def storm():\n    await moment(sent=True, timeout=1)\n    net.mend(net.isolate('n1'))\n";
    assert!(run_schedule(source).passed(), "waiting and healing don't count as faults");
}

#[test]
fn passing_a_keyword_under_both_names_is_an_error() {
    let source = program("", "verify('n1', 1, mark='a', signature='b')");
    assert_error(&crate::common::handler::run(&source, "go"), "was given \"signature\" twice");
}

#[test]
fn the_reference_pages_show_no_old_name() {
    for (file, page) in python::reference() {
        for old in ["fold(", "slow_hash", "moment(", "storm.", ".mend", ".lies", ".troubles", ".deaths"] {
            assert!(!page.contains(old), "{file} mentions {old}");
        }
    }
}
