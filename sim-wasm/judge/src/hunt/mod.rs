//! Judges a program with seed after seed. The verdict on a seed never depends on other seeds, so any core can take any seed.
//!
//! A run counts as its [`trace::ScenarioReport::verdict`] says, as it does outside a hunt. In a task, a failure is discarded
//! unless the solution passes the same run. The runs come from the hunts that `scenarios.py` declares, from `variations` of a
//! task's scenarios, or from the `fault_subsets` of `--seeds`. Some variations also get a `comparison` of their `traffic`.

mod comparison;
mod fault_subsets;
mod fields;
mod hunted_run;
mod traffic;
mod variations;

pub use comparison::SolutionOracle;
pub use fault_subsets::SeedRunner;

use crate::programs::prepared::PreparedTask;
use hunted_run::{HuntVerdict, HuntedRun};
use python::ScenarioKind;
use trace::Diagnostic;
use variations::VariedHunts;
use worker_api::failure::{HuntPlan, HuntReport, HuntRun, TaskProgram, Variation, VariedScenario};

/// A shorter run takes about as long, because of its start.
const RUN_EVENTS_MIN: u64 = 300;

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
            PreparedTask::with_edit(&program.spec, &program.source, |parsed| parsed.locates_errors = false)?
                .with_invariants(&program.source);
        let turns = if scenarios.is_empty() { weighted_hunts(&task)? } else { scenarios.to_vec() };
        let varied = match &program.spec.variation {
            Some(rules) => Some(VariedHunts::new(&task, rules)?),
            None => None,
        };
        Ok((!turns.is_empty()).then_some(Self { task, turns, varied }))
    }

    #[must_use]
    pub fn has_hunt(&self, name: &str) -> bool {
        self.turns.iter().any(|turn| turn == name)
    }

    /// Carries out a plan on this thread. `on_progress` gets the total after each run but the last.
    pub fn hunt(&self, plan: HuntPlan, on_progress: &mut dyn FnMut(&HuntReport)) -> HuntReport {
        let mut total = self.run(plan.first_seed);
        while !total.is_over(plan.budget) {
            on_progress(&total);
            total.add(self.run(plan.first_seed.wrapping_add(total.runs)));
        }
        total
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
        if let Some(varied) = &self.varied
            && let Some(VariedScenario { scenario, variation }) = Variation::parse(scenario)
        {
            return varied.run(&self.task, scenario, variation, seed);
        }
        let run = HuntedRun::declared(&self.task, scenario, seed);
        let mut verdict = run.verdict();
        if verdict == HuntVerdict::Find
            && let Some(varied) = &self.varied
            && !varied.solution_survives(&self.task, scenario, seed)
        {
            verdict = HuntVerdict::Discarded;
        }
        run.summarize(verdict, run.report.statistics.events.max(RUN_EVENTS_MIN))
    }
}

/// Returns the name of each hunt as often as its weight says.
fn weighted_hunts(task: &PreparedTask) -> Result<Vec<String>, Vec<Diagnostic>> {
    let mut names = Vec::new();
    for declaration in task.declarations()? {
        if declaration.kind == ScenarioKind::Hunt {
            assert!(declaration.seeds > 0, "each hunt gets a turn");
            names.extend(std::iter::repeat_n(declaration.name, declaration.seeds as usize));
        }
    }
    Ok(names)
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
