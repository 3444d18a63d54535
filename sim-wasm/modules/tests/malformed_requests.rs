//! Tests that services reject malformed requests with error 12 and an explanation, and never panic.

mod support;

use support::{SERVICES, ScriptStep, error_code, json, request, run_service};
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

/// Numbers from a seed, for bodies.
struct Dice(u64);

impl Dice {
    fn roll(&mut self, sides: u64) -> u64 {
        // Xorshift (Marsaglia 2003).
        self.0 ^= self.0 << 13;
        self.0 ^= self.0 >> 7;
        self.0 ^= self.0 << 17;
        self.0 % sides
    }

    fn value(&mut self, depth: u64) -> Value {
        match self.roll(if depth == 0 { 5 } else { 7 }) {
            0 => Value::Null,
            1 => Value::Bool(self.roll(2) == 0),
            2 => Value::Int(self.roll(4) as i64 - 1),
            3 => Value::Float(self.roll(4) as f64 / 2.0),
            4 => Value::text(["read", "write", "cas", "ts", ""][self.roll(5) as usize]),
            5 => Value::List((0..self.roll(4)).map(|_| self.value(depth - 1)).collect()),
            _ => self.body(depth - 1),
        }
    }

    /// A map that looks like a request: each field is right, wrong or missing.
    fn body(&mut self, depth: u64) -> Value {
        let kind = Value::text(["read", "write", "cas", "ts"][self.roll(4) as usize]);
        let mut pairs = vec![("type", kind)];
        // Many keys, so that some are missing; few values, so that some are the expected ones.
        for (field, sides) in [("key", 200), ("value", 3), ("from", 3), ("to", 3), ("msg_id", 9)] {
            pairs.push((field, Value::Int(self.roll(sides) as i64)));
        }
        pairs.push(("create_if_not_exists", Value::Bool(self.roll(2) == 0)));
        pairs.retain(|_| self.roll(10) > 0);
        if self.roll(3) == 0 {
            let (invalid, value) = (self.roll(pairs.len().max(1) as u64) as usize, self.value(depth));
            pairs.get_mut(invalid).into_iter().for_each(|pair| pair.1 = value.clone());
        }
        Value::map(pairs)
    }

    /// Mostly a map that looks like a request.
    fn request(&mut self) -> Value {
        if self.roll(5) == 0 { self.value(3) } else { self.body(2) }
    }
}

#[test]
fn every_random_request_gets_one_well_formed_response() {
    let kinds = ["read_ok", "write_ok", "cas_ok", "ts_ok", "error"];
    let codes = [None, Some(10), Some(12), Some(20), Some(22)];
    let mut counts = [0_u32; 5];
    for (seed, name) in (1..).zip(SERVICES) {
        let mut rng = Dice(seed);
        let steps: Vec<ScriptStep> = (0..2_000).map(|n| ScriptStep::Request(n % 3, rng.request())).collect();
        let actual = run_service(name, seed, &steps);
        assert_eq!(actual.len(), steps.len(), "{name}");
        for (step, response) in steps.iter().zip(&actual) {
            let kind = response.get("type").and_then(Value::as_text).unwrap_or_default();
            assert!(kinds.contains(&kind), "{name}: {step:?} got {response}");
            assert_eq!(kind == "error", error_code(response).is_some(), "{name}: {step:?} got {response}");
            counts[codes
                .iter()
                .position(|known| *known == error_code(response))
                .expect("services use only the listed error codes")] += 1;
        }
    }
    assert!(counts.iter().all(|count| *count > 100), "every kind of response should occur: {counts:?}");
}
