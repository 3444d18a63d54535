//! Connects a debugger to workers. A search and "Why?" have their own workers, so that stepping goes on meanwhile.

use super::use_job;
use crate::state::{DebugOutcome, DebuggerAction, DebuggerState};
use worker_api::Request;
use worker_api::debug::{DebugQuery, DebugRequest, RepeatedRun};
use worker_api::why::WhyRequest;
use yew::prelude::*;

#[hook]
pub fn use_debugger_jobs(
    debugger: &DebuggerState,
    dispatch: &Callback<DebuggerAction>,
    run: &Callback<(), Option<RepeatedRun>>,
) {
    use_why_job(debugger, dispatch, run);
    let events = debugger.run().map(|run| run.report.trace.events.len() as u64);
    let request = |query: Option<DebugQuery>| {
        let run = run.clone();
        move || {
            Some(Request::Debug(Box::new(DebugRequest {
                query: query?,
                events: events?,
                run: run.emit(())?,
            })))
        }
    };
    let job = debugger.steps_job;
    let wanted = debugger.requested.as_ref();
    use_job(
        debugger.is_open.then_some(job),
        dispatch.reform(move |update| DebuggerAction::Recorded(job, update)),
        request(wanted.map(|events| DebugQuery::Handlers(events.to_vec()))),
    );
    let job = debugger.search_job;
    let pending = debugger.search.as_ref().filter(|search| search.outcome == DebugOutcome::Pending);
    use_job(
        pending.map(|_| job),
        dispatch.reform(move |update| DebuggerAction::Searched(job, update)),
        request(pending.map(|search| search.query.clone())),
    );
}

#[hook]
fn use_why_job(
    debugger: &DebuggerState,
    dispatch: &Callback<DebuggerAction>,
    run: &Callback<(), Option<RepeatedRun>>,
) {
    let job = debugger.why_job;
    let question = debugger.why.pending.clone();
    let run = run.clone();
    use_job(
        debugger.why.needs_worker.then_some(job),
        dispatch.reform(move |update| DebuggerAction::Answered(job, update)),
        move || Some(Request::Why(Box::new(WhyRequest { question: question?, run: run.emit(())? }))),
    );
}
