//! Turns the dependency graph and the anomalies of either transaction check into an explained verdict.

use super::anomalies::{AnomalyCase, FoundAnomalies};
use super::component::{Component, Hop};
use super::cycles::{Cycle, CycleSearch};
use super::graph::{DependencyGraph, Relation, TxnMoment};
use super::models::{self, NameSet, SUFFIXES};
use super::parse::{TransactionStatus, Transactions};
use super::requirements::IsolationRequirements;
use crate::budget::Budget;
use crate::phrases::join_and;
use crate::verdict::{Anomaly, Failure, Finding, Verdict};
use trace::Value;

/// These two pseudo-anomalies make the verdict unknown rather than a failure.
const EMPTY_GRAPH: &str = "empty-transaction-graph";
const SEARCH_TIMEOUT: &str = "cycle-search-timeout";
/// This anomaly is a violation under all settings.
pub const MALFORMED_REPLY: &str = "malformed-reply";

/// Ranks and explains the data dependencies that a check has inferred.
pub trait Dependencies {
    /// Returns the data dependencies, strongest (most certain) first.
    fn precedence(&self) -> [Relation; 3];

    /// Explains a data dependency on a key, without a full stop. The names are the labels of `from` and `to`.
    fn explain(
        &self,
        from: u32,
        to: u32,
        relation: Relation,
        key: u32,
        from_name: &str,
        to_name: &str,
    ) -> String;
}

/// Searches the graph for cycles, and builds the finding from them and the anomalies already `found`.
#[must_use]
pub fn check_graph(
    txns: &Transactions<'_>,
    requirements: &IsolationRequirements,
    mut graph: DependencyGraph,
    mut found: FoundAnomalies,
    dependencies: &dyn Dependencies,
) -> Finding {
    for (txn, reason) in &txns.malformed_responses {
        found.add(MALFORMED_REPLY, &[*txn], || {
            format!("The response to T1 doesn't match its request: {reason}.")
        });
    }
    let required_time = requirements.time_relation();
    let time = if txns.history.is_timed { required_time } else { required_time.map(|_| Relation::Process) };
    link_time(txns, time, &mut graph);
    if graph.edges.is_empty() {
        found.add(EMPTY_GRAPH, &[], String::new);
    }
    let mut checker = IsolationChecker { txns, requirements, dependencies, found, time };
    checker.find_cycles(&graph);
    let is_untimed = required_time == Some(Relation::Realtime) && !txns.history.is_timed;
    requirements.add_blind_spots(checker.finding(is_untimed))
}

/// Adds the edges of process order or real-time order.
fn link_time(txns: &Transactions<'_>, time: Option<Relation>, graph: &mut DependencyGraph) {
    let is_committed = |txn: &u32| txns.status(*txn) == TransactionStatus::Committed;
    let not_aborted = (0..graph.transactions).filter(|txn| txns.status(*txn) != TransactionStatus::Aborted);
    match time {
        Some(Relation::Realtime) => {
            let called = |txn: u32| TxnMoment { location: txns.operation(txn).called.0, transaction: txn };
            let returned =
                |txn: u32| Some(TxnMoment { location: txns.operation(txn).returned?.0, transaction: txn });
            let mut calls = Vec::from_iter(not_aborted.clone().map(called));
            let mut returns = Vec::from_iter(not_aborted.filter(is_committed).filter_map(returned));
            calls.sort_unstable();
            returns.sort_unstable();
            graph.link_realtime(&calls, &returns);
        }
        Some(_) => {
            let mut last: Vec<Option<u32>> = vec![None; txns.history.processes.len()];
            for txn in not_aborted {
                let operation = txns.operation(txn);
                let Some(last) = last.get_mut(operation.process as usize) else { continue };
                let is_after = |before: &u32| {
                    txns.operation(*before).returned.is_none_or(|location| location <= operation.called)
                };
                if let Some(before) = last.filter(is_after) {
                    graph.link(before, txn, Relation::Process, super::graph::NO_KEY);
                }
                if is_committed(&txn) {
                    *last = Some(txn);
                }
            }
        }
        None => {}
    }
}

