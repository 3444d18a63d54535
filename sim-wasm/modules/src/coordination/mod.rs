//! `coordination-server`: znodes, sessions and watches on one server, with the rules and error codes of the
//! `ZooKeeper` Programmer's Guide. A change is synced before any response or event shows it.
//!
//! Architecture Invariant: there is no replication and no access control.

mod picture;
mod tree;
mod watches;

use crate::kit::bodies::{field, int, reject_unknown};
use crate::kit::{DurableProcess, DurableProtocol, Fields, Message, NodeContext, ReplyTo, Save, list};
use crate::{Module, ModuleRole};
use std::collections::BTreeMap;
use trace::{ProcessId, Value};
use tree::{ZnodeChange, ZnodeTree};
use watches::{WatchKind, WatchTable};

pub const MODULES: &[Module] = &[Module {
    name: "coordination-server",
    description: "A durable server with the znodes, sessions and one-shot watches of ZooKeeper. It has \
           `create {path, data, ephemeral, sequential}` → `{path}`, `set_data {path, data, version}` → `{version}` \
           and `delete {path, version}`. The reads are `get_data` → `{data, version}`, `exists` → `{version}` and \
           `get_children` → `{children}`. With `watch`, the next change of their `path` sends `event {path, kind}`. \
           `create_session {}` → `{session}` opens a session. It ends with `close_session {session}`, or after a \
           second without a request that names it, such as `ping {session}`. Errors have ZooKeeper's codes, such \
           as -101 (NoNode). The limits are 4,096 znodes, sessions and watches each, and 16 kB per request.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(DurableProcess::new(CoordinationServer::default())),
}];

const SESSION_TIMEOUT_MS: u64 = 1000;
const CHECK_MS: u64 = 100;
/// A longer time between two checks means that the server itself was paused.
const PAUSE_MS: u64 = 300;
const ITEMS_MAX: usize = 4096;
const REQUEST_BYTES_MAX: usize = 16_000;

/// A code of `KeeperException`, and its name.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct KeeperError(i64, &'static str);

const BAD_ARGUMENTS: KeeperError = KeeperError(-8, "BadArguments");
const NO_NODE: KeeperError = KeeperError(-101, "NoNode");
const BAD_VERSION: KeeperError = KeeperError(-103, "BadVersion");
const NO_CHILDREN_FOR_EPHEMERALS: KeeperError = KeeperError(-108, "NoChildrenForEphemerals");
const NODE_EXISTS: KeeperError = KeeperError(-110, "NodeExists");
const NOT_EMPTY: KeeperError = KeeperError(-111, "NotEmpty");
const SESSION_EXPIRED: KeeperError = KeeperError(-112, "SessionExpired");
const QUOTA_EXCEEDED: KeeperError = KeeperError(-125, "QuotaExceeded");

enum KeeperAction {
    Respond(Fields),
    Commit(Fields),
    Reject,
}

#[derive(Debug, Clone, Default)]
struct CoordinationServer {
    tree: ZnodeTree,
    watches: WatchTable,
    /// The open sessions, each with the time of its last request.
    sessions: BTreeMap<i64, u64>,
    last_session: i64,
    checked_at_ms: u64,
    /// The changes of the last record, which trigger watches after its sync.
    changes: Vec<ZnodeChange>,
    /// The client whose record is being synced.
    client: Option<ReplyTo>,
    /// The sender of the last request, if its session had ended. Only the picture reads this.
    refused: Option<ProcessId>,
}

fn has_flag(request: &Message<'_>, name: &str) -> bool {
    request.get(name) == Some(&Value::Bool(true))
}

impl CoordinationServer {
    fn touch_session(&mut self, request: &Message<'_>, now_ms: u64) -> Result<Option<i64>, KeeperError> {
        if matches!(request.get("session"), None | Some(Value::Null)) {
            return Ok(None);
        }
        let session = request.int("session").ok_or(SESSION_EXPIRED)?;
        *self.sessions.get_mut(&session).ok_or(SESSION_EXPIRED)? = now_ms;
        Ok(Some(session))
    }

