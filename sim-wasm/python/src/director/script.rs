//! A scenario as an engine director: its Python, suspended at every `await`.

use super::cluster::ProgramProvider;
use super::fault_schedule::{self, HostCaller, blown_out, unmarked};
use super::host::DirectorHost;
use super::powers::{methods, object_of};
use super::scenarios::{Declared, Scenarios};
use super::state::{ScenarioState, Verdict, Waits};
use crate::explain;
use crate::session::{Brake, HostResponse, Session, TOO_MANY_CALLS};
use crate::source::Script;
use engine::{Director, DirectorInput, StopReason, World};
use monty_types::{ExcType, MontyException, MontyObject};
use std::collections::BTreeMap;
use std::time::Duration;
use trace::{Diagnostic, Figure, Origin, Severity, TracebackFrame};

/// How long the code of a scenario may compute in all. It is trusted, but it reads whole traces, and a program can
/// make these long. A native runner rather waits out a busy machine.
pub(super) const BRAKE: Brake = Brake::Source(COMPUTES_MAX);

const COMPUTES_MAX: Duration = Duration::from_secs(if cfg!(target_arch = "wasm32") { 20 } else { 30 });

/// A scenario being played.
pub struct ScriptDirector {
    scenarios: Scenarios,
    name: String,
    session: Session,
    state: ScenarioState,
    provider: Box<dyn ProgramProvider>,
    /// What tracebacks call the scenario's files.
    fed: Vec<String>,
    /// The learner's storm while it rages, and what tracebacks call it.
    fault_schedule: Option<(Session, String)>,
    /// Where the scenario waited when its run came to no end of its own.
    waited_at: Option<String>,
}

impl ScriptDirector {
    /// A scenario by name, and who plays its nodes.
    #[must_use]
    pub fn new(scenarios: Scenarios, name: &str, provider: Box<dyn ProgramProvider>) -> Self {
        Self {
            scenarios,
            name: name.to_owned(),
            session: Session::new(0, BRAKE),
            state: ScenarioState::default(),
            provider,
            fed: Vec::new(),
            fault_schedule: None,
            waited_at: None,
        }
    }

    /// What was checked so far: by check, how it stands.
    #[must_use]
    pub const fn verdicts(&self) -> &BTreeMap<String, Verdict> {
        &self.state.verdicts
    }

    /// What was measured to be seen.
    #[must_use]
    pub fn figures(&self) -> &[Figure] {
        &self.state.figures
    }

    /// What the file declares.
    #[must_use]
    pub fn declared(&self) -> &[Declared] {
        &self.state.declared
    }

    /// Whether the scenario came to its own end.
    #[must_use]
    pub const fn is_done(&self) -> bool {
        self.state.done
    }

    /// Whether it could not go on: a diagnostic says why.
    #[must_use]
    pub const fn is_broken(&self) -> bool {
        self.state.broken
    }

    /// Whether it waits for a moment of the run, which may never come.
    #[must_use]
    pub fn is_waiting_for_trigger(&self) -> bool {
        self.state.waits.values().any(|waits| matches!(waits, Waits::Trigger { .. }))
    }

    /// The line at which the scenario still waited when its run was ended, where that tells something.
    #[must_use]
    pub fn waited_at(&self) -> Option<&str> {
        self.waited_at.as_deref()
    }

    fn begin(&mut self, world: &mut World) -> Result<(), MontyException> {
        self.session = Session::new(world.choose(u64::MAX), BRAKE);
        let mut host = DirectorHost::new(&mut self.state, world, &mut *self.provider, HostCaller::Scenario);
        self.scenarios.load(&mut self.session, &mut host, &mut self.fed)?;
        if !host.state.declared.iter().any(|declared| declared.name == self.name) {
            let known: Vec<&str> =
                host.state.declared.iter().map(|declared| declared.name.as_str()).collect();
            let message =
                format!("there is no scenario {:?} in the file; there is {}", self.name, known.join(", "));
            return Err(MontyException::new(ExcType::ValueError, Some(message)));
        }
        self.session.feed(&format!("await _sim_main(\"{}\")", self.name), &mut host)
    }

