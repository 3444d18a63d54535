//! Compares shrunk runs with minima that the comments below derive. The size of a run is the number of its nodes, requests,
//! faults and unusual delays. A random loss or duplicate counts twice: once for `net.loss`, and once for the message.

use crate::failures::{planted, program};
use judge::SeedRunner;
use links::FailureLink;
use trace::{Outcome, PartSelection};
use worker_api::NodePrograms;
use worker_api::TaskKind;
use worker_api::failure::{FailingRun, ProgramPair, RunPlan, RunSize, ShrinkProgress};

pub const REPLICAS: &str = include_str!("programs/replicas.py");
pub const SCENARIOS: &str = include_str!("programs/replicas_scenarios.py");

const RELOAD: &str = "updates.extend(json.loads(disk.read(\"updates\")))";

/// The right text, the wrong text and the minimum. Every failure needs a node, a `set` and a `read`. Each comment says
/// what else the bug can't do without, and that is also enough.
const BUGS: [(&str, &str, usize); 12] = [
    // Nothing: the node forgets its own update.
    ("    await store(update)\n", "", 3),
    // A second node, which never hears of the update.
    ("    spread(update)\n    reply", "    reply", 4),
    // A second node, and a fault that stops the only copy.
    ("every(100, resend)", "", 5),
    // A crash.
    ("    await disk.sync(\"updates.new\")\n", "", 4),
    // A crash.
    (RELOAD, "pass", 4),
    // A second update and a crash.
    (RELOAD, "updates.extend(json.loads(disk.read(\"updates\"))[-1:])", 5),
    // A second update and a second node, and a fault or delay that reorders the updates, which are 40 ms apart.
    ("max(value, values.get(key, 0))", "value", 6),
    // A second node, and a fault or delay that makes a copy arrive twice.
    ("    if update not in updates:\n", "    if True:\n", 5),
    // Three more nodes, because two peers are served.
    ("in node.peers:", "in node.peers[:2]:", 6),
    // Two more updates.
    ("    if update not in updates:\n", "    if update not in updates and len(updates) < 2:\n", 5),
    // A second node, a fault that stops the first copy, and a crash before the next one.
    ("    for update in updates:\n        spread(update)\n", "", 6),
    // A second update, which replaces the first.
    ("        updates.append(update)\n", "        updates.clear()\n        updates.append(update)\n", 4),
];

pub fn first_failure(programs: &ProgramPair) -> FailingRun {
    let fails =
        |seed: &u64| !judge::run_plan(&programs.own, &RunPlan::whole("noisy", *seed)).unwrap().passed();
    FailingRun { plan: RunPlan::whole("noisy", (1..50).find(fails).unwrap()), check: "agree".to_owned() }
}

