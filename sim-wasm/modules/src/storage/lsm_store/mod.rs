//! `lsm-store`: a log-structured merge tree in files. See O'Neil and others, The Log-Structured Merge-Tree (1996).
//!
//! The files are `log-N` (the writes of the memtable), `table-N` and `manifest` (the tables that count). Each start
//! begins a new log, so no record follows a torn one. Flushes and compactions run between requests.

mod filter;
mod table;

use crate::kit::bodies::{field, int, items, natural, reject_unknown, to_text};
use crate::kit::error_codes::MALFORMED;
use crate::kit::{DiskAction, DiskPlan, DiskProcess, DiskProtocol, Fields, Message, NodeContext};
use crate::kit::{StorageFailure, journal, list};
use crate::{Module, ModuleRole};
use std::mem::take;
use table::{BuiltTable, SortedEntries, SsTable, read_entry, write_entry};
use trace::Value;

pub const MODULE: Module = Module {
    name: "lsm-store",
    description: "An LSM tree on one node, with texts as keys: a write-ahead log, SSTables with Bloom filters, and \
           tombstones. It serves `put {key, value}`, `delete {key}`, `get {key}` → `{value}`, \
           `get_many {keys}` → `{values}`, `scan {start?, limit}` → `{entries}` and `stats {}` → \
           `{in_memory, tables}`. `load {entries}` writes pairs straight to a table. It flushes at four keys, and \
           merges all tables at four tables or after `compact {}`. Requests wait meanwhile.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(DiskProcess::<LsmStore>::default()),
};

const MEMTABLE_KEYS: usize = 4;
const TABLES_MAX: usize = 3;
const MANIFEST: &str = "manifest";
const NEW_MANIFEST: &str = "manifest.new";

#[derive(Debug, Clone, Default)]
struct LsmStore {
    memtable: SortedEntries,
    /// The oldest is first, and new records go to the last one.
    logs: Vec<String>,
    /// The newest is first.
    tables: Vec<SsTable>,
    last_file_number: u64,
}

impl LsmStore {
    /// The names of one kind sort in the order of their creation.
    fn new_file(&mut self, kind: &str) -> String {
        self.last_file_number += 1;
        format!("{kind}-{:07}", self.last_file_number)
    }

    fn begin_log(&mut self) -> DiskAction {
        let file = self.new_file("log");
        self.logs.push(file.clone());
        DiskAction::Append { file, text: String::new() }
    }

    fn write(&mut self, key: &str, value: Value) -> Vec<DiskAction> {
        let file = self.logs.last().cloned().unwrap_or_default();
        let text = journal::encode(&list([Value::text(key), value.clone()]));
        self.memtable.insert(key.to_owned(), value);
        vec![DiskAction::Append { file: file.clone(), text }, DiskAction::Sync(file)]
    }

    fn get(&self, key: &str, context: &mut NodeContext<'_, '_>) -> Result<Value, StorageFailure> {
        if let Some(value) = self.memtable.get(key) {
            return Ok(value.clone());
        }
        let mut found = self.tables.iter().filter_map(|table| table.find(key, context).transpose());
        found.next().unwrap_or(Ok(Value::Null))
    }

    fn merged_tables(&self, context: &mut NodeContext<'_, '_>) -> Result<SortedEntries, StorageFailure> {
        let mut merged = SortedEntries::new();
        for table in self.tables.iter().rev() {
            merged.extend(table.read_all(context)?);
        }
        Ok(merged)
    }

    fn scan(
        &self,
        request: &Message<'_>,
        context: &mut NodeContext<'_, '_>,
    ) -> Result<Value, StorageFailure> {
        let mut entries = self.merged_tables(context)?;
        entries.extend(self.memtable.clone());
        let start = request.text("start").unwrap_or_default().to_owned();
        let live = entries.range(start..).filter(|(_, value)| **value != Value::Null);
        Ok(list(live.take(natural(request.body, "limit")).map(write_entry)))
    }

    /// The rename is atomic, so a crash leaves the old list of tables or the new one.
    fn add_table(&mut self, entries: &SortedEntries) -> Vec<DiskAction> {
        let file = self.new_file("table");
        let BuiltTable { table, content: text } = SsTable::build(file.clone(), entries);
        self.tables.insert(0, table);
        let manifest = Value::map([("tables", list(self.tables.iter().map(SsTable::to_record)))]);
        vec![
            DiskAction::Write { file: file.clone(), text },
            DiskAction::Sync(file),
            DiskAction::Write { file: NEW_MANIFEST.to_owned(), text: journal::encode(&manifest) },
            DiskAction::Sync(NEW_MANIFEST.to_owned()),
            DiskAction::Rename { from: NEW_MANIFEST.to_owned(), to: MANIFEST.to_owned() },
        ]
    }

