//! What holds in every view that was recorded, and what holds in at least one.

use super::condition::{AT_LEAST, AT_MOST, Claim, Condition, GROWS, IS, ONE_OF, SAME, no_number, order};
use super::timeline::{ClusterPredicate, evaluate_timeline};
use super::views::{FIELD, Live, NODES, Sameness, Sight, UNORDERED, called, sights, whose};
use crate::check::{Check, Needs};
use crate::evidence::{Evidence, Record};
use crate::verdict::{Finding, Malformed};
use crate::words::counted;
use std::collections::BTreeMap;
use trace::{Setting, SettingType, Settings, Value};

/// Whether a death may set a number back.
const FORGETS: Setting = Setting {
    name: "forgets",
    value_type: SettingType::Flag { default: false },
    description: "With `grows`: whether the value may decrease when a node restarts, because the node lost its memory.",
};

pub(super) const ALWAYS: Check = Check {
    name: "always",
    needs: Needs::Records,
    settings: &[FIELD, NODES, IS, ONE_OF, AT_LEAST, AT_MOST, GROWS, SAME, FORGETS, UNORDERED],
    description: "A condition holds in every record of every node: an **invariant**. With `grows`, a node's value never decreases. \
           With `same`, all live nodes that have the field have the same value at every moment. Records without the field \
           are ignored.\n\n\
           The verdict is unknown if no live node has the field, or, with `same`, if no two live nodes have it at the same time.\n\n\
           Results: `records` is the number of records that were judged.\n\n\
           Source: Lamport, Proving the Correctness of Multiprocess Programs, 1977; Pnueli, The Temporal Logic of Programs, \
           1977, section 3.",
    is_number: false,
    run: always,
};

pub(super) const SOMETIMES: Check = Check {
    name: "sometimes",
    needs: Needs::Records,
    settings: &[FIELD, NODES, IS, ONE_OF, AT_LEAST, AT_MOST, SAME, UNORDERED],
    description: "A condition holds in at least one record. Use it to make sure that the interesting case happened (a leader was \
           elected, a cache was full), so that the other checks could judge it. With `same`, all live nodes that have the \
           field have the same value at one moment at least. There must be two or more of them. Records without the field are \
           ignored.\n\n\
           The verdict is unknown if no live node has the field.\n\n\
           Results: `records` is the number of records that were judged, `at_ms` the time at which the condition first held.",
    is_number: false,
    run: sometimes,
};

fn always(evidence: &Evidence, settings: &Settings) -> Result<Finding, Malformed> {
    let claim = Claim::read(settings, &[GROWS, SAME])?;
    let field = settings.word(FIELD.name);
    let sights = sights(&evidence.records, field, &settings.words(NODES.name))?;
    let count = sights.iter().filter(|sight| sight.value.is_some()).count();
    let broken = match &claim {
        _ if count == 0 => return Ok(nothing()),
        Claim::Each(condition) => each(&sights, condition, field)?,
        Claim::Grows => shrunk(&sights, field, settings.flag(FORGETS.name))?,
        Claim::Same => match differed(&sights, field, settings) {
            Compared::Never => return Ok(never_two()),
            Compared::Alike => None,
            Compared::Differing(finding) => Some(finding),
        },
    };
    Ok(broken.unwrap_or_else(Finding::pass).with("records", count_value(count)))
}

fn nothing() -> Finding {
    Finding::unknown("there is no record of a live node, so there is nothing to judge")
}

fn never_two() -> Finding {
    Finding::unknown("no two nodes were alive at the same time, so there is nothing to compare")
}

fn count_value(count: usize) -> Value {
    Value::Int(i64::try_from(count).unwrap_or(i64::MAX))
}

fn each(sights: &[Sight], condition: &Condition, field: &str) -> Result<Option<Finding>, Malformed> {
    for sight in sights {
        let Some(value) = sight.value else { continue };
        if !condition.holds(value, (sight.record, field))? {
            let (record, wanted) = (sight.record, condition.words());
            let whose = whose(&record.who, field);
            let reason = format!("At {}, {whose} was {value} (expected {wanted}).", record.at);
            return Ok(Some(Finding::fail(reason, vec![record.location])));
        }
    }
    Ok(None)
}

