//! `chunk-cluster`: how a file system like GFS keeps three copies of every chunk. Chunks here are names without
//! data. Each node's journal lists its chunks; the master learns their locations only from heartbeats.

use super::file_system::remote_master;
use crate::kit::bodies::{field, int, reject_unknown};
use crate::kit::error_codes::{MALFORMED, UNAVAILABLE};
use crate::kit::{
    DurableProcess, DurableProtocol, Fields, Item, Message, NodeContext, Picture, PictureData, Save, list,
};
use crate::{Module, ModuleRole};
use std::collections::BTreeMap;
use trace::{ProcessId, Value};

const COPIES: usize = 3;
const HEARTBEAT_MS: u64 = 100;
const DEAD_MS: u64 = 250;
const DRAWN_CHUNKS_MAX: usize = 12;

pub const MODULE: Module = Module {
    name: "chunk-cluster",
    description: "The first node is the master of a file system, and the others are chunk servers. \
           `create {chunk}` makes the master place an empty chunk on three servers; it doesn't wait for them. \
           Servers report their chunks every 100 ms. After 250 ms of silence the master has a server's chunks \
           copied, the rarest first.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(DurableProcess::new(ChunkNode::default())),
};

#[derive(Debug, Clone)]
struct ChunkReport {
    server: ProcessId,
    chunks: Vec<Value>,
    heard_ms: u64,
}

#[derive(Debug, Clone, Default)]
struct ChunkNode {
    /// Each chunk with the time of its creation or recovery. Repairs wait until servers could report it.
    chunks: BTreeMap<String, u64>,
    /// The master's reports of the live servers, the emptiest first.
    reports: Vec<ChunkReport>,
    /// The server from which each repaired chunk came.
    copied_from: BTreeMap<String, ProcessId>,
    started_ms: u64,
}

impl ChunkNode {
    fn servers(&self, chunk: &str, holding: bool) -> Vec<ProcessId> {
        let chunk = Value::text(chunk);
        let matching = self.reports.iter().filter(|report| report.chunks.contains(&chunk) == holding);
        matching.map(|report| report.server).collect()
    }

    fn names(&self) -> Value {
        list(self.chunks.keys().map(Value::text))
    }

    fn heartbeat(&self, context: &mut NodeContext<'_, '_>) {
        if let Some(master) = remote_master(context) {
            context.send(master, "heartbeat", [("chunks", self.names())]);
        }
    }

    fn on_heartbeat(&mut self, message: &Message<'_>, heard_ms: u64) {
        let server = message.from;
        let chunks = message.list("chunks").to_vec();
        self.reports.retain(|report| report.server != server);
        let rank = (chunks.len(), server);
        let index = self.reports.partition_point(|report| (report.chunks.len(), report.server) < rank);
        self.reports.insert(index, ChunkReport { server, chunks, heard_ms });
    }

    fn repair_rarest(&self, context: &mut NodeContext<'_, '_>) -> Option<()> {
        let settled = self.chunks.iter().filter(|(_, since_ms)| **since_ms + DEAD_MS < context.now_ms());
        let (chunk, holders) = settled
            .map(|(chunk, _)| (chunk, self.servers(chunk, true)))
            .filter(|(_, holders)| (1..COPIES).contains(&holders.len()))
            .min_by_key(|(_, holders)| holders.len())?;
        let target = Value::text(context.name(*self.servers(chunk, false).first()?));
        context.send(*holders.first()?, "copy", [("chunk", Value::text(chunk)), ("target", target)]);
        Some(())
    }

