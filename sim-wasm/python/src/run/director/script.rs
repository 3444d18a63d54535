//! Implements the engine's [`Director`] with a Python scenario that is suspended at every `await`.

use super::cluster::ProgramProvider;
use super::evidence::unreadable::blame_message;
use super::exploring::variation::{TraceOracle, VariedRun};
use super::faults::schedule::{self, HostCaller, RunningSchedule, explain_schedule_error, untag_call};
use super::files::scenarios::{ScenarioDeclaration, Scenarios};
use super::host::DirectorHost;
use super::state::{PendingWait, ScenarioState};
use crate::interpreter::error::PythonError;
use crate::interpreter::host::{HostResponse, ReadyCall};
use crate::interpreter::resource_limits::SCENARIO_LIMIT;
use crate::interpreter::session::Interpreter;
use crate::interpreter::values::to_python;
use engine::{Director, DirectorInput, StopReason, World};
use monty_types::{ExcType, MontyObject};
use std::collections::BTreeMap;
use std::sync::Arc;
use trace::{Diagnostic, Figure, Origin, Outcome, Severity, TracebackFrame, Value};
use worker_api::failure::{Variation, VariedScenario};

/// A running scenario.
pub struct ScriptDirector {
    scenarios: Scenarios,
    name: String,
    interpreter: Interpreter,
    pub(super) state: ScenarioState,
    provider: Box<dyn ProgramProvider>,
    /// The traceback names of the scenario's files.
    script_names: Vec<String>,
    /// The learner's fault schedule, once it has started.
    fault_schedule: Option<RunningSchedule>,
    blocked_at: Option<String>,
}

impl ScriptDirector {
    /// Creates a director for the scenario called `name`.
    #[must_use]
    pub fn new(scenarios: Scenarios, name: &str, provider: Box<dyn ProgramProvider>) -> Self {
        metering::start_counting_memory();
        let VariedScenario { scenario: name, variation } =
            Variation::parse(name).unwrap_or(VariedScenario { scenario: name, variation: Variation::Seeds });
        let rules = scenarios.variation.clone().filter(|_| variation != Variation::Seeds);
        let mut state = ScenarioState::default();
        state.varied = rules.map(|rules| VariedRun { variation, rules, oracle: None });
        Self {
            scenarios,
            name: name.to_owned(),
            interpreter: Interpreter::new(0, SCENARIO_LIMIT),
            state,
            provider,
            script_names: Vec::new(),
            fault_schedule: None,
            blocked_at: None,
        }
    }

    /// Makes equal requests that a client sends in a row one part of the run. Programs of different designs need
    /// different numbers of retries, and only then do they give the later requests the same numbers.
    #[must_use]
    pub fn with_retries_as_one_part(mut self) -> Self {
        self.state.part_counts.last_bodies = Some(BTreeMap::new());
        self
    }

    /// Has no effect unless the run has varied requests.
    pub fn set_oracle(&mut self, oracle: Arc<dyn TraceOracle>) {
        if let Some(run) = &mut self.state.varied {
            run.oracle = Some(oracle);
        }
    }

    /// Returns the outcome so far of each evaluated check.
    #[must_use]
    pub const fn outcomes(&self) -> &BTreeMap<String, Outcome> {
        &self.state.outcomes
    }

    /// Returns what a check didn't look for, in any of its evaluations.
    #[must_use]
    pub fn blind_spots(&self, check: &str) -> Vec<String> {
        self.state.blind_spots.get(check).into_iter().flatten().cloned().collect()
    }

    /// Returns how often a check was evaluated, up to and including its first failure.
    #[must_use]
    pub fn evaluations(&self, check: &str) -> u64 {
        self.state.evaluations.get(check).copied().unwrap_or_default()
    }

    /// Returns the description of a search that has started, which the prelude documents.
    pub const fn take_search_setup(&mut self) -> Option<Value> {
        self.state.search.output.take()
    }

    /// Evaluates the properties of a search. Returns `None` after an error, which is then among the world's
    /// diagnostics.
    pub fn judge_state(&mut self, state: &Value, world: &mut World) -> Option<Value> {
        let call = self.state.search.waiter.take()?;
        self.state.reset_call_count();
        self.state.respond(call, HostResponse::Value(to_python(state)));
        if let Err(exception) = self.run_until_blocked(world) {
            self.fail_with(&exception, world);
        }
        self.state.search.output.take()
    }

    /// Returns the numbers recorded with `figure()`.
    #[must_use]
    pub fn figures(&self) -> &[Figure] {
        &self.state.figures
    }

