//! Workloads of a scenario: beginning them, handing them what is theirs, reading what they noted.

use super::arguments::{Arguments, PyError};
use super::host::{DirectorHost, Done, in_ms, number};
use super::reading::dict;
use crate::session::HostResponse;
use crate::values::{from_python, to_python};
use engine::{Latency, World};
use monty_types::{MontyObject, ObjectRef};
use std::collections::BTreeSet;
use std::sync::Arc;
use trace::{EventId, OpId, OpOutcome, Payload, ProcessId, ProcessKind, Time, Value};
use workloads::{
    Arrivals, BusyPolicy, ClientOperation, ClientSelection, FinishMode, Load, LoadPhase, LoadPlan,
    OperationPurpose, Pace, Rate, RetryPolicy, build_workload,
};

/// The loads of a run, in order of beginning.
#[derive(Debug, Default, Clone)]
pub struct Loads {
    held: Vec<Held>,
}

#[derive(Debug, Clone)]
struct Held {
    /// What kind of workload it is.
    name: String,
    load: Load,
    /// Whether it ends by itself, as Maelstrom's do.
    ends_itself: bool,
    /// Who waits for which stage of it.
    waiting: Vec<(u32, LoadPhase)>,
}

/// What a load that is still under way may number, at most.
const NUMBERS_MAX: u64 = 1_000_000;

impl Loads {
    /// Behind which number the next workload of a kind has to begin, for no value to come twice.
    fn numbered(&self, name: &str) -> u64 {
        let same = self.held.iter().filter(|held| held.name == name);
        let last = same.map(|held| match held.load.phase() {
            LoadPhase::SettingUp | LoadPhase::Running => {
                (held.load.last_unique_number() / NUMBERS_MAX + 1).saturating_mul(NUMBERS_MAX)
            }
            _ => held.load.last_unique_number(),
        });
        last.max().unwrap_or_default()
    }
}

/// Loads of a run at the most.
const LOADS_MAX: usize = 64;

/// Clients of a load at the most.
const CLIENTS_MAX: u32 = 100;

/// How long operations begin, unless it is said: as Maelstrom's.
const UNTIL: Time = Time::from_ms(10_000);

