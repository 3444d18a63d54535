//! The `rw_register` check: isolation of transactions that write and read registers.

use super::anomalies::FoundAnomalies;
use super::checker;
use super::declared_versions::{chain_constraints, parse_version_orders, transaction_order_constraints};
use super::graph::DependencyGraph;
use super::implied_orders::{ImpliedOrder, has_unordered_versions};
use super::parse::{Transactions, WriteKind};
use super::register_analysis::RegisterAnalysis;
use super::requirements::{self, IsolationRequirements};
use super::version_constraints::{VersionConstraint, VersionOrderSource};
use super::versions::{AccessPairs, VersionId, Versions};
use crate::check::{Check, EvidenceKind};
use crate::evidence::Evidence;
use crate::verdict::{Finding, MalformedEvidence};
use settings::{Setting, Settings, any, flag};
use std::collections::BTreeMap;
use trace::Value;

pub const CHECK: Check = Check {
    name: "rw_register",
    needs: EvidenceKind::History,
    settings: &SETTINGS,
    description: "Transactions that write registers and read them are as isolated as `models` demands. The function is `txn` {txn}, a \
           list of [\"w\", key, value] and [\"r\", key, null]. The response has the same list with the values that were read. \
           Clients write each value to a key only once, and every key starts with null.\n\n\
           A read shows which write it saw (wr), but not which value that write replaced. The relations ww and rw need the order \
           of the versions of a key. Set `versions` if you know it. Otherwise the check derives a part of it from \
           `models`, because the opposite order would be an anomaly that they forbid:\n\n\
           | models | what the check concludes |\n\
           | --- | --- |\n\
           | `read-committed` and stronger | a transaction's write comes after the version that it read (`wfr_keys`) |\n\
           | `consistent-view`, `repeatable-read` and stronger | a transaction that sees one write of another one sees its other writes, or later versions |\n\
           | `strong-session-read-uncommitted` | the writes of a process are in order |\n\
           | `strong-session-read-committed` | a write also comes after the versions that its process has read |\n\
           | `strong-session-snapshot-isolation`, `strong-session-serializable` | a process sees versions in their order (`sequential_keys`) |\n\
           | `strong-read-uncommitted`, `strong-read-committed`, `strong-snapshot-isolation`, `strict-serializable` | the same three rules for all processes together, in real time (`linearizable_keys`) |\n\n\
           Elle concludes none of this from a model, so this check can fail a history that Elle passes. The options \
           `transaction_order`, `wfr_keys`, `sequential_keys` and `linearizable_keys` add what you know about the store. If \
           a rule or an option gives a contradictory order, the check reports `cyclic-versions` and doesn't use it.\n\n\
           Anomalies and results are those of `list_append`, but without `duplicate-elements`, `incompatible-order` and \
           `dirty-update`. Every reported anomaly is a real one, if your options are right. If the order of two writes \
           stays unknown, the check can miss an anomaly, and a pass says so.\n\n\
           Source: Kingsbury and Alvaro, Elle, VLDB 2020; Adya, Weak Consistency, 1999.",
    is_measurement: false,
    run,
};

const SETTINGS: [Setting; 10] = [
    requirements::MODELS,
    requirements::ANOMALIES,
    flag(
        "wfr_keys",
        false,
        "Whether a transaction that reads a key and then writes it replaces the value that it read.",
    ),
    flag(
        "sequential_keys",
        false,
        "Whether each key is sequentially consistent on its own, so that a process sees its versions in their order.",
    ),
    flag(
        "linearizable_keys",
        false,
        "Whether each key is linearizable on its own, so that clients see its versions in their order in real time.",
    ),
    any(
        "transaction_order",
        "The position of each transaction in the order of versions: `{\"0\": 1, \"1\": 4}`. Operations are numbered from 0.",
    ),
    any(
        "versions",
        "All versions of each key in the order of the store, without null: `{\"x\": [1, 2, 3]}`.",
    ),
    flag(
        "outside_writes",
        false,
        "Whether clients outside of the history may write too. If not, a value that no transaction wrote is a thin-air-read.",
    ),
    requirements::BUDGET,
    requirements::CYCLES_MAX,
];

const UNORDERED_WRITES: &str = "The check can miss cycles through writes to one key whose order the history doesn't show; \
    the setting `versions` of `rw_register` gives that order.";

const OUTSIDE_WRITES: &str =
    "The check didn't look for reads of values that no transaction wrote; it does without `outside_writes`.";

