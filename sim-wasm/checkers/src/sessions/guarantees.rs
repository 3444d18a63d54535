//! Checks the four session guarantees of Terry, Demers, Petersen, Spreitzer, Theimer and Welch ("Session
//! guarantees for weakly consistent replicated data", PDIS 1994).
//!
//! The paper defines them by the state of servers, which clients can't observe. Here, each guarantee defines
//! which writes are visible to a session. There must be an order of writes in which every read returns the
//! newest visible write of its key, or a newer one. Each session may have its own order.
//!
//! A transaction counts as one read and one write of several keys, like a write in Bayou.

use super::clocks::SessionClocks;
use super::explain::{ExplainVisibility, cycle_failure};
use super::graph::{Inference, PrecedenceCycle, PrecedenceGraph, ReadEdges, Visibility};
use super::judge::SessionVerdict;
use super::model::{ExternalRead, INITIAL, SessionHistory, TxnId};
use super::text::{SessionText, TxnAccess};
use crate::budget::{Budget, BudgetExhausted};
use crate::fast_map::FastMap;
use crate::verdict::Failure;

/// After a session writes a key, it must read that value or a newer one. The check only assumes that each
/// write follows the session's earlier writes and reads.
pub(super) fn read_your_writes(
    model: &SessionHistory,
    budget: &mut Budget,
) -> Result<SessionVerdict, BudgetExhausted> {
    let mut constrained = 0;
    for session in &model.sessions {
        let mut own_writes: FastMap<u32, TxnId> = FastMap::default();
        let mut first_read: FastMap<TxnId, TxnId> = FastMap::default();
        for reader in session {
            for read in &model.transaction(*reader).reads {
                budget.step()?;
                first_read.entry(read.from).or_insert(*reader);
                let Some(written) = own_writes.get(&read.key) else { continue };
                constrained += 1;
                if let Some(cause) = stale_cause(model, *written, *read, first_read[&read.from]) {
                    return Ok(SessionVerdict::Fail(read_your_writes_failure(
                        model, *written, *reader, *read, cause,
                    )));
                }
            }
            own_writes.extend(model.transaction(*reader).writes.keys().map(|key| (*key, *reader)));
        }
    }
    Ok(SessionVerdict::Pass { reads: constrained })
}

/// The reason why a value is older than the session's own write.
enum StaleCause {
    InitialValue,
    EarlierOwnWrite,
    /// This transaction had read the value before the session's write.
    AlreadyRead(TxnId),
}

/// Returns a cause if `read` is older than `written`, the session's last write of the key.
fn stale_cause(
    model: &SessionHistory,
    written: TxnId,
    read: ExternalRead,
    first_read: TxnId,
) -> Option<StaleCause> {
    let own = model.transaction(written);
    let other = model.transaction(read.from);
    if read.from == INITIAL {
        Some(StaleCause::InitialValue)
    } else if other.session == own.session {
        (read.from != written).then_some(StaleCause::EarlierOwnWrite)
    } else {
        (model.transaction(first_read).position <= own.position)
            .then_some(StaleCause::AlreadyRead(first_read))
    }
}

fn read_your_writes_failure(
    model: &SessionHistory,
    written: TxnId,
    reader: TxnId,
    read: ExternalRead,
    cause: StaleCause,
) -> Failure {
    let text = SessionText(model);
    let key = read.key;
    let wrote = text.accesses(written, &[TxnAccess::Write { key }]);
    let old = text.write(read.from, key);
    let own_write = text.write(written, key);
    let (explanation, earlier) = match cause {
        StaleCause::InitialValue => (format!("{old} is the initial value"), None),
        StaleCause::EarlierOwnWrite => (format!("{old} is an earlier write of its own"), Some(read.from)),
        StaleCause::AlreadyRead(first) => {
            (format!("It had read {old} before that, so {own_write} replaced it"), Some(first))
        }
    };
    let reason = format!(
        "{} (expected its own write {own_write} or a newer value). {wrote}. {explanation}.",
        text.read(reader, &old)
    );
    let mut witness: Vec<_> =
        earlier.into_iter().chain([written, reader]).map(|txn| model.location(txn)).collect();
    witness.sort_unstable();
    witness.dedup();
    Failure { reason, witness, anomalies: Vec::new() }.with_anomaly("read-your-writes")
}

/// A write stays visible to a session that has read it.
pub(super) fn monotonic_reads(
    model: &SessionHistory,
    budget: &mut Budget,
) -> Result<SessionVerdict, BudgetExhausted> {
    check_each_session(model, budget, ReadEdges::None, explain_monotonic_reads, |graph, session, budget| {
        let mut visible = VisibleWrites::default();
        let mut constrained = 0;
        let mut seen: FastMap<TxnId, ()> = FastMap::default();
        for (reader, read) in reads_of(graph.model, session) {
            budget.step()?;
            constrained += visible.infer_edges(graph, reader, read);
            if read.from != INITIAL && seen.insert(read.from, ()).is_none() {
                visible.insert(graph.model, read.from, Visibility::Seen { write: read.from, by: reader });
            }
        }
        Ok(constrained)
    })
}

