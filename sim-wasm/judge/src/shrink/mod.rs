//! Shrinks a failing run by delta debugging: it leaves out halves, then quarters, and at last single parts, as long as
//! the program fails in the same way and the reference solution passes.

mod renumber;
mod shape;

use crate::programs::prepared::PreparedTask;
use crate::trial::{ReferenceTrials, Trial, limits_beyond};
use renumber::MessageOrigins;
use shape::FailureShape;
use std::collections::BTreeSet;
use trace::{BrokenInvariant, Diagnostic, PartSelection, RunPart};
use worker_api::failure::{FailingRun, ProgramPair, RunPlan, RunSize, ShrinkProgress};

/// If every delay of a long run matters, proving that would take many minutes.
const RUNS_MAX: u32 = 2_000;
/// The runs of a project are far larger, so their work is limited too. This takes about half a minute natively.
const PROJECT_WORK_MAX: u64 = 750_000;

/// In a project, nearly any change moves elections and timeouts, so one part is about as hard to leave out as many.
/// These limits on the number of pieces spend the work on large pieces of every kind first.
const PROJECT_PIECES: [usize; 2] = [4, 16];

/// A task's scenario with so few faults is a scene, and its messages retell them. So all of them stay.
const SCENE_FAULTS_MAX: usize = 3;

/// A scene with one seed also retells its requests, as in "n3 has confirmed a write of 4". So this many of them stay.
const SCENE_REQUESTS_MAX: usize = 12;

/// In clusters of these sizes, a script gives each node a part in a majority or a minority.
const COUNTED_NODES: std::ops::RangeInclusive<usize> = 4..=5;

const CALM_SEEDS: u64 = 24;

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
    let own = PreparedTask::for_check(&programs.own, &failing.check)?;
    let reference = PreparedTask::of(&programs.reference)?;
    let mut trial = Trial::new(&scenario, seed, parts);
    let original = trial.run_while(&own, |run| run.failure(&failing.check).is_none());
    let Some(shape) = FailureShape::of(&original, &failing.check) else { return Ok(None) };
    trial.limits = limits_beyond(original.statistics());
    let parts = original.included_parts();
    let size = original.size();
    let progress = ShrinkProgress {
        smallest: failing.clone(),
        original_size: size,
        size,
        runs: 1,
        is_minimal: false,
        may_name_omitted_parts: false,
    };
    // An invariant must hold with any parts left out.
    let needs_reference =
        !programs.reference.source.is_empty() && !BrokenInvariant::is_check_name(&failing.check);
    let reference = needs_reference.then(|| ReferenceTrials::new(reference, &trial));
    let mut shrinker = Shrinker {
        fixed: fixed_parts(&own, &failing.check, &scenario, size, &parts)?,
        own,
        reference,
        trial,
        shape,
        fewest_parts: parts.len(),
        parts,
        origins: MessageOrigins::of(&original.engine.world),
        tried: BTreeSet::new(),
        work: 0,
        progress,
        on_progress,
    };
    // A browser has room for only so many running modules.
    drop(original);
    shrinker.run();
    Ok(Some(shrinker.progress))
}

/// Returns the kinds of parts that are never left out. A project's brief names its nodes, so a program may rely on
/// each of them. A scenario with one seed is a script, whose messages must stay true, as in "2 of 5 nodes".
fn fixed_parts(
    task: &PreparedTask,
    check: &str,
    scenario: &str,
    size: RunSize,
    parts: &[RunPart],
) -> Result<Vec<PartFilter>, Vec<Diagnostic>> {
    if task.is_project {
        return Ok(vec![NODES]);
    }
    if BrokenInvariant::is_check_name(check) {
        return Ok(Vec::new());
    }
    let is_script =
        task.declarations()?.iter().any(|declared| declared.name == scenario && declared.seeds == 1);
    let is_scene = parts.iter().filter(|part| FAULTS(part)).count() <= SCENE_FAULTS_MAX;
    let retells_requests = is_script && size.faults > 0 && size.requests <= SCENE_REQUESTS_MAX;
    let kinds = [
        (is_scene, FAULTS),
        (is_script && COUNTED_NODES.contains(&size.nodes), NODES),
        (retells_requests, REQUESTS),
    ];
    Ok(kinds.into_iter().filter_map(|(is_fixed, kind)| is_fixed.then_some(kind)).collect())
}

