//! The host behind `../prelude/director.py`. It dispatches a scenario's calls, and resolves pending calls
//! when inputs arrive from the engine.

use super::faults::schedule::{HostCaller, tag_call};
use super::functions::host_function;
use super::state::{PendingWait, ScenarioState};
use super::{ProgramProvider, ScenarioDeclaration, ScenarioKind};
use crate::interpreter::host::{Host, HostResponse, HostResult, PyError};
use crate::interpreter::values::to_python;
use crate::run::arguments::Arguments;
use crate::syntax::scan::demangle;
use engine::{DirectorInput, ProcessState, World};
use monty_types::{CallArgs, ExcType, MontyObject, ObjectRef};
use trace::{EventId, Phase, ProcessId, ProcessKind, Time};

/// Serves host calls from one resumption of a scenario to its next suspension.
pub struct DirectorHost<'a> {
    pub state: &'a mut ScenarioState,
    pub world: &'a mut World,
    pub provider: &'a mut dyn ProgramProvider,
    caller: HostCaller,
}

impl<'a> DirectorHost<'a> {
    pub fn new(
        state: &'a mut ScenarioState,
        world: &'a mut World,
        provider: &'a mut dyn ProgramProvider,
        caller: HostCaller,
    ) -> Self {
        Self { state, world, provider, caller }
    }
}

impl Host for DirectorHost<'_> {
    fn call(&mut self, id: u32, name: &str, raw_args: &CallArgs) -> HostResponse {
        // A variation replaces some functions, and calls the originals by these names.
        let name = name.strip_suffix("_unvaried").unwrap_or(name);
        let response = self.dispatch(tag_call(id, self.caller), name, raw_args);
        if matches!(response, Ok(HostResponse::Pending))
            && self.caller == HostCaller::Scenario
            && name != "_sim_next"
        {
            self.state.add_pending(id, name == "_sim_sleep");
        }
        response.unwrap_or_else(HostResponse::from)
    }

    fn monotonic_clock(&self) -> u64 {
        self.world.now().0
    }

    fn wall_clock(&self) -> u64 {
        (self.world.epoch() + self.world.now()).0
    }

    fn print(&mut self, line: String) {
        let origin = match self.caller {
            HostCaller::Scenario => trace::Origin::Scenario,
            HostCaller::FaultSchedule => trace::Origin::Program,
        };
        self.world.diagnose(trace::Diagnostic::new(trace::Severity::Note, origin, demangle(&line), None));
    }

    fn admit_call(&mut self) -> bool {
        self.state.admit_call()
    }
}

