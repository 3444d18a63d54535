//! Tests that tasks keep the promises of their lessons. `tracks/README.md` describes the four folders.

use crate::{COURSE, UserFolder, checkout_file};
use netsplit::judging::{in_parallel, list, run};
use netsplit::report::failure_reason;
use serde::Deserialize;
use std::path::Path;
use tracks::{BUG_ROUNDS, FileTree, Replacement, Task, apply_edits};
use worker_api::NodePrograms;

#[derive(Deserialize)]
struct WrongProgramFile {
    edits: Vec<Replacement>,
}

/// Returns the task, the path and the text of each file. A path begins with the ID of its task.
fn files_in(folder: &str) -> Vec<(&'static Task, String, String)> {
    let tree = FileTree::Folder(Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(folder));
    let with_task = |path: String| {
        let is_owner =
            |task: &&Task| path.strip_prefix(&task.id).is_some_and(|rest| rest.starts_with(['/', '.']));
        let task = netsplit::course::tasks(&COURSE).find(is_owner).expect(&path);
        let text = checkout_file(&format!("{folder}/{path}"));
        (task, path, text)
    };
    let files: Vec<_> = tree.paths().unwrap().into_iter().map(with_task).collect();
    assert!(!files.is_empty());
    files
}

/// Returns the task, a path and the source of each edited solution.
fn wrong_programs() -> Vec<(&'static Task, String, String)> {
    let mut programs = Vec::new();
    for (task, path, text) in files_in("tests/data/wrong_programs") {
        let file: WrongProgramFile = toml::from_str(&text).expect(&path);
        let source = apply_edits(&path, &file.edits, "the solution", &task.solution).unwrap();
        programs.push((task, path.replace(".toml", ".py"), source));
    }
    programs
}

fn assert_pass(programs: &[(&Task, String, String)], test: &str, flags: &str, expected: &str) {
    let folder = UserFolder::empty(test);
    for (task, path, text) in programs {
        folder.write(path, text);
        folder.expect(&format!("run {} {path} {flags}", task.id), 0, expected);
    }
}

