//! `last-writer-store`: a store of keys and values of which every node has a copy, which can be changed at any of them at
//! any time, cut off or not.
//!
//! Every change gets a stamp, the milliseconds of its node's clock and the node's name; where two nodes differ, the
//! greater stamp wins. As no two changes have the same stamp, all nodes choose the same winner, in whatever order they
//! hear of them. Clocks differ, so the milliseconds are raised above those of any stamp that the node has seen: whoever
//! reads a value at a node and then puts another one there replaces what was read, however slow that clock is. A
//! removal is an entry as well, with a stamp and no value, so that an older put which still travels finds it and loses.
//!
//! It promises that nodes which can reach each other agree in the end, and that a confirmed change survives a crash of
//! its node. It does not promise that a confirmed change is ever seen: of two that did not know each other one is thrown
//! away, and nobody is told.
//!
//! | message | what it is |
//! | --- | --- |
//! | `put {key, value}`, `remove {key}` | a change by a client; `put_ok` or `remove_ok` once it is durable |
//! | `get {key}` | `get_ok {value}`; null for nothing |
//! | `exchange {table}` | a peer's entries, `{key: [ms, node, value]}`, once in every round of 200 ms; `exchange_ok {table}` is this node's, as they were before |
//!
//! Johnson and Thomas, "The Maintenance of Duplicate Databases" (RFC 677, 1975); the clock that is set forward by what it
//! hears is Lamport's (1978).

use super::change_log::{PendingChanges, read_change_log, run_round, start_rounds};
use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess};
use crate::{Module, ModuleRole};
use std::collections::BTreeMap;
use trace::Value;

/// The module.
pub const MODULE: Module = Module {
    name: "last-writer-store",
    description: "Last-writer-wins store. Each value has a timestamp and the name of its node. Every 200 ms it exchanges \
           its table with a random peer, and the value with the greater timestamp wins. One of two concurrent puts \
           is lost.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess(LastWriterStore::default())),
};

/// The greater one wins: the milliseconds decide, and if they tie, the name, as text.
pub(super) type LwwTimestamp = (i64, String);

/// That the entry of a key became the one with this stamp.
pub(super) type KeyUpdate = (String, LwwTimestamp);

/// The store of one node.
#[derive(Debug, Clone, Default)]
pub(super) struct LastWriterStore {
    /// Null is the value of a removed key.
    table: BTreeMap<String, (LwwTimestamp, Value)>,
    /// The greatest milliseconds of all stamps that this node has seen or given.
    newest_ms: i64,
    pending: PendingChanges,
}

impl LastWriterStore {
    /// Keeps the greater stamp of each key; tells which entries became other ones.
    pub fn merge(&mut self, entries: &Value) -> Vec<KeyUpdate> {
        let Value::Map(entries) = entries else { return Vec::new() };
        let mut updates = Vec::new();
        for (key, entry) in entries {
            let Some((timestamp, value)) = parse_entry(entry) else { continue };
            self.newest_ms = self.newest_ms.max(timestamp.0);
            if self.table.get(key).is_none_or(|(current, _)| *current < timestamp) {
                updates.push((key.clone(), timestamp.clone()));
                self.table.insert(key.clone(), (timestamp, value));
            }
        }
        updates
    }

    /// Takes up what this node had written down.
    pub fn recover(&mut self, context: &mut NodeContext<'_, '_>) -> Vec<KeyUpdate> {
        read_change_log(context).iter().flat_map(|change| self.merge(change)).collect()
    }

    /// A sync has ended: the change that it made durable meets what is here, and is confirmed.
    pub fn commit(&mut self, token: u64, ok: bool, context: &mut NodeContext<'_, '_>) -> Vec<KeyUpdate> {
        let Some(change) = self.pending.on_synced(token, ok) else { return Vec::new() };
        let updates = self.merge(&change.delta);
        change.acknowledge(context);
        updates
    }

    /// The stamp of a key's entry; that of nothing is smaller than any other.
    pub fn timestamp(&self, key: &str) -> LwwTimestamp {
        self.table.get(key).map_or((0, String::new()), |(timestamp, _)| timestamp.clone())
    }

    fn table(&self) -> Value {
        let entry = |((ms, node), value): &(LwwTimestamp, Value)| {
            Value::List(vec![Value::Int(*ms), Value::text(node), value.clone()])
        };
        Value::map(self.table.iter().map(|(key, current)| (key.clone(), entry(current))))
    }

    /// All that is here, for a peer.
    pub fn state(&self) -> Fields {
        vec![("table", self.table())]
    }

    /// Stamps a change and writes it down. It meets what is here once it is durable: until then a newer entry may come.
    fn write(&mut self, message: &Message<'_>, value: Value, context: &mut NodeContext<'_, '_>) {
        let Some(key) = message.text("key") else { return context.reply_error(message, 12, "a key is text") };
        let clock_ms = i64::try_from(context.clock_ms()).unwrap_or(i64::MAX);
        self.newest_ms = clock_ms.max(self.newest_ms.saturating_add(1));
        let entry = vec![Value::Int(self.newest_ms), Value::text(context.name(context.me())), value];
        self.pending.write(Value::map([(key, Value::List(entry))]), message, context);
    }

    /// Answers a get.
    pub fn get(&self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let current = message.text("key").and_then(|key| self.table.get(key));
        context.reply(
            message,
            "get_ok",
            [("value", current.map_or(Value::Null, |(_, value)| value.clone()))],
        );
    }
}

/// `[ms, node, value]`; `None` for what is no entry.
fn parse_entry(entry: &Value) -> Option<(LwwTimestamp, Value)> {
    let Value::List(parts) = entry else { return None };
    let [Value::Int(ms), Value::Text(node), value] = parts.as_slice() else { return None };
    Some(((*ms, node.clone()), value.clone()))
}

impl Protocol for LastWriterStore {
    fn restarted(&self) -> Self {
        Self::default()
    }

    fn on_start(&mut self, context: &mut NodeContext<'_, '_>) {
        self.recover(context);
        start_rounds(context);
    }

    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        match (message.kind, message.get("table")) {
            ("put", _) => self.write(message, message.get("value").cloned().unwrap_or(Value::Null), context),
            ("remove", _) => self.write(message, Value::Null, context),
            ("get", _) => self.get(message, context),
            ("exchange", Some(table)) => {
                context.reply(message, "exchange_ok", self.state());
                self.merge(table);
            }
            ("exchange_ok", Some(table)) => {
                self.merge(table);
            }
            _ => {}
        }
    }

    fn on_timer(&mut self, token: u64, context: &mut NodeContext<'_, '_>) {
        run_round(token, "exchange", || self.state(), context);
    }

    fn on_synced(&mut self, token: u64, ok: bool, context: &mut NodeContext<'_, '_>) {
        self.commit(token, ok, context);
    }

    fn variables(&self) -> Fields {
        self.state()
    }
}