    fn decide(&mut self, request: &Message<'_>, now_ms: u64) -> Result<KeeperAction, KeeperError> {
        if request.body.footprint() > REQUEST_BYTES_MAX {
            return Err(BAD_ARGUMENTS);
        }
        let session = self.touch_session(request, now_ms)?;
        Ok(match request.kind {
            "create_session" if self.sessions.len() >= ITEMS_MAX => return Err(QUOTA_EXCEEDED),
            "create_session" => KeeperAction::Commit(Vec::new()),
            "ping" | "close_session" if session.is_none() => return Err(SESSION_EXPIRED),
            "ping" => KeeperAction::Respond(Vec::new()),
            "close_session" => KeeperAction::Commit(vec![("sessions", list(session.map(Value::Int)))]),
            "create" => KeeperAction::Commit(self.tree.prepare_create(request, session)?),
            "set_data" | "delete" => KeeperAction::Commit(self.tree.prepare_update(request)?),
            "exists" | "get_data" | "get_children" => {
                let path = tree::valid_path(request.text("path"))?;
                let fields = self.tree.read(request.kind, path)?;
                if has_flag(request, "watch") {
                    let kind =
                        if request.kind == "get_children" { WatchKind::Child } else { WatchKind::Data };
                    self.watches.add(path, kind, request.from, session)?;
                }
                KeeperAction::Respond(fields)
            }
            _ => KeeperAction::Reject,
        })
    }
}

impl DurableProtocol for CoordinationServer {
    fn apply(&mut self, record: &Value, context: &NodeContext<'_, '_>) {
        let Some(record) = Message::parse(context.me(), record) else { return };
        self.changes.clear();
        match record.kind {
            "create_session" => {
                self.last_session += 1;
                self.sessions.insert(self.last_session, context.now_ms());
            }
            "close_session" => {
                for session in record.list("sessions").iter().filter_map(Value::as_int) {
                    self.sessions.remove(&session);
                    self.watches.remove_session(session);
                    self.changes.extend(self.tree.remove_ephemerals(session));
                }
            }
            _ => self.changes.extend(self.tree.apply(&record)),
        }
    }

    fn on_start(&mut self, context: &mut NodeContext<'_, '_>) {
        context.set_timer(0, CHECK_MS);
    }

    fn on_message(&mut self, request: &Message<'_>, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        let action = self.decide(request, context.now_ms());
        self.refused = matches!(action, Err(SESSION_EXPIRED)).then_some(request.from);
        match action {
            Ok(KeeperAction::Commit(mut fields)) => {
                self.client = Some(ReplyTo::new(request));
                fields.push(("type", Value::text(request.kind)));
                return Some(Save::ThenContinue(Value::map(fields)));
            }
            Ok(KeeperAction::Respond(fields)) => {
                context.reply(request, &format!("{}_ok", request.kind), fields)
            }
            Ok(KeeperAction::Reject) => {
                reject_unknown(request, "ZooKeeper's requests, such as create and get_data", context);
            }
            Err(KeeperError(code, name)) => context.reply_error(request, code, name),
        }
        None
    }

    fn on_timer(&mut self, token: u64, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        let now_ms = context.now_ms();
        if now_ms.saturating_sub(self.checked_at_ms) > PAUSE_MS {
            self.sessions.values_mut().for_each(|heard_at_ms| *heard_at_ms = now_ms);
        }
        self.checked_at_ms = now_ms;
        context.set_timer(token, CHECK_MS);
        let silent =
            self.sessions.iter().filter(|(_, heard_at_ms)| now_ms > **heard_at_ms + SESSION_TIMEOUT_MS);
        let expired: Vec<Value> = silent.map(|(session, _)| Value::Int(*session)).collect();
        (!expired.is_empty()).then(|| {
            Save::ThenContinue(Value::map([
                ("type", Value::text("close_session")),
                ("sessions", Value::List(expired)),
            ]))
        })
    }

    fn on_saved(&mut self, record: &Value, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        for ZnodeChange { path, event } in &self.changes {
            self.watches.trigger(path, *event, context);
        }
        let kind = record.get("type")?.as_text()?;
        let response = match kind {
            "create_session" => Some(("session", Value::Int(self.last_session))),
            "create" => Some(("path", field(record, "path"))),
            "set_data" => Some(("version", field(record, "version"))),
            _ => None,
        };
        self.client.take()?.reply(&format!("{kind}_ok"), response, context);
        None
    }

    fn view(&self, _context: &NodeContext<'_, '_>) -> Fields {
        vec![
            ("znodes", self.tree.paths()),
            ("ephemerals", self.tree.owners()),
            ("sessions", list(self.sessions.keys().copied().map(Value::Int))),
            ("watches", int(self.watches.count())),
        ]
    }

    fn picture(&self, context: &NodeContext<'_, '_>) -> Option<Value> {
        Some(self.draw(context))
    }
}
