//! `rw_register`: whether transactions that write values and read them were isolated.

use super::declared_versions::{chain, ordered, parse_version_orders};
use super::found::Found;
use super::graph::{Adjacent, Graph, Relation};
use super::judge::{self, Dependencies, Request};
use super::reading::{Action, INITIAL, TransactionStatus, Transactions, Writes};
use super::versions::{Circle, Source, Touch, VersionConstraint, VersionId, Versions};
use crate::check::{Check, Needs};
use crate::evidence::Evidence;
use crate::verdict::{Finding, Malformed};
use std::collections::BTreeMap;
use trace::{Setting, SettingType, Settings, Value};

/// The check.
pub const CHECK: Check = Check {
    name: "rw_register",
    needs: Needs::History,
    settings: &SETTINGS,
    description: "Transactions that write registers and read them are as isolated as `models` demands. The function is `txn` {txn}, a \
           list of [\"w\", key, value] and [\"r\", key, null]. The response has the same list with the values that were read. \
           Clients write each value to a key only once, and every key starts with null.\n\n\
           A read shows which write it saw (wr), but not which value that write replaced. The relations ww and rw need the order \
           of the versions of a key. Set `versions` if you know it. Otherwise the check derives a part of it from \
           `transaction_order`, `wfr_keys`, `sequential_keys` and `linearizable_keys`. If one of these gives a contradictory \
           order, the check reports `cyclic-versions` and doesn't use it.\n\n\
           Anomalies and results are those of `list_append`, but without `duplicate-elements`, `incompatible-order` and \
           `dirty-update`. Every reported anomaly is a real one, if your settings are right. Without an order of versions, the \
           check misses many anomalies. For example, it can't see that two transactions wrote the same two keys in opposite \
           orders.\n\n\
           Source: Kingsbury and Alvaro, Elle, VLDB 2020; Adya, Weak Consistency, 1999.",
    is_number: false,
    run,
};

const fn flag(name: &'static str, description: &'static str) -> Setting {
    Setting { name, value_type: SettingType::Flag { default: false }, description }
}

const fn anything(name: &'static str, description: &'static str) -> Setting {
    Setting { name, value_type: SettingType::Any, description }
}

const SETTINGS: [Setting; 10] = [
    judge::MODELS,
    judge::ANOMALIES,
    flag(
        "wfr_keys",
        "Whether a transaction that reads a key and then writes it replaces the value that it read.",
    ),
    flag(
        "sequential_keys",
        "Whether each key is sequentially consistent on its own, so that a process sees its versions in their order.",
    ),
    flag(
        "linearizable_keys",
        "Whether each key is linearizable on its own, so that clients see its versions in their order in real time.",
    ),
    anything(
        "transaction_order",
        "The position of each transaction in the order of versions: `{\"0\": 1, \"1\": 4}`. Operations are numbered from 0.",
    ),
    anything(
        "versions",
        "All versions of each key in the order of the store, without null: `{\"x\": [1, 2, 3]}`.",
    ),
    flag(
        "outside_writes",
        "Whether clients outside of the history may write too. If not, a value that no transaction wrote is a thin-air-read.",
    ),
    judge::BUDGET,
    judge::CYCLES_MAX,
];

fn run(evidence: &Evidence, settings: &Settings) -> Result<Finding, Malformed> {
    let request = Request::read(settings)?;
    let all = Transactions::read(&evidence.history, Writes::Set)?;
    let mut found = Found::new(request.cases_max);
    let mut versions = Versions::of(&all);
    let declared = parse_version_orders(&all, settings.value("versions"))?;
    let ordered = ordered(&all, &versions, settings.value("transaction_order"))?;
    let is_declared = |key: u32| declared.contains_key(&key);
    let chains =
        declared.iter().flat_map(|(key, writes)| chain(*key, versions.initial(*key), writes)).collect();
    let sources: [(Source, Vec<VersionConstraint>); 5] = [
        (Source::Declared, chains),
        (Source::Ordered, ordered),
        (
            Source::WritesFollowReads,
            if settings.flag("wfr_keys") { versions.writes_follow_reads() } else { Vec::new() },
        ),
        (
            Source::Sequential,
            if settings.flag("sequential_keys") { versions.sequential() } else { Vec::new() },
        ),
        (
            Source::Linearizable,
            if settings.flag("linearizable_keys") { versions.linearizable() } else { Vec::new() },
        ),
    ];
    let is_exact = !declared.is_empty() || *settings.value("transaction_order") != Value::Null;
    let mut circles = Vec::new();
    for (source, mut constraints) in sources {
        // Where the store says what the order is, nothing need be concluded.
        constraints.retain(|(key, ..)| source == Source::Declared || !is_declared(*key));
        if !constraints.is_empty() {
            circles.extend(versions.learn(source, &constraints));
        }
    }
    let mut graph = Graph::new(u32::try_from(all.all.len()).unwrap_or(u32::MAX));
    let registers = Registers { all: &all, versions, is_exact, is_closed: !settings.flag("outside_writes") };
    circles.iter().for_each(|circle| registers.circle(circle, &mut found));
    registers.check_reads(&mut found);
    registers.link(&mut graph, &is_declared);
    Ok(judge::judge(&all, &request, graph, found, &registers))
}

