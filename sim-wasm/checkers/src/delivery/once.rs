//! How often what was sent has its effect.

use super::facts::{SENT, field};
use crate::check::{Check, Needs};
use crate::evidence::{Evidence, Record};
use crate::intern::Interner;
use crate::verdict::{Finding, Malformed};
use std::collections::{BTreeMap, BTreeSet};
use trace::{Setting, SettingType, Settings, Value};

const APPLIED: Setting = Setting {
    name: "applied",
    value_type: SettingType::Word { default: "applied" },
    description: "The record field with the id that the process applied.",
};
const PER_NODE: Setting = Setting {
    name: "per_node",
    value_type: SettingType::Flag { default: false },
    description: "Whether to judge each node on its own, as for replicas. If not, the check judges all nodes together.",
};
const NODES: Setting = Setting {
    name: "nodes",
    value_type: SettingType::Words,
    description: "With `per_node`: the nodes that must apply every id. If the list is empty, these are all nodes that applied \
           anything.",
};

const SETTINGS: &[Setting] = &[SENT, APPLIED, PER_NODE, NODES];

macro_rules! description {
    ($claim:literal) => {
        concat!(
            $claim,
            " No node applies an id before a process has sent it.\n\n\
             Any value can be an id. A process that sends the same id again retries the same operation. If one record has both \
             fields, the id was sent first.\n\n\
             If no node applied anything, the verdict is unknown. But if something was sent, `exactly_once` and \
             `at_least_once` fail.\n\n\
             Results:\n\n\
             - `sent`, `applied`: the number of different ids.\n\
             - `lost`: the ids that were never applied. With `per_node`, one node without it is enough.\n\
             - `repeated`: the ids that were applied more than once.\n\
             - `unsent`: the ids that were applied before any process had sent them.\n\n\
             Source: Birrell and Nelson, Implementing Remote Procedure Calls, 1984; Spector, Performing Remote Operations \
             Efficiently, 1982."
        )
    };
}

pub(super) const EXACTLY_ONCE: Check = Check {
    name: "exactly_once",
    needs: Needs::Records,
    settings: SETTINGS,
    description: description!("**Exactly once**: every id that was sent is applied exactly once."),
    is_number: false,
    run: |evidence, settings| judge(evidence, settings, (true, true)),
};

pub(super) const AT_MOST_ONCE: Check = Check {
    name: "at_most_once",
    needs: Needs::Records,
    settings: SETTINGS,
    description: description!("**At most once**: every id that was sent is applied once or never."),
    is_number: false,
    run: |evidence, settings| judge(evidence, settings, (false, true)),
};

pub(super) const AT_LEAST_ONCE: Check = Check {
    name: "at_least_once",
    needs: Needs::Records,
    settings: SETTINGS,
    description: description!("**At least once**: every id that was sent is applied once or more often."),
    is_number: false,
    run: |evidence, settings| judge(evidence, settings, (true, false)),
};

