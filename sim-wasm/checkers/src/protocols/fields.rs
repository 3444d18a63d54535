//! Reading what is recorded of a node: fields by names that a setting may change. A field that is `null` is as one
//! that is not there; a dead node says nothing; a field of the wrong shape is no evidence.

use crate::evidence::{Evidence, Record};
use crate::verdict::{Location, Malformed};
use crate::words::listed;
use std::collections::BTreeMap;
use trace::{Setting, SettingType, Settings, Value};

/// Fields of a record that a sentence names.
const KEYS_MAX: usize = 12;

/// What is asked of a key that is not there: facts about one lock or one slot need not name it.
const ALONE: Value = Value::Null;

/// The setting for the name of a field, or for a word in it.
pub(super) const fn word(name: &'static str, default: &'static str, description: &'static str) -> Setting {
    Setting { name, value_type: SettingType::Word { default }, description }
}

/// The records of nodes that live; a dead node's memory is `null`.
pub(super) fn living(evidence: &Evidence) -> Result<Vec<&Record>, Malformed> {
    let mut living = Vec::new();
    for record in &evidence.records {
        match &record.what {
            Value::Map(_) => living.push(record),
            Value::Null => {}
            other => {
                let message =
                    format!("the record of {} must be a map, or null after a crash, not {other}", record.who);
                return Err(Malformed::at(record.location, message));
            }
        }
    }
    Ok(living)
}

/// Whether a setting's field is in any record.
pub(super) fn is_shown(living: &[&Record], settings: &Settings, setting: &str) -> bool {
    let field = settings.word(setting);
    living.iter().any(|record| record.get(field).is_some())
}

/// Refuses records of which none has a setting's field: it is called something else.
pub(super) fn must_be_shown(living: &[&Record], settings: &Settings, setting: &str) -> Result<(), Malformed> {
    let (Some(first), false) = (living.first(), is_shown(living, settings, setting)) else { return Ok(()) };
    let field = settings.word(setting);
    let keys = keys(first);
    let shown = listed(&keys, "nothing");
    let message = format!(
        "no record has the field `{field}`; that of {} has {shown}. If the field has another name, set `{setting}`",
        first.who
    );
    Err(Malformed::at(first.location, message))
}

/// The fields of a record.
fn keys(record: &Record) -> Vec<&str> {
    match &record.what {
        Value::Map(pairs) => pairs.iter().map(|(key, _)| key.as_str()).take(KEYS_MAX).collect(),
        _ => Vec::new(),
    }
}

/// A field, unless it is `null`.
pub(super) fn field<'a>(record: &'a Record, name: &str) -> Option<&'a Value> {
    record.get(name).filter(|value| **value != Value::Null)
}

/// What a fact is about (a lock, a slot, a transaction), as something to sort by, where the field is optional.
pub(super) fn about(record: &Record, name: &str) -> String {
    field(record, name).unwrap_or(&ALONE).to_json()
}

/// What a fact is about, in the words that follow a noun: ` "x"`, or nothing where nothing is named.
pub(super) fn named(record: &Record, name: &str) -> String {
    field(record, name).map_or_else(String::new, |key| format!(" {key}"))
}

/// A whole number.
pub(super) fn int(record: &Record, name: &str) -> Result<Option<i64>, Malformed> {
    read(record, name, "a whole number", Value::as_int)
}

/// A list.
pub(super) fn list<'a>(record: &'a Record, name: &str) -> Result<Option<&'a [Value]>, Malformed> {
    let as_list = |value: &'a Value| match value {
        Value::List(items) => Some(items.as_slice()),
        _ => None,
    };
    read(record, name, "a list", as_list)
}

/// A field of a certain shape.
pub(super) fn read<'a, T>(
    record: &'a Record,
    name: &str,
    shape: &str,
    of: impl Fn(&'a Value) -> Option<T>,
) -> Result<Option<T>, Malformed> {
    let Some(value) = field(record, name) else { return Ok(None) };
    of(value).map(Some).ok_or_else(|| type_error(record, name, shape))
}

/// A field has the wrong shape.
pub(super) fn type_error(record: &Record, name: &str, shape: &str) -> Malformed {
    let found = record.get(name).unwrap_or(&ALONE);
    Malformed::at(record.location, format!("`{name}` of {} must be {shape}, not {found}", record.who))
}

/// A field that must be there together with another.
pub(super) fn missing(record: &Record, name: &str, because: &str) -> Malformed {
    let message = format!("{} {because}, but its record has no `{name}`: {}", record.who, record.what);
    Malformed::at(record.location, message)
}

/// One of two words.
pub(super) fn choice<'a>(
    record: &'a Record,
    name: &str,
    (one, other): (&str, &str),
) -> Result<Option<bool>, Malformed> {
    let is_one = |value: &'a Value| match plain(value) {
        word if word == one => Some(true),
        word if word == other => Some(false),
        _ => None,
    };
    read(record, name, &format!("\"{one}\" or \"{other}\""), is_one)
}

/// Text without its quotes, anything else as JSON: `true` is a word as well.
pub(super) fn plain(value: &Value) -> String {
    value.as_text().map_or_else(|| value.to_json(), str::to_owned)
}

/// How often each node had died before each of its records.
#[derive(Default)]
pub(super) struct Incarnations<'a>(BTreeMap<&'a str, u32>);

impl<'a> Incarnations<'a> {
    /// The life that a record belongs to.
    pub(super) fn of(&mut self, record: &'a Record) -> u32 {
        let incarnation = self.0.entry(record.who.as_str()).or_default();
        *incarnation += u32::from(record.what == Value::Null);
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
pub(super) fn number(count: usize) -> Value {
    Value::Int(i64::try_from(count).unwrap_or(i64::MAX))
}

/// Who did the second thing, after who did the first was named.
pub(super) fn other<'a>(first: &Record, second: &'a Record) -> &'a str {
    if first.who == second.who { "the same node" } else { &second.who }
}
