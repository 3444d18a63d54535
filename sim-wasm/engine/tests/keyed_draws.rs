//! Draws are keyed by what they decide: taking one fault out of a run leaves every other draw as it
//! was, and the choices of a run, noted, make the same run again.

mod support;

use engine::{Choice, Draw, DrawKind, Latency, LinkScope, Random, Replay};
use std::collections::BTreeMap;
use support::dice::Dice;
use support::plan::{Law, Plan, ProcessPlan, TimedFault, What};
use support::play::{Played, play, play_with};
use trace::{ProcessId, ProcessKind, Time};

/// Runs looked at for each kind of fault.
const RUNS: usize = 200;

type IsKind = fn(&What) -> bool;

const KINDS: [(&str, IsKind); 28] = [
    ("loss", |fault| matches!(fault, What::Loss(..))),
    ("duplication", |fault| matches!(fault, What::Duplication(..))),
    ("corruption", |fault| matches!(fault, What::Corruption(..))),
    ("falsification", |fault| matches!(fault, What::Falsification(..))),
    ("reordering", |fault| matches!(fault, What::Reordering(..))),
    ("cut", |fault| matches!(fault, What::Cut(_))),
    ("partition", |fault| matches!(fault, What::Partition(_))),
    ("flapping cut", |fault| matches!(fault, What::Flapping(..))),
    ("tap", |fault| matches!(fault, What::Tap(..))),
    ("interception", |fault| matches!(fault, What::Middle(..))),
    ("unchecked senders", |fault| matches!(fault, What::Unauthenticated)),
    ("lies", |fault| matches!(fault, What::Byzantine(..))),
    ("kill", |fault| matches!(fault, What::Down(..))),
    ("pause", |fault| matches!(fault, What::Paused(_))),
    ("planned death", |fault| matches!(fault, What::CrashAtTrigger(..))),
    ("death at the disk", |fault| matches!(fault, What::CrashAtDisk(..))),
    ("awaited moment", |fault| matches!(fault, What::Waits(..))),
    ("other program", |fault| matches!(fault, What::Install(..))),
    ("leaving", |fault| matches!(fault, What::Leaves(_))),
    ("clock", |fault| matches!(fault, What::Jump(..) | What::Smear(..) | What::Drift(..))),
    ("slowness", |fault| matches!(fault, What::Slow(..))),
    ("crash rule", |fault| matches!(fault, What::Crash(..))),
    ("full disk", |fault| matches!(fault, What::Full(_))),
    ("unreadable file", |fault| matches!(fault, What::Unreadable(..))),
    ("rot", |fault| matches!(fault, What::Rot(..))),
    ("failing sync", |fault| matches!(fault, What::SyncFails(..))),
    ("misdirection", |fault| matches!(fault, What::Misdirected(..))),
    ("erasure", |fault| matches!(fault, What::Erased(_))),
];

/// Kinds that mostly wait in vain, or that no event tells of.
const RARELY_VISIBLE: [&str; 7] = [
    "planned death",
    "death at the disk",
    "awaited moment",
    "other program",
    "crash rule",
    "unreadable file",
    "rot",
];

/// Kinds that hardly ever change what is chosen.
const RARELY_CHANGES_DRAWS: [&str; 7] =
    ["unchecked senders", "clock", "slowness", "full disk", "failing sync", "misdirection", "erasure"];

/// Kinds that come before the others in the list, and of which a scenario has one at the most.
const RANDOM_FAULT_COUNT: usize = 5;

/// Random scenarios that have one fault of a kind, and which one it is.
fn plans_with(is_kind: IsKind) -> impl Iterator<Item = (Plan, usize)> {
    (0..).map(|seed| with_traffic(with_fixed_distributions(Plan::random(seed)))).filter_map(move |plan| {
        let mut of_kind = (0..plan.faults.len()).filter(|at| is_kind(&plan.faults[*at].what));
        let (fault, another) = (of_kind.next()?, of_kind.next());
        another.is_none().then_some((plan, fault))
    })
}