fn explain_monotonic_reads(text: &SessionText, inference: &Inference) -> String {
    format!(
        "{} had already seen {}",
        text.client(inference.reader),
        text.write(inference.earlier, inference.key)
    )
}

/// Reading a write makes all earlier writes of the writer's session visible.
pub(super) fn monotonic_writes(
    model: &SessionHistory,
    budget: &mut Budget,
) -> Result<SessionVerdict, BudgetExhausted> {
    check_each_session(model, budget, ReadEdges::None, explain_monotonic_writes, |graph, session, budget| {
        let model = graph.model;
        let mut newest: FastMap<u32, (u32, Visibility)> = FastMap::default();
        let mut constrained = 0;
        for (reader, read) in reads_of(model, session) {
            budget.step()?;
            let visible = earlier_writes(model, &newest, read, budget)?;
            constrained += visible.infer_edges(graph, reader, read);
            if read.from != INITIAL {
                let txn = model.transaction(read.from);
                let seen = (txn.position, Visibility::Seen { write: read.from, by: reader });
                let entry = newest.entry(txn.session).or_insert(seen);
                if entry.0 < txn.position {
                    *entry = seen;
                }
            }
        }
        Ok(constrained)
    })
}

/// Returns the writes that monotonic writes makes visible to `read`. For each session, `newest` holds the
/// position of its newest write that the reader has seen.
fn earlier_writes(
    model: &SessionHistory,
    newest: &FastMap<u32, (u32, Visibility)>,
    read: ExternalRead,
    budget: &mut Budget,
) -> Result<VisibleWrites, BudgetExhausted> {
    let mut visible = VisibleWrites::default();
    let before = |other: u32| newest.get(&other).map_or(0, |(position, _)| *position);
    for earlier in model.last_writers(read.key, before) {
        budget.step()?;
        visible.insert_for_key(model, read.key, earlier, newest[&model.transaction(earlier).session].1);
    }
    // The reader must not return to a value that the newest seen write of the same session had
    // replaced.
    if let Some((position, visibility)) =
        newest.get(&model.transaction(read.from).session).filter(|_| read.from != INITIAL)
    {
        let txn = model.transaction(read.from);
        let last = model.sessions[txn.session as usize][*position as usize];
        if *position > txn.position && model.writes(last, read.key) {
            visible.insert_for_key(model, read.key, last, *visibility);
        }
    }
    Ok(visible)
}

fn explain_monotonic_writes(text: &SessionText, inference: &Inference) -> String {
    let reader = text.client(inference.reader);
    let writer = text.client(inference.earlier);
    let newer = text.write(inference.earlier, inference.key);
    match inference.visibility {
        Visibility::Seen { write, .. } if write != inference.earlier => {
            format!("{reader} had already seen a write that {writer} made after {newer}")
        }
        _ => format!("{reader} had already seen {newer}"),
    }
}

/// Reading a write makes all writes visible that the writer's session had read before it.
pub(super) fn writes_follow_reads(
    model: &SessionHistory,
    budget: &mut Budget,
) -> Result<SessionVerdict, BudgetExhausted> {
    let Some(clocks) = SessionClocks::compute(model, budget)? else {
        let graph = PrecedenceGraph::new(model, ReadEdges::All);
        let cycle = graph.find_cycle();
        let failure = cycle
            .map(|PrecedenceCycle { start, path: cycle }| {
                cycle_failure(&graph, start, &cycle, explain_monotonic_reads)
            })
            .unwrap_or_default();
        return Ok(SessionVerdict::Fail(failure.with_anomaly("writes-follow-reads")));
    };
    let session_reads = SessionReads::new(model);
    check_each_session(
        model,
        budget,
        ReadEdges::All,
        explain_writes_follow_reads,
        |graph, session, budget| infer_from_dependencies(graph, session, &clocks, &session_reads, budget),
    )
}

/// Infers the edges that writes follow reads requires for one session. Returns how many reads it constrains.
fn infer_from_dependencies(
    graph: &mut PrecedenceGraph,
    session: u32,
    clocks: &SessionClocks,
    session_reads: &SessionReads,
    budget: &mut Budget,
) -> Result<usize, BudgetExhausted> {
    let model = graph.model;
    let mut visible = VisibleWrites::default();
    let mut seen = VisibleWrites::default();
    let mut cursors = vec![0; model.sessions.len()];
    let mut constrained = 0;
    for (reader, read) in reads_of(model, session) {
        budget.step()?;
        let mut relevant = VisibleWrites::default();
        // The reader must not return from a seen write to a causally earlier write of another session.
        let newer = seen
            .for_key(read.key)
            .filter(|(write, _)| clocks.precedes_across_sessions(model, read.from, *write));
        for (write, visibility) in visible.for_key(read.key).chain(newer) {
            relevant.insert_for_key(model, read.key, write, visibility);
        }
        constrained += relevant.infer_edges(graph, reader, read);
        if read.from != INITIAL {
            let visibility = Visibility::Seen { write: read.from, by: reader };
            seen.insert(model, read.from, visibility);
            session_reads.visit_dependencies(model, read.from, &mut cursors, budget, |write| {
                visible.insert(model, write, visibility);
            })?;
        }
    }
    Ok(constrained)
}

