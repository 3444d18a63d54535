//! The ledger keeps its promises in any weather that leaves its disk whole; each of its six twins keeps them when it is
//! calm, and breaks one in the weather of which its author did not think (Birrell and Nelson, Implementing Remote
//! Procedure Calls, 1984, section 3.1).

use engine::{
    CrashMode, CrashPolicy, Director, DirectorInput, Engine, Latency, Limits, LinkScope, Links, Probability,
    Random, Trigger, TriggerAction, World,
};
use modules::{Role, module};
use std::collections::BTreeMap;
use std::sync::Arc;
use trace::{DiskOp, Payload, ProcessId, ProcessKind, Time, Value};

const FLAWED: [&str; 6] = [
    "ledger-new-key-per-try",
    "ledger-replies-by-sender",
    "ledger-gives-up",
    "ledger-four-keys",
    "ledger-forgets-keys",
    "ledger-acks-before-sync",
];

/// One purchase each so often, at the fronts by turns, as long as the shop is open.
const PURCHASE_EACH_MS: u64 = 50;
const SHOP_MS: u64 = 4_000;

/// When all trouble ends: soon enough for whoever still waits then.
const HEAL_MS: u64 = 5_000;

/// When everybody has been told something: 10 s after the last purchase, and the 200 ms of an attempt.
const STATEMENT_MS: u64 = 15_000;

const TICK_MS: u64 = 10;

/// How long a front asks before it says that nobody knows.
const RETRY_DURATION_MS: u64 = 10_000;

/// What happens at a time, in ms.
type LedgerFaults = Box<dyn FnMut(u64, &mut World, &ShopProcesses) + Send>;

#[derive(Debug, Clone, Copy)]
struct ShopProcesses {
    fronts: [ProcessId; 2],
    ledger: ProcessId,
    customer: ProcessId,
}

struct Shop {
    processes: ShopProcesses,
    faults: LedgerFaults,
    ms: u64,
    /// Purchases by `msg_id`: the amount, which is each one's own, and when.
    bought: BTreeMap<i64, (i64, u64)>,
    responses: BTreeMap<i64, (Value, u64)>,
    charges: Option<Vec<Value>>,
}

