//! The host behind `prelude/node.py`. Its functions turn a program's calls into effects and pending calls,
//! which [`super::runtime`] resolves later.

mod access;
mod crypto;
mod disk;
mod event_loop;
mod messages;
mod output;
mod pure;
mod stdout;
mod streams;
mod time;

pub use streams::{connect_timeout, connection_refused, socket_handle};

use super::state::{HandlerJob, IncarnationState};
use crate::api::{NODE_PAGE, host_function_name};
use crate::interpreter::error::PythonError;
use crate::interpreter::host::{Host, HostResponse, HostResult, PyError, REPORTS_FAILURE, refusal};
use crate::interpreter::values::data_of;
use crate::run::arguments::{Arguments, PySignature, integer_at};
use crate::run::record::ReplayRecorder;
use engine::{Directory, Drive, Effect, Limits, Signer, Streams};
use indexmap::IndexMap;
use monty::PeekedSession;
use monty_types::{CallArgs, ExcType, MontyObject};
use rustc_hash::FxBuildHasher;
use std::sync::LazyLock;
use std::time::Duration;
use trace::{ProcessId, Time, Value};

/// The limit on one node's timers and pending calls together.
const WAITING_MAX: usize = 10_000;

/// The limit on host calls, name lookups and OS calls while handling one input.
const CALLS_PER_INPUT_MAX: u32 = 200_000;

/// Processing this many bytes counts as one host call.
const BYTES_PER_CALL: usize = 1024;

const START_HANDLERS_MAX: i64 = 1_000;

/// The signatures of the public functions, by the names of their host functions.
static SIGNATURES: LazyLock<IndexMap<String, PySignature, FxBuildHasher>> = LazyLock::new(|| {
    NODE_PAGE
        .entries()
        .map(|entry| {
            (host_function_name(entry.name), PySignature::parse(entry, entry.name.starts_with("conn.")))
        })
        .collect()
});

/// Serves host calls from one resumption of a program to its next suspension.
pub struct NodeHost<'a> {
    pub state: &'a mut IncarnationState,
    pub me: ProcessId,
    pub now: Time,
    pub clock: Time,
    pub uncertainty: Time,
    pub directory: &'a Directory,
    pub limits: &'a Limits,
    pub disk: &'a mut Drive,
    pub streams: &'a mut Streams,
    pub signer: Signer,
    pub effects: &'a mut Vec<Effect>,
}

impl Host for NodeHost<'_> {
    fn call(&mut self, id: u32, name: &str, raw_args: &CallArgs) -> HostResponse {
        if let Some(response) = self.await_work(id, name) {
            return response;
        }
        let bytes = raw_args.args().map(|value| data_of(value).map_or(0, <[u8]>::len)).sum();
        self.charge_bytes(bytes);
        let result = match SIGNATURES.get(name) {
            Some(_) if name == "_sim_log" => self.log(raw_args),
            Some(signature) => self.call_public(signature, id, raw_args),
            None => self.call_internal(id, name, raw_args),
        };
        result.unwrap_or_else(HostResponse::from)
    }

    fn monotonic_clock(&self) -> u64 {
        self.now.0.saturating_add(self.state.slept.0)
    }

    fn wall_clock(&self) -> u64 {
        self.clock.0.saturating_add(self.state.slept.0)
    }

    fn notice_clock_reading(&mut self) {
        self.report_clocks_ahead();
    }

    fn skip_time(&mut self, duration: Duration) -> bool {
        self.sleep_at_top_level(duration)
    }

    fn print(&mut self, line: String) {
        if self.check_effect_limit(1).is_ok() {
            self.effects.push(Effect::Log(line));
        } else {
            self.state.has_dropped_output = true;
        }
    }

    fn notice_failure(&mut self, handled: &dyn Fn() -> Option<PythonError>) {
        self.state.handled = self.state.locates_errors.then(handled).flatten();
    }

    fn read_marks(&mut self, session: PeekedSession<'_>) -> HostResponse {
        self.pass_reports(|recorder, state, effects| match (recorder, session.global("_sim_marks")) {
            (ReplayRecorder::Lines(recorder), Some(marks)) => {
                recorder.record(marks, &state.script_names, effects)
            }
            _ => false,
        })
    }

    fn admit_call(&mut self) -> bool {
        self.state.call_count = self.state.call_count.saturating_add(1);
        self.state.call_count <= CALLS_PER_INPUT_MAX
    }
}