    #[must_use]
    pub fn declarations(&self) -> &[ScenarioDeclaration] {
        &self.state.declarations
    }

    /// Returns whether the scenario function has returned.
    #[must_use]
    pub const fn is_done(&self) -> bool {
        self.state.is_done
    }

    /// Returns whether an error stopped the scenario. A diagnostic gives the reason.
    #[must_use]
    pub const fn has_failed(&self) -> bool {
        self.state.has_failed
    }

    /// Returns whether a `wait_for` is pending, whose trigger may never fire.
    #[must_use]
    pub fn is_waiting_for_trigger(&self) -> bool {
        self.state.waits.values().any(|wait| matches!(wait, PendingWait::Trigger { .. }))
    }

    /// Returns the line at which the scenario was waiting, if that wait is the likely cause of an early stop.
    #[must_use]
    pub fn blocked_at(&self) -> Option<&str> {
        self.blocked_at.as_deref()
    }

    fn start(&mut self, world: &mut World) -> Result<(), PythonError> {
        self.interpreter = Interpreter::new(world.choose(u64::MAX), SCENARIO_LIMIT);
        let mut host = DirectorHost::new(&mut self.state, world, &mut *self.provider, HostCaller::Scenario);
        self.scenarios.load(&mut self.interpreter, &mut host, &mut self.script_names)?;
        if !host.state.declarations.iter().any(|declaration| declaration.name == self.name) {
            let known: Vec<&str> =
                host.state.declarations.iter().map(|declaration| declaration.name.as_str()).collect();
            let message =
                format!("there is no scenario {:?} in the file. Available: {}", self.name, known.join(", "));
            return Err(PythonError::new(ExcType::ValueError, Some(message)));
        }
        if host.state.live.is_some() {
            self.interpreter.feed(super::live::PRELUDE, &mut host)?;
        }
        self.interpreter.feed(&format!("await _sim_main(\"{}\")", self.name), &mut host)
    }

    fn resume(&mut self, input: DirectorInput<'_>, world: &mut World) -> Result<(), PythonError> {
        if matches!(input, DirectorInput::Start) {
            self.start(world)?;
        } else {
            DirectorHost::new(&mut self.state, world, &mut *self.provider, HostCaller::Scenario)
                .on_input(input);
        }
        self.run_until_blocked(world)
    }

    fn run_until_blocked(&mut self, world: &mut World) -> Result<(), PythonError> {
        loop {
            if std::mem::take(&mut self.state.schedule.should_start) {
                self.start_fault_schedule(world);
            }
            if self.state.is_done || self.state.has_failed {
                return Ok(());
            }
            let Some(ReadyCall { call, response }) = self.state.next_response() else { return Ok(()) };
            let schedule::UntaggedCall { caller, call } = untag_call(call);
            let mut host = DirectorHost::new(&mut self.state, world, &mut *self.provider, caller);
            match caller {
                HostCaller::Scenario => self.interpreter.resolve(call, response, &mut host)?,
                HostCaller::FaultSchedule => self.resume_fault_schedule(call, response, world),
            }
        }
    }

    fn start_fault_schedule(&mut self, world: &mut World) {
        let seed = world.choose(u64::MAX);
        let mut host =
            DirectorHost::new(&mut self.state, world, &mut *self.provider, HostCaller::FaultSchedule);
        let Some(script) = &self.scenarios.fault_schedule else {
            host.finish_fault_schedule();
            return;
        };
        match schedule::start(script, seed, &mut host) {
            Ok(started) => self.fault_schedule = Some(started),
            Err(failed) => self.fail_fault_schedule(&failed.exception, &failed.file, world),
        }
    }

    /// Resumes the fault schedule, unless its time limit has passed.
    fn resume_fault_schedule(&mut self, call: u32, response: HostResponse, world: &mut World) {
        let mut host =
            DirectorHost::new(&mut self.state, world, &mut *self.provider, HostCaller::FaultSchedule);
        let Some(RunningSchedule { interpreter, file }) =
            self.fault_schedule.as_mut().filter(|_| host.is_fault_schedule_running())
        else {
            return;
        };
        if let Err(exception) = interpreter.resolve(call, response, &mut host) {
            let file = file.clone();
            self.fail_fault_schedule(&exception, &file, world);
        }
    }

    fn fail_fault_schedule(&mut self, exception: &PythonError, file: &str, world: &mut World) {
        if let Some(script) = self.scenarios.fault_schedule.as_ref().filter(|_| !self.state.is_taken_over()) {
            world.diagnose(explain_schedule_error(exception, script, file));
        }
        self.state.has_failed = true;
    }