/// What is known of all ids.
#[derive(Default)]
struct Counted<'a> {
    ids: Interner,
    sent: BTreeMap<u32, &'a Record>,
    /// By id and node (or "" for all): the first application.
    applied: BTreeMap<(u32, &'a str), &'a Record>,
    appliers: BTreeSet<&'a str>,
    /// The first applications that were too early, and those that were one too many: (id, this one, the one before).
    unsent: Vec<(u32, &'a Record)>,
    repeated: Vec<(u32, &'a Record, &'a Record)>,
}

impl<'a> Counted<'a> {
    fn read(records: &'a [Record], settings: &Settings) -> Result<Self, Malformed> {
        let mut counted = Self::default();
        let per_node = settings.flag(PER_NODE.name);
        for record in records {
            if let Some(id) = field(record, settings.word(SENT.name))? {
                let id = counted.ids.number(id);
                counted.sent.entry(id).or_insert(record);
            }
            if let Some(id) = field(record, settings.word(APPLIED.name))? {
                let id = counted.ids.number(id);
                counted.apply(id, record, if per_node { &record.who } else { "" });
            }
        }
        Ok(counted)
    }

    fn apply(&mut self, id: u32, record: &'a Record, place: &'a str) {
        self.appliers.insert(place);
        if !self.sent.contains_key(&id) {
            self.unsent.push((id, record));
        }
        match self.applied.get(&(id, place)) {
            Some(before) => self.repeated.push((id, record, before)),
            None => {
                self.applied.insert((id, place), record);
            }
        }
    }

    /// Where everything must be applied; "" is anywhere.
    fn places<'b>(&'b self, settings: &'b Settings) -> Vec<&'b str> {
        let named = settings.words(NODES.name);
        match settings.flag(PER_NODE.name) {
            true if !named.is_empty() => named,
            true if !self.appliers.is_empty() => self.appliers.iter().copied().collect(),
            _ => vec![""],
        }
    }

    /// Ids that were sent and not applied, each with where not.
    fn lost<'b>(&'b self, settings: &'b Settings) -> Vec<(u32, &'b str)> {
        let places = self.places(settings);
        let pairs = self.sent.keys().flat_map(|id| places.iter().map(|place| (*id, *place)));
        pairs.filter(|pair| !self.applied.contains_key(pair)).collect()
    }

    fn id(&self, id: u32) -> &Value {
        self.ids.value(id)
    }

    fn too_early(&self, (id, record): &(u32, &Record)) -> Finding {
        let (id_is, who, at) = (self.id(*id), &record.who, record.at);
        let (later, mut locations) = match self.sent.get(id) {
            Some(sent) => (format!("{} sent it only later, at {}", sent.who, sent.at), vec![sent.location]),
            None => ("no process ever sent it".to_owned(), Vec::new()),
        };
        locations.insert(0, record.location);
        Finding::fail(format!("At {at}, {who} applied id {id_is}, but {later}."), locations)
    }

    fn repeated_failure(&self, (id, record, before): &(u32, &Record, &Record)) -> Finding {
        let (id, first, second) = (self.id(*id), before.at, record.at);
        let reason = if record.who == before.who {
            format!("{} applied id {id} at {first} and again at {second} (expected once).", record.who)
        } else {
            format!(
                "{} applied id {id} at {first}, and {} applied it again at {second} (expected once).",
                before.who, record.who
            )
        };
        Finding::fail(reason, vec![before.location, record.location])
    }

    fn never(&self, lost: &[(u32, &str)], (id, place): (u32, &str)) -> Option<Finding> {
        let sent = self.sent.get(&id)?;
        let (id, who, at) = (self.id(id), &sent.who, sent.at);
        let missing = if place.is_empty() {
            format!("{who} sent id {id} at {at}, but no node ever applied it.")
        } else {
            format!("{who} sent id {id} at {at}, but {place} never applied it.")
        };
        let more = match lost.len() {
            1 => String::new(),
            all => format!(" There are {all} such cases."),
        };
        Some(Finding::fail(format!("{missing}{more}"), vec![sent.location]))
    }

    fn list(&self, ids: impl Iterator<Item = u32>) -> Value {
        let ids: BTreeSet<u32> = ids.collect();
        Value::List(ids.into_iter().map(|id| self.id(id).clone()).collect())
    }
}

/// Judges by what is asked: that it is applied at least once, at most once, or both.
fn judge(
    evidence: &Evidence,
    settings: &Settings,
    (least, most): (bool, bool),
) -> Result<Finding, Malformed> {
    let counted = Counted::read(&evidence.records, settings)?;
    if counted.applied.is_empty() && (counted.sent.is_empty() || !least) {
        return Ok(Finding::unknown("no node applied anything, so there is nothing to judge"));
    }
    let lost = counted.lost(settings);
    let finding = if let Some(unsent) = counted.unsent.first() {
        counted.too_early(unsent)
    } else if let Some(repeated) = counted.repeated.first().filter(|_| most) {
        counted.repeated_failure(repeated)
    } else {
        let first = lost.first().filter(|_| least);
        first.and_then(|first| counted.never(&lost, *first)).unwrap_or_else(Finding::pass)
    };
    let applied: BTreeSet<u32> = counted.applied.keys().map(|(id, _)| *id).collect();
    let count = |count: usize| Value::Int(i64::try_from(count).unwrap_or(i64::MAX));
    Ok(finding
        .with("sent", count(counted.sent.len()))
        .with("applied", count(applied.len()))
        .with("lost", counted.list(lost.iter().map(|(id, _)| *id)))
        .with("repeated", counted.list(counted.repeated.iter().map(|(id, ..)| *id)))
        .with("unsent", counted.list(counted.unsent.iter().map(|(id, _)| *id))))
}
