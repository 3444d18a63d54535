//! Finds the parts of a value that one statement has changed.

use super::show::{fields, show};
use crate::values::unwrapped;
use monty_types::ObjectRef;
use monty_types::unstable::{MontyNode, node};
use protocol::debug::ValueChange;
use std::collections::BTreeMap;

/// A value with more changed parts than this counts as one change.
const PARTS_MAX: usize = 4;
const DEPTH_MAX: usize = 6;
const VALUE_CHARS: usize = 200;
const KEY_CHARS: usize = 200;

type Parts<'a> = Vec<(String, ObjectRef<'a>)>;

/// `None` stands for a variable or a part that doesn't exist.
pub fn changes(
    path: &str,
    old: Option<ObjectRef<'_>>,
    new: Option<ObjectRef<'_>>,
    depth: usize,
) -> Vec<ValueChange> {
    if let (Some(old), Some(new)) = (old, new) {
        if old == new {
            return Vec::new();
        }
        if depth < DEPTH_MAX
            && let Some(nested) = changed_parts(path, unwrapped(old), unwrapped(new), depth)
            && nested.len() <= PARTS_MAX
        {
            return nested;
        }
    }
    let [old, new] = [old.map(|old| show(old, VALUE_CHARS)), new.map(|new| show(new, VALUE_CHARS))];
    vec![ValueChange { path: path.to_owned(), old, new }]
}

fn changed_parts(
    path: &str,
    old: ObjectRef<'_>,
    new: ObjectRef<'_>,
    depth: usize,
) -> Option<Vec<ValueChange>> {
    if old.type_name() != new.type_name() {
        return None;
    }
    let (old_parts, new_parts) = (parts(old)?, parts(new)?);
    let mut remaining: BTreeMap<_, _> = old_parts.into_iter().collect();
    let mut found = Vec::new();
    for (step, value) in new_parts {
        found.extend(changes(&format!("{path}{step}"), remaining.remove(&step), Some(value), depth + 1));
        if found.len() > PARTS_MAX {
            return None;
        }
    }
    for (step, value) in remaining.into_iter().take(PARTS_MAX + 1) {
        found.extend(changes(&format!("{path}{step}"), Some(value), None, depth + 1));
    }
    Some(found)
}

/// Returns each part with the text that selects it, such as `[3]` or `.term`.
fn parts(object: ObjectRef<'_>) -> Option<Parts<'_>> {
    match node(object) {
        MontyNode::List(_) => {
            let items = object.items()?.into_iter().enumerate();
            Some(items.map(|(index, item)| (format!("[{index}]"), item)).collect())
        }
        MontyNode::Dict(_) => {
            let pairs = object.pairs()?.into_iter();
            Some(pairs.map(|(key, value)| (format!("[{}]", show(key, KEY_CHARS)), value)).collect())
        }
        _ => {
            let fields =
                fields(object).filter(|fields| !fields.is_empty() && !object.type_name().starts_with('_'))?;
            let is_enum = fields.iter().any(|(name, _)| *name == "_name_");
            (!is_enum).then(|| fields.into_iter().map(|(name, value)| (format!(".{name}"), value)).collect())
        }
    }
}
