//! The loop of a Run: which scenario and seed come next, and which report stands for a scenario.
//!
//! The page's worker, `netsplit run` and `netsplit grade` all follow it. They make the runs themselves, because they differ
//! in how they show progress, catch panics and keep time.

use std::collections::{BTreeSet, VecDeque};
use trace::ScenarioReport;

/// Runs every scenario with the first seed, so that results come early. Then runs each with the other seeds, as long as it passes.
#[derive(Debug)]
pub struct RunSeries {
    /// Each scenario that has runs left, with the number of its finished ones.
    queue: VecDeque<(String, u32)>,
    first_seed: u64,
    seeds: u32,
    with_broken_invariant: BTreeSet<String>,
    passed: bool,
}

pub struct NextRun {
    pub scenario: String,
    pub seed: u64,
}

impl RunSeries {
    #[must_use]
    pub fn new(scenarios: &[String], first_seed: u64, seeds: u32) -> Self {
        let queue = scenarios.iter().map(|name| (name.clone(), 0)).collect();
        Self {
            queue,
            first_seed,
            seeds,
            with_broken_invariant: BTreeSet::new(),
            passed: !scenarios.is_empty(),
        }
    }

    /// Returns the scenario and the seed whose report [`Self::finish_run`] expects.
    #[must_use]
    pub fn next_run(&self) -> Option<NextRun> {
        let (scenario, finished) = self.queue.front()?;
        Some(NextRun { scenario: scenario.clone(), seed: self.first_seed.wrapping_add(u64::from(*finished)) })
    }

    /// Returns whether the report now stands for its scenario. That is the one that doesn't pass, or else the first that
    /// breaks an invariant, or else the first.
    pub fn finish_run(&mut self, report: &ScenarioReport) -> bool {
        let (scenario, earlier) = self.queue.pop_front().expect("the caller has made the next run");
        let is_first_broken =
            report.broken_invariant.is_some() && self.with_broken_invariant.insert(scenario.clone());
        self.passed &= report.passed();
        if worker_api::is_flood(report) {
            self.queue.clear();
        } else if report.passed() && earlier + 1 < self.seeds {
            let position = if earlier == 0 { self.queue.len() } else { 0 };
            self.queue.insert(position, (scenario, earlier + 1));
        }
        earlier == 0 || is_first_broken || !report.passed()
    }

    /// Returns whether there are scenarios, and all runs so far have passed.
    #[must_use]
    pub const fn has_passed(&self) -> bool {
        self.passed
    }
}
