//! A storm that a learner wrote: a program of faults and waiting, let loose by a scenario on nodes that are not the
//! learner's. It runs in an interpreter of its own, so that its names and the scenario's never meet, and it may use
//! what makes trouble and nothing that judges, plays or looks inside.
//!
//! Its calls come to the same host as the scenario's. A number that no other session gives tells whose a waiting call
//! is.

use super::arguments::{Arguments, PyError};
use super::functions::generated_prelude;
use super::host::{DirectorHost, HostResult, time_to_python};
use super::queries::dict;
use super::scenarios::PRELUDE;
use super::script::explain_exception;
use super::state::PendingWait;
use crate::explain;
use crate::interpreter::{HostResponse, Interpreter, TimeLimit};
use crate::source::PythonScript;
use monty_types::{CallArgs, ExcType, MontyException, MontyObject};
use trace::{Diagnostic, Origin, Time};

/// What marks a waiting call as a storm's.
const SCHEDULE_CALL_BIT: u32 = 1 << 31;

/// Objects all of whose methods make trouble, end it, or look at a machine from outside.
const ALLOWED_OBJECTS: [&str; 4] = ["net.", "fault.", "clock.", "disks."];

/// What a storm may do besides.
const TIME_FUNCTIONS: [&str; 3] = ["sleep", "now", "moment"];

/// What would decide the outcome instead of the weather.
const FORBIDDEN: [&str; 8] = [
    "net.authenticated",
    "net.tap",
    "net.through",
    "fault.lies",
    "fault.honest",
    "fault.steal",
    "fault.leave",
    "fault.replace",
];

/// What does no harm: it ends trouble, or only looks.
const HARMLESS: [&str; 9] = [
    "net.mend",
    "net.heal",
    "fault.restart",
    "fault.resume",
    "clock.read",
    "clock.true_time",
    "disks.files",
    "disks.durable",
    "disks.counters",
];

/// How long it may rage, unless it is said.
const DEFAULT_DURATION: Time = Time::from_ms(60_000);

/// Harmful calls that are kept; more are counted and forgotten.
const ACTIONS_MAX: usize = 10_000;

/// Who makes a call.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum HostCaller {
    /// The scenario.
    Scenario,
    /// The learner's storm.
    FaultSchedule,
}

/// What is known of the storm of a run.
#[derive(Debug, Default, Clone)]
pub struct FaultScheduleState {
    /// The scenario's call that waits for its end, and the token of its time limit.
    waiter: Option<(u32, u64)>,
    /// Whether it is to begin.
    pub(super) should_start: bool,
    /// What it did that does harm, in order.
    actions: Vec<InjectedFault>,
}

#[derive(Debug, Clone)]
struct InjectedFault {
    name: String,
    at: Time,
}

/// Whether a call that can do harm ends it instead: nothing more is lost, a node is as fast as it was.
fn ends_fault(name: &str, raw_args: &CallArgs) -> bool {
    let (position, parameter) = match name {
        "net.loss" | "net.duplicate" | "net.corrupt" | "net.reorder" => (0, "chance"),
        "fault.slow" => (1, "percent"),
        "clock.skew" | "clock.drift" | "clock.uncertainty" => {
            (1, if name == "clock.drift" { "ppm" } else { "ms" })
        }
        "disks.full" => (1, "yes"),
        "disks.unreadable" => (2, "yes"),
        _ => return false,
    };
    let keyword = raw_args.kwargs().find(|(key, _)| key.as_str() == Some(parameter)).map(|(_, value)| value);
    let Some(value) = keyword.or_else(|| raw_args.args().nth(position)) else { return false };
    let neutral = if name == "fault.slow" { 100 } else { 0 };
    value.as_bool() == Some(false) || value.as_int() == Some(neutral)
}

/// The call's number as the stage knows it.
pub fn tag_call(call: u32, caller: HostCaller) -> u32 {
    match caller {
        HostCaller::Scenario => call,
        HostCaller::FaultSchedule => call | SCHEDULE_CALL_BIT,
    }
}

/// Whose a waiting call is, and the number by which its session knows it.
pub const fn untag_call(call: u32) -> (HostCaller, u32) {
    if call & SCHEDULE_CALL_BIT == 0 {
        (HostCaller::Scenario, call)
    } else {
        (HostCaller::FaultSchedule, call & !SCHEDULE_CALL_BIT)
    }
}

