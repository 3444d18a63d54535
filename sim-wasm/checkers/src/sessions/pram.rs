//! Checks pipelined RAM (Lipton and Sandberg, Princeton CS-TR-180-88, 1988). Each session needs an order of
//! its own operations and all writes. That order must respect every session's order, and each read must
//! return the last write before it.
//!
//! Sessions are checked separately (Wei, Huang, Cao, Ma and Lu, "Verifying pipelined-RAM consistency over
//! read/write traces of data replicas", TPDS 2016). If a write precedes a read that returns another write of
//! the same key, it also precedes that other write.
//!
//! The fixed point of this rule is exact, because a session's reads are totally ordered. To build the order,
//! insert the missing predecessors of each transaction right before it, in any order that respects the
//! inferred edges. Each read then returns the last write of its key.
//!
//! A predecessor of a transaction also precedes all later ones, and inferences at a transaction only concern
//! its predecessors. So one pass from the session's last transaction to its first reaches the fixed point.

use super::explain::cycle_failure;
use super::graph::{PrecedenceCycle, PrecedenceGraph, ReadEdges, Visibility};
use super::isolation::find_non_repeatable_read;
use super::judge::SessionVerdict;
use super::model::{INITIAL, SessionHistory, TxnId};
use crate::budget::{Budget, BudgetExhausted};
use crate::fast_map::FastMap;

pub(super) fn pram(model: &SessionHistory, budget: &mut Budget) -> Result<SessionVerdict, BudgetExhausted> {
    if let Some(failure) = find_non_repeatable_read(model) {
        return Ok(SessionVerdict::Fail(failure));
    }
    for (session, transactions) in (0..).zip(&model.sessions) {
        if transactions.iter().all(|txn| model.transaction(*txn).reads.is_empty()) {
            continue;
        }
        let mut view = SessionView {
            session,
            graph: PrecedenceGraph::new(model, ReadEdges::OfSession(session)),
            predecessors: FastMap::default(),
        };
        for reader in transactions.iter().rev() {
            view.infer(*reader, budget)?;
        }
        for _ in model.ids() {
            budget.step()?;
        }
        if let Some(PrecedenceCycle { start, path: cycle }) = view.graph.find_cycle() {
            let failure = cycle_failure(&view.graph, start, &cycle, |text, inference| {
                let newer = text.write(inference.earlier, inference.key);
                format!("{newer} had already reached {}", text.client(inference.reader))
            });
            return Ok(SessionVerdict::Fail(failure.with_anomaly("PRAM")));
        }
    }
    Ok(SessionVerdict::Pass { reads: model.read_count })
}

/// The order of writes as one session observed it.
struct SessionView<'m, 'a> {
    session: u32,
    graph: PrecedenceGraph<'m, 'a>,
    /// The inferred predecessors of each write.
    predecessors: FastMap<TxnId, Vec<TxnId>>,
}

impl SessionView<'_, '_> {
    /// Infers the edges between the predecessors of `reader` that its reads imply.
    fn infer(&mut self, reader: TxnId, budget: &mut Budget) -> Result<(), BudgetExhausted> {
        let model = self.graph.model;
        let reads = &model.transaction(reader).reads;
        if reads.is_empty() {
            return Ok(());
        }
        let counts = self.count_predecessors(reader, budget)?;
        for read in reads {
            for earlier in model.last_writers(read.key, |session| counts[session as usize]) {
                budget.step()?;
                if earlier != read.from && read.from != INITIAL {
                    self.predecessors.entry(read.from).or_default().push(earlier);
                }
                self.graph.infer(reader, *read, earlier, Visibility::Path);
            }
        }
        Ok(())
    }

    /// Returns, for each session, how many of its transactions must precede `reader`.
    fn count_predecessors(&self, reader: TxnId, budget: &mut Budget) -> Result<Vec<u32>, BudgetExhausted> {
        let model = self.graph.model;
        let mut counts = vec![0; model.sessions.len()];
        counts[self.session as usize] = model.transaction(reader).position;
        let mut pending: Vec<TxnId> = Vec::new();
        for own in
            model.sessions[self.session as usize].iter().take(model.transaction(reader).position as usize + 1)
        {
            budget.step()?;
            pending.extend(model.transaction(*own).reads.iter().map(|read| read.from));
            pending.extend(self.predecessors.get(own).into_iter().flatten());
        }
        pending.retain(|txn| *txn != INITIAL);
        while let Some(txn) = pending.pop() {
            let session = model.transaction(txn).session as usize;
            let position = model.transaction(txn).position;
            while counts[session] <= position {
                budget.step()?;
                let reached = model.sessions[session][counts[session] as usize];
                counts[session] += 1;
                pending.extend(self.predecessors.get(&reached).into_iter().flatten());
            }
        }
        Ok(counts)
    }
}
