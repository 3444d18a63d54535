//! `runner`: the map and reduce functions of a word count. A learner's MapReduce calls them in a live session, where no
//! scenario plays that part.

use crate::kit::error_codes::NOT_SUPPORTED;
use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess};
use crate::{Module, ModuleRole};
use std::collections::BTreeMap;
use trace::{ProcessId, Value};

pub const MODULE: Module = Module {
    name: "runner",
    description: "Counts words for the MapReduce project. `map {split}` → `map_ok {pairs}` returns `[word, 1]` for each word \
           of the split's name, and `reduce {values}` → `reduce_ok {value}` adds numbers. It works on one call per node at a time.",
    role: ModuleRole::Service,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess::new(WordCounter::default())),
};

const MAP_MS: u64 = 250;
const REDUCE_MS: u64 = 100;

#[derive(Debug, Clone, Default)]
struct WordCounter {
    /// The time at which the last call of each node ends.
    busy_until: BTreeMap<ProcessId, u64>,
    last_token: u64,
    responses: BTreeMap<u64, (ProcessId, &'static str, Fields)>,
}

fn map(split: &str) -> Value {
    let pair = |word| Value::List(vec![Value::text(word), Value::Int(1)]);
    Value::List(split.split_whitespace().map(pair).collect())
}

fn reduce(values: &[Value]) -> Value {
    Value::Int(values.iter().filter_map(Value::as_int).fold(0, i64::saturating_add))
}

impl Protocol for WordCounter {
    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let (ms, kind, result) = match message.kind {
            "map" => (MAP_MS, "map_ok", ("pairs", map(message.text("split").unwrap_or_default()))),
            "reduce" => (REDUCE_MS, "reduce_ok", ("value", reduce(message.list("values")))),
            _ if message.in_reply_to().is_some() => return,
            _ => return context.reply_error(message, NOT_SUPPORTED, "it handles only map and reduce"),
        };
        let in_reply_to = message.get("msg_id").map(|id| ("in_reply_to", id.clone()));
        let end = self.busy_until.entry(message.from).or_default();
        *end = context.now_ms().max(*end) + ms;
        self.last_token += 1;
        let fields = in_reply_to.into_iter().chain([result]).collect();
        self.responses.insert(self.last_token, (message.from, kind, fields));
        context.set_timer(self.last_token, *end - context.now_ms());
    }

    fn on_timer(&mut self, token: u64, context: &mut NodeContext<'_, '_>) {
        if let Some((to, kind, fields)) = self.responses.remove(&token) {
            context.send(to, kind, fields);
        }
    }
}
