//! Spreads the seeds of a hunt over workers of their own, and stores its result. Each worker takes the next seed when it is free.

use super::failure_jobs::worker_count;
use crate::hooks::{ExtraWorker, announce_change};
use crate::services::use_services;
use crate::state::{HuntAction, HuntState, RunConfig, TaskState, with_whole_reports};
use crate::store::{HuntRecord, PassedProgram, Passes, ProgramOutcome, Survival, UnfinishedHunt, Verdicts};
use crate::supervisor::{JobOutcome, JobUpdate, Supervisor};
use gloo::timers::callback::Interval;
use std::cell::RefCell;
use std::ops::Range;
use std::rc::Rc;
use tracks::Task;
use worker_api::failure::{HuntPlan, HuntRun, TaskProgram};
use worker_api::{FailureRequest, Request};
use yew::prelude::*;

/// The page shows the results this often. Painting after each seed can cost more than the seed itself.
const PROGRESS_MS: u32 = 1_000;

/// Everything that a hunt needs, so that it can go on without its page.
#[derive(PartialEq)]
pub struct HuntJob {
    pub task: Rc<Task>,
    pub stage: Option<usize>,
    program: TaskProgram,
    is_as_graded: bool,
    workers: usize,
    stored: UnfinishedHunt,
}

impl HuntJob {
    /// Returns the hunt for the program of the last Run.
    pub fn after_run(task: &Rc<Task>, state: &TaskState) -> Option<Self> {
        let config = state.runs.config.as_ref()?;
        let record_at_start = HuntRecord::load(&task.id);
        let mut rechecks = record_at_start.rechecks(&task.card, state.stage.unwrap_or(1));
        // A bug can also come from a Run, or from a hunt that the course no longer has.
        rechecks.retain(|recheck| state.runs.hunts.contains(&recheck.scenario));
        let program = config.program.to_string();
        let stored = UnfinishedHunt {
            stage: state.stage,
            program,
            first_seed: config.seed,
            record_at_start,
            rechecks,
        };
        Some(Self::new(task, config, stored))
    }

    /// Returns the hunt that was running when its tab was closed.
    pub fn unfinished(task: &Task) -> Option<Self> {
        let stored = UnfinishedHunt::load(&task.id)?;
        let task = match stored.stage {
            Some(number) if (1..=task.stages().len()).contains(&number) => task.at_stage(number),
            Some(_) => return None,
            None => task.clone(),
        };
        Some(Self::new(&Rc::new(task), &RunConfig::new(&stored.program, stored.first_seed), stored))
    }

    fn new(task: &Rc<Task>, config: &RunConfig, stored: UnfinishedHunt) -> Self {
        Self {
            task: Rc::clone(task),
            stage: stored.stage,
            program: config.programs(task).own,
            is_as_graded: config.is_as_graded(),
            // The hunt runs in the background, so one core stays free.
            workers: (worker_count(config) - 1).max(1),
            stored,
        }
    }

    pub fn rechecks(&self) -> HuntAction {
        HuntAction::SetRechecks(self.stored.rechecks.clone())
    }

    fn save(&self, hunt: &HuntState) {
        let id = &self.task.id;
        if hunt.is_running() {
            return self.stored.save(id);
        }
        self.stored.remove(id);
        let whole = hunt.whole();
        if let Some(find) = whole.find {
            HuntRecord::default().with_effort(&find.0, whole.events).save(id);
            save_find(&self.task, &self.stored.program, find);
        } else if hunt.has_survived() {
            let stage = self.stage.unwrap_or(1);
            let survival = Survival { runs: whole.judged_runs(), crashes: whole.crashes, cuts: whole.cuts };
            let program = self.stored.program.clone();
            Passes::record(id, PassedProgram { program, passed: stage, survived: stage, survival });
            if self.is_as_graded {
                Verdicts::record(&self.task, stage, &self.stored.program, ProgramOutcome::Survived);
            }
            self.stored.record_at_start.with_survival(&self.task.card, stage).save(id);
            announce_change();
        }
    }
}

