//! Tests `run --stage`, `init` and `verify` with projects.

use crate::{UserFolder, checkout_file};
use std::path::Path;
use tracks::FileTree;

const ONE_NODE: &str = r#"
from sim import node, reply
values = []

@node.on("topology")
def topology(msg):
    reply(msg, {"type": "topology_ok"})

@node.on("broadcast")
def broadcast(msg):
    values.append(msg["body"]["message"])
    reply(msg, {"type": "broadcast_ok"})

@node.on("read")
def read(msg):
    reply(msg, {"type": "read_ok", "messages": values})
"#;

const PROJECT: &str = "tracks/projects/unique-ids";

/// Copies the quickest project into a course of its own.
fn with_own_project(test: &str) -> UserFolder {
    let folder = UserFolder::empty(test);
    for path in
        FileTree::Folder(Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(PROJECT)).paths().unwrap()
    {
        let path = format!("{PROJECT}/{path}");
        folder.write(&path, checkout_file(&path));
    }
    folder.write(
        "tracks/projects/track.toml",
        "title = 'P'\nblurb = 'B'\ncategory = 'projects'\ntasks = ['unique-ids']\n",
    );
    folder
}

fn replace(folder: &UserFolder, file: &str, old: &str, new: &str) {
    let path = format!("{PROJECT}/{file}");
    let text = folder.read(&path);
    assert!(text.contains(old), "{old:?} is missing from {file}");
    folder.write(&path, text.replacen(old, new, 1));
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn a_program_grows_through_the_stages() {
    let folder = UserFolder::empty("stages");
    folder.expect("init projects/broadcast", 0, "--stage 1 --watch");
    assert_eq!(folder.read("broadcast/program.py"), "");
    assert!(folder.read("broadcast/lesson.md").contains("## Stage 5: Cheap"));
    folder.expect("run projects/broadcast --stage 1", 1, "Stage 1, One node: 0 of 1 passed");
    folder.write("broadcast/program.py", ONE_NODE);
    folder.expect("run projects/broadcast --stage 1", 0, "1 passed, 0 failed");
    let text = folder.run("run projects/broadcast --stage 2", 1);
    assert!(
        text.contains("Stage 1, One node: 1 of 1 passed\nStage 2, Five nodes: 0 of")
            && !text.contains("Stage 3"),
        "{text}"
    );
    folder.expect("run projects/broadcast --stage 6", 2, "Its stages are 1 to 5.");
    folder.expect("run projects/broadcast --stage 0", 2, "Its stages are 1 to 5.");
    folder.expect("mutate broadcast", 2, "is a project");
    folder.expect("init unique-ids", 0, "02-identifiers/unique-ids");
    folder.expect("run echo --stage 1", 2, "has no stages");
    folder.expect("run projects/broadcast --mix solution", 2, "messages between nodes are your own");
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn a_project_that_builds_on_another_comes_with_our_files() {
    let folder = UserFolder::empty("starts-from");
    folder.expect("init projects/lock-service", 0, "Wrote the project");
    assert_eq!(
        folder.read("lock-service/given/raft.py"),
        checkout_file("tracks/projects/raft-store/solution/raft.py")
    );
}

#[test]
fn verify_names_what_is_wrong_with_the_files_of_a_project() {
    let folder = with_own_project("project-files");
    folder.write(
        &format!("{PROJECT}/mistakes/stale.toml"),
        "stage = 1\nfails = 'x'\nwhy = 'Y.'\nedits = [{ old = 'gone!', new = '' }]\n",
    );
    folder.write(&format!("{PROJECT}/solution/unused.py"), "x = 1\n");
    replace(&folder, "brief.md", "\n## Stage 1", "\nSee [this](#/01-messages/nothing).\n\n## Stage 1");
    let text = folder.run("verify --solutions --seeds 1", 1);
    let dead_link = "the link to #/01-messages/nothing is dead";
    for part in ["edit 1 occurs 0 times", "the solution doesn't import it", dead_link] {
        assert!(text.contains(part), "{part:?} is missing from:\n{text}");
    }
    replace(&folder, "scenarios.py", "# Stage 2", "# Stage 9");
    folder.expect("verify", 1, "begin each stage with a line `# Stage N: Title`");
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn verify_rejects_an_idle_stage_a_misplaced_mistake_and_a_failing_second_solution() {
    let folder = with_own_project("project-rules");
    let idle =
        "@scenario(\"Nothing happens\")\nasync def idle():\n    happened(operations=1)\n\n\n# Stage 2\n";
    replace(&folder, "scenarios.py", "# Stage 2", "# The second part");
    replace(&folder, "scenarios.py", "# Stage 1", &format!("# Stage 1\n{idle}#"));
    folder.write(&format!("{PROJECT}/second/main.py"), "x = 1\n");
    let text = folder.run("verify --seeds 1", 1);
    for part in ["passes the scenarios of stage 1", "second fails the scenario", "doesn't fail the check"] {
        assert!(text.contains(part), "{part:?} is missing from:\n{text}");
    }
    let folder = with_own_project("project-stages");
    let edit = "edits = [{ old = '@node.on(\"generate\")', new = '' }]";
    folder.write(
        &format!("{PROJECT}/mistakes/silent.toml"),
        format!("stage = 2\nfails = 'activity'\nwhy = 'Y.'\n{edit}\n"),
    );
    folder.expect("verify --seeds 1", 1, "mistakes/silent.toml already fails stage 1");
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn verify_rejects_a_stale_find_until_it_is_blessed_and_a_hunt_that_accuses_the_solution() {
    let folder = with_own_project("project-finds");
    replace(&folder, "mistakes/counter-in-memory.toml", "find = [", "find = ['hunt_partitions', 1] # [");
    folder.expect("verify --seeds 1", 1, "doesn't fail the run that its `find` names");
    folder.run("verify --seeds 1 --bless", 0);
    let unfair =
        "async def unfair():\n    check('unique', False, 'No.')\n\nhunt('odd', 'Odd', ['unique'], unfair)";
    replace(&folder, "scenarios.py", "# Stage 2", &format!("{unfair}\n# Stage 2"));
    folder.expect("verify --seeds 1", 1, "In the hunt odd, the solution doesn't pass");
}

const WRITE_THEN_READ: &str = r#"
from lib.kv_clients import Clients, read, write
from sim import activity, cluster, scenario, sleep

@scenario("A write times out", checks=["responses", "linearizable"])
async def late():
    node, clients = cluster(nodes=1)[0], Clients()
    await clients.call(node, write(1, 7))
    await sleep(1000)
    await clients.call(node, read(1))
    clients.judge()
    activity(True)
"#;

const RESPONDS_LATE: &str = r#"
from sim import node, reply, sleep

@node.on("write")
async def write(msg):
    await sleep(900)
    reply(msg, {"type": "error", "code": CODE})

@node.on("read")
def read(msg):
    reply(msg, {"type": "read_ok", "value": 7})
"#;

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn a_write_must_not_take_effect_if_it_is_refused_after_its_timeout() {
    let task = netsplit::course::CourseOption { root: None }.find_task("projects/primary-backup").unwrap();
    let spec = worker_api::TaskSpec { scenarios: WRITE_THEN_READ.to_owned(), ..task.spec() };
    let [unknown, refused] = ["13", "11"].map(|code| {
        let program = RESPONDS_LATE.replace("CODE", code);
        netsplit::judging::on_judge_thread(|| judge::run(&spec, &program, "late", 1)).unwrap()
    });
    assert!(unknown.passed(), "{}", netsplit::report::failure_reason(&unknown));
    assert!(netsplit::report::failure_reason(&refused).contains("after 900 ms, which promises"));
}
