//! Checks exactly-once, at-most-once and at-least-once semantics.

use super::facts::{SENT, field};
use crate::check::{Check, EvidenceKind};
use crate::evidence::{Evidence, Record};
use crate::intern::Interner;
use crate::values::int_value;
use crate::verdict::{Finding, MalformedEvidence};
use settings::{Setting, Settings, flag, word, words};
use std::collections::{BTreeMap, BTreeSet};
use trace::Value;

const APPLIED: Setting = word("applied", "applied", "The record field with the id that the process applied.");
const PER_NODE: Setting = flag(
    "per_node",
    false,
    "Whether to judge each node on its own, as for replicas. If not, the check judges all nodes together.",
);
const NODES: Setting = words(
    "nodes",
    "With `per_node`: the nodes that must apply every id. If the list is empty, these are all nodes that applied \
           anything.",
);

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
    needs: EvidenceKind::Records,
    settings: SETTINGS,
    description: description!("**Exactly once**: every id that was sent is applied exactly once."),
    is_measurement: false,
    run: |evidence, settings| {
        judge(evidence, settings, DeliveryGuarantee { at_least_once: true, at_most_once: true })
    },
};

pub(super) const AT_MOST_ONCE: Check = Check {
    name: "at_most_once",
    needs: EvidenceKind::Records,
    settings: SETTINGS,
    description: description!("**At most once**: every id that was sent is applied once or never."),
    is_measurement: false,
    run: |evidence, settings| {
        judge(evidence, settings, DeliveryGuarantee { at_least_once: false, at_most_once: true })
    },
};

pub(super) const AT_LEAST_ONCE: Check = Check {
    name: "at_least_once",
    needs: EvidenceKind::Records,
    settings: SETTINGS,
    description: description!("**At least once**: every id that was sent is applied once or more often."),
    is_measurement: false,
    run: |evidence, settings| {
        judge(evidence, settings, DeliveryGuarantee { at_least_once: true, at_most_once: false })
    },
};

/// The sends and applications of all IDs in a run.
#[derive(Default)]
struct Applications<'a> {
    ids: Interner,
    sent: BTreeMap<u32, &'a Record>,
    /// The first application by ID and node. The node is "" unless `per_node` is set.
    applied: BTreeMap<(u32, &'a str), &'a Record>,
    appliers: BTreeSet<&'a str>,
    /// Applications of an ID that had not been sent yet.
    unsent: Vec<(u32, &'a Record)>,
    /// Each repeated application: the ID, the record, and the record of the first application.
    repeated: Vec<(u32, &'a Record, &'a Record)>,
}

#[derive(Clone, Copy)]
struct LostId<'a> {
    id: u32,
    /// The node that lacks it.
    node: &'a str,
}

impl<'a> Applications<'a> {
    fn read(records: &'a [Record], settings: &Settings) -> Result<Self, MalformedEvidence> {
        let mut applications = Self::default();
        let per_node = settings.flag(PER_NODE.name);
        for record in records {
            if let Some(id) = field(record, settings.word(SENT.name))? {
                let id = applications.ids.intern(id);
                applications.sent.entry(id).or_insert(record);
            }
            if let Some(id) = field(record, settings.word(APPLIED.name))? {
                let id = applications.ids.intern(id);
                applications.apply(id, record, if per_node { &record.node } else { "" });
            }
        }
        Ok(applications)
    }

    fn apply(&mut self, id: u32, record: &'a Record, node: &'a str) {
        self.appliers.insert(node);
        if !self.sent.contains_key(&id) {
            self.unsent.push((id, record));
        }
        match self.applied.get(&(id, node)) {
            Some(previous) => self.repeated.push((id, record, previous)),
            None => {
                self.applied.insert((id, node), record);
            }
        }
    }

    /// Returns the nodes that must apply every ID. The name "" stands for any node.
    fn required_nodes<'b>(&'b self, settings: &'b Settings) -> Vec<&'b str> {
        let named = settings.words(NODES.name);
        match settings.flag(PER_NODE.name) {
            true if !named.is_empty() => named,
            true if !self.appliers.is_empty() => self.appliers.iter().copied().collect(),
            _ => vec![""],
        }
    }

