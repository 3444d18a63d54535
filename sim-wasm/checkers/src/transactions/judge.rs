//! What both checks of transactions share: their settings, the search for cycles, the verdict, and its words.

use super::component::{Component, Hop};
use super::cycles::{Cycle, Search};
use super::found::Found;
use super::graph::{Graph, Relation};
use super::models::{self, Names, SUFFIXES};
use super::reading::{TransactionStatus, Transactions};
use crate::budget::Budget;
use crate::verdict::{Anomaly, Failure, Finding, Malformed, Verdict};
use crate::words::listed;
use trace::{Setting, SettingType, Settings, Value, settings::count};

/// What may be set about both.
pub const SETTINGS: [Setting; 4] = [MODELS, ANOMALIES, BUDGET, CYCLES_MAX];

/// The models.
pub const MODELS: Setting = Setting {
    name: "models",
    value_type: SettingType::Words,
    description: "The consistency models that must hold, such as `serializable` or Adya's `PL-3`. Without models and anomalies, the \
           check uses `strict-serializable`.",
};

/// The anomalies.
pub const ANOMALIES: Setting = Setting {
    name: "anomalies",
    value_type: SettingType::Words,
    description: "Anomalies that must not happen, such as `G1a`, or groups of them, such as `G1`. You can use them instead of models, or \
           in addition.",
};

/// The budget.
pub const BUDGET: Setting = count(
    "budget",
    20_000_000,
    (1, 1_000_000_000_000),
    "The most steps that all searches for cycles may take together.",
);

/// How much is told.
pub const CYCLES_MAX: Setting = count(
    "cycles_max",
    3,
    (1, 1_000),
    "How many cases of each anomaly to describe. All of them are counted.",
);

/// What is asked.
#[derive(Debug)]
pub struct Request {
    /// The models, by the names under which they are known here.
    models: Vec<&'static str>,
    /// The anomalies by name.
    anomalies: Names,
    /// All that must not be.
    proscribed: Names,
    budget: u64,
    /// Cases of each anomaly that are told.
    pub cases_max: usize,
}

/// Found, but no fault: nobody can say.
const EMPTY: &str = "empty-transaction-graph";
const TIMEOUT: &str = "cycle-search-timeout";
/// A fault whatever is asked.
pub const MALFORMED_REPLY: &str = "malformed-reply";

impl Request {
    /// What was set.
    ///
    /// # Errors
    /// When there is no such model or anomaly.
    pub fn read(settings: &Settings) -> Result<Self, Malformed> {
        let mut models = Vec::new();
        for name in settings.words("models") {
            models.push(models::model(name).map_err(Malformed::whole)?);
        }
        let mut anomalies = Names::new();
        for name in settings.words("anomalies") {
            models::anomaly(name).map_err(Malformed::whole)?;
            anomalies.insert(name.to_owned());
        }
        if models.is_empty() && anomalies.is_empty() {
            models.push("strict-serializable");
        }
        let proscribed = models::proscribed_by(&models).union(&models::signs(&anomalies)).cloned().collect();
        let cases_max = usize::try_from(settings.count("cycles_max")).unwrap_or(usize::MAX);
        Ok(Self { models, anomalies, proscribed, budget: settings.count("budget"), cases_max })
    }

    /// Which order of time matters to what is asked. One of real time has that of each process in it.
    fn time(&self) -> Option<Relation> {
        let needs = |suffix: &str| self.proscribed.iter().any(|name| name.ends_with(suffix));
        let [_, process, realtime] = SUFFIXES;
        match (needs(realtime), needs(process)) {
            (true, _) => Some(Relation::Realtime),
            (_, true) => Some(Relation::Process),
            _ => None,
        }
    }

    fn describe(&self) -> String {
        let names = self.models.iter().copied().chain(self.anomalies.iter().map(String::as_str));
        listed(&names.collect::<Vec<_>>(), "nothing")
    }

    /// What an anomaly breaks: `serializable doesn't allow`.
    fn broken(&self) -> String {
        match self.models.as_slice() {
            [] => "must not happen here".to_owned(),
            [model] => format!("{model} doesn't allow"),
            models => format!("{} don't allow", listed(models, "nothing")),
        }
    }
}

/// How a check tells the relations that it found.
pub trait Dependencies {
    /// The relations of data, the surest first.
    fn order(&self) -> [Relation; 3];

    /// Why one transaction came before another by a relation of data on a key, without a full stop. `names` are those of the two.
    fn explain(&self, from: u32, to: u32, relation: Relation, key: u32, names: (&str, &str)) -> String;
}

/// Searches the graph, and says what comes of all that was found.
#[must_use]
pub fn judge(
    all: &Transactions<'_>,
    request: &Request,
    mut graph: Graph,
    mut found: Found,
    dependencies: &dyn Dependencies,
) -> Finding {
    for (by, reason) in &all.misfits {
        found.add(MALFORMED_REPLY, &[*by], || {
            format!("The response to T1 doesn't match its request: {reason}.")
        });
    }
    let required_time = request.time();
    let time = if all.history.is_timed { required_time } else { required_time.map(|_| Relation::Process) };
    link_time(all, time, &mut graph);
    if graph.edges.is_empty() {
        found.add(EMPTY, &[], String::new);
    }
    let mut judging = Judging { all, request, dependencies, found, time };
    judging.cycles(&graph);
    let is_untimed = required_time == Some(Relation::Realtime) && !all.history.is_timed;
    judging.finding(is_untimed)
}

