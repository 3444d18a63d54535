//! Repeats a failing run with an edited program, and aligns the steps of both runs.

use super::changes::differing_variables;
use super::difference::{ComparedEffect, SharedVariables};
use super::sentences::StepTeller;
use super::steps::{RunEnd, RunStep, SteppedRun};
use crate::orders::with_completion;
use crate::planned_run::SeededRun;
use crate::programs::prepared::PreparedTask;
use crate::trial::{Trial, failures, is_confirmed, limits_beyond};
use engine::Limits;
use trace::{CheckReport, Diagnostic, Outcome, PartSelection, ScenarioReport};
use worker_api::failure::{
    AlignedSteps, FailingRun, ProgramPair, ReplayVerdict, RunComparison, RunPlan, TaskProgram,
};

/// This many equal steps are shown before the first difference.
const CONTEXT_ROWS: usize = 3;
/// This many steps of each run are aligned from there on.
const ALIGNED_STEPS_MAX: usize = 30;

pub struct ComparedEdit {
    pub report: ScenarioReport,
    pub comparison: RunComparison,
}

/// Returns the report of the edited program, and the comparison. The report has only the checks that mean something
/// in this run.
///
/// # Errors
/// Fails like [`crate::run`].
pub fn compare(
    programs: &ProgramPair,
    edited: &TaskProgram,
    failing: &FailingRun,
) -> Result<ComparedEdit, Vec<Diagnostic>> {
    let task = PreparedTask::for_check(edited, &failing.check)?;
    let own = PreparedTask::for_check(&programs.own, &failing.check)?;
    let end = RunEnd::AtFailureOf(&failing.check);
    let before = SteppedRun::record(&own, &failing.plan, Limits::default(), end)?;
    let (plan, after) = match failing.plan.clone() {
        RunPlan::Moves { search, moves } => {
            let plan = RunPlan::Moves { moves: with_completion(&task, &search, &moves)?, search };
            (plan.clone(), SteppedRun::record(&task, &plan, Limits::default(), end)?)
        }
        RunPlan::Seeded { scenario, seed, parts } => {
            let trial = Trial {
                limits: limits_beyond(&before.report.statistics),
                ..Trial::new(&scenario, seed, parts)
            };
            let repeated = ComparedRun::new(trial, programs, &task, &failing.check)?;
            let plan = repeated.plan();
            let mut after = SteppedRun::record(&task, &plan, repeated.trial.limits, end)?;
            after.report.checks = repeated.meaningful_checks(&failing.check);
            // The scenario may stop or wait for ever, because parts of it are left out.
            after.report.diagnostics.retain(|diagnostic| diagnostic.process.is_some());
            (plan, after)
        }
    };
    let StepAlignment { rows, skipped } = align(&before, &after, &edited.source);
    let verdict = verdict(&after.report.checks, &failing.check);
    Ok(ComparedEdit { report: after.report, comparison: RunComparison { plan, verdict, rows, skipped } })
}

/// The runs of the old program, the edited program and the reference with the same faults.
struct ComparedRun {
    /// The trial of the edited program.
    trial: Trial,
    old: SeededRun,
    new: SeededRun,
    reference: SeededRun,
}

impl ComparedRun {
    /// In a project, an edit may change the design, so the new run gets everything that the old one didn't leave out.
    fn new(
        mut trial: Trial,
        programs: &ProgramPair,
        edited: &PreparedTask,
        check: &str,
    ) -> Result<Self, Vec<Diagnostic>> {
        let own = PreparedTask::for_check(&programs.own, check)?;
        let reference = PreparedTask::of(&programs.reference)?;
        let old = trial.run_while(&own, |run| run.failure(check).is_none());
        let mut for_reference = trial.clone();
        if edited.is_project {
            for_reference = trial.for_other_design(old.omitted_parts(), trial.limits_for(&reference));
            trial.limits = trial.limits_for(edited);
            trial.omitted = matches!(trial.parts, PartSelection::Only(_)).then(|| old.omitted_parts());
        }
        let new = trial.run_while(edited, |run| run.failure(check).is_none());
        Ok(Self { trial, old, new, reference: for_reference.run_while(&reference, |_| true) })
    }

    fn plan(&self) -> RunPlan {
        let Trial { scenario, seed, parts, omitted, .. } = self.trial.clone();
        let parts = if omitted.is_some() { PartSelection::Only(self.new.included_parts()) } else { parts };
        RunPlan::Seeded { scenario, seed, parts }
    }

    /// Returns the original check, and every other one that the edit has broken.
    fn meaningful_checks(&self, check: &str) -> Vec<CheckReport> {
        let Self { old, new, reference, .. } = self;
        if let Some(broken) = &new.engine.world.recorder().broken_invariant {
            return vec![broken.as_check()];
        }
        let director = &new.engine.director;
        let is_past_failure = director.evaluations(check) > old.engine.director.evaluations(check);
        let outcome = match director.outcomes().get(check) {
            Some(Outcome::Fail { .. }) if is_past_failure && !is_confirmed(check, new, reference) => {
                Outcome::Pass
            }
            Some(Outcome::Pass) if !is_confirmed(check, old, new) => unreached(),
            Some(outcome) => outcome.clone(),
            None if trace::BrokenInvariant::is_check_name(check) && director.is_done() => Outcome::Pass,
            None => unreached(),
        };
        let others = failures(new).filter(|(name, _)| *name != check && is_confirmed(name, new, reference));
        let others = others.map(|(name, _)| CheckReport::new(name, director.outcomes()[name].clone()));
        std::iter::once(CheckReport::new(check, outcome)).chain(others).collect()
    }
}