fn run(evidence: &Evidence, settings: &Settings) -> Result<Finding, MalformedEvidence> {
    let requirements = IsolationRequirements::from_settings(settings)?;
    let txns = Transactions::parse(&evidence.history, WriteKind::Set)?;
    let judge_with = |implied: &[ImpliedOrder]| judge(&txns, &requirements, settings, implied);
    let mut implied = ImpliedOrder::all(&requirements, evidence.history.is_timed);
    let mut finding = judge_with(&implied)?;
    if finding.is_pass() || implied.is_empty() {
        return Ok(finding);
    }
    // A failure that needs fewer implied orders is easier to follow, and rules out more models.
    let direct = judge_with(&[])?;
    if direct.failure().is_some() {
        return Ok(direct);
    }
    if finding.failure().is_some() {
        for index in (0..implied.len()).rev() {
            let fewer = [&implied[..index], &implied[index + 1..]].concat();
            let simpler = judge_with(&fewer)?;
            if simpler.failure().is_some() {
                implied = fewer;
                finding = simpler;
            }
        }
    }
    Ok(finding)
}

fn judge(
    txns: &Transactions<'_>,
    requirements: &IsolationRequirements,
    settings: &Settings,
    implied: &[ImpliedOrder],
) -> Result<Finding, MalformedEvidence> {
    let mut found = FoundAnomalies::new(requirements.cases_max);
    found.assumed_absent = implied.iter().map(|order| order.anomaly.to_owned()).collect();
    let mut versions = Versions::new(txns);
    let declared = parse_version_orders(txns, settings.value("versions"))?;
    let is_declared = |key: u32| declared.contains_key(&key);
    let mut sources = Vec::from(version_constraints(txns, &versions, &declared, settings)?);
    let needed = implied.iter().filter(|order| !implied.iter().any(|other| order.is_part_of(*other)));
    sources.extend(needed.map(|order| (order.source, order.constraints(txns, &versions))));
    let is_exact = !declared.is_empty() || *settings.value("transaction_order") != Value::Null;
    let mut cycles = Vec::new();
    for (source, mut constraints) in sources {
        // A key with a declared version order needs no inference.
        constraints
            .retain(|constraint| source == VersionOrderSource::Declared || !is_declared(constraint.key));
        if !constraints.is_empty() {
            cycles.extend(versions.add_constraints(source, &constraints));
        }
    }
    let mut graph = DependencyGraph::new(u32::try_from(txns.entries.len()).unwrap_or(u32::MAX));
    let analysis =
        RegisterAnalysis { txns, versions, is_exact, has_all_writes: !settings.flag("outside_writes") };
    cycles.iter().for_each(|cycle| analysis.report_version_cycle(cycle, &mut found));
    analysis.check_reads(&mut found);
    analysis.add_dependencies(&mut graph, &is_declared);
    Ok(checker::check_graph(txns, requirements, graph, found, &analysis)
        .with_blind_spot(has_unordered_versions(txns, &analysis.versions), UNORDERED_WRITES)
        .with_blind_spot(!analysis.has_all_writes, OUTSIDE_WRITES))
}

/// Returns the constraints of each source of a version order, most reliable source first.
fn version_constraints(
    txns: &Transactions<'_>,
    versions: &Versions<'_>,
    declared: &BTreeMap<u32, Vec<VersionId>>,
    settings: &Settings,
) -> Result<[(VersionOrderSource, Vec<VersionConstraint>); 5], MalformedEvidence> {
    let ordered = transaction_order_constraints(txns, versions, settings.value("transaction_order"))?;
    let chains = declared
        .iter()
        .flat_map(|(key, writes)| chain_constraints(*key, versions.initial(*key), writes))
        .collect();
    Ok([
        (VersionOrderSource::Declared, chains),
        (VersionOrderSource::TransactionOrder, ordered),
        (
            VersionOrderSource::WritesFollowReads,
            if settings.flag("wfr_keys") { versions.writes_follow_reads() } else { Vec::new() },
        ),
        (
            VersionOrderSource::Sequential,
            if settings.flag("sequential_keys") { versions.sequential() } else { Vec::new() },
        ),
        (
            VersionOrderSource::Linearizable,
            if settings.flag("linearizable_keys") {
                versions.linearizable(AccessPairs::All)
            } else {
                Vec::new()
            },
        ),
    ])
}
