//! Describes a chain of dependent reads and writes, such as "c1 wrote x=1, then wrote y=1; c2 read y=1".

use super::graph::{PrecedenceEdge, PrecedenceGraph, PrecedenceKind};
use super::model::{INITIAL, TxnId};
use super::text::{SessionText, TxnAccess};
use crate::verdict::WitnessedReason;

/// A builder for the description of a path through the graph.
pub(super) struct AccessChain<'g, 'm, 'a> {
    graph: &'g PrecedenceGraph<'m, 'a>,
    clauses: Vec<ChainClause>,
}

/// The relevant accesses of one transaction, and the edge from the previous transaction.
struct ChainClause {
    transaction: TxnId,
    incoming: PrecedenceKind,
    accesses: Vec<TxnAccess>,
}

impl<'g, 'm, 'a> AccessChain<'g, 'm, 'a> {
    pub fn starting_at(graph: &'g PrecedenceGraph<'m, 'a>, first: TxnId) -> Self {
        Self {
            graph,
            clauses: vec![ChainClause {
                transaction: first,
                incoming: PrecedenceKind::Session,
                accesses: Vec::new(),
            }],
        }
    }

    /// Adds an access to the last transaction, unless it is already there.
    pub fn with_access(mut self, access: TxnAccess) -> Self {
        if let Some(last) = self.clauses.last_mut()
            && !last.accesses.contains(&access)
        {
            last.accesses.push(access);
        }
        self
    }

    /// Appends the transactions of a path, with the accesses that cause its edges.
    pub fn follow(mut self, path: &[PrecedenceEdge]) -> Self {
        for PrecedenceEdge { kind, to } in path {
            let from = self.clauses.last().map_or(INITIAL, |last| last.transaction);
            let (source_access, target_access) = match *kind {
                PrecedenceKind::Session => (None, None),
                PrecedenceKind::Read(key) => {
                    (Some(TxnAccess::Write { key }), Some(TxnAccess::Read { key, from }))
                }
                PrecedenceKind::Inferred(index) => {
                    let write = TxnAccess::Write { key: self.graph.inferred[index].key };
                    (Some(write), Some(write))
                }
            };
            if let Some(access) = source_access {
                self = self.with_access(access);
            }
            self.clauses.push(ChainClause {
                transaction: *to,
                incoming: *kind,
                accesses: target_access.into_iter().collect(),
            });
        }
        self
    }

    /// Merges the last clause into the first. Both must be of the same transaction.
    pub fn close_cycle(mut self) -> Self {
        let last = self.clauses.pop();
        if let (Some(first), Some(last)) = (self.clauses.first_mut(), last) {
            first.accesses.splice(0..0, last.accesses);
        }
        self
    }

    /// Returns the description and its witness. Skips transactions without relevant accesses.
    pub fn describe(self) -> WitnessedReason {
        let text = SessionText(self.graph.model);
        let clauses: Vec<&ChainClause> = self
            .clauses
            .iter()
            .filter(|clause| clause.transaction != INITIAL && !clause.accesses.is_empty())
            .collect();
        let mut description = String::new();
        for (index, clause) in clauses.iter().enumerate() {
            let without_client = text.accesses_without_client(clause.transaction, &clause.accesses);
            let with_client = text.accesses(clause.transaction, &clause.accesses);
            description.push_str(&match (index, clause.incoming) {
                (0, _) => with_client,
                (_, PrecedenceKind::Session) => format!(", then {without_client}"),
                (_, PrecedenceKind::Read(_)) => format!("; {with_client}"),
                (_, PrecedenceKind::Inferred(_)) => format!("; later, as shown above, {with_client}"),
            });
        }
        let locations = clauses.iter().map(|clause| self.graph.model.location(clause.transaction)).collect();
        WitnessedReason { reason: description, witness: locations }
    }
}
