//! Starts a scenario's workloads, routes timers and messages to them, and returns their operations.

use crate::interpreter::host::{HostResponse, HostResult, PyError};
use crate::interpreter::values::{from_python, to_python};
use crate::run::arguments::Arguments;
use crate::run::director::evidence::queries::dict;
use crate::run::director::host::{DirectorHost, event_to_python, time_to_python};
use engine::{Latency, World};
use monty_types::{MontyObject, ObjectRef};
use std::collections::BTreeSet;
use std::sync::Arc;
use trace::{EventId, OpId, OpOutcome, Payload, ProcessId, ProcessKind, Time};
use workloads::{
    Arrivals, BusyPolicy, ClientOperation, ClientSelection, FinishMode, Load, LoadPhase, LoadPlan,
    OperationPurpose, Pace, Rate, RetryPolicy, build_workload,
};

/// The workloads of a run, in the order in which they started.
#[derive(Debug, Default, Clone)]
pub struct ScenarioLoads {
    started: Vec<StartedLoad>,
}

#[derive(Debug, Clone)]
struct StartedLoad {
    /// The name of the workload's kind, such as `lin-kv`.
    name: String,
    load: Load,
    /// Whether it sends its final requests without `w.finish()`, as in Maelstrom.
    finishes_automatically: bool,
    /// The pending host calls, each with the phase that it waits for.
    waiters: Vec<(u32, LoadPhase)>,
}

/// The size of the range of unique values that a running workload reserves.
const NUMBERS_MAX: u64 = 1_000_000;

impl ScenarioLoads {
    /// Returns the number after which the next workload of this kind must start, so that no value repeats.
    fn last_reserved_number(&self, name: &str) -> u64 {
        let same_kind = self.started.iter().filter(|started| started.name == name);
        let last = same_kind.map(|started| match started.load.phase() {
            LoadPhase::SettingUp | LoadPhase::Running => {
                (started.load.last_unique_number() / NUMBERS_MAX + 1).saturating_mul(NUMBERS_MAX)
            }
            _ => started.load.last_unique_number(),
        });
        last.max().unwrap_or_default()
    }
}

const LOADS_MAX: usize = 64;

const CLIENTS_MAX: u32 = 100;

/// This is shorter than Maelstrom's 60 s, because a learner waits for the run.
const DEFAULT_DURATION: Time = Time::from_ms(10_000);

pub(crate) struct OperationSelection {
    pub selected: BTreeSet<OpId>,
    pub final_invocations: BTreeSet<EventId>,
}