    fn go_on(&mut self, input: DirectorInput<'_>, world: &mut World) -> Result<(), MontyException> {
        if matches!(input, DirectorInput::Start) {
            self.begin(world)?;
        } else {
            DirectorHost::new(&mut self.state, world, &mut *self.provider, HostCaller::Scenario)
                .on_input(input);
        }
        self.pump(world)
    }

    fn pump(&mut self, world: &mut World) -> Result<(), MontyException> {
        loop {
            if std::mem::take(&mut self.state.schedule.begins) {
                self.start_fault_schedule(world);
            }
            if self.state.done || self.state.broken {
                return Ok(());
            }
            let Some((call, response)) = self.state.next_response() else { return Ok(()) };
            let (caller, call) = unmarked(call);
            let mut host = DirectorHost::new(&mut self.state, world, &mut *self.provider, caller);
            match caller {
                HostCaller::Scenario => self.session.resolve(call, response, &mut host)?,
                HostCaller::FaultSchedule => self.resume_fault_schedule(call, response, world),
            }
        }
    }

    // ---- the learner's storm -------------------------------------------------------------------

    fn start_fault_schedule(&mut self, world: &mut World) {
        let seed = world.choose(u64::MAX);
        let mut host =
            DirectorHost::new(&mut self.state, world, &mut *self.provider, HostCaller::FaultSchedule);
        let Some(script) = &self.scenarios.fault_schedule else {
            host.finish_fault_schedule();
            return;
        };
        match fault_schedule::begin(script, seed, &mut host) {
            Ok(begun) => self.fault_schedule = Some(begun),
            Err((exception, file)) => self.fail_fault_schedule(&exception, &file, world),
        }
    }

    /// A storm whose time is over is not answered any more.
    fn resume_fault_schedule(&mut self, call: u32, response: HostResponse, world: &mut World) {
        let mut host =
            DirectorHost::new(&mut self.state, world, &mut *self.provider, HostCaller::FaultSchedule);
        let Some((session, file)) = self.fault_schedule.as_mut().filter(|_| host.is_fault_schedule_running())
        else {
            return;
        };
        if let Err(exception) = session.resolve(call, response, &mut host) {
            let file = file.clone();
            self.fail_fault_schedule(&exception, &file, world);
        }
    }

    fn fail_fault_schedule(&mut self, exception: &MontyException, file: &str, world: &mut World) {
        if let Some(script) = &self.scenarios.fault_schedule {
            world.diagnose(blown_out(exception, script, file));
        }
        self.state.broken = true;
    }

    /// The lines at which the scenario waits. It does not go on after this: only an exception has lines.
    fn waits_at(&mut self, world: &mut World) -> Vec<TracebackFrame> {
        let Some(call) = self.state.last_pending() else { return Vec::new() };
        let mut host = DirectorHost::new(&mut self.state, world, &mut *self.provider, HostCaller::Scenario);
        let stop = HostResponse::Raise(ExcType::KeyboardInterrupt, String::new());
        match self.session.resolve(call, stop, &mut host) {
            Ok(()) => Vec::new(),
            Err(exception) => self.scenarios.files.explain(&exception, &self.fed).frames,
        }
    }

    /// The scenario cannot go on.
    fn breaks(&mut self, why: Diagnostic, world: &mut World) -> bool {
        // The end of a done scenario may tear down workers that still wait; a program that cannot be run
        // has been told why.
        if !self.state.done && !self.state.broken {
            world.diagnose(why);
            self.state.broken = true;
        }
        false
    }
}

impl Director for ScriptDirector {
    fn handle(&mut self, input: DirectorInput<'_>, world: &mut World) -> bool {
        if matches!(input, DirectorInput::Time { .. })
            && let Err(why) = self.state.woken(world.now())
        {
            let frames = self.waits_at(world);
            return self.breaks(Diagnostic { frames, ..stopped(why) }, world);
        }
        if let Err(exception) = self.go_on(input, world) {
            let why = self.scenarios.files.explain(&exception, &self.fed);
            return self.breaks(why, world);
        }
        !self.state.done && !self.state.broken
    }

