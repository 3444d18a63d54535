//! Chooses the few rows of data that the page draws beside a failure. They say what the nodes got, what the learner's functions
//! read, returned and changed, and what the nodes sent. It needs nothing from a task but the witness of its check.
//!
//! 1. `past` repeats the run up to the failure, and notes the handlers in which the learner's code ran.
//! 2. `relevance` rates the handlers by their causal links to the witness, and by the `words` that they share with it.
//! 3. A second replay records the best of them. `code_rows` and `event_rows` turn them into rated rows.
//! 4. In a task, `focus` prefers the call that the experiment of the story finds.
//! 5. `choice` keeps the rows that fit.
//!
//! Architecture Invariant: every row is a fact of the learner's run, and shows nothing of our solution. Ratings and words
//! decide only which facts are shown. Only `blame` marks a row as wrong, and it never reads the check's message.

mod abridge;
mod blame;
mod choice;
mod code_rows;
mod event_rows;
mod focus;
mod past;
mod relevance;
mod words;

use crate::replay::debug::replay;
use blame::FailureFacts;
use choice::HandlerRows;
use past::RunPast;
use python::RecorderScope;
use relevance::HandlerRatings;
use trace::{Diagnostic, EventId, Outcome};
use words::FailureWords;
use worker_api::debug::{DebugRequest, HandlerSteps, RunEvidence};

/// Fails like [`crate::run`]. An outcome that is no failure has no rows.
pub fn gather(
    request: &DebugRequest,
    check: &str,
    outcome: &Outcome,
    solution: &str,
) -> Result<RunEvidence, Vec<Diagnostic>> {
    let Outcome::Fail { witness, reason, subject } = outcome else { return Ok(RunEvidence::default()) };
    let past = RunPast::repeat(request)?;
    let mut call = focus::find_call(&request.run, check, solution)?;
    // A scenario can evaluate its check long after the moment of the failure.
    call.untouched.take_if(|_| call.handlers.iter().any(|handler| handler.index() >= past.end));
    call.handlers.retain(|handler| past.handlers.contains_key(handler));
    let passing = RunPast::of_events(std::mem::take(&mut call.passing.events));
    let failure = FailureFacts::new(&past, &passing, witness, reason, subject);
    let words = FailureWords::new(&past, &failure);
    let sequel = focus::sequel(&past, &call);
    let mut ratings = HandlerRatings::new(&past, &failure, &words);
    ratings.prefer(&call.handlers);
    ratings.prefer(sequel.as_slice());
    let recorded = record(request, ratings.best_with_own_code())?;
    let source = request.run.source().map_or("", String::as_str);
    let mut handlers = Vec::new();
    for (event, weight) in ratings.shown(&past, &recorded) {
        let mut rows = HandlerRows::new(event, past.handlers[&event].process, weight);
        event_rows::add_input(&mut rows, &past, &failure, &words);
        if let Some(steps) = recorded.iter().find(|steps| steps.event == event) {
            code_rows::add(&mut rows, steps, source, &words, &call);
        }
        event_rows::add_outputs(&mut rows, &past, &failure, &words);
        focus::add_untouched(&mut rows, &call, &words);
        focus::weigh(&mut rows, &call, sequel);
        handlers.push(rows);
    }
    handlers.extend(event_rows::incidents(&past, &failure));
    Ok(RunEvidence { rows: choice::best_rows(handlers, &words), proof: call.proof })
}

fn record(request: &DebugRequest, wanted: Vec<EventId>) -> Result<Vec<HandlerSteps>, Vec<Diagnostic>> {
    let Some(last) = wanted.iter().max().copied() else { return Ok(Vec::new()) };
    let recorder = replay(request, RecorderScope::OwnCode(wanted), u64::from(last.0) + 1)?.recorder;
    Ok(recorder.expect("a node has run the learner's code").take().handlers)
}
