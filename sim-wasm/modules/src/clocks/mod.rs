//! `versioned-store`: a sharded key-value store with hybrid timestamps, snapshot reads and commit wait. It keeps
//! every version, and no backup ever takes over from an owner.

mod history;
mod hybrid;
mod picture;
mod reads;
mod writes;

use crate::kit::bodies::{int, reject_unknown};
use crate::kit::error_codes::{MALFORMED, REFUSED, UNAVAILABLE};
use crate::kit::{
    Fields, Message, ModuleProcess, NodeContext, Protocol, ProtocolProcess, ReplyTo, RpcTable, list,
};
use crate::{Module, ModuleRole};
use engine::{Context, Input, Process};
use hybrid::{HybridClock, HybridStamp, MAX_OFFSET_MS, TOO_FAR_AHEAD};
use picture::FinishedSnapshot;
use reads::{SnapshotRead, VersionRead};
use settings::count;
use std::collections::{BTreeMap, VecDeque};
use trace::{ProcessId, Snapshot, Time, Value};
use writes::VersionWrite;

pub const MODULES: &[Module] = &[Module {
    name: "versioned-store",
    description: "A key-value store that keeps every version under a hybrid timestamp `[ms, count]`. The sum of a \
           key's bytes selects its owner, which takes `put {key, value, seen}` → `{stamp}`. `commit {key, value}` → \
           `{stamp}` also copies the version to the next node, and waits until its timestamp is surely past. Any \
           node takes `read_at {keys, stamp}` and `read {keys}` → `read_ok {values, stamp}`; `read` sees all \
           finished commits. `event {id}`, `tell {id, to}` and `history {}` → `{events}` show the clock alone. It \
           refuses timestamps that are more than 500 ms ahead, and serves no key for 500 ms after a restart.",
    role: ModuleRole::Node,
    settings: &[count(
        "uncertainty_ms",
        0,
        0..=250,
        "the smallest error of its wall clock that a node assumes",
    )],
    factory: |settings| {
        let uncertainty_min = Time::from_ms(settings.count("uncertainty_ms"));
        Box::new(IntervalProcess { store: ProtocolProcess::new(MvccStore::default()), uncertainty_min })
    },
}];

/// The most requests that can be under way on one node.
const REQUESTS_MAX: usize = 1000;
const MS_PER_DAY: u64 = 86_400_000;

struct StoreRefusal {
    code: i64,
    text: &'static str,
}

/// The step that waits for a response or a timer. The number is the ID of a write or a snapshot.
#[derive(Debug, Clone)]
enum StoreCall {
    Copy(u64),
    CommitWait(u64),
    Read(u64, String),
}

#[derive(Debug, Clone, Default)]
struct MvccStore {
    /// The true time lies between `earliest_ms` and `latest_ms`.
    earliest_ms: u64,
    latest_ms: u64,
    clock: HybridClock,
    history: VecDeque<Value>,
    versions: BTreeMap<(String, HybridStamp), Value>,
    /// The timestamp of the last write that began.
    newest: HybridStamp,
    last_id: u64,
    writes: BTreeMap<u64, VersionWrite>,
    /// The owners whose copies are being synced.
    copies: BTreeMap<u64, ReplyTo>,
    /// The reads that wait for a write.
    reads: Vec<VersionRead>,
    snapshots: BTreeMap<u64, SnapshotRead>,
    calls: RpcTable<StoreCall>,
    // Only the picture reads these.
    last_commit: Option<HybridStamp>,
    last_snapshot: Option<FinishedSnapshot>,
}

fn owner(key: &str, context: &NodeContext<'_, '_>) -> ProcessId {
    let nodes = context.nodes();
    let index = key.bytes().fold(0, |sum, byte| (sum + usize::from(byte)) % nodes.len().max(1));
    nodes.get(index).copied().unwrap_or_else(|| context.me())
}

fn stamp_field(message: &Message<'_>, name: &str) -> Result<HybridStamp, StoreRefusal> {
    message
        .get(name)
        .and_then(HybridStamp::parse)
        .ok_or(StoreRefusal { code: MALFORMED, text: "a timestamp must be `[ms, count]`" })
}

struct AdmittedRequest {
    key: String,
    stamp: HybridStamp,
}

impl MvccStore {
    const fn next_id(&mut self) -> u64 {
        self.last_id += 1;
        self.last_id
    }

