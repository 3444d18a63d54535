//! Tests `new`, `verify` and `mutate` on an author's own course, outside the checkout.

use crate::UserFolder;
use std::process::Command;
use tracks::{FileTree, PLACEHOLDER};

const SOLUTION: &str = "tracks/01-mine/double/solution.py";

/// The task has no placeholders, but `verify --bless` hasn't run.
pub fn with_written_task(test: &str) -> UserFolder {
    let folder = UserFolder::empty(test);
    folder.expect("new 01-mine/double", 0, "netsplit verify 01-mine/double --bless");
    for path in FileTree::Folder(folder.0.clone()).paths().unwrap() {
        folder.write(&path, folder.read(&path).replace(PLACEHOLDER, "Written"));
    }
    folder
}

pub fn with_finished_task(test: &str) -> UserFolder {
    let folder = with_written_task(test);
    folder.expect("verify double --bless", 0, "1 passed, 0 failed");
    folder
}

#[test]
fn a_new_course_uses_the_built_in_library_and_keeps_the_built_in_tasks_in_reach() {
    let folder = with_finished_task("new");
    assert_eq!(folder.json("verify --json 01-mine/double", 0)["tasks"][0]["caught"], 4);
    assert_eq!(folder.json("mutate double --json", 0)[0]["survived"], 0);
    folder.expect("new 01-mine/double", 2, "exists already");
    folder.expect(&format!("grade {SOLUTION} --task double"), 0, "1 of 1 hand-ins passed");
    folder.expect("init echo", 0, "01-messages/echo");
    folder.run("new 01-mine/triple", 0);
    folder.expect("verify triple", 1, PLACEHOLDER);
}

const MODEL: &str = r#"
from lib.node_model import NodeModel, model_hunt

class DoubleModel(NodeModel):
    def moves(self):
        return [self.double]

    def variables(self):
        return {"factor": 2}

    async def double(self):
        await self.ask({"type": "double", "value": 4})
        self.expect_response(self.user.name, "double_ok", value=8)

model_hunt(DoubleModel)
"#;

#[test]
fn a_model_that_misses_a_variable_gives_no_verdict_and_verify_names_it() {
    let folder = with_finished_task("idle-model");
    let scenarios = "tracks/01-mine/double/scenarios.py";
    folder.write(scenarios, folder.read(scenarios) + MODEL);
    let cause = "made no move, because n2 has no variable `factor` at its start.";
    let hunt = format!("run double {SOLUTION} --hunt --budget 5k");
    let text = folder.run(&hunt, 0);
    assert!(!text.contains("Survived") && text.contains("had no verdict, first hunt_model"), "{text}");
    folder.expect(&format!("run double {SOLUTION} --scenario hunt_model"), 2, cause);
    folder.expect("verify double", 0, cause);
    let given = "tracks/01-mine/double/given/double.py";
    folder.write(given, folder.read(given) + "factor = 2\n");
    folder.expect(&hunt, 0, "Survived ");
    assert!(!folder.run("verify double", 0).contains("no move"));
}

#[test]
fn a_new_task_has_a_hunt_and_verify_names_the_errors_in_its_table() {
    let folder = with_finished_task("hunt");
    let table = "tracks/01-mine/double/task.toml";
    folder.expect(&format!("run double {SOLUTION} --hunt --budget 2k"), 0, "Survived ");
    let rules =
        "requests = ['double']\nexamples = [{ type = 'double' }]\nresponses.double = []\nskip = ['nothing']";
    folder.write(table, format!("{}\n[hunt]\n{rules}", folder.read(table)));
    let text = folder.run("verify double", 1);
    assert!(
        text.contains(".requests, the solution doesn't pass") && text.contains("is not a scenario"),
        "{text}"
    );
}

#[test]
fn the_starter_must_fail_the_scenario_that_the_first_run_opens() {
    let folder = with_finished_task("opens");
    let path = "tracks/01-mine/double/task.toml";
    let fields = folder.read(path);
    folder.write(path, format!("opens = 'isolated'\n{fields}"));
    folder.run("verify double", 0);
    folder.write("tracks/01-mine/double/starter.py", folder.read(SOLUTION).replace("2 *", "1 // 0 *"));
    folder.expect("verify double", 0, "opens at an exception (ZeroDivisionError");
    folder.write(path, format!("opens = 'radio'\n{fields}"));
    folder.expect("verify double", 1, "fails no such scenario");
}