impl NodeHost<'_> {
    /// Serves the calls with which the prelude's coroutines wait for work. Every handler ends with one.
    fn await_work(&mut self, id: u32, name: &str) -> Option<HostResponse> {
        match name {
            // A handler that didn't await can't have woken another coroutine.
            "_sim_next_at_once" => {
                self.state.idle_workers.push_front(id);
                return Some(HostResponse::Held);
            }
            "_sim_next" => self.state.idle_workers.push_back(id),
            "_sim_next_shortage" => self.state.worker_starter = Some(id),
            "_sim_next_inspection" => self.state.inspector = Some(id),
            _ => return None,
        }
        Some(HostResponse::Pending)
    }

    /// Calls a function that the reference page documents.
    fn call_public(&mut self, signature: &PySignature, id: u32, raw_args: &CallArgs) -> HostResult {
        let name = signature.entry.name;
        self.check_access(name)?;
        let arguments = Arguments::bind(signature, raw_args)?;
        match name.split_once('.') {
            Some(("disk", operation)) => self.disk(operation, id, &arguments),
            Some(("conn", operation)) => self.connection(operation, &arguments),
            Some(("crypto", primitive)) => self.crypto(primitive, id, &arguments),
            Some(("node", method)) => Ok(self.call_node_method(method)),
            _ => self.call_function(name, id, &arguments),
        }
    }

    fn call_function(&mut self, name: &str, id: u32, arguments: &Arguments<'_>) -> HostResult {
        match name {
            "send" => self.send(arguments),
            "emit" => self.emit(arguments),
            "rpc" => self.rpc(id, arguments),
            "sleep" => self.sleep(id, arguments),
            "work" => self.work(id, arguments),
            "now" => Ok(HostResponse::Value(MontyObject::int(self.now.as_ms() as i64))),
            "clock" => Ok(HostResponse::Value(MontyObject::int(self.clock.as_ms() as i64))),
            "interval" => Ok(HostResponse::Value(self.interval())),
            "connect" => self.connect(id, arguments),
            "sign" => self.sign(arguments),
            "verify" => self.verify(arguments),
            "pack" => self.pack(arguments),
            "unpack" => self.unpack(arguments),
            "compress" => self.compress(id, arguments),
            "decompress" => self.decompress(id, arguments),
            "metric" => self.metric(arguments),
            other => Err(unknown_function(other)),
        }
    }

    /// Calls a function that only the prelude uses.
    fn call_internal(&mut self, id: u32, name: &str, raw_args: &CallArgs) -> HostResult {
        match name {
            "_sim_identity" => Ok(HostResponse::Value(self.identity())),
            "_sim_timer" => self.set_callback_timer(raw_args),
            "_sim_mailbox_id" => Ok(HostResponse::Value(self.new_mailbox_id())),
            "_sim_wait" => self.wait_for_mailbox(id, raw_args),
            "_sim_wake" => self.wake_mailbox_waiter(raw_args),
            "_sim_peer" => self.peer(raw_args),
            "_sim_wait_for_socket" => self.wait_for_socket(id, raw_args),
            "_sim_hash_salt" => Ok(self.hash_salt()),
            "_sim_starts" => self.enqueue_start_handlers(raw_args),
            "_sim_reject_unhandled" => self.reject_unhandled(raw_args),
            "_sim_returned" => Ok(self.report_ignored_return(raw_args)),
            "_sim_unawaited" => Ok(self.report_missing_await(raw_args)),
            "_sim_trace" => Ok(self.pass_reports(|recorder, _, effects| match (recorder, raw_args.arg(0)) {
                (ReplayRecorder::Flow(recorder), Some(reports)) => recorder.record(reports, effects),
                _ => false,
            })),
            REPORTS_FAILURE => Ok(self.record_failure(raw_args)),
            "_sim_view" => self.record_view(raw_args),
            other => self.call_event_loop(id, other, raw_args),
        }
    }

    /// Returns `(id, ids, peers, neighbours)`, with `None` for each field that the task withholds.
    fn identity(&self) -> MontyObject {
        let names = |ids: &[ProcessId]| {
            MontyObject::list(ids.iter().map(|id| MontyObject::string(self.directory.name(*id))))
        };
        let all = &self.directory.nodes;
        let peers: Vec<ProcessId> = all.iter().copied().filter(|id| *id != self.me).collect();
        let neighbours = self.directory.neighbours.get(&self.me).unwrap_or(&peers);
        let fields = [
            ("node.id", MontyObject::string(self.directory.name(self.me))),
            ("node.ids", names(all)),
            ("node.peers", names(&peers)),
            ("node.neighbours", names(neighbours)),
        ];
        MontyObject::tuple(
            fields.map(
                |(field, value)| {
                    if self.state.is_withheld(field) { MontyObject::none() } else { value }
                },
            ),
        )
    }

    /// Handles `node.exit()` and the registration of handlers.
    fn call_node_method(&mut self, method: &str) -> HostResponse {
        match method {
            "exit" => {
                self.state.has_exited = true;
                return HostResponse::Abort;
            }
            "raw" => self.state.reads_text = true,
            "accept" => self.state.accepts_connections = true,
            _ => {}
        }
        HostResponse::none()
    }

    /// Skips the handlers that have run, because a program can register more after `asyncio.run`.
    fn enqueue_start_handlers(&mut self, raw_args: &CallArgs) -> HostResult {
        let count = integer_at(raw_args, 0, "start")?.min(START_HANDLERS_MAX);
        for number in std::mem::replace(&mut self.state.start_count, count)..count {
            self.state.backlog.push_back(HandlerJob {
                kind: "start",
                key: Value::Int(number),
                argument: Value::Null,
            });
        }
        Ok(HostResponse::none())
    }

    /// Fails unless this handler call may have `count` more effects.
    fn check_effect_limit(&self, count: usize) -> Result<(), PyError> {
        let max = self.limits.effects_per_handler_max;
        if self.effects.len() + count <= max {
            return Ok(());
        }
        Err(refusal(PyError {
            kind: ExcType::RuntimeError,
            message: format!("one handler did more than {max} things at once"),
        }))
    }

    /// Fails unless the program may start one more wait, which has this many effects.
    fn check_wait_limit(&self, effects: usize) -> Result<(), PyError> {
        self.check_effect_limit(effects)?;
        let socket_waiters: usize = self.state.socket_waiters.values().map(Vec::len).sum();
        if self.state.timers.len() + socket_waiters < WAITING_MAX {
            return Ok(());
        }
        Err(refusal(PyError {
            kind: ExcType::RuntimeError,
            message: format!("this node is waiting for more than {WAITING_MAX} things at once"),
        }))
    }

    /// Counts processed bytes against the limit on host calls, because they take real time.
    fn charge_bytes(&mut self, bytes: usize) {
        let calls = u32::try_from(bytes / BYTES_PER_CALL).unwrap_or(u32::MAX);
        self.state.call_count = self.state.call_count.saturating_add(calls);
    }
}

fn unknown_function(name: &str) -> PyError {
    PyError {
        kind: ExcType::RuntimeError,
        message: format!("the playground has no {name}: please report this"),
    }
}
