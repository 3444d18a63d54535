//! Describes how a handler changed the variables of its node, in Python's notation.

use super::attributes::{attributes, holds_machinery};
use super::notation::{python_text, shorten};
use super::outline::whole_outline;
use trace::{SnapshotValue, Value, ValueDifference, ValueEdit, ValueShape, differences};

const VALUE_CHARS_MAX: usize = 70;
const CONTEXT_CHARS: usize = 15;
/// A phrase looks for the difference between two values in this much of their texts.
const COMPARED_CHARS: usize = 20_000;

type Notation = fn(SnapshotValue<'_>) -> String;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct VariableChange {
    pub variable: String,
    /// A phrase without a subject, such as "sets `term` to 2".
    pub text: String,
    /// The same phrase with its dicts in the notation of messages.
    pub outlined: String,
    /// Whether a list keeps its start, but loses its end.
    pub cuts_list: bool,
    /// The path of a number that has changed, and whether it has grown.
    pub number: Option<(String, bool)>,
}

pub fn changes_between(before: SnapshotValue<'_>, after: SnapshotValue<'_>) -> Vec<VariableChange> {
    let mut changes = Vec::new();
    for difference in differences([before, after], |_| true, usize::MAX) {
        let cuts_list = matches!(&difference.edit, ValueEdit::Splice { kept: 1.., removed, added }
            if removed.last().is_some_and(|old| added.last().is_none_or(|new| !new.is_same(*old))));
        let number = has_grown(&difference).map(|has_grown| (difference.path.clone(), has_grown));
        for (text, outlined) in phrases(&difference, plain).into_iter().zip(phrases(&difference, outlined)) {
            let variable = difference.variable.clone();
            changes.push(VariableChange { variable, text, outlined, cuts_list, number: number.clone() });
        }
    }
    changes
}

fn has_grown(difference: &ValueDifference<'_>) -> Option<bool> {
    let number = |value: Option<SnapshotValue<'_>>| {
        value.filter(|it| it.items().next().is_none())?.to_json()?.as_int()
    };
    Some(number(difference.new)? > number(difference.old)?)
}

pub fn differences_after_restart(before: SnapshotValue<'_>, after: SnapshotValue<'_>) -> Vec<VariableChange> {
    let earlier = attributes(before);
    let describe = |(name, new): (String, SnapshotValue<'_>)| {
        let (_, old) = earlier.iter().find(|(known, old)| *known == name && !old.is_same(new))?;
        let text = format!("has `{name}` = {} instead of {}", brief(plain(new)), brief(plain(*old)));
        Some(VariableChange { variable: name, outlined: text.clone(), text, cuts_list: false, number: None })
    };
    attributes(after).into_iter().filter_map(describe).collect()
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

fn plain(value: SnapshotValue<'_>) -> String {
    value.show(COMPARED_CHARS)
}

fn outlined(value: SnapshotValue<'_>) -> String {
    value.to_json().filter(|_| holds_dict(value)).map_or_else(|| plain(value), |json| whole_outline(&json))
}

fn holds_dict(value: SnapshotValue<'_>) -> bool {
    value.shape() == ValueShape::Dict || value.items().any(holds_dict)
}

/// Futures, locks and mailboxes say nothing about the protocol, so a change that has one is left out.
fn phrases(
    ValueDifference { path, old, new, edit, .. }: &ValueDifference<'_>,
    notation: Notation,
) -> Vec<String> {
    let list =
        |items: &[SnapshotValue<'_>]| brief(Vec::from_iter(items.iter().copied().map(notation)).join(", "));
    let changed = match edit {
        ValueEdit::Replace => old.iter().chain(new).copied().collect(),
        ValueEdit::Splice { removed, added, .. } | ValueEdit::Members { removed, added } => {
            [&removed[..], added].concat()
        }
    };
    let phrase = match (edit, old, new) {
        _ if changed.into_iter().any(holds_machinery) => return Vec::new(),
        (ValueEdit::Members { removed, added }, ..) => {
            let adds = (!added.is_empty()).then(|| format!("adds {} to `{path}`", list(added)));
            let removes = (!removed.is_empty()).then(|| format!("removes {} from `{path}`", list(removed)));
            return adds.into_iter().chain(removes).collect();
        }
        (ValueEdit::Splice { removed, added, .. }, ..) if removed.is_empty() => {
            format!("appends {} to `{path}`", list(added))
        }
        (ValueEdit::Splice { kept: 1.., removed, added }, ..) if added.is_empty() => {
            format!("cuts {} off the end of `{path}`", list(removed))
        }
        (_, Some(old), Some(new)) => {
            let [old, new] = excerpts([*old, *new].map(notation));
            format!("changes `{path}` from {old} to {new}")
        }
        (_, None, Some(new)) => format!("sets `{path}` to {}", brief(notation(*new))),
        (_, _, None) => format!("deletes `{path}`"),
    };
    vec![phrase]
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
            [Value::Null, response].map(|value| trace::Snapshot::of_variables(&[("last", value)]));
        let [change] = &changes_between(old.root(), new.root())[..] else {
            panic!("one variable has changed")
        };
        assert_eq!(change.outlined, r#"changes `last` from None to error(text="busy")"#);
    }
}
