//! Infers the version order of registers. A value identifies its writer, but not the version that it
//! replaced. So the order must come from the store's own report or from assumptions about the store.

use super::graph::AdjacencyList;
use super::parse::{INITIAL, MicroAction, TransactionStatus, Transactions};
use super::version_constraints::{VersionConstraint, VersionOrderSource};
use indexmap::IndexSet;
use rustc_hash::FxBuildHasher;
use std::collections::{BTreeMap, BTreeSet};
use trace::Value;

/// Identifies a version. Write IDs come first, then each key's initial version, then values that no
/// transaction wrote.
pub type VersionId = u32;

/// Selects the pairs of accesses whose order in time is the order of their versions.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum AccessPairs {
    TwoWrites,
    /// A read or a write, and a later write.
    BeforeWrite,
    All,
}

/// A transaction's external accesses to a key: its first read, unless that follows its own write, and its
/// last write.
#[derive(Debug, Clone, Copy)]
pub struct KeyAccess {
    pub txn: u32,
    pub read: Option<VersionId>,
    pub write: Option<VersionId>,
}

/// Records that version `from` precedes version `to`.
#[derive(Debug, Clone, Copy)]
pub struct VersionEdge {
    pub from: VersionId,
    pub to: VersionId,
    pub source: VersionOrderSource,
}

/// Versions of one key whose order constraints form a cycle.
#[derive(Debug)]
pub struct VersionCycle {
    pub key: u32,
    /// The source whose constraints closed the cycle.
    pub source: VersionOrderSource,
    pub versions: Vec<VersionId>,
}

/// The versions of all keys, with their writers, readers and known order.
pub struct Versions<'a> {
    txns: &'a Transactions<'a>,
    external: IndexSet<(u32, String), FxBuildHasher>,
    /// The value of each entry of `external`: versions that were read but not written in the history.
    external_values: Vec<Value>,
    /// For each key, the accesses of transactions that didn't abort, in call order.
    pub accesses: Vec<Vec<KeyAccess>>,
    /// For each version, the transaction that installed it.
    pub writers: Vec<Option<u32>>,
    /// For each version, the transactions that read it.
    pub readers: Vec<Vec<u32>>,
    pub edges: Vec<VersionEdge>,
}

impl<'a> Versions<'a> {
    /// Collects all versions, without any order constraints.
    #[must_use]
    pub fn new(txns: &'a Transactions<'a>) -> Self {
        let mut versions = Self {
            txns,
            external: IndexSet::default(),
            external_values: Vec::new(),
            accesses: vec![Vec::new(); txns.keys.len()],
            writers: vec![None; txns.written.len() + txns.keys.len()],
            readers: vec![Vec::new(); txns.written.len() + txns.keys.len()],
            edges: Vec::new(),
        };
        for txn in 0..u32::try_from(txns.entries.len()).unwrap_or(u32::MAX) {
            if txns.status(txn) != TransactionStatus::Aborted {
                versions.add_transaction(txn);
            }
        }
        versions
    }

    fn add_transaction(&mut self, txn: u32) {
        let mut by_key: BTreeMap<u32, KeyAccess> = BTreeMap::new();
        for micro_op in self.txns.micro_ops_of(txn) {
            let is_new = !by_key.contains_key(&micro_op.key);
            let read = match micro_op.action {
                MicroAction::Read(Some(read)) if is_new => Some(self.intern_version(micro_op.key, read)),
                _ => None,
            };
            let access = by_key.entry(micro_op.key).or_insert(KeyAccess { txn, read, write: None });
            if let MicroAction::Write(write) = micro_op.action {
                access.write = Some(write);
            }
        }
        for (key, access) in by_key {
            access.read.into_iter().for_each(|read| self.readers[read as usize].push(txn));
            access.write.into_iter().for_each(|write| self.writers[write as usize] = Some(txn));
            if access.read.is_some() || access.write.is_some() {
                self.accesses[key as usize].push(access);
            }
        }
    }

    fn intern_version(&mut self, key: u32, value: &Value) -> VersionId {
        if *value == INITIAL {
            return self.initial(key);
        }
        if let Some(write) = self.txns.write_of(key, value) {
            return write;
        }
        let (index, is_new) = self.external.insert_full((key, value.to_json()));
        if is_new {
            self.external_values.push(value.clone());
            self.writers.push(None);
            self.readers.push(Vec::new());
        }
        u32::try_from(self.txns.written.len() + self.txns.keys.len() + index).unwrap_or(u32::MAX)
    }

    #[must_use]
    pub fn initial(&self, key: u32) -> VersionId {
        u32::try_from(self.txns.written.len()).unwrap_or(u32::MAX) + key
    }

