//! A node of a store in the style of Dynamo: a replica, and the coordinator of its clients' requests. The journal
//! holds batches of entries, hints, and the deletions of hints.

use super::entries::SiblingSet;
use super::hints::{HintStore, REPLICA_COUNT, preference_list};
use super::merkle::{FIRST_LEAF, build_tree, entries_in, read_numbers};
use super::picture::RingStoreHistory;
use super::request::{QUORUM, RingRequest};
use crate::kit::bodies::{field, int, pairs, reject_unknown, set_field, text_or_null, to_text};
use crate::kit::error_codes::{MALFORMED, OUTCOME_UNKNOWN, UNAVAILABLE};
use crate::kit::{DurableProtocol, Fields, Message, NodeContext, ReplyTo, RpcTable, Save, list};
use rand::RngCore;
use std::collections::BTreeMap;
use trace::{ProcessId, Value};

const TIMEOUT_MS: u64 = 100;
const SLOPPY_ATTEMPTS: u32 = 6;
const REPAIR_ATTEMPTS: u32 = 10;
const HEARTBEAT_MS: u64 = 100;
const HANDOFF_MS: u64 = 200;

const HEARTBEAT_TIMER: u64 = 0;
const HANDOFF_TIMER: u64 = 1;

#[derive(Debug, Clone)]
struct TreeRepair {
    client: ReplyTo,
    peer: ProcessId,
    /// The indexes to compare next, or the leaves to stream.
    numbers: Vec<usize>,
    is_streaming: bool,
    attempt: u32,
}

#[derive(Debug, Clone)]
enum RingCall {
    Quorum(u64),
    Handoff((String, String), SiblingSet),
    Repair(TreeRepair),
}

#[derive(Debug, Clone, Default)]
pub struct RingStore {
    is_sloppy: bool,
    entries: BTreeMap<String, SiblingSet>,
    fallback: HintStore,
    requests: BTreeMap<u64, RingRequest>,
    request_count: u64,
    calls: RpcTable<RingCall>,
    /// The response that waits for the current sync.
    response: Option<(ReplyTo, String, Fields)>,
    history: RingStoreHistory,
}

fn write_body(key: &str, entry: Value) -> Value {
    Value::map([("type", Value::text("write")), ("key", Value::text(key)), ("entry", entry)])
}

fn hint_record(primary: &str, key: &str, entry: Value) -> Value {
    Value::map([("primary", Value::text(primary)), ("key", Value::text(key)), ("entry", entry)])
}

fn batch_record(entries: Value) -> Value {
    Value::map([("entries", entries)])
}

fn finish_read(request: RingRequest, context: &mut NodeContext<'_, '_>) {
    let merged = request.entry();
    let latest = merged.to_value();
    for (node, _) in request.responses.iter().filter(|(_, entry)| *entry != latest) {
        context.send_body(*node, write_body(&request.key, latest.clone()));
    }
    request.client.reply("get_ok", [("values", merged.values_by_id())], context);
}

impl RingStore {
    pub fn new(is_sloppy: bool) -> Self {
        Self { is_sloppy, ..Self::default() }
    }

    /// Only the nodes of a sloppy quorum send heartbeats.
    fn down(&self, context: &NodeContext<'_, '_>) -> Vec<ProcessId> {
        if self.is_sloppy { self.fallback.down(context) } else { Vec::new() }
    }

    fn coordinate(&mut self, message: &Message<'_>, key: &str, context: &mut NodeContext<'_, '_>) {
        let write = (message.kind == "put").then(|| {
            let id = format!("{:012x}", context.rng().next_u64() >> 16);
            let values = Value::map([(id.as_str(), field(message.body, "value"))]);
            let overwritten =
                list(message.list("context").iter().filter(|id| id.as_text().is_some()).cloned());
            (id, Value::map([("values", values), ("overwritten", overwritten)]))
        });
        let client = ReplyTo::new(message);
        let key = key.to_owned();
        self.ask(
            RingRequest { client, key, write, attempt: 1, pending_count: 0, responses: Vec::new() },
            context,
        );
    }

    fn ask(&mut self, mut request: RingRequest, context: &mut NodeContext<'_, '_>) {
        let mut nodes = preference_list(&request.key, context);
        nodes.truncate(REPLICA_COUNT);
        let mut body = match &request.write {
            Some((_, entry)) => write_body(&request.key, entry.clone()),
            None => Value::map([("type", Value::text("read")), ("key", Value::text(&request.key))]),
        };
        if self.is_sloppy && request.write.is_some() {
            let targets = self.fallback.targets(&request.key, context);
            nodes = targets.iter().map(|target| target.node).collect();
            let names = targets
                .iter()
                .map(|target| (context.name(target.node), Value::text(context.name(target.primary))));
            set_field(&mut body, "type", Value::text("copy"));
            set_field(&mut body, "targets", Value::map(names));
        }
        if nodes.is_empty() {
            return request.client.reply_error(UNAVAILABLE, "Unavailable", context);
        }
        self.request_count += 1;
        request.pending_count = nodes.len();
        request.responses.clear();
        self.requests.insert(self.request_count, request);
        for node in nodes {
            self.calls.send_with_timeout(
                TIMEOUT_MS,
                node,
                &body,
                RingCall::Quorum(self.request_count),
                context,
            );
        }
    }