impl DirectorHost<'_> {
    /// The scenario lets the storm loose, and waits for its end.
    pub(super) fn run_fault_schedule(&mut self, call: u32, arguments: &Arguments<'_>) -> HostResult {
        if self.state.schedule.waiter.is_some() || self.state.schedule.should_start {
            return Err(arguments.value_error("it rages already"));
        }
        let until = arguments.duration("until")?.unwrap_or(DEFAULT_DURATION);
        let token = self.wake_after(until, PendingWait::ScheduleTimeout);
        self.state.schedule.waiter = Some((call, token));
        self.state.schedule.should_start = true;
        Ok(HostResponse::Pending)
    }

    pub(super) fn fault_schedule_actions(&mut self) -> HostResult {
        let action = |action: &InjectedFault| {
            dict([("name", MontyObject::string(action.name.as_str())), ("at", time_to_python(action.at))])
        };
        Ok(HostResponse::Value(MontyObject::list(self.state.schedule.actions.iter().map(action))))
    }

    /// It has ended, or may go on no longer.
    pub(super) fn finish_fault_schedule(&mut self) {
        if let Some((call, token)) = self.state.schedule.waiter.take() {
            self.state.waits.remove(&token);
            self.state.respond(call, HostResponse::none());
        }
    }

    /// Whether the storm still rages.
    pub(super) const fn is_fault_schedule_running(&self) -> bool {
        self.state.schedule.waiter.is_some()
    }

    /// Whether a storm may make this call; what does harm is noted.
    pub(super) fn admit_schedule_call(&mut self, name: &str, raw_args: &CallArgs) -> Result<(), PyError> {
        let is_allowed =
            ALLOWED_OBJECTS.iter().any(|object| name.starts_with(object)) || TIME_FUNCTIONS.contains(&name);
        if !is_allowed || FORBIDDEN.contains(&name) {
            return Err((
                ExcType::RuntimeError,
                format!("a storm cannot use {name}: it makes weather, no more"),
            ));
        }
        let names_program = raw_args.kwargs().any(|(key, _)| key.as_str() == Some("program"));
        if name == "fault.restart" && (names_program || raw_args.args().count() > 1) {
            let message = "a storm starts a node again with the program that it had: fault.restart(name)";
            return Err((ExcType::RuntimeError, message.to_owned()));
        }
        let injects_fault =
            !HARMLESS.contains(&name) && !TIME_FUNCTIONS.contains(&name) && !ends_fault(name, raw_args);
        if injects_fault && self.state.schedule.actions.len() < ACTIONS_MAX {
            self.state.schedule.actions.push(InjectedFault { name: name.to_owned(), at: self.world.now() });
        }
        Ok(())
    }
}

/// Feeds a storm to an interpreter of its own, and begins it.
pub fn start(
    script: &PythonScript,
    seed: u64,
    host: &mut DirectorHost<'_>,
) -> Result<(Interpreter, String), (MontyException, String)> {
    let mut interpreter = Interpreter::new(seed, TimeLimit::LEARNER_CODE);
    let mut file = String::new();
    let sources = [PRELUDE, generated_prelude(), &script.text];
    for text in sources {
        file = interpreter.next_script_name();
        interpreter.feed(text, host).map_err(|exception| (exception, file.clone()))?;
    }
    interpreter
        .feed("await storm()\n_sim_storm_over()", host)
        .map_err(|exception| (exception, file.clone()))?;
    Ok((interpreter, file))
}

/// What ended a storm, for the learner who wrote it.
pub fn explain_schedule_error(exception: &MontyException, script: &PythonScript, file: &str) -> Diagnostic {
    let message = exception.message().unwrap_or_default();
    let mut diagnostic = explain_exception(exception, script, file);
    // It is a program like any other: what stops it is told as of a step.
    if let Some((summary, advice)) = explain::limit_explanation(exception) {
        (diagnostic.message, diagnostic.advice) = (summary.replace("a handler", "`storm`"), Some(advice));
    }
    if exception.exc_type() == ExcType::NameError && message.contains("'storm'") {
        diagnostic.message = "this program has no storm".to_owned();
        diagnostic.advice =
            Some("Write `async def storm():`, and do in it what breaks the nodes.".to_owned());
    }
    diagnostic.origin = Origin::Program;
    diagnostic
}