    #[must_use]
    pub fn is_initial(&self, version: VersionId) -> bool {
        (self.txns.written.len()..self.txns.written.len() + self.txns.keys.len())
            .contains(&(version as usize))
    }

    #[must_use]
    pub fn value(&self, version: VersionId) -> Value {
        let writes = self.txns.written.len();
        let keys = self.txns.keys.len();
        let version = version as usize;
        match version.checked_sub(writes + keys) {
            Some(external) => self.external_values[external].clone(),
            None if version >= writes => INITIAL,
            None => self.txns.value_of(u32::try_from(version).unwrap_or(u32::MAX)),
        }
    }

    /// Adds the constraints of a source, except for keys where they would form a cycle. Returns those cycles.
    pub fn add_constraints(
        &mut self,
        source: VersionOrderSource,
        constraints: &[VersionConstraint],
    ) -> Vec<VersionCycle> {
        let key_of = self.version_keys();
        let non_initial = (0_u32..).zip(&key_of).filter(|(version, _)| !self.is_initial(*version));
        let from_initial = non_initial.map(|(version, key)| (self.initial(*key), version));
        let known = self.edges.iter().map(|edge| (edge.from, edge.to));
        let new = constraints.iter().map(|constraint| (constraint.earlier, constraint.later));
        let edges: Vec<(u32, u32)> =
            from_initial.chain(known).chain(new).filter(|(from, to)| from != to).collect();
        let size = u32::try_from(self.writers.len()).unwrap_or(u32::MAX);
        let cycles = AdjacencyList::from_edges(size, edges.iter().copied()).components();
        let cyclic_keys: BTreeSet<u32> = cycles.iter().map(|versions| key_of[versions[0] as usize]).collect();
        let accepted = constraints.iter().filter(|VersionConstraint { key, earlier, later }| {
            earlier != later && !cyclic_keys.contains(key)
        });
        self.edges.extend(accepted.map(|constraint| VersionEdge {
            from: constraint.earlier,
            to: constraint.later,
            source,
        }));
        let cycle = |versions: Vec<u32>| VersionCycle { key: key_of[versions[0] as usize], source, versions };
        cycles.into_iter().map(cycle).collect()
    }

    /// Returns the key of each version.
    pub fn version_keys(&self) -> Vec<u32> {
        let written = self.txns.written.keys().map(|version| version.key);
        let initial = 0..u32::try_from(self.txns.keys.len()).unwrap_or(u32::MAX);
        written.chain(initial).chain(self.external.iter().map(|(key, _)| *key)).collect()
    }

    /// Returns the constraints that hold if a transaction's write replaces the version that it read.
    #[must_use]
    pub fn writes_follow_reads(&self) -> Vec<VersionConstraint> {
        let constraint = |key: u32, access: &KeyAccess| {
            Some(VersionConstraint { key, earlier: access.read?, later: access.write? })
        };
        self.all_accesses().filter_map(|(key, access)| constraint(key, access)).collect()
    }

    pub fn all_accesses(&self) -> impl Iterator<Item = (u32, &KeyAccess)> {
        (0_u32..)
            .zip(&self.accesses)
            .flat_map(|(key, accesses)| accesses.iter().map(move |access| (key, access)))
    }

    /// Returns the constraints that hold if each process observes the versions of a key in order.
    #[must_use]
    pub fn sequential(&self) -> Vec<VersionConstraint> {
        let mut constraints = Vec::new();
        let mut last: BTreeMap<(u32, u32), VersionId> = BTreeMap::new();
        for (key, access) in self
            .all_accesses()
            .filter(|(_, access)| self.txns.status(access.txn) == TransactionStatus::Committed)
        {
            let process_and_key = (self.txns.operation(access.txn).process, key);
            let Some(first) = access.read.or(access.write) else {
                continue;
            };
            let Some(end) = access.write.or(access.read) else {
                continue;
            };
            if let Some(before) = last.insert(process_and_key, end) {
                constraints.push(VersionConstraint { key, earlier: before, later: first });
            }
        }
        constraints
    }

    /// Returns the constraints that hold if each transaction sees all that returned before its call.
    #[must_use]
    pub fn linearizable(&self, pairs: AccessPairs) -> Vec<VersionConstraint> {
        (0_u32..)
            .zip(&self.accesses)
            .flat_map(|(key, accesses)| self.in_real_time(key, accesses, pairs))
            .collect()
    }