    fn count_response(
        &mut self,
        number: u64,
        response: Option<&Message<'_>>,
        context: &mut NodeContext<'_, '_>,
    ) {
        let Some(mut request) = self.requests.remove(&number) else { return };
        request.pending_count -= 1;
        request.responses.extend(response.map(|response| (response.from, field(response.body, "entry"))));
        if request.responses.len() >= QUORUM || request.pending_count == 0 {
            self.history.request = Some(request.summary(self.down(context)));
        }
        match (&request.write, request.responses.len() >= QUORUM) {
            (Some((id, _)), true) => request.client.reply("put_ok", [("id", Value::text(id))], context),
            (None, true) => finish_read(request, context),
            (_, false) if request.pending_count > 0 => {
                self.requests.insert(number, request);
            }
            (Some(_), false) if self.is_sloppy && request.attempt < SLOPPY_ATTEMPTS => {
                request.attempt += 1;
                self.ask(request, context);
            }
            (Some(_), false) => request.client.reply_error(OUTCOME_UNKNOWN, "WriteTimeout", context),
            (None, false) => request.client.reply_error(UNAVAILABLE, "ReadTimeout", context),
        }
    }

    fn hand_off(&mut self, context: &mut NodeContext<'_, '_>) {
        for (slot, entry) in &self.fallback.hints {
            if let Some(primary) = context.lookup(&slot.0).filter(|node| self.fallback.is_up(*node, context))
            {
                let body = write_body(&slot.1, entry.to_value());
                let call = RingCall::Handoff(slot.clone(), entry.clone());
                self.calls.send_with_timeout(TIMEOUT_MS, primary, &body, call, context);
            }
        }
    }

    fn start_repair(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let Some(peer) = message.text("peer").and_then(|name| context.lookup(name)) else {
            return context.reply_error(message, MALFORMED, "`peer` must name a node");
        };
        let client = ReplyTo::new(message);
        self.send_repair(
            TreeRepair { client, peer, numbers: vec![0], is_streaming: false, attempt: 0 },
            context,
        );
    }

    fn send_repair(&mut self, mut repair: TreeRepair, context: &mut NodeContext<'_, '_>) {
        let numbers = list(repair.numbers.iter().copied().map(int));
        let body = if repair.numbers.is_empty() {
            return repair.client.reply("repair_ok", [("leaves", numbers)], context);
        } else if repair.attempt == REPAIR_ATTEMPTS {
            return repair.client.reply_error(OUTCOME_UNKNOWN, "the peer is silent", context);
        } else if repair.is_streaming {
            let entries = entries_in(&repair.numbers, &self.entries);
            Value::map([("type", Value::text("stream")), ("leaves", numbers), ("entries", entries)])
        } else {
            Value::map([("type", Value::text("hashes")), ("indexes", numbers)])
        };
        repair.attempt += 1;
        self.calls.send_with_timeout(TIMEOUT_MS, repair.peer, &body, RingCall::Repair(repair), context);
    }

    fn descend(&mut self, mut repair: TreeRepair, theirs: &[Value], context: &mut NodeContext<'_, '_>) {
        let tree = build_tree(&self.entries);
        let compared = repair.numbers.iter().zip(theirs);
        let differing =
            compared.filter(|(index, hash)| hash.as_text() != Some(&tree[**index])).map(|pair| *pair.0);
        repair.is_streaming = repair.numbers[0] >= FIRST_LEAF;
        repair.numbers = if repair.is_streaming {
            differing.map(|index| index - FIRST_LEAF).collect()
        } else {
            differing.flat_map(|index| [2 * index + 1, 2 * index + 2]).collect()
        };
        repair.attempt = 0;
        self.send_repair(repair, context);
    }

    /// Ends a call. `response` is `None` after a timeout or an error.
    fn finish(
        &mut self,
        call: RingCall,
        response: Option<&Message<'_>>,
        context: &mut NodeContext<'_, '_>,
    ) -> Option<Save> {
        match (call, response) {
            (RingCall::Quorum(number), _) => self.count_response(number, response, context),
            (RingCall::Handoff(slot, sent), Some(_)) if self.fallback.hints.get(&slot) == Some(&sent) => {
                return Some(Save::ThenContinue(hint_record(&slot.0, &slot.1, Value::Null)));
            }
            (RingCall::Handoff(..), _) => {}
            (RingCall::Repair(repair), None) => self.send_repair(repair, context),
            (RingCall::Repair(repair), Some(response)) if repair.is_streaming => {
                let fields = vec![("leaves", list(repair.numbers.into_iter().map(int)))];
                self.response = Some((repair.client, "repair_ok".to_owned(), fields));
                return Some(Save::ThenContinue(batch_record(field(response.body, "entries"))));
            }
            (RingCall::Repair(repair), Some(response)) => {
                self.descend(repair, response.list("hashes"), context)
            }
        }
        None
    }

