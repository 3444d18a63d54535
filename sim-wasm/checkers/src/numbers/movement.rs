//! How much changed hands when nodes came or went.

use super::calls::count;
use super::measure::{AT_LEAST, AT_MOST, Measured, Ratio, plain};
use crate::check::{Check, Needs};
use crate::evidence::{Evidence, Record};
use crate::intern::Interner;
use crate::verdict::{Finding, Malformed};
use crate::words::counted;
use std::collections::BTreeMap;
use trace::{Setting, SettingType, Settings, Value};

pub const MOVEMENT: Check = Check {
    name: "movement",
    needs: Needs::Records,
    settings: &[
        AT_MOST,
        AT_LEAST,
        Setting {
            name: "who",
            value_type: SettingType::Word { default: "owners" },
            description: "The name under which the records of the owners are kept.",
        },
        Setting {
            name: "field",
            value_type: SettingType::Word { default: "" },
            description: "The record field that holds the map from key to owner. Without it, the whole record is the map.",
        },
        Setting {
            name: "of",
            value_type: SettingType::Choice { default: "keys", choices: &["keys", "excess"] },
            description: "What to measure: \"keys\" for the share of keys that moved, or \"excess\" for the share that moved without need.",
        },
    ],
    description: "The share of keys that moved to another owner between the first record and the last, from 0 to 1. Only keys in both \
           records count. With consistent hashing, adding the nth node should move 1/n of the keys.\n\n\
           With of=\"excess\", the keys that had to move are subtracted. That is the smallest number of moves after which \
           every owner of the last record has an equal part of the keys, give or take one key.\n\n\
           The verdict is unknown if there are fewer than two records, or if they have no key in common.\n\n\
           Results: `value` is the share, `keys` the number of compared keys, `moved` the number that moved, and `least` the \
           number that had to move.\n\n\
           Source: Karger and others, Consistent hashing and random trees, STOC 1997.",
    is_number: true,
    run,
};

fn run(evidence: &Evidence, settings: &Settings) -> Result<Finding, Malformed> {
    let (who, field) = (settings.word("who"), settings.word("field"));
    let mut records = evidence.records.iter().filter(|record| record.who == who);
    let (Some(first), Some(last)) = (records.next(), records.next_back()) else {
        return Ok(Finding::unknown(format!(
            "there are fewer than two records of `{who}`, so there is nothing to compare"
        )));
    };
    let change = Change::of(owners(first, field)?, owners(last, field)?);
    let (keys, moved, least) = (change.keys, change.moved.len(), change.least);
    let is_excess = settings.choice("of") == "excess";
    let Some(ratio) = Ratio::of(if is_excess { moved.saturating_sub(least) } else { moved }, keys) else {
        return Ok(Finding::unknown("the first and the last record have no key in common"));
    };
    let example = change.moved.first().map_or_else(String::new, |(key, from, to)| {
        format!(" For example, key {key} moved from {} to {}.", plain(from), plain(to))
    });
    let had_to = if is_excess { format!(", but only {least} had to") } else { String::new() };
    let subject =
        if is_excess { "The share of keys that moved without need" } else { "The share of keys that moved" };
    let measured = Measured {
        subject: subject.to_owned(),
        value: ratio.value(),
        unit: "",
        detail: format!(
            "Between {} and {}, {moved} of {} changed their owner{had_to}.{example}",
            first.at,
            last.at,
            counted(keys, "key")
        ),
        witness: vec![first.location, last.location],
    };
    let finding = measured.judged(settings).with("keys", count(keys));
    Ok(finding.with("moved", count(moved)).with("least", count(least)))
}

fn owners<'a>(record: &'a Record, field: &str) -> Result<&'a [(String, Value)], Malformed> {
    let map = if field.is_empty() { Some(&record.what) } else { record.get(field) };
    match map {
        Some(Value::Map(pairs)) => Ok(pairs),
        Some(other) => {
            let message = format!("the owners must be a map from key to owner, not {other}");
            Err(Malformed::at(record.location, message))
        }
        None => {
            let message = format!("the record of `{}` has no field `{field}`: {}", record.who, record.what);
            Err(Malformed::at(record.location, message))
        }
    }
}

/// What changed between two maps from key to owner.
struct Change<'a> {
    /// How many keys both have.
    keys: usize,
    /// Of these, those that moved: key, old owner, new owner, in order of keys.
    moved: Vec<(&'a str, &'a Value, &'a Value)>,
    /// The fewest that had to.
    least: usize,
}

impl<'a> Change<'a> {
    fn of(first: &'a [(String, Value)], last: &'a [(String, Value)]) -> Self {
        let before: BTreeMap<&str, &Value> = first.iter().map(|(key, owner)| (key.as_str(), owner)).collect();
        let after: BTreeMap<&str, &Value> = last.iter().map(|(key, owner)| (key.as_str(), owner)).collect();
        let both: Vec<_> =
            before.iter().filter_map(|(key, from)| Some((*key, *from, *after.get(key)?))).collect();
        let least = least(&both, &after);
        let keys = both.len();
        Self { keys, moved: both.into_iter().filter(|(_, from, to)| from != to).collect(), least }
    }
}

/// The fewest of these keys that must move for each owner of the last record to have an even part: all others stay,
/// and of each owner's keys as many stay as its part has; the parts that are one larger go to those who have most.
fn least(both: &[(&str, &Value, &Value)], after: &BTreeMap<&str, &Value>) -> usize {
    let mut owners = Interner::default();
    for owner in after.values() {
        owners.number(owner);
    }
    let mut owned = vec![0_usize; owners.len()];
    for owner in both.iter().filter_map(|(_, from, _)| owners.find(from)) {
        owned[owner as usize] += 1;
    }
    if owned.is_empty() {
        return 0;
    }
    let (share, larger) = (both.len() / owned.len(), both.len() % owned.len());
    let stay: usize = owned.iter().map(|keys| (*keys).min(share)).sum();
    let one_more = owned.iter().filter(|keys| **keys > share).count().min(larger);
    both.len() - stay - one_more
}