fn shrunk(sights: &[Sight], field: &str, forgets: bool) -> Result<Option<Finding>, Malformed> {
    let mut last: BTreeMap<&str, (&Value, &Record)> = BTreeMap::new();
    for sight in sights {
        let who = sight.record.who.as_str();
        let Some(value) = sight.value else {
            if forgets {
                last.remove(who);
            }
            continue;
        };
        let (old, before) = last.insert(who, (value, sight.record)).unwrap_or((value, sight.record));
        if order(value, old).ok_or_else(|| no_number(value, (sight.record, field)))?.is_lt() {
            return Ok(Some(fell((old, before), (value, sight.record), field)));
        }
    }
    Ok(None)
}

fn fell((old, before): (&Value, &Record), (new, now): (&Value, &Record), field: &str) -> Finding {
    let whose = whose(&now.who, field);
    let reason = format!("At {}, {whose} went back from {old} to {new}. It must never decrease.", now.at);
    Finding::fail(reason, vec![before.location, now.location])
}

/// What comes of comparing all live nodes at all moments.
enum Compared {
    Never,
    Alike,
    Differing(Finding),
}

fn differed(sights: &[Sight], field: &str, settings: &Settings) -> Compared {
    let sameness = Sameness::of(settings);
    let (mut live, mut ever) = (Live::default(), false);
    for group in sights.chunk_by(|a, b| a.record.at == b.record.at) {
        group.iter().for_each(|sight| live.take(sight));
        ever |= live.len() > 1;
        let Some([(value, record), (other, its)]) = sameness.odd_pair(&live) else { continue };
        let (one, two) = (whose(&record.who, field), whose(&its.who, field));
        let at = record.at.max(its.at);
        let reason = format!(
            "At {at}, {one} was {value}, but {two} was {other}. All live nodes must have the same value."
        );
        let mut locations = vec![record.location, its.location];
        locations.sort_unstable();
        return Compared::Differing(Finding::fail(reason, locations));
    }
    if ever { Compared::Alike } else { Compared::Never }
}

fn sometimes(evidence: &Evidence, settings: &Settings) -> Result<Finding, Malformed> {
    let claim = Claim::read(settings, &[SAME])?;
    let field = settings.word(FIELD.name);
    let sights = sights(&evidence.records, field, &settings.words(NODES.name))?;
    let live: Vec<&Sight> = sights.iter().filter(|sight| sight.value.is_some()).collect();
    if live.is_empty() {
        return Ok(nothing());
    }
    let first = match &claim {
        Claim::Each(condition) => {
            let mut held = None;
            for sight in &sights {
                let Some(value) = sight.value else { continue };
                let holds = condition.holds(value, (sight.record, field))?;
                held = held.or(holds.then_some(sight.record.at));
            }
            held
        }
        _ => {
            let predicate = ClusterPredicate { field, claim: Claim::Same, is_one_enough: false };
            let timeline = evaluate_timeline(&sights, &predicate, settings)?;
            timeline.iter().find(|evaluation| evaluation.holds).map(|evaluation| evaluation.at)
        }
    };
    let finding = match first {
        Some(at) => Finding::pass().with("at_ms", Value::Int(i64::try_from(at.as_ms()).unwrap_or(i64::MAX))),
        None => never(&live, &claim, field),
    };
    Ok(finding.with("records", count_value(live.len())))
}

fn never(live: &[&Sight], claim: &Claim, field: &str) -> Finding {
    let Some(last) = live.last() else { return nothing() };
    let records = counted(live.len(), "record");
    let reason = match claim {
        Claim::Each(condition) => {
            let value = last.value.map(Value::to_string).unwrap_or_default();
            format!(
                "No node's {} was ever {} (expected at least once). In the last of {records}, at {}, {} was {value}.",
                called(field),
                condition.words(),
                last.record.at,
                whose(&last.record.who, field)
            )
        }
        _ => format!(
            "The live nodes never had the same {} (expected at least once). There are {records}, the last one from {}.",
            called(field),
            last.record.at
        ),
    };
    Finding::fail(reason, vec![last.record.location])
}
