//! `version-store`: a store of which every node has a copy, and in which no confirmed put is thrown away by a clock.
//!
//! Whoever reads a price at one node and puts another there does so after the one that was read. Whoever puts a
//! price without having heard of the other does not, however much later it is: **later is not after**. Neither of two
//! such puts can be dropped by rule, since only people know which is right. So both stay, until somebody who has
//! read both puts one value.
//!
//! Each node numbers the puts it takes. A `get` tells, beside the values, what its client has now seen: for each node the
//! greatest number, a version vector (Parker and others, Detection of Mutual Inconsistency in Distributed Systems,
//! 1983). The client hands that in with its next put, so each version has a number of its own and knows
//! what it comes after (Preguiça and others, Dotted Version Vectors, 2010).
//!
//! ```text
//! value   put at    the client had seen
//!     3   n2, 1st   {}
//!     4   n3, 1st   {n2: 1}
//!     5   n1, 1st   {n2: 1}                 n3's 1st is not in here: 4 and 5 both stay
//!     6   n1, 2nd   {n1: 1, n2: 1, n3: 1}   comes after all of them, and stays alone
//! ```
//!
//! It promises that nodes which can reach each other come to show the same values, that a confirmed put is shown, or
//! something that comes after it, and that it survives a crash of its node. It does not promise one value: whoever
//! reads must be ready for several.
//!
//! | message | what it is |
//! | --- | --- |
//! | `put {key, value, seen}` | a change by a client; `put_ok` once it is durable |
//! | `get {key}` | `get_ok {values, seen}` |
//! | `swap {table}` | a peer's versions, `{key: [{value, node, number, seen, ms}]}`, once in every round of 200 ms; `swap_ok {table}` is this node's, as it was before |
//! | `plan {}`, `audit {history}` | what a store without such versions loses: see [`super::lost_puts`] |

use super::change_log::{PendingChanges, read_change_log, run_round, start_rounds};
use super::lost_puts;
use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess, list};
use crate::{Module, ModuleRole};
use std::collections::BTreeMap;
use trace::Value;

/// The module.
pub const MODULE: Module = Module {
    name: "version-store",
    description: "Multi-value store. For each key it keeps all versions that no other version replaces. Clients send a \
           version vector with each put. Every 200 ms it exchanges its table with a random peer. It also answers \
           the requests `plan` and `audit` about lost writes of `last-writer-store`.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess(VersionStore::default())),
};

/// For each node the greatest number of its puts that somebody has seen.
type VersionVector = BTreeMap<String, i64>;

/// One put.
#[derive(Debug, Clone, PartialEq)]
struct DottedVersion {
    value: Value,
    node: String,
    /// Which of the node's puts it is, from 1.
    number: i64,
    seen: VersionVector,
    /// What its node's clock showed, for people to look at.
    ms: i64,
}

impl DottedVersion {
    /// Reads one; `None` for what is no version.
    fn parse(value: &Value) -> Option<Self> {
        Some(Self {
            value: value.get("value")?.clone(),
            node: value.get("node")?.as_text()?.to_owned(),
            number: value.get("number")?.as_int()?,
            seen: parse_vector(value.get("seen")?),
            ms: value.get("ms")?.as_int()?,
        })
    }

    fn to_value(&self) -> Value {
        Value::map([
            ("value", self.value.clone()),
            ("node", Value::text(&self.node)),
            ("number", Value::Int(self.number)),
            ("seen", encode_vector(&self.seen)),
            ("ms", Value::Int(self.ms)),
        ])
    }

    /// Whether whoever put this one had read the other, or something that came after it.
    fn supersedes(&self, other: &Self) -> bool {
        self.seen.get(&other.node).is_some_and(|number| *number >= other.number)
    }
}

fn parse_vector(value: &Value) -> VersionVector {
    let Value::Map(pairs) = value else { return VersionVector::new() };
    pairs.iter().filter_map(|(node, number)| Some((node.clone(), number.as_int()?))).collect()
}

