//! Runs the programs of a gradebook, in one worker per core. It never touches the browser's storage.

use crate::hooks::ExtraWorker;
use crate::strings::classroom::grade as texts;
use crate::supervisor::{JobOutcome, JobUpdate, Supervisor};
use grading::{Grade, GradeCell, GradeFailure, Gradebook};
use std::cell::{Cell, RefCell};
use std::collections::VecDeque;
use std::rc::Rc;
use worker_api::failure::{HuntPlan, TaskProgram, hunt_budget};
use worker_api::{FailureRequest, Request, Response};
use yew::Callback;

/// Each worker can take some hundred megabytes.
const WORKERS_MAX: usize = 8;
/// Drawing a large table after every result would take a core from the workers.
const REDRAW_MS: f64 = 500.0;

#[derive(Clone, Copy, PartialEq, Eq)]
pub struct GradingRules {
    /// The first seed.
    pub seed: u64,
    pub seeds: u32,
    pub hunts: bool,
}

#[derive(Clone, Copy)]
struct GradingJob {
    cell: GradeCell,
    is_retry: bool,
    /// A program that has passed the scenarios gets a second job for its hunt.
    is_hunt: bool,
}

/// Dropping it ends its workers.
pub struct Grader {
    pub book: RefCell<Gradebook>,
    /// The reason why the simulator can't run any program. It is no student's fault, so their cells keep waiting.
    pub outage: RefCell<Option<JobOutcome>>,
    rules: GradingRules,
    queue: RefCell<VecDeque<GradingJob>>,
    workers: Vec<ExtraWorker>,
    redraw: Callback<()>,
    redrawn_at: Cell<f64>,
}

impl Grader {
    pub fn start(
        book: Gradebook,
        rules: GradingRules,
        supervisor: &Supervisor,
        redraw: Callback<()>,
    ) -> Rc<Self> {
        let cores =
            crate::browser::window().map_or(1, |window| window.navigator().hardware_concurrency() as usize);
        let jobs = book
            .waiting()
            .into_iter()
            .map(|cell| GradingJob { cell, is_retry: false, is_hunt: false })
            .collect();
        let grader = Rc::new(Self {
            queue: RefCell::new(jobs),
            book: RefCell::new(book),
            outage: RefCell::default(),
            rules,
            workers: (0..cores.clamp(1, WORKERS_MAX)).map(|_| ExtraWorker(supervisor.sibling())).collect(),
            redraw,
            redrawn_at: Cell::default(),
        });
        (0..grader.workers.len()).for_each(|worker| grader.run_next(worker));
        grader
    }

    fn run_next(self: &Rc<Self>, worker: usize) {
        let ExtraWorker(supervisor) = &self.workers[worker];
        let next = self.queue.borrow_mut().pop_front();
        let Some(job) = next else { return supervisor.close() };
        let grader = Rc::downgrade(self);
        let failures = RefCell::new(Vec::new());
        let id = Rc::new(Cell::new(None));
        let submitted = Rc::clone(&id);
        let on_update = Callback::from(move |update| match (grader.upgrade(), update) {
            (Some(grader), JobUpdate::Finished(outcome)) => {
                grader.finish(worker, job, failures.take(), outcome)
            }
            (Some(grader), JobUpdate::Response(response)) => {
                let failure = match *response {
                    Response::Report(report) => GradeFailure::of_report(&report),
                    Response::LoadFailed { diagnostics } => Some(GradeFailure::of_load(&diagnostics)),
                    Response::Hunted(total) if total.is_over(grader.budget(job.cell.column)) => {
                        grader.book.borrow_mut().note_hunt(job.cell, &total);
                        None
                    }
                    _ => None,
                };
                let hit_limit =
                    failure.as_ref().is_some_and(|failure| failure.is_final && failure.run.is_some());
                failures.borrow_mut().extend(failure);
                if hit_limit && let Some(id) = id.get() {
                    grader.workers[worker].0.cancel(id);
                }
            }
            _ => {}
        });
        submitted.set(Some(supervisor.submit(&self.request(job), on_update)));
    }

    fn budget(&self, column: usize) -> u64 {
        hunt_budget(self.book.borrow().tasks[column].task.project.is_some())
    }

    fn request(&self, GradingJob { cell, is_hunt, .. }: GradingJob) -> Request {
        let book = self.book.borrow();
        let GradingRules { seed, seeds, .. } = self.rules;
        let spec = book.tasks[cell.column].task.spec_for_grading();
        let program = book.program(cell).to_owned();
        if is_hunt {
            let plan = HuntPlan { first_seed: seed, budget: self.budget(cell.column) };
            return Request::Failure(Box::new(FailureRequest::Hunt {
                program: TaskProgram { spec, source: program },
                scenarios: Vec::new(),
                plan,
            }));
        }
        Request::Judge { spec, program, scenarios: Vec::new(), seed, seeds }
    }

    fn finish(
        self: &Rc<Self>,
        worker: usize,
        job: GradingJob,
        mut failures: Vec<GradeFailure>,
        outcome: JobOutcome,
    ) {
        let crash = match &outcome {
            JobOutcome::Completed | JobOutcome::Cancelled => None,
            JobOutcome::TimedOut => Some(texts::TIMED_OUT.to_owned()),
            JobOutcome::OutOfMemory => Some(texts::OUT_OF_MEMORY.to_owned()),
            JobOutcome::StackOverflow => Some(texts::TOO_DEEP.to_owned()),
            JobOutcome::InternalError(message) => {
                Some(format!("{} {message}", crate::strings::session::problems::BUG))
            }
            JobOutcome::LoadFailed(_) | JobOutcome::Outdated => {
                self.outage.replace(Some(outcome));
                return self.redraw.emit(());
            }
        };
        failures.extend(crash.as_deref().map(GradeFailure::without_run));
        // The limits count real time, so a busy or sleeping computer can stop a right program.
        if outcome != JobOutcome::Completed && !job.is_retry {
            self.queue.borrow_mut().push_back(GradingJob { is_retry: true, ..job });
        } else if self.rules.hunts && !job.is_hunt && failures.is_empty() {
            self.queue.borrow_mut().push_front(GradingJob { is_hunt: true, is_retry: false, ..job });
        } else {
            self.book.borrow_mut().rows[job.cell.row].grades[job.cell.column] = Grade::Judged(failures);
        }
        // The supervisor may be in the middle of replacing its worker.
        let grader = Rc::clone(self);
        wasm_bindgen_futures::spawn_local(async move { grader.run_next(worker) });
        let now = js_sys::Date::now();
        if self.queue.borrow().is_empty() || now - self.redrawn_at.get() > REDRAW_MS {
            self.redrawn_at.set(now);
            self.redraw.emit(());
        }
    }
}
