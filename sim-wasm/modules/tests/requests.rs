//! Tests the exact responses of the Maelstrom services, including their error texts.

use crate::support::{SERVICES, ScriptStep, error_code, json, request, run_process, run_service};
use modules::{ModuleRole, module, modules};
use trace::Value;

const STORES: [&str; 3] = ["lin-kv", "seq-kv", "lww-kv"];

/// Sends each request from the same client, and compares the whole response.
fn assert_responses(name: &str, cases: &[(&str, Value)]) {
    let steps: Vec<ScriptStep> = cases.iter().map(|(body, _)| request(0, body)).collect();
    let actual = run_service(name, 0, &steps);
    assert_eq!(actual.len(), cases.len(), "{name}");
    for ((body, expected), actual) in cases.iter().zip(&actual) {
        assert_eq!(actual.to_json(), expected.to_json(), "{name}: {body}");
    }
}

fn error(msg_id: i64, code: i64, text: &str) -> Value {
    Value::map([
        ("type", Value::text("error")),
        ("in_reply_to", Value::Int(msg_id)),
        ("code", Value::Int(code)),
        ("text", Value::text(text)),
    ])
}

#[test]
fn every_service_can_be_found_by_name_and_has_a_description() {
    assert!(SERVICES.iter().all(|name| module(ModuleRole::Service, name).is_some()));
    assert!(module(ModuleRole::Service, "lin-kw").is_none() && module(ModuleRole::Node, "lin-kv").is_none());
    for service in modules(ModuleRole::Service) {
        assert!(
            service.description.ends_with('.') && service.description.len() > 40,
            "{}: {}",
            service.name,
            service.description
        );
    }
}

