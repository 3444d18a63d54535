//! Repeats a failing run with an edited program, and aligns the steps of both runs.

use super::changes::differing_variables;
use super::difference::SharedVariables;
use super::selection::is_eventful;
use super::sentences::StepTeller;
use super::steps::{RunEnd, RunStep, SteppedRun};
use super::variables_in;
use crate::orders::with_completion;
use crate::planned_run::SeededRun;
use crate::prepared::PreparedTask;
use crate::trial::{Trial, failures, is_confirmed, limits_beyond};
use engine::Limits;
use protocol::failure::{
    AlignedSteps, FailingRun, ProgramPair, ReplayVerdict, RunComparison, RunPlan, TaskProgram,
};
use std::collections::BTreeSet;
use trace::{CheckReport, Diagnostic, Outcome, PartSelection, ScenarioReport};

/// This many equal steps are shown before the first difference.
const CONTEXT_ROWS: usize = 3;
/// This many steps of each run are aligned from there on.
const ALIGNED_STEPS_MAX: usize = 30;

/// Returns the report of the edited program, and the comparison. The report has only the checks that mean something
/// in this run.
///
/// # Errors
/// Fails like [`crate::run`].
pub fn compare(
    programs: &ProgramPair,
    edited: &TaskProgram,
    failing: &FailingRun,
) -> Result<(ScenarioReport, RunComparison), Vec<Diagnostic>> {
    let (task, end) = (PreparedTask::of(edited)?, RunEnd::AtFailureOf(&failing.check));
    let before =
        SteppedRun::record(&PreparedTask::of(&programs.own)?, &failing.plan, Limits::default(), end)?;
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
    let (rows, skipped) = align(&before, &after, &edited.source);
    let verdict = verdict(&after.report.checks, &failing.check);
    Ok((after.report, RunComparison { plan, verdict, rows, skipped }))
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
        let (own, reference) = (PreparedTask::of(&programs.own)?, PreparedTask::of(&programs.reference)?);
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
        let director = &new.engine.director;
        let is_past_failure = director.evaluations(check) > old.engine.director.evaluations(check);
        let outcome = match director.outcomes().get(check) {
            Some(Outcome::Fail { .. }) if is_past_failure && !is_confirmed(check, new, reference) => {
                Outcome::Pass
            }
            Some(Outcome::Pass) if !is_confirmed(check, old, new) => unreached(),
            Some(outcome) => outcome.clone(),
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

/// A step, what causes it, and what it does.
type KeyedStep<'a> = (&'a RunStep, String, Vec<String>);

fn keyed_steps<'a>(run: &'a SteppedRun, shared: &SharedVariables<'_>) -> Vec<KeyedStep<'a>> {
    let teller = StepTeller {
        trace: &run.report.trace,
        variables: &shared.names,
        is_detailed: false,
        shows_ids: false,
        outlines: false,
    };
    let steps = run.steps.iter().enumerate().filter(|(index, _)| is_eventful(run, *index));
    steps.map(|(_, step)| (step, teller.opening(step), shared.effects(run, step))).collect()
}

/// Returns the rows, and the number of equal steps before them.
fn align(before: &SteppedRun, after: &SteppedRun, source: &str) -> (Vec<AlignedSteps>, usize) {
    let shared = SharedVariables::of(before, after);
    let (old, new) = (keyed_steps(before, &shared), keyed_steps(after, &shared));
    let is_same = |a: &KeyedStep<'_>, b: &KeyedStep<'_>| (&a.1, &a.2) == (&b.1, &b.2);
    let equal = old.iter().zip(&new).take_while(|(a, b)| is_same(a, b) && a.0.at == b.0.at).count();
    let skipped = equal.saturating_sub(CONTEXT_ROWS);
    let window = |steps: &[KeyedStep<'_>]| skipped..steps.len().min(equal + ALIGNED_STEPS_MAX);
    let (old, new) = (&old[window(&old)], &new[window(&new)]);
    let first_difference = old.iter().zip(new).find(|(a, b)| !is_same(a, b));
    let differing =
        first_difference.into_iter().flat_map(|(a, b)| differing_variables(&a.0.changes, &b.0.changes));
    let variables: BTreeSet<&str> = variables_in(before, source).chain(differing).collect();
    let tell = |run: &SteppedRun, (step, ..): &KeyedStep<'_>| {
        StepTeller {
            trace: &run.report.trace,
            variables: &variables,
            is_detailed: false,
            shows_ids: false,
            outlines: false,
        }
        .step(step)
    };
    let rows = pair_up(old, new).into_iter().enumerate().map(|(row, (a, b))| AlignedSteps {
        differs: skipped + row == equal || !a.zip(b).is_some_and(|(a, b)| is_same(a, b)),
        before: a.map(|step| tell(before, step)),
        after: b.map(|step| tell(after, step)),
    });
    (rows.collect(), skipped)
}

/// Pairs the steps that have the same cause, along a longest common subsequence.
fn pair_up<'a, 'b>(
    old: &'b [KeyedStep<'a>],
    new: &'b [KeyedStep<'a>],
) -> Vec<(Option<&'b KeyedStep<'a>>, Option<&'b KeyedStep<'a>>)> {
    let mut common = vec![vec![0_u8; new.len() + 1]; old.len() + 1];
    for (i, j) in (0..old.len()).rev().flat_map(|i| (0..new.len()).rev().map(move |j| (i, j))) {
        common[i][j] = if old[i].1 == new[j].1 {
            common[i + 1][j + 1] + 1
        } else {
            common[i + 1][j].max(common[i][j + 1])
        };
    }
    let (mut pairs, mut i, mut j) = (Vec::new(), 0, 0);
    while i < old.len() || j < new.len() {
        let pair = match (old.get(i), new.get(j)) {
            (Some(a), Some(b)) if a.1 == b.1 => (Some(a), Some(b)),
            (Some(a), Some(_)) if common[i + 1][j] >= common[i][j + 1] => (Some(a), None),
            (a, None) => (a, None),
            (_, b) => (None, b),
        };
        (i, j) = (i + usize::from(pair.0.is_some()), j + usize::from(pair.1.is_some()));
        pairs.push(pair);
    }
    pairs
}
