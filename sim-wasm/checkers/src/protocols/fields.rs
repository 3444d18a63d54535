//! Reads fields with configurable names from records. A null field counts as missing, a null record marks a
//! crash, and a field of the wrong type is malformed.

use crate::evidence::{Evidence, Record};
use crate::phrases::join_and;
use crate::values::unquoted;
use crate::verdict::{Location, MalformedEvidence};
use settings::Settings;
use std::collections::BTreeMap;
use trace::Value;

/// An error message lists at most this many fields of a record.
const KEYS_MAX: usize = 12;

/// The value of a missing field. Records don't have to name the lock or slot if there is only one.
const MISSING: Value = Value::Null;

/// Returns all records except those that mark a crash. Fails if one is not a map.
pub(super) fn live_records(evidence: &Evidence) -> Result<Vec<&Record>, MalformedEvidence> {
    let mut records = Vec::new();
    for record in &evidence.records {
        match &record.value {
            Value::Map(_) => records.push(record),
            Value::Null => {}
            other => {
                let message = format!(
                    "the record of {} must be a map, or null after a crash, not {other}",
                    record.node
                );
                return Err(MalformedEvidence::at(record.location, message));
            }
        }
    }
    Ok(records)
}

/// Returns whether any record has the field that `setting` names.
pub(super) fn has_field(records: &[&Record], settings: &Settings, setting: &str) -> bool {
    let field = settings.word(setting);
    records.iter().any(|record| record.get(field).is_some())
}

/// Fails if there are records but none has the field that `setting` names. The field then probably has
/// another name.
pub(super) fn require_field(
    records: &[&Record],
    settings: &Settings,
    setting: &str,
) -> Result<(), MalformedEvidence> {
    let Some(first) = records.first() else {
        return Ok(());
    };
    let false = has_field(records, settings, setting) else {
        return Ok(());
    };
    let field = settings.word(setting);
    let keys = keys(first);
    let available = join_and(&keys, "nothing");
    let message = format!(
        "no record has the field `{field}`; that of {} has {available}. If the field has another name, set `{setting}`",
        first.node
    );
    Err(MalformedEvidence::at(first.location, message))
}

fn keys(record: &Record) -> Vec<&str> {
    match &record.value {
        Value::Map(pairs) => pairs.iter().map(|(key, _)| key.as_str()).take(KEYS_MAX).collect(),
        _ => Vec::new(),
    }
}

/// Returns `None` if the field is missing or null.
pub(super) fn field<'a>(record: &'a Record, name: &str) -> Option<&'a Value> {
    record.get(name).filter(|value| **value != Value::Null)
}

/// Returns a map key for the lock, slot or transaction that the optional field `name` identifies.
pub(super) fn instance_key(record: &Record, name: &str) -> String {
    field(record, name).unwrap_or(&MISSING).to_json()
}

/// Returns a text such as ` "x"` to append to a noun, or "" if the field is missing.
pub(super) fn name_suffix(record: &Record, name: &str) -> String {
    field(record, name).map_or_else(String::new, |key| format!(" {key}"))
}

pub(super) fn read_int(record: &Record, name: &str) -> Result<Option<i64>, MalformedEvidence> {
    read_field(record, name, "a whole number", Value::as_int)
}

pub(super) fn read_list<'a>(
    record: &'a Record,
    name: &str,
) -> Result<Option<&'a [Value]>, MalformedEvidence> {
    let as_list = |value: &'a Value| match value {
        Value::List(items) => Some(items.as_slice()),
        _ => None,
    };
    read_field(record, name, "a list", as_list)
}

/// Parses an optional field. `expected` describes the valid values for the error message.
pub(super) fn read_field<'a, T>(
    record: &'a Record,
    name: &str,
    expected: &str,
    parse: impl Fn(&'a Value) -> Option<T>,
) -> Result<Option<T>, MalformedEvidence> {
    let Some(value) = field(record, name) else { return Ok(None) };
    parse(value).map(Some).ok_or_else(|| type_error(record, name, expected))
}

pub(super) fn type_error(record: &Record, name: &str, expected: &str) -> MalformedEvidence {
    let found = record.get(name).unwrap_or(&MISSING);
    MalformedEvidence::at(
        record.location,
        format!("`{name}` of {} must be {expected}, not {found}", record.node),
    )
}

/// Reports that a field is missing although another field requires it.
pub(super) fn missing_field(record: &Record, name: &str, context: &str) -> MalformedEvidence {
    let message = format!("{} {context}, but its record has no `{name}`: {}", record.node, record.value);
    MalformedEvidence::at(record.location, message)
}

/// Reads a field that must be one of two keywords.
pub(super) fn read_choice<'a>(
    record: &'a Record,
    name: &str,
    true_word: &str,
    false_word: &str,
) -> Result<Option<bool>, MalformedEvidence> {
    let parse = |value: &'a Value| match unquoted(value) {
        word if word == true_word => Some(true),
        word if word == false_word => Some(false),
        _ => None,
    };
    read_field(record, name, &format!("\"{true_word}\" or \"{false_word}\""), parse)
}

/// Counts the crashes of each node.
#[derive(Default)]
pub(super) struct Incarnations<'a>(BTreeMap<&'a str, u32>);

impl<'a> Incarnations<'a> {
    /// Returns the incarnation that a record belongs to. Call it once for each record, in order.
    pub(super) fn update(&mut self, record: &'a Record) -> u32 {
        let incarnation = self.0.entry(record.node.as_str()).or_default();
        *incarnation += u32::from(record.value == Value::Null);
        *incarnation
    }
}

/// Returns the locations sorted and without duplicates.
pub(super) fn locations<'a>(records: impl IntoIterator<Item = &'a Record>) -> Vec<Location> {
    let mut locations: Vec<Location> = records.into_iter().map(|record| record.location).collect();
    locations.sort_unstable();
    locations.dedup();
    locations
}

/// Names the node of `second` in a sentence that has already named the node of `first`.
pub(super) fn describe_second_node<'a>(first: &Record, second: &'a Record) -> &'a str {
    if first.node == second.node { "the same node" } else { &second.node }
}
