//! Runs a learner's fault schedule against prebuilt nodes. It has its own interpreter, so it shares no names
//! with the scenario. It may inject faults and wait, but it can't run checks, act as a process or read a
//! node's memory.
//!
//! The schedule and the scenario use the same host. One bit in the call ID tells their pending calls apart.

use crate::api::aliases::OLD_SCHEDULE_FUNCTION;
use crate::explain;
use crate::interpreter::error::PythonError;
use crate::interpreter::host::{HostResponse, HostResult, PyError};
use crate::interpreter::resource_limits::LEARNER_LIMIT;
use crate::interpreter::session::Interpreter;
use crate::load::script::PythonScript;
use crate::run::arguments::Arguments;
use crate::run::director::evidence::queries::dict;
use crate::run::director::exceptions::explain_exception;
use crate::run::director::files::scenarios::PRELUDE;
use crate::run::director::functions::generated_prelude;
use crate::run::director::host::{DirectorHost, time_to_python};
use crate::run::director::state::PendingWait;
use crate::syntax::bindings::ScopeBindings;
use monty_types::{CallArgs, ExcType, MontyObject};
use trace::{Diagnostic, Origin, Time};

/// An interpreter's own call IDs never grow large enough to set this bit.
const SCHEDULE_CALL_BIT: u32 = 1 << 31;

/// The methods of these objects inject faults, end them, or inspect a machine from outside.
const ALLOWED_OBJECTS: [&str; 4] = ["net.", "fault.", "clock.", "disks."];

const TIME_FUNCTIONS: [&str; 3] = ["sleep", "now", "wait_for"];

/// These functions end a fault or only read, so they don't count as actions.
const HARMLESS: [&str; 9] = [
    "net.heal",
    "fault.restart",
    "fault.resume",
    "fault.cancel",
    "clock.read",
    "clock.true_time",
    "disks.files",
    "disks.durable",
    "disks.counters",
];

/// The function that the learner defines.
const SCHEDULE_FUNCTION: &str = "fault_schedule";

const DEFAULT_DURATION: Time = Time::from_ms(60_000);

/// Further faults still take effect, but aren't recorded.
const ACTIONS_MAX: usize = 10_000;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum HostCaller {
    Scenario,
    FaultSchedule,
}

#[derive(Debug, Default, Clone)]
pub struct FaultScheduleState {
    /// The scenario's pending `run` call, and the token of its timeout.
    waiter: Option<(u32, u64)>,
    pub(crate) should_start: bool,
    /// The faults injected so far, in order.
    actions: Vec<InjectedFault>,
}

#[derive(Debug, Clone)]
struct InjectedFault {
    name: String,
    at: Time,
}

/// Returns whether the arguments turn the fault off, as in `net.loss(0, 1)` or `fault.slow(name, 100)`.
pub(crate) fn ends_fault(name: &str, raw_args: &CallArgs) -> bool {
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

/// Makes a call ID unique across both interpreters.
pub fn tag_call(call: u32, caller: HostCaller) -> u32 {
    match caller {
        HostCaller::Scenario => call,
        HostCaller::FaultSchedule => call | SCHEDULE_CALL_BIT,
    }
}

pub struct UntaggedCall {
    pub caller: HostCaller,
    pub call: u32,
}

/// Reverses [`tag_call`].
pub const fn untag_call(call: u32) -> UntaggedCall {
    if call & SCHEDULE_CALL_BIT == 0 {
        UntaggedCall { caller: HostCaller::Scenario, call }
    } else {
        UntaggedCall { caller: HostCaller::FaultSchedule, call: call & !SCHEDULE_CALL_BIT }
    }
}

impl DirectorHost<'_> {
    /// Requests the start of the fault schedule, and suspends the caller until it ends.
    pub(crate) fn run_fault_schedule(&mut self, call: u32, arguments: &Arguments<'_>) -> HostResult {
        if self.state.schedule.waiter.is_some() || self.state.schedule.should_start {
            return Err(arguments.value_error("the fault schedule is already running"));
        }
        let until = arguments.duration("until")?.unwrap_or(DEFAULT_DURATION);
        let token = self.wake_after(until, PendingWait::ScheduleTimeout);
        self.state.schedule.waiter = Some((call, token));
        self.state.schedule.should_start = true;
        Ok(HostResponse::Pending)
    }

    pub(crate) fn fault_schedule_actions(&mut self) -> HostResult {
        let action = |action: &InjectedFault| {
            dict([("name", MontyObject::string(action.name.as_str())), ("at", time_to_python(action.at))])
        };
        Ok(HostResponse::Value(MontyObject::list(self.state.schedule.actions.iter().map(action))))
    }

    /// Resumes the scenario after the schedule has returned or timed out.
    pub(crate) fn finish_fault_schedule(&mut self) {
        if let Some((call, token)) = self.state.schedule.waiter.take() {
            self.state.waits.remove(&token);
            self.state.respond(call, HostResponse::none());
        }
    }

    pub(crate) const fn is_fault_schedule_running(&self) -> bool {
        self.state.schedule.waiter.is_some()
    }

    /// Rejects a call that a fault schedule may not make, and records a call that injects a fault.
    pub(crate) fn admit_schedule_call(&mut self, name: &str, raw_args: &CallArgs) -> Result<(), PyError> {
        let is_allowed =
            ALLOWED_OBJECTS.iter().any(|object| name.starts_with(object)) || TIME_FUNCTIONS.contains(&name);
        if !is_allowed || crate::api::FORBIDDEN_IN_SCHEDULE.contains(&name) {
            return Err(PyError {
                kind: ExcType::RuntimeError,
                message: format!("a fault schedule can't call {name}: it can only inject faults"),
            });
        }
        let names_program = raw_args.kwargs().any(|(key, _)| key.as_str() == Some("program"));
        if name == "fault.restart" && (names_program || raw_args.args().count() > 1) {
            let message = "a fault schedule can't change a node's program: call fault.restart(name)";
            return Err(PyError { kind: ExcType::RuntimeError, message: message.to_owned() });
        }
        let injects_fault =
            !HARMLESS.contains(&name) && !TIME_FUNCTIONS.contains(&name) && !ends_fault(name, raw_args);
        if injects_fault && self.state.schedule.actions.len() < ACTIONS_MAX {
            self.state.schedule.actions.push(InjectedFault { name: name.to_owned(), at: self.world.now() });
        }
        Ok(())
    }
}