struct IsolationChecker<'a> {
    txns: &'a Transactions<'a>,
    requirements: &'a IsolationRequirements,
    dependencies: &'a dyn Dependencies,
    found: FoundAnomalies,
    time: Option<Relation>,
}

impl IsolationChecker<'_> {
    fn find_cycles(&mut self, graph: &DependencyGraph) {
        let mut budget = Budget::new(self.requirements.budget);
        let mut components = Component::find_all(graph, self.dependencies.precedence());
        let mut known = Vec::new();
        for component in &components {
            let mut search = CycleSearch::new(component, &mut budget);
            let cycles = search.find_all(self.time);
            if search.is_exhausted {
                self.found.add(SEARCH_TIMEOUT, &[], String::new);
            }
            cycles.iter().for_each(|cycle| self.record_cycle(component, cycle));
            known.push(cycles);
        }
        // Weaker dependencies need a second pass, because they matter only if they rule out more than the
        // first pass did.
        for (component, cycles) in components.iter_mut().zip(&known) {
            component.restore_weaker_edges();
            let names = self.found.names();
            let is_informative = |name: &str| self.is_informative(&names, name);
            let additional =
                CycleSearch::new(component, &mut budget).find_additional(self.time, cycles, is_informative);
            additional.iter().for_each(|cycle| self.record_cycle(component, cycle));
        }
    }

    /// Returns whether an anomaly would be the first violation, or would rule out a model that `names`
    /// doesn't.
    fn is_informative(&self, names: &NameSet, name: &str) -> bool {
        let proscribed = &self.requirements.proscribed;
        let is_first = proscribed.contains(name) && names.is_disjoint(proscribed);
        is_first || models::rules_out_more(names, name)
    }

    fn record_cycle(&mut self, component: &Component, cycle: &Cycle) {
        let mut hops = component.to_graph_ids(&cycle.hops);
        // The explanation starts with the transaction that was called first.
        let first = (0..hops.len()).min_by_key(|position| hops[*position].from).unwrap_or(0);
        hops.rotate_left(first);
        let transactions: Vec<u32> = hops.iter().map(|hop| hop.from).collect();
        let is_skew = is_write_skew(&hops);
        let reason = self.describe_cycle(&hops, is_skew);
        let case = AnomalyCase { reason, transactions, hops };
        self.found.add_case(&cycle.name, || case.clone());
        if is_skew && self.requirements.anomalies.contains("write-skew") {
            self.found.add_case("write-skew", || case);
        }
    }

    fn describe_cycle(&self, hops: &[Hop], is_skew: bool) -> String {
        let name = |position: usize| format!("T{}", position % hops.len() + 1);
        let mut text = String::new();
        for (position, hop) in hops.iter().enumerate() {
            let from = name(position);
            let to = name(position + 1);
            let reason = self.describe_hop(hop, &from, &to);
            text += &format!("{reason}, so {from} came before {to}.\n");
        }
        let cycle = (0..=hops.len()).map(name).collect::<Vec<_>>().join(" → ");
        text +=
            &format!("This is a cycle ({cycle}), so no order of these transactions explains what they read.");
        if is_skew {
            text += WRITE_SKEW;
        }
        text
    }

    fn describe_hop(&self, hop: &Hop, from: &str, to: &str) -> String {
        let client = |txn: u32| self.txns.history.client(self.txns.operation(txn));
        let is_same_client = client(hop.from) == client(hop.to);
        match hop.relation {
            Relation::Process | Relation::Realtime if is_same_client => {
                format!("{} started {to} after {from} had returned", client(hop.from))
            }
            Relation::Process | Relation::Realtime => {
                let first = self.txns.operation(hop.from);
                let second = self.txns.operation(hop.to);
                match first.returned_at {
                    Some(time) if time < second.called_at => {
                        format!(
                            "{from} had returned (at {time}) before {to} started (at {})",
                            second.called_at
                        )
                    }
                    _ => format!("{from} had returned before {to} started"),
                }
            }
            relation => self.dependencies.explain(hop.from, hop.to, relation, hop.key, from, to),
        }
    }

    fn finding(&self, is_untimed: bool) -> Finding {
        let found = self.found.names();
        let is_violation =
            |name: &&String| self.requirements.proscribed.contains(*name) || *name == MALFORMED_REPLY;
        let is_inconclusive = |name: &String| name == EMPTY_GRAPH || name == SEARCH_TIMEOUT;
        let violations: NameSet = found.iter().filter(is_violation).cloned().collect();
        let reported: NameSet =
            found.iter().filter(|name| is_violation(name) || is_inconclusive(name)).cloned().collect();
        let impossible_models = if reported.is_empty() {
            NameSet::new()
        } else {
            models::weakest_impossible(&found, &self.found.assumed_absent)
        };
        let verdict = if !violations.is_empty() {
            Verdict::Fail(self.failure(&violations, &impossible_models))
        } else if let Some(reason) = self.unknown_reason(&reported, is_untimed) {
            Verdict::Unknown { reason }
        } else {
            Verdict::Pass
        };
        let count = |status| Value::Int(i64::try_from(self.txns.count(status)).unwrap_or(i64::MAX));
        let cases = |name: &String| Value::Int(i64::try_from(self.found.count(name)).unwrap_or(i64::MAX));
        let others: NameSet = found.difference(&reported).cloned().collect();
        let subject = self.first_case(&violations).map(|case| self.txns.subject(case)).unwrap_or_default();
        Finding { subject: Box::new(subject), ..Finding::new(verdict) }
            .with("anomaly_types", names_value(&reported))
            .with("not", names_value(&impossible_models))
            .with("anomalies", Value::Map(reported.iter().map(|name| (name.clone(), cases(name))).collect()))
            .with("also", names_value(&others))
            .with("transactions", count(TransactionStatus::Committed))
            .with("open", count(TransactionStatus::Open))
            .with("aborted", count(TransactionStatus::Aborted))
    }

    /// Returns the case that the failure message explains.
    fn first_case(&self, violations: &NameSet) -> Option<&AnomalyCase> {
        by_severity(violations).iter().find_map(|name| self.found.cases(name).first())
    }

    fn unknown_reason(&self, reported: &NameSet, is_untimed: bool) -> Option<String> {
        let required = self.requirements.describe();
        if reported.contains(EMPTY_GRAPH) {
            return Some(
                "the history shows no order between any two transactions, so there is nothing to judge"
                    .to_owned(),
            );
        }
        if reported.contains(SEARCH_TIMEOUT) {
            let exhausted = crate::budget::BudgetExhausted { limit: self.requirements.budget };
            return Some(format!("no cycle that violates {required} was found, but {}", exhausted.reason()));
        }
        let unjudged = self.requirements.unjudged_models();
        if !unjudged.is_empty() {
            let models = join_and(&unjudged, "");
            return Some(format!(
                "this check can't judge {models}, because no anomaly of transactions violates it"
            ));
        }
        if !self.requirements.unjudged_anomalies.is_empty() {
            let anomalies = join_and(&self.requirements.unjudged_anomalies, "");
            return Some(format!("this check doesn't look for {anomalies}; nothing else is wrong"));
        }
        is_untimed.then(|| {
            format!(
                "{required} depends on real time, but the history doesn't contain the order of calls; nothing else is wrong"
            )
        })
    }

    fn failure(&self, violations: &NameSet, impossible_models: &NameSet) -> Failure {
        let mut anomalies = Vec::new();
        for name in by_severity(violations) {
            for case in self.found.cases(&name) {
                let reason = format!("{}\n{}", self.txns.describe(&case.transactions), case.reason);
                anomalies.push(Anomaly {
                    name: name.clone(),
                    reason,
                    witness: self.txns.locations(&case.transactions),
                });
            }
        }
        let first = anomalies.first().cloned().unwrap_or(Anomaly {
            name: String::new(),
            reason: String::new(),
            witness: Vec::new(),
        });
        let is_skew = first.name.starts_with("G2-item")
            && self.first_case(violations).is_some_and(|case| is_write_skew(&case.hops));
        let reason = format!(
            "The history has {}, which {}.\n{}\n{}",
            if is_skew { format!("a write skew ({})", first.name) } else { describe_anomaly(&first.name) },
            self.requirements.violation_phrase(),
            first.reason,
            describe_ruled_out(impossible_models)
        );
        Failure { reason, witness: first.witness, anomalies }
    }
}

