//! Lets the run's chooser leave out faults and requests of a scenario. The scenario continues as if the fault had no
//! effect, or as if the request got no response.

use super::schedule::ends_fault;
use crate::interpreter::host::{HostResponse, HostResult, PyError};
use crate::interpreter::values::view_from_python;
use crate::run::arguments::Arguments;
use crate::run::director::clients::actors::field;
use crate::run::director::host::DirectorHost;
use monty_types::{CallArgs, ExcType, MontyObject};
use std::collections::BTreeMap;
use trace::{RunPart, Time, Value};

/// These functions return a cut for `net.heal`.
const CUTS: [&str; 7] =
    ["net.partition", "net.isolate", "net.cut", "net.cut_one_way", "net.only", "net.flap", "net.drop"];

const OTHER_FAULTS: [&str; 22] = [
    "net.loss",
    "net.duplicate",
    "net.corrupt",
    "net.reorder",
    "net.replay",
    "net.reset",
    "fault.kill",
    "fault.power_cut",
    "fault.pause",
    "fault.slow",
    "fault.crash",
    "fault.byzantine",
    "clock.skew",
    "clock.drift",
    "clock.jump",
    "clock.smear",
    "disks.full",
    "disks.unreadable",
    "disks.rot",
    "disks.fail_sync",
    "disks.misdirect",
    "disks.erase",
];

/// A request that is left out takes no time. So a loop that waits for a response would never end.
const OMITTED_PER_INSTANT_MAX: u32 = 2_000;

#[derive(Debug, Default, Clone)]
pub struct PartCounts {
    faults: BTreeMap<&'static str, u32>,
    omitted_faults: u32,
    requests: BTreeMap<String, u32>,
    /// The time of the last omitted request, and their number at that instant.
    omitted: (Time, u32),
    /// The body of each client's last request. This is `None` unless retries count as part of their request.
    pub last_bodies: Option<BTreeMap<String, Value>>,
}

/// Returns whether the call only sets a latency. Other rules of a link are promises that a program may rely on.
fn is_delay(name: &str, raw_args: &CallArgs) -> bool {
    name == "net.link"
        && raw_args.args().count() <= 3
        && raw_args.kwargs().all(|(key, _)| key.as_str() == Some("latency"))
}

impl DirectorHost<'_> {
    /// Returns the result of a call that is left out, or `None` if the call must be made.
    pub(crate) fn omit_fault(&mut self, name: &'static str, raw_args: &CallArgs) -> Option<HostResult> {
        let is_fault = CUTS.contains(&name) || OTHER_FAULTS.contains(&name) || is_delay(name, raw_args);
        if !is_fault || ends_fault(name, raw_args) {
            return None;
        }
        let count = self.state.part_counts.faults.entry(name).or_default();
        *count += 1;
        if self.world.includes(RunPart::Fault { function: name.to_owned(), nth: *count }) {
            return None;
        }
        self.state.part_counts.omitted_faults += 1;
        Some(Ok(match name {
            _ if CUTS.contains(&name) => self.register_cut(Vec::new()),
            "net.reset" => HostResponse::Value(MontyObject::int(0)),
            _ => HostResponse::none(),
        }))
    }

    pub(crate) fn omitted_faults(&self) -> HostResponse {
        HostResponse::Value(MontyObject::int(i64::from(self.state.part_counts.omitted_faults)))
    }

    /// Returns whether the calling client sends its next message.
    pub(crate) fn includes_request(&mut self, arguments: &Arguments<'_>) -> Result<bool, PyError> {
        let kind = || field(arguments.get("body")?, "type")?.as_str();
        if self.state.varied.as_ref().is_some_and(|run| run.needs_request(kind())) {
            return Ok(true);
        }
        let client = self.world.directory().name(self.calling_client(arguments)?).to_owned();
        let counts = &mut self.state.part_counts;
        let now = self.world.now();
        let mut is_retry = false;
        if let Some(last_bodies) = &mut counts.last_bodies
            && let Some(body) = arguments.get("body").and_then(|body| view_from_python(body).ok())
        {
            // Maelstrom promises this message, so one design may need it although another one doesn't.
            if body.get("type").and_then(Value::as_text) == Some("topology") {
                return Ok(true);
            }
            is_retry = last_bodies.insert(client.clone(), body.clone()) == Some(body);
        }
        let count = counts.requests.entry(client.clone()).or_default();
        *count += u32::from(!is_retry);
        if self.world.includes(RunPart::Request { client, nth: *count }) {
            return Ok(true);
        }
        counts.omitted = (now, if counts.omitted.0 == now { counts.omitted.1 + 1 } else { 1 });
        if counts.omitted.1 > OMITTED_PER_INSTANT_MAX {
            return Err(PyError {
                kind: ExcType::RuntimeError,
                message: "the scenario needs a request that was left out".to_owned(),
            });
        }
        Ok(false)
    }
}
