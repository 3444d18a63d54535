//! Plays a plan; and what is left of the run.

use crate::director::PlanDirector;
use crate::plan::ScenarioPlan;
use engine::{Choice, Chooser, Engine, Limits, Random, Recording, Side, StopReason, World};
use std::collections::BTreeMap;
use std::sync::mpsc;
use trace::{ConnectionId, Digest, Statistics, Time, Trace};

/// A run that is over.
#[derive(Debug)]
pub struct PlanRun {
    /// What happened.
    pub trace: Trace,
    /// The run's numbers.
    pub statistics: Statistics,
    /// Why it ended.
    pub stop_reason: StopReason,
    /// The instant at which it ended.
    pub now: Time,
    /// The trace's digest.
    pub digest: Digest,
    /// Every choice that was made, in order.
    pub choices: Vec<Choice>,
    /// For each fault, how many events had been noted when it began.
    pub fault_starts: BTreeMap<usize, usize>,
    /// For each direction of each connection, how many bytes were written, departed, arrived, were read.
    pub flows: Vec<[u64; 4]>,
}

/// Plays a plan under its own seed.
#[must_use]
pub fn run_plan(plan: &ScenarioPlan) -> PlanRun {
    run_plan_with(plan, Random { seed: plan.seed })
}

/// Plays a plan with somebody else's choices.
pub fn run_plan_with(plan: &ScenarioPlan, chooser: impl Chooser + Clone + 'static) -> PlanRun {
    let (sender, choices) = mpsc::channel();
    let chooser = Box::new(Recording { chooser, choices: sender });
    let mut engine = Engine::new(World::new(chooser, Limits::default()), PlanDirector::new(plan));
    let stop_reason = engine.run();
    finish(engine, stop_reason, choices.try_iter().collect())
}

/// A run of a plan that has not begun.
#[must_use]
pub fn engine(plan: &ScenarioPlan) -> Engine<PlanDirector> {
    let chooser = Box::new(Random { seed: plan.seed });
    Engine::new(World::new(chooser, Limits::default()), PlanDirector::new(plan))
}

/// What is left of a run that came to its end.
#[must_use]
pub fn finish(engine: Engine<PlanDirector>, stop_reason: StopReason, choices: Vec<Choice>) -> PlanRun {
    let Engine { world, director, .. } = engine;
    let now = world.now();
    let flows = flows(&world);
    let record = world.into_record();
    PlanRun {
        digest: Digest::of(&record.trace),
        trace: record.trace,
        statistics: record.statistics,
        stop_reason,
        now,
        choices,
        fault_starts: director.fault_starts,
        flows,
    }
}

fn flows(world: &World) -> Vec<[u64; 4]> {
    let counters = |connection, side| {
        let flow = world.streams().flow(connection, side)?;
        Some([flow.written, flow.sent, flow.delivered, flow.read])
    };
    let both_directions = |number| Side::BOTH.map(|side| counters(ConnectionId(number), side));
    (0..).map(both_directions).take_while(|flows| flows[0].is_some()).flatten().flatten().collect()
}