impl DirectorHost<'_> {
    fn dispatch(&mut self, id: u32, name: &str, raw_args: &CallArgs) -> HostResult {
        let function = host_function(name);
        if self.caller == HostCaller::FaultSchedule && name != "_sim_schedule_done" {
            let public_name = function.map_or(name, |function| function.signature.entry.name);
            self.admit_schedule_call(public_name, raw_args)?;
        }
        let Some(function) = function else { return self.call_internal(id, name, raw_args) };
        let arguments = Arguments::bind(&function.signature, raw_args)?;
        arguments.check_required()?;
        if let Some(result) = self.omit_fault(function.signature.entry.name, raw_args) {
            return result;
        }
        self.note_call(&function.signature, &arguments);
        (function.run)(self, id, &arguments)
    }

    /// Calls a function that only the prelude uses.
    fn call_internal(&mut self, id: u32, name: &str, raw_args: &CallArgs) -> HostResult {
        match name {
            "_sim_next" => {
                self.state.add_idle_worker(id);
                Ok(HostResponse::Pending)
            }
            "_sim_declare" => self.declare(raw_args, ScenarioKind::Run),
            "_sim_declare_hunt" => self.declare(raw_args, ScenarioKind::Hunt),
            "_sim_declare_search" => self.declare_search(raw_args),
            "_sim_next_state" => self.exchange_with_search(id, raw_args),
            "_sim_done" => Ok(self.finish()),
            "_sim_give_up" => Ok(self.end()),
            "_sim_variation_settings" if let Some(run) = &self.state.varied => {
                Ok(HostResponse::Value(to_python(&run.settings())))
            }
            "_sim_recover" => Ok(self.recover()),
            "_sim_schedule_done" => {
                self.finish_fault_schedule();
                Ok(HostResponse::none())
            }
            "_sim_join_actor" => self.join_actor(raw_args),
            "_sim_record_check" => self.record_check(raw_args),
            "_sim_await_response" => self.await_response(id, raw_args),
            "_sim_start_task" => {
                self.state.enqueue_job(MontyObject::int(first_integer(raw_args)));
                Ok(HostResponse::none())
            }
            "_sim_await_task" => {
                self.state.await_task(first_integer(raw_args), id);
                Ok(HostResponse::Pending)
            }
            "_sim_finish_task" => {
                self.state.finish_task(first_integer(raw_args));
                Ok(HostResponse::none())
            }
            _ => {
                Err(PyError { kind: ExcType::RuntimeError, message: format!("the playground has no {name}") })
            }
        }
    }

    fn declare(&mut self, raw_args: &CallArgs, kind: ScenarioKind) -> HostResult {
        let checks = raw_args.arg(2).and_then(|list| list.items()).unwrap_or_default();
        let checks = checks
            .into_iter()
            .map(|name| required_text(Some(name), "a check's name"))
            .collect::<Result<_, _>>()?;
        let seeds =
            raw_args.arg(3).and_then(|seeds| seeds.as_int()).and_then(|seeds| u32::try_from(seeds).ok());
        // The function's name was mangled when its file was loaded.
        let name = demangle(&required_text(raw_args.arg(0), "a scenario's name")?);
        self.state.declarations.push(ScenarioDeclaration {
            name: name.clone(),
            title: required_text(raw_args.arg(1), "a scenario's title")?,
            checks,
            seeds: seeds.unwrap_or(3).max(1),
            kind,
        });
        Ok(HostResponse::Value(MontyObject::string(name)))
    }

    /// Handles an input from the engine, and queues responses for the calls that waited for it.
    pub fn on_input(&mut self, input: DirectorInput<'_>) {
        self.state.reset_call_count();
        match input {
            DirectorInput::Start => {}
            DirectorInput::Time { token } => self.on_timer(token),
            DirectorInput::Message { client, from, to, payload, event, .. } => {
                if !self.deliver_to_load(client, payload) {
                    self.on_message(client, from, to, payload, event);
                }
            }
            DirectorInput::Stream { socket, notice, .. } => self.on_socket_event(socket, notice),
        }
    }

    fn on_timer(&mut self, token: u64) {
        match self.state.waits.remove(&token) {
            Some(PendingWait::Sleep { call }) => self.state.respond(call, HostResponse::none()),
            Some(PendingWait::RequestTimeout { number }) => self.time_out_request(number),
            Some(PendingWait::Trigger { call, timeout_token }) => {
                self.state.waits.retain(|token, _| Some(*token) != timeout_token);
                self.state.respond(call, HostResponse::Value(MontyObject::bool(true)));
            }
            Some(PendingWait::TriggerTimeout { trigger_token }) => {
                if let Some(PendingWait::Trigger { call, .. }) = self.state.waits.remove(&trigger_token) {
                    self.state.respond(call, HostResponse::Value(MontyObject::bool(false)));
                }
            }
            Some(PendingWait::SocketTimeout { call }) => self.on_socket_timeout(call),
            Some(PendingWait::ScheduleTimeout) => self.finish_fault_schedule(),
            Some(PendingWait::Action(trigger)) => self.on_action(trigger),
            Some(PendingWait::ActionTimeout) => self.end_wait_for_unusual(MontyObject::none()),
            None => self.on_load_timer(token),
        }
    }

    pub(super) fn wake_after(&mut self, after: Time, wait: PendingWait) -> u64 {
        let token = self.state.register_wait(wait);
        self.world.schedule_wakeup(after, token);
        token
    }

    pub(super) fn sleep(&mut self, call: u32, arguments: &Arguments<'_>) -> HostResult {
        let after = arguments.duration("ms")?.unwrap_or_default();
        self.wake_after(after, PendingWait::Sleep { call });
        Ok(HostResponse::Pending)
    }

    pub(super) fn begin_heal(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let settle = arguments.duration("settle")?.unwrap_or(Time::from_ms(2_000));
        self.world.heal();
        self.state.cuts.clear();
        self.world.set_phase(Phase::Heal);
        Ok(HostResponse::Value(time_to_python(settle)))
    }

    fn finish(&mut self) -> HostResponse {
        self.finish_variation();
        self.end()
    }

    fn end(&mut self) -> HostResponse {
        match &mut self.state.live {
            Some(live) => live.has_ended = true,
            None => self.state.is_done = true,
        }
        HostResponse::none()
    }

    fn recover(&mut self) -> HostResponse {
        self.world.set_phase(Phase::Recover);
        HostResponse::none()
    }

    pub(super) fn resolve_name(&self, name: Option<ObjectRef<'_>>) -> Result<ProcessId, PyError> {
        let name = required_text(name, "a name")?;
        let directory = self.world.directory();
        directory.id(&name).ok_or_else(|| {
            if directory.names().contains(&name) {
                return PyError {
                    kind: ExcType::ValueError,
                    message: format!("{name:?} has left the cluster"),
                };
            }
            let known: Vec<&str> = directory
                .names()
                .iter()
                .map(String::as_str)
                .filter(|name| directory.id(name).is_some())
                .collect();
            let available = if known.is_empty() {
                "none, so call cluster(nodes=3) first".to_owned()
            } else {
                abbreviate_names(&known)
            };
            PyError {
                kind: ExcType::ValueError,
                message: format!("there is no process {name:?}. Available: {available}"),
            }
        })
    }

    pub(super) fn process_argument(
        &self,
        arguments: &Arguments<'_>,
        argument: &str,
    ) -> Result<ProcessId, PyError> {
        arguments.text(argument)?;
        self.resolve_name(arguments.get(argument)).map_err(|error| arguments.value_error(error.message))
    }

    /// Works like [`Self::process_argument`], but also accepts a process that has left.
    pub(super) fn address_argument(
        &self,
        arguments: &Arguments<'_>,
        argument: &str,
    ) -> Result<ProcessId, PyError> {
        let address = self.world.directory().address(arguments.text(argument)?);
        address.map_or_else(|| self.process_argument(arguments, argument), Ok)
    }

    /// Reads a filter, which may name a process that has left.
    pub(super) fn optional_process_argument(
        &self,
        arguments: &Arguments<'_>,
        argument: &str,
    ) -> Result<Option<ProcessId>, PyError> {
        arguments.get(argument).map(|_| self.address_argument(arguments, argument)).transpose()
    }

    /// Returns the node or service in the argument `name`. Faults never act on clients, which belong to the
    /// scenario.
    pub(super) fn fault_target(&self, arguments: &Arguments<'_>) -> Result<ProcessId, PyError> {
        let process = self.process_argument(arguments, "name")?;
        match self.world.kind(process) {
            Some(ProcessKind::Client) => Err(arguments.value_error(format!(
                "{} is a client: this acts on nodes and services",
                arguments.text("name")?
            ))),
            _ => Ok(process),
        }
    }

    /// Works like [`Self::fault_target`], but also rejects actors, which have no clock, CPU or disk.
    pub(super) fn hardware_target(&self, arguments: &Arguments<'_>) -> Result<ProcessId, PyError> {
        let process = self.fault_target(arguments)?;
        if self.state.participants.is_actor(process) {
            return Err(arguments.value_error(format!(
                "{} is an actor of the scenario: it has no machine",
                arguments.text("name")?
            )));
        }
        Ok(process)
    }

    /// Resolves a list of names. The default is all nodes.
    pub(super) fn process_list_argument(
        &self,
        arguments: &Arguments<'_>,
        argument: &str,
    ) -> Result<Vec<ProcessId>, PyError> {
        match arguments.items(argument, "a list of names")? {
            None => Ok(self.world.directory().nodes.clone()),
            Some(names) => {
                let found = names.into_iter().map(|name| {
                    self.resolve_name(Some(name)).map_err(|error| arguments.value_error(error.message))
                });
                found.collect()
            }
        }
    }

    pub(super) fn name_of(&self, process: ProcessId) -> MontyObject {
        MontyObject::string(self.world.directory().name(process))
    }

    pub(super) fn is_down(&self, process: ProcessId) -> bool {
        matches!(self.world.state(process), Some(ProcessState::Dead | ProcessState::Removed))
    }
}

