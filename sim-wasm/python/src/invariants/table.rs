//! Puts the values of the nodes side by side. A long list or dict shows its length, and a few entries that differ.

use crate::debug::show;
use crate::mirror::{MirroredNames, NodeMirror, SnapshotTag, SnapshotValue};
use indexmap::IndexMap;
use rustc_hash::FxBuildHasher;
use trace::ValueRow;

const ROWS_MAX: usize = 24;
const CELL_CHARS: usize = 48;
/// A collection with a longer text is split into its entries.
const SHORT_CHARS: usize = 32;
const ENTRIES_MAX: usize = 4;

/// One value on each node. Two more cells follow: those of the acting node before and after its step.
type Cells<'a> = Vec<Option<SnapshotValue<'a>>>;

pub fn rows<'a>(mut nodes: Cells<'a>, actor: &'a NodeMirror, names: &MirroredNames) -> Vec<ValueRow> {
    nodes.extend([actor.previous().or(actor.latest()), actor.latest()]);
    let mut table = ValueTable { names, rows: Vec::new() };
    for (name, cells) in parts(&nodes, SnapshotTag::Object) {
        if name != "id" && names.contains(&name) {
            table.add(&name, &cells);
        }
    }
    table.rows
}

struct ValueTable<'a> {
    names: &'a MirroredNames,
    rows: Vec<ValueRow>,
}

impl ValueTable<'_> {
    fn add(&mut self, path: &str, cells: &Cells<'_>) {
        if self.rows.len() >= ROWS_MAX {
            return;
        }
        let mut fields = parts(cells, SnapshotTag::Object);
        fields.retain(|name, _| self.names.contains(name));
        let long = cells.iter().flatten().find(|value| text(**value).len() > SHORT_CHARS);
        match long.map(|value| value.tag()) {
            _ if !fields.is_empty() => {
                fields.iter().for_each(|(name, field)| self.add(&format!("{path}.{name}"), field))
            }
            Some(tag @ (SnapshotTag::List | SnapshotTag::Dict)) => self.add_entries(path, cells, tag),
            _ => self.add_row(path.to_owned(), cells, text),
        }
    }

    /// Prefers the first entries that the step has changed, and then the first in which the nodes differ.
    fn add_entries(&mut self, path: &str, cells: &Cells<'_>, tag: SnapshotTag) {
        self.add_row(format!("len({path})"), cells, |value| match value.tag() {
            SnapshotTag::List => value.items().count().to_string(),
            SnapshotTag::Dict => value.pairs().count().to_string(),
            _ => ValueRow::MISSING.to_owned(),
        });
        let entries = parts(cells, tag);
        let mut chosen: Vec<usize> = (0..entries.len()).collect();
        chosen.sort_by_key(|index| {
            let [nodes @ .., before, after] = &entries[*index][..] else {
                unreachable!("a row has the actor's cells")
            };
            (before == after, nodes.iter().all(|cell| cell == after))
        });
        chosen.truncate(ENTRIES_MAX);
        chosen.sort_unstable();
        for (key, entry) in chosen.into_iter().filter_map(|index| entries.get_index(index)) {
            let path = format!("{path}[{key}]");
            if tag == SnapshotTag::Dict { self.add(&path, entry) } else { self.add_row(path, entry, text) }
        }
    }

    fn add_row(&mut self, path: String, cells: &Cells<'_>, describe: fn(SnapshotValue<'_>) -> String) {
        let mut values: Vec<String> =
            cells.iter().map(|cell| cell.map_or_else(|| ValueRow::MISSING.to_owned(), describe)).collect();
        let after = values.pop();
        let before = values.pop().filter(|before| Some(before) != after.as_ref());
        self.rows.push(ValueRow { path, values, before });
    }
}

fn text(value: SnapshotValue<'_>) -> String {
    show(value.to_python().as_ref(), CELL_CHARS)
}

/// Returns the fields, items or entries of those values that have the tag.
fn parts<'a>(cells: &Cells<'a>, tag: SnapshotTag) -> IndexMap<String, Cells<'a>, FxBuildHasher> {
    let mut parts = IndexMap::<_, Cells<'a>, _>::default();
    for (column, cell) in cells.iter().enumerate() {
        let Some(value) = cell.filter(|value| value.tag() == tag) else { continue };
        let named: Vec<_> = match tag {
            SnapshotTag::List => {
                value.items().enumerate().map(|(index, item)| (index.to_string(), item)).collect()
            }
            SnapshotTag::Dict => value.pairs().map(|(key, entry)| (text(key), entry)).collect(),
            _ => value.pairs().map(|(name, field)| (name.text().to_owned(), field)).collect(),
        };
        for (name, part) in named {
            parts.entry(name).or_insert_with(|| vec![None; cells.len()])[column] = Some(part);
        }
    }
    parts
}