/// Returns the function to run. The old name counts only in a program that lacks today's.
fn entry_point(script: &PythonScript) -> &'static str {
    let Ok(module) = script.source().parse() else { return SCHEDULE_FUNCTION };
    let names = ScopeBindings::of(&module.body).bound;
    let is_old = names.contains(OLD_SCHEDULE_FUNCTION) && !names.contains(SCHEDULE_FUNCTION);
    if is_old { OLD_SCHEDULE_FUNCTION } else { SCHEDULE_FUNCTION }
}

pub struct RunningSchedule {
    pub interpreter: Interpreter,
    /// The script's name in tracebacks.
    pub file: String,
}

pub struct FailedStart {
    pub exception: PythonError,
    /// The script's name in tracebacks.
    pub file: String,
}

/// Starts a fault schedule in a new interpreter.
pub fn start(
    script: &PythonScript,
    seed: u64,
    host: &mut DirectorHost<'_>,
) -> Result<RunningSchedule, FailedStart> {
    let mut interpreter = Interpreter::new(seed, LEARNER_LIMIT);
    let mut file = String::new();
    script.notes.iter().for_each(|note| host.world.diagnose(note.clone()));
    crate::load::polyfill::load([script], &mut interpreter, host)
        .map_err(|exception| FailedStart { exception, file: file.clone() })?;
    let sources = [PRELUDE, generated_prelude(), &script.text];
    for text in sources {
        file = interpreter.next_script_name();
        interpreter.feed(text, host).map_err(|exception| FailedStart { exception, file: file.clone() })?;
    }
    let driver = format!("await {}()\n_sim_schedule_done()", entry_point(script));
    interpreter.feed(&driver, host).map_err(|exception| FailedStart { exception, file: file.clone() })?;
    Ok(RunningSchedule { interpreter, file })
}

/// Explains the exception that ended a fault schedule to the learner.
pub fn explain_schedule_error(exception: &PythonError, script: &PythonScript, file: &str) -> Diagnostic {
    let message = exception.message().unwrap_or_default();
    let mut diagnostic = explain_exception(exception, &[(script, file)], crate::api::FAULT_SCHEDULE);
    // A schedule has the same limits as a handler, so it gets the same explanations.
    if let Some(explanation) = explain::limit_explanation(exception, "the fault schedule") {
        diagnostic.message = explanation.message;
        diagnostic.advice = Some(explanation.advice);
    }
    if exception.exc_type() == ExcType::NameError && message.contains("'fault_schedule'") {
        diagnostic.message = "this program has no function `fault_schedule`".to_owned();
        diagnostic.advice =
            Some("Write `async def fault_schedule():`, and inject your faults in it.".to_owned());
    }
    if message.contains("can't be awaited") && diagnostic.frames.is_empty() {
        diagnostic.advice = Some("Add `async`: `async def fault_schedule():`.".to_owned());
    }
    diagnostic.origin = Origin::Program;
    diagnostic
}
