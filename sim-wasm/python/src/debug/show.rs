//! Writes values as a learner would type them. Long collections keep both of their ends, and our own fields are left out.

use crate::values::{bytes_of, to_text, unwrapped};
use monty_types::unstable::{MontyNode, node};
use monty_types::{MontyObject, ObjectRef};
use protocol::debug::{ShownEntry, ShownValue};

const DEPTH_MAX: usize = 8;
const KEY_CHARS: usize = 10_000;

/// The end of a log is as interesting as its start.
const LAST_ITEMS: usize = 3;

/// An item that gets fewer characters than this is replaced by "…".
const ITEM_CHARS_MIN: usize = 12;

#[must_use]
pub fn is_constant(name: &str) -> bool {
    name.contains(char::is_uppercase) && !name.contains(char::is_lowercase)
}

/// Returns whether the object is a function, a class or a module.
pub fn is_code(object: ObjectRef<'_>) -> bool {
    match node(object) {
        MontyNode::Repr(text) => {
            ["<function", "<module", "<class"].iter().any(|start| text.starts_with(start))
        }
        MontyNode::Function { .. }
        | MontyNode::ClassType(_)
        | MontyNode::Module { .. }
        | MontyNode::Type(_) => true,
        _ => false,
    }
}

/// Returns the fields of an instance that the program itself has set, or `None` for another value.
pub fn fields(object: ObjectRef<'_>) -> Option<Vec<(&str, ObjectRef<'_>)>> {
    let MontyNode::ClassInstance { .. } = node(object) else { return None };
    let named = object.pairs()?.into_iter().filter_map(|(name, value)| Some((name.as_str()?, value)));
    Some(named.filter(|(name, _)| !name.starts_with("_sim_")).collect())
}

/// Returns the text of a value in about `chars` characters.
pub fn show(object: ObjectRef<'_>, chars: usize) -> String {
    show_entries(object, chars).text
}

/// Also says where the entries are in the text.
pub fn show_entries(object: ObjectRef<'_>, chars: usize) -> ShownValue {
    show_nested(object, chars, 0)
}

/// Returns the text that identifies a key or a scalar.
pub fn key_text(object: ObjectRef<'_>) -> String {
    match node(object) {
        MontyNode::Int(number) => number.to_string(),
        MontyNode::String(text) => format!("{text:?}"),
        MontyNode::Bytes(_) => to_text(object, usize::MAX),
        _ => show(object, KEY_CHARS),
    }
}

fn show_nested(object: ObjectRef<'_>, chars: usize, depth: usize) -> ShownValue {
    if depth > DEPTH_MAX {
        return "…".to_owned().into();
    }
    if let Some(text) = show_special(object, chars, depth) {
        return text.into();
    }
    let object = unwrapped(object);
    let inner = |item, chars| show_nested(item, chars, depth + 1);
    let items = object.items().unwrap_or_default();
    let by_index = |index: usize, chars| entry(index.to_string(), String::new(), inner(items[index], chars));
    match node(object) {
        MontyNode::String(text) => show_text(text, chars).into(),
        MontyNode::List(_) => join(["[", "]"], items.len(), chars, &by_index),
        MontyNode::Tuple(ids) => {
            join(["(", if ids.len() == 1 { ",)" } else { ")" }], ids.len(), chars, &by_index)
        }
        MontyNode::Set(ids) | MontyNode::FrozenSet(ids) if !ids.is_empty() => {
            let member = |index: usize, chars| {
                entry(key_text(items[index]), String::new(), inner(items[index], chars))
            };
            join(["{", "}"], ids.len(), chars, &member)
        }
        MontyNode::ClassInstance { .. } if is_of_asyncio(object) => {
            show_pairs(object, chars, depth).text.into()
        }
        MontyNode::Dict(_) | MontyNode::ClassInstance { .. } => show_pairs(object, chars, depth),
        MontyNode::Repr(text) => {
            text.split(" at 0x").next().unwrap_or(text).chars().take(chars).collect::<String>().into()
        }
        _ => to_text(object, chars).into(),
    }
}

