//! Tests the version vectors of `version-store`, and its audit of lost puts.

use crate::support::{ScriptStep, error_code, json, last_response, request};
use trace::Value;

const STORE: &str = "version-store";

fn swap(versions: &[&str]) -> ScriptStep {
    request(0, &format!(r#"{{"type": "swap", "table": {{"tea": [{}]}}}}"#, versions.join(", ")))
}

/// Runs the steps, and returns the values and version vector of the key `tea`.
fn get_tea(mut steps: Vec<ScriptStep>) -> (Value, Value) {
    steps.push(request(0, r#"{"type": "get", "key": "tea"}"#));
    let actual = last_response(STORE, &steps);
    (actual.get("values").unwrap().clone(), actual.get("seen").unwrap().clone())
}

/// These are the versions from the module's documentation: 4 and 5 supersede 3, and 6 supersedes all.
const THREE: &str = r#"{"value": 3, "node": "n2", "number": 1, "seen": {}, "ms": 9}"#;
const FOUR: &str = r#"{"value": 4, "node": "n3", "number": 1, "seen": {"n2": 1}, "ms": 7}"#;
const FIVE: &str = r#"{"value": 5, "node": "n1", "number": 1, "seen": {"n2": 1}, "ms": 8}"#;
const SIX: &str = r#"{"value": 6, "node": "n1", "number": 2, "seen": {"n1": 1, "n2": 1, "n3": 1}, "ms": 1}"#;

#[test]
fn parker_1983_concurrent_versions_are_both_kept_regardless_of_clock_time() {
    let (values, seen) = get_tea(vec![swap(&[THREE]), swap(&[FOUR]), swap(&[FIVE, THREE])]);
    assert_eq!(values, json("[4, 5]"));
    assert_eq!(seen, json(r#"{"n1": 1, "n2": 1, "n3": 1}"#));
}

#[test]
fn a_version_that_supersedes_all_others_wins_in_any_delivery_order() {
    let all = [THREE, FOUR, FIVE, SIX];
    for first in 0..4 {
        let order: Vec<&str> = (0..4).map(|index| all[(first + index) % 4]).collect();
        for order in [order.clone(), order.into_iter().rev().collect()] {
            let steps = order.iter().chain(&order).map(|version| swap(&[version])).collect();
            assert_eq!(get_tea(steps).0, json("[6]"), "{order:?}");
        }
    }
}

#[test]
fn preguica_2010_concurrent_puts_at_the_same_node_are_both_kept() {
    let put =
        |value| request(0, &format!(r#"{{"type": "put", "key": "tea", "value": {value}, "seen": {{}}}}"#));
    let (values, seen) = get_tea(vec![put(1), put(2)]);
    assert_eq!((values, seen.clone()), (json("[1, 2]"), json(r#"{"service": 2}"#)));
    let third = format!(r#"{{"type": "put", "key": "tea", "value": 3, "seen": {}}}"#, seen.to_json());
    assert_eq!(get_tea(vec![put(1), put(2), request(0, &third)]).0, json("[3]"));
}

#[test]
fn an_acknowledged_put_survives_a_crash_and_its_number_is_not_reused() {
    let put =
        |value| request(0, &format!(r#"{{"type": "put", "key": "tea", "value": {value}, "seen": {{}}}}"#));
    let (values, seen) = get_tea(vec![put(1), put(2), ScriptStep::Restart, put(3)]);
    assert_eq!((values, seen), (json("[1, 2, 3]"), json(r#"{"service": 3}"#)));
}

#[test]
fn malformed_versions_are_ignored() {
    let invalid = [
        r#"{"type": "swap", "table": {"tea": [7, {"value": 1}, {"value": 1, "node": "n1", "number": "1"}]}}"#,
        r#"{"type": "swap", "table": {"tea": {}}}"#,
        r#"{"type": "swap", "table": []}"#,
    ];
    let (values, seen) = get_tea(invalid.map(|body| request(0, body)).to_vec());
    assert_eq!((values, seen), (json("[]"), json("{}")));
    assert_eq!(
        error_code(&last_response(STORE, &[request(0, r#"{"type": "put", "key": 3, "value": 4}"#)])),
        Some(12)
    );
}

// ---- the audit -----------------------------------------------------------------------------------

fn audit(changes: &str, last_read: &str) -> Value {
    let history = format!(r#"{{"changes": [{changes}], "last": {last_read}}}"#);
    let response =
        last_response(STORE, &[request(0, &format!(r#"{{"type": "audit", "history": {history}}}"#))]);
    response.get("lost").unwrap().clone()
}

#[test]
fn puts_in_the_causal_past_of_a_final_read_are_not_lost() {
    let changes = r#"{"value": 3, "read": [], "ok": true}, {"value": 4, "read": [3], "ok": true},
        {"value": 5, "read": [3], "ok": true}, {"value": 6, "read": [5], "ok": false}"#;
    assert_eq!(audit(changes, r#"{"tea": [6]}"#), json("[4]"));
    assert_eq!(audit(changes, r#"{"tea": [4, 5]}"#), json("[]"));
    // The put of 6 was not acknowledged, so it does not count as lost.
    assert_eq!(audit(changes, r#"{"tea": [4]}"#), json("[5]"));
    assert_eq!(audit(changes, "{}"), json("[3, 4, 5]"));
}

#[test]
fn the_audit_terminates_on_a_cyclic_history() {
    let changes = r#"{"value": 1, "read": [2], "ok": true}, {"value": 2, "read": [1], "ok": true}"#;
    assert_eq!(audit(changes, r#"{"tea": [1]}"#), json("[]"));
}
