//! Runs a program with seed after seed, each with its own subset of the scenario's kinds of faults: swarm testing.

use crate::programs::prepared::PreparedTask;
use crate::trial::{Trial, failures, is_confirmed};
use engine::Limits;
use python::ScenarioKind;
use trace::{Diagnostic, Origin, PartSelection, Severity};
use worker_api::failure::{FailingRun, ProgramPair, RunPlan, SeedResult};

/// Keeps the parsed programs between seeds.
pub struct SeedRunner {
    own: PreparedTask,
    reference: PreparedTask,
    /// Each scenario with the limits for its runs.
    scenarios: Vec<(String, Limits)>,
    /// The names of the scenarios that don't run, because they ask for one seed.
    pub left_out: Vec<String>,
}

impl SeedRunner {
    /// Leaves out the scenarios that ask for one seed, unless all do: they stage every event.
    ///
    /// # Errors
    /// Fails like [`crate::run`].
    pub fn new(programs: &ProgramPair) -> Result<Self, Vec<Diagnostic>> {
        Self::for_scenario(programs, None)
    }

    /// Works like [`Self::new`], but runs only the scenario that `only` names.
    ///
    /// # Errors
    /// Fails like [`crate::run`].
    pub fn for_scenario(programs: &ProgramPair, only: Option<&str>) -> Result<Self, Vec<Diagnostic>> {
        let own = PreparedTask::of(&programs.own)?;
        let reference = PreparedTask::of(&programs.reference)?;
        let mut declarations = own.declarations()?;
        declarations.retain(|declaration| match only {
            Some(name) => declaration.name == name,
            None => declaration.kind == ScenarioKind::Run,
        });
        let has_random = declarations.iter().any(|declaration| declaration.seeds > 1);
        let mut scenarios = Vec::new();
        let mut left_out = Vec::new();
        for declaration in declarations {
            if has_random && declaration.seeds <= 1 {
                left_out.push(declaration.name);
            } else if declaration.kind != ScenarioKind::Search {
                let limits = limits_for_both(&declaration.name, &own, &reference);
                scenarios.push((declaration.name, limits));
            }
        }
        Ok(Self { own, reference, scenarios, left_out })
    }

    /// # Errors
    /// Fails if a handler doesn't finish, because every further seed would wait for it too. Also fails if a refusal may
    /// explain a failed check.
    pub fn run(&self, seed: u64) -> Result<SeedResult, Vec<Diagnostic>> {
        let mut result = SeedResult::default();
        for (scenario, limits) in &self.scenarios {
            let trial = Trial { limits: *limits, ..Trial::new(scenario, seed, PartSelection::SomeFaults) };
            result.failures.extend(self.confirmed_failures(&trial)?);
            result.runs += 1;
        }
        Ok(result)
    }

    fn confirmed_failures(&self, trial: &Trial) -> Result<Vec<(FailingRun, String)>, Vec<Diagnostic>> {
        let own = trial.run_while(&self.own, |_| true);
        let diagnostics = &own.engine.world.recorder().diagnostics;
        if diagnostics
            .iter()
            .any(|found| found.severity == Severity::Fatal && found.origin == Origin::Program)
        {
            return Err(diagnostics.clone());
        }
        if failures(&own).next().is_none() {
            return Ok(Vec::new());
        }
        let reference = trial.run_while(&self.reference, |_| true);
        let is_whole = own.omitted_parts().is_empty();
        // Nobody has asked for this run, so any doubt about the scenario discards it.
        let is_sound = reference.engine.director.is_done() && failures(&reference).next().is_none();
        let parts = if is_whole { PartSelection::All } else { PartSelection::SomeFaults };
        let plan = RunPlan::Seeded { scenario: trial.scenario.clone(), seed: trial.seed, parts };
        let mut confirmed = Vec::new();
        for (check, reason) in failures(&own) {
            if is_sound && is_confirmed(check, &own, &reference) {
                let run = FailingRun { plan: plan.clone(), check: check.to_owned() };
                confirmed.push((run, reason.to_owned()));
            }
        }
        if !confirmed.is_empty()
            && let Some(refusal) = own.engine.world.first_refusal()
        {
            return Err(vec![refusal]);
        }
        Ok(confirmed)
    }
}

/// One program may send far more messages than the other, or end the scenario early.
fn limits_for_both(scenario: &str, own: &PreparedTask, reference: &PreparedTask) -> Limits {
    let whole = Trial::new(scenario, worker_api::FIRST_SEED, PartSelection::All);
    let mut limits = whole.limits_for(own);
    let other = whole.limits_for(reference);
    limits.events_max = limits.events_max.max(other.events_max);
    limits.time_max = limits.time_max.max(other.time_max);
    limits
}

impl std::fmt::Debug for SeedRunner {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "SeedRunner of {:?}", self.scenarios)
    }
}