    /// Orders the versions of these accesses to a key by real time. Only immediate predecessors are linked,
    /// because the rest follows by transitivity.
    #[must_use]
    pub fn in_real_time(
        &self,
        key: u32,
        accesses: &[KeyAccess],
        pairs: AccessPairs,
    ) -> Vec<VersionConstraint> {
        let mut events: Vec<(u32, bool, &KeyAccess)> = Vec::new();
        for access in
            accesses.iter().filter(|access| access.write.is_some() || pairs != AccessPairs::TwoWrites)
        {
            let operation = self.txns.operation(access.txn);
            events.push((operation.called.0, false, access));
            let returned =
                operation.returned.filter(|_| self.txns.status(access.txn) == TransactionStatus::Committed);
            events.extend(returned.map(|location| (location.0, true, access)));
        }
        // A call and a return at the same location are concurrent.
        events.sort_by_key(|(location, is_return, access)| (*location, *is_return, access.txn));
        let mut constraints = Vec::new();
        let mut frontier: Vec<(u32, VersionId)> = Vec::new();
        for (location, is_return, access) in events {
            let first = access.read.filter(|_| pairs == AccessPairs::All).or(access.write);
            if is_return {
                if first.is_some() {
                    let called = self.txns.operation(access.txn).called.0;
                    frontier.retain(|(returned, _)| *returned >= called);
                }
                frontier.extend(access.write.or(access.read).map(|end| (location, end)));
            } else if let Some(first) = first {
                constraints.extend(frontier.iter().map(|(_, before)| VersionConstraint {
                    key,
                    earlier: *before,
                    later: first,
                }));
            }
        }
        constraints
    }

    /// Returns the known direct successors of each version.
    #[must_use]
    pub fn successors(&self) -> AdjacencyList {
        let size = u32::try_from(self.writers.len()).unwrap_or(u32::MAX);
        AdjacencyList::from_edges(size, self.edges.iter().map(|edge| (edge.from, edge.to)))
    }

    /// Returns the nearest successors of `version` that a transaction installed.
    #[must_use]
    pub fn installed_after(&self, next: &AdjacencyList, version: VersionId) -> Vec<VersionId> {
        let mut installed = Vec::new();
        let mut stack = vec![version];
        let mut seen = BTreeSet::from([version]);
        while let Some(version) = stack.pop() {
            for &later in next.neighbours(version) {
                if !seen.insert(later) {
                    continue;
                }
                if self.writers[later as usize].is_some() {
                    installed.push(later);
                } else {
                    stack.push(later);
                }
            }
        }
        installed
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::history::{Completion, History, Operation};
    use crate::transactions::parse::WriteKind;
    use crate::verdict::Location;
    use rand::rngs::SmallRng;
    use rand::{Rng, SeedableRng};
    use trace::Time;

    /// Builds a history in which separate processes write one key, with these call and return locations.
    fn write_history(spans: &[(u32, u32)]) -> History {
        let operation = |(number, &(called, returned)): (usize, &(u32, u32))| {
            let txn = format!(r#"{{"txn": [["w", "x", {number}]]}}"#);
            let txn = Value::from_json(&txn).unwrap();
            Operation {
                node: None,
                process: number as u32,
                function: "txn".to_owned(),
                input: txn.clone(),
                completion: Completion::Ok(txn),
                called: Location(called),
                returned: Some(Location(returned)),
                called_at: Time::ZERO,
                returned_at: None,
                is_final: false,
            }
        };
        let processes = (0..spans.len()).map(|number| format!("c{number}")).collect();
        History { processes, operations: spans.iter().enumerate().map(operation).collect(), is_timed: true }
    }

    #[test]
    fn linearizable_constraints_are_the_transitive_reduction_of_real_time_order() {
        let mut rng = SmallRng::seed_from_u64(1);
        for _ in 0..2_000 {
            let mut spans: Vec<(u32, u32)> = Vec::new();
            for _ in 0..rng.gen_range(2..=7) {
                let called = rng.gen_range(0..20);
                spans.push((called, called + rng.gen_range(0..12)));
            }
            spans.sort_unstable();
            let history = write_history(&spans);
            let txns = Transactions::parse(&history, WriteKind::Set).unwrap();
            let constraints = Versions::new(&txns).linearizable(AccessPairs::All);
            let is_before = |one: usize, other: usize| spans[one].1 < spans[other].0;
            assert!(
                constraints.iter().all(|found| is_before(found.earlier as usize, found.later as usize)),
                "{spans:?}"
            );
            for (one, other) in
                (0..spans.len()).flat_map(|one| (0..spans.len()).map(move |other| (one, other)))
            {
                let is_linked = constraints.contains(&VersionConstraint {
                    key: 0,
                    earlier: one as u32,
                    later: other as u32,
                });
                let is_between =
                    (0..spans.len()).any(|middle| is_before(one, middle) && is_before(middle, other));
                assert_eq!(is_linked, is_before(one, other) && !is_between, "{spans:?}: {one} and {other}");
            }
        }
    }
}
