//! Puts the values of the nodes side by side. A long list or dict shows its length, and a few entries that differ.

use crate::inspect::mirror::NodeMirror;
use crate::interpreter::snapshot::WantedNames;
use indexmap::IndexMap;
use rustc_hash::FxBuildHasher;
use trace::{ObjectKind, SnapshotValue, ValueRow, ValueShape};

const ROWS_MAX: usize = 24;
const CELL_CHARS: usize = 48;
/// A collection with a longer text is split into its entries.
const SHORT_CHARS: usize = 32;
const ENTRIES_MAX: usize = 4;

/// One value on each node. Two more cells follow: those of the acting node before and after its step.
type Cells<'a> = Vec<Option<SnapshotValue<'a>>>;

pub fn rows<'a>(mut nodes: Cells<'a>, actor: &'a NodeMirror, names: &WantedNames) -> Vec<ValueRow> {
    nodes.extend([actor.previous().or(actor.latest()), actor.latest()]);
    let mut table = ValueTable { names, rows: Vec::new() };
    for (name, cells) in parts(&nodes, fields_of) {
        if name != "id" && names.contains(&name) {
            table.add(&name, &cells);
        }
    }
    table.rows
}

struct ValueTable<'a> {
    names: &'a WantedNames,
    rows: Vec<ValueRow>,
}

impl ValueTable<'_> {
    fn add(&mut self, path: &str, cells: &Cells<'_>) {
        if self.rows.len() >= ROWS_MAX {
            return;
        }
        let mut fields = parts(cells, fields_of);
        fields.retain(|name, _| self.names.contains(name));
        let long = cells.iter().flatten().find(|value| text(**value).len() > SHORT_CHARS);
        match long.map(|value| value.shape()) {
            _ if !fields.is_empty() => {
                fields.iter().for_each(|(name, field)| self.add(&format!("{path}.{name}"), field))
            }
            Some(shape @ (ValueShape::List | ValueShape::Dict)) => self.add_entries(path, cells, shape),
            _ => self.add_row(path.to_owned(), cells, text),
        }
    }

    /// Prefers the first entries that the step has changed, and then the first in which the nodes differ.
    fn add_entries(&mut self, path: &str, cells: &Cells<'_>, shape: ValueShape<'_>) {
        self.add_row(format!("len({path})"), cells, |value| {
            value.size().map_or_else(|| ValueRow::MISSING.to_owned(), |size| size.to_string())
        });
        let entries = parts(cells, if shape == ValueShape::Dict { entries_of } else { items_of });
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
            if shape == ValueShape::Dict { self.add(&path, entry) } else { self.add_row(path, entry, text) }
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
    value.show(CELL_CHARS)
}

type NamedParts<'a> = Vec<(String, SnapshotValue<'a>)>;

/// A member of an enum is shown whole.
fn fields_of(value: SnapshotValue<'_>) -> NamedParts<'_> {
    let is_member = matches!(value.kind(), Some(ObjectKind::Member | ObjectKind::ValueMember));
    value.fields().filter(|_| !is_member).map(|(name, field)| (name.to_owned(), field)).collect()
}

fn items_of(value: SnapshotValue<'_>) -> NamedParts<'_> {
    let items = value.items().filter(|_| value.shape() == ValueShape::List);
    items.enumerate().map(|(index, item)| (index.to_string(), item)).collect()
}

fn entries_of(value: SnapshotValue<'_>) -> NamedParts<'_> {
    value
        .pairs()
        .filter(|_| value.shape() == ValueShape::Dict)
        .map(|(key, entry)| (text(key), entry))
        .collect()
}

/// Returns the cells of each part that any of these values has.
fn parts<'a>(
    cells: &Cells<'a>,
    parts_of: fn(SnapshotValue<'a>) -> NamedParts<'a>,
) -> IndexMap<String, Cells<'a>, FxBuildHasher> {
    let mut parts = IndexMap::<_, Cells<'a>, _>::default();
    for (column, cell) in cells.iter().enumerate() {
        for (name, part) in cell.map(parts_of).unwrap_or_default() {
            parts.entry(name).or_insert_with(|| vec![None; cells.len()])[column] = Some(part);
        }
    }
    parts
}
