//! Submits the jobs that the failure tools wait for. They run in workers of their own, so Run never waits for them.

use crate::address::{Parameter, use_address};
use crate::hooks::use_job;
use crate::state::{FailureAction, FailureFocus, RunConfig, TaskAction, TaskState};
use std::rc::Rc;
use tracks::Task;
use worker_api::{FailureRequest, Request};
use yew::prelude::*;

/// Each worker needs about 50 MB.
const WORKERS_MAX: usize = 16;
/// With more, Chromium would have no room for the memories of their WASI modules.
const MODULE_WORKERS_MAX: usize = 2;

pub fn worker_count(config: &RunConfig) -> usize {
    let cores =
        crate::browser::window().map_or(1, |window| window.navigator().hardware_concurrency() as usize);
    cores.clamp(1, if config.is_external() { MODULE_WORKERS_MAX } else { WORKERS_MAX })
}

#[hook]
pub fn use_failure_jobs(task: &Rc<Task>, state: &UseReducerHandle<TaskState>) {
    let tools = &state.failures;
    let dispatcher = state.dispatcher();
    let dispatch = Callback::from(move |action| dispatcher.dispatch(TaskAction::Failure(action)));
    let focus = tools.focus.clone();
    let job = tools.focus_job;
    let for_focus = Rc::clone(task);
    use_job(
        focus.is_some().then_some(job),
        dispatch.reform(move |update| FailureAction::FocusUpdate(job, update)),
        move || match focus? {
            FailureFocus::Story(story) => story.request(&for_focus).map(as_request),
            FailureFocus::Play(play) => play.request(&for_focus).map(as_request),
            FailureFocus::BadLink(_) => None,
        },
    );
    let search = tools.search.clone().filter(|search| search.is_running);
    let job = tools.search_job;
    let on_search = state.dispatcher();
    let for_search = Rc::clone(task);
    use_job(
        search.is_some().then_some(job),
        Callback::from(move |update| on_search.dispatch(TaskAction::SearchUpdate(job, update))),
        move || Some(as_request(search?.request(&for_search))),
    );
    let link = use_address().get(Parameter::Failure).map(str::to_owned);
    let config = state.run_config();
    use_effect_with(link, move |link| {
        if let (Some(config), Some(link)) = (config, link.clone()) {
            dispatch.emit(FailureAction::OpenLink(config, link));
        }
    });
}

fn as_request(request: FailureRequest) -> Request {
    Request::Failure(Box::new(request))
}