fn encode_vector(seen: &VersionVector) -> Value {
    Value::map(seen.iter().map(|(node, number)| (node.clone(), Value::Int(*number))))
}

/// All that no other one covers, each once.
fn latest_versions(all: &[DottedVersion]) -> Vec<DottedVersion> {
    let mut latest: Vec<DottedVersion> = Vec::new();
    for version in all {
        if !latest.contains(version) && !all.iter().any(|other| other.supersedes(version)) {
            latest.push(version.clone());
        }
    }
    latest
}

#[derive(Debug, Clone, Default)]
struct VersionStore {
    table: BTreeMap<String, Vec<DottedVersion>>,
    /// The number of the last put that this node took.
    last_number: i64,
    pending: PendingChanges,
}

impl VersionStore {
    fn merge(&mut self, table: &Value) {
        let Value::Map(entries) = table else { return };
        for (key, versions) in entries {
            let Value::List(versions) = versions else { continue };
            let current = self.table.entry(key.clone()).or_default();
            current.extend(versions.iter().filter_map(DottedVersion::parse));
            *current = latest_versions(current);
        }
    }

    fn state(&self) -> Fields {
        let encode = |versions: &Vec<DottedVersion>| list(versions.iter().map(DottedVersion::to_value));
        vec![("table", Value::map(self.table.iter().map(|(key, versions)| (key.clone(), encode(versions)))))]
    }

    /// Writes a put down; it counts, and is confirmed, once it is durable.
    fn put(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let (Some(key), Some(value)) = (message.text("key"), message.get("value")) else {
            return context.reply_error(message, 12, "a put has a key, which is text, and a value");
        };
        self.last_number += 1;
        let version = DottedVersion {
            value: value.clone(),
            node: context.name(context.me()).to_owned(),
            number: self.last_number,
            seen: message.get("seen").map(parse_vector).unwrap_or_default(),
            ms: context.clock_ms().cast_signed(),
        };
        self.pending.write(Value::map([(key, list([version.to_value()]))]), message, context);
    }

    /// Tells all values that are kept, and what whoever has read them has seen.
    fn get(&self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let versions = message.text("key").and_then(|key| self.table.get(key)).map_or(&[][..], Vec::as_slice);
        let mut seen = VersionVector::new();
        for version in versions {
            let dot = (&version.node, &version.number);
            for (node, number) in version.seen.iter().chain([dot]) {
                let greatest = seen.entry(node.clone()).or_insert(*number);
                *greatest = (*greatest).max(*number);
            }
        }
        let values = list(versions.iter().map(|version| version.value.clone()));
        context.reply(message, "get_ok", [("values", values), ("seen", encode_vector(&seen))]);
    }
}

impl Protocol for VersionStore {
    fn restarted(&self) -> Self {
        Self::default()
    }

    fn on_start(&mut self, context: &mut NodeContext<'_, '_>) {
        for change in read_change_log(context) {
            // Each line is a put of this node.
            self.last_number += 1;
            self.merge(&change);
        }
        start_rounds(context);
    }

    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        match (message.kind, message.get("table")) {
            ("put", _) => self.put(message, context),
            ("get", _) => self.get(message, context),
            ("swap", Some(table)) => {
                context.reply(message, "swap_ok", self.state());
                self.merge(table);
            }
            ("swap_ok", Some(table)) => self.merge(table),
            _ => lost_puts::handle_request(message, context),
        }
    }

    fn on_timer(&mut self, token: u64, context: &mut NodeContext<'_, '_>) {
        run_round(token, "swap", || self.state(), context);
    }

    fn on_synced(&mut self, token: u64, ok: bool, context: &mut NodeContext<'_, '_>) {
        if let Some(change) = self.pending.on_synced(token, ok) {
            self.merge(&change.delta);
            change.acknowledge(context);
        }
    }

    fn variables(&self) -> Fields {
        self.state()
    }
}
