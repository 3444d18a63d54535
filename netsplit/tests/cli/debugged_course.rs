//! Tests that recording lines or values for the debugger doesn't change a run. It takes one task of each track, or all tasks in
//! `./dev test --all`.

use crate::COURSE;
use trace::EventId;
use worker_api::debug::{DebugQuery, DebugRequest, RepeatedRun};
use worker_api::failure::{RunPlan, TaskProgram};

const RECORDED_EVENTS: u32 = 200;

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn a_recorded_replay_of_a_solution_has_the_digest_of_its_run() {
    let stride = if testing::is_full_tier() { 1 } else { usize::MAX };
    let tasks: Vec<_> =
        COURSE.tracks.iter().flat_map(|track| track.tasks.iter().rev().step_by(stride)).collect();
    let is_changed = |task: &&&tracks::Task| {
        let program = TaskProgram { spec: task.spec(), source: task.solution.clone() };
        let plan = RunPlan::whole(&judge::list(&program.spec).unwrap()[0].name, 1);
        let report = judge::run_plan(&program, &plan).unwrap();
        let request = DebugRequest {
            run: RepeatedRun::planned(program, plan),
            events: u64::MAX,
            query: DebugQuery::Handlers(Vec::new()),
        };
        let with_values = judge::recorded_events(&request.run, EventId(RECORDED_EVENTS)).unwrap();
        let is_different =
            with_values.iter().zip(&report.trace.events).any(|(recorded, plain)| recorded != plain);
        is_different
            || judge::debugged_report(&request, (0..RECORDED_EVENTS).map(EventId).collect()).unwrap().digest
                != report.digest
    };
    let changed: Vec<_> = tasks.iter().filter(is_changed).map(|task| &task.id).collect();
    assert!(!tasks.is_empty() && changed.is_empty(), "{changed:?}");
}
