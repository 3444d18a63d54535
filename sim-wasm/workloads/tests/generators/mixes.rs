//! Tests that the request mixes generate and follow up requests as documented.

use crate::generators::{RequestGenerator, SAMPLES, assert_share, request_type};
use std::collections::{BTreeMap, BTreeSet};
use trace::{Time, Value};
use workloads::PlannedRequest;

#[test]
fn cache_keys_follow_zipf_and_scanned_keys_are_read_once() {
    let keys = |options: &[(&str, Value)]| {
        let requests = RequestGenerator::new("cache", options, 1, 1).take(SAMPLES);
        let mut counts: BTreeMap<String, usize> = BTreeMap::new();
        for request in requests {
            *counts.entry(request.get("key").and_then(Value::as_text).unwrap().to_owned()).or_insert(0) += 1;
        }
        counts
    };
    let counts = keys(&[("keys", Value::Int(3)), ("zipf_percent", Value::Int(100))]);
    // 1 + 1/2 + 1/3 = 11/6.
    for (key, share) in [("k0", 6.0), ("k1", 3.0), ("k2", 2.0)] {
        assert_share(counts[key], SAMPLES, (share, 11.0), key);
    }
    let counts = keys(&[("keys", Value::Int(40)), ("scan_keys", Value::Int(4))]);
    let scanned: Vec<&usize> =
        counts.iter().filter(|(key, _)| key.starts_with('s')).map(|(_, count)| count).collect();
    assert_eq!(scanned.len(), SAMPLES / 5 * 4);
    assert!(scanned.iter().all(|count| **count == 1));
}

#[test]
fn a_repeated_post_keeps_its_key_and_text_but_has_a_new_request_id() {
    let requests = RequestGenerator::new("proxy", &[("repeat_percent", Value::Int(30))], 1, 1).take(SAMPLES);
    let text = |request: &Value, key: &str| request.get(key).and_then(Value::as_text).unwrap().to_owned();
    let header = |request: &Value, key: &str| {
        request
            .get("headers")
            .and_then(|headers| headers.get(key))
            .and_then(Value::as_text)
            .map(str::to_owned)
    };
    let posts: Vec<&Value> = requests.iter().filter(|request| text(request, "method") == "POST").collect();
    assert_share(posts.len(), SAMPLES, (1.0, 5.0), "posts");
    let mut by_key = BTreeMap::new();
    for post in &posts {
        let content = (header(post, "user"), text(post, "text"));
        let first = by_key.entry(header(post, "idempotency-key").unwrap()).or_insert_with(|| content.clone());
        assert_eq!(*first, content);
    }
    assert_share(posts.len() - by_key.len(), posts.len(), (3.0, 10.0), "repeated");
    let ids: BTreeSet<_> = requests.iter().map(|request| header(request, "request-id").unwrap()).collect();
    assert_eq!(ids.len(), SAMPLES);
    assert!(requests.iter().all(|request| header(request, "idempotency-key").is_none() == (text(request, "method") == "GET")));
}

#[test]
fn a_record_contains_its_number_and_is_padded() {
    let requests = RequestGenerator::new("file", &[], 1, 1).take(2_000);
    let mut paths = BTreeSet::new();
    let mut records = 0;
    for request in &requests {
        let path = request.get("path").and_then(Value::as_text).unwrap();
        match request_type(request) {
            "create" => assert!(paths.insert(path)),
            kind => assert!(paths.contains(path), "{kind} before its file was created"),
        }
        if let Some(data) = request.get("data").and_then(Value::as_text) {
            assert!(data.len() == 32 && data.starts_with(&format!("<{records}>.")) && data.ends_with(".\n"));
            records += 1;
        }
    }
    assert!(records > 900);
}

