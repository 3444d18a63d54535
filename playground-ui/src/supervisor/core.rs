//! The supervisor's decisions, without a browser: what happened goes in, what to do comes out.
//!
//! One worker works, one spare waits so that a replacement is instant. A worker that is replaced is
//! killed first, and whatever it still says is ignored by its generation number.

use std::collections::VecDeque;
use trace::protocol::Response;

/// Nothing heard for so long: the learner is asked whether to wait.
pub const SLOW_AFTER_MS: f64 = 3_000.0;
/// Nothing heard for so long: the run is ended.
pub const SILENCE_MS_MAX: f64 = 60_000.0;
/// A worker that has grown beyond this is replaced after its run: its memory never shrinks.
const MEMORY_BYTES_MAX: f64 = 256e6;
/// So many workers that die before their first word mean that none will ever work here.
const STARTUP_FAILURES_MAX: u32 = 3;

/// A job's number.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct JobId(pub u32);

/// A worker's number.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Generation(pub u32);

/// What happened.
#[derive(Debug, Clone, PartialEq)]
pub enum SupervisorInput {
    /// Somebody wants a job done.
    Submit(JobId),
    /// Somebody does not want a job any more.
    Cancel(JobId),
    /// The worker's code is there and compiled.
    Loaded,
    /// The worker's code cannot be had.
    LoadFailed(String),
    /// A worker said something.
    Response(Generation, Box<Response>),
    /// A worker has answered its request whole; its memory has so many bytes.
    Finished(Generation, f64),
    /// A worker died.
    Crashed(Generation, String),
    /// Time went by.
    Tick,
}

/// What to do.
#[derive(Debug, Clone, PartialEq)]
pub enum SupervisorEffect {
    /// Start a worker.
    Spawn(Generation),
    /// Terminate a worker.
    Kill(Generation),
    /// Give a job to a worker.
    Post(Generation, JobId),
    /// Tell whoever asked.
    Notify(JobId, JobUpdate),
}

/// What whoever asked is told.
#[derive(Debug, Clone, PartialEq)]
pub enum JobUpdate {
    /// The worker's answer, or a part of it.
    Response(Box<Response>),
    /// It takes long; the learner may stop it or wait.
    Slow,
    /// That was all.
    Finished(JobOutcome),
}

/// How a job ended.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum JobOutcome {
    /// As it should.
    Completed,
    /// The learner stopped it.
    Cancelled,
    /// Nothing was heard of it for too long.
    TimedOut,
    /// It ran out of memory that a worker may have.
    OutOfMemory,
    /// Its calls or its values were nested too deep.
    StackOverflow,
    /// The simulator cannot be loaded.
    LoadFailed(String),
    /// The simulator is of another release than the page.
    Outdated,
    /// A bug of the playground.
    InternalError(String),
}

#[derive(Debug, Clone, Copy)]
struct WorkerSlot {
    generation: Generation,
    is_ready: bool,
}

#[derive(Debug, Clone, Copy)]
struct RunningJob {
    job: JobId,
    last_activity_ms: f64,
    reported_slow: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Default)]
enum CodeStatus {
    #[default]
    Loading,
    Loaded,
    Unusable(JobOutcome),
}

/// The supervisor.
#[derive(Debug, Default)]
pub struct SupervisorCore {
    build: String,
    code: CodeStatus,
    active: Option<WorkerSlot>,
    spare: Option<WorkerSlot>,
    last_generation: u32,
    startup_failures: u32,
    queue: VecDeque<JobId>,
    running: Option<RunningJob>,
    effects: Vec<SupervisorEffect>,
}

impl SupervisorCore {
    /// A supervisor of workers that must be of this build.
    pub fn new(build: String) -> Self {
        Self { build, ..Self::default() }
    }

    /// Whether time must be told: something is being worked on.
    pub const fn needs_ticks(&self) -> bool {
        self.running.is_some()
    }

    /// Whether the worker's code could not be had; asking again is worth a new attempt.
    pub const fn has_load_failed(&self) -> bool {
        matches!(self.code, CodeStatus::Unusable(JobOutcome::LoadFailed(_)))
    }

    /// Forgets that the worker's code could not be had.
    pub fn retry_load(&mut self) {
        self.code = CodeStatus::Loading;
    }

    /// Decides what to do about what happened at `now_ms`.
    pub fn handle(&mut self, now_ms: f64, input: SupervisorInput) -> Vec<SupervisorEffect> {
        match input {
            SupervisorInput::Submit(job) => self.queue.push_back(job),
            SupervisorInput::Cancel(job) => self.cancel(job),
            SupervisorInput::Loaded => self.code = CodeStatus::Loaded,
            SupervisorInput::LoadFailed(reason) => self.disable(JobOutcome::LoadFailed(reason)),
            SupervisorInput::Response(generation, response) => self.on_response(now_ms, generation, response),
            SupervisorInput::Finished(generation, memory_bytes) => self.on_finished(generation, memory_bytes),
            SupervisorInput::Crashed(generation, message) => self.on_crash(generation, &message),
            SupervisorInput::Tick => self.on_tick(now_ms),
        }
        self.schedule(now_ms);
        std::mem::take(&mut self.effects)
    }