    fn draw_locations(&self, context: &NodeContext<'_, '_>) -> Picture {
        let mut picture = Picture::new("cells", "Copies that the master knows of").with("slots", COPIES);
        for chunk in self.chunks.keys().take(DRAWN_CHUNKS_MAX) {
            let mut holders = self.servers(chunk, true);
            holders.sort_unstable();
            let name = format!("chunk {chunk}");
            let count = holders.len();
            let items = holders.iter().map(|server| Item::new(context.name(*server)).with("color", chunk));
            let warning = (count < COPIES).then(|| format!("only {count} of {COPIES}"));
            picture = picture.row(&name, items).entry("notes", &name, warning);
        }
        let mut silent = context.peers();
        silent.retain(|peer| self.reports.iter().all(|report| report.server != *peer));
        let silent: Vec<&str> = silent.into_iter().map(|server| context.name(server)).collect();
        let note = if context.incarnation() > 1 && context.now_ms() <= self.started_ms + DEAD_MS {
            "The master has restarted, and rebuilds this table from heartbeats.".to_owned()
        } else if silent.is_empty() {
            "All servers report their chunks in heartbeats.".to_owned()
        } else {
            format!("The master gets no heartbeats from {}.", silent.join(", "))
        };
        picture.with("note", note)
    }
}

impl DurableProtocol for ChunkNode {
    fn apply(&mut self, record: &Value, context: &NodeContext<'_, '_>) {
        if let Some(chunk) = record.as_text() {
            self.chunks.insert(chunk.to_owned(), context.now_ms());
        }
    }

    fn on_start(&mut self, context: &mut NodeContext<'_, '_>) {
        self.started_ms = context.now_ms();
        self.on_timer(0, context);
    }

    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        let fields = [("chunk", field(message.body, "chunk"))];
        match (message.kind, message.text("chunk")) {
            ("heartbeat", _) => self.on_heartbeat(message, context.now_ms()),
            ("create", None) => context.reply_error(message, MALFORMED, "`chunk` must be a text"),
            ("create", _) if self.reports.len() < COPIES => {
                context.reply_error(message, UNAVAILABLE, "this node knows fewer than three live servers");
            }
            ("create" | "store", Some(chunk)) if !self.chunks.contains_key(chunk) => {
                if remote_master(context).is_some_and(|master| master != message.from) {
                    self.copied_from.insert(chunk.to_owned(), message.from);
                }
                return Some(Save::ThenRepeat(Value::text(chunk)));
            }
            ("create", Some(chunk)) => {
                let missing = COPIES.saturating_sub(self.servers(chunk, true).len());
                for server in self.servers(chunk, false).into_iter().take(missing) {
                    context.send(server, "store", fields.clone());
                }
                context.reply(message, "create_ok", []);
            }
            ("store", _) => self.heartbeat(context),
            ("copy", Some(chunk)) if self.chunks.contains_key(chunk) => {
                context.send(context.lookup(message.text("target")?)?, "store", fields);
            }
            _ => reject_unknown(message, "create", context),
        }
        None
    }

    fn on_timer(&mut self, token: u64, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        self.heartbeat(context);
        self.reports.retain(|report| context.now_ms() < report.heard_ms + DEAD_MS);
        self.repair_rarest(context);
        context.set_timer(token, HEARTBEAT_MS);
        None
    }

    fn on_saved(&mut self, _record: &Value, _context: &mut NodeContext<'_, '_>) -> Option<Save> {
        None
    }

    fn view(&self, context: &NodeContext<'_, '_>) -> Fields {
        if remote_master(context).is_some() {
            return vec![("role", Value::text("server")), ("chunks", self.names())];
        }
        let fewest = self.chunks.keys().map(|chunk| self.servers(chunk, true).len()).min();
        vec![
            ("role", Value::text("master")),
            ("servers", int(self.reports.len())),
            ("fewest_copies", fewest.map_or(Value::Null, int)),
        ]
    }

    fn picture(&self, context: &NodeContext<'_, '_>) -> Option<Value> {
        if remote_master(context).is_none() {
            return (!self.chunks.is_empty()).then(|| self.draw_locations(context).into_value());
        }
        let chunks = self.chunks.keys().take(DRAWN_CHUNKS_MAX).map(|chunk| {
            let source = self.copied_from.get(chunk).map(|server| format!("from {}", context.name(*server)));
            Item::new(chunk).with("color", chunk).with("note", source)
        });
        Some(Picture::new("cells", "Chunks on each server").row(context.my_name(), chunks).into_value())
    }
}
