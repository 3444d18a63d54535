//! Checks read committed, read atomic and causal consistency. Each requires one order of all transactions in
//! which every read returns the newest write visible to it.
//!
//! The axioms are from Biswas and Enea ("On the complexity of checking transactional consistency", OOPSLA
//! 2019). The reduced edge sets are from Møldrup and Pavlogiannis ("AWDIT: an optimal weak database isolation
//! tester", PLDI 2025). The inferred edges don't depend on the order, so an order exists exactly if the graph
//! is acyclic.

use super::clocks::SessionClocks;
use super::explain::{ExplainVisibility, cycle_failure, supporting_inferences};
use super::graph::{Inference, PrecedenceCycle, PrecedenceGraph, ReadEdges, Visibility};
use super::judge::SessionVerdict;
use super::model::{ExternalRead, INITIAL, SessionHistory, TxnId};
use super::text::SessionText;
use crate::budget::{Budget, BudgetExhausted};
use crate::fast_map::FastMap;
use crate::verdict::Failure;

/// A transaction is visible to a read if an earlier read of the same transaction read from it.
pub(super) fn read_committed(
    model: &SessionHistory,
    budget: &mut Budget,
) -> Result<SessionVerdict, BudgetExhausted> {
    let mut graph = PrecedenceGraph::new(model, ReadEdges::All);
    for reader in model.ids() {
        let mut next: FastMap<u32, TxnId> = FastMap::default();
        let mut first: FastMap<TxnId, usize> = FastMap::default();
        let reads = &model.transaction(reader).reads;
        reads.iter().enumerate().for_each(|(index, read)| {
            first.entry(read.from).or_insert(index);
        });
        for (index, read) in reads.iter().enumerate().rev() {
            budget.step()?;
            let seen = Visibility::Seen { write: read.from, by: reader };
            if let Some(later) = next.get(&read.key) {
                graph.infer(reader, ExternalRead { key: read.key, from: *later }, read.from, seen);
            }
            if first.get(&read.from) == Some(&index) {
                for other in reads_of_written_keys(model, read.from, &next) {
                    budget.step()?;
                    graph.infer(reader, other, read.from, seen);
                }
            }
            next.insert(read.key, read.from);
        }
    }
    Ok(check_acyclic(&graph, explain_read_committed, |_| None))
}

fn explain_read_committed(text: &SessionText, inference: &Inference) -> String {
    let newer = text.write(inference.earlier, inference.key);
    format!("{} had already read from the transaction that wrote {newer}", text.client(inference.reader))
}

/// A transaction is visible to all transactions that read from it or follow it in its session.
pub(super) fn read_atomic(
    model: &SessionHistory,
    budget: &mut Budget,
) -> Result<SessionVerdict, BudgetExhausted> {
    if let Some(failure) = find_non_repeatable_read(model) {
        return Ok(SessionVerdict::Fail(failure));
    }
    let mut graph = PrecedenceGraph::new(model, ReadEdges::All);
    for session in &model.sessions {
        let mut last: FastMap<u32, TxnId> = FastMap::default();
        for reader in session {
            let reads = &model.transaction(*reader).reads;
            let later: FastMap<u32, TxnId> = reads.iter().map(|read| (read.key, read.from)).collect();
            for (key, later) in &later {
                budget.step()?;
                if let Some(earlier) = last.get(key) {
                    let read = ExternalRead { key: *key, from: *later };
                    graph.infer(*reader, read, *earlier, Visibility::Session);
                }
            }
            let sources: FastMap<TxnId, ()> = reads.iter().map(|read| (read.from, ())).collect();
            for earlier in sources.keys() {
                let visibility = Visibility::Seen { write: *earlier, by: *reader };
                for other in reads_of_written_keys(model, *earlier, &later) {
                    budget.step()?;
                    graph.infer(*reader, other, *earlier, visibility);
                }
            }
            last.extend(model.transaction(*reader).writes.keys().map(|key| (*key, *reader)));
        }
    }
    Ok(check_acyclic(&graph, explain_read_atomic, |inferences| match inferences {
        [Inference { visibility: Visibility::Seen { .. }, .. }] => Some("fractured-read"),
        [Inference { visibility: Visibility::Session, .. }] => Some("read-your-writes"),
        _ => None,
    }))
}

