//! Computes happened-before from session order and reads with vector clocks, as AWDIT does for causal
//! consistency.

use super::graph::{PrecedenceEdge, PrecedenceGraph, ReadEdges};
use super::model::{INITIAL, SessionHistory, TxnId};
use crate::budget::{Budget, BudgetExhausted};

/// For each transaction and session, how many of that session's transactions happened before it.
pub(super) struct SessionClocks {
    sessions: usize,
    counts: Vec<u32>,
}

impl SessionClocks {
    /// Returns `None` if session order and reads form a cycle.
    pub fn compute(model: &SessionHistory, budget: &mut Budget) -> Result<Option<Self>, BudgetExhausted> {
        let graph = PrecedenceGraph::new(model, ReadEdges::All);
        let order = graph.topological_order();
        let sessions = model.sessions.len();
        let transactions = model.transactions.len();
        for _ in 0..sessions.saturating_mul(transactions) {
            budget.step()?;
        }
        if order.len() < transactions {
            return Ok(None);
        }
        let mut clocks = Self { sessions, counts: vec![0; sessions * transactions] };
        for from in order.into_iter().filter(|from| *from != INITIAL) {
            for PrecedenceEdge { to, .. } in graph.edges_from(from) {
                clocks.propagate(model, from, to);
            }
        }
        Ok(Some(clocks))
    }

    /// Merges `from` and its clock into the clock of `to`.
    fn propagate(&mut self, model: &SessionHistory, from: TxnId, to: TxnId) {
        let source = from as usize * self.sessions;
        let target = to as usize * self.sessions;
        for session in 0..self.sessions {
            self.counts[target + session] = self.counts[target + session].max(self.counts[source + session]);
        }
        let txn = model.transaction(from);
        let entry = &mut self.counts[target + txn.session as usize];
        *entry = (*entry).max(txn.position + 1);
    }

    /// Returns how many transactions of `session` happened before `transaction`.
    pub fn count_before(&self, transaction: TxnId, session: u32) -> u32 {
        self.counts[transaction as usize * self.sessions + session as usize]
    }

    /// Returns whether `first` happened before `second` and belongs to a different session.
    pub fn precedes_across_sessions(&self, model: &SessionHistory, first: TxnId, second: TxnId) -> bool {
        let txn = model.transaction(first);
        first != INITIAL
            && txn.session != model.transaction(second).session
            && self.count_before(second, txn.session) > txn.position
    }
}
