//! Compares a shrunk run with its neighbours: the runs that lack one of its parts, and don't fail.
//!
//! The neighbours are run again here, so that a link to the shrunk run gives the same story.

use super::cause::{StoryCause, rarest_step};
use super::recorder::StepDetail;
use super::steps::{CodeEdge, RunEnd, SteppedRun};
use crate::planned_run::START_WORK;
use crate::prepared::PreparedTask;
use crate::trial::limits_beyond;
use protocol::failure::{FailingRun, RunPlan};
use std::cell::OnceCell;
use std::collections::BTreeSet;
use trace::{PartSelection, RunPart};

/// This is enough for about ten short runs.
const WORK_MAX: u64 = 40_000;

struct NeighbourRun {
    lacks_request: bool,
    edges: BTreeSet<CodeEdge>,
}

pub struct Contrast<'a> {
    run: &'a SteppedRun,
    failing: &'a FailingRun,
    /// The program with reports of its lines.
    task: Option<&'a PreparedTask>,
    neighbours: OnceCell<Vec<NeighbourRun>>,
}

const fn is_request(part: &RunPart) -> bool {
    matches!(part, RunPart::Request { .. } | RunPart::Operation { .. })
}

impl<'a> Contrast<'a> {
    pub const fn new(run: &'a SteppedRun, failing: &'a FailingRun, task: Option<&'a PreparedTask>) -> Self {
        Self { run, failing, task, neighbours: OnceCell::new() }
    }

    fn run_neighbours(&self) -> Vec<NeighbourRun> {
        let (FailingRun { plan, check }, statistics) = (self.failing, &self.run.report.statistics);
        let (RunPlan::Seeded { scenario, seed, parts: PartSelection::Only(parts) }, Some(task)) =
            (plan, self.task)
        else {
            return Vec::new();
        };
        let mut removable: Vec<_> =
            parts.iter().rev().filter(|part| !matches!(part, RunPart::Node { .. })).collect();
        removable.sort_by_key(|part| (matches!(part, RunPart::Delay { .. }), is_request(part)));
        removable.truncate(WORK_MAX.div_ceil(START_WORK + statistics.events) as usize);
        let neighbour = |removed: &RunPart| {
            let parts = PartSelection::Only(parts.iter().filter(|part| *part != removed).cloned().collect());
            let plan = RunPlan::Seeded { scenario: scenario.clone(), seed: *seed, parts };
            let run = SteppedRun::record_with(
                task,
                &plan,
                limits_beyond(statistics),
                RunEnd::AtFailureOf(check),
                StepDetail::Lines,
            );
            let run = run.expect("only a plan with moves can be invalid");
            let edges = run.steps.iter().flat_map(|step| step.edges()).collect();
            run.failure(check).is_none().then(|| NeighbourRun { lacks_request: is_request(removed), edges })
        };
        removable.into_iter().filter_map(neighbour).collect()
    }

    /// Returns the steps that are the first to take an edge that no neighbour takes, each with the lines of these edges.
    fn unique_steps(&self, counts: fn(&&NeighbourRun) -> bool) -> Vec<(usize, Vec<u32>)> {
        let neighbours = self.neighbours.get_or_init(|| self.run_neighbours()).iter().filter(counts);
        let mut seen: BTreeSet<CodeEdge> =
            neighbours.flat_map(|neighbour| &neighbour.edges).copied().collect();
        if seen.is_empty() {
            return Vec::new();
        }
        let lines = self.run.steps.iter().map(|step| {
            step.edges().filter(|edge| seen.insert(*edge)).map(|(line, _)| line).collect::<Vec<_>>()
        });
        lines.enumerate().filter(|(_, lines)| !lines.is_empty()).collect()
    }

    pub fn reactions_to_faults(&self) -> impl DoubleEndedIterator<Item = usize> {
        self.unique_steps(|neighbour| !neighbour.lacks_request).into_iter().map(|(step, _)| step)
    }

    /// Steps after `last` can't have caused the failure.
    pub fn cause(&self, last: usize) -> Option<StoryCause> {
        let among = |steps: Vec<(usize, Vec<u32>)>, parts: &str| {
            let rarest =
                rarest_step(self.run, steps.iter().map(|(step, _)| *step).filter(|step| *step <= last))?;
            let text = format!(
                "Similar runs with one {parts} less don't fail, and they never take this way through the code. The cause may be here."
            );
            let (step, unique_lines) = steps.into_iter().find(|(step, _)| *step == rarest)?;
            Some(StoryCause { unique_lines, ..StoryCause::at(step, text) })
        };
        among(self.unique_steps(|_| true), "fault or request")
            .or_else(|| among(self.unique_steps(|neighbour| !neighbour.lacks_request), "fault"))
    }
}
