//! Describes how a handler changed the variables of its node, in Python's notation.

use trace::{Value, Variable};

const VALUE_CHARS_MAX: usize = 70;
const CONTEXT_CHARS: usize = 15;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct VariableChange {
    pub variable: String,
    /// A phrase without a subject, such as "sets `term` to 2".
    pub text: String,
}

pub fn changes_between(before: &[Variable], after: &[Variable]) -> Vec<VariableChange> {
    let mut changes = Vec::new();
    for (old, new) in changed_pairs(before, after) {
        let mut texts = Vec::new();
        match (&old.value, &new.value, old.size.or(new.size)) {
            (Value::Text(_), _, Some(_)) | (_, Value::Text(_), Some(_)) => {
                texts.push(describe_replacement(&new.name, variable_text(old), variable_text(new)))
            }
            _ => describe_change(&new.name, &old.value, &new.value, &mut texts),
        }
        changes.extend(texts.into_iter().map(|text| VariableChange { variable: new.name.clone(), text }));
    }
    changes
}

pub fn differences_after_restart(before: &[Variable], after: &[Variable]) -> Vec<VariableChange> {
    let describe = |(old, new): (&Variable, &Variable)| VariableChange {
        variable: new.name.clone(),
        text: format!("has `{}` = {} instead of {}", new.name, show_variable(new), show_variable(old)),
    };
    changed_pairs(before, after).map(describe).collect()
}

/// Returns the variables that only one of two steps changes in this way.
pub fn differing_variables<'a>(
    first: &'a [VariableChange],
    second: &'a [VariableChange],
) -> impl Iterator<Item = &'a str> {
    let differing =
        first.iter().chain(second).filter(move |change| first.contains(change) != second.contains(change));
    differing.map(|change| change.variable.as_str())
}

fn changed_pairs<'a>(
    before: &'a [Variable],
    after: &'a [Variable],
) -> impl Iterator<Item = (&'a Variable, &'a Variable)> {
    let pairs = after.iter().filter_map(|new| Some((before.iter().find(|old| old.name == new.name)?, new)));
    // A mailbox is how handlers wait for each other, which says nothing about the protocol.
    let has_mailbox = |variable: &Variable| variable.value.to_json().contains("_SimMailbox(");
    pairs.filter(move |(old, new)| old.value != new.value && !has_mailbox(old) && !has_mailbox(new))
}

fn describe_change(path: &str, old: &Value, new: &Value, texts: &mut Vec<String>) {
    match (old, new) {
        _ if old == new => {}
        (Value::Map(old_pairs), Value::Map(new_pairs)) => {
            for (key, value) in new_pairs {
                let path = format!("{path}[{key:?}]");
                match old.get(key) {
                    Some(old_value) => describe_change(&path, old_value, value, texts),
                    None => texts.push(format!("sets `{path}` to {}", show(value))),
                }
            }
            let removed = old_pairs.iter().filter(|(key, _)| new.get(key).is_none());
            texts.extend(removed.map(|(key, _)| format!("deletes `{path}[{key:?}]`")));
        }
        (Value::List(old_items), Value::List(new_items)) if new_items.starts_with(old_items) => {
            let added: Vec<_> = new_items[old_items.len()..].iter().map(python_text).collect();
            texts.push(format!("appends {} to `{path}`", shorten(added.join(", "), VALUE_CHARS_MAX)));
        }
        _ => texts.push(describe_replacement(path, python_text(old), python_text(new))),
    }
}

fn describe_replacement(path: &str, old: String, new: String) -> String {
    let [old, new] = excerpts([old, new]);
    format!("changes `{path}` from {old} to {new}")
}

/// Long values are shown from just before their first difference.
fn excerpts(texts: [String; 2]) -> [String; 2] {
    let equal = texts[0].chars().zip(texts[1].chars()).take_while(|(a, b)| a == b).count();
    let skipped = if equal > VALUE_CHARS_MAX / 2 { equal - CONTEXT_CHARS } else { 0 };
    let ellipsis = if skipped > 0 { "…" } else { "" };
    texts.map(|text| shorten(ellipsis.chars().chain(text.chars().skip(skipped)).collect(), VALUE_CHARS_MAX))
}

/// Returns the path of the first part in which two values differ, and that part of each. The order of keys doesn't
/// matter.
pub fn differing_part(path: &str, values: [&Value; 2]) -> Option<(String, [String; 2])> {
    match values {
        [Value::Map(first), Value::Map(second)] => first.iter().chain(second).find_map(|(key, _)| {
            let path = if path.is_empty() { key.clone() } else { format!("{path}[{key:?}]") };
            match values.map(|value| value.get(key)) {
                [Some(one), Some(other)] => differing_part(&path, [one, other]),
                parts => Some((path, parts.map(|part| part.map_or_else(|| "missing".to_owned(), show)))),
            }
        }),
        [Value::List(first), Value::List(second)] if first.len() == second.len() => {
            let mut pairs = first.iter().zip(second).enumerate();
            pairs.find_map(|(index, (one, other))| differing_part(&format!("{path}[{index}]"), [one, other]))
        }
        [first, second] => (first != second).then(|| (path.to_owned(), excerpts(values.map(python_text)))),
    }
}

/// A collection that JSON can't hold, such as a set, is already text.
fn variable_text(variable: &Variable) -> String {
    match (&variable.value, variable.size) {
        (Value::Text(text), Some(_)) => text.clone(),
        (value, _) => python_text(value),
    }
}

fn show_variable(variable: &Variable) -> String {
    shorten(variable_text(variable), VALUE_CHARS_MAX)
}

fn show(value: &Value) -> String {
    shorten(python_text(value), VALUE_CHARS_MAX)
}

pub fn python_text(value: &Value) -> String {
    match value {
        Value::Null => "None".to_owned(),
        Value::Bool(true) => "True".to_owned(),
        Value::Bool(false) => "False".to_owned(),
        Value::List(items) => format!("[{}]", items.iter().map(python_text).collect::<Vec<_>>().join(", ")),
        Value::Map(pairs) => {
            let pairs: Vec<_> =
                pairs.iter().map(|(key, item)| format!("{key:?}: {}", python_text(item))).collect();
            format!("{{{}}}", pairs.join(", "))
        }
        other => other.to_json(),
    }
}

pub fn shorten(mut text: String, chars_max: usize) -> String {
    if let Some((end, _)) = text.char_indices().nth(chars_max) {
        text.truncate(end);
        text.push('…');
    }
    text
}
