//! Tests that the ledger keeps its guarantees under all faults that leave its disk intact. Each buggy variant
//! must pass without faults, and fail under specific ones. See Birrell and Nelson, Implementing Remote
//! Procedure Calls (1984, section 3.1).

use engine::{
    CrashMode, CrashPolicy, Director, DirectorInput, Engine, FaultRate, Latency, Limits, LinkScope, Links,
    Probability, Random, Trigger, TriggerAction, World,
};
use modules::{ModuleRole, module};
use rand::prelude::*;
use std::collections::BTreeMap;
use std::sync::Arc;
use trace::{DiskOp, Payload, ProcessId, ProcessKind, Time, Value};

const BUGGY_LEDGERS: [&str; 6] = [
    "ledger-new-key-per-try",
    "ledger-replies-by-sender",
    "ledger-gives-up",
    "ledger-four-keys",
    "ledger-forgets-keys",
    "ledger-acks-before-sync",
];

/// The purchases alternate between the two frontends.
const PURCHASE_INTERVAL_MS: u64 = 50;
const LOAD_DURATION_MS: u64 = 4_000;

/// All faults end at this time, before any frontend stops retrying.
const HEAL_MS: u64 = 5_000;

/// By this time all purchases have ended: the last one takes at most 10 s, plus 200 ms for an attempt.
const STATEMENT_MS: u64 = 15_000;

const TICK_MS: u64 = 10;

/// A frontend must retry for this long before it reports an unknown outcome.
const RETRY_DURATION_MS: u64 = 10_000;

/// Injects faults. It is called on every tick with the current time in ms.
type LedgerFaults = Box<dyn FnMut(u64, &mut World, &ShopProcesses) + Send>;

#[derive(Debug, Clone, Copy)]
struct ShopProcesses {
    frontends: [ProcessId; 2],
    ledger: ProcessId,
    customer: ProcessId,
}

struct ShopDirector {
    processes: ShopProcesses,
    faults: LedgerFaults,
    ms: u64,
    /// The amount and time of each purchase, by `msg_id`. Amounts are unique, so they identify charges.
    purchases: BTreeMap<i64, (i64, u64)>,
    responses: BTreeMap<i64, (Value, u64)>,
    charges: Option<Vec<Value>>,
}

