//! One report of `tracer.py`, with the variables of its statement, and the words for what that statement did.

use super::recorder::is_shown;
use super::sites::{MarkKind, OPERAND, SiteShape, TOKEN, VALUE};
use crate::interpreter::snapshot::SnapshotReader;
use monty::{PeekedKind, PeekedValue};
use trace::{Snapshot, SnapshotValue, ValueDifference, ValueEdit, ValueShape, differences};
use worker_api::debug::ValueChange;

/// A value with more changed parts than this counts as one change.
const PARTS_MAX: usize = 4;
const VALUE_CHARS: usize = 200;
const NOTE_CHARS: usize = 40;

#[derive(Debug)]
pub struct Mark {
    pub site: usize,
    pub kind: MarkKind,
    pub number: i64,
    /// The local variables, and then the top-level ones.
    pub values: Snapshot,
    pub local_count: usize,
}

pub fn items(collection: PeekedValue<'_>) -> Vec<PeekedValue<'_>> {
    let mut items = Vec::new();
    collection.for_each_item(|item| items.push(item));
    items
}

impl Mark {
    pub fn read(report: PeekedValue<'_>, script_names: &[String]) -> Option<Self> {
        let [site, kind, number, locals, globals] = items(report)[..] else { return None };
        let integer = |value: PeekedValue<'_>| {
            if let PeekedKind::Int(number) = value.kind() { Some(number) } else { None }
        };
        let named = locals.entries().chain(globals.entries()).filter_map(|(name, value)| match name.kind() {
            PeekedKind::Str(name) => Some((name, value)),
            _ => None,
        });
        let kinds = [MarkKind::Before, MarkKind::After, MarkKind::Single];
        Some(Self {
            site: integer(site)?.try_into().ok()?,
            kind: kinds.into_iter().find(|known| integer(kind) == Some(*known as i64))?,
            number: integer(number)?,
            values: SnapshotReader::variables(script_names, named),
            local_count: locals.size()?,
        })
    }

    fn get(&self, name: &str) -> Option<SnapshotValue<'_>> {
        self.values.root().field(name)
    }

    /// Returns the number of the statement's first report.
    pub fn token(&self) -> Option<i64> {
        if let ValueShape::Int(number) = self.get(TOKEN)?.shape() { Some(number) } else { None }
    }

    pub fn changes_since(&self, before: &Self, assigned: &[String]) -> Vec<ValueChange> {
        // A local variable that is assigned gets another value, instead of the old value changing in parts.
        let locals = self.values.root().fields().take(self.local_count);
        let replaced =
            Vec::from_iter(locals.filter(|(name, _)| assigned.iter().any(|assigned| assigned == name)));
        let mut changes = Vec::new();
        for (name, new) in replaced.iter().filter(|(name, new)| is_shown(name, *new)) {
            let old = before.get(name);
            changes.extend(
                old.is_none_or(|old| !old.is_same(*new)).then(|| change((*name).to_owned(), old, Some(*new))),
            );
        }
        let is_compared = |name: &str| {
            self.get(name).is_some_and(|value| is_shown(name, value))
                && replaced.iter().all(|(local, _)| *local != name)
        };
        let found = differences([before.values.root(), self.values.root()], is_compared, PARTS_MAX);
        changes.extend(found.into_iter().flat_map(changes_of));
        changes
    }

    pub fn note(&self, shape: &SiteShape, changes: &[ValueChange]) -> String {
        let brief = |name: &str| self.get(name).map(|value| value.show(NOTE_CHARS));
        match shape {
            SiteShape::Return => brief(VALUE).map(|value| format!("returns {value}")).unwrap_or_default(),
            SiteShape::Condition(pattern) => {
                let mut parts = pattern.split("{}");
                let mut text = parts.next().unwrap_or_default().to_owned();
                for (index, part) in parts.enumerate() {
                    let operand = brief(&format!("{OPERAND}{index}")).filter(|operand| operand != "Ellipsis");
                    text += operand.as_deref().unwrap_or("…");
                    text += part;
                }
                let result = brief(VALUE).unwrap_or_default();
                if text == result { result } else { format!("{text} → {result}") }
            }
            SiteShape::Statement(assigned) if assigned.is_empty() => {
                changes.iter().map(describe_change).collect::<Vec<_>>().join(", ")
            }
            SiteShape::Statement(assigned) => {
                let shown = assigned.iter().filter(|name| *name != "self" && !name.starts_with("_sim_"));
                let values = shown.filter_map(|name| Some(format!("{name} = {}", brief(name)?)));
                values.collect::<Vec<_>>().join(", ")
            }
        }
    }
}

fn change(path: String, old: Option<SnapshotValue<'_>>, new: Option<SnapshotValue<'_>>) -> ValueChange {
    let [old, new] = [old, new].map(|value| value.map(|value| value.show(VALUE_CHARS)));
    ValueChange { path, old, new }
}

/// The debugger names a few items at the end of a list by their indices.
fn changes_of(ValueDifference { path, old, new, edit, .. }: ValueDifference<'_>) -> Vec<ValueChange> {
    match edit {
        ValueEdit::Splice { kept, removed, added } if removed.len().max(added.len()) <= PARTS_MAX => {
            let item = |offset: usize| {
                change(
                    format!("{path}[{}]", kept + offset),
                    removed.get(offset).copied(),
                    added.get(offset).copied(),
                )
            };
            (0..removed.len().max(added.len())).map(item).filter(|change| change.old != change.new).collect()
        }
        _ => vec![change(path, old, new)],
    }
}

fn describe_change(change: &ValueChange) -> String {
    match &change.new {
        Some(new) if new.chars().count() > 2 * NOTE_CHARS => {
            format!("{} = {}…", change.path, new.chars().take(2 * NOTE_CHARS).collect::<String>())
        }
        Some(new) => format!("{} = {new}", change.path),
        None => format!("removes {}", change.path),
    }
}
