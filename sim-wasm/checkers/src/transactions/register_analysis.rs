//! Finds the anomalies and dependencies of transactions on registers, given the known order of versions.

use super::anomalies::FoundAnomalies;
use super::checker::Dependencies;
use super::graph::{AdjacencyList, DependencyGraph, Relation};
use super::parse::{INITIAL, MicroAction, MicroOp, TransactionStatus, Transactions};
use super::versions::{KeyAccess, VersionCycle, VersionId, Versions};
use std::collections::BTreeMap;
use trace::Value;

pub struct RegisterAnalysis<'a> {
    pub txns: &'a Transactions<'a>,
    pub versions: Versions<'a>,
    /// Whether the settings declare a version order, so that it is not only inferred.
    pub is_exact: bool,
    /// Whether no client outside the history can write.
    pub has_all_writes: bool,
}

struct ReadSource {
    writer: u32,
    value: Value,
}

impl RegisterAnalysis<'_> {
    pub fn report_version_cycle(&self, cycle: &VersionCycle, found: &mut FoundAnomalies) {
        let values: Vec<String> =
            cycle.versions.iter().map(|version| self.versions.value(*version).to_json()).collect();
        let mut involved: Vec<u32> = Vec::new();
        for version in &cycle.versions {
            involved.extend(self.versions.writers[*version as usize]);
            involved.extend(self.versions.readers[*version as usize].iter().take(2));
        }
        involved.sort_unstable();
        involved.dedup();
        involved.truncate(4);
        found.add("cyclic-versions", &involved, || {
            let key = self.txns.key(cycle.key);
            let values = values.join(" and ");
            let reason = cycle.source.description();
            format!("According to {reason}, the versions {values} of {key} came before each other. So {key} went back to an old value.")
        });
    }

    pub fn check_reads(&self, found: &mut FoundAnomalies) {
        for (txn, transaction) in (0_u32..).zip(&self.txns.entries) {
            if transaction.status == TransactionStatus::Committed {
                self.check_transaction(txn, found);
            }
        }
        for (key, accesses) in (0_u32..).zip(&self.versions.accesses) {
            self.check_lost_updates(key, accesses, found);
        }
    }

    fn check_transaction(&self, txn: u32, found: &mut FoundAnomalies) {
        let micro_ops = self.txns.micro_ops_of(txn);
        for (position, micro_op) in micro_ops.iter().enumerate() {
            let MicroAction::Read(Some(read)) = micro_op.action else { continue };
            let earlier = micro_ops[..position].iter().rev().find(|earlier| earlier.key == micro_op.key);
            let expected = earlier.and_then(|earlier| match earlier.action {
                MicroAction::Write(write) => Some((self.txns.value_of(write), "written")),
                MicroAction::Read(read) => Some((read?.clone(), "read")),
            });
            if let Some((value, verb)) = expected.filter(|(value, _)| value != read) {
                let key = || self.txns.key(micro_op.key);
                found.add("internal", &[txn], || {
                    format!(
                        "T1 read {read} from {}, although it had {verb} {value} earlier in the same transaction.",
                        key()
                    )
                });
            }
            if *read != INITIAL {
                self.check_read_source(txn, position, micro_op.key, read, found);
            }
        }
    }

    /// Checks that the value of a read comes from a write that the reader may see.
    fn check_read_source(
        &self,
        txn: u32,
        position: usize,
        key: u32,
        read: &Value,
        found: &mut FoundAnomalies,
    ) {
        let name = || self.txns.key(key);
        let Some(write) = self.txns.write_of(key, read) else {
            if self.has_all_writes {
                found.add("thin-air-read", &[txn], || {
                    format!("T1 read {read} from {0}, but no transaction ever wrote {read} to {0}.", name())
                });
            }
            return;
        };
        let writer = self.txns.write_info(write);
        let read_index = self.txns.entries[txn as usize].micro_ops.start + position;
        if writer.txn == txn {
            if writer.micro_op_index as usize > read_index {
                found.add("future-read", &[txn], || {
                    format!("T1 read {read} from {} before it wrote {read} itself.", name())
                });
            }
        } else if self.txns.status(writer.txn) == TransactionStatus::Aborted {
            found.add("G1a", &[txn, writer.txn], || {
                format!("T1 read {read} from {}. T2 wrote this value, but T2 failed.", name())
            });
        } else if !writer.is_last {
            found.add("G1b", &[txn, writer.txn], || {
                format!(
                    "T1 read {read} from {}. T2 wrote this value, but replaced it before it committed.",
                    name()
                )
            });
        }
    }

    fn check_lost_updates(&self, key: u32, accesses: &[KeyAccess], found: &mut FoundAnomalies) {
        let mut updates: BTreeMap<VersionId, Vec<u32>> = BTreeMap::new();
        for access in
            accesses.iter().filter(|access| self.txns.status(access.txn) == TransactionStatus::Committed)
        {
            if let (Some(read), Some(_)) = (access.read, access.write) {
                updates.entry(read).or_default().push(access.txn);
            }
        }
        for (version, updaters) in updates.iter().filter(|(_, updaters)| updaters.len() > 1) {
            found.add("lost-update", &updaters[..2], || {
                let value = self.versions.value(*version);
                let key = self.txns.key(key);
                format!(
                    "T1 and T2 both read {value} from {key} and then wrote {key}. So one of them overwrote the write of the \
                     other without having read it. Each must come before the other, which is a cycle (T1 → T2 → T1)."
                )
            });
        }
    }

    pub fn add_dependencies(&self, graph: &mut DependencyGraph, is_declared: &dyn Fn(u32) -> bool) {
        let versions = &self.versions;
        let next = versions.successors();
        for (key, accesses) in (0_u32..).zip(&versions.accesses) {
            let initial = versions.initial(key);
            if is_declared(key) {
                self.link_to_next_writers(graph, &next, key, initial);
            } else {
                // Without a declared order, it is only known that every write follows the initial version.
                let writers = accesses.iter().filter(|access| access.write.is_some());
                let fan_out = graph.fan_out(writers.map(|access| access.txn).collect());
                let readers = &versions.readers[initial as usize];
                readers.iter().for_each(|from| graph.link_to_all(*from, &fan_out, Relation::ReadWrite, key));
            }
            let mut linked: Vec<VersionId> = Vec::new();
            for access in accesses {
                let accessed = access.read.into_iter().chain(access.write);
                linked.extend(accessed.filter(|version| *version != initial));
                if let Some(writer) = access.read.and_then(|read| versions.writers[read as usize]) {
                    graph.link(writer, access.txn, Relation::WriteRead, key);
                }
            }
            linked.sort_unstable();
            linked.dedup();
            linked.into_iter().for_each(|version| self.link_to_next_writers(graph, &next, key, version));
        }
        self.link_later_reads(graph);
    }

    /// The versions know only a read that comes first in its transaction. A later read depends on its writer too.
    fn link_later_reads(&self, graph: &mut DependencyGraph) {
        for txn in
            (0..graph.transactions).filter(|txn| self.txns.status(*txn) == TransactionStatus::Committed)
        {
            let micro_ops = self.txns.micro_ops_of(txn);
            for (position, micro_op) in micro_ops.iter().enumerate() {
                if micro_ops[..position].iter().any(|earlier| earlier.key == micro_op.key)
                    && let Some(ReadSource { writer, .. }) =
                        self.source_of(micro_op).filter(|source| source.writer != txn)
                {
                    graph.link(writer, txn, Relation::WriteRead, micro_op.key);
                }
            }
        }
    }

    /// Returns the transaction that installed the value of a read, and that value.
    fn source_of(&self, micro_op: &MicroOp<'_>) -> Option<ReadSource> {
        let MicroAction::Read(Some(read)) = micro_op.action else { return None };
        let writer = self.txns.write_info(self.txns.write_of(micro_op.key, read)?);
        let is_installed = writer.is_last && self.txns.status(writer.txn) != TransactionStatus::Aborted;
        is_installed.then(|| ReadSource { writer: writer.txn, value: read.clone() })
    }

    /// Links the writer and the readers of `version` to the writers of its successors.
    fn link_to_next_writers(
        &self,
        graph: &mut DependencyGraph,
        next: &AdjacencyList,
        key: u32,
        version: VersionId,
    ) {
        let versions = &self.versions;
        for later in versions.installed_after(next, version) {
            let Some(to) = versions.writers[later as usize] else { continue };
            if let Some(from) = versions.writers[version as usize] {
                graph.link(from, to, Relation::WriteWrite, key);
            }
            let readers = &versions.readers[version as usize];
            readers.iter().for_each(|from| graph.link(*from, to, Relation::ReadWrite, key));
        }
    }

    fn access(&self, txn: u32, key: u32) -> Option<&KeyAccess> {
        self.versions.accesses[key as usize].iter().find(|access| access.txn == txn)
    }

    /// Explains in parentheses why `other` is a later version than `one`.
    fn describe_version_order(&self, one: VersionId, other: VersionId) -> String {
        if self.versions.is_initial(one) {
            return " (null is the initial value)".to_owned();
        }
        let known = self.versions.edges.iter().find(|edge| edge.from == one && edge.to == other);
        known.map_or_else(String::new, |edge| format!(" (according to {})", edge.source.description()))
    }
}

