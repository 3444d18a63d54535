//! What a node's program may ask for: the host functions behind `../prelude/node.py`. They note what
//! is asked; [`super::core`] decides what comes of it.

mod crypto;
mod disk;
mod messages;
mod pure;
mod shown;
mod streams;
mod time;

pub use streams::{number, refused, unanswered};

use super::arguments::{NodeArguments, NodePyError, data_of, flood, text, whole};
use super::outcomes::{NodeHostResult, Outcomes};
use super::state::{IncarnationState, Job};
use crate::api::{Entry, NODE_PAGE};
use crate::session::{Host, HostResponse};
use engine::{Directory, Drive, Effect, Limits, Signer, Streams};
use monty_types::{CallArgs, ExcType, MontyObject};
use trace::{ProcessId, Time, Value};

/// Most timers and waiting calls of one node.
const WAITING_MAX: usize = 10_000;

/// Calls, names and the like that a program may ask for before it lets time go on.
const CALLS_PER_INPUT_MAX: u32 = 200_000;

/// Bytes of whose handling a program may ask for as for one call.
const BYTES_PER_CALL: usize = 1024;

/// Start steps of one program.
const STARTS_MAX: i64 = 1_000;

/// What a look at a node may not ask for: it would change how the run goes on.
const ACTS: &[&str] = &[
    "node.exit",
    "disk.append",
    "disk.write",
    "disk.truncate",
    "disk.rename",
    "disk.delete",
    "disk.sync",
    "connect",
    "conn.read",
    "conn.write",
    "conn.writable",
    "conn.end",
    "conn.reset",
    "crypto.random_bytes",
    "crypto.slow_hash",
    "fold",
    "unfold",
];

/// The host of one stretch of a program.
pub struct NodeHost<'a> {
    pub state: &'a mut IncarnationState,
    pub me: ProcessId,
    pub now: Time,
    pub clock: Time,
    pub uncertainty: Time,
    pub directory: &'a Directory,
    pub disk: &'a mut Drive,
    pub streams: &'a mut Streams,
    pub notary: Signer,
    pub effects: &'a mut Vec<Effect>,
}

impl Host for NodeHost<'_> {
    fn call(&mut self, id: u32, name: &str, args: &CallArgs) -> HostResponse {
        let bytes = args.args().map(|value| data_of(value).map_or(0, <[u8]>::len)).sum();
        self.handles(bytes);
        let result = match NODE_PAGE.behind(name) {
            Some(entry) => self.offered(entry, id, args),
            None => self.inside(id, name, args),
        };
        result.unwrap_or_else(|(kind, message)| HostResponse::Raise(kind, message))
    }

    fn wall_clock(&self) -> u64 {
        self.clock.0
    }

    fn print(&mut self, line: String) {
        if self.may_do(1).is_ok() {
            self.effects.push(Effect::Log(line));
        } else {
            self.state.flooded = true;
        }
    }

    fn admit_call(&mut self) -> bool {
        self.state.call_count = self.state.call_count.saturating_add(1);
        self.state.call_count <= CALLS_PER_INPUT_MAX
    }
}