fn describe_ruled_out(impossible_models: &NameSet) -> String {
    if impossible_models.is_empty() {
        return "No consistency model allows this.".to_owned();
    }
    let models: Vec<&str> =
        impossible_models.iter().map(String::as_str).chain(["every stronger model"]).collect();
    format!("This rules out {}.", join_and(&models, ""))
}

/// Describes an anomaly in plain words, and adds its name if that differs: `an aborted read (G1a)`,
/// `a lost update`.
fn describe_anomaly(name: &str) -> String {
    let level = SUFFIXES.iter().rposition(|suffix| name.ends_with(suffix)).unwrap_or(0);
    let cycle = ["a cycle", "a cycle in process order", "a cycle in real time"][level];
    let meaning = match name.strip_suffix(SUFFIXES[level]).unwrap_or(name) {
        "G0" => format!("{cycle} of writes"),
        "G1a" => "an aborted read".to_owned(),
        "G1b" => "an intermediate read".to_owned(),
        "G1c" => format!("{cycle} of writes and reads"),
        "G-single-item" => format!("{cycle} with one missed write"),
        "G-nonadjacent-item" => format!("{cycle} with missed writes that don't follow each other"),
        "G2-item" => format!("{cycle} with missed writes that follow each other"),
        "internal" => "a transaction that contradicts itself".to_owned(),
        "future-read" => "a read of a value that its own transaction wrote later".to_owned(),
        "thin-air-read" => "a read of a value that no transaction wrote".to_owned(),
        "duplicate-elements" => "a duplicate element".to_owned(),
        "incompatible-order" => "reads that contradict each other".to_owned(),
        "cyclic-versions" => "a cycle of versions".to_owned(),
        "malformed-reply" => "a malformed response".to_owned(),
        other => return format!("a {}", other.replace('-', " ")),
    };
    format!("{meaning} ({name})")
}

