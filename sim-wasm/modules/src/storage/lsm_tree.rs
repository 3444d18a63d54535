//! `lsm-tree`: a memtable in front of sorted tables that never change. A null value is a tombstone.

use crate::kit::bodies::{field, int, reject_unknown};
use crate::kit::error_codes::MALFORMED;
use crate::kit::{
    DurableProcess, DurableProtocol, Fields, Item, Message, NodeContext, Picture, PictureData, ReplyTo, Save,
    Tone,
};
use crate::{Module, ModuleRole};
use std::collections::{BTreeMap, BTreeSet};
use std::mem::take;
use trace::Value;

pub const MODULE: Module = Module {
    name: "lsm-tree",
    description: "A model of an LSM tree on one node, with texts as keys: `put {key, value}`, `delete {key}` and \
           `get {key}` → `{value, tables_read}`. A memtable with two keys becomes a table, and `compact {}` \
           merges all tables. The tables aren't files: a restart rebuilds them from a journal.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(DurableProcess::new(LsmTree::default())),
};

const MEMTABLE_KEYS: usize = 2;
const DRAWN_TABLES_MAX: usize = 12;

type SortedTable = BTreeMap<String, Value>;

#[derive(Debug, Clone, Default)]
struct LsmTree {
    memtable: SortedTable,
    /// The newest table is first.
    tables: Vec<SortedTable>,
    /// The key of the latest get, until the data changes.
    last_get: Option<String>,
    /// The tables that the latest compaction has replaced, until the next write.
    compacted: Option<Vec<SortedTable>>,
    /// The client whose request is being synced.
    client: Option<ReplyTo>,
}

fn describe(table: &SortedTable) -> String {
    let entry = |(key, value): (&String, &Value)| match value {
        Value::Null => format!("{key}=×"),
        value => format!("{key}={}", value.to_json()),
    };
    format!("[{}]", table.iter().map(entry).collect::<Vec<_>>().join(" "))
}

/// Draws a table that a compaction has replaced. `newer` has the keys of the newer ones.
fn draw_replaced(table: &SortedTable, newer: &BTreeSet<&String>) -> Vec<(String, Item)> {
    let entries = table.iter().map(|(key, value)| {
        let is_tombstone = *value == Value::Null;
        let label = if is_tombstone { "tombstone".to_owned() } else { value.to_json() };
        let fate = if is_tombstone || newer.contains(key) { "dropped" } else { "copied" };
        (key.clone(), Item::new(label).with("note", fate).tone(Tone::Faded))
    });
    entries.collect()
}

struct TreeLookup {
    value: Value,
    /// The number of tables that were searched.
    searched: usize,
}

impl LsmTree {
    fn write(&mut self, key: &str, value: Value) {
        self.memtable.insert(key.to_owned(), value);
        if self.memtable.len() == MEMTABLE_KEYS {
            self.tables.insert(0, take(&mut self.memtable));
        }
    }

    /// Returns the newest value.
    fn get(&self, key: &str) -> TreeLookup {
        let mut sources = [&self.memtable].into_iter().chain(&self.tables).enumerate();
        let found = sources
            .find_map(|(searched, table)| Some(TreeLookup { value: table.get(key)?.clone(), searched }));
        found.unwrap_or(TreeLookup { value: Value::Null, searched: self.tables.len() })
    }

    fn entry_count(&self) -> usize {
        self.tables.iter().map(SortedTable::len).sum()
    }

    fn compact(&mut self) {
        self.compacted = Some(self.tables.clone());
        let mut merged = SortedTable::new();
        for (key, value) in take(&mut self.tables).into_iter().rev().flatten() {
            match value {
                Value::Null => merged.remove(&key),
                value => merged.insert(key, value),
            };
        }
        if !merged.is_empty() {
            self.tables.push(merged);
        }
    }

    /// `newer` has the keys of the newer tables, which hide their entries in this one.
    fn draw_table(&self, table: &SortedTable, newer: &BTreeSet<&String>) -> Vec<(String, Item)> {
        let wanted = self.last_get.as_ref().filter(|key| !newer.contains(key));
        let entries = table.iter().map(|(key, value)| {
            let item = match value {
                Value::Null => Item::new("tombstone").with("color", "orange"),
                _ => Item::new(value.to_json()).with("color", "blue"),
            };
            let item = if newer.contains(key) { item.with("note", "old").tone(Tone::Faded) } else { item };
            (key.clone(), item.tone(if wanted == Some(key) { Tone::Solid } else { Tone::Plain }))
        });
        let missing = wanted.filter(|key| !table.contains_key(*key));
        entries.chain(missing.map(|key| (key.clone(), Item::new("not here").tone(Tone::Dashed)))).collect()
    }