impl DirectorHost<'_> {
    pub(crate) fn start_load(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let name = arguments.receiver().and_then(|name| name.as_str()).unwrap_or_default();
        let options = arguments.options(|value| from_python(value, self.world.limits()))?;
        let mut workload = build_workload(name, &options).map_err(|reason| arguments.value_error(reason))?;
        workload.continue_numbers_after(self.state.loads.last_reserved_number(name));
        let plan = read_plan(arguments)?;
        let nodes = self.process_list_argument(arguments, "nodes")?;
        if nodes.is_empty() {
            return Err(
                arguments.value_error("there is no node to send requests to: begin with cluster(nodes=3)")
            );
        }
        let default_count = u32::try_from(nodes.len()).unwrap_or(CLIENTS_MAX);
        let count = arguments.count("clients", 1, CLIENTS_MAX)?.unwrap_or(default_count);
        let number = self.state.loads.started.len();
        if number >= LOADS_MAX {
            return Err(arguments.value_error(format!("a run has at most {LOADS_MAX} workloads")));
        }
        let mut clients = Vec::new();
        for _ in 0..count {
            let client = self.state.participants.next_client_name(self.world);
            let joined = self.world.join(&client, ProcessKind::Client, None);
            clients.push(joined.ok_or_else(|| arguments.value_error(self.join_error(&client)))?);
        }
        let finishes_automatically = plan.finish_mode != FinishMode::Manual;
        let index = u16::try_from(number).expect("LOADS_MAX fits a u16");
        let load = Load::start(self.world, index, workload, plan, clients, nodes);
        self.state.loads.started.push(StartedLoad {
            name: name.to_owned(),
            load,
            finishes_automatically,
            waiters: Vec::new(),
        });
        Ok(HostResponse::Value(MontyObject::int(number as i64)))
    }

    /// Redirects all clients to the node that replaced one of the same name.
    pub(crate) fn redirect_loads(&mut self, old: ProcessId, new: ProcessId) {
        self.state.loads.started.iter_mut().for_each(|started| started.load.replace_node(old, new));
    }

    /// Offers the workloads a timer that the scenario itself didn't set.
    pub(crate) fn on_load_timer(&mut self, token: u64) {
        let mut loads = self.state.loads.started.iter_mut();
        if loads.any(|started| started.load.on_timer(token, self.world)) {
            self.wake_load_waiters();
        }
    }

    /// Delivers a message if the client belongs to a workload, and returns whether it does.
    pub(crate) fn deliver_to_load(&mut self, client: ProcessId, payload: &Arc<Payload>) -> bool {
        let mut loads = self.state.loads.started.iter_mut();
        let is_consumed = loads.any(|started| started.load.on_message(client, payload, self.world));
        if is_consumed {
            self.wake_load_waiters();
        }
        is_consumed
    }

    /// Resumes the calls whose workload has reached the awaited phase.
    fn wake_load_waiters(&mut self) {
        let mut ready = Vec::new();
        for started in &mut self.state.loads.started {
            let phase = started.load.phase();
            started.waiters.retain(|(call, awaited_phase)| {
                let is_reached = phase >= *awaited_phase;
                ready.extend(is_reached.then_some(*call));
                !is_reached
            });
        }
        ready.into_iter().for_each(|call| self.state.respond(call, HostResponse::none()));
    }

    /// Applies `action` to the workload whose method was called.
    fn with_load<T>(
        &mut self,
        arguments: &Arguments<'_>,
        action: impl FnOnce(&mut StartedLoad, &mut World) -> T,
    ) -> Result<T, PyError> {
        let number = arguments.receiver().and_then(|number| number.as_int());
        let number = number.and_then(|number| usize::try_from(number).ok());
        let started = number.and_then(|number| self.state.loads.started.get_mut(number));
        let started =
            started.ok_or_else(|| arguments.value_error("this is not a workload: w = workload.echo()"))?;
        Ok(action(started, self.world))
    }

    pub(crate) fn run_load(&mut self, call: u32, arguments: &Arguments<'_>) -> HostResult {
        self.with_load(arguments, |started, _| {
            let awaited_phase =
                if started.finishes_automatically { LoadPhase::Done } else { LoadPhase::Drained };
            started.waiters.push((call, awaited_phase));
        })?;
        self.wake_load_waiters();
        Ok(HostResponse::Pending)
    }

    pub(crate) fn finish_load(&mut self, call: u32, arguments: &Arguments<'_>) -> HostResult {
        let is_drained = self.with_load(arguments, |started, world| {
            let is_drained = started.load.phase() >= LoadPhase::Drained;
            if is_drained {
                started.load.finish(world);
                started.waiters.push((call, LoadPhase::Done));
            }
            is_drained
        })?;
        if !is_drained {
            return Err(arguments.value_error("operations are under way: await w.run() first"));
        }
        self.wake_load_waiters();
        Ok(HostResponse::Pending)
    }

    pub(crate) fn stop_load(&mut self, arguments: &Arguments<'_>) -> HostResult {
        self.with_load(arguments, |started, world| started.load.stop(world))?;
        self.wake_load_waiters();
        Ok(HostResponse::none())
    }

    pub(crate) fn load_ops(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let operations = self.with_load(arguments, |started, _| started.load.operations().to_vec())?;
        let objects = operations.iter().map(|operation| self.operation_to_python(operation));
        Ok(HostResponse::Value(MontyObject::list(objects)))
    }

    /// Returns the IDs of a workload's operations, and the invocation events of its final operations.
    pub(crate) fn load_operations(
        &mut self,
        number: &ObjectRef<'_>,
        arguments: &Arguments<'_>,
    ) -> Result<OperationSelection, PyError> {
        let number = number.as_int().and_then(|number| usize::try_from(number).ok());
        let started = number.and_then(|number| self.state.loads.started.get(number));
        let started = started.ok_or_else(|| {
            arguments.expected_error("of", "a workload, a list of operations, or a list of facts")
        })?;
        let operations = started.load.operations();
        let final_operations =
            operations.iter().filter(|operation| operation.purpose == OperationPurpose::Final);
        Ok(OperationSelection {
            selected: operations.iter().filter_map(|operation| operation.op).collect(),
            final_invocations: final_operations.filter_map(|operation| operation.invoke_event).collect(),
        })
    }

    pub(crate) fn load_clients(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let clients: Vec<ProcessId> =
            self.with_load(arguments, |started, _| started.load.clients().collect())?;
        Ok(HostResponse::Value(MontyObject::list(clients.into_iter().map(|client| self.name_of(client)))))
    }

    pub(crate) fn load_counts(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let counts = self.with_load(arguments, |started, _| started.load.counts())?;
        let count = |number: u64| MontyObject::int(number as i64);
        Ok(HostResponse::Value(dict([
            ("arrived", count(counts.arrived)),
            ("begun", count(counts.started)),
            ("skipped", count(counts.skipped)),
            ("expired", count(counts.expired)),
            ("requests", count(counts.requests)),
            ("stale", count(counts.stale)),
        ])))
    }

    fn operation_to_python(&self, operation: &ClientOperation) -> MontyObject {
        let (response, code) = match &operation.outcome {
            Some(OpOutcome::Ok(payload)) => (Some(payload), None),
            Some(OpOutcome::Refused { code, body }) => (Some(body), Some(*code)),
            Some(OpOutcome::Unknown { code }) => (None, Some(*code)),
            None => (None, Some(0)),
        };
        let response = response.and_then(|payload| match &**payload {
            Payload::Body(body) => Some(to_python(body)),
            Payload::Text(_) => None,
        });
        let kind = match operation.purpose {
            OperationPurpose::Setup => "set-up",
            OperationPurpose::Load => "load",
            OperationPurpose::FollowUp => "follow-up",
            OperationPurpose::Final => "final",
        };
        let events =
            [operation.invoke_event, operation.return_event].into_iter().flatten().map(event_to_python);
        let or_none = |object: Option<MontyObject>| object.unwrap_or_else(MontyObject::none);
        dict([
            ("client", self.name_of(operation.client)),
            ("session", MontyObject::int(i64::from(operation.session))),
            ("node", self.name_of(operation.node)),
            ("type", MontyObject::string(operation.request_type())),
            ("kind", MontyObject::string(kind)),
            ("final", MontyObject::bool(operation.purpose == OperationPurpose::Final)),
            ("request", to_python(&operation.request)),
            ("response", or_none(response)),
            ("ok", MontyObject::bool(operation.is_ok())),
            ("code", or_none(code.map(MontyObject::int))),
            ("malformed", or_none(operation.malformed.as_deref().map(MontyObject::string))),
            ("due", time_to_python(operation.arrived_at)),
            ("invoked", time_to_python(operation.invoked_at)),
            ("ended", or_none(operation.completed_at.map(time_to_python))),
            ("requests", MontyObject::int(i64::from(operation.attempts))),
            ("events", MontyObject::list(events)),
        ])
    }
}

