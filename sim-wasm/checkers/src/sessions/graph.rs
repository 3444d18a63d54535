//! The precedence graph of transactions, and the search for cycles in it.
//!
//! An edge comes from session order, from a read, or from an inference. If `earlier` was visible to a
//! transaction that read the key from `later`, then `earlier` precedes `later`. Every axiom of this family
//! has that form (Biswas and Enea, OOPSLA 2019, section 2). The checks differ only in which writes must be
//! visible.

use super::model::{ExternalRead, INITIAL, SessionHistory, TxnId};
use crate::fast_map::FastMap;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BinaryHeap};

/// The reason why the source of an edge precedes its target.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum PrecedenceKind {
    /// The source is earlier in the same session.
    Session,
    /// The target read this key from the source.
    Read(u32),
    /// An index into [`PrecedenceGraph::inferred`].
    Inferred(usize),
}

#[derive(Clone, Copy)]
pub(super) struct PrecedenceEdge {
    pub kind: PrecedenceKind,
    pub to: TxnId,
}

/// `earlier` precedes `later`, because both write `key`, and `reader` read it from `later` although `earlier`
/// was visible.
#[derive(Debug, Clone, Copy)]
pub(super) struct Inference {
    pub earlier: TxnId,
    pub later: TxnId,
    pub reader: TxnId,
    pub key: u32,
    pub visibility: Visibility,
}

/// The reason why a write must be visible to a reader.
#[derive(Debug, Clone, Copy)]
pub(super) enum Visibility {
    /// The reader's own session made the write.
    Session,
    /// `by`, a transaction of the reader's session, read from `write`. That is the visible write itself or a
    /// successor of it.
    Seen { write: TxnId, by: TxnId },
    /// The graph has a path from the write to the reader.
    Path,
}

/// Selects the reads that count as edges.
#[derive(Debug, Clone, Copy)]
pub(super) enum ReadEdges {
    /// The graph has only session edges and inferred edges.
    None,
    All,
    OfSession(u32),
}

pub(super) struct PrecedenceGraph<'m, 'a> {
    pub model: &'m SessionHistory<'a>,
    pub inferred: Vec<Inference>,
    reads: ReadEdges,
    inferred_by_source: FastMap<TxnId, Vec<usize>>,
    inferred_pairs: FastMap<(TxnId, TxnId), ()>,
}

/// The high cost makes explanations use as few inferred edges as possible.
const INFERRED_COST: u64 = 1 << 24;

/// The search for a shorter cycle starts from at most this many transactions.
const STARTS_MAX: usize = 64;

pub(super) struct PrecedenceCycle {
    pub start: TxnId,
    /// Leads from `start` back to it.
    pub path: Vec<PrecedenceEdge>,
}

impl<'m, 'a> PrecedenceGraph<'m, 'a> {
    /// Creates a graph without inferred edges.
    pub fn new(model: &'m SessionHistory<'a>, reads: ReadEdges) -> Self {
        Self {
            model,
            inferred: Vec::new(),
            reads,
            inferred_by_source: FastMap::default(),
            inferred_pairs: FastMap::default(),
        }
    }

    /// Infers that `earlier`, which is visible to `reader`, precedes the writer of `read`. Skips self-loops,
    /// duplicates and the initial transaction, which is first anyway.
    pub fn infer(&mut self, reader: TxnId, read: ExternalRead, earlier: TxnId, visibility: Visibility) {
        let later = read.from;
        if earlier == INITIAL
            || earlier == later
            || self.inferred_pairs.insert((earlier, later), ()).is_some()
        {
            return;
        }
        self.inferred_by_source.entry(earlier).or_default().push(self.inferred.len());
        self.inferred.push(Inference { earlier, later, reader, key: read.key, visibility });
    }

    pub fn edges_from(&self, from: TxnId) -> impl Iterator<Item = PrecedenceEdge> {
        let readers = self.model.readers[from as usize].iter().filter(move |(reader, _)| match self.reads {
            ReadEdges::None => false,
            ReadEdges::All => from != INITIAL,
            ReadEdges::OfSession(session) => {
                from != INITIAL && self.model.transaction(*reader).session == session
            }
        });
        let inferred = self.inferred_by_source.get(&from).into_iter().flatten();
        let session = self
            .model
            .session_successors(from)
            .map(|to| PrecedenceEdge { kind: PrecedenceKind::Session, to });
        session
            .chain(
                readers.map(|(reader, key)| PrecedenceEdge { kind: PrecedenceKind::Read(*key), to: *reader }),
            )
            .chain(inferred.map(|index| PrecedenceEdge {
                kind: PrecedenceKind::Inferred(*index),
                to: self.inferred[*index].later,
            }))
    }

