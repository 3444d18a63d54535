//! The order of register versions that follows from the required consistency models.
//!
//! A model holds if some order of versions gives no forbidden cycle. So if putting one version before another
//! closes a forbidden cycle, only the opposite order is left. This never makes a valid history fail.

use super::parse::{TransactionStatus, Transactions};
use super::requirements::IsolationRequirements;
use super::version_constraints::{VersionConstraint, VersionOrderSource};
use super::versions::{AccessPairs, KeyAccess, Versions};
use std::collections::BTreeMap;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ImpliedOrder {
    /// The anomaly that the opposite order would be.
    pub anomaly: &'static str,
    pub source: VersionOrderSource,
    pairs: AccessPairs,
}

const fn order(anomaly: &'static str, source: VersionOrderSource, pairs: AccessPairs) -> ImpliedOrder {
    ImpliedOrder { anomaly, source, pairs }
}

/// Orders that weaker models imply come first.
const ORDERS: [ImpliedOrder; 8] = [
    order("G1c", VersionOrderSource::WritesFollowReads, AccessPairs::All),
    order("G-single-item", VersionOrderSource::AtomicReads, AccessPairs::All),
    order("G0-process", VersionOrderSource::Sequential, AccessPairs::TwoWrites),
    order("G1c-process", VersionOrderSource::Sequential, AccessPairs::BeforeWrite),
    order("G-single-item-process", VersionOrderSource::Sequential, AccessPairs::All),
    order("G0-realtime", VersionOrderSource::Linearizable, AccessPairs::TwoWrites),
    order("G1c-realtime", VersionOrderSource::Linearizable, AccessPairs::BeforeWrite),
    order("G-single-item-realtime", VersionOrderSource::Linearizable, AccessPairs::All),
];

impl ImpliedOrder {
    /// Returns the orders that the models imply. A list of anomalies alone implies none.
    pub fn all(requirements: &IsolationRequirements, is_timed: bool) -> Vec<Self> {
        let forbidden = requirements.proscribed_by_models();
        let is_usable = |order: &Self| is_timed || order.source != VersionOrderSource::Linearizable;
        ORDERS.into_iter().filter(|order| forbidden.contains(order.anomaly) && is_usable(order)).collect()
    }

    /// Returns whether another order contains all constraints of this one.
    pub fn is_part_of(self, other: Self) -> bool {
        let is_wider = other.source == self.source
            || (self.source, other.source)
                == (VersionOrderSource::Sequential, VersionOrderSource::Linearizable);
        other != self && is_wider && other.pairs >= self.pairs
    }

    pub fn constraints(self, txns: &Transactions<'_>, versions: &Versions<'_>) -> Vec<VersionConstraint> {
        match self.source {
            VersionOrderSource::WritesFollowReads => versions.writes_follow_reads(),
            VersionOrderSource::AtomicReads => atomic_reads(txns, versions),
            VersionOrderSource::Sequential => in_each_process(txns, versions, self.pairs),
            VersionOrderSource::Linearizable => versions.linearizable(self.pairs),
            VersionOrderSource::Declared | VersionOrderSource::TransactionOrder => Vec::new(),
        }
    }
}

fn in_each_process(
    txns: &Transactions<'_>,
    versions: &Versions<'_>,
    pairs: AccessPairs,
) -> Vec<VersionConstraint> {
    let mut groups: BTreeMap<(u32, u32), Vec<KeyAccess>> = BTreeMap::new();
    for (key, access) in versions.all_accesses() {
        groups.entry((key, txns.operation(access.txn).process)).or_default().push(*access);
    }
    groups.iter().flat_map(|((key, _), accesses)| versions.in_real_time(*key, accesses, pairs)).collect()
}

/// A transaction that sees one write of another transaction sees its other writes too, or later versions.
fn atomic_reads(txns: &Transactions<'_>, versions: &Versions<'_>) -> Vec<VersionConstraint> {
    // Each transaction's accesses are sorted by key.
    let mut by_txn: Vec<Vec<(u32, &KeyAccess)>> = vec![Vec::new(); txns.entries.len()];
    versions.all_accesses().for_each(|(key, access)| by_txn[access.txn as usize].push((key, access)));
    let find = |txn: u32, key: u32| {
        let accesses = &by_txn[txn as usize];
        accesses.binary_search_by_key(&key, |(key, _)| *key).ok().map(|index| accesses[index].1)
    };
    let mut constraints = Vec::new();
    for (reader, accesses) in (0_u32..).zip(&by_txn) {
        let mut writers: Vec<u32> =
            accesses.iter().filter_map(|(_, access)| versions.writers[access.read? as usize]).collect();
        writers.sort_unstable();
        writers.dedup();
        for writer in writers.into_iter().filter(|writer| *writer != reader) {
            let shorter = std::cmp::min_by_key(accesses, &by_txn[writer as usize], |list| list.len());
            let constraint = |key: u32| {
                Some(VersionConstraint {
                    key,
                    earlier: find(writer, key)?.write?,
                    later: find(reader, key)?.read?,
                })
            };
            constraints.extend(shorter.iter().filter_map(|(key, _)| constraint(*key)));
        }
    }
    constraints
}

/// Returns whether a key has two versions that took effect in an unknown order.
pub fn has_unordered_versions(txns: &Transactions<'_>, versions: &Versions<'_>) -> bool {
    let next = versions.successors();
    let mut predecessors = vec![0_u32; versions.writers.len()];
    for edge in versions.edges.iter().filter(|edge| !versions.is_initial(edge.from)) {
        predecessors[edge.to as usize] += 1;
    }
    // A write with an unknown outcome may never have happened, unless a transaction read it.
    let took_effect = |version: &u32| {
        let writer = versions.writers[*version as usize];
        writer.is_some_and(|txn| txns.status(txn) == TransactionStatus::Committed)
            || !versions.readers[*version as usize].is_empty()
            || !next.neighbours(*version).is_empty()
    };
    let mut first_versions = vec![Vec::new(); txns.keys.len()];
    for (version, key) in (0_u32..).zip(versions.version_keys()) {
        if !versions.is_initial(version) && predecessors[version as usize] == 0 && took_effect(&version) {
            first_versions[key as usize].push(version);
        }
    }
    // The order is total if a topological sort never has a choice.
    first_versions.into_iter().any(|mut ready| {
        while let [version] = ready[..] {
            ready.clear();
            for later in next.neighbours(version).iter().copied().filter(took_effect) {
                predecessors[later as usize] -= 1;
                if predecessors[later as usize] == 0 {
                    ready.push(later);
                }
            }
        }
        !ready.is_empty()
    })
}