struct Registers<'a> {
    all: &'a Transactions<'a>,
    versions: Versions<'a>,
    is_exact: bool,
    is_closed: bool,
}

impl Registers<'_> {
    fn circle(&self, circle: &Circle, found: &mut Found) {
        let values: Vec<String> =
            circle.versions.iter().map(|version| self.versions.value(*version).to_json()).collect();
        let mut who: Vec<u32> = Vec::new();
        for version in &circle.versions {
            who.extend(self.versions.writers[*version as usize]);
            who.extend(self.versions.readers[*version as usize].iter().take(2));
        }
        who.sort_unstable();
        who.dedup();
        who.truncate(4);
        found.add("cyclic-versions", &who, || {
            let key = self.all.key(circle.key);
            let (values, why) = (values.join(" and "), circle.source.words());
            format!("According to {why}, the versions {values} of {key} came before each other. So {key} went back to an old value.")
        });
    }

    fn check_reads(&self, found: &mut Found) {
        for (by, transaction) in (0_u32..).zip(&self.all.all) {
            if transaction.status == TransactionStatus::Committed {
                self.within(by, found);
            }
        }
        for (key, touches) in (0_u32..).zip(&self.versions.touches) {
            self.lost_updates(key, touches, found);
        }
    }

    fn within(&self, by: u32, found: &mut Found) {
        let micro_ops = self.all.micro_ops_of(by);
        for (at, micro_op) in micro_ops.iter().enumerate() {
            let Action::Read(Some(read)) = micro_op.action else { continue };
            let earlier = micro_ops[..at].iter().rev().find(|earlier| earlier.key == micro_op.key);
            let expected = earlier.and_then(|earlier| match earlier.action {
                Action::Write(write) => Some((self.all.value_of(write), "written")),
                Action::Read(read) => Some((read?.clone(), "read")),
            });
            if let Some((value, did)) = expected.filter(|(value, _)| value != read) {
                let key = || self.all.key(micro_op.key);
                found.add("internal", &[by], || {
                    format!(
                        "T1 read {read} from {}, although it had {did} {value} earlier in the same transaction.",
                        key()
                    )
                });
            }
            if *read != INITIAL {
                self.source(by, at, micro_op.key, read, found);
            }
        }
    }

    /// Who wrote what was read, and whether it may be read.
    fn source(&self, by: u32, at: usize, key: u32, read: &Value, found: &mut Found) {
        let name = || self.all.key(key);
        let Some(write) = self.all.write_of(key, read) else {
            if self.is_closed {
                found.add("thin-air-read", &[by], || {
                    format!("T1 read {read} from {0}, but no transaction ever wrote {read} to {0}.", name())
                });
            }
            return;
        };
        let writer = self.all.by_index(write);
        let own = self.all.all[by as usize].micros.start + at;
        if writer.by == by {
            if writer.micro as usize > own {
                found.add("future-read", &[by], || {
                    format!("T1 read {read} from {} before it wrote {read} itself.", name())
                });
            }
            return;
        }
        if self.all.status(writer.by) == TransactionStatus::Aborted {
            found.add("G1a", &[by, writer.by], || {
                format!("T1 read {read} from {}. T2 wrote this value, but T2 failed.", name())
            });
        } else if !writer.is_last {
            found.add("G1b", &[by, writer.by], || {
                format!(
                    "T1 read {read} from {}. T2 wrote this value, but replaced it before it committed.",
                    name()
                )
            });
        }
    }

    fn lost_updates(&self, key: u32, touches: &[Touch], found: &mut Found) {
        let mut updates: BTreeMap<VersionId, Vec<u32>> = BTreeMap::new();
        for touch in touches.iter().filter(|touch| self.all.status(touch.by) == TransactionStatus::Committed)
        {
            if let (Some(read), Some(_)) = (touch.read, touch.write) {
                updates.entry(read).or_default().push(touch.by);
            }
        }
        for (version, by) in updates.iter().filter(|(_, by)| by.len() > 1) {
            found.add("lost-update", &by[..2], || {
                let (value, key) = (self.versions.value(*version), self.all.key(key));
                format!(
                    "T1 and T2 both read {value} from {key} and then wrote {key}. So one of them overwrote the write of the \
                     other without having read it."
                )
            });
        }
    }

    fn link(&self, graph: &mut Graph, is_declared: &dyn Fn(u32) -> bool) {
        let versions = &self.versions;
        let size = u32::try_from(versions.writers.len()).unwrap_or(u32::MAX);
        let next = Adjacent::of(size, versions.before.iter().map(|before| (before.from, before.to)));
        for (key, touches) in (0_u32..).zip(&versions.touches) {
            let link = |graph: &mut Graph, version: VersionId| {
                for later in versions.installed_after(&next, version) {
                    let Some(to) = versions.writers[later as usize] else { continue };
                    let writer = versions.writers[version as usize];
                    writer.into_iter().for_each(|from| graph.link(from, to, Relation::WriteWrite, key));
                    let readers = &versions.readers[version as usize];
                    readers.iter().for_each(|from| graph.link(*from, to, Relation::ReadWrite, key));
                }
            };
            let initial = versions.initial(key);
            if is_declared(key) {
                link(graph, initial);
            } else {
                let fan = graph.fan(
                    touches.iter().filter(|touch| touch.write.is_some()).map(|touch| touch.by).collect(),
                );
                let readers = &versions.readers[initial as usize];
                readers.iter().for_each(|from| graph.spread(*from, &fan, Relation::ReadWrite, key));
            }
            let mut linked: Vec<VersionId> = Vec::new();
            for touch in touches {
                for version in touch.read.into_iter().chain(touch.write).filter(|version| *version != initial)
                {
                    linked.push(version);
                }
                let wrote = touch.read.and_then(|read| versions.writers[read as usize]);
                wrote.into_iter().for_each(|wrote| graph.link(wrote, touch.by, Relation::WriteRead, key));
            }
            linked.sort_unstable();
            linked.dedup();
            linked.into_iter().for_each(|version| link(graph, version));
        }
    }

    fn touch(&self, by: u32, key: u32) -> Option<&Touch> {
        self.versions.touches[key as usize].iter().find(|touch| touch.by == by)
    }

    /// Why one version is later than another, in brackets.
    fn later(&self, one: VersionId, other: VersionId) -> String {
        if self.versions.is_initial(one) {
            return " (null is the initial value)".to_owned();
        }
        let known = self.versions.before.iter().find(|before| before.from == one && before.to == other);
        known.map_or_else(String::new, |before| format!(" (according to {})", before.source.words()))
    }
}

