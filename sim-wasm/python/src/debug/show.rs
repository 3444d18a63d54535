//! Writes values as a learner would type them. Long collections keep both of their ends, and our own fields are left out.

use crate::values::{bytes_of, to_text, unwrapped};
use monty_types::unstable::{MontyNode, node};
use monty_types::{MontyObject, ObjectRef};

const DEPTH_MAX: usize = 8;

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
    show_nested(object, chars, 0)
}

fn show_nested(object: ObjectRef<'_>, chars: usize, depth: usize) -> String {
    if depth > DEPTH_MAX {
        return "…".to_owned();
    }
    let item = |item: &ObjectRef<'_>, chars| show_nested(*item, chars, depth + 1);
    if let Some(text) = show_special(object, chars, depth) {
        return text;
    }
    let object = unwrapped(object);
    let items = || object.items().unwrap_or_default();
    match node(object) {
        MontyNode::String(text) => show_text(text, chars),
        MontyNode::List(_) => format!("[{}]", join(&items(), chars, item)),
        MontyNode::Tuple(ids) if ids.len() == 1 => format!("({},)", join(&items(), chars, item)),
        MontyNode::Tuple(_) => format!("({})", join(&items(), chars, item)),
        MontyNode::Set(ids) | MontyNode::FrozenSet(ids) if !ids.is_empty() => {
            format!("{{{}}}", join(&items(), chars, item))
        }
        MontyNode::Dict(_) => {
            let pair = |(key, value): &(ObjectRef<'_>, ObjectRef<'_>), chars| {
                format!("{}: {}", item(key, chars), item(value, chars))
            };
            format!("{{{}}}", join(&object.pairs().unwrap_or_default(), chars, pair))
        }
        MontyNode::ClassInstance { .. } => {
            let field =
                |(name, value): &(&str, ObjectRef<'_>), chars| format!("{name}={}", item(value, chars));
            format!("{}({})", object.type_name(), join(&fields(object).unwrap_or_default(), chars, field))
        }
        MontyNode::Repr(text) => text.split(" at 0x").next().unwrap_or(text).chars().take(chars).collect(),
        _ => to_text(object, chars),
    }
}

/// Shows the objects that the prelude and the polyfills implement as instances.
fn show_special(object: ObjectRef<'_>, chars: usize, depth: usize) -> Option<String> {
    let MontyNode::ClassInstance { .. } = node(object) else { return None };
    let pairs = object.pairs()?;
    let field =
        |wanted: &str| pairs.iter().find(|(name, _)| name.as_str() == Some(wanted)).map(|pair| pair.1);
    let (class, inner) = (object.type_name(), |value| show_nested(value, chars, depth + 1));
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

fn show_text(text: &str, chars: usize) -> String {
    match text.char_indices().nth(chars) {
        Some((end, _)) => format!("{:?}…", &text[..end]),
        None => format!("{text:?}"),
    }
}

/// Joins as many items as fit, and says how many are left out.
fn join<T>(items: &[T], chars: usize, show: impl Fn(&T, usize) -> String) -> String {
    let last_count = if chars >= 20 * ITEM_CHARS_MIN { LAST_ITEMS } else { 0 };
    let (mut parts, mut left) = (Vec::new(), chars);
    for (index, item) in items.iter().enumerate() {
        let rest = items.len() - index;
        if left < ITEM_CHARS_MIN && rest > last_count && index > 0 {
            parts.push(if last_count == 0 {
                "…".to_owned()
            } else {
                format!("… {} more", rest - last_count)
            });
            parts.extend(items[items.len() - last_count..].iter().map(|item| show(item, chars / 8)));
            break;
        }
        let text = show(item, left.max(chars / 8).max(ITEM_CHARS_MIN));
        left = left.saturating_sub(text.len() + 2);
        parts.push(text);
    }
    parts.join(", ")
}