fn read_plan(arguments: &Arguments<'_>) -> Result<LoadPlan, PyError> {
    let until = arguments.duration("until")?.unwrap_or(DEFAULT_DURATION);
    let finish_mode = match arguments.flag("maelstrom", false)? {
        true => LoadPlan::maelstrom(Rate::per_second(1), until).finish_mode,
        false => FinishMode::Manual,
    };
    Ok(LoadPlan {
        pace: read_pace(arguments)?,
        time_limit: until,
        operations_max: arguments.count("ops_max", 1, 1_000_000)?.map(u64::from),
        timeout: arguments.duration("timeout")?,
        deadline: arguments.duration("deadline")?,
        retries: RetryPolicy {
            retries_max: arguments.count("retries", 0, 1_000)?.unwrap_or_default(),
            backoff: arguments.duration("pause")?.unwrap_or_default(),
            is_exponential: arguments.flag("doubles", false)?,
            switches_node: arguments.flag("elsewhere", false)?,
            repeats_unknown: arguments.flag("retry_unknown", true)?,
        },
        finish_mode,
    })
}

/// The highest rate, in operations per second.
const RATE_MAX: u32 = 100_000;

fn read_pace(arguments: &Arguments<'_>) -> Result<Pace, PyError> {
    let Some(rate) = read_rate(arguments, "rate")? else {
        let open_loop_options = ["arrivals", "burst", "to_rate", "over", "busy"];
        if let Some(name) = open_loop_options.into_iter().find(|name| arguments.get(name).is_some()) {
            return Err(arguments.value_error(format!("`{name}` requires a `rate`")));
        }
        let think_time = arguments.latency("think")?.unwrap_or(Latency::Constant(Time::ZERO));
        return Ok(Pace::Closed { think_time });
    };
    if arguments.get("think").is_some() {
        return Err(arguments.value_error("`rate` or `think`, not both: an open loop has no think time"));
    }
    let arrivals = read_arrivals(arguments)?;
    let busy = [
        ("wait", BusyPolicy::Wait),
        ("queue", BusyPolicy::Queue),
        ("skip", BusyPolicy::Skip),
        ("overlap", BusyPolicy::Overlap),
    ];
    let busy = arguments.choice("busy", &busy)?;
    Ok(Pace::Open {
        rate,
        arrivals,
        busy: busy.unwrap_or(BusyPolicy::Wait),
        selection: ClientSelection::RoundRobin,
    })
}

