//! Tests forks and snapshots. A fork produces the same trace as the original and is independent of it.
//! Snapshots restore any point of a run cheaply.

use crate::support::plan::ScenarioPlan;
use crate::support::run::{PlanRun, engine, finish, run_plan};
use engine::{
    Context, Director, DirectorInput, Effect, Engine, Input, Latency, Limits, Process, Random, Snapshots,
    StopReason, World,
};
use rand::rngs::SmallRng;
use rand::{Rng, SeedableRng};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use testing::cases;
use trace::{Digest, Payload, ProcessId, ProcessKind, Statistics, Time, Value};

/// The number of random runs per test.
const RUNS: u64 = 1_000;

fn run_to_end(mut run: Engine<scenes::PlanDirector>) -> PlanRun {
    let reason = run.run();
    finish(run, reason, Vec::new())
}

fn is_same(one: &PlanRun, other: &PlanRun) -> bool {
    (one.digest, &one.statistics, &one.stop_reason, one.now, &one.flows)
        == (other.digest, &other.statistics, &other.stop_reason, other.now, &other.flows)
}

/// Runs a plan up to a random event. Returns `None` if the run ends first.
fn pause_at_random(
    plan: &ScenarioPlan,
    baseline: &PlanRun,
    rng: &mut SmallRng,
) -> Option<(Engine<scenes::PlanDirector>, u64)> {
    let at = rng.gen_range(0..baseline.statistics.events.max(1));
    let mut run = engine(plan);
    (run.run_to(at) == StopReason::Paused).then_some((run, at))
}

#[test]
fn a_fork_at_a_random_event_ends_like_the_original() {
    let mut forked = 0;
    for seed in 0..cases(RUNS) {
        let plan = ScenarioPlan::random(seed);
        let baseline = run_plan(&plan);
        let mut rng = SmallRng::seed_from_u64(!seed);
        let Some((run, at)) = pause_at_random(&plan, &baseline, &mut rng) else { continue };
        let fork = run.fork().expect("test programs can be forked");
        assert!(is_same(&run_to_end(fork), &baseline), "seed {seed}: the fork at {at}");
        assert!(is_same(&run_to_end(run), &baseline), "seed {seed}: the original, forked at {at}");
        forked += 1;
    }
    assert!(forked > cases(RUNS) * 9 / 10, "{forked} of {} runs were long enough", cases(RUNS));
}

#[test]
fn forks_are_independent() {
    for seed in 0..cases(RUNS) {
        let plan = ScenarioPlan::random(seed);
        let baseline = run_plan(&plan);
        let mut rng = SmallRng::seed_from_u64(seed ^ 0x5555);
        let Some((mut run, at)) = pause_at_random(&plan, &baseline, &mut rng) else { continue };
        let (mut one, two) = (
            run.fork().expect("test programs can be forked"),
            run.fork().expect("test programs can be forked"),
        );
        // Faults in the first fork must not affect the others.
        for process in (0..plan.processes.len() as u32).map(ProcessId) {
            if one.world.state(process).is_some() {
                one.world.kill(process);
                one.world.jump_clock(process, 1_000);
            }
        }
        one.run_to(at + 50);
        // The original advances while the other forks are still paused.
        let three = two.fork().expect("test programs can be forked");
        let reason = run.run_to(at + 20);
        assert!(is_same(&run_to_end(two), &baseline), "seed {seed}: the second fork at {at}");
        let run =
            if reason == StopReason::Paused { run_to_end(run) } else { finish(run, reason, Vec::new()) };
        assert!(is_same(&run, &baseline), "seed {seed}: the original, forked at {at}");
        assert!(is_same(&run_to_end(three), &baseline), "seed {seed}: the fork of a fork at {at}");
    }
}

#[test]
fn a_fork_that_loses_program_state_is_detected() {
    let mut detected = 0;
    for seed in 0..200 {
        let plan = ScenarioPlan { has_fork_bug: true, ..ScenarioPlan::random(seed) };
        let baseline = run_plan(&plan);
        // The fork is early, so that the lost state still matters.
        let mut run = engine(&plan);
        run.run_to(baseline.statistics.events / 4);
        let fork = run.fork().expect("test programs can be forked");
        detected += u32::from(!is_same(&run_to_end(fork), &baseline));
        assert!(is_same(&run_to_end(run), &baseline), "seed {seed}: the original keeps its state");
    }
    assert!(detected > 150, "{detected} of 200");
}

