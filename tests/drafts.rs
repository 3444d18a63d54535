//! Tests compatibility with the first release (commit 516774d). Its tasks had no given code, so its drafts
//! are complete programs. There is one draft per task, as the editor saved it, and each must still pass.

use std::fs;
use std::path::Path;
use xtask::judging::{in_parallel, list, run};

#[test]
fn programs_of_the_first_release_still_pass() {
    let tests = Path::new(env!("CARGO_MANIFEST_DIR"));
    let course = tracks::scan_course(&tests.join("../tracks"));
    let tasks = course.tracks.iter().flat_map(|track| &track.tasks);
    let mut jobs = Vec::new();
    for task in tasks {
        let draft = tests.join("drafts").join(format!("{}.py", task.id));
        let Ok(program) = fs::read_to_string(draft) else { continue };
        let spec = task.spec();
        let scenarios = list(&spec).unwrap();
        jobs.extend(scenarios.into_iter().map(|scenario| (spec.clone(), program.clone(), scenario.name)));
    }
    assert!(jobs.len() >= 31, "{} runs are fewer than one for each draft", jobs.len());
    let failures = in_parallel(&jobs, |(spec, program, scenario)| {
        let report = run(spec, program, scenario, 1).map_err(|errors| format!("{errors:?}"));
        let result = report.and_then(|report| {
            if report.passed() { Ok(()) } else { Err(xtask::report::failure_reason(&report)) }
        });
        result.err().map(|reason| format!("{}, {scenario}: {reason}", spec.task))
    });
    let failures: Vec<String> = failures.into_iter().flatten().collect();
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn a_recorded_run_of_the_first_release_replays_with_the_same_digest() {
    let tests = Path::new(env!("CARGO_MANIFEST_DIR"));
    let recorded = fs::read_to_string(tests.join("recorded/call.json")).unwrap();
    let recorded = judge::RecordedRun::from_json(&recorded).unwrap();
    let program = fs::read_to_string(tests.join("drafts/01-messages/call.py")).unwrap();
    let course = tracks::scan_course(&tests.join("../tracks"));
    let mut tasks = course.tracks.iter().flat_map(|track| &track.tasks);
    let task = tasks.find(|task| task.id == recorded.task).unwrap();
    let spec = xtask::release1::spec(&task.spec()).unwrap();
    let report = judge::replay(&spec, &program, &recorded).unwrap();
    assert!(report.passed());
    assert_eq!(report.digest.to_string(), recorded.trace);
}
