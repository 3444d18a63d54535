//! Tests that services reject malformed requests with error 12 and an explanation, and never panic.

use crate::support::{SERVICES, ScriptStep, error_code, json, request, run_service};
use rand::prelude::*;
use trace::Value;

/// Each entry is a body and a fragment of the expected error text.
const INVALID_FOR_ALL: &[(&str, &str)] = &[
    ("null", "a request is a map"),
    ("true", "a request is a map"),
    ("7", "a request is a map"),
    ("-0.5", "a request is a map"),
    (r#""read""#, "a request is a map"),
    ("[]", "a request is a map"),
    (r#"[{"type": "read", "key": "x"}]"#, "a request is a map"),
    ("{}", "needs a \"type\""),
    (r#"{"Type": "read", "key": "x"}"#, "needs a \"type\""),
    (r#"{"msg_id": 1, "key": "x", "value": 2}"#, "needs a \"type\""),
    (r#"{"type": null}"#, "is text, and this is null"),
    (r#"{"type": 7}"#, "is text, and this is 7"),
    (r#"{"type": ["read"]}"#, "is text"),
    (r#"{"type": {"type": "read"}}"#, "is text"),
    (r#"{"type": "read", "key": "x", "msg_id": "1"}"#, "\"msg_id\" is a whole number"),
    (r#"{"type": "read", "key": "x", "msg_id": 1.0}"#, "\"msg_id\" is a whole number"),
    (r#"{"type": "ts", "msg_id": null}"#, "\"msg_id\" is a whole number"),
    (r#"{"type": "ts", "msg_id": [[[[]]]]}"#, "\"msg_id\" is a whole number"),
];

/// Each entry is a body and a fragment of the expected error text.
const INVALID_FOR_STORES: &[(&str, &str)] = &[
    (r#"{"type": "read"}"#, "a read needs a \"key\""),
    (r#"{"type": "read", "keys": ["x"]}"#, "a read needs a \"key\""),
    (r#"{"type": "write", "value": 1}"#, "a write needs a \"key\""),
    (r#"{"type": "write", "key": "x"}"#, "a write needs a \"value\""),
    (r#"{"type": "cas"}"#, "a cas needs a \"key\""),
    (r#"{"type": "cas", "key": "x", "to": 1}"#, "a cas needs a \"from\""),
    (r#"{"type": "cas", "key": "x", "from": 1}"#, "a cas needs a \"to\""),
    (
        r#"{"type": "cas", "key": "x", "from": 1, "to": 2, "create_if_not_exists": 1}"#,
        "is true or false, and this is 1",
    ),
    (r#"{"type": "cas", "key": "x", "from": 1, "to": 2, "create_if_not_exists": null}"#, "is true or false"),
    (
        r#"{"type": "cas", "key": "x", "from": 1, "to": 2, "create_if_not_exists": "true"}"#,
        "is true or false",
    ),
];

fn assert_rejected(name: &str, table: &[(&str, &str)]) {
    let steps: Vec<ScriptStep> = table.iter().map(|(body, _)| request(0, body)).collect();
    let actual = run_service(name, 1, &steps);
    assert_eq!(actual.len(), table.len(), "{name}: expected one response per request");
    for ((body, fragment), response) in table.iter().zip(&actual) {
        assert_eq!(error_code(response), Some(12), "{name}: {body} got {response}");
        let text = response.get("text").and_then(Value::as_text).unwrap_or_default();
        assert!(text.contains(fragment), "{name}: {body} got {text:?}");
        assert_eq!(response.get("in_reply_to"), json(body).get("msg_id"), "{name}: {body}");
    }
}

#[test]
fn every_service_rejects_malformed_requests() {
    for name in SERVICES {
        assert_rejected(name, INVALID_FOR_ALL);
    }
    for name in &SERVICES[..3] {
        assert_rejected(name, INVALID_FOR_STORES);
    }
    assert!(INVALID_FOR_ALL.len() + INVALID_FOR_STORES.len() >= 20);
}

#[test]
fn a_rejected_request_changes_nothing() {
    for name in &SERVICES[..3] {
        let mut steps = vec![request(0, r#"{"type": "write", "key": "x", "value": 5}"#)];
        steps.extend(INVALID_FOR_STORES.iter().map(|(body, _)| request(0, body)));
        let read = request(0, r#"{"type": "read", "key": "x"}"#);
        // These reads give the two replicas of lww-kv enough chances to merge.
        steps.extend(std::iter::repeat_n(read, 30));
        let actual = run_service(name, 1, &steps);
        assert_eq!(actual.last(), Some(&json(r#"{"type": "read_ok", "value": 5}"#)), "{name}");
    }
}

#[test]
fn errors_shorten_long_values() {
    let long = "ü".repeat(5_000);
    let write = request(0, &format!(r#"{{"type": "write", "key": "{long}", "value": "{long}"}}"#));
    let cas = request(0, &format!(r#"{{"type": "cas", "key": "{long}", "from": 1, "to": 2}}"#));
    let actual = run_service("lin-kv", 0, &[write, cas]);
    let text = actual[1].get("text").and_then(Value::as_text).unwrap();
    assert!(error_code(&actual[1]) == Some(22) && text.chars().count() < 200 && text.contains('…'), "{text}");
}

fn random_value(rng: &mut SmallRng, depth: u64) -> Value {
    let kinds = if depth == 0 { 5 } else { 7 };
    match rng.gen_range(0..kinds) {
        0 => Value::Null,
        1 => Value::Bool(rng.gen_ratio(1, 2)),
        2 => Value::Int(rng.gen_range(-1..3)),
        3 => Value::Float(f64::from(rng.gen_range(0..4)) / 2.0),
        4 => Value::text(*["read", "write", "cas", "ts", ""].choose(rng).unwrap()),
        5 => Value::List((0..rng.gen_range(0..4)).map(|_| random_value(rng, depth - 1)).collect()),
        _ => random_request(rng, depth - 1),
    }
}

/// Returns a request in which each field is valid, invalid or missing.
fn random_request(rng: &mut SmallRng, depth: u64) -> Value {
    let kind = Value::text(*["read", "write", "cas", "ts"].choose(rng).unwrap());
    let mut fields = vec![("type", kind)];
    // With many keys, some don't exist. With few values, some cas requests match.
    for (name, limit) in [("key", 200), ("value", 3), ("from", 3), ("to", 3), ("msg_id", 9)] {
        fields.push((name, Value::Int(rng.gen_range(0..limit))));
    }
    fields.push(("create_if_not_exists", Value::Bool(rng.gen_ratio(1, 2))));
    fields.retain(|_| rng.gen_ratio(9, 10));
    if rng.gen_ratio(1, 3)
        && let Some((_, value)) = fields.choose_mut(rng)
    {
        *value = random_value(rng, depth);
    }
    Value::map(fields)
}

fn random_body(rng: &mut SmallRng) -> Value {
    if rng.gen_ratio(1, 5) { random_value(rng, 3) } else { random_request(rng, 2) }
}

#[test]
fn every_random_request_gets_one_well_formed_response() {
    let kinds = ["read_ok", "write_ok", "cas_ok", "ts_ok", "error"];
    let codes = [None, Some(10), Some(12), Some(20), Some(22)];
    let mut counts = [0_u32; 5];
    for (seed, name) in (1..).zip(SERVICES) {
        let mut rng = SmallRng::seed_from_u64(seed);
        let steps: Vec<ScriptStep> =
            (0..2_000).map(|n| ScriptStep::Request(n % 3, random_body(&mut rng))).collect();
        let actual = run_service(name, seed, &steps);
        assert_eq!(actual.len(), steps.len(), "{name}");
        for (step, response) in steps.iter().zip(&actual) {
            let kind = response.get("type").and_then(Value::as_text).unwrap_or_default();
            assert!(kinds.contains(&kind), "{name}: {step:?} got {response}");
            assert_eq!(kind == "error", error_code(response).is_some(), "{name}: {step:?} got {response}");
            let index = codes.iter().position(|code| *code == error_code(response));
            counts[index.expect("services use only the listed error codes")] += 1;
        }
    }
    assert!(counts.iter().all(|count| *count > 100), "every kind of response should occur: {counts:?}");
}
