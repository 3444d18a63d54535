//! Answers the debugger's questions. Each answer comes from a replay, so nothing here can change a run.

use crate::replay::repetition::Repetition;
use crate::replay::stale::changed_process;
use python::{ConditionError, LineRecorder, NodeCondition, RecorderScope};
use trace::{Diagnostic, EventId, ProcessKind, ScenarioReport};
use worker_api::debug::{ConditionResult, DebugAnswer, DebugQuery, DebugRequest, HandlerSteps};

/// Statements that can report themselves have more instructions, so handlers get a higher limit.
const INSTRUCTION_PERCENT: u64 = 300;

/// Fails like [`crate::run`].
pub fn debug(request: &DebugRequest) -> Result<DebugAnswer, Vec<Diagnostic>> {
    match &request.query {
        DebugQuery::Handlers(wanted) => {
            let last = wanted.iter().max().map_or(0, |event| u64::from(event.0) + 1);
            let scope = RecorderScope::Handlers(wanted.clone());
            let RecordedReplay { mut run, recorder } = replay(request, scope, last.min(request.events))?;
            let python::RecordedHandlers { mut handlers, skipped } =
                recorder.map(|recorder| recorder.take()).unwrap_or_default();
            let is_silent = |event: &&EventId| {
                !skipped.contains(event) && handlers.iter().all(|handler| handler.event != **event)
            };
            let silent: Vec<_> = wanted.iter().filter(is_silent).copied().map(HandlerSteps::empty).collect();
            handlers.extend(silent);
            Ok(DebugAnswer::Handlers(with_times(handlers, &mut run)))
        }
        DebugQuery::Line(line) => {
            let RecordedReplay { mut run, recorder } =
                replay(request, RecorderScope::Line(line.clone()), request.events)?;
            let statement = recorder.as_ref().and_then(LineRecorder::first_statement);
            let handlers = recorder.map(|recorder| recorder.take().handlers).unwrap_or_default();
            Ok(DebugAnswer::Line { statement, handlers: with_times(handlers, &mut run) })
        }
        DebugQuery::Condition(text) => Ok(DebugAnswer::Condition(match NodeCondition::new(text) {
            Ok(condition) => find_moment(request, condition)?,
            Err(message) => ConditionResult::Invalid(message),
        })),
        DebugQuery::Evidence { check, failure, solution } => {
            Ok(DebugAnswer::Evidence(crate::evidence::gather(request, check, failure, solution)?))
        }
    }
}

/// Repeats a whole judged run while it records these handlers. The report shows whether recording changes the run.
pub fn debugged_report(
    request: &DebugRequest,
    handlers: Vec<EventId>,
) -> Result<ScenarioReport, Vec<Diagnostic>> {
    match replay(request, RecorderScope::Handlers(handlers), u64::MAX)?.run {
        Repetition::Planned(run) => Ok(run.into_report()),
        Repetition::Live(..) => unreachable!("a live session has no report"),
    }
}

pub struct RecordedReplay<'a> {
    pub run: Repetition<'a>,
    pub recorder: Option<LineRecorder>,
}

/// Repeats the first `events` events. There is no recorder if no node runs the learner's program.
pub fn replay(
    request: &DebugRequest,
    scope: RecorderScope,
    events: u64,
) -> Result<RecordedReplay<'_>, Vec<Diagnostic>> {
    let mut recorder = None;
    let run = python::with_instruction_percent(INSTRUCTION_PERCENT, || {
        let mut run =
            Repetition::new(&request.run, |program| recorder = Some(LineRecorder::attach(program, scope)))?;
        run.run_to(events);
        Ok::<_, Vec<Diagnostic>>(run)
    });
    Ok(RecordedReplay { run: run?, recorder })
}

/// Leaves out the handlers whose events the replay didn't reach.
fn with_times(handlers: Vec<HandlerSteps>, run: &mut Repetition<'_>) -> Vec<HandlerSteps> {
    let with_time = |handler: HandlerSteps| {
        let at = run.world().recorder().log.iter_from(handler.event.index()).next()?.at;
        Some(HandlerSteps { at: run.shown_time(handler.event, at), ..handler })
    };
    handlers.into_iter().filter_map(with_time).collect()
}

fn find_moment(
    request: &DebugRequest,
    mut condition: NodeCondition,
) -> Result<ConditionResult, Vec<Diagnostic>> {
    let mut run = Repetition::new(&request.run, |_| {})?;
    let mut receivers = Vec::new();
    let mut seen = 0;
    let mut continues = true;
    let mut has_value = false;
    let mut last_error = None;
    while continues && (seen as u64) < request.events {
        continues = run.step();
        let world = run.world();
        let events = (seen..).zip(world.recorder().log.iter_from(seen));
        let changed: Vec<_> = events
            .filter_map(|(index, event)| Some((index, changed_process(&event.kind, &mut receivers)?)))
            .collect();
        seen = world.recorder().log.len();
        for (index, process) in changed {
            if world.kind(process) != Some(ProcessKind::Node) {
                continue;
            }
            match condition.update(world, process) {
                Some(Ok(true)) => return Ok(ConditionResult::HoldsAfter(EventId(index as u32))),
                Some(Ok(false)) => has_value = true,
                Some(Err(ConditionError::Raised(message))) => last_error = Some(message),
                Some(Err(ConditionError::Fatal(message))) => return Ok(ConditionResult::Invalid(message)),
                None => {}
            }
        }
    }
    Ok(match last_error {
        Some(message) if !has_value => ConditionResult::Invalid(message),
        _ => ConditionResult::NeverHolds,
    })
}