    /// Returns each ID that was sent but not applied.
    fn lost<'b>(&'b self, settings: &'b Settings) -> Vec<LostId<'b>> {
        let nodes = self.required_nodes(settings);
        let pairs = self.sent.keys().flat_map(|id| nodes.iter().map(|node| (*id, *node)));
        pairs.filter(|pair| !self.applied.contains_key(pair)).map(|(id, node)| LostId { id, node }).collect()
    }

    fn id(&self, id: u32) -> &Value {
        self.ids.value(id)
    }

    fn unsent_failure(&self, id: u32, record: &Record) -> Finding {
        let value = self.id(id);
        let process = &record.node;
        let at = record.at;
        let (later, mut locations) = match self.sent.get(&id) {
            Some(sent) => (format!("{} sent it only later, at {}", sent.node, sent.at), vec![sent.location]),
            None => ("no process ever sent it".to_owned(), Vec::new()),
        };
        locations.insert(0, record.location);
        Finding::fail(format!("At {at}, {process} applied id {value}, but {later}."), locations)
    }

    fn repeated_failure(&self, id: u32, record: &Record, previous: &Record) -> Finding {
        let id = self.id(id);
        let first = previous.at;
        let second = record.at;
        let reason = if record.node == previous.node {
            format!("{} applied id {id} at {first} and again at {second} (expected once).", record.node)
        } else {
            format!(
                "{} applied id {id} at {first}, and {} applied it again at {second} (expected once).",
                previous.node, record.node
            )
        };
        Finding::fail(reason, vec![previous.location, record.location])
    }

    fn lost_failure(&self, lost: &[LostId<'_>], LostId { id, node }: LostId<'_>) -> Option<Finding> {
        let sent = self.sent.get(&id)?;
        let id = self.id(id);
        let process = &sent.node;
        let at = sent.at;
        let missing = if node.is_empty() {
            format!("{process} sent id {id} at {at}, but no node ever applied it.")
        } else {
            format!("{process} sent id {id} at {at}, but {node} never applied it.")
        };
        let more = match lost.len() {
            1 => String::new(),
            count => format!(" There are {count} such cases."),
        };
        Some(Finding::fail(format!("{missing}{more}"), vec![sent.location]))
    }

    fn id_list(&self, ids: impl Iterator<Item = u32>) -> Value {
        let ids: BTreeSet<u32> = ids.collect();
        Value::List(ids.into_iter().map(|id| self.id(id).clone()).collect())
    }
}

#[derive(Clone, Copy)]
struct DeliveryGuarantee {
    at_least_once: bool,
    at_most_once: bool,
}

fn judge(
    evidence: &Evidence,
    settings: &Settings,
    DeliveryGuarantee { at_least_once, at_most_once }: DeliveryGuarantee,
) -> Result<Finding, MalformedEvidence> {
    let applications = Applications::read(&evidence.records, settings)?;
    if applications.applied.is_empty() && (applications.sent.is_empty() || !at_least_once) {
        return Ok(Finding::unknown("no node applied anything, so there is nothing to judge"));
    }
    let lost = applications.lost(settings);
    let finding = if let Some(&(id, record)) = applications.unsent.first() {
        applications.unsent_failure(id, record)
    } else if let Some(&(id, record, previous)) = applications.repeated.first().filter(|_| at_most_once) {
        applications.repeated_failure(id, record, previous)
    } else {
        let first = lost.first().filter(|_| at_least_once);
        first.and_then(|first| applications.lost_failure(&lost, *first)).unwrap_or_else(Finding::pass)
    };
    let applied: BTreeSet<u32> = applications.applied.keys().map(|(id, _)| *id).collect();
    Ok(finding
        .with_blind_spot(
            at_least_once && settings.flag("per_node") && settings.words("nodes").is_empty(),
            "The check didn't look for nodes that applied nothing; it does with `nodes`.",
        )
        .with("sent", int_value(applications.sent.len()))
        .with("applied", int_value(applied.len()))
        .with("lost", applications.id_list(lost.iter().map(|lost| lost.id)))
        .with("repeated", applications.id_list(applications.repeated.iter().map(|(id, ..)| *id)))
        .with("unsent", applications.id_list(applications.unsent.iter().map(|(id, _)| *id))))
}
