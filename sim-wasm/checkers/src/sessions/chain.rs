//! A chain of deeds, each after the one before it, in words: "c1 wrote x=1, then wrote y=1; c2 read y=1".

use super::graph::{PrecedenceEdge, PrecedenceGraph, PrecedenceKind};
use super::model::{INITIAL, TxnId};
use super::text::{SessionText, TxnAccess};
use crate::verdict::Location;

/// A chain while it is put together.
pub(super) struct AccessChain<'g, 'm, 'a> {
    graph: &'g PrecedenceGraph<'m, 'a>,
    clauses: Vec<ChainClause>,
}

/// What one transaction did, and how it follows on the one before.
struct ChainClause {
    transaction: TxnId,
    incoming: PrecedenceKind,
    accesses: Vec<TxnAccess>,
}

impl<'g, 'm, 'a> AccessChain<'g, 'm, 'a> {
    /// A chain that begins with a transaction.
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

    /// The transaction come to did this as well.
    pub fn with_access(mut self, access: TxnAccess) -> Self {
        if let Some(last) = self.clauses.last_mut()
            && !last.accesses.contains(&access)
        {
            last.accesses.push(access);
        }
        self
    }

    /// Goes on along a path.
    pub fn follow(mut self, path: &[PrecedenceEdge]) -> Self {
        for (kind, to) in path {
            let from = self.clauses.last().map_or(INITIAL, |last| last.transaction);
            let (source_access, target_access) = match *kind {
                PrecedenceKind::Session => (None, None),
                PrecedenceKind::Read(key) => {
                    (Some(TxnAccess::Write { key }), Some(TxnAccess::Read { key, from }))
                }
                PrecedenceKind::Inferred(index) => {
                    let wrote = TxnAccess::Write { key: self.graph.inferred[index].key };
                    (Some(wrote), Some(wrote))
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

    /// Makes one of the first and the last transaction, which are the same.
    pub fn close_cycle(mut self) -> Self {
        let last = self.clauses.pop();
        if let (Some(first), Some(last)) = (self.clauses.first_mut(), last) {
            first.accesses.splice(0..0, last.accesses);
        }
        self
    }

    /// The chain told, and the places that show it. What did nothing that matters is left out.
    pub fn describe(self) -> (String, Vec<Location>) {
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
        (description, locations)
    }
}
