//! Spreads the scenarios of one Run over workers. Each worker takes the next scenario when it has finished one.
//!
//! A run depends only on its program, scenario and seed, so it doesn't matter which worker makes it. A Run begins
//! with the page's own worker, and gets extra workers only if it takes long.
//!
//! Each worker sends a `Response::Judged` for its own request only. This file passes these on like all other responses.
//! When the queue is empty and no worker is busy, it sends one more for the whole Run.

use crate::hooks::ExtraWorker;
use crate::state::{TaskAction, with_whole_reports};
use crate::supervisor::{JobId, JobOutcome, JobUpdate, Supervisor};
use gloo::timers::callback::Timeout;
use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;
use worker_api::{Request, Response};
use yew::Callback;

/// A shorter Run would end before another worker has parsed the program.
const MORE_WORKERS_AFTER_MS: u32 = 300;

/// One press of **Run**. The callbacks of its jobs share it, so its state is in cells.
pub struct ParallelRun {
    /// The requests that no worker has taken yet. Clearing it ends the Run early, but lets busy workers finish.
    queue: RefCell<VecDeque<Request>>,
    /// The job of each busy worker, by the worker's number. The page's own worker has the number 0.
    running: RefCell<BTreeMap<usize, (Supervisor, JobId)>>,
    /// Dropping an extra worker ends it, so none outlives the Run.
    extra_workers: RefCell<Vec<ExtraWorker>>,
    /// The number of requests that haven't passed, which includes those that never ran. So a Run that skips a
    /// scenario can't pass.
    unpassed: Cell<usize>,
    /// The runs of a scenario with a seed: how many have begun, and how many there can be.
    begun: Cell<u32>,
    total: u32,
    /// Once this is set, all updates are ignored. So the page hears of the end exactly once.
    has_ended: Cell<bool>,
    dispatch: Callback<TaskAction>,
}

impl ParallelRun {
    /// `requests` must not be empty.
    pub fn start(
        requests: VecDeque<Request>,
        supervisor: &Supervisor,
        workers_max: usize,
        dispatch: Callback<TaskAction>,
    ) -> Rc<Self> {
        let run = Rc::new(Self {
            unpassed: Cell::new(requests.len()),
            begun: Cell::new(0),
            total: requests.iter().map(seed_count).sum(),
            queue: RefCell::new(requests),
            running: RefCell::default(),
            extra_workers: RefCell::default(),
            has_ended: Cell::new(false),
            dispatch,
        });
        run.feed(0, supervisor);
        let later = Rc::clone(&run);
        let supervisor = supervisor.clone();
        Timeout::new(MORE_WORKERS_AFTER_MS, move || later.add_workers(&supervisor, workers_max)).forget();
        run
    }

    fn add_workers(self: &Rc<Self>, first: &Supervisor, workers_max: usize) {
        for number in 1..workers_max {
            if self.queue.borrow().is_empty() {
                break;
            }
            let worker = first.sibling();
            self.extra_workers.borrow_mut().push(ExtraWorker(worker.clone()));
            self.feed(number, &worker);
        }
    }

    /// Gives an idle worker the next request. If none is left, the last worker to become idle completes the Run.
    fn feed(self: &Rc<Self>, number: usize, worker: &Supervisor) {
        self.running.borrow_mut().remove(&number);
        let request = self.queue.borrow_mut().pop_front();
        if let Some(request) = request {
            let run = Rc::clone(self);
            let same = worker.clone();
            let on_update = Callback::from(move |update| run.on_update(number, &same, update));
            let job = worker.submit(&request, with_whole_reports(on_update));
            self.running.borrow_mut().insert(number, (worker.clone(), job));
        } else if self.running.borrow().is_empty() {
            let verdict = Response::Judged { passed: self.unpassed.get() == 0 };
            self.dispatch.emit(TaskAction::RunUpdate(JobUpdate::Response(Box::new(verdict))));
            self.end(JobOutcome::Completed);
        }
    }

    fn on_update(self: &Rc<Self>, number: usize, worker: &Supervisor, update: JobUpdate) {
        match update {
            _ if self.has_ended.get() => {}
            JobUpdate::Finished(JobOutcome::Completed) => self.feed(number, worker),
            // A request that was cut short has no verdict, so the whole Run has none.
            JobUpdate::Finished(outcome) => self.end(outcome),
            JobUpdate::Slow => self.dispatch.emit(TaskAction::RunUpdate(update)),
            JobUpdate::Response(mut response) => {
                match &mut *response {
                    // A worker counts only the runs of its own request, but the page shows the whole Run.
                    Response::Progress { done, total, .. } => {
                        *done = self.begun.get();
                        *total = self.total.max(*total);
                        self.begun.update(|count| count + 1);
                    }
                    Response::Judged { passed: true } => self.unpassed.update(|count| count - 1),
                    // The other requests have the same program and task, so they would fail to load too.
                    Response::LoadFailed { .. } => self.queue.borrow_mut().clear(),
                    Response::Report(report) if worker_api::is_flood(report) => {
                        self.queue.borrow_mut().clear()
                    }
                    _ => {}
                }
                self.dispatch.emit(TaskAction::WorkerResponse(number, response));
            }
        }
    }

    /// Stops all workers, and reports the outcome, unless the Run has ended already.
    pub fn end(&self, outcome: JobOutcome) {
        if self.has_ended.replace(true) {
            return;
        }
        self.queue.borrow_mut().clear();
        drop(self.extra_workers.take());
        self.running.take().into_values().for_each(|(worker, job)| worker.cancel(job));
        self.dispatch.emit(TaskAction::RunUpdate(JobUpdate::Finished(outcome)));
    }
}

/// A request for all scenarios counts as 0, because only its worker knows their number.
fn seed_count(request: &Request) -> u32 {
    let Request::Judge { scenarios, seeds, .. } = request else { return 0 };
    scenarios.len() as u32 * seeds
}
