//! Describes how a handler changed the variables of its node, in Python's notation.

use super::outline::whole_outline;
use std::mem::replace;
use trace::{Value, Variable};

const VALUE_CHARS_MAX: usize = 70;
const CONTEXT_CHARS: usize = 15;

type Notation = fn(&Value) -> String;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct VariableChange {
    pub variable: String,
    /// A phrase without a subject, such as "sets `term` to 2".
    pub text: String,
    /// The same phrase with its dicts in the notation of messages.
    pub outlined: String,
}

pub fn changes_between(before: &[Variable], after: &[Variable]) -> Vec<VariableChange> {
    let mut changes = Vec::new();
    for (old, new) in changed_pairs(before, after) {
        let [texts, outlines] = [python_text, whole_outline].map(|notation| phrases(old, new, notation));
        let change = |(text, outlined)| VariableChange { variable: new.name.clone(), text, outlined };
        changes.extend(texts.into_iter().zip(outlines).map(change));
    }
    changes
}

fn phrases(old: &Variable, new: &Variable, notation: Notation) -> Vec<String> {
    let mut texts = Vec::new();
    match (&old.value, &new.value, old.size.or(new.size)) {
        (Value::Text(_), _, Some(_)) | (_, Value::Text(_), Some(_)) => {
            describe_text_change(&new.name, &variable_text(old), &variable_text(new), &mut texts)
        }
        _ => describe_change(&new.name, &old.value, &new.value, notation, &mut texts),
    }
    texts
}

pub fn differences_after_restart(before: &[Variable], after: &[Variable]) -> Vec<VariableChange> {
    let describe = |(old, new): (&Variable, &Variable)| {
        let text = format!("has `{}` = {} instead of {}", new.name, show_variable(new), show_variable(old));
        VariableChange { variable: new.name.clone(), outlined: text.clone(), text }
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
    pairs.filter(move |(old, new)| old.value != new.value && !has_mailbox(old) && !has_mailbox(new))
}

/// A mailbox is how handlers wait for each other, which says nothing about the protocol.
pub fn has_mailbox(variable: &Variable) -> bool {
    variable.value.as_text().is_some_and(|text| text.contains("_SimMailbox("))
}

/// Returns the items of a set or a dict in Python's notation, each with its key if it has one.
fn items_of(text: &str) -> Option<Vec<(Option<&str>, &str)>> {
    let inner = if text == "set()" { "" } else { text.strip_prefix('{')?.strip_suffix('}')? };
    let (mut items, mut key, mut start, mut depth, mut quote) = (Vec::new(), None, 0, 0, None);
    for (index, next) in inner.char_indices().chain([(inner.len(), ',')]).filter(|_| !inner.is_empty()) {
        match next {
            '\\' => return None,
            _ if quote.is_some() => quote = quote.filter(|open| *open != next),
            '\'' | '"' => quote = Some(next),
            '(' | '[' | '{' => depth += 1,
            ')' | ']' | '}' => depth -= 1,
            ':' if depth == 0 => (key, start) = (Some(inner[start..index].trim()), index + 1),
            ',' if depth == 0 => {
                items.push((key.take(), inner[replace(&mut start, index + 1)..index].trim()))
            }
            _ => {}
        }
    }
    Some(items)
}

/// Describes the change of a collection that JSON can't hold.
fn describe_text_change(path: &str, old: &str, new: &str, texts: &mut Vec<String>) {
    let (Some(before), Some(after)) = (items_of(old), items_of(new)) else {
        return texts.push(describe_replacement(path, old.to_owned(), new.to_owned()));
    };
    let part = |key: &str| format!("{path}[{}]", key.replace('\'', "\""));
    let is_same_key = |a: &str, b: Option<&str>| {
        b.is_some_and(|b| a.trim_matches(['"', '\'']) == b.trim_matches(['"', '\'']))
    };
    for (key, item) in after.iter().filter_map(|(key, item)| Some(((*key)?, *item))) {
        match before.iter().find(|(other, _)| is_same_key(key, *other)) {
            Some((_, same)) if *same == item => {}
            Some((_, old_item)) => describe_text_change(&part(key), old_item, item, texts),
            None => {
                texts.push(format!("sets `{}` to {}", part(key), shorten(item.to_owned(), VALUE_CHARS_MAX)))
            }
        }
    }
    let deleted = before
        .iter()
        .filter_map(|(key, _)| *key)
        .filter(|key| !after.iter().any(|(other, _)| is_same_key(key, *other)));
    texts.extend(deleted.map(|key| format!("deletes `{}`", part(key))));
    for (verb, preposition, these, those) in
        [("adds", "to", &after, &before), ("removes", "from", &before, &after)]
    {
        let members: Vec<_> = these
            .iter()
            .filter(|item| item.0.is_none() && !those.contains(item))
            .map(|item| item.1)
            .collect();
        let list = shorten(members.join(", "), VALUE_CHARS_MAX);
        texts.extend((!members.is_empty()).then(|| format!("{verb} {list} {preposition} `{path}`")));
    }
}

fn describe_change(path: &str, old: &Value, new: &Value, notation: Notation, texts: &mut Vec<String>) {
    match (old, new) {
        _ if old == new => {}
        (Value::Map(old_pairs), Value::Map(new_pairs)) => {
            for (key, value) in new_pairs {
                let path = format!("{path}[{key:?}]");
                match old.get(key) {
                    Some(old_value) => describe_change(&path, old_value, value, notation, texts),
                    None => {
                        texts.push(format!("sets `{path}` to {}", shorten(notation(value), VALUE_CHARS_MAX)))
                    }
                }
            }
            let removed = old_pairs.iter().filter(|(key, _)| new.get(key).is_none());
            texts.extend(removed.map(|(key, _)| format!("deletes `{path}[{key:?}]`")));
        }
        (Value::List(old_items), Value::List(new_items)) if new_items.starts_with(old_items) => {
            let added: Vec<_> = new_items[old_items.len()..].iter().map(notation).collect();
            texts.push(format!("appends {} to `{path}`", shorten(added.join(", "), VALUE_CHARS_MAX)));
        }
        _ => texts.push(describe_replacement(path, notation(old), notation(new))),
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
pub fn variable_text(variable: &Variable) -> String {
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_outlined_change_shows_a_stored_message_as_a_call() {
        let response = Value::map([("type", Value::text("error")), ("text", Value::text("busy"))]);
        let mut texts = Vec::new();
        describe_change("last", &Value::Null, &response, whole_outline, &mut texts);
        assert_eq!(texts, [r#"changes `last` from None to error(text="busy")"#]);
    }
}