impl Shop {
    fn send(&mut self, whom: ProcessId, pairs: &[(&'static str, Value)], world: &mut World) {
        let body = Value::map(pairs.iter().cloned());
        world.send(self.processes.customer, whom, Arc::new(Payload::Body(body)));
    }

    fn buy(&mut self, world: &mut World) {
        let number = self.bought.len() as i64 + 1;
        self.bought.insert(number, (100 + number, self.ms));
        let front = self.processes.fronts[number as usize % 2];
        let amount = Value::Int(100 + number);
        self.send(
            front,
            &[("type", Value::text("buy")), ("msg_id", Value::Int(number)), ("amount", amount)],
            world,
        );
    }

    fn tick(&mut self, world: &mut World) {
        if self.ms < SHOP_MS && self.ms.is_multiple_of(PURCHASE_EACH_MS) {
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

    fn hear(&mut self, body: &Value) {
        match body.get("charges") {
            Some(Value::List(charges)) => self.charges = Some(charges.clone()),
            _ => {
                let number = body.get("in_reply_to").and_then(Value::as_int).unwrap();
                let previous = self.responses.insert(number, (body.clone(), self.ms));
                assert_eq!(previous, None, "purchase {number} was answered twice");
            }
        }
    }

    /// Which promises were broken.
    fn broken(&self) -> Vec<&'static str> {
        let charges = self.charges.as_deref().unwrap();
        let number = |line: &Value, field| line.get(field).and_then(Value::as_int);
        let mut broken = Vec::new();
        for (id, (amount, bought_ms)) in &self.bought {
            let lines: Vec<_> =
                charges.iter().filter(|line| number(line, "amount") == Some(*amount)).collect();
            let receipts: Vec<_> = lines.iter().map(|line| number(line, "receipt")).collect();
            broken.extend((lines.len() > 1).then_some("charged once"));
            let Some((response, at)) = self.responses.get(id) else { continue };
            match number(response, "code") {
                None if !receipts.contains(&number(response, "receipt")) => broken.push("charged for good"),
                None => {}
                Some(0) if at - bought_ms >= RETRY_DURATION_MS => {}
                Some(0) => broken.push("asks for 10 s"),
                Some(_) if lines.is_empty() => {}
                Some(_) => broken.push("no means no"),
            }
        }
        broken.dedup();
        broken
    }
}

impl Director for Shop {
    fn handle(&mut self, input: DirectorInput<'_>, world: &mut World) -> bool {
        match input {
            DirectorInput::Message { payload, .. } => {
                let Payload::Body(body) = &**payload else { panic!("a node sends bodies, not {payload:?}") };
                self.hear(body);
            }
            _ => self.tick(world),
        }
        self.charges.is_none()
    }
}

/// The shop, when all is over, of a module in some weather.
fn play(name: &str, seed: u64, faults: LedgerFaults) -> Shop {
    let module = module(Role::Node, name).unwrap_or_else(|| panic!("there is no module {name}"));
    let mut world = World::new(Box::new(Random { seed }), Limits::default());
    world.set_latency(Latency::Constant(Time::from_ms(20)));
    let mut join = |name: &str| {
        world.join(name, ProcessKind::Node, Some(module.process(&[]).unwrap())).expect("the world has room")
    };
    let (fronts, ledger) = ([join("n1"), join("n2")], join("n3"));
    let customer = world.join("c1", ProcessKind::Client, None).unwrap();
    world.set_client_latency(Latency::Constant(Time::ZERO));
    let processes = ShopProcesses { fronts, ledger, customer };
    let (bought, responses) = (BTreeMap::new(), BTreeMap::new());
    let mut engine = Engine::new(world, Shop { processes, faults, ms: 0, bought, responses, charges: None });
    engine.run();
    assert!(engine.director.charges.is_some(), "{name}: the ledger gave no statement, seed {seed}");
    engine.director
}

fn calm() -> LedgerFaults {
    Box::new(|_, _, _| {})
}

#[test]
fn in_calm_weather_each_twin_does_what_the_sound_one_does() {
    let sound = play("ledger", 1, calm());
    assert_eq!((sound.broken(), sound.responses.len()), (vec![], sound.bought.len()));
    for name in FLAWED {
        let buggy = play(name, 1, calm());
        assert_eq!((buggy.broken(), &buggy.responses), (vec![], &sound.responses), "{name}");
    }
}

// ---- the weather of which somebody did not think --------------------------------------------------------------

/// For a while no answer reaches the first front.
fn unheard(from_ms: u64, to_ms: u64) -> LedgerFaults {
    let mut cut = None;
    Box::new(move |ms, world, processes| {
        if ms == from_ms {
            cut = Some(world.cut(Links::from([(processes.ledger, processes.fronts[0])])));
        }
        if ms == to_ms {
            cut.take().into_iter().for_each(|cut| world.heal_fault(cut));
        }
    })
}

/// The ledger dies at a moment, and starts again 300 ms later.
fn crash_ledger(at: fn(&ShopProcesses) -> Trigger) -> LedgerFaults {
    let mut down_since = None;
    Box::new(move |ms, world, processes| {
        if ms == 1_000 {
            world.add_trigger(
                at(processes),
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

fn synced(processes: &ShopProcesses) -> Trigger {
    Trigger::Synced { process: Some(processes.ledger), file: None }
}

fn confirmed(processes: &ShopProcesses) -> Trigger {
    Trigger::Sent { from: Some(processes.ledger), to: None, kind: Some("charge_ok".to_owned()) }
}

#[test]
fn each_twin_breaks_a_promise_in_a_weather_of_its_own() {
    // The first front is asked at 1,050 ms and answered at 1,111: 20 there, 20 at the bank, 1 for the sync, 20 back. That
    // answer is lost; the next one comes at 1,211, before the front asks again.
    type Case = (&'static str, &'static str, fn() -> LedgerFaults);
    let table: [Case; 6] = [
        ("ledger-new-key-per-try", "charged once", || unheard(1_090, 1_130)),
        ("ledger-replies-by-sender", "charged for good", || unheard(1_090, 1_130)),
        ("ledger-gives-up", "asks for 10 s", || unheard(1_000, 2_300)),
        ("ledger-four-keys", "charged once", || unheard(1_000, 2_300)),
        ("ledger-forgets-keys", "charged once", || crash_ledger(synced)),
        ("ledger-acks-before-sync", "charged for good", || crash_ledger(confirmed)),
    ];
    for (name, promise, faults) in table {
        for seed in 1..=20 {
            let broken = play(name, seed, faults()).broken();
            assert!(broken.contains(&promise), "{name} came through with seed {seed}: {broken:?}");
            assert_eq!(play("ledger", seed, faults()).broken(), [""; 0], "the sound one in that of {name}");
        }
    }
}

// ---- any weather ----------------------------------------------------------------------------------------------

/// Numbers from a seed, for weather.
struct Dice(u64);

impl Dice {
    fn roll(&mut self, sides: u64) -> u64 {
        // Xorshift (Marsaglia 2003).
        self.0 ^= self.0 << 13;
        self.0 ^= self.0 >> 7;
        self.0 ^= self.0 << 17;
        self.0 % sides
    }
}

/// Whatever a storm may do, drawn anew each 50 ms; half of what it does goes on until it does it again, or until the end.
fn any(seed: u64) -> LedgerFaults {
    let mut dice = Dice(seed.wrapping_mul(0x9E37_79B9_7F4A_7C15) | 1);
    Box::new(move |ms, world, processes| {
        if ms.is_multiple_of(50) && dice.roll(3) == 0 {
            strike(&mut dice, world, processes);
        }
    })
}

fn strike(dice: &mut Dice, world: &mut World, processes: &ShopProcesses) {
    let one =
        [processes.fronts[0], processes.fronts[1], processes.ledger, processes.ledger][dice.roll(4) as usize];
    let front = processes.fronts[dice.roll(2) as usize];
    let chance = |dice: &mut Dice| {
        let chance = Probability { numerator: dice.roll(3) as u32, denominator: 4 };
        (chance.numerator > 0).then_some((chance, LinkScope::Nodes))
    };
    match dice.roll(14) {
        0 => world.set_loss(chance(dice)),
        1 => world.set_duplication(chance(dice)),
        2 => world.set_reordering(chance(dice), Time::from_ms(600)),
        3 => _ = world.cut(Links::from([(processes.ledger, front)])),
        4 => _ = world.cut(Links::from([(front, processes.ledger)])),
        5 | 6 => world.heal_network(),
        7 => {
            let crash_mode = [CrashPolicy::Lost, CrashPolicy::Kept, CrashPolicy::Torn][dice.roll(3) as usize];
            world.change_disk(processes.ledger, |rules| {
                rules.crash = crash_mode;
                rules.sector = 8;
                rules.sync_time = Time::from_ms(5);
            });
            world.kill(one);
        }
        8 => world.add_trigger(
            synced(processes),
            1,
            false,
            false,
            TriggerAction::Kill(processes.ledger, CrashMode::default()),
        ),
        9 => world.add_trigger(
            confirmed(processes),
            1,
            false,
            false,
            TriggerAction::Kill(processes.ledger, CrashMode::default()),
        ),
        10 => {
            let op = [DiskOp::Append, DiskOp::Sync, DiskOp::Truncate][dice.roll(3) as usize];
            world.kill_at_disk(processes.ledger, (Some(op), None), 1, true, CrashMode::default());
        }
        11 => world.fail_next_sync(processes.ledger, "journal"),
        12 => match dice.roll(3) {
            0 => world.set_disk_full(processes.ledger, dice.roll(2) == 0),
            1 => _ = world.set_unreadable(processes.ledger, "journal", dice.roll(2) == 0),
            _ => world.pause(one),
        },
        _ => processes.fronts.into_iter().chain([processes.ledger]).for_each(|node| {
            world.resume(node);
            world.restart(node);
        }),
    }
}

const SEEDS: u64 = 200;

#[test]
fn the_sound_one_keeps_its_promises_in_any_weather() {
    let (mut confirmed, mut breaks) = (0, [0; FLAWED.len()]);
    for seed in 1..=SEEDS {
        let shop = play("ledger", seed, any(seed));
        assert_eq!(shop.broken(), [""; 0], "seed {seed}");
        confirmed +=
            shop.responses.values().filter(|(response, _)| response.get("receipt").is_some()).count();
        for (name, breaks) in FLAWED.iter().zip(&mut breaks) {
            *breaks += usize::from(seed <= 60 && !play(name, seed, any(seed)).broken().is_empty());
        }
    }
    assert!(
        confirmed > SEEDS as usize * 80 / 2,
        "{confirmed} purchases of {SEEDS} x 80 were confirmed: nothing was tried"
    );
    assert!(breaks.iter().all(|breaks| *breaks > 0), "this weather is too mild for some: {breaks:?}");
}
