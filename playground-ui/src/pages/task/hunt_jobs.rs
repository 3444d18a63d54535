//! Spreads the seeds of a hunt over workers of their own, and stores its result. Each worker takes the next seed when it is free.

use super::failure_jobs::worker_count;
use crate::hooks::{ExtraWorker, announce_hunt};
use crate::services::use_services;
use crate::state::{HuntAction, HuntState, RunConfig, with_whole_reports};
use crate::store::HuntRecord;
use crate::supervisor::{JobOutcome, JobUpdate, Supervisor};
use gloo::timers::callback::Interval;
use protocol::failure::{HuntPlan, HuntRun, TaskProgram};
use protocol::{FailureRequest, Request};
use std::cell::RefCell;
use std::ops::Range;
use std::rc::Rc;
use tracks::Task;
use yew::prelude::*;

/// The page shows the results this often. Painting after each seed can cost more than the seed itself.
const PROGRESS_MS: u32 = 1_000;

/// Everything that a hunt needs, so that it can go on without its page.
#[derive(PartialEq)]
pub struct HuntJob {
    pub task: Rc<Task>,
    pub stage: Option<usize>,
    program: TaskProgram,
    first_seed: u64,
    workers: usize,
    record_at_start: HuntRecord,
}

impl HuntJob {
    pub fn new(task: &Rc<Task>, stage: Option<usize>, config: &RunConfig) -> Self {
        Self {
            task: Rc::clone(task),
            stage,
            program: config.programs(task).own,
            first_seed: config.seed,
            // The hunt runs in the background, so one core stays free.
            workers: (worker_count(config) - 1).max(1),
            record_at_start: HuntRecord::load(&task.id),
        }
    }

    fn save_result(&self, hunt: &HuntState) {
        if let Some(find) = hunt.runs.total.find.clone() {
            save_find(&self.task.id, find);
        } else if hunt.has_survived() {
            self.record_at_start.with_survival(&self.task.card, self.stage.unwrap_or(1)).save(&self.task.id);
            announce_hunt();
        }
    }
}

pub fn save_find(task: &str, find: HuntRun) {
    HuntRecord::load(task).with_find(find).save(task);
    announce_hunt();
}

struct SeedQueue {
    job: Rc<HuntJob>,
    job_number: u32,
    /// The positions of the seeds that no worker has taken.
    positions: RefCell<Range<u32>>,
    unshown: RefCell<Vec<HuntAction>>,
}

impl SeedQueue {
    fn new(job: &Rc<HuntJob>, hunt: &HuntState) -> Self {
        let positions = RefCell::new(hunt.runs.total.runs as u32..u32::MAX);
        Self { job: Rc::clone(job), job_number: hunt.job, positions, unshown: RefCell::default() }
    }

    /// The work ends when the result is dropped.
    fn start(self, supervisor: &Supervisor, on_action: Callback<HuntAction>) -> (Vec<ExtraWorker>, Interval) {
        let queue = Rc::new(self);
        let workers: Vec<_> = (0..queue.job.workers).map(|_| ExtraWorker(supervisor.sibling())).collect();
        workers.iter().for_each(|worker| Rc::clone(&queue).feed(worker.0.clone()));
        let show = move || queue.unshown.take().into_iter().for_each(|action| on_action.emit(action));
        (workers, Interval::new(PROGRESS_MS, show))
    }

    fn feed(self: Rc<Self>, supervisor: Supervisor) {
        let Some(position) = self.positions.borrow_mut().next() else { return };
        let plan = HuntPlan::one_run(self.job.first_seed.wrapping_add(position.into()));
        let request = FailureRequest::Hunt { program: self.job.program.clone(), plan };
        let worker = supervisor.clone();
        let on_update = Callback::from(move |update: JobUpdate| match update {
            JobUpdate::Finished(JobOutcome::Completed) => Rc::clone(&self).feed(worker.clone()),
            _ => self.unshown.borrow_mut().push(HuntAction::Update(self.job_number, position, update)),
        });
        supervisor.submit(&Request::Failure(Box::new(request)), with_whole_reports(on_update));
    }
}

/// Works on the hunt while it is running and has a job.
#[hook]
pub fn use_hunt(job: Option<Rc<HuntJob>>, hunt: &HuntState, on_action: Callback<HuntAction>) {
    let supervisor = use_services().supervisor;
    let running = job.as_ref().filter(|_| hunt.is_running());
    use_memo(running.map(|_| hunt.job), |_| {
        running.map(|job| SeedQueue::new(job, hunt).start(&supervisor, on_action))
    });
    let hunt = hunt.clone();
    use_effect_with(hunt.phase.clone(), move |_| job.iter().for_each(|job| job.save_result(&hunt)));
}