#[test]
fn right_programs_pass_a_run() {
    let programs = testing::share_of(files_in("tests/data/right_programs"));
    assert_pass(&programs, "right-run", "--seed 1", " 0 failed");
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn right_programs_pass_more_seeds_and_the_hunt() {
    let programs = files_in("tests/data/right_programs");
    assert_pass(&programs, "right-seeds", "--seeds 12", " 0 checks failed");
    assert_pass(&programs, "right-hunt", "--hunt", "Survived ");
}

#[test]
fn a_run_fails_a_bug_in_another_design() {
    let folder = UserFolder::empty("caught-programs");
    for (task, path, text) in files_in("tests/data/caught_programs") {
        let check = text.lines().next().and_then(|line| line.strip_prefix("# fails: ")).expect(&path);
        folder.write(&path, &text);
        folder.expect(&format!("run {} {path} --seed 1", task.id), 1, &format!("FAIL  {check}"));
    }
}

#[test]
fn a_single_node_may_name_itself_as_the_leader_at_once() {
    let naming = |leader: &str| {
        let response = format!("{{'type': 'leader_ok', 'leader': {leader}, 'term': 1}}");
        format!(
            "from sim import node, reply\n\n@node.on('leader')\ndef leader(msg):\n    reply(msg, {response})\n"
        )
    };
    let folder = UserFolder::empty("lone-leader");
    folder.write("at_once.py", naming("node.id"));
    folder.expect("run projects/raft-store at_once.py --scenario lone_leader", 0, " 0 failed");
    folder.write("never.py", naming("None"));
    folder.expect("run projects/raft-store never.py --scenario lone_leader", 1, "n1 names no leader");
}

#[test]
fn the_edits_of_wrong_programs_change_their_solutions() {
    for (task, path, source) in wrong_programs() {
        assert_ne!(source, task.solution, "{path}");
    }
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn the_hunt_finds_the_bugs_that_pass_a_run() {
    let folder = UserFolder::empty("wrong-programs");
    for (task, path, text) in wrong_programs() {
        folder.write(&path, text);
        folder.expect(&format!("run {} {path} --hunt", task.id), 1, "The hunt found ");
    }
}

/// Leaves out the rounds of "Find the bug", which have the walks of their tasks.
fn tasks_with_a_walk() -> Vec<&'static Task> {
    let has_walk = |task: &&Task| task.scenarios.contains("walk_hunt(") && !task.id.starts_with(BUG_ROUNDS);
    let tasks: Vec<_> = netsplit::course::tasks(&COURSE).filter(has_walk).collect();
    assert!(!tasks.is_empty());
    tasks
}

#[test]
fn every_walk_has_a_wrong_program() {
    let programs = wrong_programs();
    for task in tasks_with_a_walk() {
        let has_one = programs.iter().any(|(owner, ..)| owner.id == task.id);
        assert!(has_one, "add a bug that the walk finds to tests/data/wrong_programs/{}", task.id);
    }
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn every_walk_fails_a_wrong_program_by_itself() {
    let folder = UserFolder::empty("failing-walks");
    let programs = wrong_programs();
    for task in tasks_with_a_walk() {
        let mut own_programs = programs.iter().filter(|(owner, ..)| owner.id == task.id);
        let fails_one = own_programs.any(|(_, path, text)| {
            folder.write(path, text);
            let line = format!("run {} {path} --hunt --scenario hunt_walk", task.id);
            folder.command(&line).output().unwrap().status.code() == Some(1)
        });
        assert!(fails_one, "the walk of {} passes all its wrong programs", task.id);
    }
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn a_scheduler_that_misses_a_new_machine_is_told_of_it() {
    let is_shared_read = |path: &str| path.ends_with("optimistic-scheduling/shares_a_read.py");
    let (task, path, text) = wrong_programs().into_iter().find(|(_, path, _)| is_shared_read(path)).unwrap();
    let folder = UserFolder::empty("new-machine");
    folder.write(&path, text);
    folder.expect(&format!("run {} {path} --hunt", task.id), 1, " had joined the cluster by ");
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn overlapping_requests_do_not_hide_a_refused_value() {
    let id = "01-messages/idempotency";
    let task = netsplit::course::tasks(&COURSE).find(|task| task.id == id).unwrap();
    let refusal = "elif amount == 1: reply(msg, {'type': 'error', 'code': 12})\n    else:\n        pending";
    let folder = UserFolder::empty("serial-runs");
    folder.write("wrong.py", task.solution.replace("else:\n        pending", refusal));
    // The find takes 12k events, and 74k if every run keeps the scenario's overlaps.
    folder.expect(&format!("run {id} wrong.py --hunt --budget 30k"), 1, "The hunt found ");
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn a_job_is_done_exactly_when_all_its_keys_have_results() {
    let right = checkout_file("tests/data/right_programs/projects/mapreduce/task_per_key.py");
    let folder = UserFolder::empty("finished-jobs");
    folder.write("never.py", right.replace("key not in self.results", "not self.results.get(key)"));
    folder.expect("run projects/mapreduce never.py --scenario zero_results --seed 1", 1, "got no response");
    folder.write("early.py", right.replace("self.keys.keys() >= set(self.splits)", "self.results"));
    folder.expect("run projects/mapreduce early.py --scenario late_crashes", 1, "lacks the key");
}

#[test]
fn solutions_and_modules_pass_their_probes() {
    in_parallel(&files_in("tests/data/probes"), |(task, path, probes)| {
        let task = Task { scenarios: format!("{}\n\n{probes}", task.scenarios), ..(*task).clone() };
        let mut scenarios = list(&task.spec()).unwrap();
        scenarios.retain(|scenario| scenario.name.starts_with("probe_"));
        assert!(!scenarios.is_empty(), "{path} has no probe");
        for program in task.other_programs() {
            let spec = task.with_node_programs(task.spec(), &NodePrograms::Module(program.to_string()));
            for scenario in &scenarios {
                let report = run(&spec, &task.solution, &scenario.name, 1).unwrap();
                assert!(report.passed(), "{path}, {program}, {}: {}", scenario.name, failure_reason(&report));
            }
        }
    });
}

/// A change to the simulator changes no task's files, so the quick tier would otherwise run only solutions.
#[test]
fn a_fixed_set_of_tasks_is_proved_with_its_starters_and_mistakes() {
    let folder = UserFolder::empty("fixed-tasks");
    for task in ["01-messages/call", "incidents/twin-pods"] {
        folder.expect(&format!("verify {task}"), 0, " 0 failed");
    }
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn a_task_with_a_search_and_a_project_are_proved() {
    let folder = UserFolder::empty("longer-tasks");
    for task in ["06-elections/persistent-vote", "projects/unique-ids"] {
        folder.expect(&format!("verify {task}"), 0, " 0 failed");
    }
}