    /// The oldest log is deleted first, so the logs that a crash leaves can't bring an older value back.
    fn flush(&mut self) -> Vec<DiskAction> {
        let entries = take(&mut self.memtable);
        let old_logs = take(&mut self.logs);
        let mut actions = self.add_table(&entries);
        actions.push(self.begin_log());
        actions.extend(old_logs.into_iter().map(DiskAction::Delete));
        actions
    }

    /// No older table remains, so the tombstones can go.
    fn compact(&mut self, context: &mut NodeContext<'_, '_>) -> DiskPlan {
        let mut entries = self.merged_tables(context)?;
        entries.retain(|_, value| *value != Value::Null);
        let old_tables = take(&mut self.tables);
        let mut actions = self.add_table(&entries);
        actions.extend(old_tables.into_iter().map(|table| DiskAction::Delete(table.file)));
        Ok(actions)
    }

    fn load(&mut self, request: &Message<'_>, context: &mut NodeContext<'_, '_>) -> Vec<DiskAction> {
        let Some(entries) = request.list("entries").iter().map(read_entry).collect::<Option<_>>() else {
            context.reply_error(request, MALFORMED, "each entry must be a list of a text and a value");
            return Vec::new();
        };
        // The loaded values are newer than those of the memtable, so its logs must be gone first.
        let mut actions = if self.memtable.is_empty() { Vec::new() } else { self.flush() };
        actions.extend(self.add_table(&entries));
        let fields =
            vec![("index", self.tables[0].index()), ("bits", int(self.tables[0].filter.bit_count()))];
        actions.push(DiskAction::confirm(request, fields));
        actions
    }

    fn read_manifest(context: &mut NodeContext<'_, '_>) -> Result<Vec<SsTable>, StorageFailure> {
        let tables = |manifest: Value| items(&manifest, "tables").iter().map(SsTable::from_record).collect();
        let manifest = journal::decode_first(&context.read_file(MANIFEST)?);
        manifest.and_then(tables).ok_or_else(|| StorageFailure::damaged(MANIFEST))
    }
}

impl DiskProtocol for LsmStore {
    fn on_start(&mut self, context: &mut NodeContext<'_, '_>) -> DiskPlan {
        let files = context.files();
        let mut actions = Vec::new();
        if files.iter().any(|file| file == MANIFEST) {
            self.tables = Self::read_manifest(context)?;
        }
        for file in &files {
            let Some((kind, number)) = file.split_once('-') else { continue };
            self.last_file_number = self.last_file_number.max(number.parse().unwrap_or(0));
            if kind == "log" {
                let records = journal::decode(&context.read_file(file)?);
                let records = records.ok_or_else(|| StorageFailure::damaged(file))?.records;
                self.memtable.extend(records.iter().filter_map(read_entry));
                self.logs.push(file.clone());
            } else if self.tables.iter().all(|table| table.file != *file) {
                actions.push(DiskAction::Delete(file.clone()));
            }
        }
        actions.push(self.begin_log());
        Ok(actions)
    }

    fn on_message(&mut self, request: &Message<'_>, context: &mut NodeContext<'_, '_>) -> DiskPlan {
        let (mut actions, fields) = match (request.kind, request.text("key")) {
            ("put", Some(key)) => (self.write(key, field(request.body, "value")), Vec::new()),
            ("delete", Some(key)) => (self.write(key, Value::Null), Vec::new()),
            ("get", Some(key)) => (Vec::new(), vec![("value", self.get(key, context)?)]),
            ("get_many", _) => {
                let values = request.list("keys").iter().map(|key| self.get(&to_text(key), context));
                (Vec::new(), vec![("values", Value::List(values.collect::<Result<_, _>>()?))])
            }
            ("scan", _) if request.int("limit").is_some() => {
                (Vec::new(), vec![("entries", self.scan(request, context)?)])
            }
            ("stats", _) => (Vec::new(), self.view(context)),
            ("compact", _) => (self.compact(context)?, Vec::new()),
            ("load", _) => return Ok(self.load(request, context)),
            ("put" | "delete" | "get" | "scan", _) => {
                context.reply_error(
                    request,
                    MALFORMED,
                    "`key` must be a text, and a scan's `limit` a number",
                );
                return Ok(Vec::new());
            }
            _ => {
                reject_unknown(request, "put, delete, get, get_many, scan, stats, compact and load", context);
                return Ok(Vec::new());
            }
        };
        actions.push(DiskAction::confirm(request, fields));
        Ok(actions)
    }

    fn maintain(&mut self, context: &mut NodeContext<'_, '_>) -> DiskPlan {
        if self.tables.len() > TABLES_MAX {
            return self.compact(context);
        }
        Ok(if self.memtable.len() >= MEMTABLE_KEYS { self.flush() } else { Vec::new() })
    }

    fn view(&self, _context: &NodeContext<'_, '_>) -> Fields {
        vec![("in_memory", int(self.memtable.len())), ("tables", int(self.tables.len()))]
    }
}
