//! Spreads the seeds of a hunt over workers of their own. Each worker takes the next seed when it is free.

use super::failure_jobs::worker_count;
use crate::hooks::ExtraWorker;
use crate::services::use_services;
use crate::state::{HuntAction, TaskAction, TaskState, with_whole_reports};
use crate::supervisor::{JobOutcome, JobUpdate, Supervisor};
use gloo::timers::callback::Interval;
use protocol::failure::{HuntPlan, TaskProgram};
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
    program: TaskProgram,
    job: u32,
    unshown: RefCell<Vec<HuntAction>>,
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
            program,
            job,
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
        let show = move || {
            queue.unshown.take().into_iter().for_each(|action| state.dispatch(TaskAction::Hunt(action)))
        };
        (workers, Interval::new(PROGRESS_MS, show))
    }

    fn feed(self: Rc<Self>, supervisor: Supervisor) {
        let Some(position) = self.positions.borrow_mut().next() else { return };
        let plan = HuntPlan::one_run(self.first_seed.wrapping_add(position.into()));
        let request = FailureRequest::Hunt { program: self.program.clone(), plan };
        let worker = supervisor.clone();
        let on_update = Callback::from(move |update: JobUpdate| match update {
            JobUpdate::Finished(JobOutcome::Completed) => Rc::clone(&self).feed(worker.clone()),
            _ => self.unshown.borrow_mut().push(HuntAction::Update(self.job, position, update)),
        });
        supervisor.submit(&Request::Failure(Box::new(request)), with_whole_reports(on_update));
    }
}

#[hook]
pub fn use_hunt_jobs(task: &Task, state: &UseReducerHandle<TaskState>) {
    let supervisor = use_services().supervisor;
    let start = |queue: SeedQueue| queue.start(&supervisor, state.dispatcher());
    let hunt_job = state.hunt.is_running().then_some(state.hunt.job);
    use_memo(hunt_job, |job| job.and_then(|_| SeedQueue::of_hunt(task, state)).map(start));
}
