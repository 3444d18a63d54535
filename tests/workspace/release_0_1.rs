//! Tests that everything from release 0.1 (commit 516774d) still works. Never update the samples in
//! `tests/data/release_0_1`:
//!
//! - `drafts/` has one program per task. Tasks had no given code then, so each program is complete.
//! - `netsplit::release_0_1` has the scenarios of every task.
//! - `recorded/` has runs that were recorded by that commit's `./dev run --record`.
//! - `course/` is a copy of that commit's canary course.

use judge::RecordedRun;
use netsplit::judging::{in_parallel, list, replay, run};
use netsplit::report::failure_reason;
use netsplit::verify::{VerifyOptions, summary, verify};
use std::fs;
use std::path::{Path, PathBuf};
use tracks::Task;
use worker_api::TaskSpec;

const TASK_COUNT: usize = 31;

fn path(relative: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("data/release_0_1").join(relative)
}

fn read(relative: &str) -> String {
    fs::read_to_string(path(relative)).unwrap()
}

/// Returns the current version of each task of the first release, with its draft.
fn drafts() -> Vec<(Task, String)> {
    let course = netsplit::course::built_in_course();
    let tracks = ["01-messages", "03-gossip"].into_iter().flat_map(|track| course.scan_track(track).tracks);
    let tasks = tracks.flat_map(|track| track.tasks);
    let with_draft = |task: Task| {
        let draft = fs::read_to_string(path(&format!("drafts/{}.py", task.id))).ok()?;
        Some((task, draft))
    };
    let drafts: Vec<_> = tasks.filter_map(with_draft).collect();
    assert_eq!(drafts.len(), TASK_COUNT);
    drafts
}

fn archived_spec(task: &Task) -> TaskSpec {
    netsplit::release_0_1::spec(&task.spec()).unwrap()
}

fn assert_drafts_pass(spec_of: fn(&Task) -> TaskSpec) {
    let mut jobs = Vec::new();
    for (task, draft) in drafts() {
        let spec = spec_of(&task);
        let scenarios = list(&spec).unwrap();
        assert!(!scenarios.is_empty(), "{} has no scenarios", task.id);
        jobs.extend(scenarios.into_iter().map(|scenario| (spec.clone(), draft.clone(), scenario.name)));
    }
    let failures = in_parallel(&jobs, |(spec, draft, scenario)| {
        let reason = match run(spec, draft, scenario, 1) {
            Ok(report) if report.passed() => return None,
            Ok(report) => failure_reason(&report),
            Err(errors) => format!("{errors:?}"),
        };
        Some(format!("{}, {scenario}: {reason}", spec.task))
    });
    let failures: Vec<String> = failures.into_iter().flatten().collect();
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

/// Returns whether `recorded/<name>.json` replays to its recorded digest.
fn replays_exactly(spec: &TaskSpec, program: &str, name: &str) -> bool {
    let mut recorded = RecordedRun::from_json(&read(&format!("recorded/{name}.json"))).unwrap();
    // A replay falls back to the seed. With the original seed, that could hide a choice that isn't found.
    recorded.recording.seed += 1;
    let report = replay(spec, program, &recorded).unwrap();
    assert!(report.passed(), "{name}: {}", failure_reason(&report));
    report.digest.to_string() == recorded.trace
}

#[test]
fn old_programs_pass_the_current_scenarios() {
    assert_drafts_pass(Task::spec);
}

#[test]
fn old_programs_pass_the_old_scenarios_with_the_current_library() {
    assert_drafts_pass(|task| {
        let mut spec = archived_spec(task);
        for (name, text) in &mut spec.library {
            *text = read(&format!("../../../tracks/03-gossip/lib/{name}.py"));
        }
        spec
    });
}

#[test]
fn an_old_recording_of_a_task_replays_exactly() {
    let (task, draft) = drafts().into_iter().find(|(task, _)| task.id == "01-messages/call").unwrap();
    assert!(replays_exactly(&archived_spec(&task), &draft, "call"));
}

#[test]
fn old_recordings_of_every_kind_of_random_choice_replay_exactly() {
    let spec = TaskSpec { scenarios: read("recorded/scenarios.py"), ..TaskSpec::default() };
    let program = read("recorded/node.py");
    let names: Vec<String> = list(&spec).unwrap().into_iter().map(|scenario| scenario.name).collect();
    assert!(!names.is_empty());
    let different: Vec<_> = names.iter().filter(|name| !replays_exactly(&spec, &program, name)).collect();
    assert!(different.is_empty(), "these replays differ from their recordings: {different:?}");
}

#[test]
fn an_old_task_folder_passes_verification() {
    let options = VerifyOptions { course: path("course").into(), ..VerifyOptions::default() };
    let report = verify(&options).unwrap();
    assert_eq!((report.tasks.len(), report.failed()), (1, 0), "{}", summary::text(&report));
}

#[test]
fn the_old_command_line_for_digests_prints_them() {
    let mut digests = std::process::Command::new(env!("CARGO_BIN_EXE_netsplit-digests"));
    let output = digests.args(["--count", "2", "--json", "--root"]).arg(path("course")).output().unwrap();
    let rows: serde_json::Value = serde_json::from_slice(&output.stdout).unwrap();
    assert_eq!(rows[1]["task"], "01-canary/double");
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn drafts_survive_a_short_hunt() {
    let finds = in_parallel(&drafts(), |(task, draft)| {
        let program = worker_api::failure::TaskProgram { spec: task.spec(), source: draft.clone() };
        let hunter = judge::Hunter::new(&program, &[]).unwrap()?;
        Some((task.id.clone(), (1..=8).find_map(|seed| hunter.run(seed).find)?))
    });
    assert_eq!(finds.into_iter().flatten().collect::<Vec<_>>(), []);
}