/// The external reads of each session in order: the reader's position in the session, and the writer.
struct SessionReads(Vec<Vec<(u32, TxnId)>>);

impl SessionReads {
    fn new(model: &SessionHistory) -> Self {
        let of_session = |(session, _)| {
            let reads = reads_of(model, session).filter(|(_, read)| read.from != INITIAL);
            reads.map(|(reader, read)| (model.transaction(reader).position, read.from)).collect()
        };
        Self((0..).zip(&model.sessions).map(of_session).collect())
    }

    /// Visits, transitively, every write that the session of `from` had read by the end of `from`. `cursors`
    /// counts the reads of each session that were already visited and are skipped.
    fn visit_dependencies(
        &self,
        model: &SessionHistory,
        from: TxnId,
        cursors: &mut [usize],
        budget: &mut Budget,
        mut visit: impl FnMut(TxnId),
    ) -> Result<(), BudgetExhausted> {
        let mut pending = vec![from];
        while let Some(txn) = pending.pop().map(|txn| model.transaction(txn)) {
            let session = txn.session as usize;
            while let Some((position, write)) = self.0[session].get(cursors[session])
                && *position <= txn.position
            {
                budget.step()?;
                cursors[session] += 1;
                visit(*write);
                pending.push(*write);
            }
        }
        Ok(())
    }
}

fn explain_writes_follow_reads(text: &SessionText, inference: &Inference) -> String {
    let reader = text.client(inference.reader);
    let newer = text.write(inference.earlier, inference.key);
    match inference.visibility {
        Visibility::Seen { write, .. } if write != inference.earlier => {
            format!("{reader} had already seen a write of {} that depends on {newer}", text.client(write))
        }
        _ => format!("{reader} had already seen {newer}"),
    }
}

/// Returns the external reads of a session in order.
fn reads_of<'m>(
    model: &'m SessionHistory,
    session: u32,
) -> impl Iterator<Item = (TxnId, ExternalRead)> + use<'m> {
    let transactions = model.sessions.get(session as usize).into_iter().flatten();
    transactions.flat_map(|reader| model.transaction(*reader).reads.iter().map(|read| (*reader, *read)))
}

/// The last visible write for each key and writing session, with the reason why it is visible.
#[derive(Default)]
struct VisibleWrites(FastMap<u32, FastMap<u32, (TxnId, Visibility)>>);

impl VisibleWrites {
    /// Makes a transaction visible for all keys that it writes.
    fn insert(&mut self, model: &SessionHistory, write: TxnId, visibility: Visibility) {
        model
            .transaction(write)
            .writes
            .keys()
            .for_each(|key| self.insert_for_key(model, *key, write, visibility));
    }

    fn insert_for_key(&mut self, model: &SessionHistory, key: u32, write: TxnId, visibility: Visibility) {
        let txn = model.transaction(write);
        let last = self.0.entry(key).or_default().entry(txn.session).or_insert((write, visibility));
        if model.transaction(last.0).position < txn.position {
            *last = (write, visibility);
        }
    }

    fn for_key(&self, key: u32) -> impl Iterator<Item = (TxnId, Visibility)> {
        self.0.get(&key).into_iter().flat_map(FastMap::values).copied()
    }

    /// Orders the visible writes of the key before the writer of `read`. Returns 1 if there are any, and 0
    /// otherwise.
    fn infer_edges(&self, graph: &mut PrecedenceGraph, reader: TxnId, read: ExternalRead) -> usize {
        let mut constrained = 0;
        for (earlier, visibility) in self.for_key(read.key) {
            constrained = 1;
            graph.infer(reader, read, earlier, visibility);
        }
        constrained
    }
}

/// Builds a separate graph from the reads of each session, and fails at the first cycle.
fn check_each_session(
    model: &SessionHistory,
    budget: &mut Budget,
    reads: ReadEdges,
    explain: ExplainVisibility,
    infer: impl Fn(&mut PrecedenceGraph, u32, &mut Budget) -> Result<usize, BudgetExhausted>,
) -> Result<SessionVerdict, BudgetExhausted> {
    let mut constrained = 0;
    for (session, _) in (0..).zip(&model.sessions) {
        let mut graph = PrecedenceGraph::new(model, reads);
        constrained += infer(&mut graph, session, budget)?;
        if graph.inferred.is_empty() {
            continue;
        }
        for _ in model.ids() {
            budget.step()?;
        }
        if let Some(PrecedenceCycle { start, path: cycle }) = graph.find_cycle() {
            return Ok(SessionVerdict::Fail(cycle_failure(&graph, start, &cycle, explain)));
        }
    }
    Ok(SessionVerdict::Pass { reads: constrained })
}
