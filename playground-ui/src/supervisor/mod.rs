//! The one door to the simulation worker. The page never runs a learner's code itself: it asks here,
//! and whatever that code does, stopping it takes effect at once and the next job works.
//!
//! `core` decides, `desk` does: only the second knows a browser.

mod core;
mod worker;

pub use self::core::{End, JobId, JobUpdate};
pub use worker::in_words;

use self::core::{Core, Effect, Generation, Input};
use crate::fetch;
use gloo::timers::callback::Interval;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use trace::protocol::Request;
use worker::{WorkerCode, WorkerHandle};
use yew::Callback;

/// How often time is told while something is worked on.
const TICK_MS: u32 = 250;

/// The supervisor, shared by all who ask.
#[derive(Clone)]
pub struct Supervisor {
    shared: Rc<RefCell<Shared>>,
}

struct Shared {
    core: Core,
    code: Option<Rc<WorkerCode>>,
    desks: BTreeMap<u32, WorkerHandle>,
    jobs: BTreeMap<u32, Job>,
    last_job_id: u32,
    loading: bool,
    ticking: Option<Interval>,
}

struct Job {
    request: Vec<u8>,
    on_update: Callback<JobUpdate>,
}

impl PartialEq for Supervisor {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.shared, &other.shared)
    }
}

impl Supervisor {
    /// A supervisor that has not loaded anything yet.
    pub fn new() -> Self {
        let shared = Shared {
            core: Core::new(fetch::build_id()),
            code: None,
            desks: BTreeMap::new(),
            jobs: BTreeMap::new(),
            last_job_id: 0,
            loading: false,
            ticking: None,
        };
        Self { shared: Rc::new(RefCell::new(shared)) }
    }

    /// Begins to load the worker's code, so that it is there when it is needed.
    pub fn warm_up(&self) {
        let mut shared = self.shared.borrow_mut();
        if shared.core.is_unusable() {
            shared.core.retry_load();
        } else if shared.loading || shared.code.is_some() {
            return;
        }
        shared.loading = true;
        drop(shared);
        let this = self.clone();
        wasm_bindgen_futures::spawn_local(async move {
            let loaded = WorkerCode::load().await;
            this.shared.borrow_mut().loading = false;
            match loaded {
                Ok(code) => {
                    this.shared.borrow_mut().code = Some(Rc::new(code));
                    this.happened(Input::Loaded);
                }
                Err(why) => this.happened(Input::NotLoaded(why)),
            }
        });
    }

    /// Asks for something; `news` hears of it until it is over.
    pub fn submit(&self, request: &Request, on_update: Callback<JobUpdate>) -> JobId {
        let mut shared = self.shared.borrow_mut();
        shared.last_job_id += 1;
        let job = JobId(shared.last_job_id);
        // Plain data with owned strings always encodes; an empty request would be answered as a bug.
        let request = postcard::to_allocvec(request).unwrap_or_default();
        shared.jobs.insert(job.0, Job { request, on_update });
        drop(shared);
        self.warm_up();
        self.happened(Input::Submit(job));
        job
    }

    /// Ends a job at once, whatever it is doing.
    pub fn cancel(&self, job: JobId) {
        self.happened(Input::Cancel(job));
    }

    fn happened(&self, input: Input) {
        let effects = self.shared.borrow_mut().core.handle(js_sys::Date::now(), input);
        for effect in effects {
            self.carry_out(effect);
        }
        self.keep_time();
    }

    fn carry_out(&self, effect: Effect) {
        match effect {
            Effect::Spawn(generation) => self.spawn(generation),
            Effect::Kill(generation) => {
                let worker = self.shared.borrow_mut().desks.remove(&generation.0);
                if let Some(worker) = worker {
                    worker.terminate();
                    // It may be this very desk's callback that is running: it is let go of afterwards.
                    wasm_bindgen_futures::spawn_local(async move { drop(worker) });
                }
            }
            Effect::Post(generation, job) => {
                let shared = self.shared.borrow();
                if let (Some(worker), Some(job)) = (shared.desks.get(&generation.0), shared.jobs.get(&job.0))
                {
                    worker.post(&job.request);
                }
            }
            Effect::Notify(job, update) => self.notify(job, update),
        }
    }

    /// The callback may ask again, so nothing may be borrowed while it runs.
    fn notify(&self, job: JobId, update: JobUpdate) {
        let callback = if matches!(update, JobUpdate::Over(_)) {
            self.shared.borrow_mut().jobs.remove(&job.0).map(|job| job.on_update)
        } else {
            self.shared.borrow().jobs.get(&job.0).map(|job| job.on_update.clone())
        };
        if let Some(callback) = callback {
            callback.emit(update);
        }
    }

    fn spawn(&self, generation: Generation) {
        let code = self.shared.borrow().code.clone();
        let this = self.clone();
        let report = Callback::from(move |input| this.happened(input));
        match code.as_ref().map(|code| WorkerHandle::open(code, generation, report)) {
            Some(Ok(worker)) => {
                self.shared.borrow_mut().desks.insert(generation.0, worker);
            }
            Some(Err(why)) => self.happened_later(Input::Died(generation, why)),
            None => {}
        }
    }

    /// For what is found out while effects are carried out.
    fn happened_later(&self, input: Input) {
        let this = self.clone();
        wasm_bindgen_futures::spawn_local(async move { this.happened(input) });
    }

    fn keep_time(&self) {
        let mut shared = self.shared.borrow_mut();
        if !shared.core.needs_ticks() {
            shared.ticking = None;
        } else if shared.ticking.is_none() {
            let this = self.clone();
            shared.ticking = Some(Interval::new(TICK_MS, move || this.happened(Input::Tick)));
        }
    }
}