    /// Saves a record, and then responds if the sender waits for that.
    fn save(&mut self, request: &Message<'_>, record: Value, fields: Fields) -> Save {
        self.response =
            request.get("msg_id").map(|_| (ReplyTo::new(request), format!("{}_ok", request.kind), fields));
        Save::ThenContinue(record)
    }

    fn on_key_request(&mut self, request: &Message<'_>, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        let Some(key) = request.text("key") else {
            context.reply_error(request, MALFORMED, "`key` must be a text");
            return None;
        };
        match request.kind {
            "put" | "get" => self.coordinate(request, key, context),
            "read" => {
                let entry = self.entries.get(key).cloned().unwrap_or_default();
                context.reply(request, "read_ok", [("entry", entry.to_value())]);
            }
            _ => {
                let me = context.my_name();
                let mut entry = SiblingSet::default();
                entry.merge(&field(request.body, "entry"));
                let record = match request.get("targets").and_then(|targets| targets.get(me)?.as_text()) {
                    Some(primary) if primary != me => hint_record(primary, key, entry.to_value()),
                    _ => batch_record(Value::map([(key, entry.to_value())])),
                };
                return Some(self.save(request, record, Vec::new()));
            }
        }
        None
    }
}

impl DurableProtocol for RingStore {
    fn apply(&mut self, record: &Value, _context: &NodeContext<'_, '_>) {
        if let Some(batch) = record.get("entries") {
            for (key, entry) in pairs(batch) {
                self.entries.entry(key.clone()).or_default().merge(entry);
            }
            return;
        }
        let slot = (to_text(&field(record, "primary")), to_text(&field(record, "key")));
        match field(record, "entry") {
            Value::Null => {
                if let Some(hint) = self.fallback.hints.remove_entry(&slot) {
                    self.history.handed_off.push(hint);
                }
            }
            entry => self.fallback.hints.entry(slot).or_default().merge(&entry),
        }
    }

    fn on_start(&mut self, context: &mut NodeContext<'_, '_>) {
        if self.is_sloppy {
            context.set_timer(HEARTBEAT_TIMER, HEARTBEAT_MS);
            context.set_timer(HANDOFF_TIMER, HANDOFF_MS);
        }
    }

    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        if let Some(call) = self.calls.complete(message, context) {
            return self.finish(call, (message.kind != "error").then_some(message), context);
        }
        match message.kind {
            "put" | "get" | "read" | "write" | "copy" => return self.on_key_request(message, context),
            "heartbeat" => {
                self.fallback.heard_at_ms.insert(message.from, context.now_ms());
            }
            "hints" => {
                let slots =
                    self.fallback.hints.keys().map(|(primary, key)| list([primary, key].map(Value::text)));
                context.reply(message, "hints_ok", [("hints", list(slots))]);
            }
            "repair" => self.start_repair(message, context),
            "hashes" => {
                let tree = build_tree(&self.entries);
                let indexes = read_numbers(message.list("indexes"));
                let hashes = indexes.iter().map(|index| text_or_null(tree.get(*index).map(String::as_str)));
                context.reply(message, "hashes_ok", [("hashes", list(hashes))]);
            }
            "stream" => {
                let mine = entries_in(&read_numbers(message.list("leaves")), &self.entries);
                let record = batch_record(field(message.body, "entries"));
                return Some(self.save(message, record, vec![("entries", mine)]));
            }
            _ => reject_unknown(message, "put, get, hints and repair", context),
        }
        None
    }

    fn on_timer(&mut self, token: u64, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        match token {
            HEARTBEAT_TIMER => {
                context.set_timer(HEARTBEAT_TIMER, HEARTBEAT_MS);
                for peer in context.peers() {
                    context.send(peer, "heartbeat", []);
                }
            }
            HANDOFF_TIMER => {
                context.set_timer(HANDOFF_TIMER, HANDOFF_MS);
                self.hand_off(context);
            }
            _ => return self.calls.expire(token).and_then(|call| self.finish(call, None, context)),
        }
        None
    }

    fn on_saved(&mut self, _record: &Value, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        let (client, kind, fields) = self.response.take()?;
        client.reply(&kind, fields, context);
        None
    }

    fn view(&self, context: &NodeContext<'_, '_>) -> Fields {
        let values = self.entries.values().flat_map(|entry| entry.values.values());
        let primaries = self.fallback.hints.keys().map(|(primary, _)| Value::text(primary));
        vec![
            ("values", int(values.count())),
            ("hints_for", list(primaries)),
            ("down", int(self.down(context).len())),
        ]
    }

    fn picture(&self, context: &NodeContext<'_, '_>) -> Option<Value> {
        Some(self.history.draw(&self.entries, &self.fallback, context))
    }
}
