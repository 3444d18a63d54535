//! Tests that `open-loop` keeps its rate and measures latency correctly when its server pauses or crashes.

use crate::support::cluster::{ClusterAction, ClusterRun, request, run_cluster};
use crate::support::json;
use trace::Value;

const LATENCY_MS: u64 = 10;
/// A call takes 10 ms each way, plus 2 ms of work.
const CALL_MS: i64 = 22;

/// Makes n1 call n2 20 times per second for 3 s, and requests a report after all calls have ended.
fn run_load(timeout_ms: u64, actions: &[(u64, ClusterAction)]) -> ClusterRun {
    let prefix = r#"{"type": "drive", "to": "n2", "rate": 20, "seconds": 3, "timeout": "#;
    let mut all = vec![(0, request(0, &format!("{prefix}{timeout_ms}}}")))];
    all.extend_from_slice(actions);
    all.push((6_000, request(0, r#"{"type": "report", "msg_id": 9}"#)));
    run_cluster(&["open-loop"; 2], 1, LATENCY_MS, &all, 100)
}

fn report(run: &ClusterRun) -> [Option<i64>; 3] {
    let (_, response) = run.responses.last().unwrap();
    let report = response.get("report").unwrap();
    ["per_second", "p50", "p99"].map(|name| report.get(name).and_then(Value::as_int))
}

#[test]
fn calls_are_sent_on_schedule_while_the_server_is_paused() {
    let run = run_load(2_000, &[(900, ClusterAction::Pause(1)), (1_900, ClusterAction::Resume(1))]);
    let sent_ms: Vec<u64> = run.of_type("ask").iter().map(|sent| sent.at_ms).collect();
    // A call starts every 50 ms, and takes 1 ms to prepare.
    assert_eq!(sent_ms, (0..60).map(|call| 50 * call + 1).collect::<Vec<u64>>());
    let [per_second, p50, p99] = report(&run);
    assert_eq!((per_second, p50), (Some(20), Some(CALL_MS)));
    // The p99 of 60 calls is the slowest: the one sent at 901 ms, just after n2 was paused. Its 2 ms of work
    // start at 1,900 ms, and its response takes 10 ms.
    assert_eq!(p99, Some(1_900 + 2 + 10 - 901));
}

#[test]
fn a_timed_out_call_counts_with_its_timeout() {
    let run = run_load(300, &[(1_500, ClusterAction::Kill(1))]);
    // Calls 0 to 29 are sent by 1,451 ms and get a response. The other 30 time out.
    assert_eq!(report(&run), [Some(10), Some(CALL_MS), Some(300)]);
}

#[test]
fn an_early_report_and_an_unknown_target_are_rejected() {
    let unknown_target = r#"{"type": "drive", "to": "n9", "rate": 20, "seconds": 3, "timeout": 100}"#;
    let actions = [(0, request(0, r#"{"type": "report"}"#)), (0, request(0, unknown_target))];
    let run = run_cluster(&["open-loop"; 2], 1, LATENCY_MS, &actions, 100);
    let codes = run.responses.iter().map(|(_, body)| body.get("code").and_then(Value::as_int));
    assert_eq!(codes.collect::<Vec<_>>(), [Some(20), Some(12)]);
}

#[test]
fn the_log_has_the_last_100_messages_in_order() {
    let run = run_load(300, &[(5_000, ClusterAction::RecordViews)]);
    let view = run.views[0][0].as_ref().unwrap();
    let Some(Value::List(ring)) = view.get("ring") else { panic!("no ring: {view}") };
    assert_eq!(ring.len(), 100);
    // The last call was sent at 2,951 ms.
    let last = [
        r#"{"time": 2951, "direction": "out", "src": "n1", "dest": "n2", "type": "ask"}"#,
        r#"{"time": 2973, "direction": "in", "src": "n2", "dest": "n1", "type": "ask_ok"}"#,
    ];
    assert_eq!(ring[98..], last.map(json));
}