const WRITE_SKEW: &str = " In a write skew, each transaction reads a value that the other one changes.";

/// In a write skew, each of two transactions reads a different key that the other one changes.
fn is_write_skew(hops: &[Hop]) -> bool {
    let [first, second] = hops else { return false };
    first.relation == Relation::ReadWrite && second.relation == Relation::ReadWrite && first.key != second.key
}

/// Anomalies within one transaction are reported before those that involve several.
const REPORT_ORDER: [&str; 11] = [
    MALFORMED_REPLY,
    "thin-air-read",
    "duplicate-elements",
    "internal",
    "future-read",
    "G1a",
    "G1b",
    "incompatible-order",
    "dirty-update",
    "cyclic-versions",
    "lost-update",
];

fn by_severity(names: &NameSet) -> Vec<String> {
    let rank =
        |name: &str| REPORT_ORDER.iter().position(|known| *known == name).unwrap_or(REPORT_ORDER.len());
    let level = |name: &str| SUFFIXES.iter().rposition(|suffix| name.ends_with(suffix));
    let kinds = ["G0", "G1c", "G-single", "G-nonadjacent", "G2"];
    let kind = |name: &str| kinds.iter().position(|kind| name.starts_with(kind));
    let mut names: Vec<String> = names.iter().cloned().collect();
    names.sort_by_key(|name| (rank(name), level(name), kind(name)));
    names
}

fn names_value(names: &NameSet) -> Value {
    Value::List(names.iter().map(Value::text).collect())
}