    fn on_early_stop(&mut self, ended: &StopReason, world: &mut World) {
        if self.state.done || self.state.broken {
            return;
        }
        self.state.act(MontyObject::string("unheard"));
        if let Err(exception) = self.pump(world) {
            let why = self.scenarios.files.explain(&exception, &self.fed);
            self.breaks(why, world);
            return;
        }
        let frames = self.waits_at(world);
        if *ended == StopReason::Aborted && self.state.calls.stand_still() {
            world.clear_fatal_diagnostics();
            self.breaks(
                Diagnostic { frames, advice: Some(LET_TIME_PASS.to_owned()), ..stopped(LIVELOCK_MESSAGE) },
                world,
            );
        } else if *ended == StopReason::Idle || world.now() >= world.limits().time_max {
            self.waited_at = frames.last().map(|frame| format!("line {}: `{}`", frame.line, frame.code));
        }
    }

    fn fork(&self) -> Option<Self> {
        Some(Self {
            scenarios: self.scenarios.clone(),
            name: self.name.clone(),
            session: self.session.fork()?,
            state: self.state.clone(),
            provider: self.provider.fork()?,
            fed: self.fed.clone(),
            fault_schedule: match &self.fault_schedule {
                Some((session, file)) => Some((session.fork()?, file.clone())),
                None => None,
            },
            waited_at: self.waited_at.clone(),
        })
    }
}

const TOO_LONG: &str = "Look first how many messages the program sends: the checks read them all. If these are few, \
                        the scenario has a loop that never ends.";

const NO_ASYNCIO: &str = "Import `gather` and `start` from `sim`: `start(...)` begins work in the background, and gives \
                          what is awaited for its end.";

const NO_FRACTION: &str = "`now()` and other times can have a fraction: write `int(now())`.";

/// What ended a scenario, for its author, and for whoever's program made it too long.
pub(super) fn explain_exception(exception: &MontyException, script: &Script, file: &str) -> Diagnostic {
    let mut diagnostic = explain::diagnostic(exception, &[(script, file)], Severity::Fatal);
    let message = exception.message().unwrap_or_default();
    if let Some(missing) = missing_power(message) {
        (diagnostic.message, diagnostic.advice) = missing;
        return diagnostic;
    }
    let known = [("module 'asyncio'", NO_ASYNCIO), ("interpreted as an integer", NO_FRACTION)];
    if let Some((_, advice)) = known.iter().find(|(pattern, _)| message.contains(pattern)) {
        diagnostic.advice = Some((*advice).to_owned());
    }
    let summary = match exception.exc_type() {
        ExcType::TimeoutError if message.contains("time limit exceeded") => {
            let seconds = COMPUTES_MAX.as_secs();
            diagnostic.message = format!("the scenario does not come to an end: it computed for {seconds} s");
            diagnostic.advice = Some(TOO_LONG.to_owned());
            return diagnostic;
        }
        ExcType::TimeoutError if message == TOO_MANY_CALLS => {
            "the scenario does not come to an end: it makes calls without waiting".to_owned()
        }
        ExcType::MemoryError => "the scenario ran out of memory".to_owned(),
        _ => return diagnostic,
    };
    diagnostic.message = summary;
    diagnostic.advice =
        Some("Look for a loop that never ends, or for something that grows without end.".to_owned());
    diagnostic
}

/// What is said and advised about a method that an object does not have.
fn missing_power(message: &str) -> Option<(String, Option<String>)> {
    let (class, rest) = message.strip_prefix('\'')?.split_once("' object has no attribute '")?;
    let object = object_of(class)?;
    let wanted = rest.trim_end_matches('\'');
    let known: Vec<String> = methods(object).into_iter().collect();
    let advice = format!(
        "There is {}.",
        known.iter().map(|method| format!("{object}.{method}")).collect::<Vec<_>>().join(", ")
    );
    Some((format!("{object} has no `{wanted}`"), Some(advice)))
}

const LIVELOCK_MESSAGE: &str = "the scenario sends requests without end, and no simulated time passes";

const LET_TIME_PASS: &str = "Wait between two requests, `await sleep(1)`, or give clients a latency: \
                             `cluster(clients=constant(1))`.";

/// A scenario that waits without end.
fn stopped(message: &str) -> Diagnostic {
    Diagnostic {
        severity: Severity::Fatal,
        origin: Origin::Scenario,
        process: None,
        event: None,
        message: message.to_owned(),
        advice: Some("Look for a `sleep` in a loop that never ends.".to_owned()),
        frames: Vec::new(),
        count: 1,
    }
}
