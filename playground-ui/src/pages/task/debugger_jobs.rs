//! Connects the debugger to workers and to the editor. A search has its own worker, so that stepping goes on meanwhile.

use crate::hooks::use_job;
use crate::state::{DebugOutcome, DebuggerAction, TaskAction, TaskState};
use protocol::Request;
use protocol::debug::{DebugQuery, DebugRequest};
use std::rc::Rc;
use tracks::Task;
use yew::prelude::*;

#[hook]
pub fn use_debugger_jobs(task: &Rc<Task>, state: &UseReducerHandle<TaskState>) {
    let (debugger, dispatcher) = (&state.debugger, state.dispatcher());
    let dispatch = Callback::from(move |action| dispatcher.dispatch(TaskAction::Debugger(action)));
    let request = |query: Option<DebugQuery>| {
        let (task, state) = (Rc::clone(task), state.clone());
        move || {
            let ((config, plan), query) = (state.shown_run()?, query?);
            let program = config.programs(&task).own;
            let events = state.debugger.run()?.report.trace.events.len() as u64;
            Some(Request::Debug(Box::new(DebugRequest { program, plan, events, query })))
        }
    };
    let (job, wanted) = (debugger.recording_job, debugger.requested.as_ref());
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

/// Shows the file of the debugger's step in the editor. A function of the reference solution has no tab.
#[hook]
pub fn use_traced_file(task: &Task, state: &UseReducerHandle<TaskState>) {
    let file = state.debugger.step().and_then(|(_, step)| match &step.place.file {
        Some(name) => task.given.iter().position(|file| file.name == *name).map(Some),
        None => Some(None),
    });
    let dispatcher = state.dispatcher();
    use_effect_with((state.debugger.target.clone(), file), move |(_, file)| {
        if let Some(file) = *file {
            dispatcher.dispatch(TaskAction::FollowFile(file));
        }
    });
}
