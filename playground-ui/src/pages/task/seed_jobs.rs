//! Spreads the seeds of a hunt or a sweep over workers of their own. Each worker takes the next seed when it is free.

use super::failure_jobs::worker_count;
use crate::hooks::ExtraWorker;
use crate::services::use_services;
use crate::state::{FailureAction, HuntAction, SeedSweep, TaskAction, TaskState, with_whole_reports};
use crate::supervisor::{JobOutcome, JobUpdate, Supervisor};
use gloo::timers::callback::Interval;
use js_sys::Date;
use protocol::failure::HuntPlan;
use protocol::{FailureRequest, Request};
use std::cell::RefCell;
use std::ops::Range;
use std::rc::Rc;
use tracks::Task;
use yew::prelude::*;

/// The page shows the results this often. Painting after each seed can cost more than the seed itself.
const PROGRESS_MS: u32 = 1_000;

struct SeedQueue {
    workers: usize,
    first_seed: u64,
    /// The positions of the seeds that no worker has taken.
    positions: RefCell<Range<u32>>,
    request: Box<dyn Fn(u64) -> FailureRequest>,
    action: Box<dyn Fn(u32, JobUpdate) -> TaskAction>,
    unshown: RefCell<Vec<TaskAction>>,
}

impl SeedQueue {
    fn of_hunt(task: &Task, state: &TaskState) -> Option<Self> {
        let config = state.runs.config.as_ref()?;
        let (program, job) = (config.programs(task).own, state.hunt.job);
        Some(Self {
            // The hunt runs in the background, so one core stays free.
            workers: (worker_count(config) - 1).max(1),
            first_seed: config.seed,
            positions: RefCell::new(state.hunt.runs.total.runs as u32..u32::MAX),
            request: Box::new(move |seed| FailureRequest::Hunt {
                program: program.clone(),
                plan: HuntPlan::one_run(seed),
            }),
            action: Box::new(move |position, update| {
                TaskAction::Hunt(HuntAction::Update(job, position, update))
            }),
            unshown: RefCell::default(),
        })
    }

    fn of_sweep(task: &Task, state: &TaskState) -> Option<Self> {
        let config = &state.failures.sweep.as_ref()?.config;
        let (programs, job, started_ms) = (config.programs(task), state.failures.sweep_job, Date::now());
        Some(Self {
            workers: worker_count(config),
            first_seed: config.seed,
            positions: RefCell::new(0..SeedSweep::SEEDS),
            request: Box::new(move |seed| FailureRequest::TrySeed { programs: programs.clone(), seed }),
            action: Box::new(move |position, update| {
                TaskAction::Failure(FailureAction::SweepUpdate(
                    job,
                    position,
                    Date::now() - started_ms,
                    update,
                ))
            }),
            unshown: RefCell::default(),
        })
    }

    /// The work ends when the result is dropped.
    fn start(
        self,
        supervisor: &Supervisor,
        state: UseReducerDispatcher<TaskState>,
    ) -> (Vec<ExtraWorker>, Interval) {
        let queue = Rc::new(self);
        let workers: Vec<_> = (0..queue.workers).map(|_| ExtraWorker(supervisor.sibling())).collect();
        workers.iter().for_each(|worker| Rc::clone(&queue).feed(worker.0.clone()));
        let show = move || queue.unshown.take().into_iter().for_each(|action| state.dispatch(action));
        (workers, Interval::new(PROGRESS_MS, show))
    }

    fn feed(self: Rc<Self>, supervisor: Supervisor) {
        let Some(position) = self.positions.borrow_mut().next() else { return };
        let request = (self.request)(self.first_seed.wrapping_add(position.into()));
        let worker = supervisor.clone();
        let on_update = Callback::from(move |update: JobUpdate| match update {
            JobUpdate::Finished(JobOutcome::Completed) => Rc::clone(&self).feed(worker.clone()),
            _ => self.unshown.borrow_mut().push((self.action)(position, update)),
        });
        supervisor.submit(&Request::Failure(Box::new(request)), with_whole_reports(on_update));
    }
}

#[hook]
pub fn use_seed_jobs(task: &Task, state: &UseReducerHandle<TaskState>) {
    let supervisor = use_services().supervisor;
    let start = |queue: SeedQueue| queue.start(&supervisor, state.dispatcher());
    let hunt_job = state.hunt.is_running().then_some(state.hunt.job);
    use_memo(hunt_job, |job| job.and_then(|_| SeedQueue::of_hunt(task, state)).map(start));
    let is_sweeping = state.failures.sweep.as_ref().is_some_and(|sweep| sweep.is_running);
    let sweep_job = is_sweeping.then_some(state.failures.sweep_job);
    use_memo(sweep_job, |job| job.and_then(|_| SeedQueue::of_sweep(task, state)).map(start));
}
