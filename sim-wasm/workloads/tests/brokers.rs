//! Tests with stateful nodes: the Kafka workload against a broker, and the proxy workload against a ledger.

use crate::support::broker::InMemoryBroker;
use crate::support::cluster::LoadedCluster;
use engine::{Director, DirectorInput, Engine, Latency, Limits, Process, Random, World};
use std::collections::BTreeMap;
use trace::{ProcessId, ProcessKind, Time, Value};
use workloads::{
    EffectLedger, Load, LoadPlan, OperationPurpose, Rate, RetryPolicy, ServiceTime, build_workload,
};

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

// ---- the ledger ----------------------------------------------------------------------------------

/// A director that sends POST requests to one ledger.
struct LedgerScenario {
    plan: LoadPlan,
    ledger: EffectLedger,
    load: Option<Load>,
    node: Option<ProcessId>,
    final_view: Option<Value>,
    /// The time at which the ledger crashes and immediately restarts.
    crash_at: Option<Time>,
}

/// This can't collide with the load's timer tokens, which have their highest bit set.
const CRASH_TOKEN: u64 = 1;

impl Director for LedgerScenario {
    fn handle(&mut self, input: DirectorInput<'_>, world: &mut World) -> bool {
        match input {
            DirectorInput::Stream { .. } => {}
            DirectorInput::Start => {
                world.set_client_latency(Latency::Constant(Time::from_ms(1)));
                let ledger: Box<dyn Process> = Box::new(self.ledger.clone());
                let node = world.join("n1", ProcessKind::Node, Some(ledger)).unwrap();
                let clients =
                    (0..3).map(|index| world.join(&format!("c{index}"), ProcessKind::Client, None).unwrap());
                let options = [("post_percent".to_owned(), Value::Int(100))];
                let workload = build_workload("proxy", &options).unwrap();
                let clients = clients.collect();
                self.load = Some(Load::start(world, 7, workload, self.plan, clients, vec![node]));
                self.node = Some(node);
                if let Some(at) = self.crash_at {
                    world.schedule_wakeup(at, CRASH_TOKEN);
                }
            }
            DirectorInput::Time { token: CRASH_TOKEN } => {
                world.kill(self.node.unwrap());
                world.restart(self.node.unwrap());
            }
            DirectorInput::Time { token } => assert!(self.load.as_mut().unwrap().on_timer(token, world)),
            DirectorInput::Message { client, payload, .. } => {
                assert!(self.load.as_mut().unwrap().on_message(client, payload, world));
            }
        }
        let is_running = !self.load.as_ref().unwrap().is_done();
        if !is_running {
            self.final_view = world.view(self.node.unwrap());
        }
        is_running
    }
}

fn ledger_scenario(plan: LoadPlan, ledger: EffectLedger) -> LedgerScenario {
    LedgerScenario { plan, ledger, load: None, node: None, final_view: None, crash_at: None }
}

fn run(scenario: LedgerScenario) -> LedgerScenario {
    let world = World::new(Box::new(Random { seed: 3 }), Limits::default());
    let mut engine = Engine::new(world, scenario);
    engine.run();
    engine.director
}

fn run_ledger(plan: LoadPlan, ledger: EffectLedger) -> LedgerScenario {
    run(ledger_scenario(plan, ledger))
}

/// Returns how often each effect happened.
fn effects(scenario: &LedgerScenario) -> Vec<i64> {
    let Some(Value::Map(effects)) = &scenario.final_view else {
        panic!("a ledger's view is a map of its effects")
    };
    effects.iter().map(|(_, count)| count.as_int().unwrap()).collect()
}

fn plan() -> LoadPlan {
    LoadPlan::maelstrom(Rate::per_second(20), Time::from_ms(5_000))
}

fn service_time(ms: u64) -> ServiceTime {
    ServiceTime::Plain(Latency::Constant(Time::from_ms(ms)))
}

#[test]
fn a_ledger_counts_each_requested_effect_once() {
    let scenario = run_ledger(plan(), EffectLedger::new(service_time(5), &[1], 0));
    let counts = effects(&scenario);
    assert_eq!(counts.len(), scenario.load.as_ref().unwrap().operations().len());
    assert!(counts.iter().all(|count| *count == 1));
}

#[test]
fn premature_retries_duplicate_effects() {
    // The service time of 300 ms exceeds the timeout of 200 ms.
    let retries = RetryPolicy { retries_max: 3, ..RetryPolicy::NONE };
    let plan = LoadPlan { retries, timeout: Some(Time::from_ms(200)), ..plan() };
    let scenario = run_ledger(plan, EffectLedger::new(service_time(300), &[1; 50], 0));
    let counts = effects(&scenario);
    assert!(counts.iter().filter(|count| **count > 1).count() > counts.len() / 2, "{counts:?}");
}

#[test]
fn a_ledger_can_fail_every_third_request() {
    let scenario = run_ledger(plan(), EffectLedger::new(service_time(5), &[1], 3));
    let operations = scenario.load.as_ref().unwrap().operations();
    let failed = operations
        .iter()
        .filter(|operation| operation.response().unwrap().get("status") == Some(&Value::Int(503)));
    assert_eq!(failed.count(), operations.len() / 3);
    assert_eq!(effects(&scenario).len(), operations.len() - operations.len() / 3);
}

#[test]
fn requests_queue_when_all_cores_are_busy() {
    // 20 requests per second of 100 ms each are twice the capacity of one core, and half that of four.
    let latency_max_ms = |cores: &[u64]| {
        let scenario = run_ledger(plan(), EffectLedger::new(service_time(100), cores, 0));
        let operations = scenario.load.as_ref().unwrap().operations();
        operations.iter().map(|operation| operation.latency().unwrap().as_ms()).max().unwrap()
    };
    // There are three clients, so three requests queue for the single core and the fourth waits for a client.
    assert!(latency_max_ms(&[1]) >= 300);
    assert!(latency_max_ms(&[1; 4]) < 200);
}

#[test]
fn a_crash_loses_requests_in_progress_but_keeps_effects() {
    let mut scenario = ledger_scenario(plan(), EffectLedger::new(service_time(90), &[1; 2], 0));
    scenario.crash_at = Some(Time::from_ms(1_030));
    let scenario = run(scenario);
    let operations = scenario.load.as_ref().unwrap().operations();
    let lost = operations.iter().filter(|operation| !operation.is_ok()).count();
    // With 20 requests per second of 90 ms each, about two are in progress at any time.
    assert!((1..=3).contains(&lost), "{lost}");
    assert_eq!(effects(&scenario).len(), operations.len() - lost);
}
