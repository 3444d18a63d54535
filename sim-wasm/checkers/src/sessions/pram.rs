//! Pipelined RAM (Lipton and Sandberg, Princeton CS-TR-180-88, 1988): for each session, its own operations and all writes
//! stand in one order that keeps every session's own and in which each of its reads is of the last write before it.
//!
//! Each session is judged alone (as in Wei, Huang, Cao, Ma and Lu, "Verifying pipelined-RAM consistency over read/write
//! traces of data replicas", TPDS 2016): if a write had to come before a read that is of another write of that key, it came
//! before that other write. This is exact when it is done to the end, because its reads are in a row: put in front of each
//! transaction of the session whatever has to come before it and is not there yet, in any order that keeps what was
//! inferred; the last write of a key before a read of it is then the one that was read.
//!
//! What has to come before an earlier transaction has to come before a later one as well, and what is inferred at a
//! transaction only concerns what comes before it. So one pass from the session's last transaction to its first does it.

use super::explain::cycle_failure;
use super::graph::{PrecedenceGraph, ReadEdges, Visibility};
use super::isolation::find_non_repeatable_read;
use super::judge::SessionVerdict;
use super::model::{FastMap, INITIAL, SessionHistory, TxnId};
use crate::budget::{Budget, BudgetExhausted};

/// Judges one session after another.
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
        if let Some((start, cycle)) = view.graph.find_cycle() {
            let failure = cycle_failure(&view.graph, start, &cycle, |text, inference| {
                let newer = text.write(inference.earlier, inference.key);
                format!("{newer} had already reached {}", text.client(inference.reader))
            });
            return Ok(SessionVerdict::Fail(failure.with_anomaly("PRAM")));
        }
    }
    Ok(SessionVerdict::Pass { reads: model.read_count })
}

/// What one session saw.
struct SessionView<'m, 'a> {
    session: u32,
    graph: PrecedenceGraph<'m, 'a>,
    /// For each write what was inferred to come before it.
    predecessors: FastMap<TxnId, Vec<TxnId>>,
}

impl SessionView<'_, '_> {
    /// Infers what the reads of one transaction say of all that had to come before it.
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

    /// How many transactions of each session had to come before one of this session.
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
            let (session, position) =
                (model.transaction(txn).session as usize, model.transaction(txn).position);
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