fn explain_read_atomic(text: &SessionText, inference: &Inference) -> String {
    let client = text.client(inference.reader);
    let newer = text.write(inference.earlier, inference.key);
    match inference.visibility {
        Visibility::Session => format!("{client} had written {newer} itself"),
        Visibility::Seen { .. } | Visibility::Path => {
            format!("{client} read only a part of the transaction that wrote {newer}")
        }
    }
}

/// A transaction is visible to all transactions that it happened before, through any chain of session order
/// and reads.
pub(super) fn causal(model: &SessionHistory, budget: &mut Budget) -> Result<SessionVerdict, BudgetExhausted> {
    if let Some(failure) = find_non_repeatable_read(model) {
        return Ok(SessionVerdict::Fail(failure));
    }
    let mut graph = PrecedenceGraph::new(model, ReadEdges::All);
    if let Some(clocks) = SessionClocks::compute(model, budget)? {
        for reader in model.ids() {
            for read in &model.transaction(reader).reads {
                for earlier in model.last_writers(read.key, |session| clocks.count_before(reader, session)) {
                    budget.step()?;
                    graph.infer(reader, *read, earlier, Visibility::Path);
                }
            }
        }
    }
    Ok(check_acyclic(&graph, explain_causal, |inferences| {
        Some(match inferences {
            [] => "CyclicCO",
            [only] if only.later == INITIAL => "WriteCOInitRead",
            [_] => "WriteCORead",
            _ => "CyclicCF",
        })
    }))
}

fn explain_causal(text: &SessionText, inference: &Inference) -> String {
    format!("{} happened before that read", text.write(inference.earlier, inference.key))
}

/// Returns the reads of keys that `writer` writes. Iterates over the smaller of the two maps.
fn reads_of_written_keys(
    model: &SessionHistory,
    writer: TxnId,
    reads: &FastMap<u32, TxnId>,
) -> Vec<ExternalRead> {
    let writes = &model.transaction(writer).writes;
    let read_of = |key: &u32| Some(ExternalRead { key: *key, from: *reads.get(key)? });
    if writes.len() < reads.len() {
        writes.keys().filter_map(read_of).collect()
    } else {
        reads.keys().filter(|key| writes.contains_key(*key)).filter_map(read_of).collect()
    }
}

/// Finds a transaction that read one key from two different writers, which atomic visibility forbids.
pub(super) fn find_non_repeatable_read(model: &SessionHistory) -> Option<Failure> {
    for reader in model.ids() {
        let mut first_writers: FastMap<u32, TxnId> = FastMap::default();
        for read in &model.transaction(reader).reads {
            let first = *first_writers.entry(read.key).or_insert(read.from);
            if first == read.from {
                continue;
            }
            return Some(non_repeatable_failure(model, reader, read.key, first, read.from));
        }
    }
    None
}

fn non_repeatable_failure(
    model: &SessionHistory,
    reader: TxnId,
    key: u32,
    first: TxnId,
    second: TxnId,
) -> Failure {
    use super::text::TxnAccess::Read;
    let text = SessionText(model);
    let read = text.accesses(reader, &[Read { key, from: first }, Read { key, from: second }]);
    let reason = format!("{read}. All reads of a transaction must see the same state.");
    let mut witness: Vec<_> = [first, second, reader]
        .into_iter()
        .filter(|txn| *txn != INITIAL)
        .map(|txn| model.location(txn))
        .collect();
    witness.sort_unstable();
    Failure { reason, witness, anomalies: Vec::new() }.with_anomaly("non-repeatable-read")
}

/// Fails if the graph has a cycle. `name` maps the cycle's inferences to the anomaly's name in the
/// literature.
fn check_acyclic(
    graph: &PrecedenceGraph,
    explain: ExplainVisibility,
    name: fn(&[Inference]) -> Option<&'static str>,
) -> SessionVerdict {
    let Some(PrecedenceCycle { start, path: cycle }) = graph.find_cycle() else {
        return SessionVerdict::Pass { reads: graph.model.read_count };
    };
    let inferences: Vec<Inference> =
        supporting_inferences(graph, &cycle).into_iter().map(|index| graph.inferred[index]).collect();
    let failure = cycle_failure(graph, start, &cycle, explain);
    SessionVerdict::Fail(match name(&inferences) {
        Some(name) => failure.with_anomaly(name),
        None => failure,
    })
}
