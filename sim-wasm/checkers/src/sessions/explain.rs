//! Turns a cycle of the precedence graph into a failure message and a witness.

use super::chain::AccessChain;
use super::graph::{Inference, PrecedenceEdge, PrecedenceGraph, PrecedenceKind, Visibility};
use super::model::{INITIAL, TxnId};
use super::text::{SessionText, TxnAccess};
use crate::verdict::{Failure, Location};

/// Returns a clause that explains, in the terms of one check, why a write had to be visible to its reader.
pub(super) type ExplainVisibility = fn(&SessionText, &Inference) -> String;

pub(super) fn cycle_failure(
    graph: &PrecedenceGraph,
    start: TxnId,
    cycle: &[PrecedenceEdge],
    explain: ExplainVisibility,
) -> Failure {
    let mut explainer =
        CycleExplainer { graph, text: SessionText(graph.model), explain, witness: Vec::new() };
    let inferences = supporting_inferences(graph, cycle);
    let reason = match inferences.as_slice() {
        [] => explainer.explain_causal_cycle(start, cycle),
        [only] => explainer.explain_stale_read(*only, cycle),
        _ => explainer.explain_conflicting_reads(&inferences, cycle),
    };
    explainer.witness.sort_unstable();
    explainer.witness.dedup();
    Failure { reason, witness: explainer.witness, anomalies: Vec::new() }
}

/// Returns the inferences that a path depends on, transitively. Each comes after its own dependencies.
pub(super) fn supporting_inferences(graph: &PrecedenceGraph, path: &[PrecedenceEdge]) -> Vec<usize> {
    let mut inferences: Vec<usize> = path.iter().filter_map(|edge| inference_index(edge.kind)).collect();
    let mut next = 0;
    while let Some(index) = inferences.get(next).copied() {
        next += 1;
        for other in visibility_path(graph, index).into_iter().filter_map(|edge| inference_index(edge.kind)) {
            if !inferences.contains(&other) {
                inferences.push(other);
            }
        }
    }
    inferences.sort_unstable();
    inferences.dedup();
    inferences
}

const fn inference_index(kind: PrecedenceKind) -> Option<usize> {
    match kind {
        PrecedenceKind::Inferred(index) => Some(index),
        PrecedenceKind::Session | PrecedenceKind::Read(_) => None,
    }
}

/// Returns the path from the visible write of an inference to its reader.
fn visibility_path(graph: &PrecedenceGraph, index: usize) -> Vec<PrecedenceEdge> {
    let inference = graph.inferred[index];
    match inference.visibility {
        Visibility::Session => vec![PrecedenceEdge { kind: PrecedenceKind::Session, to: inference.reader }],
        Visibility::Seen { write, by } => {
            let to_write = (write != inference.earlier)
                .then(|| {
                    graph.cheapest_path(inference.earlier, write, |kind| inference_index(kind).is_none())
                })
                .flatten();
            let read = graph.model.transaction(by).reads.iter().find(|read| read.from == write);
            let read = read.map(|read| PrecedenceEdge { kind: PrecedenceKind::Read(read.key), to: by });
            let session = (by != inference.reader)
                .then_some(PrecedenceEdge { kind: PrecedenceKind::Session, to: inference.reader });
            to_write.into_iter().flatten().chain(read).chain(session).collect()
        }
        // The path existed when the edge was inferred, so it uses only earlier inferences.
        Visibility::Path => graph
            .cheapest_path(inference.earlier, inference.reader, |kind| {
                inference_index(kind).is_none_or(|other| other < index)
            })
            .unwrap_or_default(),
    }
}

/// Returns the cycle without the edge at index `edge`, starting right after it.
fn rest_of_cycle(cycle: &[PrecedenceEdge], edge: usize) -> Vec<PrecedenceEdge> {
    let after = cycle.iter().skip(edge + 1);
    after.chain(cycle.iter().take(edge)).copied().collect()
}

struct CycleExplainer<'g, 'm, 'a> {
    graph: &'g PrecedenceGraph<'m, 'a>,
    text: SessionText<'m, 'a>,
    explain: ExplainVisibility,
    witness: Vec<Location>,
}