/// No line of the program sets the fields of these objects, so they offer no "Why?".
fn is_of_asyncio(object: ObjectRef<'_>) -> bool {
    crate::scan::has_word("Condition Event Future Lock Queue Semaphore Task", object.type_name())
        && fields(object).is_some_and(|fields| fields.iter().all(|(name, _)| name.starts_with('_')))
}

fn show_pairs(object: ObjectRef<'_>, chars: usize, depth: usize) -> ShownValue {
    let inner = |item, chars| show_nested(item, chars, depth + 1);
    if let Some(fields) = fields(object) {
        return join([&format!("{}(", object.type_name()), ")"], fields.len(), chars, &|index, chars| {
            let (name, value) = fields[index];
            entry(format!("{name:?}"), format!("{name}="), inner(value, chars))
        });
    }
    let pairs = object.pairs().unwrap_or_default();
    join(["{", "}"], pairs.len(), chars, &|index, chars| {
        let (key, value) = pairs[index];
        entry(key_text(key), inner(key, chars).text + ": ", inner(value, chars))
    })
}

fn entry(key: String, prefix: String, value: ShownValue) -> ShownValue {
    let end = prefix.len() + value.entries.first().map_or(value.text.len(), |first| first.start);
    let mut shown = ShownValue { text: prefix, entries: vec![ShownEntry { key, depth: 0, start: 0, end }] };
    append(&mut shown, value, 1);
    shown
}

fn append(shown: &mut ShownValue, part: ShownValue, added_depth: usize) {
    let offset = shown.text.len();
    shown.text += &part.text;
    for ShownEntry { key, depth, start, end } in part.entries {
        shown.entries.push(ShownEntry {
            key,
            depth: depth + added_depth,
            start: start + offset,
            end: end + offset,
        });
    }
}

/// Shows the objects that the prelude and the polyfills implement as instances.
fn show_special(object: ObjectRef<'_>, chars: usize, depth: usize) -> Option<String> {
    let MontyNode::ClassInstance { .. } = node(object) else { return None };
    let pairs = object.pairs()?;
    let field =
        |wanted: &str| pairs.iter().find(|(name, _)| name.as_str() == Some(wanted)).map(|pair| pair.1);
    let (class, inner) = (object.type_name(), |value| show_nested(value, chars, depth + 1).text);
    match class {
        "_SimMailbox" => Some(format!("mailbox({})", inner(field("_values")?))),
        "_SimConn" => Some(format!("<connection to {}>", field("peer")?.as_str()?)),
        _ if class.starts_with("_Sim") => Some(format!("<{}>", class[4..].to_lowercase())),
        _ if let Some(name) = field("_name_").and_then(|name| name.as_str()) => {
            Some(format!("{class}.{name}"))
        }
        _ if let Some(message) = field("_sim_message") => Some(format!("{class}({})", inner(message))),
        _ => Some(format!("bytearray({})", to_text(MontyObject::bytes(bytes_of(object)?).as_ref(), chars))),
    }
}

pub fn show_text(text: &str, chars: usize) -> String {
    match text.char_indices().nth(chars) {
        Some((end, _)) => format!("{:?}…", &text[..end]),
        None => format!("{text:?}"),
    }
}

/// Joins as many items as fit, and says how many are left out.
fn join(
    [open, close]: [&str; 2],
    count: usize,
    chars: usize,
    show: &dyn Fn(usize, usize) -> ShownValue,
) -> ShownValue {
    let last_count = if chars >= 20 * ITEM_CHARS_MIN { LAST_ITEMS } else { 0 };
    let mut parts = Vec::new();
    let mut left = chars;
    for index in 0..count {
        let rest = count - index;
        if left < ITEM_CHARS_MIN && rest > last_count && index > 0 {
            let gap =
                if last_count == 0 { "…".to_owned() } else { format!("… {} more", rest - last_count) };
            parts.push(gap.into());
            parts.extend((count - last_count..count).map(|index| show(index, chars / 8)));
            break;
        }
        let part = show(index, left.max(chars / 8).max(ITEM_CHARS_MIN));
        left = left.saturating_sub(part.text.len() + 2);
        parts.push(part);
    }
    let mut shown = ShownValue::from(open.to_owned());
    for (index, part) in parts.into_iter().enumerate() {
        shown.text += if index == 0 { "" } else { ", " };
        append(&mut shown, part, 0);
    }
    shown.text += close;
    shown
}
