//! Describes how a handler changed the variables of its node, in Python's notation.

use super::notation::{
    NotatedItem, as_notation, elements_of, entries_of, python_text, shorten, variable_text,
};
use super::outline::whole_outline;
use std::collections::BTreeSet;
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
    /// Whether a list keeps its start, but loses its end.
    pub cuts_list: bool,
}

pub fn changes_between(before: &[Variable], after: &[Variable]) -> Vec<VariableChange> {
    let mut changes = objects_only_in(before, after, "deletes");
    changes.extend(objects_only_in(after, before, "creates"));
    for (old, new) in changed_pairs(before, after) {
        let plain = ChangePhrases::of(old, new, python_text);
        let outlined = ChangePhrases::of(old, new, whole_outline);
        assert_eq!(plain.texts.len(), outlined.texts.len(), "a notation changes only the words");
        for (text, outlined) in plain.texts.into_iter().zip(outlined.texts) {
            changes.push(VariableChange {
                variable: new.name.clone(),
                text,
                outlined,
                cuts_list: plain.cuts_list,
            });
        }
    }
    changes
}

/// A small dict of objects has one variable for each attribute, as in `leases["a"].owner`. These come and go with their
/// entry. A dict that grows too large becomes a single variable, which is no change.
fn objects_only_in(these: &[Variable], those: &[Variable], verb: &str) -> Vec<VariableChange> {
    let mut changes = Vec::new();
    for variable in these {
        let Some((entry, _)) = variable.name.split_once("].") else { continue };
        let Some((dict, _)) = entry.split_once('[') else { continue };
        let entry = format!("{entry}]");
        let has_entry = those.iter().any(|other| other.name.starts_with(&entry));
        let is_whole = those.iter().any(|other| other.name == dict && other.size != Some(0));
        if !has_entry && !is_whole {
            let text = format!("{verb} `{entry}`");
            changes.push(VariableChange {
                variable: variable.name.clone(),
                outlined: text.clone(),
                text,
                cuts_list: false,
            });
        }
    }
    changes.dedup_by(|a, b| a.text == b.text);
    changes
}

