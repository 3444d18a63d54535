//! Shrinks a failing run by delta debugging: it leaves out halves, then quarters, and at last single parts, as long as
//! the program fails in the same way and the reference solution passes.

mod renumber;

use crate::planned_run::SeededRun;
use crate::prepared::PreparedTask;
use crate::trial::{Trial, is_confirmed, limits_beyond};
use engine::Limits;
use protocol::failure::{FailingRun, ProgramPair, RunPlan, RunSize, ShrinkProgress};
use renumber::MessageOrigins;
use std::collections::BTreeSet;
use trace::{Diagnostic, PartSelection, RunPart};

/// If every delay of a long run matters, proving that would take many minutes.
const RUNS_MAX: u32 = 2_000;

type PartFilter = fn(&RunPart) -> bool;

const DELAYS: PartFilter = |part| matches!(part, RunPart::Delay { .. });
const MESSAGE_FAULTS: PartFilter = |part| matches!(part, RunPart::MessageFault { .. });
const FAULTS: PartFilter = |part| matches!(part, RunPart::Fault { .. });
const REQUESTS: PartFilter = |part| matches!(part, RunPart::Request { .. } | RunPart::Operation { .. });
const NODES: PartFilter = |part| matches!(part, RunPart::Node { .. });

/// Each order leads to its own local minimum. Without a node, requests and faults go to other nodes, so the failure
/// survives that best while many of them are left.
const ORDERS: [[PartFilter; 5]; 2] =
    [[FAULTS, REQUESTS, MESSAGE_FAULTS, NODES, DELAYS], [NODES, FAULTS, REQUESTS, MESSAGE_FAULTS, DELAYS]];

/// Returns the smallest failing run, or `None` if the program doesn't fail. Calls `on_progress` after every run.
///
/// # Errors
/// Fails like [`crate::run`].
pub fn shrink(
    programs: &ProgramPair,
    failing: &FailingRun,
    on_progress: &mut dyn FnMut(ShrinkProgress),
) -> Result<Option<ShrinkProgress>, Vec<Diagnostic>> {
    // A search finds only shortest runs.
    let RunPlan::Seeded { scenario, seed, parts } = failing.plan.clone() else { return Ok(None) };
    let (own, reference) = (PreparedTask::of(&programs.own)?, PreparedTask::of(&programs.reference)?);
    let mut trial = Trial { scenario, seed, parts, limits: Limits::default() };
    let original = trial.run_while(&own, |run| run.failure(&failing.check).is_none());
    let Some(reason) = original.failure(&failing.check) else { return Ok(None) };
    trial.limits = limits_beyond(&original.engine.world.recorder().statistics);
    let (parts, origins) = (included_parts(&original), MessageOrigins::of(&original.engine.world));
    let size = RunSize::of(&parts);
    let progress =
        ShrinkProgress { smallest: failing.clone(), original_size: size, size, runs: 1, is_minimal: false };
    let mut shrinker =
        Shrinker { own, reference, trial, words: words_of(reason), parts, origins, progress, on_progress };
    // Without random delays and faults, the effect of removing anything else is predictable.
    for selects in [DELAYS, MESSAGE_FAULTS] {
        shrinker.try_without(&shrinker.selected(selects).iter().collect());
    }
    let start = (shrinker.parts.clone(), shrinker.origins.clone());
    for order in ORDERS {
        (shrinker.parts, shrinker.origins) = start.clone();
        shrinker.minimise(order);
        shrinker.progress.is_minimal |= shrinker.progress.runs < RUNS_MAX;
        if shrinker.progress.size.nodes == 1 {
            break;
        }
    }
    Ok(Some(shrinker.progress))
}

struct Shrinker<'a> {
    own: PreparedTask,
    reference: PreparedTask,
    trial: Trial,
    /// The words of the original failure message.
    words: BTreeSet<String>,
    /// The parts of the current failing run, in the order in which they happen.
    parts: Vec<RunPart>,
    origins: MessageOrigins,
    progress: ShrinkProgress,
    on_progress: &'a mut dyn FnMut(ShrinkProgress),
}

impl Shrinker<'_> {
    fn selected(&self, selects: PartFilter) -> Vec<RunPart> {
        self.parts.iter().filter(|part| selects(part)).cloned().collect()
    }

    fn minimise(&mut self, order: [PartFilter; 5]) {
        let mut size = usize::MAX;
        while self.parts.len() < size {
            size = self.parts.len();
            order.into_iter().for_each(|selects| self.remove_all(selects));
        }
    }

    fn remove_all(&mut self, selects: PartFilter) {
        let mut chunk = self.selected(selects).len();
        while chunk > 0 {
            // Later parts go first, because they can't have affected the earlier ones.
            let mut end = usize::MAX;
            while end > 0 && self.progress.runs < RUNS_MAX {
                let candidates = self.selected(selects);
                end = end.min(candidates.len());
                let start = end.saturating_sub(chunk);
                self.try_without(&candidates[start..end].iter().collect());
                end = start;
            }
            chunk = if chunk == 1 { 0 } else { chunk.div_ceil(2) };
        }
    }

    fn try_without(&mut self, removed: &BTreeSet<&RunPart>) {
        let rest: Vec<RunPart> = self.parts.iter().filter(|part| !removed.contains(part)).cloned().collect();
        let renumbered = self.origins.renumber(&rest, removed);
        if !removed.is_empty() && (renumbered == rest || !self.try_parts(renumbered)) {
            self.try_parts(rest);
        }
    }

    /// Continues with these parts if they still show the failure.
    fn try_parts(&mut self, parts: Vec<RunPart>) -> bool {
        let (check, trial) = (
            &self.progress.smallest.check,
            Trial { parts: PartSelection::Only(parts), ..self.trial.clone() },
        );
        let own = trial.run_while(&self.own, |run| run.failure(check).is_none());
        let needed = own.engine.director.evaluations(check);
        let is_open =
            |run: &SeededRun| run.failure(check).is_none() && run.engine.director.evaluations(check) < needed;
        let included = included_parts(&own);
        let is_better = own.failure(check).is_some_and(|reason| is_similar(&self.words, &words_of(reason)))
            && included.len() < self.parts.len()
            && is_confirmed(check, &own, &trial.run_while(&self.reference, is_open));
        if is_better && included.len() < self.progress.size.total() {
            let parts = PartSelection::Only(included.clone());
            self.progress.smallest.plan =
                RunPlan::Seeded { scenario: trial.scenario, seed: trial.seed, parts };
            (self.progress.size, self.progress.is_minimal) = (RunSize::of(&included), false);
        }
        if is_better {
            (self.parts, self.origins) = (included, MessageOrigins::of(&own.engine.world));
        }
        self.progress.runs += 1;
        (self.on_progress)(self.progress.clone());
        is_better
    }
}

fn included_parts(run: &SeededRun) -> Vec<RunPart> {
    run.engine.world.part_log().map(|log| log.included.clone()).unwrap_or_default()
}

fn words_of(reason: &str) -> BTreeSet<String> {
    reason
        .split(|character: char| !character.is_alphabetic())
        .filter(|word| word.len() > 1)
        .map(str::to_owned)
        .collect()
}

/// One check can fail for different reasons. Two messages count as the same one if they share half of their words.
fn is_similar(first: &BTreeSet<String>, second: &BTreeSet<String>) -> bool {
    2 * first.intersection(second).count() >= first.union(second).count()
}
