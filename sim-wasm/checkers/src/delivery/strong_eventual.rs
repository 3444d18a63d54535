//! That what a node shows depends only on what it has applied, not on the order.

use crate::check::{Check, Needs};
use crate::evidence::{Evidence, Record};
use crate::intern::Interner;
use crate::progress::views::{NODES, Sameness, UNORDERED, find, sights, whose};
use crate::verdict::{Finding, Malformed};
use std::collections::BTreeMap;
use trace::{Setting, SettingType, Settings, Value};

const APPLIED: Setting = Setting {
    name: "applied",
    value_type: SettingType::Word { default: "applied" },
    description: "The field of a view that lists the updates that the node has applied. Order and duplicates don't matter.",
};
const STATE: Setting = Setting {
    name: "state",
    value_type: SettingType::Word { default: "state" },
    description: "The field of a view with the state that follows from these updates.",
};

pub(super) const CHECK: Check = Check {
    name: "strong_eventual",
    needs: Needs::Records,
    settings: &[APPLIED, STATE, NODES, UNORDERED],
    description: "Nodes that have applied the same set of updates have the same state, in whatever order they applied them. This is \
           the **strong convergence** of a CRDT (conflict-free replicated data type). The check compares all views with each \
           other, also those from different times and of the same node. Views without both fields are ignored.\n\n\
           The verdict is unknown if no two nodes have applied the same updates.\n\n\
           Results: `views` is the number of compared views, `sets` the number of different sets of updates in them.\n\n\
           Source: Shapiro, Preguica, Baquero and Zawirski, Conflict-Free Replicated Data Types, 2011, definition 2.2.",
    is_number: false,
    run,
};

/// A view by what its node had applied.
struct Shown<'a> {
    record: &'a Record,
    state: &'a Value,
    /// Whether another node has had the same set.
    is_shared: bool,
}

fn run(evidence: &Evidence, settings: &Settings) -> Result<Finding, Malformed> {
    let (applied, state) = (settings.word(APPLIED.name), settings.word(STATE.name));
    let (mut ids, sameness) = (Interner::default(), Sameness::of(settings));
    let mut by_set: BTreeMap<Vec<u32>, Shown> = BTreeMap::new();
    let (mut views, mut broken, mut without) = (0, None, None);
    for sight in sights(&evidence.records, applied, &settings.words(NODES.name))? {
        let (record, Some(list)) = (sight.record, sight.value) else { continue };
        let Some(state_shown) = find(&record.what, state) else {
            without.get_or_insert(record);
            continue;
        };
        let Value::List(list) = list else {
            let whose = whose(&record.who, applied);
            return Err(Malformed::at(
                record.location,
                format!("{whose} must be a list of updates, not {list}"),
            ));
        };
        let mut set: Vec<u32> = list.iter().map(|id| ids.number(id)).collect();
        set.sort_unstable();
        set.dedup();
        let shown = Shown { record, state: state_shown, is_shared: false };
        views += 1;
        let first = by_set.entry(set).or_insert(shown);
        first.is_shared |= first.record.who != record.who;
        if broken.is_none() && !sameness.same(first.state, state_shown) {
            broken = Some(differ(first, (record, state_shown), (list, state)));
        }
    }
    if let (0, Some(record)) = (views, without) {
        let reason = format!(
            "no record has both `{applied}` and `{state}`; the first one, from {}, is {}",
            record.who, record.what
        );
        return Err(Malformed::at(record.location, reason));
    }
    let shared = by_set.iter().any(|(set, shown)| !set.is_empty() && shown.is_shared);
    let finding = broken.unwrap_or_else(|| {
        if shared {
            return Finding::pass();
        }
        Finding::unknown("no two nodes ever applied the same set of updates, so there is nothing to compare")
    });
    let sets = i64::try_from(by_set.len()).unwrap_or(i64::MAX);
    Ok(finding.with("views", Value::Int(views)).with("sets", Value::Int(sets)))
}

fn differ(first: &Shown, (record, shown): (&Record, &Value), (list, state): (&[Value], &str)) -> Finding {
    let updates = Value::List(list.to_vec());
    let who = if first.record.who == record.who {
        format!("{} had two different states after the same updates {updates}", record.who)
    } else {
        format!(
            "{} and {} applied the same updates {updates}, but their states differ",
            first.record.who, record.who
        )
    };
    let (one, two) = (whose(&first.record.who, state), whose(&record.who, state));
    let reason = format!(
        "{who}. At {}, {one} was {}. At {}, {two} was {shown}. The state must not depend on the order of the updates, or on \
         duplicates.",
        first.record.at, first.state, record.at
    );
    Finding::fail(reason, vec![first.record.location, record.location])
}