#[test]
fn a_lock_is_released_with_its_token_after_the_hold_time() {
    let mut generator = RequestGenerator::new("lock", &[("oversleeps_one_in", Value::Int(5))], 1, 1);
    let acquire = generator.next(0);
    assert_eq!(
        acquire.to_json(),
        r#"{"type": "acquire", "lock": "lock-0", "owner": "c0-0", "lease_ms": 2000}"#
    );
    let releases: Vec<PlannedRequest> = (0..1_000)
        .map(|_| generator.respond(0, &acquire, r#"{"type": "acquire_ok", "token": 33}"#).unwrap())
        .collect();
    assert!(releases.iter().all(|planned| planned.body.to_json()
        == r#"{"type": "release", "lock": "lock-0", "owner": "c0-0", "token": 33}"#));
    let overslept = releases.iter().filter(|planned| planned.delay == Time::from_ms(4_000)).count();
    assert_share(overslept, 1_000, (1.0, 5.0), "overslept");
    assert!(
        releases
            .iter()
            .all(|planned| planned.delay <= Time::from_ms(100) || planned.delay == Time::from_ms(4_000))
    );
}

#[test]
fn a_leased_value_is_acknowledged_after_the_work_time() {
    let options = [("enqueue_percent", Value::Int(0)), ("slow_one_in", Value::Int(4))];
    let mut generator = RequestGenerator::new("queue", &options, 1, 1);
    let dequeue = generator.next(0);
    assert_eq!(dequeue.to_json(), r#"{"type": "dequeue", "wait_ms": 100}"#);
    assert_eq!(generator.respond(0, &dequeue, r#"{"type": "dequeue_ok", "value": 5}"#), None);
    let leased = r#"{"type": "dequeue_ok", "value": 5, "receipt": "r9"}"#;
    let acks: Vec<PlannedRequest> =
        (0..1_000).map(|_| generator.respond(0, &dequeue, leased).unwrap()).collect();
    assert!(acks.iter().all(|planned| planned.body.to_json() == r#"{"type": "ack", "receipt": "r9"}"#));
    let slow = acks.iter().filter(|planned| planned.delay == Time::from_ms(3_000)).count();
    assert_share(slow, 1_000, (1.0, 4.0), "slow");
    assert!(
        acks.iter()
            .all(|planned| planned.delay <= Time::from_ms(40) || planned.delay == Time::from_ms(3_000))
    );
}

#[test]
fn final_requests_drain_the_queue() {
    let mut generator = RequestGenerator::new("queue", &[], 1, 1);
    let next_final = |generator: &mut RequestGenerator, nth| {
        generator.with_client(0, 0, |workload, info, rng| workload.final_request(info, nth, rng))
    };
    let dequeue = next_final(&mut generator, 0).unwrap().body;
    assert_eq!(dequeue.to_json(), r#"{"type": "dequeue", "wait_ms": 0}"#);
    generator.respond(0, &dequeue, r#"{"type": "dequeue_ok", "value": 5}"#);
    assert!(next_final(&mut generator, 1).is_some());
    generator.respond(0, &dequeue, r#"{"type": "dequeue_ok", "value": null}"#);
    assert_eq!(next_final(&mut generator, 2), None);
}

#[test]
fn a_job_is_polled_until_it_finishes() {
    let mut generator = RequestGenerator::new("job", &[("polls_max", Value::Int(3))], 1, 1);
    let submit = generator.next(0);
    let planned = generator.respond(0, &submit, r#"{"type": "submit_ok"}"#).unwrap();
    assert_eq!(planned.body.to_json(), r#"{"type": "status", "job": "job-0"}"#);
    assert_eq!(planned.delay, Time::from_ms(100));
    let running = r#"{"type": "status_ok", "state": "running"}"#;
    assert!(generator.respond(0, &planned.body, running).is_some());
    assert_eq!(generator.respond(0, &planned.body, r#"{"type": "status_ok", "state": "done"}"#), None);
    assert!(generator.respond(0, &planned.body, running).is_some());
    // The client gives up after three polls.
    assert_eq!(generator.respond(0, &planned.body, running), None);
}

#[test]
fn each_stream_reader_continues_from_its_own_cursor() {
    let mut generator = RequestGenerator::new("stream", &[("publish_percent", Value::Int(0))], 1, 2);
    let fetch = generator.next(0);
    generator.respond(0, &fetch, r#"{"type": "fetch_ok", "events": [[0, "k0", 5, 1]], "next": 1}"#);
    assert_eq!(generator.next(0).get("from"), Some(&Value::Int(1)));
    assert_eq!(generator.next(1).get("from"), Some(&Value::Int(0)));
}

#[test]
fn one_event_in_ten_is_late() {
    let mut generator = RequestGenerator::new("stream", &[("publish_percent", Value::Int(100))], 1, 1);
    let mut late = 0;
    for _ in 0..SAMPLES {
        let now = generator.now_ms as i64;
        late += usize::from(generator.next(0).get("at_ms").unwrap().as_int().unwrap() < now);
    }
    // The share is slightly below one in ten: delays under a millisecond and those at the very start don't
    // show.
    assert!((late as f64 / SAMPLES as f64 - 0.1).abs() < 0.015, "{late}");
}