    /// Whatever can be begun is begun.
    fn schedule(&mut self, now_ms: f64) {
        if let CodeStatus::Unusable(outcome) = self.code.clone() {
            while let Some(job) = self.queue.pop_front() {
                self.notify(job, JobUpdate::Finished(outcome.clone()));
            }
            return;
        }
        if self.code != CodeStatus::Loaded {
            return;
        }
        if self.active.is_none() {
            self.active = self.spare.take().or_else(|| Some(self.spawn()));
        }
        let Some(WorkerSlot { generation, is_ready: true }) = self.active else { return };
        if self.running.is_none()
            && let Some(job) = self.queue.pop_front()
        {
            self.running = Some(RunningJob { job, last_activity_ms: now_ms, reported_slow: false });
            self.effects.push(SupervisorEffect::Post(generation, job));
        }
        if self.spare.is_none() {
            self.spare = Some(self.spawn());
        }
    }

    fn spawn(&mut self) -> WorkerSlot {
        self.last_generation += 1;
        let generation = Generation(self.last_generation);
        self.effects.push(SupervisorEffect::Spawn(generation));
        WorkerSlot { generation, is_ready: false }
    }

    fn notify(&mut self, job: JobId, update: JobUpdate) {
        self.effects.push(SupervisorEffect::Notify(job, update));
    }

    fn is_active(&self, generation: Generation) -> bool {
        self.active.is_some_and(|worker| worker.generation == generation)
    }

    fn cancel(&mut self, job: JobId) {
        if self.running.is_some_and(|running| running.job == job) {
            self.finish_job(JobOutcome::Cancelled);
            self.kill_active();
        } else if let Some(index) = self.queue.iter().position(|queued| *queued == job) {
            self.queue.remove(index);
            self.notify(job, JobUpdate::Finished(JobOutcome::Cancelled));
        }
    }

    fn on_response(&mut self, now_ms: f64, generation: Generation, response: Box<Response>) {
        if let Response::Ready { build } = response.as_ref() {
            return self.on_ready(generation, build);
        }
        if !self.is_active(generation) {
            return;
        }
        if let Response::InternalError { message } = response.as_ref() {
            self.finish_job(JobOutcome::InternalError(message.clone()));
            return self.kill_active();
        }
        if let Some(running) = &mut self.running {
            running.last_activity_ms = now_ms;
            running.reported_slow = false;
            let job = running.job;
            self.notify(job, JobUpdate::Response(response));
        }
    }

    fn on_ready(&mut self, generation: Generation, build: &str) {
        if build != self.build {
            return self.disable(JobOutcome::Outdated);
        }
        self.startup_failures = 0;
        for worker in self.active.iter_mut().chain(&mut self.spare) {
            worker.is_ready |= worker.generation == generation;
        }
    }

    fn on_finished(&mut self, generation: Generation, memory_bytes: f64) {
        if self.is_active(generation) {
            self.finish_job(JobOutcome::Completed);
            if memory_bytes > MEMORY_BYTES_MAX {
                self.kill_active();
            }
        }
    }

    fn on_crash(&mut self, generation: Generation, message: &str) {
        let was_ready = [self.active, self.spare]
            .iter()
            .flatten()
            .any(|worker| worker.generation == generation && worker.is_ready);
        if self.is_active(generation) {
            self.finish_job(classify_crash(message));
            self.kill_active();
        } else if self.spare.is_some_and(|worker| worker.generation == generation) {
            self.spare = None;
            self.effects.push(SupervisorEffect::Kill(generation));
        } else {
            return;
        }
        self.startup_failures += u32::from(!was_ready);
        if self.startup_failures >= STARTUP_FAILURES_MAX {
            self.disable(JobOutcome::LoadFailed(message.to_owned()));
        }
    }

    fn on_tick(&mut self, now_ms: f64) {
        let Some(running) = &mut self.running else { return };
        let silent_ms = now_ms - running.last_activity_ms;
        if silent_ms > SILENCE_MS_MAX {
            self.finish_job(JobOutcome::TimedOut);
            self.kill_active();
        } else if silent_ms > SLOW_AFTER_MS && !running.reported_slow {
            running.reported_slow = true;
            let job = running.job;
            self.notify(job, JobUpdate::Slow);
        }
    }

    fn finish_job(&mut self, outcome: JobOutcome) {
        if let Some(running) = self.running.take() {
            self.notify(running.job, JobUpdate::Finished(outcome));
        }
    }

    fn kill_active(&mut self) {
        if let Some(worker) = self.active.take() {
            self.effects.push(SupervisorEffect::Kill(worker.generation));
        }
    }

    fn disable(&mut self, outcome: JobOutcome) {
        self.finish_job(outcome.clone());
        self.kill_active();
        if let Some(worker) = self.spare.take() {
            self.effects.push(SupervisorEffect::Kill(worker.generation));
        }
        self.code = CodeStatus::Unusable(outcome);
    }
}

/// Why a worker died. A panic says so before it traps; a trap without a word is memory or depth.
fn classify_crash(message: &str) -> JobOutcome {
    let lower = message.to_ascii_lowercase();
    let has = |word| lower.contains(word);
    if has("call stack") || has("recursion") || has("out of bounds") {
        JobOutcome::StackOverflow
    } else if has("unreachable") || has("memory") {
        JobOutcome::OutOfMemory
    } else {
        JobOutcome::InternalError(message.to_owned())
    }
}

#[cfg(test)]
#[path = "core_tests.rs"]
mod tests;
