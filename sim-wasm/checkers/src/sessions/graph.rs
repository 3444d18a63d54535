//! What came before what, as a graph of transactions, and the circles in it.
//!
//! An edge is there because of a session's order, because one transaction read from another, or because it was
//! inferred: a transaction that had to know of `earlier` and yet read the key from `later` puts `earlier` before `later`.
//! Every axiom of this family has this one shape (Biswas and Enea, OOPSLA 2019, section 2); checks differ in what a
//! reader had to know.

use super::model::{ExternalRead, FastMap, INITIAL, SessionHistory, TxnId};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BinaryHeap};

/// Why one transaction comes before another.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum PrecedenceKind {
    /// It is earlier in the same session.
    Session,
    /// The other read this key from it.
    Read(u32),
    /// It was inferred: the position in [`PrecedenceGraph::inferred`].
    Inferred(usize),
}

/// A step to a transaction.
pub(super) type PrecedenceEdge = (PrecedenceKind, TxnId);

/// `earlier` comes before `later`: `reader` had to know of `earlier` and read `key`, which both write, from `later`.
#[derive(Debug, Clone, Copy)]
pub(super) struct Inference {
    pub earlier: TxnId,
    pub later: TxnId,
    pub reader: TxnId,
    pub key: u32,
    pub visibility: Visibility,
}

/// Why a reader had to know of a write.
#[derive(Debug, Clone, Copy)]
pub(super) enum Visibility {
    /// It is its own session's.
    Session,
    /// `by`, of the reader's session or the reader itself, read from `write`, which is it or follows on it.
    Seen { write: TxnId, by: TxnId },
    /// There is a path from it to the reader.
    Path,
}

/// Which reads count as edges.
#[derive(Debug, Clone, Copy)]
pub(super) enum ReadEdges {
    /// None: only sessions and what is inferred.
    None,
    /// All.
    All,
    /// Those of one session.
    OfSession(u32),
}

/// The graph.
pub(super) struct PrecedenceGraph<'m, 'a> {
    pub model: &'m SessionHistory<'a>,
    pub inferred: Vec<Inference>,
    reads: ReadEdges,
    inferred_by_source: FastMap<TxnId, Vec<usize>>,
    inferred_pairs: FastMap<(TxnId, TxnId), ()>,
}

/// What an inferred edge costs on a path, so that short explanations have few.
const INFERRED_COST: u64 = 1 << 24;

/// How many transactions of a circle are tried for a shorter one.
const STARTS_MAX: usize = 64;

impl<'m, 'a> PrecedenceGraph<'m, 'a> {
    /// Sessions and reads.
    pub fn new(model: &'m SessionHistory<'a>, reads: ReadEdges) -> Self {
        Self {
            model,
            inferred: Vec::new(),
            reads,
            inferred_by_source: FastMap::default(),
            inferred_pairs: FastMap::default(),
        }
    }

    /// Infers that `earlier`, of which `reader` had to know, comes before what it read instead. Nothing is inferred of a
    /// transaction about itself, or of the initial one, which is first anyway.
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

    /// All edges out of a transaction.
    pub fn edges_from(&self, from: TxnId) -> impl Iterator<Item = PrecedenceEdge> {
        let readers = self.model.readers[from as usize].iter().filter(move |(reader, _)| match self.reads {
            ReadEdges::None => false,
            ReadEdges::All => from != INITIAL,
            ReadEdges::OfSession(session) => {
                from != INITIAL && self.model.transaction(*reader).session == session
            }
        });
        let inferred = self.inferred_by_source.get(&from).into_iter().flatten();
        let session = self.model.session_successors(from).map(|to| (PrecedenceKind::Session, to));
        session
            .chain(readers.map(|(reader, key)| (PrecedenceKind::Read(*key), *reader)))
            .chain(inferred.map(|index| (PrecedenceKind::Inferred(*index), self.inferred[*index].later)))
    }

    /// The transactions, each after all that come before it; those that a circle keeps back are missing.
    pub fn topological_order(&self) -> Vec<TxnId> {
        let mut in_degree = vec![0_u32; self.model.transactions.len()];
        for from in self.model.ids() {
            self.edges_from(from).for_each(|(_, to)| in_degree[to as usize] += 1);
        }
        let mut order: Vec<TxnId> = if in_degree[INITIAL as usize] == 0 { vec![INITIAL] } else { Vec::new() };
        let mut next = 0;
        while let Some(from) = order.get(next).copied() {
            next += 1;
            for (_, to) in self.edges_from(from) {
                in_degree[to as usize] -= 1;
                if in_degree[to as usize] == 0 {
                    order.push(to);
                }
            }
        }
        order
    }

    /// A circle, if there is one: a short one with few inferred edges, as a path from the transaction where it ends.
    pub fn find_cycle(&self) -> Option<(TxnId, Vec<PrecedenceEdge>)> {
        let order = self.topological_order();
        if order.len() == self.model.transactions.len() {
            return None;
        }
        let starts = self.any_cycle(&order);
        let cycles = starts.into_iter().take(STARTS_MAX).filter_map(|start| {
            let path = self.cheapest_path(start, start, |_| true)?;
            Some((path_cost(&path), start, path))
        });
        cycles.min_by_key(|(cost, ..)| *cost).map(|(_, start, path)| (start, path))
    }

    /// The transactions of some circle: backwards from one that is kept back, until one comes again.
    fn any_cycle(&self, order: &[TxnId]) -> Vec<TxnId> {
        let mut is_unsorted = vec![true; self.model.transactions.len()];
        order.iter().for_each(|txn| is_unsorted[*txn as usize] = false);
        let unsorted = || self.model.ids().filter(|txn| is_unsorted[*txn as usize]);
        let mut predecessors = FastMap::default();
        for from in unsorted() {
            predecessors.extend(self.edges_from(from).map(|(_, to)| (to, from)));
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

    /// The cheapest path of at least one edge, of those that are allowed.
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
            for (kind, next) in self.edges_from(current).filter(|(kind, _)| is_allowed(*kind)) {
                let cost = distance + edge_cost(kind);
                if cheapest.get(&next).is_none_or(|best| cost < *best) {
                    cheapest.insert(next, cost);
                    predecessors.insert(next, (current, kind));
                    pending.push(Reverse((cost, next)));
                }
            }
        }
        None
    }
}

/// The path that ends in `to`, by where each transaction was come to from.
fn reconstruct_path(
    predecessors: &BTreeMap<TxnId, (TxnId, PrecedenceKind)>,
    from: TxnId,
    to: TxnId,
) -> Vec<PrecedenceEdge> {
    let mut path = Vec::new();
    let mut current = to;
    while let Some((previous, kind)) = predecessors.get(&current) {
        path.push((*kind, current));
        current = *previous;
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
    path.iter().map(|(kind, _)| edge_cost(*kind)).sum()
}