pub fn shrunk(programs: &ProgramPair) -> ShrinkProgress {
    judge::shrink(programs, &first_failure(programs), &mut drop).unwrap().unwrap()
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn planted_bugs_shrink_close_to_their_minimum() {
    let mut ratios = Vec::new();
    for (right, wrong, minimum) in BUGS {
        let result = shrunk(&planted(SCENARIOS, REPLICAS, right, wrong));
        println!(
            "{wrong:?}: {} to {:?} in {} runs, minimum {minimum}",
            result.original_size.total(),
            result.size,
            result.runs
        );
        assert!(result.is_minimal && result.size.total() >= minimum, "{wrong:?}: {result:?}");
        ratios.push(result.size.total() as f64 / minimum as f64);
    }
    ratios.sort_by(f64::total_cmp);
    // As benches/README.md says, eleven reach their minimum, and one has 7 parts instead of 6.
    assert!(ratios[10] == 1.0 && ratios[11] <= 7.0 / 6.0, "{ratios:?}");
}

#[test]
fn no_part_of_a_shrunk_run_can_be_left_out_and_its_link_is_short() {
    let programs = planted(SCENARIOS, REPLICAS, "every(100, resend)", "");
    let run = shrunk(&programs).smallest;
    let RunPlan::Seeded { scenario, seed, parts: PartSelection::Only(parts) } = run.plan.clone() else {
        panic!("{run:?}")
    };
    let fails = |program, parts| {
        let plan = RunPlan::Seeded { scenario: scenario.clone(), seed, parts: PartSelection::Only(parts) };
        let judge::ExplainedFailure { report, .. } = judge::explain(
            &ProgramPair { own: program, ..programs.clone() },
            &FailingRun { plan, ..run.clone() },
        )
        .unwrap();
        matches!(report.checks[0].outcome, Outcome::Fail { .. })
    };
    assert!(fails(programs.own.clone(), parts.clone()));
    for index in 0..parts.len() {
        let rest = [&parts[..index], &parts[index + 1..]].concat();
        assert!(
            !fails(programs.own.clone(), rest.clone()) || fails(programs.reference.clone(), rest),
            "{:?}",
            parts[index]
        );
    }
    let link =
        FailureLink { run, program: None, node_programs: NodePrograms::Learner, reference: Vec::new() };
    let text = link.encode().unwrap();
    assert!(text.len() < 200, "{text}");
    assert_eq!(FailureLink::decode(&text), Ok(link));
}

#[test]
fn a_fault_that_the_check_expects_is_never_left_out() {
    let scenarios = r#"
from sim import check, client, cluster, fault, scenario

@scenario("A restart empties the node", checks=["empty"])
async def restart():
    cluster(nodes=1)
    caller = client()
    await caller.call("n1", {"type": "set", "key": "a", "value": 1})
    for _ in range(4):
        fault.kill("n1", disk="erase")
        fault.restart("n1")
    op = await caller.call("n1", {"type": "read"})
    check("empty", op.ok and op.body["count"] == 0, "n1 isn't empty.")
"#;
    let programs = planted(
        scenarios,
        REPLICAS,
        "updates = []",
        "updates = [] if disk.exists(\"updates\") else [[\"a\", 0]]",
    );
    let failing = FailingRun { plan: RunPlan::whole("restart", 1), check: "empty".to_owned() };
    let size = judge::shrink(&programs, &failing, &mut drop).unwrap().unwrap().size;
    // Without the crash, the check would fail for every program, unless the update is left out too.
    assert!(matches!((size.faults, size.requests), (0, 1) | (1, 2)), "{size:?}");
}

const SCENE: &str = r#"
from sim import check, client, cluster, fault, scenario

@scenario("A restart that the failure doesn't need", checks=["counts"])
async def scene():
    cluster(nodes=1)
    fault.kill("n1")
    fault.restart("n1")
    caller = client()
    for _ in range(5):
        op = await caller.call("n1", {"type": "read"})
    check("counts", not op.ok or op.body["count"] == 0, "n1 has restarted, and counts an update.")
"#;

fn shrunk_scene(kind: TaskKind) -> RunSize {
    let mut programs = planted(SCENE, REPLICAS, "updates = []", "updates = [['a', 0]]");
    programs.own.spec.kind = kind;
    programs.reference.spec.kind = kind;
    let failing = FailingRun { plan: RunPlan::whole("scene", 1), check: "counts".to_owned() };
    judge::shrink(&programs, &failing, &mut drop).unwrap().unwrap().size
}

#[test]
fn a_task_keeps_the_few_faults_that_its_message_may_name() {
    assert_eq!(shrunk_scene(TaskKind::Lesson), RunSize { faults: 1, requests: 1, nodes: 1, delays: 0 });
}

#[test]
fn equal_requests_of_a_project_stay_together_and_are_all_counted() {
    assert_eq!(shrunk_scene(TaskKind::Project), RunSize { faults: 0, requests: 5, nodes: 1, delays: 0 });
}

#[test]
fn seeds_with_some_faults_find_a_bug_and_accept_a_right_program() {
    let wrong = planted(SCENARIOS, REPLICAS, "every(100, resend)", "");
    let right = planted(SCENARIOS, REPLICAS, "every(100, resend)", "every(70, resend)");
    let failures = |programs: &ProgramPair| {
        let runner = SeedRunner::new(programs).unwrap();
        (1..=12).flat_map(|seed| runner.run(seed).unwrap().failures).map(|(run, _)| run).collect::<Vec<_>>()
    };
    assert_eq!(failures(&right), []);
    let found = failures(&wrong);
    let subset =
        found.iter().find(|run| matches!(run.plan, RunPlan::Seeded { parts: PartSelection::SomeFaults, .. }));
    assert!(
        judge::explain(&wrong, subset.unwrap()).unwrap().story.reason.is_some(),
        "the failure can be repeated"
    );
}

#[test]
fn a_shorter_run_fails_in_the_same_way_and_knows_its_omitted_faults() {
    let scenarios = r#"
from sim import check, client, cluster, fault, scenario, trace

@scenario("The check can fail in two ways", checks=["same"])
async def two_ways():
    cluster(nodes=1)
    for _ in range(4):
        fault.pause("n1")
        fault.resume("n1")
    first = await client().call("n1", {"type": "set", "key": "a", "value": 1})
    second = await client().call("n1", {"type": "read"})
    check("same", not first.ok, f"{trace.omitted_faults()} omitted", first, None if second.ok else first, 1)
"#;
    let programs = ProgramPair { own: program(scenarios, REPLICAS), reference: program(scenarios, "") };
    let failing = FailingRun { plan: RunPlan::whole("two_ways", 1), check: "same".to_owned() };
    let shrunk = judge::shrink(&programs, &failing, &mut drop).unwrap().unwrap();
    assert_eq!(shrunk.size.requests, 2, "without the read, the same words are about a broken promise");
    assert_eq!(judge::explain(&programs, &shrunk.smallest).unwrap().story.reason.unwrap(), "4 omitted");
}