pub fn differences_after_restart(before: &[Variable], after: &[Variable]) -> Vec<VariableChange> {
    let describe = |(old, new): (&Variable, &Variable)| {
        let text = format!("has `{}` = {} instead of {}", new.name, show_variable(new), show_variable(old));
        VariableChange { variable: new.name.clone(), outlined: text.clone(), text, cuts_list: false }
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
    pairs.filter(|(old, new)| old.value != new.value)
}

/// Collects the phrases for the change of one variable.
struct ChangePhrases {
    notation: Notation,
    texts: Vec<String>,
    cuts_list: bool,
}

impl ChangePhrases {
    fn of(old: &Variable, new: &Variable, notation: Notation) -> Self {
        let mut phrases = Self { notation, texts: Vec::new(), cuts_list: false };
        if as_notation(old).is_some() || as_notation(new).is_some() {
            phrases.compare_texts(&new.name, &variable_text(old), &variable_text(new));
        } else {
            phrases.compare_values(&new.name, &old.value, &new.value);
        }
        phrases
    }

    fn compare_values(&mut self, path: &str, old: &Value, new: &Value) {
        match (old, new) {
            _ if old == new => {}
            (Value::Map(old_pairs), Value::Map(new_pairs)) => {
                for (key, value) in new_pairs {
                    let path = format!("{path}[{key:?}]");
                    match old.get(key) {
                        Some(old_value) => self.compare_values(&path, old_value, value),
                        None => self.set(&path, (self.notation)(value)),
                    }
                }
                for (key, _) in old_pairs.iter().filter(|(key, _)| new.get(key).is_none()) {
                    self.texts.push(format!("deletes `{path}[{key:?}]`"));
                }
            }
            (Value::List(before), Value::List(after)) => {
                self.compare_lists(path, before, after, self.notation)
            }
            _ => self.replace(path, (self.notation)(old), (self.notation)(new)),
        }
    }

    /// Compares values that JSON can't hold.
    fn compare_texts(&mut self, path: &str, old: &str, new: &str) {
        if old == new {
            return;
        }
        if let (Some(before), Some(after)) = (elements_of(old), elements_of(new)) {
            self.compare_lists(path, &before, &after, ToString::to_string);
        } else if let (Some(before), Some(after)) = (entries_of(old), entries_of(new)) {
            self.compare_dicts(path, &before, &after);
            self.compare_sets(path, &before, &after);
        } else {
            self.replace(path, old.to_owned(), new.to_owned());
        }
    }

    fn compare_lists<T: PartialEq>(&mut self, path: &str, old: &[T], new: &[T], show: fn(&T) -> String) {
        let join = |items: &[T]| items.iter().map(show).collect::<Vec<_>>().join(", ");
        let kept = old.iter().zip(new).take_while(|(old, new)| old == new).count();
        self.cuts_list |= 0 < kept && kept < old.len() && old.last() != new.last();
        if kept == old.len() {
            self.texts.push(format!("appends {} to `{path}`", brief(join(&new[kept..]))));
        } else if kept == new.len() && kept > 0 {
            self.texts.push(format!("cuts {} off the end of `{path}`", brief(join(&old[kept..]))));
        } else {
            self.replace(path, format!("[{}]", join(old)), format!("[{}]", join(new)));
        }
    }

    fn compare_dicts(&mut self, path: &str, old: &[NotatedItem<'_>], new: &[NotatedItem<'_>]) {
        for item in new {
            let Some(key) = item.key else { continue };
            let path = format!("{path}[{key}]");
            match old.iter().find(|other| other.key == item.key) {
                Some(before) => self.compare_texts(&path, before.text, item.text),
                None => self.set(&path, item.text.to_owned()),
            }
        }
        for key in old.iter().filter_map(|item| item.key) {
            if new.iter().all(|other| other.key != Some(key)) {
                self.texts.push(format!("deletes `{path}[{key}]`"));
            }
        }
    }

    fn compare_sets(&mut self, path: &str, old: &[NotatedItem<'_>], new: &[NotatedItem<'_>]) {
        if let Some(added) = members_only_in(new, old) {
            self.texts.push(format!("adds {added} to `{path}`"));
        }
        if let Some(removed) = members_only_in(old, new) {
            self.texts.push(format!("removes {removed} from `{path}`"));
        }
    }

    fn set(&mut self, path: &str, value: String) {
        self.texts.push(format!("sets `{path}` to {}", brief(value)));
    }

    fn replace(&mut self, path: &str, old: String, new: String) {
        let [old, new] = excerpts([old, new]);
        self.texts.push(format!("changes `{path}` from {old} to {new}"));
    }
}

/// Lists the members of a set that another set lacks, if there are any.
fn members_only_in(set: &[NotatedItem<'_>], other: &[NotatedItem<'_>]) -> Option<String> {
    let known: BTreeSet<&str> = other.iter().map(|item| item.text).collect();
    let members = set.iter().filter(|item| item.key.is_none() && !known.contains(item.text));
    let texts: Vec<&str> = members.map(|item| item.text).collect();
    (!texts.is_empty()).then(|| brief(texts.join(", ")))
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

fn show_variable(variable: &Variable) -> String {
    brief(variable_text(variable))
}

fn show(value: &Value) -> String {
    brief(python_text(value))
}

fn brief(text: String) -> String {
    shorten(text, VALUE_CHARS_MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_outlined_change_shows_a_stored_message_as_a_call() {
        let response = Value::map([("type", Value::text("error")), ("text", Value::text("busy"))]);
        let [old, new] =
            [Value::Null, response].map(|value| Variable { name: "last".to_owned(), value, size: None });
        let phrases = ChangePhrases::of(&old, &new, whole_outline);
        assert_eq!(phrases.texts, [r#"changes `last` from None to error(text="busy")"#]);
    }
}