/// A message that is sent at another time, for want of a fault, must not fall under another law of
/// travel or other odds: it would have other options to draw from.
fn with_fixed_distributions(mut plan: Plan) -> Plan {
    plan.laws.retain(|(at, _)| *at == Time::ZERO);
    // The how-manieth partition it is tells who is on which side.
    let partition = KINDS.iter().filter(|(name, _)| *name == "partition");
    for (_, is_kind) in KINDS[..RANDOM_FAULT_COUNT].iter().chain(partition) {
        let mut count = 0;
        plan.faults.retain(|fault| {
            count += usize::from(is_kind(&fault.what));
            count <= 1 || !is_kind(&fault.what)
        });
    }
    plan
}

/// A steady client on top, so that something is still going on after the fault.
fn with_traffic(mut plan: Plan) -> Plan {
    let client = plan.processes.iter().position(|(_, spec)| spec.kind == ProcessKind::Client);
    let client = ProcessId(client.expect("there is a client") as u32);
    plan.requests.extend((0..40).map(|n| (Time(n * 500), client, ProcessId((n % 2) as u32))));
    plan
}

fn by_key(choices: &[Choice]) -> BTreeMap<Draw, (u64, u64)> {
    let by_key: BTreeMap<_, _> =
        choices.iter().map(|choice| (choice.draw, (choice.options, choice.chosen))).collect();
    assert_eq!(by_key.len(), choices.len(), "no key is drawn twice");
    by_key
}

/// Streams in which the options may depend on what happened before: what a disk holds, how many bytes
/// wait, what a liar heard, which values a message has, who is there.
const STATE_DEPENDENT: [DrawKind; 6] = [
    DrawKind::Crash,
    DrawKind::Chunk,
    DrawKind::Byzantine,
    DrawKind::FalsifiedValue,
    DrawKind::Process,
    DrawKind::Partition,
];

/// How many draws two runs have in common; each must be the same in both, unless there was something else
/// to choose from.
fn shared_draws(one: &Played, other: &Played, label: &str) -> usize {
    let (one, other) = (by_key(&one.choices), by_key(&other.choices));
    let shared: Vec<_> = one.iter().filter_map(|(key, drawn)| Some((key, drawn, other.get(key)?))).collect();
    for (key, drawn, other_drawn) in &shared {
        let other_options = STATE_DEPENDENT.contains(&key.kind) && drawn.0 != other_drawn.0;
        assert!(drawn == other_drawn || other_options, "{label}: {key:?}: {drawn:?}, {other_drawn:?}");
    }
    shared.len()
}

#[test]
fn removing_a_fault_leaves_all_other_draws_unchanged() {
    for (name, is_kind) in KINDS {
        let (mut diverged, mut shared_after_divergence) = (0, 0);
        for (plan, fault) in plans_with(is_kind).take(RUNS) {
            let (with, without) = (play(&plan), play(&plan.without(fault)));
            let label = format!("{name}, seed {}", plan.seed);
            let shared = shared_draws(&with, &without, &label);
            let before = with.begun.get(&fault).copied().unwrap_or(with.trace.events.len());
            assert_eq!(
                with.trace.events[..before],
                without.trace.events[..before],
                "{label}: before the fault"
            );
            diverged += usize::from(with.digest != without.digest);
            shared_after_divergence += usize::from(shared > common_prefix_len(&with, &without));
        }
        let is_visible = !RARELY_VISIBLE.contains(&name);
        assert!(
            !is_visible || diverged > RUNS / 3,
            "{name}: {diverged} of {RUNS} runs were changed by the fault"
        );
        let keeps_sharing =
            !is_visible || RARELY_CHANGES_DRAWS.contains(&name) || shared_after_divergence > RUNS / 20;
        assert!(
            keeps_sharing,
            "{name}: {shared_after_divergence} of {RUNS} runs share draws after they parted"
        );
    }
}