/// A tab that closes drops nothing, so only its hunts stay in the storage.
impl Drop for HuntJob {
    fn drop(&mut self) {
        self.stored.remove(&self.task.id);
    }
}

pub fn save_find(task: &Task, program: &str, find: HuntRun) {
    Passes::update(&task.id, |passes| passes.note_bug(program, task.card.stage_of_hunt(&find.0)));
    HuntRecord::load(&task.id).with_find(find).save(&task.id);
    announce_change();
}

struct SeedQueue {
    job: Rc<HuntJob>,
    job_number: u32,
    scenarios: Vec<String>,
    /// The positions of the seeds that no worker has taken.
    positions: RefCell<Range<u32>>,
    unshown: RefCell<Vec<HuntAction>>,
}

/// The work ends when this is dropped.
struct HuntWork {
    _workers: Vec<ExtraWorker>,
    _progress_timer: Interval,
}

impl SeedQueue {
    fn new(job: &Rc<HuntJob>, hunt: &HuntState) -> Self {
        let positions = RefCell::new(hunt.whole().runs as u32..u32::MAX);
        let scenarios = Vec::from_iter(hunt.rechecked_scenario());
        Self { job: Rc::clone(job), job_number: hunt.job, scenarios, positions, unshown: RefCell::default() }
    }

    fn start(self, supervisor: &Supervisor, on_action: Callback<HuntAction>) -> HuntWork {
        let queue = Rc::new(self);
        let workers: Vec<_> = (0..queue.job.workers).map(|_| ExtraWorker(supervisor.sibling())).collect();
        workers.iter().for_each(|worker| Rc::clone(&queue).feed(worker.0.clone()));
        let show = move || queue.unshown.take().into_iter().for_each(|action| on_action.emit(action));
        HuntWork { _workers: workers, _progress_timer: Interval::new(PROGRESS_MS, show) }
    }

    fn feed(self: Rc<Self>, supervisor: Supervisor) {
        let Some(position) = self.positions.borrow_mut().next() else { return };
        let plan = HuntPlan::one_run(self.job.stored.first_seed.wrapping_add(position.into()));
        let request = FailureRequest::Hunt {
            program: self.job.program.clone(),
            scenarios: self.scenarios.clone(),
            plan,
        };
        let worker = supervisor.clone();
        let on_update = Callback::from(move |update: JobUpdate| match update {
            JobUpdate::Finished(JobOutcome::Completed) => Rc::clone(&self).feed(worker.clone()),
            _ => self.unshown.borrow_mut().push(HuntAction::Update(self.job_number, position, update)),
        });
        supervisor.submit(&Request::Failure(Box::new(request)), with_whole_reports(on_update));
    }
}

/// The browser tests shorten each hunt that isn't their subject.
fn budget_in_tests() -> Option<u64> {
    let events = js_sys::Reflect::get(&js_sys::global(), &"netsplitHuntEvents".into());
    events.expect("the global object is an object").as_f64().map(|events| events as u64)
}

/// Works on the hunt while it is running and has a job.
#[hook]
pub fn use_hunt(job: Option<Rc<HuntJob>>, hunt: &HuntState, on_action: Callback<HuntAction>) {
    let supervisor = use_services().supervisor;
    let running = job.as_ref().filter(|_| hunt.is_running());
    use_memo(running.map(|_| hunt.job), |_| {
        running.map(|job| SeedQueue::new(job, hunt).start(&supervisor, on_action.clone()))
    });
    use_effect_with(running.map(|_| hunt.job), move |running| {
        if let Some(events) = running.and_then(|_| budget_in_tests()) {
            on_action.emit(HuntAction::SetBudget(events));
        }
    });
    let hunt = hunt.clone();
    // An equal hunt that this one supersedes takes the record with it, so the first result saves it once more.
    let moment = (hunt.phase.clone(), job.is_some(), hunt.runs.total.runs > 0);
    use_effect_with(moment, move |_| job.iter().for_each(|job| job.save(&hunt)));
}