fn unreached() -> Outcome {
    Outcome::Unknown {
        reason: "The run ended before the check that had failed. Press Run to see why.".to_owned(),
    }
}

fn verdict(checks: &[CheckReport], original: &str) -> ReplayVerdict {
    let failed = checks.iter().find_map(|check| match &check.outcome {
        Outcome::Fail { reason, .. } if check.name == original => {
            Some(ReplayVerdict::StillFails { reason: reason.clone() })
        }
        Outcome::Fail { reason, .. } => {
            Some(ReplayVerdict::FailsElsewhere { check: Some(check.name.clone()), reason: reason.clone() })
        }
        Outcome::Unknown { .. } | Outcome::Pass => None,
    });
    match (failed, checks.first().map(|check| &check.outcome)) {
        (Some(verdict), _) => verdict,
        (None, Some(Outcome::Unknown { reason })) => {
            ReplayVerdict::FailsElsewhere { check: None, reason: reason.clone() }
        }
        (None, _) => ReplayVerdict::PassesNow,
    }
}

struct KeyedStep<'a> {
    step: &'a RunStep,
    /// The sentence that says what causes the step.
    opening: String,
    effects: Vec<ComparedEffect>,
}

impl KeyedStep<'_> {
    fn is_like(&self, other: &Self) -> bool {
        self.opening == other.opening && self.effects == other.effects
    }
}

fn keyed_steps<'a>(run: &'a SteppedRun, shared: &SharedVariables<'_>) -> Vec<KeyedStep<'a>> {
    let teller = StepTeller::new(run, &shared.names);
    let mut keyed = Vec::new();
    for index in run.steps_where(0..run.steps.len(), SteppedRun::is_eventful) {
        let step = &run.steps[index];
        keyed.push(KeyedStep { step, opening: teller.opening(step), effects: shared.effects(run, step) });
    }
    keyed
}

struct StepAlignment {
    rows: Vec<AlignedSteps>,
    /// The number of equal steps before the rows.
    skipped: usize,
}

fn align(before: &SteppedRun, after: &SteppedRun, source: &str) -> StepAlignment {
    let shared = SharedVariables::of(before, after);
    let old = keyed_steps(before, &shared);
    let new = keyed_steps(after, &shared);
    let equal = old.iter().zip(&new).take_while(|(a, b)| a.is_like(b) && a.step.at == b.step.at).count();
    let skipped = equal.saturating_sub(CONTEXT_ROWS);
    let old = &old[skipped..old.len().min(equal + ALIGNED_STEPS_MAX)];
    let new = &new[skipped..new.len().min(equal + ALIGNED_STEPS_MAX)];
    let mut variables = before.variables_in(source);
    if let Some((old, new)) = old.iter().zip(new).find(|(a, b)| !a.is_like(b)) {
        variables.extend(differing_variables(&old.step.changes, &new.step.changes));
    }
    let mut rows = Vec::new();
    for PairedSteps { old, new } in pair_up(old, new) {
        let is_alike = old.zip(new).is_some_and(|(old, new)| old.is_like(new));
        rows.push(AlignedSteps {
            differs: skipped + rows.len() == equal || !is_alike,
            before: old.map(|old| StepTeller::new(before, &variables).step(old.step)),
            after: new.map(|new| StepTeller::new(after, &variables).step(new.step)),
        });
    }
    StepAlignment { rows, skipped }
}

/// One of the two is missing if only one run has such a step.
struct PairedSteps<'a, 'b> {
    old: Option<&'b KeyedStep<'a>>,
    new: Option<&'b KeyedStep<'a>>,
}

/// Pairs the steps that have the same cause, along a longest common subsequence.
fn pair_up<'a, 'b>(old: &'b [KeyedStep<'a>], new: &'b [KeyedStep<'a>]) -> Vec<PairedSteps<'a, 'b>> {
    assert!(old.len().max(new.len()) <= CONTEXT_ROWS + ALIGNED_STEPS_MAX, "the table is quadratic");
    // `common[i][j]` is the length of that subsequence for `old[i..]` and `new[j..]`.
    let mut common = vec![vec![0_usize; new.len() + 1]; old.len() + 1];
    for i in (0..old.len()).rev() {
        for j in (0..new.len()).rev() {
            let is_pair = old[i].opening == new[j].opening;
            common[i][j] =
                if is_pair { common[i + 1][j + 1] + 1 } else { common[i + 1][j].max(common[i][j + 1]) };
        }
    }
    let mut pairs = Vec::new();
    let mut i = 0;
    let mut j = 0;
    while i < old.len() || j < new.len() {
        let pair = match (old.get(i), new.get(j)) {
            (Some(a), Some(b)) if a.opening == b.opening => PairedSteps { old: Some(a), new: Some(b) },
            (Some(a), Some(_)) if common[i + 1][j] >= common[i][j + 1] => {
                PairedSteps { old: Some(a), new: None }
            }
            (old, None) => PairedSteps { old, new: None },
            (_, new) => PairedSteps { old: None, new },
        };
        i += usize::from(pair.old.is_some());
        j += usize::from(pair.new.is_some());
        pairs.push(pair);
    }
    pairs
}
