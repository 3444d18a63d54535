//! Converts a history into sessions of transactions, and links each read to its writer.
//!
//! A single read or write is a transaction with one step. Failed operations are dropped. An operation with an
//! unknown outcome is kept only if one of its writes was read. Dropping the others can't cause a violation.

use super::reads::{AnomalousRead, ReadResolver, ResolvedRead};
use super::steps::{Interners, RegisterStep, parse_steps};
use crate::fast_map::FastMap;
use crate::history::{History, Operation};
use crate::verdict::{Location, MalformedEvidence};
use std::ops::Range;
use trace::Value;

/// An index into [`SessionHistory::transactions`].
pub(super) type TxnId = u32;

/// The virtual transaction that writes the initial value of every key. It precedes all others.
pub(super) const INITIAL: TxnId = 0;

#[derive(Debug)]
pub(super) struct SessionHistory<'a> {
    pub history: &'a History,
    pub interners: Interners,
    /// The interned initial value of every key.
    pub initial: u32,
    /// The first element is [`INITIAL`].
    pub transactions: Vec<SessionTxn>,
    /// The transactions of each process, in session order.
    pub sessions: Vec<Vec<TxnId>>,
    /// For each key, the sessions that write it, each with the ascending positions of those writes.
    pub writers: Vec<Vec<(u32, Vec<u32>)>>,
    /// For each transaction, its readers and the keys that they read.
    pub readers: Vec<Vec<(TxnId, u32)>>,
    /// Reads that no order of the writes can explain, and reads with several possible writers.
    pub anomalous_reads: Vec<AnomalousRead>,
    /// This includes reads of a transaction's own writes.
    pub read_count: usize,
}

#[derive(Debug, Default)]
pub(super) struct SessionTxn {
    pub session: u32,
    /// The index within the session.
    pub position: u32,
    /// An index into the operations of the history.
    pub operation: usize,
    /// The last value written to each key.
    pub writes: FastMap<u32, u32>,
    /// The reads from other transactions, in program order.
    pub reads: Vec<ExternalRead>,
}

/// A read from another transaction.
#[derive(Debug, Clone, Copy)]
pub(super) struct ExternalRead {
    pub key: u32,
    pub from: TxnId,
}

impl<'a> SessionHistory<'a> {
    /// Parses a history in which every key starts with the value `initial`.
    pub fn parse(history: &'a History, initial: &Value) -> Result<Self, MalformedEvidence> {
        let mut interners = Interners::default();
        let initial = interners.values.intern(initial);
        let all_steps: Vec<Vec<RegisterStep>> = history
            .operations
            .iter()
            .map(|operation| parse_steps(operation, &mut interners))
            .collect::<Result<_, _>>()?;
        let mut resolver = ReadResolver::new(history, &all_steps, initial);
        let external_reads: Vec<Vec<ResolvedRead>> =
            (0..all_steps.len()).map(|operation| resolver.resolve_reads(operation)).collect();
        let mut model = Self {
            history,
            interners,
            initial,
            transactions: vec![SessionTxn::default()],
            sessions: vec![Vec::new(); process_count(history)],
            writers: Vec::new(),
            readers: Vec::new(),
            anomalous_reads: Vec::new(),
            read_count: resolver.read_count,
        };
        model.anomalous_reads = std::mem::take(&mut resolver.anomalous_reads);
        model.add_transactions(&all_steps, &external_reads);
        model.build_indexes();
        Ok(model)
    }

    /// Adds the successful operations, and those with an unknown outcome whose writes were read.
    fn add_transactions(&mut self, all_steps: &[Vec<RegisterStep>], external_reads: &[Vec<ResolvedRead>]) {
        let mut was_read = vec![false; all_steps.len()];
        external_reads.iter().flatten().filter_map(|read| read.writer).for_each(|from| was_read[from] = true);
        let mut ids = vec![INITIAL; all_steps.len()];
        for (index, operation) in self.history.operations.iter().enumerate() {
            if operation.is_ok() || (operation.is_open() && was_read[index]) {
                ids[index] = self.add_transaction(index, operation, &all_steps[index]);
            }
        }
        for (index, reads) in external_reads.iter().enumerate().filter(|(_, reads)| !reads.is_empty()) {
            let from = |from: Option<usize>| from.map_or(INITIAL, |from| ids[from]);
            self.transactions[ids[index] as usize].reads =
                reads.iter().map(|read| ExternalRead { key: read.key, from: from(read.writer) }).collect();
        }
    }

