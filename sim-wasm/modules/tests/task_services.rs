//! Tests the task services `store` and `auditor`.

use crate::support::{ScriptStep, json, request, run_process};
use modules::{ModuleRole, module};
use trace::Value;

fn run_with_options(name: &str, options: &[(&str, &str)], bodies: &[&str]) -> Vec<Value> {
    let options: Vec<_> = options.iter().map(|(key, value)| ((*key).to_owned(), json(value))).collect();
    let process = module(ModuleRole::Service, name).unwrap().create_process(&options).unwrap();
    let steps: Vec<ScriptStep> = bodies.iter().map(|body| request(0, body)).collect();
    run_process(process, 1, &steps)
}

fn codes(responses: &[Value]) -> Vec<Option<i64>> {
    responses.iter().map(|response| response.get("code").and_then(Value::as_int)).collect()
}

#[test]
fn a_put_succeeds_only_with_the_current_version() {
    let actual = run_with_options(
        "store",
        &[("cells", r#"{"a": ["Ada", 3]}"#)],
        &[
            r#"{"type": "get", "key": "a", "msg_id": 1}"#,
            r#"{"type": "put", "key": "a", "value": "Bo", "version": 3}"#,
            r#"{"type": "put", "key": "a", "value": "Bo", "version": 3}"#,
            r#"{"type": "put", "key": "b", "value": "Cy", "version": 0}"#,
            r#"{"type": "put", "key": "c", "value": "Cy", "version": 2}"#,
            r#"{"type": "get", "key": "z"}"#,
            r#"{"type": "put", "key": "a", "value": 1, "version": true}"#,
            r#"{"type": "drop", "key": "a"}"#,
            r#"{"type": "get", "key": "a"}"#,
        ],
    );
    let codes = codes(&actual);
    assert_eq!(
        codes[..8],
        [None, None, Some(22), None, Some(20), Some(20), Some(12), Some(10)],
        "{actual:?}"
    );
    assert_eq!(
        actual[0],
        json(r#"{"type": "get_ok", "in_reply_to": 1, "key": "a", "value": "Ada", "version": 3}"#)
    );
    assert_eq!(actual[8], json(r#"{"type": "get_ok", "key": "a", "value": "Bo", "version": 4}"#));
}

#[test]
fn a_busy_store_rejects_requests_without_effect() {
    let put = r#"{"type": "put", "key": "a", "value": 1, "version": 0}"#;
    let on = r#"{"type": "busy", "busy": true}"#;
    let off = r#"{"type": "busy", "busy": false}"#;
    let actual = run_with_options("store", &[], &[on, put, r#"{"type": "get", "key": "a"}"#, off, put]);
    assert_eq!(codes(&actual), [None, Some(11), Some(11), None, None], "{actual:?}");
}

#[test]
fn the_auditor_refuses_one_in_four_until_approve_all() {
    let audit = r#"{"type": "audit", "item": "lamp", "buyer": "c1", "msg_id": 4}"#;
    let actual = run_with_options("auditor", &[("after_ms", "0")], &[audit; 40]);
    let refusal_count = |responses: &[Value]| {
        responses.iter().filter(|response| response.get("approved") == Some(&Value::Bool(false))).count()
    };
    assert!(actual.chunks(4).all(|block| refusal_count(block) == 1), "{actual:?}");
    let mut bodies = vec![r#"{"type": "approve_all"}"#];
    bodies.extend([audit; 20]);
    assert_eq!(refusal_count(&run_with_options("auditor", &[("after_ms", "0")], &bodies)), 0);
    let invalid =
        run_with_options("auditor", &[], &[r#"{"type": "audit", "item": 3}"#, r#"{"type": "sell"}"#]);
    assert_eq!(codes(&invalid), [Some(12), Some(10)]);
}

#[test]
fn an_unknown_option_is_rejected_with_a_suggestion() {
    let auditor = module(ModuleRole::Service, "auditor").unwrap();
    let error = auditor.create_process(&[("after".to_owned(), Value::Int(3))]).err().unwrap();
    assert!(
        error.starts_with("module \"auditor\" has no option \"after\"; did you mean \"after_ms\"?"),
        "{error}"
    );
}
