//! Runs hunts with seed after seed.
//!
//! A project declares its hunts, and their own checks decide. A task's hunts are `variations` of its scenarios. Those
//! with other requests are judged by a `comparison` of the run's `traffic` with that of the solution.

mod comparison;
mod fields;
mod traffic;
mod variations;

pub use comparison::SolutionOracle;

use crate::prepared::PreparedTask;
use crate::run::build_report;
use engine::{Limits, Random, StopReason};
use protocol::failure::{HuntReport, HuntRun, TaskProgram, Variation};
use python::ScenarioKind;
use trace::{Diagnostic, EventKind, FaultKind, ScenarioReport};
use variations::VariedHunts;

/// One run that floods the network must not use up the budget.
const RUN_EVENTS_MAX: u64 = 200_000;
/// A shorter run takes about as long, because of its start.
const RUN_EVENTS_MIN: u64 = 300;

fn count(report: &ScenarioReport, stop_reason: &StopReason) -> HuntReport {
    let events = report.statistics.events.max(RUN_EVENTS_MIN);
    let mut result =
        HuntReport { runs: 1, events, requests: report.statistics.operations, ..HuntReport::default() };
    for event in &report.trace.events {
        match event.kind {
            EventKind::Kill { .. } => result.crashes += 1,
            EventKind::Pause { .. } => result.pauses += 1,
            EventKind::FaultStart { kind: FaultKind::Cut { .. }, .. } => result.cuts += 1,
            _ => {}
        }
    }
    // If too little has happened, that is the adversary's fault.
    let outcomes =
        || report.checks.iter().filter(|check| check.name != crate::ACTIVITY).map(|check| &check.outcome);
    let run = (report.scenario.clone(), report.seed);
    if *stop_reason == StopReason::Aborted || outcomes().any(|outcome| outcome.is_fail()) {
        result.find = Some(run);
    } else if !outcomes().all(|outcome| outcome.is_pass()) {
        result.undecided.push(run);
        result.unjudged_events = events;
    }
    result
}

/// Keeps the parsed program between seeds.
pub struct Hunter {
    task: PreparedTask,
    /// The seeds go to these scenarios in turn.
    turns: Vec<String>,
    varied: Option<VariedHunts>,
}

impl Hunter {
    /// Runs the named scenarios, or else all hunts. Returns `None` if there are none.
    ///
    /// # Errors
    /// Fails like [`crate::run`].
    pub fn new(program: &TaskProgram, scenarios: &[String]) -> Result<Option<Self>, Vec<Diagnostic>> {
        let task =
            PreparedTask::with_edit(&program.spec, &program.source, |parsed| parsed.locates_errors = false)?;
        let mut turns = scenarios.to_vec();
        if turns.is_empty() {
            let hunts = task.declarations()?.into_iter().filter(|found| found.kind == ScenarioKind::Hunt);
            turns.extend(hunts.flat_map(|hunt| std::iter::repeat_n(hunt.name, hunt.seeds as usize)));
        }
        let varied =
            program.spec.variation.as_ref().map(|rules| VariedHunts::new(&task, rules)).transpose()?;
        Ok((!turns.is_empty()).then_some(Self { task, turns, varied }))
    }

    #[must_use]
    pub fn run(&self, seed: u64) -> HuntReport {
        let turn = match &self.varied {
            Some(varied) => varied.turn(&self.task, &self.turns, seed),
            None => (seed % self.turns.len() as u64) as usize,
        };
        self.run_scenario(&self.turns[turn], seed)
    }

    fn run_scenario(&self, scenario: &str, seed: u64) -> HuntReport {
        if let (Some(varied), Some((scenario, variation))) = (&self.varied, Variation::parse(scenario)) {
            return varied.run(&self.task, scenario, variation, seed);
        }
        let limits = Limits { events_max: RUN_EVENTS_MAX, ..Limits::default() };
        let mut engine = self.task.engine(scenario, Box::new(Random { seed }), limits);
        let stop_reason = engine.run();
        count(&build_report(engine, &stop_reason, scenario, seed), &stop_reason)
    }
}

/// Returns the first of these finds that still fails. It skips those of hunts that this stage doesn't have.
///
/// # Errors
/// Fails like [`crate::run`].
pub fn repeat_finds(program: &TaskProgram, finds: &[HuntRun]) -> Result<Option<HuntRun>, Vec<Diagnostic>> {
    let Some(hunter) = Hunter::new(program, &[])? else { return Ok(None) };
    let mut known = finds.iter().filter(|(scenario, _)| hunter.turns.contains(scenario));
    Ok(known.find_map(|(scenario, seed)| hunter.run_scenario(scenario, *seed).find))
}

impl std::fmt::Debug for Hunter {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "Hunter of {:?}", self.turns)
    }
}
