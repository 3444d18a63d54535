//! `quorum-register`: one value on all nodes, with a quorum size per request.
//!
//! The node that gets a request coordinates it, and counts as its first replica. It sends `store {entry}` →
//! `store_ok`, or `load {}` → `load_ok {entry}`. An entry is `{time, writer, value}`, and the latest one wins.

use super::counts::number;
use super::saved_request::{save_request, saved_request};
use crate::kit::bodies::{field, names, natural, reject_unknown, text_or_null, to_text};
use crate::kit::error_codes::{MALFORMED, OUTCOME_UNKNOWN, UNAVAILABLE};
use crate::kit::{
    DurableProcess, DurableProtocol, Fields, Item, Message, NodeContext, Picture, PictureData, ReplyTo, Save,
    Tone,
};
use crate::{Module, ModuleRole};
use trace::{ProcessId, Value};

pub const MODULE: Module = Module {
    name: "quorum-register",
    description: "One replicated value. `write {value, w?}` → `write_ok` when `w` nodes have stored it. `read {r?}` \
           → `read_ok {value}`, the newest value of `r` nodes, which also repairs their copies. The default is \
           a majority. After 200 ms a read fails with error 11 (temporarily unavailable), and a write with \
           error 0 (outcome unknown). Wall clocks order the writes, so it is not linearizable.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| {
        let entry = new_entry(0, "", Value::Null);
        Box::new(DurableProcess::new(QuorumRegister { entry, pending: Vec::new(), ended: None, last_id: 0 }))
    },
};

const TIMEOUT_MS: u64 = 200;

#[derive(Debug, Clone)]
struct QuorumRequest {
    /// This is both the `msg_id` of the messages to the replicas and the token of the timeout.
    id: u64,
    client: ReplyTo,
    is_read: bool,
    size: usize,
    /// The replicas that have responded, each with the entry that it reported.
    responses: Vec<(ProcessId, Value)>,
    /// The value that a write stores, or that a read returns.
    value: Value,
}

fn value_label(value: &Value) -> String {
    if *value == Value::Null { "empty".to_owned() } else { to_text(value) }
}

impl QuorumRequest {
    fn quorum(&self) -> String {
        format!("{} = {}", if self.is_read { "R" } else { "W" }, self.size)
    }

    fn draw(&self, table: Picture, has_ended: bool, context: &NodeContext<'_, '_>) -> Picture {
        let me = context.my_name();
        let value = value_label(&self.value);
        let name = if self.is_read { format!("read at {me}") } else { format!("write {value} at {me}") };
        let responses = self.responses.iter().map(|(replica, entry)| {
            let color = if self.is_read { value_label(&field(entry, "value")) } else { value.clone() };
            let label = if self.is_read { color.clone() } else { "stored".to_owned() };
            (context.name(*replica), Item::new(label).with("color", color).tone(Tone::Solid))
        });
        let result = match (has_ended, self.responses.len() >= self.size) {
            (false, _) => Item::new("waiting").tone(Tone::Dashed),
            (true, false) => Item::new("no quorum").tone(Tone::Bad),
            (true, true) => Item::new(if self.is_read { value.as_str() } else { "ok" }),
        };
        table.table_row(&name, responses.chain([("result", result)])).entry("notes", &name, self.quorum())
    }
}

#[derive(Debug, Clone)]
struct QuorumRegister {
    entry: Value,
    pending: Vec<QuorumRequest>,
    /// The request that ended last.
    ended: Option<QuorumRequest>,
    last_id: u64,
}

fn new_entry(time: i64, writer: &str, value: Value) -> Value {
    Value::map([("time", Value::Int(time)), ("writer", Value::text(writer)), ("value", value)])
}

#[derive(PartialEq, PartialOrd)]
struct EntryVersion<'a> {
    time: i64,
    /// Breaks ties.
    writer: Option<&'a str>,
}

fn version(entry: &Value) -> EntryVersion<'_> {
    EntryVersion { time: number(entry, "time"), writer: entry.get("writer").and_then(Value::as_text) }
}

/// Returns `None` if the request asks for an impossible size.
fn quorum_size(request: &Message<'_>, context: &NodeContext<'_, '_>) -> Option<usize> {
    let name = if request.kind == "read" { "r" } else { "w" };
    let nodes = context.nodes().len();
    let size = request.get(name).map_or(nodes / 2 + 1, |_| natural(request.body, name));
    (1..=nodes).contains(&size).then_some(size)
}