    /// The result omits the transactions that are on a cycle or reachable from one.
    pub fn topological_order(&self) -> Vec<TxnId> {
        let mut in_degree = vec![0_u32; self.model.transactions.len()];
        for from in self.model.ids() {
            self.edges_from(from).for_each(|edge| in_degree[edge.to as usize] += 1);
        }
        let mut order: Vec<TxnId> = if in_degree[INITIAL as usize] == 0 { vec![INITIAL] } else { Vec::new() };
        let mut next = 0;
        while let Some(from) = order.get(next).copied() {
            next += 1;
            for PrecedenceEdge { to, .. } in self.edges_from(from) {
                in_degree[to as usize] -= 1;
                if in_degree[to as usize] == 0 {
                    order.push(to);
                }
            }
        }
        order
    }

    /// Finds a short cycle with few inferred edges.
    pub fn find_cycle(&self) -> Option<PrecedenceCycle> {
        let order = self.topological_order();
        if order.len() == self.model.transactions.len() {
            return None;
        }
        let starts = self.any_cycle(&order);
        let cycles = starts.into_iter().take(STARTS_MAX).filter_map(|start| {
            let path = self.cheapest_path(start, start, |_| true)?;
            Some((path_cost(&path), start, path))
        });
        cycles.min_by_key(|(cost, ..)| *cost).map(|(_, start, path)| PrecedenceCycle { start, path })
    }

    /// Finds a cycle by walking backwards from a transaction that is not in `order` until one repeats.
    fn any_cycle(&self, order: &[TxnId]) -> Vec<TxnId> {
        let mut is_unsorted = vec![true; self.model.transactions.len()];
        order.iter().for_each(|txn| is_unsorted[*txn as usize] = false);
        let unsorted = || self.model.ids().filter(|txn| is_unsorted[*txn as usize]);
        let mut predecessors = FastMap::default();
        for from in unsorted() {
            predecessors.extend(self.edges_from(from).map(|edge| (edge.to, from)));
        }
        let mut seen = FastMap::default();
        let mut current = unsorted().next();
        while let Some(txn) = current {
            if let Some(first) = seen.get_index_of(&txn) {
                return seen.keys().skip(first).copied().collect();
            }
            seen.insert(txn, ());
            current = predecessors.get(&txn).copied();
        }
        Vec::new()
    }

    /// Finds the cheapest non-empty path of allowed edges with Dijkstra's algorithm.
    pub fn cheapest_path(
        &self,
        from: TxnId,
        to: TxnId,
        is_allowed: impl Fn(PrecedenceKind) -> bool,
    ) -> Option<Vec<PrecedenceEdge>> {
        let mut predecessors = BTreeMap::new();
        let mut pending = BinaryHeap::from([Reverse((0, from))]);
        let mut cheapest = BTreeMap::new();
        while let Some(Reverse((distance, current))) = pending.pop() {
            if current == to && distance > 0 {
                return Some(reconstruct_path(&predecessors, from, to));
            }
            for PrecedenceEdge { kind, to: next } in
                self.edges_from(current).filter(|edge| is_allowed(edge.kind))
            {
                let cost = distance + edge_cost(kind);
                if cheapest.get(&next).is_none_or(|best| cost < *best) {
                    cheapest.insert(next, cost);
                    predecessors.insert(next, IncomingEdge { from: current, kind });
                    pending.push(Reverse((cost, next)));
                }
            }
        }
        None
    }
}

struct IncomingEdge {
    from: TxnId,
    kind: PrecedenceKind,
}

fn reconstruct_path(
    predecessors: &BTreeMap<TxnId, IncomingEdge>,
    from: TxnId,
    to: TxnId,
) -> Vec<PrecedenceEdge> {
    let mut path = Vec::new();
    let mut current = to;
    while let Some(edge) = predecessors.get(&current) {
        path.push(PrecedenceEdge { kind: edge.kind, to: current });
        current = edge.from;
        if current == from {
            break;
        }
    }
    path.reverse();
    path
}

const fn edge_cost(kind: PrecedenceKind) -> u64 {
    match kind {
        PrecedenceKind::Inferred(_) => INFERRED_COST,
        PrecedenceKind::Session | PrecedenceKind::Read(_) => 1,
    }
}

fn path_cost(path: &[PrecedenceEdge]) -> u64 {
    path.iter().map(|edge| edge_cost(edge.kind)).sum()
}