impl DirectorHost<'_> {
    // ---- beginning -----------------------------------------------------------------------------

    pub(super) fn begin_load(&mut self, arguments: &Arguments<'_>) -> Done {
        let name = arguments.owner.and_then(|name| name.as_str()).unwrap_or_default();
        let options = arguments.options(from_python)?;
        let mut workload = build_workload(name, &options).map_err(|why| arguments.value_error(why))?;
        workload.continue_numbers_after(self.state.loads.numbered(name));
        let plan = plan(arguments)?;
        let nodes = self.several(arguments, "nodes")?;
        if nodes.is_empty() {
            return Err(arguments.value_error("there is no node to ask: begin with cluster(nodes=3)"));
        }
        let few = u32::try_from(nodes.len()).unwrap_or(CLIENTS_MAX);
        let count = arguments.count("clients", 1, CLIENTS_MAX)?.unwrap_or(few);
        let number = self.state.loads.held.len();
        if number >= LOADS_MAX {
            return Err(arguments.value_error(format!("a run has {LOADS_MAX} workloads at the most")));
        }
        let mut clients = Vec::new();
        for _ in 0..count {
            let client = self.state.participants.next_client(self.world);
            let joined = self.world.join(&client, ProcessKind::Client, None);
            clients.push(joined.ok_or_else(|| arguments.value_error(self.why_not_joined(&client)))?);
        }
        let ends_itself = plan.finish_mode != FinishMode::Manual;
        let index = u16::try_from(number).expect("there are fewer than 65,536");
        let load = Load::start(self.world, index, workload, plan, clients, nodes);
        self.state.loads.held.push(Held { name: name.to_owned(), load, ends_itself, waiting: Vec::new() });
        Ok(HostResponse::Value(MontyObject::int(number as i64)))
    }

    /// A node was replaced by another one of its name: clients find that one.
    pub(super) fn load_finds(&mut self, old: ProcessId, new: ProcessId) {
        self.state.loads.held.iter_mut().for_each(|held| held.load.replace_node(old, new));
    }

    // ---- what is theirs ------------------------------------------------------------------------

    /// A time came that the scenario did not wait for itself.
    pub(super) fn load_wakes(&mut self, token: u64) {
        let mut loads = self.state.loads.held.iter_mut();
        if loads.any(|held| held.load.on_timer(token, self.world)) {
            self.settle_loads();
        }
    }

    /// A message came to a client; tells whether that client is a load's.
    pub(super) fn deliver_to_load(&mut self, client: ProcessId, payload: &Arc<Payload>) -> bool {
        let mut loads = self.state.loads.held.iter_mut();
        let taken = loads.any(|held| held.load.on_message(client, payload, self.world));
        if taken {
            self.settle_loads();
        }
        taken
    }

    /// Answers those who wait for what has come about.
    fn settle_loads(&mut self) {
        let mut ready = Vec::new();
        for held in &mut self.state.loads.held {
            let phase = held.load.phase();
            held.waiting.retain(|(call, wanted)| {
                let come = phase >= *wanted;
                ready.extend(come.then_some(*call));
                !come
            });
        }
        ready.into_iter().for_each(|call| self.state.respond(call, HostResponse::none()));
    }

    // ---- calls ---------------------------------------------------------------------------------

    /// Lets something be done with the load that a call is about.
    fn with_load<T>(
        &mut self,
        arguments: &Arguments<'_>,
        act: impl FnOnce(&mut Held, &mut World) -> T,
    ) -> Result<T, PyError> {
        let number = arguments.owner.and_then(|number| number.as_int());
        let number = number.and_then(|number| usize::try_from(number).ok());
        let held = number.and_then(|number| self.state.loads.held.get_mut(number));
        let held = held.ok_or_else(|| arguments.value_error("this is no workload: w = workload.echo()"))?;
        Ok(act(held, self.world))
    }

    pub(super) fn run_load(&mut self, call: u32, arguments: &Arguments<'_>) -> Done {
        self.with_load(arguments, |held, _| {
            let wanted = if held.ends_itself { LoadPhase::Done } else { LoadPhase::Drained };
            held.waiting.push((call, wanted));
        })?;
        self.settle_loads();
        Ok(HostResponse::Wait)
    }

    pub(super) fn finish_load(&mut self, call: u32, arguments: &Arguments<'_>) -> Done {
        let may = self.with_load(arguments, |held, world| {
            let may = held.load.phase() >= LoadPhase::Drained;
            if may {
                held.load.finish(world);
                held.waiting.push((call, LoadPhase::Done));
            }
            may
        })?;
        if !may {
            return Err(arguments.value_error("operations are under way: await w.run() first"));
        }
        self.settle_loads();
        Ok(HostResponse::Wait)
    }

    pub(super) fn stop_load(&mut self, arguments: &Arguments<'_>) -> Done {
        self.with_load(arguments, |held, world| held.load.stop(world))?;
        self.settle_loads();
        Ok(HostResponse::none())
    }

    pub(super) fn load_ops(&mut self, arguments: &Arguments<'_>) -> Done {
        let operations = self.with_load(arguments, |held, _| held.load.operations().to_vec())?;
        let objects = operations.iter().map(|operation| self.operation_to_python(operation));
        Ok(HostResponse::Value(MontyObject::list(objects)))
    }

    /// The operations of a load as the trace knows them, and where its final ones were called.
    pub(super) fn load_operations(
        &mut self,
        number: &ObjectRef<'_>,
        arguments: &Arguments<'_>,
    ) -> Result<(BTreeSet<OpId>, BTreeSet<EventId>), PyError> {
        let number = number.as_int().and_then(|number| usize::try_from(number).ok());
        let held = number.and_then(|number| self.state.loads.held.get(number));
        let held = held
            .ok_or_else(|| arguments.wants("of", "a workload, a list of operations, or a list of facts"))?;
        let operations = held.load.operations();
        let last = operations.iter().filter(|operation| operation.purpose == OperationPurpose::Final);
        Ok((
            operations.iter().filter_map(|operation| operation.op).collect(),
            last.filter_map(|operation| operation.invoke_event).collect(),
        ))
    }

    pub(super) fn load_clients(&mut self, arguments: &Arguments<'_>) -> Done {
        let clients: Vec<ProcessId> = self.with_load(arguments, |held, _| held.load.clients().collect())?;
        Ok(HostResponse::Value(MontyObject::list(clients.into_iter().map(|client| self.name_of(client)))))
    }

    pub(super) fn load_counts(&mut self, arguments: &Arguments<'_>) -> Done {
        let counts = self.with_load(arguments, |held, _| held.load.counts())?;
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
        let events = [operation.invoke_event, operation.return_event].into_iter().flatten().map(number);
        let maybe = |object: Option<MontyObject>| object.unwrap_or_else(MontyObject::none);
        dict([
            ("client", self.name_of(operation.client)),
            ("session", MontyObject::int(i64::from(operation.session))),
            ("node", self.name_of(operation.node)),
            ("type", MontyObject::string(operation.request_type())),
            ("kind", MontyObject::string(kind)),
            ("final", MontyObject::bool(operation.purpose == OperationPurpose::Final)),
            ("request", to_python(&operation.request)),
            ("answer", maybe(response)),
            ("ok", MontyObject::bool(operation.is_ok())),
            ("code", maybe(code.map(MontyObject::int))),
            ("malformed", maybe(operation.malformed.as_deref().map(MontyObject::string))),
            ("due", in_ms(operation.arrived_at)),
            ("invoked", in_ms(operation.invoked_at)),
            ("ended", maybe(operation.completed_at.map(in_ms))),
            ("requests", MontyObject::int(i64::from(operation.attempts))),
            ("events", MontyObject::list(events)),
        ])
    }
}