    fn note(&self) -> String {
        let compaction = self.compacted.as_ref().map(|tables| {
            let before: usize = tables.iter().map(SortedTable::len).sum();
            format!("A compaction kept {} of {before} entries.", self.entry_count())
        });
        let get = self.last_get.as_ref().map(|key| {
            let TreeLookup { value, searched } = self.get(key);
            let value = if value == Value::Null { "no value".to_owned() } else { value.to_json() };
            format!(
                "Reading key {key} searched {searched} of {} tables and found {value}.",
                self.tables.len()
            )
        });
        let news: Vec<String> = compaction.into_iter().chain(get).collect();
        if news.is_empty() {
            "A full memtable becomes a new table on disk.".to_owned()
        } else {
            news.join(" ")
        }
    }
}

impl DurableProtocol for LsmTree {
    fn apply(&mut self, record: &Value, _context: &NodeContext<'_, '_>) {
        self.last_get = None;
        self.compacted = None;
        match (field(record, "type").as_text(), field(record, "key").as_text()) {
            (Some("put"), Some(key)) => self.write(key, field(record, "value")),
            (Some("delete"), Some(key)) => self.write(key, Value::Null),
            _ => self.compact(),
        }
    }

    fn on_start(&mut self, _context: &mut NodeContext<'_, '_>) {}

    fn on_message(&mut self, request: &Message<'_>, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        match (request.kind, request.text("key")) {
            ("put" | "delete", Some(_)) | ("compact", _) => {
                self.client = Some(ReplyTo::new(request));
                return Some(Save::ThenContinue(request.body.clone()));
            }
            ("get", Some(key)) => {
                self.last_get = Some(key.to_owned());
                let TreeLookup { value, searched } = self.get(key);
                context.reply(request, "get_ok", [("value", value), ("tables_read", int(searched))]);
            }
            ("put" | "delete" | "get", None) => {
                context.reply_error(request, MALFORMED, "`key` must be a text")
            }
            _ => reject_unknown(request, "put, delete, get and compact", context),
        }
        None
    }

    fn on_timer(&mut self, _token: u64, _context: &mut NodeContext<'_, '_>) -> Option<Save> {
        None
    }

    fn on_saved(&mut self, record: &Value, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        self.client.take()?.reply(&format!("{}_ok", record.get("type")?.as_text()?), [], context);
        None
    }

    fn view(&self, _context: &NodeContext<'_, '_>) -> Fields {
        vec![
            ("memtable", Value::text(describe(&self.memtable))),
            ("tables", int(self.tables.len())),
            ("entries", int(self.entry_count())),
            ("contents", Value::text(self.tables.iter().map(describe).collect::<Vec<_>>().join(" "))),
        ]
    }

    fn picture(&self, _context: &NodeContext<'_, '_>) -> Option<Value> {
        let mut picture = Picture::new("table", "LSM tree: entries by key, the newest on top");
        let mut keys = BTreeSet::new();
        let newest_first = [&self.memtable].into_iter().chain(self.tables.iter().take(DRAWN_TABLES_MAX));
        for (age, table) in newest_first.enumerate() {
            let name = if age == 0 {
                "memtable".to_owned()
            } else {
                format!("table {}", self.tables.len() + 1 - age)
            };
            picture = picture.table_row(&name, self.draw_table(table, &keys));
            picture = picture.entry("notes", &name, if age == 0 { "in memory" } else { "on disk" });
            keys.extend(table.keys());
        }
        let replaced = self.compacted.as_deref().unwrap_or_default();
        let mut newer = BTreeSet::new();
        for (age, table) in replaced.iter().take(DRAWN_TABLES_MAX).enumerate() {
            let name = format!("old table {}", replaced.len() - age);
            picture = picture.table_row(&name, draw_replaced(table, &newer)).entry("notes", &name, "deleted");
            newer.extend(table.keys());
        }
        keys.extend(newer);
        keys.extend(&self.last_get);
        Some(
            picture
                .with("columns", Vec::from_iter(keys))
                .with("note", self.note())
                .with("changes", self.last_get.is_none())
                .into_value(),
        )
    }
}