impl Dependencies for Registers<'_> {
    fn order(&self) -> [Relation; 3] {
        // What a read saw is certain; what was concluded from assumptions is less so.
        if self.is_exact {
            [Relation::WriteWrite, Relation::WriteRead, Relation::ReadWrite]
        } else {
            [Relation::WriteRead, Relation::WriteWrite, Relation::ReadWrite]
        }
    }

    fn explain(&self, from: u32, to: u32, relation: Relation, key: u32, (a, b): (&str, &str)) -> String {
        let name = self.all.key(key);
        let (one, other) = (self.touch(from, key), self.touch(to, key));
        let value =
            |version: Option<VersionId>| version.map_or(INITIAL, |version| self.versions.value(version));
        let written = other.and_then(|touch| touch.write);
        let (earlier, did) = match relation {
            Relation::WriteRead => {
                let read = value(other.and_then(|touch| touch.read));
                return format!("{b} read {read} from {name}, which {a} had written");
            }
            Relation::ReadWrite => (one.and_then(|touch| touch.read), "read"),
            _ => (one.and_then(|touch| touch.write), "wrote"),
        };
        let why = earlier.zip(written).map(|(one, other)| self.later(one, other)).unwrap_or_default();
        let preposition = if did == "read" { "from" } else { "to" };
        format!(
            "{a} {did} {} {preposition} {name}, and {b} wrote the later value {}{why}",
            value(earlier),
            value(written)
        )
    }
}