fn read_rate(arguments: &Arguments<'_>, name: &str) -> Result<Option<Rate>, PyError> {
    let fraction =
        arguments.get(name).filter(|rate| rate.as_int().is_none()).and_then(|rate| rate.as_float());
    if let Some(per_second) = fraction.filter(|rate| (0.001..=f64::from(RATE_MAX)).contains(rate)) {
        return Ok(Some(Rate {
            operations: (per_second * 1_000.0).round() as u64,
            per: Time::from_ms(1_000_000),
        }));
    }
    Ok(arguments.count(name, 0, RATE_MAX)?.map(|per_second| Rate::per_second(u64::from(per_second))))
}

fn read_arrivals(arguments: &Arguments<'_>) -> Result<Arrivals, PyError> {
    let size = u64::from(arguments.count("burst", 1, 10_000)?.unwrap_or(1));
    let ramp = match (read_rate(arguments, "to_rate")?, arguments.duration("over")?) {
        (Some(to), Some(over)) => Some(Arrivals::Ramp { to, over }),
        _ => None,
    };
    let patterns = [
        ("staggered", Some(Arrivals::Staggered)),
        ("poisson", Some(Arrivals::Poisson)),
        ("every", Some(Arrivals::Periodic)),
        ("bursts", Some(Arrivals::Bursts { size })),
        ("ramp", ramp),
    ];
    let arrivals = arguments.choice("arrivals", &patterns)?.unwrap_or(Some(Arrivals::Staggered));
    arrivals.ok_or_else(|| arguments.value_error("a ramp needs `to_rate` and `over`"))
}

#[cfg(test)]
mod tests {
    use crate::api::DIRECTOR_PAGE;

    #[test]
    fn no_workload_option_is_shadowed_by_a_common_parameter() {
        let entry = DIRECTOR_PAGE.entry("workload.NAME").expect("workloads are documented");
        for workload in workloads::WORKLOADS {
            for setting in workload.settings {
                assert!(
                    !entry.signature.contains(&format!("{}=", setting.name)),
                    "{}: {}",
                    workload.name,
                    setting.name
                );
            }
        }
    }
}