    fn add_transaction(&mut self, index: usize, operation: &Operation, steps: &[RegisterStep]) -> TxnId {
        let id = u32::try_from(self.transactions.len()).expect("a history has fewer operations than 2^32");
        let session = &mut self.sessions[operation.process as usize];
        let position = u32::try_from(session.len()).expect("a history has fewer operations than 2^32");
        session.push(id);
        let mut txn =
            SessionTxn { session: operation.process, position, operation: index, ..SessionTxn::default() };
        for step in steps {
            if let RegisterStep::Write { key, value } = step {
                txn.writes.insert(*key, *value);
            }
        }
        self.transactions.push(txn);
        id
    }

    fn build_indexes(&mut self) {
        self.writers = vec![Vec::new(); self.interners.keys.len()];
        self.readers = vec![Vec::new(); self.transactions.len()];
        for (session, transactions) in (0..).zip(&self.sessions) {
            for (position, transaction) in (0..).zip(transactions) {
                let txn = &self.transactions[*transaction as usize];
                for key in txn.writes.keys() {
                    let writers = &mut self.writers[*key as usize];
                    match writers.last_mut() {
                        Some((last, positions)) if *last == session => positions.push(position),
                        _ => writers.push((session, vec![position])),
                    }
                }
                for read in &txn.reads {
                    self.readers[read.from as usize].push((*transaction, read.key));
                }
            }
        }
    }

    /// Returns all transaction IDs, starting with [`INITIAL`].
    pub fn ids(&self) -> Range<TxnId> {
        INITIAL..u32::try_from(self.transactions.len()).expect("a history has fewer operations than 2^32")
    }

    pub fn transaction(&self, transaction: TxnId) -> &SessionTxn {
        &self.transactions[transaction as usize]
    }

    /// `transaction` must not be [`INITIAL`], which has no operation.
    pub fn operation(&self, transaction: TxnId) -> &Operation {
        &self.history.operations[self.transaction(transaction).operation]
    }

    /// Returns the location for a witness: the call of a single write, and otherwise the response.
    pub fn location(&self, transaction: TxnId) -> Location {
        let operation = self.operation(transaction);
        let returned = operation.returned.filter(|_| operation.function != "write");
        returned.unwrap_or(operation.called)
    }

    /// Returns whether a transaction writes a key. The initial transaction writes all keys.
    pub fn writes(&self, transaction: TxnId, key: u32) -> bool {
        transaction == INITIAL || self.transaction(transaction).writes.contains_key(&key)
    }

    /// Returns the next transaction of the same session. For [`INITIAL`], returns the first of every session.
    pub fn session_successors(&self, transaction: TxnId) -> impl Iterator<Item = TxnId> {
        let first = self.sessions.iter().filter(move |_| transaction == INITIAL);
        let txn = self.transaction(transaction);
        let next = self.sessions.get(txn.session as usize).filter(|_| transaction != INITIAL);
        let next = next.and_then(|session| session.get(txn.position as usize + 1));
        first.filter_map(|session| session.first()).chain(next).copied()
    }

    /// Returns, for each session, the last writer of `key` among its first `before(session)` transactions.
    pub fn last_writers(&self, key: u32, before: impl Fn(u32) -> u32) -> impl Iterator<Item = TxnId> {
        self.writers[key as usize].iter().filter_map(move |(session, positions)| {
            let count = positions.partition_point(|position| *position < before(*session));
            let position = positions.get(count.checked_sub(1)?)?;
            Some(self.sessions[*session as usize][*position as usize])
        })
    }
}

/// The count includes processes that have no name.
fn process_count(history: &History) -> usize {
    let used = history.operations.iter().map(|operation| operation.process as usize + 1).max();
    used.unwrap_or_default().max(history.processes.len())
}