struct Shrinker<'a> {
    own: PreparedTask,
    /// These kinds of parts are never left out.
    fixed: Vec<PartFilter>,
    /// Scenarios need no reference solution if their checks hold with any parts left out.
    reference: Option<ReferenceTrials>,
    trial: Trial,
    /// The shape of the original failure.
    shape: FailureShape,
    /// The parts of the current failing run, in the order in which they happen.
    parts: Vec<RunPart>,
    /// The number of parts of the smallest run.
    fewest_parts: usize,
    origins: MessageOrigins,
    /// The attempts since the parts last changed. A later pass would repeat some of them.
    tried: BTreeSet<Vec<RunPart>>,
    /// The work of all runs of the program so far.
    work: u64,
    progress: ShrinkProgress,
    on_progress: &'a mut dyn FnMut(ShrinkProgress),
}

impl Shrinker<'_> {
    fn run(&mut self) {
        let is_project = self.own.is_project;
        // Without random delays and faults, the effect of removing anything else is predictable.
        for selects in [DELAYS, MESSAGE_FAULTS] {
            self.try_without(&self.selected(selects).iter().collect());
        }
        if is_project {
            self.try_calm_seeds();
            PROJECT_PIECES.into_iter().for_each(|pieces_max| self.minimise(ORDERS[0], pieces_max));
        }
        let start = (self.parts.clone(), self.origins.clone(), self.tried.clone());
        for order in ORDERS {
            (self.parts, self.origins, self.tried) = start.clone();
            self.minimise(order, usize::MAX);
            self.progress.is_minimal |= self.has_budget();
            if self.progress.size.nodes == 1 || is_project {
                break;
            }
        }
    }

    /// A failure often needs its random delays only because they decide who wins an election. Another seed may get
    /// there without them, and such a run shrinks much further.
    fn try_calm_seeds(&mut self) {
        let first = self.trial.seed;
        for seed in (1..=CALM_SEEDS).map(|offset| first.wrapping_add(offset)) {
            if self.has_budget() && self.parts.iter().any(|part| DELAYS(part) || MESSAGE_FAULTS(part)) {
                self.try_trial(Trial { seed, ..self.trial.for_other_design(Vec::new(), self.trial.limits) });
            }
        }
    }

    fn selected(&self, selects: PartFilter) -> Vec<RunPart> {
        let removable = self.parts.iter().filter(|part| !self.fixed.iter().any(|is_fixed| is_fixed(part)));
        removable.filter(|part| selects(part)).cloned().collect()
    }

    fn has_budget(&self) -> bool {
        let work = self.work + self.reference.as_ref().map_or(0, |runs| runs.work);
        self.progress.runs < RUNS_MAX && (!self.own.is_project || work < PROJECT_WORK_MAX)
    }

    fn minimise(&mut self, order: [PartFilter; 5], pieces_max: usize) {
        let mut size = usize::MAX;
        while self.parts.len() < size {
            size = self.parts.len();
            order.into_iter().for_each(|selects| self.remove_all(selects, pieces_max));
        }
    }

    fn remove_all(&mut self, selects: PartFilter, pieces_max: usize) {
        let mut chunk = self.selected(selects).len();
        while chunk > 0 && self.selected(selects).len().div_ceil(chunk) <= pieces_max {
            // Later parts go first, because they can't have affected the earlier ones.
            let mut end = usize::MAX;
            while end > 0 && self.has_budget() {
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
        self.tried.insert(parts.clone())
            && self.try_trial(Trial { parts: PartSelection::Only(parts), ..self.trial.clone() })
    }

    fn try_trial(&mut self, trial: Trial) -> bool {
        let check = &self.progress.smallest.check;
        let own = trial.run_while(&self.own, |run| run.failure(check).is_none());
        let included = own.included_parts();
        self.work += own.work();
        let is_better = FailureShape::of(&own, check).is_some_and(|shape| self.shape.may_shrink_to(&shape))
            && included.len() < self.parts.len()
            && self.reference.as_mut().is_none_or(|reference| reference.confirms(&trial, check, &own));
        if is_better {
            self.parts = included;
            self.origins = MessageOrigins::of(&own.engine.world);
            self.trial.seed = trial.seed;
            self.tried.clear();
            self.keep_if_smallest(own.size());
        }
        self.progress.runs += 1;
        (self.on_progress)(self.progress.clone());
        is_better
    }

    /// A second order starts again from a larger run, so the current run isn't always the smallest one.
    fn keep_if_smallest(&mut self, size: RunSize) {
        if self.parts.len() >= self.fewest_parts {
            return;
        }
        self.fewest_parts = self.parts.len();
        let original = self.progress.original_size;
        let lacks_parts = size.faults < original.faults || size.requests < original.requests;
        let parts = PartSelection::Only(self.parts.clone());
        self.progress.smallest.plan =
            RunPlan::Seeded { scenario: self.trial.scenario.clone(), seed: self.trial.seed, parts };
        self.progress.size = size;
        self.progress.is_minimal = false;
        self.progress.may_name_omitted_parts = lacks_parts && !self.own.is_project;
    }
}