/// The order of processes, or of real time.
fn link_time(all: &Transactions<'_>, time: Option<Relation>, graph: &mut Graph) {
    let committed = || {
        (0_u32..).zip(&all.all).filter(|(_, transaction)| transaction.status == TransactionStatus::Committed)
    };
    match time {
        Some(Relation::Realtime) => {
            let happened = (0_u32..)
                .zip(&all.all)
                .filter(|(_, transaction)| transaction.status != TransactionStatus::Aborted);
            let mut calls: Vec<(u32, u32)> =
                happened.map(|(by, _)| (all.operation(by).called.0, by)).collect();
            let returned = |by: u32| all.operation(by).returned.map(|location| (location.0, by));
            let mut returns: Vec<(u32, u32)> = committed().filter_map(|(by, _)| returned(by)).collect();
            calls.sort_unstable();
            returns.sort_unstable();
            graph.realtime(&calls, &returns);
        }
        Some(_) => {
            let mut last: Vec<Option<u32>> = vec![None; all.history.processes.len()];
            for (by, _) in committed() {
                let operation = all.operation(by);
                let Some(last) = last.get_mut(operation.process as usize) else { continue };
                let is_after = |before: &u32| {
                    all.operation(*before).returned.is_none_or(|location| location <= operation.called)
                };
                if let Some(before) = last.filter(is_after) {
                    graph.link(before, by, Relation::Process, super::graph::NO_KEY);
                }
                *last = Some(by);
            }
        }
        None => {}
    }
}

struct Judging<'a> {
    all: &'a Transactions<'a>,
    request: &'a Request,
    dependencies: &'a dyn Dependencies,
    found: Found,
    time: Option<Relation>,
}