/// How many draws come in the same order in both runs, from the first.
fn common_prefix_len(one: &Played, other: &Played) -> usize {
    one.choices.iter().zip(&other.choices).take_while(|(one, other)| one == other).count()
}

#[test]
fn replaying_the_choices_reproduces_the_run() {
    for seed in 0..1_000 {
        let plan = Plan::random(seed);
        let result = play(&plan);
        let replayed = play_with(&plan, Replay::new(&result.choices, Random { seed: !seed }));
        assert_eq!(result.digest, replayed.digest, "seed {seed}");
        assert_eq!(result.choices, replayed.choices, "seed {seed}");
    }
}

/// Clients that send at fixed times and answer nobody: what is sent depends on no fault.
fn fixed_traffic_plan(seed: u64, fault: What) -> Plan {
    let mut rng = Dice::new(seed);
    let clients = [ProcessId(0), ProcessId(1), ProcessId(2)];
    let spec = ProcessPlan::plain(ProcessKind::Client);
    let request = |rng: &mut Dice, at| (Time::from_ms(at), *rng.pick(&clients), *rng.pick(&clients));
    Plan {
        seed,
        processes: vec![(Time::ZERO, spec); clients.len()],
        laws: vec![(Time::ZERO, Law::Clients(Latency::Exponential(Time::from_ms(5))))],
        faults: vec![TimedFault { from: Time::from_ms(20), until: Some(Time::from_ms(60)), what: fault }],
        requests: (0..100).map(|at| request(&mut rng, at)).collect(),
        ..Plan::default()
    }
}

/// The streams of the draws that only the run with the fault makes.
fn added_draw_kinds(fault: &What) -> Vec<DrawKind> {
    let plan = fixed_traffic_plan(7, fault.clone());
    let (with, without) = (play(&plan), play(&plan.without(0)));
    shared_draws(&with, &without, &format!("{fault:?}"));
    let (with, without) = (by_key(&with.choices), by_key(&without.choices));
    assert!(without.keys().all(|key| with.contains_key(key)), "{fault:?}: a draw is missing with the fault");
    let mut added: Vec<DrawKind> =
        with.keys().filter(|key| !without.contains_key(key)).map(|key| key.kind).collect();
    added.dedup();
    added
}

#[test]
fn with_fixed_traffic_a_fault_only_adds_its_own_draws() {
    let probability = engine::Probability { numerator: 1, denominator: 3 };
    let links: engine::Links = [(ProcessId(0), ProcessId(1))].into();
    assert_eq!(
        added_draw_kinds(&What::Loss(probability, LinkScope::All)),
        [DrawKind::Loss, DrawKind::SegmentLoss]
    );
    assert_eq!(added_draw_kinds(&What::Falsification(probability, LinkScope::All)), [DrawKind::Falsify]);
    let by = Time::from_ms(3);
    assert_eq!(
        added_draw_kinds(&What::Reordering(probability, LinkScope::All, by)),
        [DrawKind::Reorder, DrawKind::ReorderDelay]
    );
    assert_eq!(
        added_draw_kinds(&What::Corruption(probability, LinkScope::All)),
        [DrawKind::Corrupt, DrawKind::Damage]
    );
    // A second copy travels for a time of its own.
    assert_eq!(
        added_draw_kinds(&What::Duplication(probability, LinkScope::All)),
        [DrawKind::Latency, DrawKind::Duplicate]
    );
    assert_eq!(added_draw_kinds(&What::Cut(links.clone())), []);
    assert_eq!(added_draw_kinds(&What::Flapping(links, Time(700), Time(300))), []);
    assert_eq!(added_draw_kinds(&What::Tap(ProcessId(0), ProcessId(1), ProcessId(2))), []);
    assert_eq!(added_draw_kinds(&What::Middle(ProcessId(0), ProcessId(1), ProcessId(2))), []);
    assert_eq!(added_draw_kinds(&What::Jump(ProcessId(0), 5_000)), []);
}