/// Lists the first few names for an error message.
fn abbreviate_names(names: &[&str]) -> String {
    const NAMES_MAX: usize = 12;
    let listed = names[..names.len().min(NAMES_MAX)].join(", ");
    if names.len() > NAMES_MAX { format!("{listed}, ...") } else { listed }
}

/// Converts a time to milliseconds with a fraction. No microsecond is lost, because the value fits a float's
/// 53 bits.
pub(super) fn time_to_python(at: Time) -> MontyObject {
    if at.0.is_multiple_of(1_000) {
        return MontyObject::int(at.as_ms() as i64);
    }
    MontyObject::float(at.0 as f64 / 1_000.0)
}

/// Returns the ID that the prelude passes as the first argument.
fn first_integer(raw_args: &CallArgs) -> i64 {
    raw_args.arg(0).and_then(|number| number.as_int()).unwrap_or_default()
}

pub(super) fn event_to_python(event: EventId) -> MontyObject {
    MontyObject::int(i64::from(event.0))
}

pub(super) fn required_text(object: Option<ObjectRef<'_>>, label: &str) -> Result<String, PyError> {
    object.and_then(|object| object.as_str().map(str::to_owned)).ok_or_else(|| {
        let actual = object.map_or("nothing".to_owned(), crate::interpreter::values::describe_value);
        PyError { kind: ExcType::TypeError, message: format!("{label} is a str, not {actual}") }
    })
}
