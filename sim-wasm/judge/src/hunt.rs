//! Runs a task's hunts with seed after seed. A hunt's own checks decide, so it needs no reference solution.
//!
//! The budget counts events, and reports are added in the order of their seeds. So every machine gets the same result.

use crate::prepared::PreparedTask;
use crate::run::build_report;
use engine::{Limits, Random, StopReason};
use protocol::failure::TaskProgram;
use python::ScenarioKind;
use trace::{Diagnostic, EventKind, FaultKind, ScenarioReport};

/// The default budget. In Python, it takes about a minute of CPU time.
pub const HUNT_EVENTS: u64 = 1_000_000;
/// One run that floods the network must not use up the budget.
const RUN_EVENTS_MAX: u64 = 200_000;
/// A shorter run takes about as long, because of its start.
const RUN_EVENTS_MIN: u64 = 300;

/// The counts and the result of some runs.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct HuntReport {
    pub runs: u64,
    /// The part of the budget that is used.
    pub events: u64,
    pub requests: u64,
    pub crashes: u64,
    pub cuts: u64,
    pub pauses: u64,
    /// The scenario and seed of each run that has neither passed nor failed, for example because of a limit.
    pub undecided: Vec<(String, u64)>,
    /// The scenario and seed of the first run that has failed.
    pub find: Option<(String, u64)>,
}

impl HuntReport {
    #[must_use]
    pub const fn is_over(&self, budget: u64) -> bool {
        self.find.is_some() || self.events >= budget
    }

    pub fn add(&mut self, later: Self) {
        self.runs += later.runs;
        self.events += later.events;
        self.requests += later.requests;
        self.crashes += later.crashes;
        self.cuts += later.cuts;
        self.pauses += later.pauses;
        self.undecided.extend(later.undecided);
        self.find = self.find.take().or(later.find);
    }

    fn of_run(report: &ScenarioReport, stop_reason: &StopReason) -> Self {
        let events = report.statistics.events.max(RUN_EVENTS_MIN);
        let mut result = Self { runs: 1, events, requests: report.statistics.operations, ..Self::default() };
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
        }
        result
    }
}

/// Keeps the parsed program between seeds.
pub struct Hunter {
    task: PreparedTask,
    /// The seeds go to these scenarios in turn.
    turns: Vec<String>,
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
        Ok((!turns.is_empty()).then_some(Self { task, turns }))
    }

    #[must_use]
    pub fn run(&self, seed: u64) -> HuntReport {
        let scenario = &self.turns[(seed % self.turns.len() as u64) as usize];
        let limits = Limits { events_max: RUN_EVENTS_MAX, ..Limits::default() };
        let mut engine = self.task.engine(scenario, Box::new(Random { seed }), limits);
        let stop_reason = engine.run();
        HuntReport::of_run(&build_report(engine, &stop_reason, scenario, seed), &stop_reason)
    }
}

impl std::fmt::Debug for Hunter {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "Hunter of {:?}", self.turns)
    }
}