// ---- the plan ----------------------------------------------------------------------------------

fn plan(arguments: &Arguments<'_>) -> Result<LoadPlan, PyError> {
    let until = arguments.ms("until")?.unwrap_or(UNTIL);
    let finish_mode = match arguments.flag("maelstrom", false)? {
        true => LoadPlan::maelstrom(Rate::per_second(1), until).finish_mode,
        false => FinishMode::Manual,
    };
    Ok(LoadPlan {
        pace: pace(arguments)?,
        time_limit: until,
        operations_max: arguments.count("ops_max", 1, 1_000_000)?.map(u64::from),
        timeout: arguments.ms("timeout")?,
        deadline: arguments.ms("deadline")?,
        retries: RetryPolicy {
            retries_max: arguments.count("retries", 0, 1_000)?.unwrap_or_default(),
            backoff: arguments.ms("pause")?.unwrap_or_default(),
            is_exponential: arguments.flag("doubles", false)?,
            switches_node: arguments.flag("elsewhere", false)?,
        },
        finish_mode,
    })
}

/// Operations a second at the most.
const RATE_MAX: u32 = 100_000;

fn pace(arguments: &Arguments<'_>) -> Result<Pace, PyError> {
    let rate = |name: &str| {
        arguments
            .count(name, 0, RATE_MAX)
            .map(|rate| rate.map(|a_second| Rate::per_second(u64::from(a_second))))
    };
    let Some(mean) = rate("rate")? else {
        let open = ["arrivals", "burst", "to_rate", "over", "busy"];
        if let Some(name) = open.into_iter().find(|name| arguments.get(name).is_some()) {
            return Err(arguments.value_error(format!("`{name}` goes with a `rate`")));
        }
        let think = arguments.latency("think")?.unwrap_or(Latency::Constant(Time::ZERO));
        return Ok(Pace::Closed { think_time: think });
    };
    if arguments.get("think").is_some() {
        return Err(
            arguments.value_error("`rate` or `think`, not both: at a rate operations arrive by themselves")
        );
    }
    let size = u64::from(arguments.count("burst", 1, 10_000)?.unwrap_or(1));
    let ramp = match (rate("to_rate")?, arguments.ms("over")?) {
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
    let arrivals = arguments.word("arrivals", &patterns)?.unwrap_or(Some(Arrivals::Staggered));
    let arrivals = arrivals.ok_or_else(|| arguments.value_error("a ramp needs `to_rate` and `over`"))?;
    let busy = [
        ("wait", BusyPolicy::Wait),
        ("queue", BusyPolicy::Queue),
        ("skip", BusyPolicy::Skip),
        ("overlap", BusyPolicy::Overlap),
    ];
    let busy = arguments.word("busy", &busy)?;
    Ok(Pace::Open {
        rate: mean,
        arrivals,
        busy: busy.unwrap_or(BusyPolicy::Wait),
        selection: ClientSelection::RoundRobin,
    })
}

/// The page's table of workloads: what each asks, and what may be set.
pub fn render_workloads() -> String {
    use std::fmt::Write as _;
    let mut text = String::from("\n## The workloads\n");
    for workload in workloads::WORKLOADS {
        // Writing to a String cannot fail.
        let _ = write!(
            text,
            "\n### `workload.{}`\n\n{}\n",
            workload.name.replace('-', "_"),
            workload.description
        );
        if !workload.settings.is_empty() {
            text.push_str("\n| option | unless said | what it is |\n| --- | --- | --- |\n");
        }
        for setting in workload.settings {
            let default: Value = setting.value_type.default();
            let _ = writeln!(text, "| `{}` | `{default}` | {} |", setting.name, setting.description);
        }
    }
    text
}

#[cfg(test)]
mod tests {
    use crate::api::DIRECTOR_PAGE;

    #[test]
    fn no_option_of_a_workload_hides_behind_an_argument_that_all_have() {
        let entry = DIRECTOR_PAGE.entry("workload.NAME").expect("it has an entry");
        for workload in workloads::WORKLOADS {
            for setting in workload.settings {
                assert!(
                    !entry.call.contains(&format!("{}=", setting.name)),
                    "{}: {}",
                    workload.name,
                    setting.name
                );
            }
        }
    }
}
