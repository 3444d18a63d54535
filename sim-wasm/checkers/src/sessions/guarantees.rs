//! The four session guarantees of Terry, Demers, Petersen, Spreitzer, Theimer and Welch ("Session guarantees for weakly
//! consistent replicated data", PDIS 1994), each judged by what one session after another saw.
//!
//! They were defined by what servers hold, which nobody sees from outside. Here a session is taken to know of certain
//! writes, as its guarantee has it, and has to explain its own reads by an order of the writes: a read of a key is of the
//! newest write of it that the session knows of, or of one that is newer still. Another session may explain its reads by
//! another order. A transaction counts as one read and one write of several keys, as a write does in Bayou.

use super::clocks::SessionClocks;
use super::explain::{ExplainVisibility, cycle_failure};
use super::graph::{Inference, PrecedenceGraph, ReadEdges, Visibility};
use super::judge::SessionVerdict;
use super::model::{ExternalRead, FastMap, INITIAL, SessionHistory, TxnId};
use super::text::{SessionText, TxnAccess};
use crate::budget::{Budget, BudgetExhausted};
use crate::verdict::Failure;

/// After a write of its own, a session reads that or something newer. It knows nothing of the order of the writes but that
/// its own come one after another, and after whatever it had read by then.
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
                        model,
                        (*written, *reader),
                        *read,
                        cause,
                    )));
                }
            }
            own_writes.extend(model.transaction(*reader).writes.keys().map(|key| (*key, *reader)));
        }
    }
    Ok(SessionVerdict::Pass { reads: constrained })
}

/// Why something read is older than one's own write.
enum StaleCause {
    /// It is the state before any write.
    InitialValue,
    /// It is an own write as well, and was before.
    EarlierOwnWrite,
    /// One had read it by then.
    AlreadyRead(TxnId),
}