impl NodeHost<'_> {
    /// What the reference page tells of.
    fn offered(&mut self, entry: &'static Entry, id: u32, args: &CallArgs) -> NodeHostResult {
        let name = entry.name;
        // What is imported by its own name is withheld when it is imported.
        if name.contains('.') && self.state.is_withheld(name) {
            return Err((ExcType::AttributeError, format!("`{name}` isn't available in this task")));
        }
        if self.state.is_inspecting && ACTS.contains(&name) {
            return Err((ExcType::RuntimeError, format!("{name}: a view can only read state")));
        }
        let hidden = usize::from(name.starts_with("conn."));
        let arguments = NodeArguments::new(entry, args, hidden)?;
        match name.split_once('.') {
            Some(("disk", operation)) => self.disk(operation, id, &arguments),
            Some(("conn", operation)) => self.connection(operation, &arguments),
            Some(("crypto", primitive)) => self.crypto(primitive, id, &arguments),
            Some(("node", what)) => Ok(self.node(what)),
            _ => self.plain(name, id, &arguments),
        }
    }

    fn plain(&mut self, name: &str, id: u32, arguments: &NodeArguments<'_>) -> NodeHostResult {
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
            "fold" => self.fold(id, arguments),
            "unfold" => self.unfold(id, arguments),
            "log" => self.log(arguments),
            "metric" => self.metric(arguments),
            other => Err(unknown(other)),
        }
    }

    /// What the prelude alone asks for.
    fn inside(&mut self, id: u32, name: &str, args: &CallArgs) -> NodeHostResult {
        match name {
            "_sim_next" => {
                self.state.idle.push_back(id);
                Ok(HostResponse::Wait)
            }
            "_sim_next_look" => {
                self.state.looker = Some(id);
                Ok(HostResponse::Wait)
            }
            "_sim_identity" => Ok(HostResponse::Value(self.identity())),
            "_sim_timer" => self.timer(args),
            "_sim_mailbox_id" => Ok(HostResponse::Value(self.mailbox_id())),
            "_sim_wait" => self.wait(id, args),
            "_sim_wake" => self.wake(args),
            "_sim_peer" => self.peer(args),
            "_sim_listen" => self.listen(id, args),
            "_sim_salted" => self.salted(args),
            "_sim_tick" => self.tick(args),
            "_sim_starts" => self.starts(args),
            "_sim_no_step" => self.reject_unhandled(args),
            "_sim_returned" => Ok(self.returned(args)),
            "_sim_unawaited" => Ok(self.unawaited(args)),
            "_sim_failed" => Ok(self.failed(args)),
            "_sim_show" => Ok(self.show(args)),
            "_sim_view" => self.view(args),
            other => Err(unknown(other)),
        }
    }

    // ---- who ---------------------------------------------------------------------------------

    /// (id, ids, peers, neighbours), each `None` where the task withholds it.
    fn identity(&self) -> MontyObject {
        let names =
            |ids: &[ProcessId]| MontyObject::list(ids.iter().map(|id| text(self.directory.name(*id))));
        let all = &self.directory.nodes;
        let peers: Vec<ProcessId> = all.iter().copied().filter(|id| *id != self.me).collect();
        let neighbours = self.directory.neighbours.get(&self.me).unwrap_or(&peers);
        let fields = [
            ("node.id", text(self.directory.name(self.me))),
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

    /// It registers a step of a kind, or ends.
    fn node(&mut self, what: &str) -> HostResponse {
        match what {
            "exit" => {
                self.state.exited = true;
                return HostResponse::Stop;
            }
            "raw" => self.state.reads_text = true,
            "accept" => self.state.accepts = true,
            _ => {}
        }
        HostResponse::none()
    }

    fn starts(&mut self, args: &CallArgs) -> NodeHostResult {
        for number in 0..whole(args, 0, "start")?.min(STARTS_MAX) {
            self.state.backlog.push_back(Job {
                kind: "start",
                key: Value::Int(number),
                argument: Value::Null,
            });
        }
        Ok(HostResponse::none())
    }

    // ---- how much ----------------------------------------------------------------------------

    /// Whether this step may do so many more things.
    fn may_do(&self, things: usize) -> Result<(), NodePyError> {
        let most = Limits::default().effects_per_handler_max;
        if self.effects.len() + things <= most { Ok(()) } else { Err(flood()) }
    }

    /// Whether the program may wait for one more thing, which takes so many effects.
    fn room(&self, effects: usize) -> Result<(), NodePyError> {
        self.may_do(effects)?;
        let listening: usize = self.state.listeners.values().map(Vec::len).sum();
        if self.state.timers.len() + listening < WAITING_MAX {
            return Ok(());
        }
        Err((
            ExcType::RuntimeError,
            format!("this node is waiting for more than {WAITING_MAX} things at once"),
        ))
    }

    /// Counts the handling of so many bytes among what the program asks for: it takes real time.
    fn handles(&mut self, bytes: usize) {
        let calls = u32::try_from(bytes / BYTES_PER_CALL).unwrap_or(u32::MAX);
        self.state.call_count = self.state.call_count.saturating_add(calls);
    }

    /// Does something whose outcome is not a function of the program's inputs; in a life that is lived
    /// again it is not done, and comes out as it did.
    fn witnessed(&mut self, act: impl FnOnce(&mut Self) -> NodeHostResult) -> NodeHostResult {
        if let Some((recorded, effects)) = self.outcomes().next_replayed() {
            // They count as they did, and go nowhere.
            self.effects.extend((0..effects).map(|_| Effect::Log(String::new())));
            return recorded;
        }
        let before = self.effects.len();
        let result = act(self);
        let effects = self.effects.len() - before;
        self.outcomes().keep(&result, effects);
        result
    }

    fn outcomes(&mut self) -> &mut Outcomes {
        if self.state.is_inspecting { &mut self.state.looked } else { &mut self.state.outcomes }
    }
}

fn unknown(name: &str) -> NodePyError {
    (ExcType::RuntimeError, format!("the playground has no {name}: please report this"))
}