impl Judging<'_> {
    fn cycles(&mut self, graph: &Graph) {
        let mut budget = Budget::of(self.request.budget);
        let mut components = Component::all(graph, self.dependencies.order());
        let mut known = Vec::new();
        for component in &components {
            let mut search = Search::new(component, &mut budget);
            let cycles = search.all(self.time);
            if search.is_spent {
                self.found.add(TIMEOUT, &[], String::new);
            }
            cycles.iter().for_each(|cycle| self.keep(component, cycle));
            known.push(cycles);
        }
        // Only now is it known what is ruled out anyway.
        for (component, cycles) in components.iter_mut().zip(&known) {
            component.unsift();
            let names = self.found.names();
            let is_informative = |name: &str| self.is_informative(&names, name);
            let further = Search::new(component, &mut budget).further(self.time, cycles, is_informative);
            further.iter().for_each(|cycle| self.keep(component, cycle));
        }
    }

    /// Whether an anomaly would rule out a model, or fail what is asked, where all those found do not.
    fn is_informative(&self, names: &Names, name: &str) -> bool {
        let proscribed = &self.request.proscribed;
        let is_first = proscribed.contains(name) && names.is_disjoint(proscribed);
        is_first || models::rules_out_more(names, name)
    }

    fn keep(&mut self, component: &Component, cycle: &Cycle) {
        let mut hops = component.in_graph(&cycle.hops);
        // It is told from what was called first.
        let first = (0..hops.len()).min_by_key(|at| hops[*at].from).unwrap_or(0);
        hops.rotate_left(first);
        let transactions: Vec<u32> = hops.iter().map(|hop| hop.from).collect();
        let is_skew = is_write_skew(&hops);
        let reason = self.describe_cycle(&hops, is_skew);
        self.found.add(&cycle.name, &transactions, || reason.clone());
        if is_skew && self.request.anomalies.contains("write-skew") {
            self.found.add("write-skew", &transactions, || reason);
        }
    }

    fn describe_cycle(&self, hops: &[Hop], is_skew: bool) -> String {
        let name = |at: usize| format!("T{}", at % hops.len() + 1);
        let mut text = String::new();
        for (at, hop) in hops.iter().enumerate() {
            let (from, to) = (name(at), name(at + 1));
            let why = self.why(hop, (&from, &to));
            text += &format!("{why}, so {from} came before {to}.\n");
        }
        text += "This is a cycle, so no order of these transactions explains what they read.";
        if is_skew {
            text += " It is a write skew: each transaction read a value that the other one changed.";
        }
        text
    }

    fn why(&self, hop: &Hop, (from, to): (&str, &str)) -> String {
        let client = |by: u32| self.all.history.client(self.all.operation(by));
        let same = client(hop.from) == client(hop.to);
        match hop.relation {
            Relation::Process | Relation::Realtime if same => {
                format!("{} started {to} after {from} had returned", client(hop.from))
            }
            Relation::Process | Relation::Realtime => {
                let (one, other) = (self.all.operation(hop.from), self.all.operation(hop.to));
                match one.returned_at {
                    Some(at) if at < other.called_at => {
                        format!("{from} had returned (at {at}) before {to} started (at {})", other.called_at)
                    }
                    _ => format!("{from} had returned before {to} started"),
                }
            }
            relation => self.dependencies.explain(hop.from, hop.to, relation, hop.key, (from, to)),
        }
    }

    fn finding(&self, is_untimed: bool) -> Finding {
        let all = self.found.names();
        let is_fault = |name: &&String| self.request.proscribed.contains(*name) || *name == MALFORMED_REPLY;
        let is_open = |name: &String| name == EMPTY || name == TIMEOUT;
        let faults: Names = all.iter().filter(is_fault).cloned().collect();
        let reported: Names = all.iter().filter(|name| is_fault(name) || is_open(name)).cloned().collect();
        let not = if reported.is_empty() { Names::new() } else { models::weakest_impossible(&all) };
        let verdict = if !faults.is_empty() {
            Verdict::Fail(self.failure(&faults, &not))
        } else if let Some(why) = self.unknown(&reported, is_untimed) {
            Verdict::Unknown { why }
        } else {
            Verdict::Pass
        };
        let count = |status| Value::Int(i64::try_from(self.all.count(status)).unwrap_or(i64::MAX));
        let cases = |name: &String| Value::Int(i64::try_from(self.found.cases(name).0).unwrap_or(i64::MAX));
        let also: Names = all.difference(&reported).cloned().collect();
        Finding::of(verdict)
            .with("anomaly_types", words(&reported))
            .with("not", words(&not))
            .with("anomalies", Value::Map(reported.iter().map(|name| (name.clone(), cases(name))).collect()))
            .with("also", words(&also))
            .with("transactions", count(TransactionStatus::Committed))
            .with("open", count(TransactionStatus::Open))
            .with("aborted", count(TransactionStatus::Aborted))
    }

    fn unknown(&self, reported: &Names, is_untimed: bool) -> Option<String> {
        let required = self.request.describe();
        if reported.contains(EMPTY) {
            return Some(
                "no two committed transactions are related by a key or by time, so there is nothing to judge"
                    .to_owned(),
            );
        }
        if reported.contains(TIMEOUT) {
            let spent = crate::budget::Spent { limit: self.request.budget };
            return Some(format!("no cycle that violates {required} was found, but {}", spent.why()));
        }
        if self.request.proscribed.is_empty() {
            return Some(format!(
                "this check can't judge {required}, because no anomaly of transactions violates it"
            ));
        }
        is_untimed.then(|| {
            format!(
                "{required} depends on real time, but the history doesn't contain the order of calls; nothing else is wrong"
            )
        })
    }

    fn failure(&self, faults: &Names, not: &Names) -> Failure {
        let mut anomalies = Vec::new();
        for name in by_severity(faults) {
            for case in self.found.cases(&name).1 {
                let reason = format!("{}\n{}", self.all.introduced(&case.transactions), case.reason);
                anomalies.push(Anomaly {
                    name: name.clone(),
                    reason,
                    witness: self.all.locations(&case.transactions),
                });
            }
        }
        let first = anomalies.first().cloned().unwrap_or(Anomaly {
            name: String::new(),
            reason: String::new(),
            witness: Vec::new(),
        });
        let reason = format!(
            "The history has {}, which {}.\n{}\n{}",
            meaning(&first.name),
            self.request.broken(),
            first.reason,
            ruled_out(not)
        );
        Failure { reason, witness: first.witness, anomalies }
    }
}

fn ruled_out(not: &Names) -> String {
    if not.is_empty() {
        return "No consistency model allows this.".to_owned();
    }
    let models: Vec<&str> = not.iter().map(String::as_str).chain(["every stronger model"]).collect();
    format!("This rules out {}.", listed(&models, ""))
}

/// An anomaly in plain words and, where that differs, by its name: `an aborted read (G1a)`, `a lost update`.
fn meaning(name: &str) -> String {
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

/// Two transactions each of which read what the other changed, on two keys.
fn is_write_skew(hops: &[Hop]) -> bool {
    let [one, other] = hops else { return false };
    one.relation == Relation::ReadWrite && other.relation == Relation::ReadWrite && one.key != other.key
}

/// The order in which anomalies are told: what can be seen in one transaction before what takes several.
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

fn by_severity(names: &Names) -> Vec<String> {
    let rank =
        |name: &str| REPORT_ORDER.iter().position(|known| *known == name).unwrap_or(REPORT_ORDER.len());
    let level = |name: &str| SUFFIXES.iter().rposition(|suffix| name.ends_with(suffix));
    let kinds = ["G0", "G1c", "G-single", "G-nonadjacent", "G2"];
    let kind = |name: &str| kinds.iter().position(|kind| name.starts_with(kind));
    let mut names: Vec<String> = names.iter().cloned().collect();
    names.sort_by_key(|name| (rank(name), level(name), kind(name)));
    names
}

fn words(names: &Names) -> Value {
    Value::List(names.iter().map(Value::text).collect())
}
