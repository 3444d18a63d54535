//! Consensus as such: agreement, validity, integrity.

use super::fields::{about, field, living, locations, named, number, other, word};
use crate::check::{Check, Needs};
use crate::evidence::{Evidence, Record};
use crate::intern::Interner;
use crate::verdict::{Finding, Malformed};
use std::collections::{BTreeMap, BTreeSet};
use trace::{Settings, Value};

pub(super) const CHECK: Check = Check {
    name: "agreement",
    needs: Needs::Records,
    settings: &[
        word("decided", "decided", "The field with the value that a node has decided, or null before that."),
        word("proposed", "proposed", "The field with a value that a node proposes."),
        word("instance", "instance", "The field that names the instance of consensus, if there are several."),
    ],
    description: "The nodes reach **consensus**:\n\n\
           - *Agreement*: no two nodes decide different values in the same instance.\n\
           - *Integrity*: a node never changes its decision, not even after a restart.\n\
           - *Validity*: a node proposed the decided value before, or in the same record. The check judges this only in \
           instances with a proposal.\n\n\
           Nodes may stay undecided.\n\n\
           The verdict is unknown if no node decided.\n\n\
           Results: `instances` is the number of instances with a decision.\n\n\
           Source: Cachin, Guerraoui and Rodrigues, \"Introduction to Reliable and Secure Distributed Programming\", 2011, \
           section 5.1 (uniform consensus).",
    is_number: false,
    run,
};

fn run(evidence: &Evidence, settings: &Settings) -> Result<Finding, Malformed> {
    let (decided, proposed) = (settings.word("decided"), settings.word("proposed"));
    let instance = settings.word("instance");
    let living = living(evidence)?;
    let proposes = |record: &&Record| field(record, proposed).map(|_| about(record, instance));
    let instances_with_proposals: BTreeSet<String> = living.iter().filter_map(proposes).collect();
    let mut values = Interner::default();
    let mut proposals = BTreeSet::new();
    let mut first: BTreeMap<String, &Record> = BTreeMap::new();
    let mut own: BTreeMap<(String, &str), &Record> = BTreeMap::new();
    for record in living {
        let about = about(record, instance);
        if let Some(value) = field(record, proposed) {
            proposals.insert((about.clone(), values.number(value)));
        }
        let Some(value) = field(record, decided) else { continue };
        let differs = |earlier: &Record| field(earlier, decided) != Some(value);
        let before = *own.entry((about.clone(), &record.who)).or_insert(record);
        if differs(before) {
            return Ok(two(before, record, (decided, instance)));
        }
        let earliest = *first.entry(about.clone()).or_insert(record);
        if differs(earliest) {
            return Ok(two(earliest, record, (decided, instance)));
        }
        if instances_with_proposals.contains(&about) && !proposals.contains(&(about, values.number(value))) {
            return Ok(from_nowhere(record, value, instance));
        }
    }
    if first.is_empty() {
        return Ok(Finding::unknown("no node ever decided, so there is nothing to judge"));
    }
    Ok(Finding::pass().with("instances", number(first.len())))
}

fn in_instance(record: &Record, instance: &str) -> String {
    match named(record, instance) {
        none if none.is_empty() => none,
        name => format!(" in instance{name}"),
    }
}

fn two(first: &Record, second: &Record, (decided, instance): (&str, &str)) -> Finding {
    let value = |record: &Record| field(record, decided).unwrap_or(&Value::Null).to_string();
    let why = if first.who == second.who {
        "A decision must never change, not even after a restart."
    } else {
        "All nodes must decide the same value."
    };
    let reason = format!(
        "{} decided {} at {}, but {} decided {} at {}{}. {why}",
        first.who,
        value(first),
        first.at,
        other(first, second),
        value(second),
        second.at,
        in_instance(second, instance)
    );
    Finding::fail(reason, locations([first, second]))
}

fn from_nowhere(record: &Record, value: &Value, instance: &str) -> Finding {
    let reason = format!(
        "At {}, {} decided {value}{}, but no node had proposed {value}. A decision must be one of the proposed values.",
        record.at,
        record.who,
        in_instance(record, instance)
    );
    Finding::fail(reason, locations([record]))
}
