//! Measures the share of keys that move to another owner when nodes join or leave.

use super::measure::{AT_LEAST, AT_MOST, Measurement, Ratio};
use crate::check::{Check, EvidenceKind};
use crate::evidence::{Evidence, Record};
use crate::intern::Interner;
use crate::values::{int_value, unquoted};
use crate::verdict::{Finding, MalformedEvidence};
use settings::{Setting, SettingType, Settings, word};
use std::collections::BTreeMap;
use trace::{Value, pluralize};

pub const MOVEMENT: Check = Check {
    name: "movement",
    needs: EvidenceKind::Records,
    settings: &[
        AT_MOST,
        AT_LEAST,
        word("who", "owners", "The name under which the records of the owners are kept."),
        word(
            "field",
            "",
            "The record field that holds the map from key to owner. Without it, the whole record is the map.",
        ),
        Setting {
            name: "of",
            value_type: SettingType::Choice { default: "keys", choices: &["keys", "excess"] },
            description: "What to measure: \"keys\" for the share of keys that moved, or \"excess\" for the share that moved without need.",
        },
    ],
    description: "The share of keys that moved to another owner between the first record and the last, from 0 to 1. Only keys in both \
           records count. With consistent hashing, adding the nth node should move 1/n of the keys.\n\n\
           With of_=\"excess\", the keys that had to move are subtracted. That is the smallest number of moves after which \
           every owner of the last record has an equal part of the keys, give or take one key.\n\n\
           The verdict is unknown if there are fewer than two records, or if they have no key in common.\n\n\
           Results: `value` is the share, `keys` the number of compared keys, `moved` the number that moved, and `least` the \
           number that had to move.\n\n\
           Source: Karger and others, Consistent hashing and random trees, STOC 1997.",
    is_measurement: true,
    run,
};

fn run(evidence: &Evidence, settings: &Settings) -> Result<Finding, MalformedEvidence> {
    let source = settings.word("who");
    let field = settings.word("field");
    let mut records = evidence.records.iter().filter(|record| record.node == source);
    let first = records.next();
    let last = records.next_back();
    let (Some(first), Some(last)) = (first, last) else {
        return Ok(Finding::unknown(format!(
            "there are fewer than two records of `{source}`, so there is nothing to compare"
        )));
    };
    let rebalancing = Rebalancing::between(owners(first, field)?, owners(last, field)?);
    let keys = rebalancing.keys;
    let moved = rebalancing.moved.len();
    let min_moves = rebalancing.min_moves;
    let is_excess = settings.choice("of") == "excess";
    let Some(ratio) = Ratio::new(if is_excess { moved.saturating_sub(min_moves) } else { moved }, keys)
    else {
        return Ok(Finding::unknown("the first and the last record have no key in common"));
    };
    let example = rebalancing.moved.first().map_or_else(String::new, |KeyOwners { key, from, to }| {
        format!(" For example, key {key} moved from {} to {}.", unquoted(from), unquoted(to))
    });
    let minimum_note = if is_excess { format!(", but only {min_moves} had to") } else { String::new() };
    let subject =
        if is_excess { "The share of keys that moved without need" } else { "The share of keys that moved" };
    let measurement = Measurement {
        subject: subject.to_owned(),
        value: ratio.value(),
        unit: "",
        detail: format!(
            "Between {} and {}, {moved} of {} changed their owner{minimum_note}.{example}",
            first.at,
            last.at,
            pluralize(keys, "key")
        ),
        witness: vec![first.location, last.location],
    };
    let finding = measurement.judge(settings).with("keys", int_value(keys));
    Ok(finding.with("moved", int_value(moved)).with("least", int_value(min_moves)))
}

fn owners<'a>(record: &'a Record, field: &str) -> Result<&'a [(String, Value)], MalformedEvidence> {
    let map = if field.is_empty() { Some(&record.value) } else { record.get(field) };
    match map {
        Some(Value::Map(pairs)) => Ok(pairs),
        Some(other) => {
            let message = format!("the owners must be a map from key to owner, not {other}");
            Err(MalformedEvidence::at(record.location, message))
        }
        None => {
            let message = format!("the record of `{}` has no field `{field}`: {}", record.node, record.value);
            Err(MalformedEvidence::at(record.location, message))
        }
    }
}

struct KeyOwners<'a> {
    key: &'a str,
    from: &'a Value,
    to: &'a Value,
}

/// The difference between two maps from key to owner.
struct Rebalancing<'a> {
    /// The number of keys that are in both maps.
    keys: usize,
    /// The keys that moved, sorted, each with its old and its new owner.
    moved: Vec<KeyOwners<'a>>,
    min_moves: usize,
}

impl<'a> Rebalancing<'a> {
    fn between(first: &'a [(String, Value)], last: &'a [(String, Value)]) -> Self {
        let before: BTreeMap<&str, &Value> = first.iter().map(|(key, owner)| (key.as_str(), owner)).collect();
        let after: BTreeMap<&str, &Value> = last.iter().map(|(key, owner)| (key.as_str(), owner)).collect();
        let common: Vec<_> = before
            .iter()
            .filter_map(|(key, from)| Some(KeyOwners { key, from, to: after.get(key)? }))
            .collect();
        let min_moves = min_moves(&common, &after);
        let keys = common.len();
        Self {
            keys,
            moved: common.into_iter().filter(|owners| owners.from != owners.to).collect(),
            min_moves,
        }
    }
}

/// Returns the fewest moves that give every owner in `after` an equal share. Each owner keeps up to one share
/// of its keys. The shares with one extra key go to the owners with the most keys.
fn min_moves(common: &[KeyOwners<'_>], after: &BTreeMap<&str, &Value>) -> usize {
    let mut owners = Interner::default();
    for owner in after.values() {
        owners.intern(owner);
    }
    let mut owned = vec![0_usize; owners.len()];
    for owner in common.iter().filter_map(|key| owners.find(key.from)) {
        owned[owner as usize] += 1;
    }
    if owned.is_empty() {
        return 0;
    }
    let share = common.len() / owned.len();
    let remainder = common.len() % owned.len();
    let staying: usize = owned.iter().map(|keys| (*keys).min(share)).sum();
    let staying_extra = owned.iter().filter(|keys| **keys > share).count().min(remainder);
    common.len() - staying - staying_extra
}
