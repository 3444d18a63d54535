//! `last-writer-store`: a replicated last-writer-wins key-value store. Every node accepts writes, even during
//! a partition.
//!
//! Each write gets a unique timestamp: the node's clock in ms, and its name. The greater timestamp wins, so
//! all nodes pick the same winner in any order of delivery. Clocks differ, so a new timestamp is raised above
//! all that the node has seen. A put therefore replaces any value that was read at the same node. A removal
//! leaves a tombstone, which wins over older puts that are still in flight.
//!
//! Connected nodes eventually agree, and an acknowledged write survives a crash of its node. But one of two
//! concurrent writes is discarded without notice.
//!
//! | request | response |
//! | --- | --- |
//! | `put {key, value}`, `remove {key}` | `put_ok` or `remove_ok`, once the change is durable |
//! | `get {key}` | `get_ok {value}`, with null for a missing key |
//! | `exchange {table}`, sent to a peer every 200 ms | `exchange_ok {table}`, from before the merge |
//!
//! A table has the form `{key: [ms, node, value]}`. The design is from Johnson and Thomas, The Maintenance of
//! Duplicate Databases (RFC 677, 1975), with a Lamport clock (1978).

use super::change_log::{PendingChanges, read_change_log, run_round, start_rounds};
use crate::kit::error_codes::MALFORMED;
use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess};
use crate::{Module, ModuleRole};
use std::collections::BTreeMap;
use trace::Value;

pub const MODULE: Module = Module {
    name: "last-writer-store",
    description: "Last-writer-wins store. Each value has a timestamp and the name of its node. Every 200 ms it exchanges \
           its table with a random peer, and the value with the greater timestamp wins. One of two concurrent puts \
           is lost.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess::new(LastWriterStore::default())),
};

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct LwwTimestamp {
    pub ms: i64,
    /// The name breaks ties, and is compared as text.
    pub node: String,
}

/// A key whose entry changed, with its new timestamp.
pub(super) struct KeyUpdate {
    pub key: String,
    pub timestamp: LwwTimestamp,
}

#[derive(Debug, Clone, Default)]
pub(super) struct LastWriterStore {
    /// A null value is the tombstone of a removed key.
    table: BTreeMap<String, (LwwTimestamp, Value)>,
    /// The greatest time in any timestamp that this node has seen or created.
    newest_ms: i64,
    pending: PendingChanges,
}

impl LastWriterStore {
    /// Keeps the entry with the greater timestamp for each key, and returns the keys that changed.
    pub fn merge(&mut self, entries: &Value) -> Vec<KeyUpdate> {
        let Value::Map(entries) = entries else { return Vec::new() };
        let mut updates = Vec::new();
        for (key, entry) in entries {
            let Some((timestamp, value)) = parse_entry(entry) else { continue };
            self.newest_ms = self.newest_ms.max(timestamp.ms);
            if self.table.get(key).is_none_or(|(current, _)| *current < timestamp) {
                updates.push(KeyUpdate { key: key.clone(), timestamp: timestamp.clone() });
                self.table.insert(key.clone(), (timestamp, value));
            }
        }
        updates
    }

    /// Replays the change log after a start.
    pub fn recover(&mut self, context: &mut NodeContext<'_, '_>) -> Vec<KeyUpdate> {
        read_change_log(context).iter().flat_map(|change| self.merge(change)).collect()
    }

    /// Applies and acknowledges the change that a sync made durable.
    pub fn commit(&mut self, token: u64, ok: bool, context: &mut NodeContext<'_, '_>) -> Vec<KeyUpdate> {
        let Some(change) = self.pending.on_synced(token, ok) else { return Vec::new() };
        let updates = self.merge(&change.delta);
        change.acknowledge(context);
        updates
    }

    /// Returns the timestamp of a key. A missing key has the smallest timestamp.
    pub fn timestamp(&self, key: &str) -> LwwTimestamp {
        self.table.get(key).map_or_else(LwwTimestamp::default, |(timestamp, _)| timestamp.clone())
    }

    fn table(&self) -> Value {
        let entry = |(LwwTimestamp { ms, node }, value): &(LwwTimestamp, Value)| {
            Value::List(vec![Value::Int(*ms), Value::text(node), value.clone()])
        };
        Value::map(self.table.iter().map(|(key, current)| (key.clone(), entry(current))))
    }

    /// Returns the fields of an `exchange` message.
    pub fn state(&self) -> Fields {
        vec![("table", self.table())]
    }

    /// Assigns a timestamp to a change and logs it. The change is merged once it is durable, and a newer
    /// entry may arrive before that.
    fn write(&mut self, message: &Message<'_>, value: Value, context: &mut NodeContext<'_, '_>) {
        let Some(key) = message.text("key") else {
            return context.reply_error(message, MALFORMED, "a key is text");
        };
        let clock_ms = i64::try_from(context.clock_ms()).unwrap_or(i64::MAX);
        self.newest_ms = clock_ms.max(self.newest_ms.saturating_add(1));
        let entry = vec![Value::Int(self.newest_ms), Value::text(context.my_name()), value];
        self.pending.write(Value::map([(key, Value::List(entry))]), message, context);
    }

    pub fn get(&self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let current = message.text("key").and_then(|key| self.table.get(key));
        context.reply(
            message,
            "get_ok",
            [("value", current.map_or(Value::Null, |(_, value)| value.clone()))],
        );
    }
}

/// Parses `[ms, node, value]`.
fn parse_entry(entry: &Value) -> Option<(LwwTimestamp, Value)> {
    let Value::List(parts) = entry else { return None };
    let [Value::Int(ms), Value::Text(node), value] = parts.as_slice() else { return None };
    Some((LwwTimestamp { ms: *ms, node: node.clone() }, value.clone()))
}

impl Protocol for LastWriterStore {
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