impl ShopDirector {
    fn send(&mut self, to: ProcessId, pairs: &[(&'static str, Value)], world: &mut World) {
        let body = Value::map(pairs.iter().cloned());
        world.send(self.processes.customer, to, Arc::new(Payload::Body(body)));
    }

    fn buy(&mut self, world: &mut World) {
        let number = self.purchases.len() as i64 + 1;
        self.purchases.insert(number, (100 + number, self.ms));
        let frontend = self.processes.frontends[number as usize % 2];
        let amount = Value::Int(100 + number);
        self.send(
            frontend,
            &[("type", Value::text("buy")), ("msg_id", Value::Int(number)), ("amount", amount)],
            world,
        );
    }

    fn tick(&mut self, world: &mut World) {
        if self.ms < LOAD_DURATION_MS && self.ms.is_multiple_of(PURCHASE_INTERVAL_MS) {
            self.buy(world);
        }
        if self.ms < HEAL_MS {
            (self.faults)(self.ms, world, &self.processes);
        }
        if self.ms == HEAL_MS {
            world.heal();
        }
        if self.ms == STATEMENT_MS {
            self.send(self.processes.ledger, &[("type", Value::text("statement"))], world);
        }
        self.ms += TICK_MS;
        world.schedule_wakeup(Time::from_ms(TICK_MS), 0);
    }

    fn on_response(&mut self, body: &Value) {
        match body.get("charges") {
            Some(Value::List(charges)) => self.charges = Some(charges.clone()),
            _ => {
                let number = body.get("in_reply_to").and_then(Value::as_int).unwrap();
                let previous = self.responses.insert(number, (body.clone(), self.ms));
                assert_eq!(previous, None, "purchase {number} got two responses");
            }
        }
    }

    /// Returns the names of the violated guarantees.
    fn violations(&self) -> Vec<&'static str> {
        let charges = self.charges.as_deref().unwrap();
        let number = |entry: &Value, field| entry.get(field).and_then(Value::as_int);
        let mut violations = Vec::new();
        for (id, (amount, bought_ms)) in &self.purchases {
            let entries: Vec<_> =
                charges.iter().filter(|entry| number(entry, "amount") == Some(*amount)).collect();
            let receipts: Vec<_> = entries.iter().map(|entry| number(entry, "receipt")).collect();
            violations.extend((entries.len() > 1).then_some("charged once"));
            let Some((response, responded_ms)) = self.responses.get(id) else { continue };
            match number(response, "code") {
                None if !receipts.contains(&number(response, "receipt")) => {
                    violations.push("charge is durable")
                }
                None => {}
                Some(0) if responded_ms - bought_ms >= RETRY_DURATION_MS => {}
                Some(0) => violations.push("retries for 10 s"),
                Some(_) if entries.is_empty() => {}
                Some(_) => violations.push("refusal is not charged"),
            }
        }
        violations.dedup();
        violations
    }
}

impl Director for ShopDirector {
    fn handle(&mut self, input: DirectorInput<'_>, world: &mut World) -> bool {
        match input {
            DirectorInput::Message { payload, .. } => {
                let Payload::Body(body) = &**payload else { panic!("expected a JSON body, got {payload:?}") };
                self.on_response(body);
            }
            _ => self.tick(world),
        }
        self.charges.is_none()
    }
}

/// Runs the workload against a ledger module, and returns the director with the results.
fn run_shop(name: &str, seed: u64, faults: LedgerFaults) -> ShopDirector {
    let module = module(ModuleRole::Node, name).unwrap_or_else(|| panic!("there is no module {name}"));
    let mut world = World::new(Box::new(Random { seed }), Limits::default());
    world.set_latency(Latency::Constant(Time::from_ms(20)));
    let mut join = |name: &str| {
        world
            .join(name, ProcessKind::Node, Some(module.create_process(&[]).unwrap()))
            .expect("three nodes are within the limit")
    };
    let frontends = [join("n1"), join("n2")];
    let ledger = join("n3");
    let customer = world.join("c1", ProcessKind::Client, None).unwrap();
    world.set_client_latency(Latency::Constant(Time::ZERO));
    let processes = ShopProcesses { frontends, ledger, customer };
    let purchases = BTreeMap::new();
    let responses = BTreeMap::new();
    let mut engine =
        Engine::new(world, ShopDirector { processes, faults, ms: 0, purchases, responses, charges: None });
    engine.run();
    assert!(engine.director.charges.is_some(), "{name}: the ledger gave no statement, seed {seed}");
    engine.director
}

fn no_faults() -> LedgerFaults {
    Box::new(|_, _, _| {})
}

#[test]
fn without_faults_each_buggy_ledger_behaves_like_the_correct_one() {
    let correct = run_shop("ledger", 1, no_faults());
    assert_eq!((correct.violations(), correct.responses.len()), (vec![], correct.purchases.len()));
    for name in BUGGY_LEDGERS {
        let buggy = run_shop(name, 1, no_faults());
        assert_eq!((buggy.violations(), &buggy.responses), (vec![], &correct.responses), "{name}");
    }
}

// ---- targeted faults ----------------------------------------------------------------------------

/// Cuts the link from the ledger to the first frontend for an interval.
fn lose_responses(from_ms: u64, to_ms: u64) -> LedgerFaults {
    let mut cut = None;
    Box::new(move |ms, world, processes| {
        if ms == from_ms {
            cut = Some(world.cut(Links::from([(processes.ledger, processes.frontends[0])])));
        }
        if ms == to_ms {
            cut.take().into_iter().for_each(|cut| world.heal_fault(cut));
        }
    })
}

/// Crashes the ledger when the trigger fires, and restarts it 300 ms later.
fn crash_ledger(trigger: fn(&ShopProcesses) -> Trigger) -> LedgerFaults {
    let mut down_since = None;
    Box::new(move |ms, world, processes| {
        if ms == 1_000 {
            world.add_trigger(
                trigger(processes),
                1,
                false,
                false,
                TriggerAction::Kill(processes.ledger, CrashMode::default()),
            );
        }
        if world.state(processes.ledger) == Some(engine::ProcessState::Dead) {
            let since = *down_since.get_or_insert(ms);
            if ms == since + 300 {
                world.restart(processes.ledger);
            }
        }
    })
}

fn after_sync(processes: &ShopProcesses) -> Trigger {
    Trigger::Synced { process: Some(processes.ledger), file: None }
}

fn after_ack(processes: &ShopProcesses) -> Trigger {
    Trigger::Sent { from: Some(processes.ledger), to: None, kind: Some("charge_ok".to_owned()) }
}

#[test]
fn each_bug_violates_a_guarantee_under_specific_faults() {
    // The first frontend gets a purchase at 1,050 ms. Its response is due at 1,111: 20 ms each way, 20 at the
    // bank and 1 for the sync. That response is lost, and the response for the next purchase arrives at
    // 1,211, before the retry.
    type Case = (&'static str, &'static str, fn() -> LedgerFaults);
    let table: [Case; 6] = [
        ("ledger-new-key-per-try", "charged once", || lose_responses(1_090, 1_130)),
        ("ledger-replies-by-sender", "charge is durable", || lose_responses(1_090, 1_130)),
        ("ledger-gives-up", "retries for 10 s", || lose_responses(1_000, 2_300)),
        ("ledger-four-keys", "charged once", || lose_responses(1_000, 2_300)),
        ("ledger-forgets-keys", "charged once", || crash_ledger(after_sync)),
        ("ledger-acks-before-sync", "charge is durable", || crash_ledger(after_ack)),
    ];
    for (name, guarantee, faults) in table {
        for seed in 1..=20 {
            let violations = run_shop(name, seed, faults()).violations();
            assert!(
                violations.contains(&guarantee),
                "{name} kept its guarantee with seed {seed}: {violations:?}"
            );
            assert_eq!(
                run_shop("ledger", seed, faults()).violations(),
                [""; 0],
                "the correct ledger, with the faults for {name}"
            );
        }
    }
}

#[test]
fn a_restarted_frontend_ignores_responses_to_its_earlier_incarnation() {
    // n2 gets purchases at 0 and 100 ms, and restarts between them. The ledger's pause delays the first
    // response until the second purchase is pending.
    let faults: LedgerFaults = Box::new(|ms, world, processes| match ms {
        30 => world.pause(processes.ledger),
        50 => world.kill(processes.frontends[1]),
        60 => world.restart(processes.frontends[1]),
        110 => world.resume(processes.ledger),
        _ => {}
    });
    assert_eq!(run_shop("ledger", 1, faults).violations(), [""; 0]);
}

// ---- random faults ------------------------------------------------------------------------------

/// Injects a random fault every 50 ms with probability 1/3. Half of the fault kinds last until they are
/// changed or healed.
fn random_faults(seed: u64) -> LedgerFaults {
    let mut rng = SmallRng::seed_from_u64(seed);
    Box::new(move |ms, world, processes| {
        if ms.is_multiple_of(50) && rng.gen_ratio(1, 3) {
            let inject = if rng.gen_ratio(1, 2) { inject_network_fault } else { inject_node_fault };
            inject(&mut rng, world, processes);
        }
    })
}

fn inject_network_fault(rng: &mut SmallRng, world: &mut World, processes: &ShopProcesses) {
    let frontend = *processes.frontends.choose(rng).unwrap();
    let probability = Probability { numerator: rng.gen_range(0..3), denominator: 4 };
    let rule = (probability.numerator > 0).then_some(FaultRate { probability, scope: LinkScope::Nodes });
    match rng.gen_range(0..7) {
        0 => world.set_loss(rule),
        1 => world.set_duplication(rule),
        2 => world.set_reordering(rule, Time::from_ms(600)),
        3 => _ = world.cut(Links::from([(processes.ledger, frontend)])),
        4 => _ = world.cut(Links::from([(frontend, processes.ledger)])),
        _ => world.heal_network(),
    }
}

fn inject_node_fault(rng: &mut SmallRng, world: &mut World, processes: &ShopProcesses) {
    let ShopProcesses { frontends, ledger, .. } = *processes;
    let victim = *[frontends[0], frontends[1], ledger, ledger].choose(rng).unwrap();
    let kill_ledger = TriggerAction::Kill(ledger, CrashMode::default());
    match rng.gen_range(0..7) {
        0 => {
            let policy = *[CrashPolicy::Lost, CrashPolicy::Kept, CrashPolicy::Torn].choose(rng).unwrap();
            world.change_disk(ledger, |rules| {
                rules.crash = policy;
                rules.sector = 8;
                rules.sync_time = Time::from_ms(5);
            });
            world.kill(victim);
        }
        1 => world.add_trigger(after_sync(processes), 1, false, false, kill_ledger),
        2 => world.add_trigger(after_ack(processes), 1, false, false, kill_ledger),
        3 => {
            let op = *[DiskOp::Append, DiskOp::Sync, DiskOp::Truncate].choose(rng).unwrap();
            world.kill_at_disk(ledger, Some(op), None, 1, true, CrashMode::default());
        }
        4 => world.fail_next_sync(ledger, "journal"),
        5 => match rng.gen_range(0..3) {
            0 => world.set_disk_full(ledger, rng.gen_ratio(1, 2)),
            1 => _ = world.set_unreadable(ledger, "journal", rng.gen_ratio(1, 2)),
            _ => world.pause(victim),
        },
        _ => frontends.into_iter().chain([ledger]).for_each(|node| {
            world.resume(node);
            world.restart(node);
        }),
    }
}

const SEEDS: u64 = 200;

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn the_correct_ledger_keeps_its_guarantees_under_random_faults() {
    let mut acknowledged = 0;
    let mut failures = [0; BUGGY_LEDGERS.len()];
    for seed in 1..=SEEDS {
        let shop = run_shop("ledger", seed, random_faults(seed));
        assert_eq!(shop.violations(), [""; 0], "seed {seed}");
        acknowledged +=
            shop.responses.values().filter(|(response, _)| response.get("receipt").is_some()).count();
        for (name, failures) in BUGGY_LEDGERS.iter().zip(&mut failures) {
            *failures +=
                usize::from(seed <= 60 && !run_shop(name, seed, random_faults(seed)).violations().is_empty());
        }
    }
    assert!(
        acknowledged > SEEDS as usize * 80 / 2,
        "{acknowledged} purchases of {SEEDS} x 80 succeeded, too few for a useful test"
    );
    assert!(
        failures.iter().all(|failures| *failures > 0),
        "the faults did not expose every bug: {failures:?}"
    );
}