#[test]
fn the_cache_skips_only_what_has_passed_unchanged() {
    let folder = with_finished_task("cache");
    let is_skipped = |options: &str, code| {
        folder.run(&format!("verify --cache proofs {options}"), code).contains("passed before: 1")
    };
    assert_eq!([is_skipped("", 0), is_skipped("", 0), is_skipped("--seeds 4", 0)], [false, true, false]);
    folder.write("tracks/01-mine/double/stray.txt", "text");
    assert!(!is_skipped("", 1));
    std::fs::remove_file(folder.0.join("tracks/01-mine/double/stray.txt")).unwrap();
    folder.write(SOLUTION, folder.read(SOLUTION).replace("2 *", "3 *"));
    assert_eq!([is_skipped("", 1), is_skipped("", 1)], [false, false]);
}

#[test]
fn the_cache_plays_a_demo_again_if_it_or_its_task_has_changed_or_it_has_a_warning() {
    let folder = with_finished_task("demo-cache");
    let is_played = || folder.run("verify demos --cache proofs", 0).contains("played demos/mine");
    let write_demo = |looks: &str| {
        let run = "run = '01-mine/double?program=solution'";
        let text =
            format!("title = 'A'\nsummary = 'B.'\n{run}\n{looks}\n[[steps]]\nfor_ms = 1\nresult = 'C.'\n");
        folder.write("tracks/demos/topic/mine.toml", text);
    };
    write_demo("");
    assert_eq!([is_played(), is_played()], [true, false]);
    folder.write(SOLUTION, folder.read(SOLUTION).replace("2 *", "1 * 2 *"));
    assert_eq!([is_played(), is_played()], [true, false]);
    write_demo("looks.messages = [{ when = 'type = absent', color = 'red' }]");
    assert_eq!([is_played(), is_played()], [true, true]);
}

/// Commits all files on this day and hour of January.
fn commit(folder: &UserFolder, time: &str) {
    let script =
        "git init -q; git add -A; git -c user.name=A -c user.email=a@example.org commit -qm a --allow-empty";
    let mut shell = Command::new("sh");
    shell.args(["-ec", script]).env("GIT_COMMITTER_DATE", format!("2026-01-{time}:00:00Z"));
    assert!(shell.current_dir(&folder.0).status().unwrap().success());
}

/// Returns the reports of the tasks that `verify` has run. Git must not find the checkout around the folder.
#[track_caller]
fn verified(folder: &UserFolder, options: &str, code: i32) -> Vec<serde_json::Value> {
    let mut verify = folder.command(&format!("verify {options} --json"));
    verify
        .env("PATH", std::env::var("PATH").unwrap())
        .env("GIT_CEILING_DIRECTORIES", folder.0.parent().unwrap());
    let output = verify.output().unwrap();
    assert_eq!(output.status.code(), Some(code), "{options}: {output:?}");
    serde_json::from_slice::<serde_json::Value>(&output.stdout).unwrap()["tasks"].as_array().unwrap().clone()
}

#[test]
fn a_sample_has_every_task_that_has_not_passed_as_it_is() {
    if testing::lacks(testing::NeededTool::Git) {
        return;
    }
    let folder = with_finished_task("sample");
    let count = |options: &str, code| verified(&folder, &format!("--sample 0 {options}"), code).len();
    assert_eq!([count("", 0), count("", 0)], [1, 1], "without a repository, nothing is recorded");
    commit(&folder, "01T12");
    commit(&folder, "03T10");
    assert_eq!([count("--solutions", 0), count("", 0), count("", 0)], [1, 1, 0]);
    let solution = folder.read(SOLUTION);
    folder.write(SOLUTION, solution.replace("2 *", "3 *"));
    assert_eq!(count("--since HEAD", 1), 1);
    commit(&folder, "03T11");
    commit(&folder, "05T12");
    assert_eq!([count("", 1), count("--since HEAD^", 0), count("", 1)], [1, 0, 1]);
    folder.write(SOLUTION, solution + "# Mended.\n");
    verified(&folder, "double", 0);
    assert_eq!(count("", 0), 0, "every run records its passes");
}

#[test]
fn a_task_gets_more_seeds_until_it_has_passed_on_them() {
    if testing::lacks(testing::NeededTool::Git) {
        return;
    }
    let folder = with_finished_task("changed");
    commit(&folder, "01T12");
    commit(&folder, "03T10");
    let seeds = |options: &str| verified(&folder, &format!("--solutions {options}"), 0)[0]["seeds"].clone();
    assert_eq!([seeds(""), seeds("--changed"), seeds("--changed")], [3, 20, 3]);
    folder.write(SOLUTION, folder.read(SOLUTION) + "# A change.\n");
    commit(&folder, "03T11");
    commit(&folder, "05T12");
    assert_eq!([seeds("--changed --since HEAD^"), seeds("--changed")], [3, 20]);
}

