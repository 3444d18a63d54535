//! Picks the few steps that a story tells, in order of importance.

use super::steps::SteppedRun;
use protocol::failure::RunPlan;
use std::collections::BTreeSet;
use trace::{DropReason, EventId, EventKind, ProcessKind};

const STEPS_MAX: usize = 10;
/// A run with at most this many steps is told in full.
const SHORT_RUN_STEPS_MAX: usize = 8;
const SEARCH_STEPS_MAX: usize = 25;

/// Returns the indices of the chosen steps in ascending order. `suspect` is the marked one.
pub fn select(run: &SteppedRun, plan: &RunPlan, witness: &[EventId], suspect: Option<usize>) -> Vec<usize> {
    let all: Vec<usize> =
        (0..run.steps.len()).filter(|index| is_eventful(run, *index) || Some(*index) == suspect).collect();
    // A search finds a shortest run, so every one of its steps is needed.
    let is_short = all.len()
        <= if matches!(plan, RunPlan::Moves { .. }) { SEARCH_STEPS_MAX } else { SHORT_RUN_STEPS_MAX };
    if is_short { all } else { most_important(run, witness, suspect) }
}

fn most_important(run: &SteppedRun, witness: &[EventId], suspect: Option<usize>) -> Vec<usize> {
    let shown = witness_steps(run, witness);
    let end = shown.last().map_or(run.steps.len(), |last| suspect.unwrap_or_default().max(*last) + 1);
    let latest = |end: usize, selects: &dyn Fn(usize) -> bool| -> Vec<usize> {
        (0..end).rev().filter(|index| selects(*index)).take(STEPS_MAX).collect()
    };
    let anchor = suspect.or(shown.last().copied()).unwrap_or(end.saturating_sub(1));
    let shares_node = |index: usize| {
        run.steps[index].process == run.steps[anchor].process && !run.steps[index].changes.is_empty()
    };
    let faults = latest(end, &|index| is_fault(run, index));
    let groups: [(Vec<usize>, usize); 9] = [
        (Vec::from_iter(suspect), 1),
        (shown.iter().rev().copied().collect(), 3),
        (shown.clone(), 1),
        (faults.clone(), 4),
        (faults.iter().filter_map(|fault| last_step_before_crash(run, *fault)).collect(), 1),
        (latest(anchor, &shares_node), 2),
        (latest(end, &|index| is_request(run, index)), 3),
        (causes(run, shown.last().copied()), 3),
        (latest(end, &|index| is_eventful(run, index)), 1),
    ];
    let mut chosen = BTreeSet::new();
    for index in groups.into_iter().flat_map(|(indices, count)| indices.into_iter().take(count)) {
        if chosen.len() < STEPS_MAX {
            chosen.insert(index);
        }
    }
    chosen.into_iter().collect()
}

/// A delivered message is also told where it is sent, because the sender chose its content.
pub fn witness_steps(run: &SteppedRun, witness: &[EventId]) -> Vec<usize> {
    let events = witness.iter().filter_map(|event| run.report.trace.events.get(event.index()));
    let sends = events
        .filter(|event| matches!(event.kind, EventKind::Deliver { .. }))
        .filter_map(|event| event.cause);
    let steps: BTreeSet<usize> =
        witness.iter().copied().chain(sends).filter_map(|event| step_showing(run, event)).collect();
    steps.into_iter().collect()
}

/// Returns the step in which an event is told: its own, the one that caused it, or the one that it causes.
fn step_showing(run: &SteppedRun, event: EventId) -> Option<usize> {
    let events = &run.report.trace.events;
    let is_from_client = |event: &trace::Event| match event.kind {
        EventKind::Send { from, .. } => run.report.trace.processes[from.index()].kind == ProcessKind::Client,
        _ => matches!(event.kind, EventKind::Invoke { .. }),
    };
    let found = events.get(event.index())?;
    if is_from_client(found) {
        let send = EventId(event.0 + u32::from(matches!(found.kind, EventKind::Invoke { .. })));
        return run.steps.iter().position(|step| run.event(step.event).cause == Some(send));
    }
    if matches!(found.kind, EventKind::Violation { .. }) {
        return run.steps.iter().rposition(|step| step.event < event.index());
    }
    std::iter::successors(Some(event), |event| events[event.index()].cause)
        .find_map(|event| run.step_at(event))
}

pub fn last_step_before_crash(run: &SteppedRun, fault: usize) -> Option<usize> {
    let EventKind::Kill { process } = run.event(run.steps[fault].event).kind else { return None };
    run.steps[..fault].iter().rposition(|step| step.process == Some(process) && !step.outputs.is_empty())
}

/// Returns the steps that led to this one, the latest first.
pub fn causes(run: &SteppedRun, step: Option<usize>) -> Vec<usize> {
    let first = step.and_then(|step| run.event(run.steps[step].event).cause);
    let events = std::iter::successors(first, |event| run.event(event.index()).cause);
    events.filter_map(|event| run.step_at(event)).take(STEPS_MAX).collect()
}

pub fn is_fault(run: &SteppedRun, index: usize) -> bool {
    match &run.event(run.steps[index].event).kind {
        EventKind::Drop { reason, .. } => *reason == DropReason::Loss,
        EventKind::Deliver { copy, altered, .. } => {
            *copy > 0 || altered.is_some() || run.steps[index].has_late_message
        }
        EventKind::Start { incarnation, .. } => *incarnation > 1,
        EventKind::Return { .. } | EventKind::Stream { .. } | EventKind::FaultEnd { .. } => false,
        _ => run.steps[index].process.is_none(),
    }
}

/// Returns the step that ends the fault of another one.
pub fn end_of_fault(run: &SteppedRun, index: usize) -> Option<usize> {
    let kind = |index: usize| &run.event(run.steps[index].event).kind;
    if !matches!(kind(index), EventKind::FaultStart { .. } | EventKind::Kill { .. } | EventKind::Pause { .. })
    {
        return None;
    }
    (index..run.steps.len()).find(|later| match (kind(index), kind(*later)) {
        (EventKind::FaultStart { fault, .. }, EventKind::FaultEnd { fault: ended }) => fault == ended,
        (EventKind::Kill { process }, EventKind::Start { process: other, .. })
        | (EventKind::Pause { process }, EventKind::Resume { process: other }) => process == other,
        _ => false,
    })
}

pub fn is_restart(run: &SteppedRun, index: usize) -> bool {
    matches!(run.event(run.steps[index].event).kind, EventKind::Start { incarnation: 2.., .. })
}

pub fn is_request(run: &SteppedRun, index: usize) -> bool {
    run.steps[index].process.is_some()
        && run.received(index).is_some_and(|(from, _)| run.kind(from) == ProcessKind::Client)
}

/// A start or a timer that does nothing is not worth a sentence.
pub fn is_eventful(run: &SteppedRun, index: usize) -> bool {
    let step = &run.steps[index];
    let is_routine = matches!(
        run.event(step.event).kind,
        EventKind::Start { incarnation: 1, .. }
            | EventKind::Timer { .. }
            | EventKind::Stream { detail: trace::StreamEvent::Handle { .. }, .. }
    );
    !(is_routine && step.outputs.is_empty() && step.changes.is_empty())
}