impl CycleExplainer<'_, '_, '_> {
    /// Explains a cycle without inferred edges. The text starts at a read, so that the matching write comes
    /// last.
    fn explain_causal_cycle(&mut self, start: TxnId, cycle: &[PrecedenceEdge]) -> String {
        let read =
            cycle.iter().position(|edge| matches!(edge.kind, PrecedenceKind::Read(_))).unwrap_or_default();
        let edge = cycle.get(read).copied();
        let mut rotated = rest_of_cycle(cycle, read);
        rotated.extend(edge);
        let first = edge.map_or(start, |edge| edge.to);
        let description =
            self.describe_chain(AccessChain::starting_at(self.graph, first).follow(&rotated).close_cycle());
        format!(
            "These operations form a cycle, so each of them would have to happen before itself: {description}. A value must be \
             written before a client reads it."
        )
    }

    /// Explains the most common violation: one reader missed one write.
    fn explain_stale_read(&mut self, index: usize, cycle: &[PrecedenceEdge]) -> String {
        let inference = self.graph.inferred[index];
        let key = inference.key;
        let later = inference.later;
        let wrote = TxnAccess::Write { key };
        let reads = TxnAccess::Read { key, from: later };
        let explanation = (self.explain)(&self.text, &inference);
        let old = self.text.write(later, key);
        let newer = self.text.write(inference.earlier, key);
        let label = if later == INITIAL { "the initial value" } else { "the old value" };
        let read = self.text.read(inference.reader, &format!("{label} {old}"));
        let read = format!("{read} (expected {newer} or a newer value)");
        let path = visibility_path(self.graph, index);
        if later == INITIAL {
            let chain = AccessChain::starting_at(self.graph, inference.earlier).with_access(wrote);
            let description = self.describe_chain(chain.follow(&path).with_access(reads));
            return format!("{read}. {explanation}: {description}.");
        }
        let edge =
            cycle.iter().position(|edge| inference_index(edge.kind) == Some(index)).unwrap_or_default();
        let chain = AccessChain::starting_at(self.graph, later)
            .with_access(wrote)
            .follow(&rest_of_cycle(cycle, edge))
            .with_access(wrote);
        let description = self.describe_chain(chain.follow(&path).with_access(reads));
        format!("{read}. {explanation}: {description}.")
    }

    /// Explains several reads that require contradictory orders of the writes.
    fn explain_conflicting_reads(&mut self, inferences: &[usize], cycle: &[PrecedenceEdge]) -> String {
        let mut lines = vec![
            "These reads contradict each other, because no order of the writes explains them.".to_owned(),
        ];
        lines.extend(inferences.iter().map(|index| self.explain_inference(*index)));
        let connections = self.describe_connections(cycle);
        if !connections.is_empty() {
            lines.push(format!("Also, {}.", connections.join("; ")));
        }
        lines.push("Together, this is a cycle.".to_owned());
        lines.join("\n")
    }

    fn explain_inference(&mut self, index: usize) -> String {
        let inference = self.graph.inferred[index];
        let key = inference.key;
        let later = inference.later;
        let explanation = (self.explain)(&self.text, &inference);
        let chain =
            AccessChain::starting_at(self.graph, inference.earlier).with_access(TxnAccess::Write { key });
        let description = self.describe_chain(
            chain
                .follow(&visibility_path(self.graph, index))
                .with_access(TxnAccess::Read { key, from: later }),
        );
        if later == INITIAL {
            return format!("{description}. {explanation}, but the last read returned the initial value.");
        }
        let newer = self.text.write(later, key);
        let older = self.text.write(inference.earlier, key);
        format!("{description}. {explanation}, so {older} came before {newer}.")
    }

    /// Describes the paths of session and read edges between the inferred edges of a cycle.
    fn describe_connections(&mut self, cycle: &[PrecedenceEdge]) -> Vec<String> {
        let Some(edge) = cycle.iter().position(|edge| inference_index(edge.kind).is_some()) else {
            return Vec::new();
        };
        let mut rotated = rest_of_cycle(cycle, edge);
        rotated.extend(cycle.get(edge));
        let mut connections = Vec::new();
        let inference = |kind: PrecedenceKind| inference_index(kind).map(|index| self.graph.inferred[index]);
        let mut previous = cycle.get(edge).and_then(|edge| inference(edge.kind));
        for part in rotated.split_inclusive(|edge| inference_index(edge.kind).is_some()) {
            let Some((PrecedenceEdge { kind, .. }, path)) = part.split_last() else { break };
            let Some(from) = previous else { break };
            let next = inference(*kind);
            if let (false, Some(next)) = (path.is_empty() || from.later == INITIAL, next) {
                let chain = AccessChain::starting_at(self.graph, from.later)
                    .with_access(TxnAccess::Write { key: from.key });
                connections.push(chain.follow(path).with_access(TxnAccess::Write { key: next.key }));
            }
            previous = next;
        }
        connections.into_iter().map(|chain| self.describe_chain(chain)).collect()
    }

    fn describe_chain(&mut self, chain: AccessChain) -> String {
        let described = chain.describe();
        self.witness.extend(described.witness);
        described.reason
    }
}
