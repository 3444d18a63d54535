//! Reading what is recorded of a node: fields by names that a setting may change. A field that is `null` is as one
//! that is not there; a dead node says nothing; a field of the wrong shape is no evidence.

use crate::evidence::{Evidence, Record};
use crate::phrases::join_and;
use crate::verdict::{Location, MalformedEvidence};
use std::collections::BTreeMap;
use trace::{Setting, SettingType, Settings, Value};

/// Fields of a record that a sentence names.
const KEYS_MAX: usize = 12;

/// What is asked of a key that is not there: facts about one lock or one slot need not name it.
const MISSING: Value = Value::Null;

/// The setting for the name of a field, or for a word in it.
pub(super) const fn word_setting(
    name: &'static str,
    default: &'static str,
    description: &'static str,
) -> Setting {
    Setting { name, value_type: SettingType::Word { default }, description }
}

/// The records of nodes that live; a dead node's memory is `null`.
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

/// Whether a setting's field is in any record.
pub(super) fn has_field(records: &[&Record], settings: &Settings, setting: &str) -> bool {
    let field = settings.word(setting);
    records.iter().any(|record| record.get(field).is_some())
}

/// Refuses records of which none has a setting's field: it is called something else.
pub(super) fn require_field(
    records: &[&Record],
    settings: &Settings,
    setting: &str,
) -> Result<(), MalformedEvidence> {
    let (Some(first), false) = (records.first(), has_field(records, settings, setting)) else {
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

/// The fields of a record.
fn keys(record: &Record) -> Vec<&str> {
    match &record.value {
        Value::Map(pairs) => pairs.iter().map(|(key, _)| key.as_str()).take(KEYS_MAX).collect(),
        _ => Vec::new(),
    }
}

/// A field, unless it is `null`.
pub(super) fn field<'a>(record: &'a Record, name: &str) -> Option<&'a Value> {
    record.get(name).filter(|value| **value != Value::Null)
}

/// What a fact is about (a lock, a slot, a transaction), as something to sort by, where the field is optional.
pub(super) fn instance_key(record: &Record, name: &str) -> String {
    field(record, name).unwrap_or(&MISSING).to_json()
}

/// What a fact is about, in the words that follow a noun: ` "x"`, or nothing where nothing is named.
pub(super) fn name_suffix(record: &Record, name: &str) -> String {
    field(record, name).map_or_else(String::new, |key| format!(" {key}"))
}

/// A whole number.
pub(super) fn read_int(record: &Record, name: &str) -> Result<Option<i64>, MalformedEvidence> {
    read_field(record, name, "a whole number", Value::as_int)
}

/// A list.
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

/// A field of a certain shape.
pub(super) fn read_field<'a, T>(
    record: &'a Record,
    name: &str,
    expected: &str,
    parse: impl Fn(&'a Value) -> Option<T>,
) -> Result<Option<T>, MalformedEvidence> {
    let Some(value) = field(record, name) else { return Ok(None) };
    parse(value).map(Some).ok_or_else(|| type_error(record, name, expected))
}

/// A field has the wrong shape.
pub(super) fn type_error(record: &Record, name: &str, expected: &str) -> MalformedEvidence {
    let found = record.get(name).unwrap_or(&MISSING);
    MalformedEvidence::at(
        record.location,
        format!("`{name}` of {} must be {expected}, not {found}", record.node),
    )
}

/// A field that must be there together with another.
pub(super) fn missing_field(record: &Record, name: &str, context: &str) -> MalformedEvidence {
    let message = format!("{} {context}, but its record has no `{name}`: {}", record.node, record.value);
    MalformedEvidence::at(record.location, message)
}

/// One of two words.
pub(super) fn read_choice<'a>(
    record: &'a Record,
    name: &str,
    (true_word, false_word): (&str, &str),
) -> Result<Option<bool>, MalformedEvidence> {
    let parse = |value: &'a Value| match unquoted(value) {
        word if word == true_word => Some(true),
        word if word == false_word => Some(false),
        _ => None,
    };
    read_field(record, name, &format!("\"{true_word}\" or \"{false_word}\""), parse)
}

/// Text without its quotes, anything else as JSON: `true` is a word as well.
pub(super) fn unquoted(value: &Value) -> String {
    value.as_text().map_or_else(|| value.to_json(), str::to_owned)
}

/// How often each node had died before each of its records.
#[derive(Default)]
pub(super) struct Incarnations<'a>(BTreeMap<&'a str, u32>);

impl<'a> Incarnations<'a> {
    /// The life that a record belongs to.
    pub(super) fn update(&mut self, record: &'a Record) -> u32 {
        let incarnation = self.0.entry(record.node.as_str()).or_default();
        *incarnation += u32::from(record.value == Value::Null);
        *incarnation
    }
}

/// The places of a few records, in order.
pub(super) fn locations<'a>(records: impl IntoIterator<Item = &'a Record>) -> Vec<Location> {
    let mut locations: Vec<Location> = records.into_iter().map(|record| record.location).collect();
    locations.sort_unstable();
    locations.dedup();
    locations
}

/// A number of things, for a result.
pub(super) fn count_value(count: usize) -> Value {
    Value::Int(i64::try_from(count).unwrap_or(i64::MAX))
}

/// Who did the second thing, after who did the first was named.
pub(super) fn describe_second_node<'a>(first: &Record, second: &'a Record) -> &'a str {
    if first.node == second.node { "the same node" } else { &second.node }
}
