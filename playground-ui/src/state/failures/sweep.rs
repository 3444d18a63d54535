//! The results of many seeds. Several workers finish them in any order, but they are merged in the order of the seeds.
//! So the first failure of a check is the same on every machine.

use super::ToolProblem;
use crate::state::RunConfig;
use crate::supervisor::JobUpdate;
use protocol::Response;
use protocol::failure::{FailingRun, SeedResult};
use std::collections::BTreeMap;

/// The time left is estimated only after this many seeds, because the first ones include the start of the workers.
const ESTIMATE_SEEDS_MIN: u32 = 10;

#[derive(Debug, Clone, PartialEq)]
pub struct SeedSweep {
    pub config: RunConfig,
    pub is_running: bool,
    /// The number of merged seeds.
    pub done: u32,
    pub runs: u32,
    pub failures: Vec<FirstFailure>,
    pub problem: Option<ToolProblem>,
    /// The results that wait for those of earlier seeds, by position.
    early: BTreeMap<u32, SeedResult>,
    elapsed_ms: f64,
}

#[derive(Debug, Clone, PartialEq)]
pub struct FirstFailure {
    pub run: FailingRun,
    pub reason: String,
    /// The number of runs in which the check has failed.
    pub count: u32,
}

impl SeedSweep {
    pub const SEEDS: u32 = 1_000;

    pub const fn new(config: RunConfig) -> Self {
        Self {
            config,
            is_running: true,
            done: 0,
            runs: 0,
            failures: Vec::new(),
            problem: None,
            early: BTreeMap::new(),
            elapsed_ms: 0.0,
        }
    }

    pub fn seconds_left(&self) -> Option<u32> {
        let per_seed_ms = self.elapsed_ms / f64::from(self.done.max(1));
        (self.done >= ESTIMATE_SEEDS_MIN)
            .then(|| (per_seed_ms * f64::from(Self::SEEDS - self.done) / 1_000.0).ceil() as u32)
    }

    pub(super) fn handle(&mut self, position: u32, elapsed_ms: f64, update: JobUpdate) {
        (self.problem, self.elapsed_ms) = (ToolProblem::of(&update), elapsed_ms);
        if let JobUpdate::Response(response) = update
            && let Response::SeedTried(result) = *response
        {
            self.early.insert(position, result);
        }
        while let Some(result) = self.early.remove(&self.done) {
            (self.done, self.runs) = (self.done + 1, self.runs + result.runs);
            for (run, reason) in result.failures {
                match self.failures.iter_mut().find(|known| known.run.check == run.check) {
                    Some(known) => known.count += 1,
                    None => self.failures.push(FirstFailure { run, reason, count: 1 }),
                }
            }
        }
        self.is_running = self.done < Self::SEEDS && self.problem.is_none();
    }
}
