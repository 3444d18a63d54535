//! Tests the Kafka workload against a broker that has state.

use crate::support::broker::InMemoryBroker;
use crate::support::cluster::LoadedCluster;
use engine::{Latency, Process};
use std::collections::BTreeMap;
use trace::{Time, Value};
use workloads::{LoadPlan, OperationPurpose, Rate};

fn run_kafka(seed: u64) -> crate::support::cluster::LoadRun {
    let plan = LoadPlan::maelstrom(Rate::per_second(100), Time::from_ms(60_000));
    let program = || Box::new(InMemoryBroker::default()) as Box<dyn Process>;
    let mut cluster = LoadedCluster::with_options(1, Box::new(program), "kafka", &[], plan);
    cluster.clients = 4;
    cluster.client_latency = Latency::Constant(Time::from_ms(1));
    cluster.run(seed)
}

#[test]
fn kafka_clients_commit_after_polls_and_finally_poll_every_message() {
    let run = run_kafka(1);
    let operations = run.load().operations();
    assert!(operations.iter().all(|operation| operation.is_ok()));
    let count = |purpose: OperationPurpose, request_type: &str| {
        operations.iter().filter(|o| o.purpose == purpose && o.request_type() == request_type).count()
    };
    assert!(count(OperationPurpose::FollowUp, "commit_offsets") > 100);
    assert_eq!(
        count(OperationPurpose::FollowUp, "commit_offsets"),
        operations.iter().filter(|o| o.purpose == OperationPurpose::FollowUp).count()
    );
    // Every client saw every message in its final polls.
    let sent = count(OperationPurpose::Load, "send");
    for client in run.load().clients() {
        let finals = operations.iter().filter(|o| o.purpose == OperationPurpose::Final && o.client == client);
        let mut seen: BTreeMap<String, i64> = BTreeMap::new();
        for poll in finals {
            let Some(Value::Map(messages)) = poll.response().unwrap().get("msgs") else {
                panic!("expected a map")
            };
            for (key, pairs) in messages {
                let Value::List(pairs) = pairs else { panic!("expected a list") };
                *seen.entry(key.clone()).or_insert(0) += pairs.len() as i64;
            }
        }
        assert_eq!(seen.values().sum::<i64>(), sent as i64);
    }
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn each_kafka_client_is_replaced_every_thirty_seconds_or_so() {
    let replaced: u32 = (0..10)
        .map(|seed| {
            let run = run_kafka(seed);
            let last = |client| {
                run.load().operations().iter().filter(|o| o.client == client).map(|o| o.session).max()
            };
            run.load().clients().filter_map(last).sum::<u32>()
        })
        .sum();
    // With four clients, one is replaced every 7.5 s (standard deviation 4.3 s), or 8 in a run of 60 s. For
    // the 80 of ten runs, six standard deviations are 6 * 0.577 * sqrt(80) = 31.
    assert!((49..=111).contains(&replaced), "{replaced}");
}
