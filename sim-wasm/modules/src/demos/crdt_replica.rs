//! `crdt-replica`: a G-Counter and an observed-remove set, as state-based CRDTs.
//!
//! The state is `{counts: {node: number}, adds: {tag: element}, removed: [tag]}`, and all three parts only grow.
//! A node sends `gossip {state}` to a peer until that peer's `gossip` or `gossip_ok {state}` includes all of it.

use super::counts;
use super::saved_request::{save_request, saved_request};
use crate::kit::bodies::{field, reject_unknown};
use crate::kit::error_codes::MALFORMED;
use crate::kit::{
    DurableProcess, DurableProtocol, Fields, Item, Message, NodeContext, Picture, PictureData, Save, Tone,
    list,
};
use crate::{Module, ModuleRole};
use std::collections::BTreeMap;
use trace::{ProcessId, Value};

pub const MODULE: Module = Module {
    name: "crdt-replica",
    description: "A counter (G-Counter) and a set of texts (OR-Set) that accept changes during a partition. \
           `add {delta}` or `add {element}` → `add_ok`, `remove {element}` → `remove_ok`, `read {}` → \
           `read_ok {value, elements}`. An add wins over a concurrent removal. Changes survive a crash.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| {
        let state = CounterAndSet::read(&Value::Null);
        Box::new(DurableProcess::new(CrdtReplica {
            state,
            behind: Vec::new(),
            unanswered: BTreeMap::new(),
            source: Value::Null,
        }))
    },
};

const ROUND_MS: u64 = 30;
const ROUND_TIMER: u64 = 0;
const DRAWN_ADDS_MAX: usize = 12;

#[derive(Debug, Clone, PartialEq)]
struct CounterAndSet {
    counts: Value,
    adds: Vec<(String, Value)>,
    removed: Vec<Value>,
}

impl CounterAndSet {
    fn read(state: &Value) -> Self {
        Self {
            counts: field(state, "counts"),
            adds: if let Value::Map(adds) = field(state, "adds") { adds } else { Vec::new() },
            removed: if let Value::List(tags) = field(state, "removed") { tags } else { Vec::new() },
        }
    }

    fn to_value(&self) -> Value {
        let Self { counts, adds, removed } = self.clone();
        Value::map([("counts", counts), ("adds", Value::Map(adds)), ("removed", Value::List(removed))])
    }

    /// The result equals `self` if `other` has nothing new.
    fn merged(&self, other: &Self, context: &NodeContext<'_, '_>) -> Self {
        let mut merged = self.clone();
        merged.counts = counts::merged(&self.counts, &other.counts, context);
        let is_new = |tag: &str| self.adds.iter().all(|(known, _)| known != tag);
        merged.adds.extend(other.adds.iter().filter(|(tag, _)| is_new(tag)).cloned());
        merged.removed.extend(other.removed.iter().filter(|tag| !self.removed.contains(tag)).cloned());
        merged
    }

    /// Returns the tags and elements of the adds that no removal has seen.
    fn live_adds(&self) -> impl Iterator<Item = (Value, &str)> {
        let adds = self.adds.iter().filter_map(|(tag, element)| Some((Value::text(tag), element.as_text()?)));
        adds.filter(|(tag, _)| !self.removed.contains(tag))
    }

    fn elements(&self) -> Value {
        let mut sorted = Vec::new();
        for (_, element) in self.live_adds() {
            if let Err(position) = sorted.binary_search(&element) {
                sorted.insert(position, element);
            }
        }
        list(sorted.into_iter().map(Value::text))
    }

    /// Returns what a client's request adds to the state, or `None` if the request is malformed.
    fn change(&self, request: &Message<'_>, context: &NodeContext<'_, '_>) -> Option<Self> {
        let mut change = Self::read(&Value::Null);
        match (request.kind, request.int("delta"), request.text("element")) {
            ("add", Some(delta @ 0..), None) => change.counts = counts::raised(&self.counts, delta, context),
            ("add", None, Some(element)) => {
                let tag = format!("{}-{}", context.my_name(), self.adds.len() + 1);
                change.adds.push((tag, Value::text(element)));
            }
            ("remove", _, Some(element)) => {
                change
                    .removed
                    .extend(self.live_adds().filter(|(_, added)| *added == element).map(|(tag, _)| tag));
            }
            _ => return None,
        }
        Some(change)
    }

    fn draw_counter(&self, context: &NodeContext<'_, '_>) -> Picture {
        let counts = context.nodes().into_iter().map(|node| context.name(node));
        let counts = counts.map(|name| (format!("likes at {name}"), counts::number(&self.counts, name)));
        let total = ("total".to_owned(), counts::total(&self.counts, context));
        Picture::new("table", "Each node's copy of the counter")
            .table_row(context.my_name(), counts.chain([total]))
            .with("differences", true)
    }

