//! Picks the steps of a story for a program of any design. There is no reference to compare with, and most steps are
//! heartbeats. So the story follows the value, the operations of the witness, the faults, and the steps that are rare.

use super::selection::{causes, is_fault, is_request, last_step_before_crash};
use super::steps::SteppedRun;
use std::cmp::Reverse;
use std::collections::BTreeSet;
use trace::EventKind;

const STEPS_MAX: usize = 14;

/// `shown` has the steps of the witness, and `life` those of the followed value.
pub fn select(run: &SteppedRun, shown: &[usize], life: Vec<usize>, suspect: Option<usize>) -> Vec<usize> {
    let (start, end) = (shown.first().copied(), shown.last().map_or(run.steps.len(), |last| last + 1));
    let latest = |selects: &dyn Fn(usize) -> bool| (0..end).rev().filter(|index| selects(*index)).collect();
    let is_on_message = |index: usize| {
        matches!(run.event(run.steps[index].event).kind, EventKind::Drop { .. } | EventKind::Deliver { .. })
    };
    let faults: Vec<usize> = latest(&|index| is_fault(run, index) && !is_on_message(index));
    let lost = if life.is_empty() { lost_consequences(run, shown, end) } else { Vec::new() };
    let is_odd_message =
        |index: usize| is_fault(run, index) && is_on_message(index) && !run.steps[index].changes.is_empty();
    let groups: [(Vec<usize>, usize); 11] = [
        (Vec::from_iter(suspect), 1),
        (shown.iter().rev().copied().collect(), 4),
        (faults.clone(), 4),
        (life, 5),
        (latest(&is_odd_message), 1),
        (causes(run, suspect.filter(|step| !is_request(run, *step))).into_iter().take(1).collect(), 1),
        (shown.to_vec(), 2),
        (lost, 1),
        (faults.iter().filter_map(|fault| last_step_before_crash(run, *fault)).collect(), 1),
        (rare_changes(run, start.unwrap_or(0)..end), 3),
        (latest(&|index| is_request(run, index) && !run.steps[index].changes.is_empty()), 2),
    ];
    let mut chosen = BTreeSet::new();
    for (indices, count) in groups {
        let new: Vec<usize> =
            indices.into_iter().filter(|index| !chosen.contains(index)).take(count).collect();
        chosen.extend(new.into_iter().take(STEPS_MAX - chosen.len()));
    }
    chosen.into_iter().collect()
}

/// Returns the dropped messages that a step of the witness has caused. Many programs send from a timer instead, so the
/// other dropped messages of the first step's node follow.
fn lost_consequences(run: &SteppedRun, shown: &[usize], end: usize) -> Vec<usize> {
    let Some(&first) = shown.first() else { return Vec::new() };
    let causes = |index: usize| {
        std::iter::successors(run.event(run.steps[index].event).cause, |event| run.event(event.index()).cause)
    };
    let is_caused = |index: &usize| {
        let later = causes(*index).take_while(|event| event.index() >= run.steps[first].event);
        later.filter_map(|event| run.step_at(event)).any(|step| shown.contains(&step))
    };
    let is_from_first = |index: &usize| {
        let sent = causes(*index).next().map(|send| &run.event(send.index()).kind);
        matches!(sent, Some(EventKind::Send { from, .. }) if Some(*from) == run.steps[first].process)
    };
    let drops = (first..end)
        .filter(|index| matches!(run.event(run.steps[*index].event).kind, EventKind::Drop { .. }));
    drops.clone().filter(is_caused).chain(drops.filter(is_from_first)).collect()
}

/// Returns the steps that change variables, first those whose variables change least often, such as a node's role.
fn rare_changes(run: &SteppedRun, steps: std::ops::Range<usize>) -> Vec<usize> {
    let counts = run.change_counts();
    let rarest = |index: usize| {
        let changes = run.steps[index].changes.iter();
        changes.map(|change| (counts[change.variable.as_str()], Reverse(index), &change.variable)).min()
    };
    let ranked: BTreeSet<_> = steps.filter_map(rarest).collect();
    let mut told = BTreeSet::new();
    let best_per_variable = ranked.into_iter().filter(|(.., variable)| told.insert(*variable));
    best_per_variable.map(|(_, Reverse(index), _)| index).collect()
}