impl Dependencies for RegisterAnalysis<'_> {
    fn precedence(&self) -> [Relation; 3] {
        // A write-read dependency is observed directly, so it is stronger than dependencies that are inferred
        // from assumptions.
        if self.is_exact {
            [Relation::WriteWrite, Relation::WriteRead, Relation::ReadWrite]
        } else {
            [Relation::WriteRead, Relation::WriteWrite, Relation::ReadWrite]
        }
    }

    fn explain(&self, from: u32, to: u32, relation: Relation, key: u32, a: &str, b: &str) -> String {
        let name = self.txns.key(key);
        let one = self.access(from, key);
        let other = self.access(to, key);
        let value =
            |version: Option<VersionId>| version.map_or(INITIAL, |version| self.versions.value(version));
        let written = other.and_then(|access| access.write);
        let (earlier, verb) = match relation {
            Relation::WriteRead => {
                let of_key = self.txns.micro_ops_of(to).iter().filter(|micro_op| micro_op.key == key);
                let found = of_key
                    .filter_map(|micro_op| self.source_of(micro_op))
                    .find(|source| source.writer == from);
                let read =
                    found.map_or_else(|| value(other.and_then(|access| access.read)), |source| source.value);
                return format!("{b} read {read} from {name}, which {a} had written");
            }
            Relation::ReadWrite => (one.and_then(|access| access.read), "read"),
            _ => (one.and_then(|access| access.write), "wrote"),
        };
        let reason = earlier
            .zip(written)
            .map(|(one, other)| self.describe_version_order(one, other))
            .unwrap_or_default();
        let preposition = if verb == "read" { "from" } else { "to" };
        format!(
            "{a} {verb} {} {preposition} {name}, and {b} wrote the later value {}{reason}",
            value(earlier),
            value(written)
        )
    }
}
