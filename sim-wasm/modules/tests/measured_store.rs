//! Tests the gossip period of `measured-store`, and the statistics that it computes from measurements.

use crate::support::cluster::{ClusterAction, ClusterRun, request, run_cluster};
use crate::support::{ScriptStep, json, last_response};
use trace::Value;

fn report(measurements: &str, now_ms: i64) -> Value {
    let body = format!(r#"{{"type": "report", "notes": {measurements}, "at": {now_ms}}}"#);
    last_response("measured-store", &[ScriptStep::Request(0, json(&body))])
}

#[test]
fn a_put_converges_when_the_last_node_has_it_or_a_newer_one() {
    // n1 puts tea at 100 and at 300 ms. n2 receives only the second put, at 450 ms.
    let measurements = r#"{
        "n1": {"heard": [[100, "tea", 7, "n1"], [300, "tea", 9, "n1"]], "gets": [],
               "sent": {"exchange": 5, "exchange_ok": 1}},
        "n2": {"heard": [[450, "tea", 9, "n1"], [460, "jam", 3, "n1"]], "gets": [],
               "sent": {"exchange": 2, "exchange_ok": 2}}}"#;
    let expected = r#"{"type": "report_ok", "p50": 150, "p99": 350, "messages": 5.0, "stale": null}"#;
    assert_eq!(report(measurements, 2_300), json(expected));
}

#[test]
fn an_unconverged_put_counts_with_its_age_and_a_recent_put_is_ignored() {
    let measurements = r#"{
        "n1": {"heard": [[100, "tea", 7, "n1"], [2000, "jam", 9, "n1"]], "gets": [], "sent": {}},
        "n2": {"heard": [[150, "tea", 6, "n2"]], "gets": [], "sent": {}}}"#;
    // n2's put converges immediately, because n1 already has a newer version.
    let expected = r#"{"type": "report_ok", "p50": 0, "p99": 2900, "messages": 0.0, "stale": null}"#;
    assert_eq!(report(measurements, 3_000), json(expected));
}

#[test]
fn bailis_2012_a_get_is_stale_if_it_misses_an_earlier_put() {
    let measurements = r#"{
        "n1": {"heard": [[100, "tea", 7, "n1"]], "sent": {},
               "gets": [[100, "tea", 0, ""], [101, "tea", 7, "n1"], [101, "jam", 0, ""]]},
        "n2": {"heard": [[120, "tea", 7, "n1"]], "sent": {}, "gets": [[110, "tea", 0, ""], [115, "tea", 8, "n0"]]}}"#;
    assert_eq!(report(measurements, 5_000).get("stale"), Some(&Value::Float(0.2)));
}

#[test]
fn empty_measurements_give_null_statistics() {
    let expected = r#"{"type": "report_ok", "p50": null, "p99": null, "messages": null, "stale": null}"#;
    assert_eq!(report("{}", 5_000), json(expected));
    assert_eq!(
        report(r#"{"n1": {"heard": [[1, 2], 3, "x"], "gets": 7, "sent": []}}"#, 5_000),
        json(expected)
    );
    assert_eq!(crate::support::error_code(&report("7", 5_000)), Some(12));
}

/// Starts the nodes with an expected loss rate, puts a value, and reads all nodes two seconds later.
fn run_one_put(nodes: usize, loss: &str) -> ClusterRun {
    let body = format!(r#"{{"type": "begin", "loss": {loss}}}"#);
    let mut actions: Vec<(u64, ClusterAction)> = (0..nodes).map(|node| (0, request(node, &body))).collect();
    actions.push((1_000, request(0, r#"{"type": "put", "key": "tea", "value": 5}"#)));
    actions.extend((0..nodes).map(|node| (3_000, request(node, r#"{"type": "get", "key": "tea"}"#))));
    run_cluster(&vec!["measured-store"; nodes], 1, 15, &actions, 100)
}

#[test]
fn karp_2000_twice_the_rounds_that_a_value_needs_fit_into_two_seconds() {
    // The period is 1,000 ms x (1 - loss)^2 / (log3 n + ln ln n). The divisor is 2.096 + 0.834 for 10 nodes,
    // 2.930 + 1.169 for 25, and 3.358 + 1.305 for 40.
    for (nodes, loss, period) in [(10, "0", 341), (25, "0.1", 197), (40, "0.333333", 95), (3, "1", 1)] {
        let run = run_one_put(nodes, loss);
        let periods = run.responses.iter().filter_map(|(_, response)| response.get("period")?.as_int());
        assert_eq!(periods.collect::<Vec<_>>(), vec![period; nodes]);
    }
}

#[test]
fn a_put_reaches_all_nodes_within_two_seconds() {
    let run = run_one_put(10, "0");
    let actual = run.responses.iter().filter(|(_, response)| response.get("value") == Some(&Value::Int(5)));
    assert_eq!(actual.count(), 10);
    // Ten nodes each run a round every 341 ms for 3,100 ms.
    let rounds = run.of_type("exchange").len();
    assert!((90..=100).contains(&rounds), "{rounds}");
}
