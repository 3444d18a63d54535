//! Submits the jobs that the failure tools wait for. They run in workers of their own, so Run never waits for them.

use crate::hooks::{ExtraWorker, use_job};
use crate::route::use_fragment;
use crate::services::use_services;
use crate::state::{FailureAction, FailureFocus, RunConfig, SeedSweep, TaskAction, TaskState};
use crate::supervisor::{JobOutcome, JobUpdate, Supervisor};
use crate::view::{fragment, parameter};
use gloo::timers::callback::Interval;
use protocol::failure::ProgramPair;
use protocol::{FailureRequest, Request};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use tracks::Task;
use yew::prelude::*;

/// Each worker needs about 50 MB.
const WORKERS_MAX: usize = 16;
/// With more, Chromium would have no room for the memories of their WASI modules.
const MODULE_WORKERS_MAX: usize = 2;
/// The page shows the results of a sweep this often. Painting after each seed can cost more than the seed itself.
const PROGRESS_MS: u32 = 1_000;

pub fn worker_count(config: &RunConfig) -> usize {
    let cores = crate::view::window().map_or(1, |window| window.navigator().hardware_concurrency() as usize);
    cores.clamp(1, if config.is_external() { MODULE_WORKERS_MAX } else { WORKERS_MAX })
}

#[hook]
pub fn use_failure_jobs(task: &Rc<Task>, state: &UseReducerHandle<TaskState>) {
    let (tools, dispatcher) = (&state.failures, state.dispatcher());
    let dispatch = Callback::from(move |action| dispatcher.dispatch(TaskAction::Failure(action)));
    let (focus, job, for_focus) = (tools.focus.clone(), tools.focus_job, Rc::clone(task));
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
    let for_search = Rc::clone(task);
    use_job(
        search.is_some().then_some(job),
        dispatch.reform(move |update| FailureAction::SearchUpdate(job, update)),
        move || Some(as_request(search?.request(&for_search))),
    );
    use_sweep(task, tools.sweep.clone().filter(|sweep| sweep.is_running), tools.sweep_job, dispatch.clone());
    // The router renders the page again when only the parameters of the address change.
    use_fragment();
    let config = state.run_config();
    use_effect_with(parameter(&fragment(), "failure").map(str::to_owned), move |link| {
        if let (Some(config), Some(link)) = (config, link.clone()) {
            dispatch.emit(FailureAction::OpenLink(config, link));
        }
    });
}

fn as_request(request: FailureRequest) -> Request {
    Request::Failure(Box::new(request))
}

/// The seeds of a sweep. Each worker takes the next one as soon as it is free.
struct SeedQueue {
    programs: ProgramPair,
    first_seed: u64,
    next: Cell<u32>,
    job: u32,
    started_ms: f64,
    updates: RefCell<Vec<FailureAction>>,
}

impl SeedQueue {
    fn feed(self: Rc<Self>, supervisor: Supervisor) {
        let position = self.next.replace(self.next.get() + 1);
        if position >= SeedSweep::SEEDS {
            return;
        }
        let request = FailureRequest::TrySeed {
            programs: self.programs.clone(),
            seed: self.first_seed.wrapping_add(position.into()),
        };
        let worker = supervisor.clone();
        let on_update = Callback::from(move |update: JobUpdate| match update {
            JobUpdate::Finished(JobOutcome::Completed) => Rc::clone(&self).feed(worker.clone()),
            _ => {
                let elapsed_ms = js_sys::Date::now() - self.started_ms;
                self.updates
                    .borrow_mut()
                    .push(FailureAction::SweepUpdate(self.job, position, elapsed_ms, update));
            }
        });
        supervisor.submit(&as_request(request), on_update);
    }
}

#[hook]
fn use_sweep(task: &Rc<Task>, sweep: Option<Rc<SeedSweep>>, job: u32, dispatch: Callback<FailureAction>) {
    let (services, task) = (use_services(), Rc::clone(task));
    use_effect_with(sweep.is_some().then_some(job), move |_| {
        let (mut workers, mut timer) = (Vec::new(), None);
        if let Some(sweep) = sweep {
            let queue = Rc::new(SeedQueue {
                programs: sweep.config.programs(&task),
                first_seed: sweep.config.seed,
                next: Cell::new(0),
                job,
                started_ms: js_sys::Date::now(),
                updates: RefCell::default(),
            });
            let cores = worker_count(&sweep.config);
            workers.extend((0..cores).map(|_| ExtraWorker(services.supervisor.sibling())));
            workers.iter().for_each(|worker| Rc::clone(&queue).feed(worker.0.clone()));
            let show = move || queue.updates.take().into_iter().for_each(|update| dispatch.emit(update));
            timer = Some(Interval::new(PROGRESS_MS, show));
        }
        move || drop((workers, timer))
    });
}