    /// Returns the frames at which the scenario waits. Only exceptions carry a traceback, so this raises one,
    /// and the scenario can't continue.
    fn interrupt_for_traceback(&mut self, world: &mut World) -> Vec<TracebackFrame> {
        let Some(call) = self.state.last_pending() else { return Vec::new() };
        let mut host = DirectorHost::new(&mut self.state, world, &mut *self.provider, HostCaller::Scenario);
        let stop = HostResponse::Raise(ExcType::KeyboardInterrupt, String::new());
        match self.interpreter.resolve(call, stop, &mut host) {
            Ok(()) => Vec::new(),
            Err(exception) => self.scenarios.files.explain(&exception, &self.script_names).frames,
        }
    }

    fn fail_with(&mut self, exception: &PythonError, world: &mut World) -> bool {
        // The viewer may have caused the error, so nobody gets the blame.
        self.state.has_failed |= self.state.is_taken_over();
        if self.state.is_done || self.state.has_failed {
            return false;
        }
        let files = &self.scenarios.files;
        let names = &self.script_names;
        if let Some(cause) = blame_message(exception, &files.code_near(exception, names), world) {
            world.diagnose(cause);
        }
        self.fail(files.explain(exception, names), world)
    }

    /// Stops the scenario with a diagnostic, and returns `false` for [`Director::handle`].
    fn fail(&mut self, diagnostic: Diagnostic, world: &mut World) -> bool {
        // A finished scenario may raise while its waiting workers are torn down. A failed one already has a
        // diagnostic.
        if !self.state.is_done && !self.state.has_failed {
            world.diagnose(diagnostic);
            self.state.has_failed = true;
        }
        false
    }
}

impl Director for ScriptDirector {
    fn handle(&mut self, input: DirectorInput<'_>, world: &mut World) -> bool {
        if matches!(input, DirectorInput::Time { .. })
            && let Err(reason) = self.state.count_wakeup(world.now())
        {
            let frames = self.interrupt_for_traceback(world);
            return self.fail(Diagnostic { frames, ..endless_loop_error(reason) }, world);
        }
        if let Err(exception) = self.resume(input, world) {
            return self.fail_with(&exception, world);
        }
        !self.state.is_done && !self.state.has_failed
    }

    fn on_early_stop(&mut self, stop_reason: &StopReason, world: &mut World) {
        if self.state.is_done || self.state.has_failed {
            return;
        }
        self.state.enqueue_job(MontyObject::string("raise_unawaited"));
        if let Err(exception) = self.run_until_blocked(world) {
            self.fail_with(&exception, world);
            return;
        }
        let frames = self.interrupt_for_traceback(world);
        if *stop_reason == StopReason::Aborted && self.state.requests.is_livelocked() {
            world.clear_fatal_diagnostics();
            self.fail(
                Diagnostic {
                    frames,
                    advice: Some(LIVELOCK_ADVICE.to_owned()),
                    ..endless_loop_error(LIVELOCK_MESSAGE)
                },
                world,
            );
        } else if *stop_reason == StopReason::Idle
            || world.now() >= world.limits().time_max
            || self.state.is_polling()
        {
            self.blocked_at = frames.last().map(|frame| format!("line {}: `{}`", frame.line, frame.code));
        }
    }

    fn fork(&self) -> Option<Self> {
        Some(Self {
            scenarios: self.scenarios.clone(),
            name: self.name.clone(),
            interpreter: self.interpreter.fork()?,
            state: self.state.clone(),
            provider: self.provider.fork()?,
            script_names: self.script_names.clone(),
            fault_schedule: match &self.fault_schedule {
                Some(running) => Some(RunningSchedule {
                    interpreter: running.interpreter.fork()?,
                    file: running.file.clone(),
                }),
                None => None,
            },
            blocked_at: self.blocked_at.clone(),
        })
    }
}

const LIVELOCK_MESSAGE: &str = "the scenario sends requests without end, and no simulated time passes";

const LIVELOCK_ADVICE: &str = "Wait between two requests, `await sleep(1)`, or give clients a latency: \
                             `cluster(clients=constant(1))`.";

fn endless_loop_error(message: &str) -> Diagnostic {
    let advice = "Look for a `sleep` in a loop that never ends.";
    Diagnostic::new(Severity::Fatal, Origin::Scenario, message.to_owned(), Some(advice.to_owned()))
}
