//! What is wrong with a history: anomalies by their names, each with some of its cases told.

use super::models::NameSet;
use super::parse::{INITIAL, MicroAction, MicroOp, Transactions, WriteKind};
use crate::verdict::Location;
use std::collections::BTreeMap;
use trace::Value;

/// One case of an anomaly.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AnomalyCase {
    /// What happened, in full sentences, with `T1`, `T2`, ... for the transactions.
    pub reason: String,
    /// The transactions, in the order of their numbers in `says`.
    pub transactions: Vec<u32>,
}

/// All anomalies of a history.
#[derive(Debug, Default)]
pub struct FoundAnomalies {
    /// Of each: how many cases there are, and the first of them.
    by_name: BTreeMap<String, (u64, Vec<AnomalyCase>)>,
    cases_max: usize,
}

impl FoundAnomalies {
    /// None yet. So many cases of each are kept.
    #[must_use]
    pub fn new(cases_max: usize) -> Self {
        Self { by_name: BTreeMap::new(), cases_max }
    }

    /// One more case; it is told only when it is kept.
    pub fn add(&mut self, name: &str, transactions: &[u32], describe: impl FnOnce() -> String) {
        let cases_max = self.cases_max;
        let (count, cases) = self.by_name.entry(name.to_owned()).or_default();
        *count += 1;
        if cases.len() < cases_max {
            cases.push(AnomalyCase { reason: describe(), transactions: transactions.to_vec() });
        }
    }

    /// The names of all.
    #[must_use]
    pub fn names(&self) -> NameSet {
        self.by_name.keys().cloned().collect()
    }

    /// How many cases there are of an anomaly, and those that are kept.
    #[must_use]
    pub fn cases(&self, name: &str) -> (u64, &[AnomalyCase]) {
        self.by_name.get(name).map_or((0, &[]), |(count, cases)| (*count, cases))
    }
}

/// Elements of a long list that are shown at its end.
const LIST_ITEMS_SHOWN_MAX: usize = 6;

/// A value as it is told: of a long list the end, where what is new stands.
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

/// A list as it is told.
#[must_use]
pub fn format_list(items: &[Value]) -> String {
    let from = items.len().saturating_sub(LIST_ITEMS_SHOWN_MAX + 1);
    format_value(&Value::List(items[from..].to_vec()))
}

impl Transactions<'_> {
    fn describe_micro_op(&self, micro_op: &MicroOp<'_>) -> String {
        let key = self.key(micro_op.key);
        match (micro_op.action, self.write_kind) {
            (MicroAction::WriteInfo(write), WriteKind::Append) => {
                format!("append {} to {key}", format_value(&self.value_of(write)))
            }
            (MicroAction::WriteInfo(write), WriteKind::Set) => {
                format!("write {} to {key}", format_value(&self.value_of(write)))
            }
            (MicroAction::Read(None), _) => format!("read {key}"),
            (MicroAction::Read(Some(read)), WriteKind::Append) if *read == INITIAL => {
                format!("read [] from {key}")
            }
            (MicroAction::Read(Some(read)), _) => format!("read {} from {key}", format_value(read)),
        }
    }

    /// The transactions of a case, one a line: `T1 is c1's transaction on n1 (3 to 5 ms): append 1 to x.`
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

    /// The places of transactions, in order.
    #[must_use]
    pub fn locations(&self, transactions: &[u32]) -> Vec<Location> {
        let mut locations: Vec<Location> =
            transactions.iter().flat_map(|&txn| self.operation(txn).locations()).collect();
        locations.sort_unstable();
        locations.dedup();
        locations
    }
}
