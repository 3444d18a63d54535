//! Tests the requests that each workload generates against Maelstrom's distributions and the documented
//! mixes.

use rand::RngCore;
use rand::SeedableRng;
use rand::rngs::SmallRng;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use trace::{OpOutcome, Payload, Time, Value};
use workloads::{ClientInfo, PlannedRequest, Workload, build_workload};

/// Runs a workload without a cluster.
struct RequestGenerator {
    workload: Box<dyn Workload>,
    rng: SmallRng,
    /// The clock advances by 1 ms with each call of the workload.
    now_ms: u64,
    nodes: Vec<String>,
    clients: usize,
}

impl RequestGenerator {
    fn new(name: &str, options: &[(&str, Value)], nodes: usize, clients: usize) -> Self {
        let options: Vec<(String, Value)> =
            options.iter().map(|(name, value)| ((*name).to_owned(), value.clone())).collect();
        let nodes = (0..nodes).map(|index| format!("n{index}")).collect();
        Self {
            workload: build_workload(name, &options).unwrap(),
            rng: SmallRng::seed_from_u64(17),
            now_ms: 0,
            nodes,
            clients,
        }
    }

    fn with_client<T>(
        &mut self,
        client: usize,
        session: u32,
        action: impl FnOnce(&mut dyn Workload, &ClientInfo<'_>, &mut dyn RngCore) -> T,
    ) -> T {
        let Self { workload, rng, now_ms, nodes, clients } = self;
        let name = format!("c{client}");
        let now = Time::from_ms(*now_ms);
        *now_ms += 1;
        let info = ClientInfo { index: client, client_count: *clients, name: &name, nodes, session, now };
        action(&mut **workload, &info, rng)
    }

    fn next(&mut self, client: usize) -> Value {
        self.with_client(client, 0, |workload, info, rng| workload.next_request(info, rng))
    }

    /// Generates `count` requests, with clients taking turns.
    fn take(&mut self, count: usize) -> Vec<Value> {
        (0..count).map(|index| self.next(index % self.clients)).collect()
    }

    fn respond(&mut self, client: usize, request: &Value, response: &str) -> Option<PlannedRequest> {
        let response = Arc::new(Payload::Body(Value::from_json(response).unwrap()));
        self.with_client(client, 0, |workload, info, rng| {
            workload.on_outcome(info, request, &OpOutcome::Ok(response), rng)
        })
    }
}

fn request_type(request: &Value) -> &str {
    request.get("type").and_then(Value::as_text).unwrap()
}

fn histogram(requests: &[Value], key: &str) -> BTreeMap<i64, usize> {
    let mut counts = BTreeMap::new();
    for int in requests.iter().filter_map(|request| request.get(key)).filter_map(Value::as_int) {
        *counts.entry(int).or_insert(0) += 1;
    }
    counts
}

/// Asserts that `count` of `total` samples is within six standard deviations of the expected share.
fn assert_share(count: usize, total: usize, (numerator, denominator): (f64, f64), label: &str) {
    let share = numerator / denominator;
    let (expected, deviation) = (total as f64 * share, (total as f64 * share * (1.0 - share)).sqrt());
    assert!((count as f64 - expected).abs() <= 6.0 * deviation + 1.0, "{label}: {count}, not {expected}");
}

fn count(requests: &[Value], kind: &str) -> usize {
    requests.iter().filter(|request| request_type(request) == kind).count()
}

const SAMPLES: usize = 20_000;

#[test]
fn echo_has_128_texts() {
    let requests = RequestGenerator::new("echo", &[], 1, 1).take(SAMPLES);
    let texts: BTreeSet<&str> =
        requests.iter().map(|request| request.get("echo").and_then(Value::as_text).unwrap()).collect();
    assert_eq!(texts.len(), 128);
    assert!(texts.contains("Please echo 0") && texts.contains("Please echo 127"));
}

#[test]
fn half_of_the_set_operations_add_consecutive_numbers() {
    for (name, add_type, key) in [("broadcast", "broadcast", "message"), ("g-set", "add", "element")] {
        let requests = RequestGenerator::new(name, &[], 5, 5).take(SAMPLES);
        let added = count(&requests, add_type);
        assert_share(added, SAMPLES, (1.0, 2.0), name);
        assert_eq!(histogram(&requests, key), (0..added as i64).map(|element| (element, 1)).collect());
        assert_eq!(count(&requests, "read"), SAMPLES - added);
    }
}

#[test]
fn half_of_the_pn_counter_operations_add_minus_5_to_4() {
    let requests = RequestGenerator::new("pn-counter", &[], 3, 3).take(SAMPLES);
    assert_share(count(&requests, "add"), SAMPLES, (1.0, 2.0), "adds");
    let deltas = histogram(&requests, "delta");
    assert_eq!(deltas.keys().copied().collect::<Vec<_>>(), (-5..=4).collect::<Vec<_>>());
    for (delta, count) in deltas {
        assert_share(count, SAMPLES, (1.0, 20.0), &delta.to_string());
    }
}

#[test]
fn a_g_counter_has_no_decrements() {
    // Reads have weight 5, and each delta has weight 0.5. Without the five negative deltas, reads are 5 of
    // 7.5.
    let requests = RequestGenerator::new("g-counter", &[], 3, 3).take(SAMPLES);
    assert_share(count(&requests, "read"), SAMPLES, (2.0, 3.0), "reads");
    let deltas = histogram(&requests, "delta");
    assert_eq!(deltas.keys().copied().collect::<Vec<_>>(), [0, 1, 2, 3, 4]);
    for (delta, count) in deltas {
        assert_share(count, SAMPLES, (1.0, 15.0), &delta.to_string());
    }
}

#[test]
fn lin_kv_sends_one_write_per_two_cas_over_five_values() {
    // With two nodes, the first two of four clients read and the others write.
    let mut generator = RequestGenerator::new("lin-kv", &[], 2, 4);
    let requests = generator.take(SAMPLES);
    for (index, request) in requests.iter().enumerate() {
        assert_eq!(request_type(request) == "read", index % 4 < 2);
    }
    assert_share(count(&requests, "write"), SAMPLES / 2, (1.0, 3.0), "writes");
    for key in ["value", "from", "to"] {
        let values = histogram(&requests, key);
        assert_eq!(values.keys().copied().collect::<Vec<_>>(), [0, 1, 2, 3, 4], "{key}");
        let total = values.values().sum();
        values.values().for_each(|count| assert_share(*count, total, (1.0, 5.0), key));
    }
}

#[test]
fn a_group_changes_its_key_after_twenty_clients_have_used_it() {
    let mut generator = RequestGenerator::new("lin-kv", &[], 2, 8);
    let key = |generator: &mut RequestGenerator, client, session| {
        generator
            .with_client(client, session, |workload, info, rng| workload.next_request(info, rng))
            .get("key")
            .unwrap()
            .as_int()
    };
    assert_eq!(
        [0, 3, 4, 7].map(|client| key(&mut generator, client, 0)),
        [Some(0), Some(0), Some(1), Some(1)]
    );
    // Client 0 is replaced eighteen times. Together with client 3, that makes twenty users of the key.
    for session in 1..=18 {
        assert_eq!(key(&mut generator, 0, session), Some(0));
    }
    assert_eq!(key(&mut generator, 3, 0), Some(0));
    assert_eq!(key(&mut generator, 1, 0), Some(2));
    assert_eq!(key(&mut generator, 4, 0), Some(1));
}

#[test]
fn clients_of_an_incomplete_group_both_read_and_write() {
    let requests = RequestGenerator::new("lin-kv", &[], 5, 3).take(SAMPLES);
    assert_share(count(&requests, "read"), SAMPLES, (1.0, 2.0), "reads");
}

#[test]
fn transactions_have_elles_lengths_and_unique_writes() {
    for (name, write_function) in [("txn-list-append", "append"), ("txn-rw-register", "w")] {
        let requests = RequestGenerator::new(name, &[], 2, 4).take(SAMPLES);
        let mut lengths = BTreeMap::new();
        let mut written = BTreeSet::new();
        let mut operation_count = 0;
        for request in &requests {
            let Some(Value::List(txn)) = request.get("txn") else { panic!("expected a transaction") };
            *lengths.entry(txn.len()).or_insert(0) += 1;
            for operation in txn {
                let Value::List(operation) = operation else { panic!("an operation is a list") };
                let (kind, key, value) =
                    (operation[0].as_text().unwrap(), operation[1].as_int().unwrap(), &operation[2]);
                operation_count += 1;
                match value.as_int() {
                    Some(value) if kind == write_function => {
                        assert!((1..=16).contains(&value) && written.insert((key, value)));
                    }
                    _ => assert!(kind == "r" && *value == Value::Null),
                }
            }
        }
        assert_eq!(lengths.keys().copied().collect::<Vec<_>>(), [1, 2, 3, 4]);
        lengths.values().for_each(|count| assert_share(*count, SAMPLES, (1.0, 4.0), name));
        // A write to an exhausted key is drawn again, and half of those become reads.
        let share = written.len() as f64 / f64::from(operation_count);
        assert!((0.45..0.5).contains(&share), "{share}");
    }
}

#[test]
fn kafka_assigns_once_in_64_and_sends_as_often_as_it_polls() {
    let requests = RequestGenerator::new("kafka", &[], 2, 4).take(SAMPLES);
    assert_share(count(&requests, "list_committed_offsets"), SAMPLES, (1.0, 64.0), "assigns");
    let share = count(&requests, "send") as f64 / count(&requests, "poll") as f64;
    assert!((0.85..1.05).contains(&share), "{share}");
    assert!(requests.iter().filter(|request| request_type(request) == "send").all(|request| {
        request.get("key").and_then(Value::as_text).is_some_and(|key| key.parse::<u64>().is_ok())
    }));
}

#[test]
fn kafka_polls_from_its_last_offset_and_commits_polled_offsets() {
    let mut generator = RequestGenerator::new("kafka", &[], 1, 1);
    let next_of_type = |generator: &mut RequestGenerator, kind: &str| loop {
        let request = generator.next(0);
        if request_type(&request) == kind {
            return request;
        }
    };
    assert_eq!(next_of_type(&mut generator, "poll").get("offsets"), Some(&Value::Map(Vec::new())));
    let assign = Value::from_json(r#"{"type": "list_committed_offsets", "keys": ["3", "7"]}"#).unwrap();
    generator.respond(0, &assign, r#"{"type": "list_committed_offsets_ok", "offsets": {"7": 12}}"#);
    let poll = next_of_type(&mut generator, "poll");
    assert_eq!(poll.get("offsets").unwrap().to_json(), r#"{"3": 0, "7": 12}"#);
    let commit =
        generator.respond(0, &poll, r#"{"type": "poll_ok", "msgs": {"3": [[0, 9], [4, 8]], "7": []}}"#);
    assert_eq!(commit.unwrap().body.to_json(), r#"{"type": "commit_offsets", "offsets": {"3": 4}}"#);
    assert_eq!(
        next_of_type(&mut generator, "poll").get("offsets").unwrap().to_json(),
        r#"{"3": 5, "7": 12}"#
    );
}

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