#[test]
fn lin_kv_supports_read_write_and_cas() {
    let no_key = r#"key "x" does not exist; write it first"#;
    let cases = [
        (r#"{"type": "read", "msg_id": 1, "key": "x"}"#, error(1, 20, no_key)),
        (
            r#"{"type": "cas", "msg_id": 2, "key": "x", "from": 1, "to": 2}"#,
            error(2, 20, &format!("{no_key}, or ask with create_if_not_exists")),
        ),
        (
            r#"{"type": "write", "msg_id": 3, "key": "x", "value": {"a": [1]}}"#,
            json(r#"{"type": "write_ok", "in_reply_to": 3}"#),
        ),
        (
            r#"{"type": "read", "msg_id": 4, "key": "x"}"#,
            json(r#"{"type": "read_ok", "in_reply_to": 4, "value": {"a": [1]}}"#),
        ),
        (
            r#"{"type": "cas", "msg_id": 5, "key": "x", "from": 1, "to": 2}"#,
            error(5, 22, r#"key "x" holds {"a": [1]}, and not 1: nothing was changed"#),
        ),
        (
            r#"{"type": "cas", "msg_id": 6, "key": "x", "from": {"a": [1]}, "to": null}"#,
            json(r#"{"type": "cas_ok", "in_reply_to": 6}"#),
        ),
        (
            r#"{"type": "read", "msg_id": 7, "key": "x"}"#,
            json(r#"{"type": "read_ok", "in_reply_to": 7, "value": null}"#),
        ),
        (
            r#"{"type": "delete", "msg_id": 8, "key": "x"}"#,
            error(8, 10, r#"there is no request of type "delete" here, only read, write and cas"#),
        ),
    ];
    assert_responses("lin-kv", &cases);
}

#[test]
fn a_cas_can_create_its_key_except_in_lww_kv() {
    let create =
        r#"{"type": "cas", "msg_id": 1, "key": "x", "from": 0, "to": 7, "create_if_not_exists": true}"#;
    let created = json(r#"{"type": "cas_ok", "in_reply_to": 1}"#);
    let read = r#"{"type": "read", "key": "x"}"#;
    for name in ["lin-kv", "seq-kv"] {
        // A client always sees its own write.
        assert_responses(
            name,
            &[(create, created.clone()), (read, json(r#"{"type": "read_ok", "value": 7}"#))],
        );
        // If the key exists, the cas still compares its value.
        let repeated = run_service(name, 0, &[request(0, create), request(0, create)]);
        assert_eq!(error_code(&repeated[1]), Some(22), "{name}: {}", repeated[1]);
    }
    let rejection = "key \"x\" does not exist on the replica that was asked; create_if_not_exists is not known \
                   here, so write it first";
    assert_responses("lww-kv", &[(create, error(1, 20, rejection))]);
    let unset = r#"{"type": "cas", "key": "x", "from": 0, "to": 7, "create_if_not_exists": false}"#;
    for name in STORES {
        assert_eq!(error_code(&run_service(name, 0, &[request(0, unset)])[0]), Some(20), "{name}");
    }
}

#[test]
fn lin_tso_counts_from_zero_across_all_clients() {
    let steps: Vec<ScriptStep> = (0..40).map(|n| request(n % 3, r#"{"type": "ts"}"#)).collect();
    let expected: Vec<Value> =
        (0..40).map(|ts| json(&format!(r#"{{"type": "ts_ok", "ts": {ts}}}"#))).collect();
    assert_eq!(run_service("lin-tso", 5, &steps), expected);
    let rejection = error(9, 10, r#"there is no request of type "read" here, only ts"#);
    assert_responses("lin-tso", &[(r#"{"type": "read", "msg_id": 9, "key": 1}"#, rejection)]);
}

#[test]
fn different_json_values_are_different_keys() {
    let keys = ["1", "1.0", "\"1\"", "null", "true", "[1]", "[1, 2]", r#"{"a": 1}"#, r#"{"a": 1, "b": 2}"#];
    let write =
        |(n, key): (usize, &&str)| request(0, &format!(r#"{{"type": "write", "key": {key}, "value": {n}}}"#));
    let read = |key: &&str| request(0, &format!(r#"{{"type": "read", "key": {key}}}"#));
    let mut steps: Vec<ScriptStep> = keys.iter().enumerate().map(write).collect();
    steps.extend(keys.iter().map(read));
    steps.push(read(&r#"{"b": 2, "a": 1}"#));
    let actual = run_service("lin-kv", 0, &steps);
    let read: Vec<i64> = actual[keys.len()..].iter().map(crate::support::number_read).collect();
    assert_eq!(read, [0, 1, 2, 3, 4, 5, 6, 7, 8, 8]);
}

#[test]
fn a_service_loses_its_state_in_a_crash() {
    for name in STORES {
        let write = request(0, r#"{"type": "write", "key": "x", "value": 1}"#);
        let read = request(0, r#"{"type": "read", "key": "x"}"#);
        for seed in 0..20 {
            let actual = run_service(name, seed, &[write.clone(), ScriptStep::Restart, read.clone()]);
            assert_eq!(error_code(&actual[1]), Some(20), "{name}, seed {seed}: {}", actual[1]);
        }
    }
    let ts = request(0, r#"{"type": "ts"}"#);
    let actual = run_service("lin-tso", 0, &[ts.clone(), ts.clone(), ScriptStep::Restart, ts]);
    assert_eq!(actual[2], json(r#"{"type": "ts_ok", "ts": 0}"#));
}

/// Wraps a process. A `fork` message saves a copy, and a `swap` message continues with that copy.
struct ForkingProcess {
    program: Box<dyn engine::Process>,
    copy: Option<Box<dyn engine::Process>>,
}

impl engine::Process for ForkingProcess {
    fn handle(&mut self, input: engine::Input<'_>, context: &mut engine::Context<'_>) {
        if let engine::Input::Message(delivery) = input
            && let trace::Payload::Body(body) = &**delivery.payload
        {
            match body.get("type").and_then(Value::as_text) {
                Some("fork") => self.copy = self.program.fork(),
                Some("swap") => {
                    self.program = self.copy.take().expect("services support forking");
                }
                _ => {}
            }
        }
        self.program.handle(input, context);
    }

    fn on_crash(&mut self) {
        self.program.on_crash();
    }

    fn fork(&self) -> Option<Box<dyn engine::Process>> {
        None
    }
}

#[test]
fn a_fork_continues_from_the_state_at_which_it_was_made() {
    let steps = [
        r#"{"type": "write", "key": "x", "value": 1}"#,
        r#"{"type": "fork"}"#,
        r#"{"type": "write", "key": "x", "value": 2}"#,
        r#"{"type": "read", "key": "x"}"#,
        r#"{"type": "swap"}"#,
        r#"{"type": "read", "key": "x"}"#,
    ];
    let program = Box::new(ForkingProcess {
        program: module(ModuleRole::Service, "lin-kv").unwrap().create_process(&[]).unwrap(),
        copy: None,
    });
    let actual = run_process(program, 0, &steps.map(|body| request(0, body)));
    assert_eq!([crate::support::number_read(&actual[3]), crate::support::number_read(&actual[5])], [2, 1]);
}
