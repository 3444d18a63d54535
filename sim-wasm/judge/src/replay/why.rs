//! Answers the debugger's "Why?". One replay records the flow of all values, and later questions reuse it.

use crate::replay::repetition::Repetition;
use python::{FlowRecorder, RunFlow};
use trace::{Diagnostic, Event, EventId};
use worker_api::debug::RepeatedRun;
use worker_api::why::{WhyAnswer, WhyQuestion};

/// Every expression reports its value, so handlers get a higher limit.
const INSTRUCTION_PERCENT: u64 = 1_000;

#[derive(Debug, Default)]
pub struct WhySession {
    recorded: Option<RecordedFlow>,
}

#[derive(Debug)]
struct RecordedFlow {
    run: RepeatedRun,
    last_event: EventId,
    flow: RunFlow,
}

impl WhySession {
    /// Fails like [`crate::run`].
    pub fn answer(
        &mut self,
        run: &RepeatedRun,
        question: &WhyQuestion,
    ) -> Result<WhyAnswer, Vec<Diagnostic>> {
        // An outdated log is dropped first, because the replay needs its memory.
        let known =
            self.recorded.take().filter(|known| known.run == *run && question.event <= known.last_event);
        let recorded = match known {
            Some(known) => known,
            None => python::with_instruction_percent(INSTRUCTION_PERCENT, || record(run, question.event))?,
        };
        Ok(self.recorded.insert(recorded).flow.answer(question))
    }
}

/// Returns the events of the replay up to at least `last_event`, which show whether recording changes the run.
pub fn recorded_events(run: &RepeatedRun, last_event: EventId) -> Result<Vec<Event>, Vec<Diagnostic>> {
    Ok(record(run, last_event)?.flow.events().to_vec())
}

fn record(run: &RepeatedRun, last_event: EventId) -> Result<RecordedFlow, Vec<Diagnostic>> {
    let recorder = FlowRecorder::default();
    let mut replay = Repetition::new(run, |program| recorder.attach(program))?;
    replay.run_to(u64::from(last_event.0) + 1);
    let mut events: Vec<Event> = replay.world().recorder().log.iter_from(0).cloned().collect();
    for (id, event) in (0..).map(EventId).zip(&mut events) {
        event.at = replay.shown_time(id, event.at);
    }
    Ok(RecordedFlow { run: run.clone(), last_event, flow: recorder.finish(events) })
}