    fn draw_set(&self, context: &NodeContext<'_, '_>) -> Picture {
        let newest = &self.adds[self.adds.len().saturating_sub(DRAWN_ADDS_MAX)..];
        let items = newest.iter().map(|(tag, element)| {
            let item = Item::new(element).with("id", tag).with("color", tag);
            if self.removed.contains(&Value::text(tag)) {
                item.with("note", format!("{tag} removed")).tone(Tone::Faded)
            } else {
                item.with("note", tag)
            }
        });
        Picture::new("cells", "Each node's cart, with one tag per add").row(context.my_name(), items)
    }
}

#[derive(Debug, Clone)]
struct CrdtReplica {
    state: CounterAndSet,
    /// The peers that may lack a part of the state.
    behind: Vec<ProcessId>,
    /// The number of gossip messages to each peer since it was last heard from.
    unanswered: BTreeMap<ProcessId, usize>,
    /// The process that caused the last change.
    source: Value,
}

impl CrdtReplica {
    fn gossip(&mut self, context: &mut NodeContext<'_, '_>) {
        for peer in &self.behind {
            *self.unanswered.entry(*peer).or_default() += 1;
            context.send(*peer, "gossip", [("state", self.state.to_value())]);
        }
        self.schedule_round(context);
    }

    /// Rounds have fixed times, so that a stream of messages can't postpone them.
    fn schedule_round(&self, context: &mut NodeContext<'_, '_>) {
        if !self.behind.is_empty() {
            context.set_timer(ROUND_TIMER, ROUND_MS - context.now_ms() % ROUND_MS);
        }
    }

    fn on_gossip(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        self.unanswered.remove(&message.from);
        let theirs = CounterAndSet::read(message.get("state")?);
        if self.state.merged(&theirs, context) != self.state {
            let source = Value::text(context.name(message.from));
            return Some(Save::ThenRepeat(Value::map([("state", theirs.to_value()), ("source", source)])));
        }
        if theirs.merged(&self.state, context) == theirs {
            self.behind.retain(|peer| *peer != message.from);
        }
        if message.kind == "gossip" {
            context.send(message.from, "gossip_ok", [("state", self.state.to_value())]);
        }
        self.schedule_round(context);
        None
    }
}

impl DurableProtocol for CrdtReplica {
    fn apply(&mut self, record: &Value, context: &NodeContext<'_, '_>) {
        self.state = self.state.merged(&CounterAndSet::read(&field(record, "state")), context);
        self.behind = context.peers();
        self.source = field(record, "source");
    }

    fn on_start(&mut self, context: &mut NodeContext<'_, '_>) {
        self.state.counts = counts::raised(&self.state.counts, 0, context);
        self.schedule_round(context);
    }

    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        match message.kind {
            "gossip" | "gossip_ok" => return self.on_gossip(message, context),
            "add" | "remove" => match self.state.change(message, context) {
                Some(change) => {
                    return Some(save_request(message, vec![("state", change.to_value())], context));
                }
                None => context.reply_error(
                    message,
                    MALFORMED,
                    "expected a text `element`, or a `delta` of at least 0",
                ),
            },
            "read" => {
                let value = Value::Int(counts::total(&self.state.counts, context));
                context.reply(message, "read_ok", [("value", value), ("elements", self.state.elements())]);
            }
            _ => reject_unknown(message, "add, remove and read", context),
        }
        None
    }

    fn on_timer(&mut self, _token: u64, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        self.gossip(context);
        None
    }

    fn on_saved(&mut self, record: &Value, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        let request = saved_request(record, context)?;
        context.reply(&request, &format!("{}_ok", request.kind), []);
        self.schedule_round(context);
        None
    }

    fn view(&self, context: &NodeContext<'_, '_>) -> Fields {
        vec![
            ("likes", Value::Int(counts::total(&self.state.counts, context))),
            ("sum", Value::Text(counts::joined(&self.state.counts, "+", context))),
            ("cart", self.state.elements()),
            ("counts", self.state.counts.clone()),
            ("source", self.source.clone()),
        ]
    }

    fn picture(&self, context: &NodeContext<'_, '_>) -> Option<Value> {
        let silent = self.unanswered.iter().filter(|(_, count)| **count > 1);
        let is_alone = !self.unanswered.is_empty() && silent.count() + 1 == context.nodes().len();
        let warning = is_alone.then(|| "hears nobody".to_owned());
        let me = context.my_name();
        let counter = self.state.draw_counter(context);
        if self.state.adds.is_empty() {
            let note = "A merge keeps the larger number of each node.";
            return Some(counter.entry("notes", me, warning).with("note", note).into_value());
        }
        let cart = self.state.draw_set(context).entry("notes", me, warning);
        Some([counter, cart].into_value())
    }
}