fn fingerprint<D: Director>(engine: &Engine<D>) -> (Digest, Statistics, Time) {
    let world = engine.world.fork().expect("test programs can be forked");
    let (now, record) = (world.now(), world.into_record());
    (Digest::of(&record.trace), record.statistics, now)
}

#[test]
fn snapshots_restore_any_point_of_a_run() {
    for seed in 0..cases(RUNS) / 2 {
        let plan = ScenarioPlan::random(seed);
        let baseline = run_plan(&plan);
        let mut rng = SmallRng::seed_from_u64(seed);
        let mut snapshots = Snapshots::new(engine(&plan), rng.gen_range(1..=40));
        for _ in 0..4 {
            // Seeking past the end gives the final state.
            let at = rng.gen_range(0..baseline.statistics.events + 5);
            let mut run = engine(&plan);
            let reached = run.run_to(at);
            let restored = snapshots.at(at).expect("test programs can be forked");
            assert_eq!(fingerprint(&restored), fingerprint(&run), "seed {seed}: at {at}");
            let is_paused = reached == StopReason::Paused;
            assert!(!is_paused || is_same(&run_to_end(restored), &baseline), "seed {seed}: from {at} on");
        }
        let (reason, last) = snapshots.run_to_end().expect("test programs can be forked");
        assert_eq!((reason, fingerprint(last).0), (baseline.stop_reason, baseline.digest), "seed {seed}");
    }
}

// ---- the cost of seeking -------------------------------------------------------------------

/// Forwards messages around a ring. All forks share the counter of handler calls.
#[derive(Debug, Clone)]
struct RingRelay {
    next: ProcessId,
    handled: Arc<AtomicU64>,
}

impl Process for RingRelay {
    fn handle(&mut self, _: Input<'_>, context: &mut Context<'_>) {
        self.handled.fetch_add(1, Ordering::Relaxed);
        let payload = Arc::new(Payload::Body(Value::Null));
        context.effects.push(Effect::Send { to: self.next, payload });
    }

    fn on_crash(&mut self) {}

    fn fork(&self) -> Option<Box<dyn Process>> {
        Some(Box::new(self.clone()))
    }
}

#[derive(Debug, Clone)]
struct RingDirector(Arc<AtomicU64>);

impl Director for RingDirector {
    fn handle(&mut self, input: DirectorInput<'_>, world: &mut World) -> bool {
        if matches!(input, DirectorInput::Start) {
            world.set_latency(Latency::Constant(Time::from_ms(1)));
            for node in 0..3 {
                let relay = RingRelay { next: ProcessId((node + 1) % 3), handled: Arc::clone(&self.0) };
                world.join(&format!("n{node}"), ProcessKind::Node, Some(Box::new(relay)));
            }
            world.schedule_wakeup(Time::from_ms(5_000), 0);
        }
        !matches!(input, DirectorInput::Time { .. })
    }

    fn fork(&self) -> Option<Self> {
        Some(self.clone())
    }
}

#[test]
fn seeking_replays_only_the_events_since_the_previous_snapshot() {
    let handled = Arc::new(AtomicU64::new(0));
    let world = World::new(Box::new(Random { seed: 1 }), Limits::default());
    let mut snapshots = Snapshots::new(Engine::new(world, RingDirector(Arc::clone(&handled))), 100);
    let events = {
        let (reason, run) = snapshots.run_to_end().expect("test programs can be forked");
        assert_eq!(reason, StopReason::Done);
        run.world.recorder().statistics.events
    };
    let baseline = handled.load(Ordering::Relaxed);
    assert!(events > 25_000 && snapshots.count() <= 32, "{events} events, {} snapshots", snapshots.count());
    // Snapshots are thinned evenly, so no gap exceeds twice the average.
    let gap_max = events.div_ceil(snapshots.count() as u64) * 2;
    let mut rng = SmallRng::seed_from_u64(3);
    for _ in 0..200 {
        let before = handled.load(Ordering::Relaxed);
        let at = rng.gen_range(0..events);
        let run = snapshots.at(at).expect("test programs can be forked");
        let cost = handled.load(Ordering::Relaxed) - before;
        assert!(run.world.recorder().statistics.events.abs_diff(at) <= 4, "the seek missed its target");
        // Each handler call records two events: a delivery and a send.
        assert!(cost <= gap_max / 2 + 4, "{cost} events handled for {at}, of {baseline}");
    }
}
