//! Tests the verdict on a session whose load the viewer ends.

use super::viewer::{N1, N2, TestViewer, request};
use trace::{EventKind, Outcome, Time};
use worker_api::live::LiveAction::{Crash, CutLink, EndLoad};
use worker_api::live::{LiveAction, LiveSetup, LoadSetup, LoadVerdict, Place, PlacedAction, SessionRecord};

const SERVER: &str = include_str!("server.py");

fn loaded(module: &str, nodes: usize, workload: &str) -> LiveSetup {
    let load = LoadSetup { workload: workload.to_owned(), options: String::new(), clients: 2, rate: 20 };
    LiveSetup { load: Some(load), ..LiveSetup::new(module, nodes) }
}

fn with_program(source: &str, nodes: usize, workload: &str) -> LiveSetup {
    loaded("echo", nodes, workload).with_program(&format!("WORKLOAD = {workload:?}\n{source}"), |_| true)
}

fn counter() -> LiveSetup {
    with_program(include_str!("counter.py"), 3, "g-counter")
}

fn record(setup: LiveSetup, actions: &[(u64, LiveAction)]) -> SessionRecord {
    let placed = |(ms, action): &(u64, LiveAction)| PlacedAction {
        place: Place { at: Time::from_ms(*ms), offset: 0 },
        action: action.clone(),
    };
    SessionRecord { actions: actions.iter().map(placed).collect(), ..SessionRecord::new(setup) }
}

/// Returns a line for each check that didn't pass.
fn objections(setup: LiveSetup, actions: &[(u64, LiveAction)]) -> String {
    let checks = match judge::judge_load(&record(setup, actions)) {
        LoadVerdict::Judged { checks, .. } => checks,
        LoadVerdict::Unfinished(reason) => return reason,
    };
    let lines = checks.into_iter().filter_map(|check| match check.report.outcome {
        Outcome::Pass => None,
        Outcome::Fail { reason, .. } => Some(format!("{} fails: {reason}\n", check.report.name)),
        Outcome::Unknown { reason } => Some(format!("{} is unknown: {reason}\n", check.report.name)),
    });
    lines.collect()
}

#[test]
fn every_workload_accepts_a_right_server_and_rejects_one_that_forgets() {
    let forgetful = SERVER.replace("FORGETS = False", "FORGETS = True");
    for workload in live::catalog().workloads.iter().map(|entry| entry.name.as_str()) {
        if ["cache", "proxy", "search", "job"].contains(&workload) {
            let verdict = judge::judge_load(&record(loaded("echo", 1, workload), &[(0, EndLoad)]));
            assert!(matches!(verdict, LoadVerdict::Judged { are_values_checked: false, .. }), "{workload}");
            continue;
        }
        assert_eq!(objections(with_program(SERVER, 1, workload), &[(0, EndLoad)]), "", "{workload}");
        let found = objections(with_program(&forgetful, 1, workload), &[(0, EndLoad)]);
        let is_caught =
            found.contains(" fails: ") && !found.starts_with("stats") && !found.starts_with("format");
        assert!(is_caught, "{workload}: {found}");
    }
}

#[test]
fn modules_pass_their_workloads_after_a_crash_and_a_cut() {
    for (module, workload) in [("raft-kv", "lin-kv"), ("raft", "election")] {
        let actions = [(1_000, CutLink(N1, N2)), (3_000, Crash(N2)), (4_000, EndLoad)];
        assert_eq!(objections(loaded(module, 3, workload), &actions), "", "{module}");
    }
}

#[test]
fn an_eventually_consistent_counter_passes_although_a_link_is_cut_when_the_load_ends() {
    assert_eq!(objections(counter(), &[(0, CutLink(N1, N2)), (8_000, EndLoad)]), "");
}

#[test]
fn a_wrong_sum_fails_at_a_final_read_that_the_viewer_can_see() {
    let wrong = SERVER.replace("{\"value\": sum(items)}", "{\"value\": -7}");
    let record = record(with_program(&wrong, 1, "g-counter"), &[(0, EndLoad)]);
    let LoadVerdict::Judged { checks, ended_at, .. } = judge::judge_load(&record) else { panic!() };
    let Outcome::Fail { reason, .. } = &checks[0].report.outcome else { panic!() };
    assert!(reason.contains("final read") && reason.contains("returned -7"), "{reason}");
    let mut viewer = TestViewer::open(record);
    viewer.watch(ended_at.as_ms() + 1);
    let shown = &viewer.run.trace.events[checks[0].failed_at.unwrap().event_count(&viewer.run.trace) - 1];
    assert!(matches!(shown.kind, EventKind::Return { .. }) && shown.at > Time::from_ms(10_000));
}

#[test]
fn a_running_or_interrupted_load_has_no_verdict() {
    assert_eq!(objections(counter(), &[]), "The load is still running.");
    assert!(objections(counter(), &[(0, EndLoad), (9_000, Crash(N1))]).starts_with("You acted before"));
    assert_eq!(objections(counter(), &[(0, EndLoad), (20_000, Crash(N1))]), "");
    let broken = with_program("def (", 1, "echo");
    assert_eq!(objections(broken, &[(0, EndLoad)]), "Your program couldn't be loaded.");
}

#[test]
fn the_viewers_own_requests_count_if_the_workload_knows_them() {
    let add = request(r#"{"type": "add", "delta": 1000}"#);
    let actions = [(10, add), (20, request(r#"{"type": "hello"}"#)), (30, EndLoad)];
    assert_eq!(objections(counter(), &actions), "");
}

#[test]
fn a_malformed_response_and_a_missing_handler_are_named() {
    let as_text = SERVER.replace("{\"value\": sum(items)}", "{\"value\": \"7\"}");
    let found = objections(with_program(&as_text, 1, "g-counter"), &[(0, EndLoad)]);
    assert!(found.starts_with("format fails: n1 responded to \"read\" with"), "{found}");
    assert!(objections(loaded("echo", 1, "cache"), &[(0, EndLoad)]).starts_with("stats fails: "));
}

#[test]
fn a_link_can_be_cut_again_after_the_end_of_the_load_has_healed_it() {
    let actions = [(0, CutLink(N1, N2)), (1, EndLoad), (16_000, CutLink(N1, N2))];
    let mut viewer = TestViewer::open(record(counter(), &actions));
    viewer.watch(16_001);
    let events = viewer.run.trace.events.iter();
    assert_eq!(events.filter(|event| matches!(event.kind, EventKind::FaultStart { .. })).count(), 2);
}