/// Why a read is of something older than the last own write of the key.
fn stale_cause(
    model: &SessionHistory,
    written: TxnId,
    read: ExternalRead,
    first_read: TxnId,
) -> Option<StaleCause> {
    let (own, other) = (model.transaction(written), model.transaction(read.from));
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
    (written, reader): (TxnId, TxnId),
    read: ExternalRead,
    cause: StaleCause,
) -> Failure {
    let text = SessionText(model);
    let key = read.key;
    let wrote = text.accesses(written, &[TxnAccess::Write { key }]);
    let (old, own_write) = (text.write(read.from, key), text.write(written, key));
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

/// What a session has read stays known to it.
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

/// Who has read a write knows of those that its session made before it.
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
            let mut visible = VisibleWrites::default();
            let before = |other: u32| newest.get(&other).map_or(0, |(position, _)| *position);
            for earlier in model.last_writers(read.key, before) {
                budget.step()?;
                visible.insert_for_key(
                    model,
                    read.key,
                    earlier,
                    newest[&model.transaction(earlier).session].1,
                );
            }
            // Nor does it go back to what the newest write of a session that it has seen had replaced.
            if let Some((position, visibility)) =
                newest.get(&model.transaction(read.from).session).filter(|_| read.from != INITIAL)
            {
                let txn = model.transaction(read.from);
                let last = model.sessions[txn.session as usize][*position as usize];
                if *position > txn.position && model.writes(last, read.key) {
                    visible.insert_for_key(model, read.key, last, *visibility);
                }
            }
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

fn explain_monotonic_writes(text: &SessionText, inference: &Inference) -> String {
    let (reader, writer) = (text.client(inference.reader), text.client(inference.earlier));
    let newer = text.write(inference.earlier, inference.key);
    match inference.visibility {
        Visibility::Seen { write, .. } if write != inference.earlier => {
            format!("{reader} had already seen a write that {writer} made after {newer}")
        }
        _ => format!("{reader} had already seen {newer}"),
    }
}

/// Who has read a write knows of those that its session had read before it.
pub(super) fn writes_follow_reads(
    model: &SessionHistory,
    budget: &mut Budget,
) -> Result<SessionVerdict, BudgetExhausted> {
    let Some(clocks) = SessionClocks::compute(model, budget)? else {
        let graph = PrecedenceGraph::new(model, ReadEdges::All);
        let cycle = graph.find_cycle();
        let failure = cycle
            .map(|(start, cycle)| cycle_failure(&graph, start, &cycle, explain_monotonic_reads))
            .unwrap_or_default();
        return Ok(SessionVerdict::Fail(failure.with_anomaly("writes-follow-reads")));
    };
    let session_reads = SessionReads::new(model);
    check_each_session(
        model,
        budget,
        ReadEdges::All,
        explain_writes_follow_reads,
        |graph, session, budget| {
            let model = graph.model;
            let (mut visible, mut seen) = (VisibleWrites::default(), VisibleWrites::default());
            let mut cursors = vec![0; model.sessions.len()];
            let mut constrained = 0;
            for (reader, read) in reads_of(model, session) {
                budget.step()?;
                let mut relevant = VisibleWrites::default();
                visible.for_key(read.key).for_each(|(write, visibility)| {
                    relevant.insert_for_key(model, read.key, write, visibility)
                });
                // Nor does it go back from a write that it has seen to another session's that had happened before.
                let newer = seen
                    .for_key(read.key)
                    .filter(|(write, _)| clocks.precedes_across_sessions(model, read.from, *write));
                newer.for_each(|(write, visibility)| {
                    relevant.insert_for_key(model, read.key, write, visibility)
                });
                constrained += relevant.infer_edges(graph, reader, read);
                if read.from != INITIAL {
                    let visibility = Visibility::Seen { write: read.from, by: reader };
                    seen.insert(model, read.from, visibility);
                    session_reads.visit_dependencies(model, read.from, &mut cursors, budget, |write| {
                        visible.insert(model, write, visibility)
                    })?;
                }
            }
            Ok(constrained)
        },
    )
}

/// For each session what it read from others, in its order: where in the session, and from whom.
struct SessionReads(Vec<Vec<(u32, TxnId)>>);

impl SessionReads {
    fn new(model: &SessionHistory) -> Self {
        let of_session = |(session, _)| {
            let reads = reads_of(model, session).filter(|(_, read)| read.from != INITIAL);
            reads.map(|(reader, read)| (model.transaction(reader).position, read.from)).collect()
        };
        Self((0..).zip(&model.sessions).map(of_session).collect())
    }

    /// Everything that the session of `from` had read from by the end of it, what these had, and so on; but for what is
    /// `done`, which says of each session how many of its reads were followed before.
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

/// All reads of a session from others, in its order.
fn reads_of<'m>(
    model: &'m SessionHistory,
    session: u32,
) -> impl Iterator<Item = (TxnId, ExternalRead)> + use<'m> {
    let transactions = model.sessions.get(session as usize).into_iter().flatten();
    transactions.flat_map(|reader| model.transaction(*reader).reads.iter().map(|read| (*reader, *read)))
}

/// What a session knows of: for each key and each session that writes it the last write, and why it is known.
#[derive(Default)]
struct VisibleWrites(FastMap<u32, FastMap<u32, (TxnId, Visibility)>>);

impl VisibleWrites {
    /// Takes in a write of all its keys.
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

    /// The writes of a key that are known.
    fn for_key(&self, key: u32) -> impl Iterator<Item = (TxnId, Visibility)> {
        self.0.get(&key).into_iter().flat_map(FastMap::values).copied()
    }

    /// Infers what a read says of the writes known; 1 if there are any.
    fn infer_edges(&self, graph: &mut PrecedenceGraph, reader: TxnId, read: ExternalRead) -> usize {
        let mut constrained = 0;
        for (earlier, visibility) in self.for_key(read.key) {
            constrained = 1;
            graph.infer(reader, read, earlier, visibility);
        }
        constrained
    }
}

/// Judges each session by the order that its own reads demand.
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
        if let Some((start, cycle)) = graph.find_cycle() {
            return Ok(SessionVerdict::Fail(cycle_failure(&graph, start, &cycle, explain)));
        }
    }
    Ok(SessionVerdict::Pass { reads: constrained })
}