impl QuorumRegister {
    fn coordinate(&mut self, request: &Message<'_>, size: usize, context: &mut NodeContext<'_, '_>) {
        self.last_id += 1;
        let id = self.last_id;
        let is_read = request.kind == "read";
        for peer in context.peers() {
            let msg_id = ("msg_id", Value::Int(id.cast_signed()));
            if !is_read {
                context.send(peer, "store", [msg_id, ("entry", self.entry.clone())]);
            } else if size > 1 {
                context.send(peer, "load", [msg_id]);
            }
        }
        context.set_timer(id, TIMEOUT_MS);
        self.pending.push(QuorumRequest {
            id,
            client: ReplyTo::new(request),
            is_read,
            size,
            responses: Vec::new(),
            value: field(&self.entry, "value"),
        });
        self.count_response(id, context.me(), self.entry.clone(), context);
    }

    fn count_response(&mut self, id: u64, from: ProcessId, entry: Value, context: &mut NodeContext<'_, '_>) {
        let Some(index) = self.pending.iter().position(|request| request.id == id) else { return };
        let request = &mut self.pending[index];
        if request.responses.iter().all(|(replica, _)| *replica != from) {
            request.responses.push((from, entry));
        }
        if request.responses.len() >= request.size {
            let mut request = self.pending.remove(index);
            if request.is_read {
                request.value = field(&self.entry, "value");
            }
            self.ended = Some(request.clone());
            self.finish(request, context);
        }
    }

    fn finish(&self, request: QuorumRequest, context: &mut NodeContext<'_, '_>) {
        context.cancel_timer(request.id);
        if !request.is_read {
            return request.client.reply("write_ok", [], context);
        }
        for (replica, entry) in &request.responses {
            if *replica != context.me() && version(entry) < version(&self.entry) {
                context.send(*replica, "store", [("entry", self.entry.clone())]);
            }
        }
        request.client.reply("read_ok", [("value", field(&self.entry, "value"))], context);
    }
}

impl DurableProtocol for QuorumRegister {
    fn apply(&mut self, record: &Value, _context: &NodeContext<'_, '_>) {
        self.entry = field(record, "entry");
    }

    fn on_start(&mut self, context: &mut NodeContext<'_, '_>) {
        // A response to an earlier incarnation must not count for a new request.
        self.last_id = u64::from(context.incarnation()) << 32;
    }

    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        let entry = field(message.body, "entry");
        match (message.kind, quorum_size(message, context), message.get("value")) {
            ("store" | "load_ok", ..) if version(&entry) > version(&self.entry) => {
                return Some(Save::ThenRepeat(Value::map([("entry", entry)])));
            }
            ("store", ..) => context.reply(message, "store_ok", []),
            ("load", ..) => context.reply(message, "load_ok", [("entry", self.entry.clone())]),
            ("store_ok" | "load_ok", ..) => {
                self.count_response(message.in_reply_to()?.cast_unsigned(), message.from, entry, context);
            }
            ("read", Some(size), _) => self.coordinate(message, size, context),
            ("write", Some(_), Some(value)) => {
                let time =
                    context.clock_ms().cast_signed().max(number(&self.entry, "time").saturating_add(1));
                let entry = new_entry(time, context.my_name(), value.clone());
                return Some(save_request(message, vec![("entry", entry)], context));
            }
            ("write", _, None) => context.reply_error(message, MALFORMED, "a write needs a `value`"),
            ("read" | "write", ..) => {
                context.reply_error(message, MALFORMED, "`r` and `w` must be from 1 to the number of nodes");
            }
            _ => reject_unknown(message, "read and write", context),
        }
        None
    }

    fn on_timer(&mut self, token: u64, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        let request = self.pending.remove(self.pending.iter().position(|request| request.id == token)?);
        self.ended = Some(request.clone());
        let code = if request.is_read { UNAVAILABLE } else { OUTCOME_UNKNOWN };
        request.client.reply_error(code, "too few replicas responded", context);
        None
    }

    fn on_saved(&mut self, record: &Value, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        let request = saved_request(record, context)?;
        self.coordinate(&request, quorum_size(&request, context)?, context);
        None
    }

    fn view(&self, context: &NodeContext<'_, '_>) -> Fields {
        let request = self.pending.last();
        let responses = request.map_or(&[][..], |request| &request.responses);
        let quorum = request.map(QuorumRequest::quorum);
        vec![
            ("value", field(&self.entry, "value")),
            ("quorum", text_or_null(quorum.as_deref())),
            ("role", Value::text(if request.is_some() { "coordinator" } else { "replica" })),
            ("votes", names(responses.iter().map(|(replica, _)| replica), context)),
        ]
    }

    fn picture(&self, context: &NodeContext<'_, '_>) -> Option<Value> {
        let columns = context.nodes().into_iter().map(|node| context.name(node)).chain(["result"]);
        let table = Picture::new("table", "The quorums of the latest requests")
            .with("columns", columns.collect::<Vec<_>>())
            .with("note", "A request needs responses from W or R replicas.")
            .without_rows();
        Some(match self.pending.last().or(self.ended.as_ref()) {
            Some(request) => request.draw(table, self.pending.is_empty(), context).into_value(),
            None => table.into_value(),
        })
    }
}
