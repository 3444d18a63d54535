//! Collects the anomalies of a history by name, and describes the first few cases of each.

use super::component::Hop;
use super::graph::Relation;
use super::models::NameSet;
use super::parse::{INITIAL, MicroAction, MicroOp, Transactions, WriteKind};
use crate::verdict::{FindingSubject, Location};
use std::collections::BTreeMap;
use trace::Value;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AnomalyCase {
    /// An explanation in full sentences, which calls the transactions `T1`, `T2` and so on.
    pub reason: String,
    /// The transactions that `T1`, `T2` and so on refer to.
    pub transactions: Vec<u32>,
    /// The dependencies between them, if the anomaly is a cycle.
    pub hops: Vec<Hop>,
}

#[derive(Debug, Default)]
pub struct FoundAnomalies {
    /// The total number of cases of each anomaly, and the first `cases_max` of them.
    by_name: BTreeMap<String, (u64, Vec<AnomalyCase>)>,
    cases_max: usize,
    /// The order of versions rests on the absence of these anomalies. So the cases rule out only models that
    /// forbid all of them.
    pub assumed_absent: NameSet,
}

impl FoundAnomalies {
    #[must_use]
    pub fn new(cases_max: usize) -> Self {
        Self { by_name: BTreeMap::new(), cases_max, assumed_absent: NameSet::new() }
    }

    /// Counts a case. `describe` runs only if the case is stored.
    pub fn add(&mut self, name: &str, transactions: &[u32], describe: impl FnOnce() -> String) {
        self.add_case(name, || AnomalyCase {
            reason: describe(),
            transactions: transactions.to_vec(),
            hops: Vec::new(),
        });
    }

    pub fn add_case(&mut self, name: &str, case: impl FnOnce() -> AnomalyCase) {
        let cases_max = self.cases_max;
        let (count, cases) = self.by_name.entry(name.to_owned()).or_default();
        *count += 1;
        if cases.len() < cases_max {
            cases.push(case());
        }
    }

    #[must_use]
    pub fn names(&self) -> NameSet {
        self.by_name.keys().cloned().collect()
    }

    /// Returns the total number of cases of an anomaly, which can be more than the stored ones.
    #[must_use]
    pub fn count(&self, name: &str) -> u64 {
        self.by_name.get(name).map_or(0, |(count, _)| *count)
    }

    pub fn cases(&self, name: &str) -> &[AnomalyCase] {
        self.by_name.get(name).map_or(&[], |(_, cases)| cases)
    }
}

const LIST_ITEMS_SHOWN_MAX: usize = 6;

/// Formats a value. A long list is cut to its end, where the newest elements are.
#[must_use]
pub fn format_value(value: &Value) -> String {
    match value {
        Value::List(items) if items.len() > LIST_ITEMS_SHOWN_MAX => {
            let last: Vec<String> =
                items[items.len() - LIST_ITEMS_SHOWN_MAX..].iter().map(Value::to_json).collect();
            format!("[... {}]", last.join(", "))
        }
        other => other.to_json(),
    }
}

#[must_use]
pub fn format_list(items: &[Value]) -> String {
    let from = items.len().saturating_sub(LIST_ITEMS_SHOWN_MAX + 1);
    format_value(&Value::List(items[from..].to_vec()))
}

impl Transactions<'_> {
    fn describe_micro_op(&self, micro_op: &MicroOp<'_>) -> String {
        let key = self.key(micro_op.key);
        match (micro_op.action, self.write_kind) {
            (MicroAction::Write(write), WriteKind::Append) => {
                format!("append {} to {key}", format_value(&self.value_of(write)))
            }
            (MicroAction::Write(write), WriteKind::Set) => {
                format!("write {} to {key}", format_value(&self.value_of(write)))
            }
            (MicroAction::Read(None), _) => format!("read {key}"),
            (MicroAction::Read(Some(read)), WriteKind::Append) if *read == INITIAL => {
                format!("read [] from {key}")
            }
            (MicroAction::Read(Some(read)), _) => format!("read {} from {key}", format_value(read)),
        }
    }

    /// Describes one transaction per line: `T1 is c1's transaction on n1 (3 to 5 ms): append 1 to x.`
    #[must_use]
    pub fn describe(&self, transactions: &[u32]) -> String {
        let lines = (1..).zip(transactions).map(|(number, &txn)| {
            let micro_ops: Vec<String> =
                self.micro_ops_of(txn).iter().map(|micro_op| self.describe_micro_op(micro_op)).collect();
            let operation = self.operation(txn);
            let status = if operation.is_failed() { ", which failed" } else { "" };
            format!("T{number} is {}{status}: {}.", self.history.describe(operation), micro_ops.join(", "))
        });
        lines.collect::<Vec<_>>().join("\n")
    }

    /// In a cycle with a missed write, the writer's response made the promise, and the reader shows that it is broken.
    #[must_use]
    pub fn subject(&self, case: &AnomalyCase) -> FindingSubject {
        let misses = case.hops.iter().filter(|hop| hop.relation == Relation::ReadWrite);
        let Some(miss) = misses.max_by_key(|hop| self.operation(hop.from).returned) else {
            return FindingSubject::default();
        };
        let write = self.micro_ops_of(miss.to).iter().rev().find_map(|micro_op| match micro_op.action {
            MicroAction::Write(write) if micro_op.key == miss.key => Some(write),
            MicroAction::Write(_) | MicroAction::Read(_) => None,
        });
        FindingSubject {
            key: Some(self.key_value(miss.key).clone()),
            value: write.map(|write| self.value_of(write)),
            promise: self.operation(miss.to).returned,
            symptom: self.operation(miss.from).returned,
        }
    }

    /// Returns the sorted call and return locations of the transactions.
    #[must_use]
    pub fn locations(&self, transactions: &[u32]) -> Vec<Location> {
        let mut locations: Vec<Location> =
            transactions.iter().flat_map(|&txn| self.operation(txn).locations()).collect();
        locations.sort_unstable();
        locations.dedup();
        locations
    }
}