    /// Accepts a request for one key, and moves the clock past `stamp`. Returns the key and a new timestamp.
    fn admit(
        &mut self,
        request: &Message<'_>,
        stamp: HybridStamp,
        context: &NodeContext<'_, '_>,
    ) -> Result<AdmittedRequest, StoreRefusal> {
        let key =
            request.text("key").ok_or(StoreRefusal { code: MALFORMED, text: "`key` must be a text" })?;
        if owner(key, context) != context.me() {
            return Err(StoreRefusal { code: REFUSED, text: "another node owns this key" });
        }
        // After this wait, the wall clock has passed every timestamp that the crash erased.
        if context.incarnation() > 1 && context.now_ms() <= MAX_OFFSET_MS {
            return Err(StoreRefusal { code: UNAVAILABLE, text: "starting" });
        }
        let next = self
            .clock
            .receive(stamp, context.clock_ms())
            .ok_or(StoreRefusal { code: REFUSED, text: TOO_FAR_AHEAD })?;
        Ok(AdmittedRequest { key: key.to_owned(), stamp: next })
    }

    fn on_request(
        &mut self,
        request: &Message<'_>,
        context: &mut NodeContext<'_, '_>,
    ) -> Result<(), StoreRefusal> {
        if self.writes.len() + self.copies.len() + self.reads.len() + self.snapshots.len() >= REQUESTS_MAX {
            return Err(StoreRefusal { code: UNAVAILABLE, text: "too many requests are under way" });
        }
        match request.kind {
            "event" | "tell" | "note" => self.on_event(request, context)?,
            "history" => {
                context.reply(request, "history_ok", [("events", list(self.history.iter().cloned()))])
            }
            "put" | "commit" => self.begin_write(request, context)?,
            "copy" => self.store_copy(request, context),
            "read" | "read_at" => self.begin_snapshot(request, context)?,
            "read_version" => self.read_version(request, context)?,
            _ => reject_unknown(request, "put, commit, read, read_at, event, tell and history", context),
        }
        Ok(())
    }
}

impl Protocol for MvccStore {
    fn on_start(&mut self, context: &mut NodeContext<'_, '_>) {
        if self.recover(context).is_none() {
            context.exit();
        }
    }

    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        if message.in_reply_to().is_none() {
            if let Err(StoreRefusal { code, text }) = self.on_request(message, context) {
                context.reply_error(message, code, text);
            }
        } else if let Some(call) = self.calls.complete(message, context) {
            match call {
                StoreCall::Copy(id) if message.kind != "copy_ok" => self.retry_copy(id, context),
                StoreCall::Copy(id) | StoreCall::CommitWait(id) => self.commit_wait(id, context),
                StoreCall::Read(id, key) => self.on_version(id, key, Some(message), context),
            }
        }
    }

    fn on_timer(&mut self, token: u64, context: &mut NodeContext<'_, '_>) {
        match self.calls.expire(token) {
            Some(StoreCall::Copy(id)) => self.send_copy(id, context),
            Some(StoreCall::CommitWait(id)) => self.commit_wait(id, context),
            Some(StoreCall::Read(id, key)) => self.on_version(id, key, None, context),
            None => {}
        }
    }

    fn on_synced(&mut self, token: u64, ok: bool, context: &mut NodeContext<'_, '_>) {
        if ok { self.on_saved(token, context) } else { context.exit() }
    }

    fn view(&self, _context: &NodeContext<'_, '_>) -> Option<Value> {
        Some(Value::map(self.variables()))
    }

    fn picture(&self, context: &NodeContext<'_, '_>) -> Option<Value> {
        Some(self.draw(context.my_name()))
    }

    fn variables(&self) -> Fields {
        vec![
            ("last", self.clock.last.to_value()),
            ("stamp", self.newest.to_value()),
            ("stamp_ms", Value::Int((self.newest.ms % MS_PER_DAY).cast_signed())),
            ("pending", int(self.writes.len())),
            ("versions", int(self.versions.len())),
        ]
    }
}

/// Runs the store, and gives it the bounds on the true time before each input.
#[derive(Debug, Clone)]
struct IntervalProcess {
    store: ProtocolProcess<MvccStore>,
    uncertainty_min: Time,
}

impl Process for IntervalProcess {
    fn handle(&mut self, input: Input<'_>, context: &mut Context<'_>) {
        let uncertainty = context.uncertainty.max(self.uncertainty_min);
        self.store.protocol.earliest_ms = context.clock.since(uncertainty).as_ms();
        self.store.protocol.latest_ms = context.clock.0.saturating_add(uncertainty.0).div_ceil(1000);
        self.store.handle(input, context);
    }

    fn on_crash(&mut self) {
        self.store.on_crash();
    }

    fn fork(&self) -> Option<Box<dyn Process>> {
        Some(Box::new(self.clone()))
    }

    fn variables(&mut self, context: &mut Context<'_>) -> Option<Snapshot> {
        self.store.variables(context)
    }

    fn view(&mut self, context: &mut Context<'_>) -> Option<Value> {
        self.store.view(context)
    }
}

impl ModuleProcess for IntervalProcess {
    fn picture(&self, context: &mut Context<'_>) -> Option<Value> {
        self.store.picture(context)
    }

    fn boxed_clone(&self) -> Box<dyn ModuleProcess> {
        Box::new(self.clone())
    }
}