#[test]
fn shards_that_share_a_record_leave_no_task_out() {
    if testing::lacks(testing::NeededTool::Git) {
        return;
    }
    let folder = with_finished_task("sampled-shards");
    for path in FileTree::Folder(folder.0.join("tracks/01-mine")).paths().unwrap() {
        folder.write(&format!("tracks/02-other/{path}"), folder.read(&format!("tracks/01-mine/{path}")));
    }
    commit(&folder, "01T12");
    let task = |shard: &str| {
        verified(&folder, &format!("--solutions --sample 0 --shard {shard}"), 0)[0]["task"].clone()
    };
    assert_eq!([task("1/2"), task("2/2")], ["01-mine/double", "02-other/double"]);
}

#[test]
fn the_path_of_a_demo_in_a_course_stands_for_that_demo() {
    let folder = with_finished_task("demo-paths");
    // Only its course has the task of this run.
    let demo = "title = 'A'\nsummary = 'B.'\nrun = '01-mine/double?program=solution'\n[[steps]]\nfor_ms = 1\nresult = 'C.'\n";
    folder.write("tracks/demos/topic/mine.toml", demo);
    let by_id = folder.run("verify demos/mine", 0);
    for path in
        ["tracks/demos/topic/mine.toml", "./tracks/../tracks/demos/topic/mine.toml", "demos/topic/mine.toml"]
    {
        assert_eq!(folder.run(&format!("verify {path}"), 0), by_id, "{path}");
    }
    folder.run("verify tracks/demos/topic/mine.toml --bless", 0);
    std::fs::rename(folder.0.join("tracks"), folder.0.join("lab")).unwrap();
    for options in ["", "--root lab"] {
        assert_eq!(folder.run(&format!("verify lab/demos/topic/mine.toml {options}"), 0), by_id);
    }
    folder.write("blog/demos/Counter.toml", crate::code_blocks("own-demos.md", "toml").remove(0));
    folder.expect("verify blog/demos/Counter.toml", 0, "blog/demos/Counter.toml");
}

#[test]
fn a_course_survives_windows_and_macos_and_its_errors_have_lines() {
    let folder = with_finished_task("saved");
    folder.expect("new demos/push-sum", 0, "netsplit verify demos/push-sum");
    let task = "tracks/01-mine/double/task.toml";
    let clean = folder.run("verify demos/push-sum", 0);
    let fields = folder.read(task);
    for (index, path) in FileTree::Folder(folder.0.clone()).paths().unwrap().iter().enumerate() {
        let text = format!("\u{feff}{}", folder.read(path).replace('\n', "\r\n"));
        folder.write(path, if index % 2 == 0 { crate::utf16(&text) } else { text.into_bytes() });
    }
    for name in ["Thumbs.db", "desktop.ini", ".DS_Store", "._task.toml", "lesson.md~"] {
        folder.write(&format!("tracks/01-mine/double/{name}"), [0, 5, 22, 7]);
    }
    folder.run("verify", 0);
    assert_eq!(folder.run("verify demos/push-sum", 0), clean);
    folder.write(task, fields.replace("level = 1", "level = 7"));
    folder.expect("verify", 1, "task.toml:2: `level` is not 1, 2 or 3");
    let syllabus = crate::code_blocks("own-course.md", "toml").remove(0);
    folder.write(task, fields);
    folder.write("tracks/syllabi.toml", &syllabus);
    folder.run("verify", 0);
    folder.write("tracks/syllabi.toml", syllabus.replace("double", "triple"));
    folder.expect("verify", 1, "syllabi.toml:9: there is no task");
    folder.write("tracks/syllabi.toml", syllabus.replace("=solution", "=mistake-gone"));
    folder.expect("verify", 1, "07-consensus/pbft has no program \"mistake-gone\"");
}

#[test]
fn a_demo_in_one_file_is_played_and_its_errors_have_lines() {
    let folder = UserFolder::empty("demo-file");
    let demo = crate::code_blocks("own-demos.md", "toml").remove(0);
    for (content, code, expected) in [
        (demo.clone(), 0, " 0 failed"),
        (demo.replace("\"count\"] +=", "\"cuont\"] +="), 1, "line 16: KeyError"),
        (demo.replace("\"n1\"", "\"n2\""), 1, "counter.toml.txt:6: button 1: the name n2"),
        (format!("{{\\rtf1 {demo}}}"), 1, "rich text"),
        (demo.repeat(300), 1, "the limit is 65536"),
    ] {
        folder.write("counter.toml.txt", content);
        folder.expect("verify counter.toml.txt", code, expected);
    }
}
