//! An SSTable: a file with one line `[key, value]` per key, sorted. Its sparse index and its Bloom filter stay in
//! memory, and the manifest holds them on disk.

use super::filter::BloomFilter;
use crate::kit::bodies::{field, int, items, natural};
use crate::kit::{NodeContext, StorageFailure, list};
use std::collections::BTreeMap;
use trace::Value;

const BLOCK_BYTES: usize = 256;

/// A null value is a tombstone.
pub type SortedEntries = BTreeMap<String, Value>;

pub fn read_entry(entry: &Value) -> Option<(String, Value)> {
    let Value::List(parts) = entry else { return None };
    let [Value::Text(key), value] = parts.as_slice() else { return None };
    Some((key.clone(), value.clone()))
}

pub fn write_entry((key, value): (&String, &Value)) -> Value {
    list([Value::text(key), value.clone()])
}

#[derive(Debug, Clone)]
struct TableBlock {
    first_key: String,
    offset: usize,
    length: usize,
}

#[derive(Debug, Clone)]
pub struct SsTable {
    pub file: String,
    pub filter: BloomFilter,
    blocks: Vec<TableBlock>,
}

pub struct BuiltTable {
    pub table: SsTable,
    /// The content of its file.
    pub content: String,
}

impl SsTable {
    pub fn build(file: String, entries: &SortedEntries) -> BuiltTable {
        let mut content = String::new();
        let mut blocks = Vec::<TableBlock>::new();
        for entry in entries {
            let line = write_entry(entry).to_json() + "\n";
            match blocks.last_mut() {
                Some(block) if block.length + line.len() <= BLOCK_BYTES => block.length += line.len(),
                _ => blocks.push(TableBlock {
                    first_key: entry.0.clone(),
                    offset: content.len(),
                    length: line.len(),
                }),
            }
            content += &line;
        }
        BuiltTable { table: Self { file, filter: BloomFilter::new(entries.keys()), blocks }, content }
    }

    pub fn index(&self) -> Value {
        list(self.blocks.iter().map(|block| {
            let first_key = Value::text(&block.first_key);
            Value::map([
                ("first_key", first_key),
                ("offset", int(block.offset)),
                ("length", int(block.length)),
            ])
        }))
    }

    pub fn to_record(&self) -> Value {
        let filter = Value::text(crypto::hex(&self.filter.0));
        Value::map([("file", Value::text(&self.file)), ("index", self.index()), ("filter", filter)])
    }

    pub fn from_record(record: &Value) -> Option<Self> {
        let block = |row: &Value| {
            let first_key = row.get("first_key")?.as_text()?.to_owned();
            Some(TableBlock { first_key, offset: natural(row, "offset"), length: natural(row, "length") })
        };
        Some(Self {
            file: record.get("file")?.as_text()?.to_owned(),
            filter: BloomFilter(crypto::unhex(field(record, "filter").as_text()?).ok()?),
            blocks: items(record, "index").iter().map(block).collect::<Option<_>>()?,
        })
    }

    fn parse(&self, bytes: &[u8]) -> Result<SortedEntries, StorageFailure> {
        let parse_line = |line| read_entry(&Value::from_json(line).ok()?);
        let entries = std::str::from_utf8(bytes).ok().and_then(|text| text.lines().map(parse_line).collect());
        entries.ok_or_else(|| StorageFailure::damaged(&self.file))
    }

    pub fn read_all(&self, context: &mut NodeContext<'_, '_>) -> Result<SortedEntries, StorageFailure> {
        self.parse(&context.read_file(&self.file)?)
    }

    /// Reads at most one block.
    pub fn find(
        &self,
        key: &str,
        context: &mut NodeContext<'_, '_>,
    ) -> Result<Option<Value>, StorageFailure> {
        let earlier = &self.blocks[..self.blocks.partition_point(|block| block.first_key.as_str() <= key)];
        let Some(block) = earlier.last().filter(|_| self.filter.may_contain(key)) else { return Ok(None) };
        Ok(self.parse(&context.read_at(&self.file, block.offset, block.length)?)?.remove(key))
    }
}
