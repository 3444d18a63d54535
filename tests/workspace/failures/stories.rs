//! Tests what a story says, and the verdicts on an edited program.

use crate::failures::shrinking::{REPLICAS, SCENARIOS, shrunk};
use crate::failures::{planted, program};
use worker_api::failure::{FailingRun, ReplayVerdict, RunPlan};

const SYNC: &str = "    await disk.sync(\"updates.new\")\n";

#[test]
fn a_story_names_the_crash_and_the_lines_that_ran() {
    let programs = planted(SCENARIOS, REPLICAS, SYNC, "");
    let judge::ExplainedFailure { report, story } =
        judge::explain(&programs, &shrunk(&programs).smallest).unwrap();
    let texts: Vec<&str> = story.steps.iter().map(|step| step.text.as_str()).collect();
    assert!(texts.len() <= 5, "{texts:#?}");
    assert!(
        texts.iter().any(|text| text.ends_with("crashes before its changes to `updates` are safe on disk.")),
        "{texts:#?}"
    );
    let lines = &story.steps[story.suspect.unwrap()].lines;
    let code: Vec<&str> = lines
        .iter()
        .map(|line| programs.own.source.lines().nth(*line as usize - 1).unwrap().trim())
        .collect();
    assert!(
        code.contains(&"disk.write(\"updates.new\", json.dumps(updates))") && !code.contains(&"values = {}"),
        "{code:#?}"
    );
    let cause = "This run passes with our `store` in place of yours. With ours, n1 starts to sync `updates.new` here.";
    assert!(story.cause.starts_with(cause), "{}", story.cause);
    assert_eq!(
        (report.checks.len(), report.trace.processes.len()),
        (1, 2),
        "one check, one node and its client"
    );
}

#[test]
fn the_same_faults_tell_a_fix_from_no_change_and_from_a_broken_program() {
    let programs = planted(SCENARIOS, REPLICAS, SYNC, "");
    let failing = shrunk(&programs).smallest;
    let compare =
        |source: &str| judge::compare(&programs, &program(SCENARIOS, source), &failing).unwrap().comparison;
    let same = compare(&format!("# A comment.\n{}", programs.own.source));
    assert!(
        matches!(same.verdict, ReplayVerdict::StillFails { .. }) && same.rows.iter().all(|row| !row.differs),
        "{same:#?}"
    );
    let fixed = compare(REPLICAS);
    let first = fixed.rows.iter().find(|row| row.differs).unwrap();
    assert_eq!(fixed.verdict, ReplayVerdict::PassesNow);
    assert!(
        first.before.is_some() && first.after.as_ref().unwrap().text.contains("starts to sync"),
        "{first:#?}"
    );
    let broken = compare(&REPLICAS.replace("\"values\": values, ", ""));
    assert!(matches!(broken.verdict, ReplayVerdict::FailsElsewhere { .. }), "{broken:#?}");
}

#[test]
fn a_difference_deep_inside_a_long_message_is_named() {
    let scenarios = "from sim import check, client, cluster, scenario\n@scenario('A', checks=['same'])\nasync def a():\n    \
        op = await client().call(cluster(nodes=1)[0], {'type': 'dump'})\n    \
        check('same', op.body['pages'][40]['keys'] == [1, 2], 'Wrong.', witness=op)\n";
    let source = "from sim import node, reply\n@node.on('dump')\ndef dump(msg):\n    \
        reply(msg, {'type': 'dump_ok', 'pages': [{'keys': [0]}] * 40 + [{'keys': [1, 2]}]})\n";
    let failing = FailingRun { plan: RunPlan::whole("a", 1), check: "same".to_owned() };
    let story = judge::explain(&planted(scenarios, source, "[1, 2]", "[1]"), &failing).unwrap().story;
    let difference =
        "n1 sends `dump_ok` here, and its `pages[40][\"keys\"]` is [1, 2]. With yours, it is [1].";
    assert!(story.cause.ends_with(difference), "{}", story.cause);
}

#[test]
fn a_change_is_told_once_by_its_shortest_path() {
    let scenarios = "from sim import check, client, cluster, scenario\n@scenario('A', checks=['ok'])\nasync def a():\n    \
        op = await client().call(cluster(nodes=1)[0], {'type': 'add'})\n    check('ok', False, 'No.', witness=op)\n";
    let source = r#"from sim import node, reply
import asyncio
class Shard:
    def __init__(self): self.data, self.voters = {"x": 20}, {1}
class Queue:
    def __init__(self, owner): self.owner, self._count = owner, 0
class Store:
    def __init__(self): self.shards, self.queue, self.jobs = {11: Shard()}, Queue(self), asyncio.Queue()
store = Store()
outer = {"stores": [store]}
@node.on("add")
def add(msg):
    store.shards[11].data["x"] += 1
    store.shards[11].voters.add((2, "n1"))
    store.queue._count += 1
    store.jobs.put_nowait(1)
    reply(msg, {"type": "add_ok"})
"#;
    let programs = worker_api::failure::ProgramPair {
        own: program(scenarios, source),
        reference: program(scenarios, source),
    };
    let failing = FailingRun { plan: RunPlan::whole("a", 1), check: "ok".to_owned() };
    let story = judge::explain(&programs, &failing).unwrap().story;
    let text = String::from_iter(story.steps.iter().map(|step| step.text.as_str()));
    for change in [
        r#"changes `store.shards[11].data["x"]` from 20 to 21"#,
        r#"adds (2, "n1") to `store.shards[11].voters`"#,
        "changes `store.queue._count` from 0 to 1",
    ] {
        assert!(text.contains(change), "{text}");
    }
    assert!(!text.contains("outer") && !text.contains("jobs"), "{text}");
}
