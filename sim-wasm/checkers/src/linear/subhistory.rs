//! Encodes a history as calls on a model and splits it into independent subhistories.
//!
//! An object with keys is linearizable exactly when each key is (Herlihy and Wing, TOPLAS 1990, section 3.3;
//! Horn and Kroening, FORTE 2015).

use super::models::{CallEffect, ObjectModel};
use crate::history::{Completion, History};
use crate::intern::Interner;
use crate::verdict::MalformedEvidence;
use trace::Value;

#[derive(Debug, Clone, Copy)]
pub(super) struct EncodedOperation {
    pub(super) history_index: usize,
    /// An index into [`Subhistories::keys`].
    pub(super) key: usize,
    /// The model's ID for the function, its arguments and its result.
    pub(super) call: u32,
}

/// Operations that are checked together. Successful operations come first, then open ones (with an unknown
/// outcome), each in call order. An operation's ID is its index here.
#[derive(Debug, Default)]
pub(super) struct Subhistory {
    pub(super) ops: Vec<EncodedOperation>,
    pub(super) ok_count: usize,
}

/// A history without its failed operations and open reads, which can't affect the verdict.
pub(super) struct Subhistories {
    /// The keys in order of first appearance. `None` stands for operations without a key.
    pub(super) keys: Vec<Option<Value>>,
    pub(super) parts: Vec<Subhistory>,
}

impl Subhistories {
    /// Creates one subhistory per key if `by_key` is set, and a single one otherwise.
    ///
    /// # Errors
    /// Fails if the model doesn't support an operation.
    pub(super) fn split(
        history: &History,
        model: &mut dyn ObjectModel,
        by_key: bool,
    ) -> Result<Self, MalformedEvidence> {
        let mut keys = Interner::default();
        let mut key_values: Vec<Option<Value>> = Vec::new();
        let mut key_indices: Vec<Option<usize>> = Vec::new();
        let mut parts: Vec<Subhistory> = Vec::new();
        for IndexedCall { history_index, call } in encode_calls(history, model)? {
            // Slot 0 is reserved for operations without a key.
            let key = history.operations[history_index].argument("key");
            let slot = key.map_or(0, |key| keys.intern(key) as usize + 1);
            if key_indices.len() <= slot {
                key_indices.resize(slot + 1, None);
            }
            let key = *key_indices[slot].get_or_insert_with(|| {
                key_values.push(key.cloned());
                key_values.len() - 1
            });
            let part = if by_key { key } else { 0 };
            if parts.len() <= part {
                parts.resize_with(part + 1, Subhistory::default);
            }
            parts[part].ops.push(EncodedOperation { history_index, key, call });
        }
        for part in &mut parts {
            part.sort(history);
        }
        Ok(Self { keys: key_values, parts })
    }

    pub(super) fn operation_count(&self) -> usize {
        self.parts.iter().map(|part| part.ops.len()).sum()
    }

    pub(super) fn ok_count(&self) -> usize {
        self.parts.iter().map(|part| part.ok_count).sum()
    }
}

impl Subhistory {
    pub(super) fn new(ops: Vec<EncodedOperation>, history: &History) -> Self {
        let mut part = Self { ops, ok_count: 0 };
        part.sort(history);
        part
    }

    fn sort(&mut self, history: &History) {
        let operation = |op: &EncodedOperation| &history.operations[op.history_index];
        self.ops.sort_by_key(|op| (!operation(op).is_ok(), operation(op).called));
        self.ok_count = self.ops.iter().filter(|op| operation(op).is_ok()).count();
    }
}

struct IndexedCall {
    history_index: usize,
    call: u32,
}

/// Returns the history index and the call ID of each operation that can affect the verdict.
fn encode_calls(
    history: &History,
    model: &mut dyn ObjectModel,
) -> Result<Vec<IndexedCall>, MalformedEvidence> {
    let mut calls = Vec::with_capacity(history.operations.len());
    for (history_index, operation) in history.operations.iter().enumerate() {
        let process = history.process(operation);
        if matches!(operation.completion, Completion::Fail { .. }) {
            model.record_failed(operation, history.client(operation));
            continue;
        }
        if operation.returned.is_some_and(|returned| returned < operation.called) {
            return Err(MalformedEvidence::at(
                operation.called,
                format!("the `{}` call returned before it started", operation.function),
            ));
        }
        let call = model.encode(operation, process)?;
        if operation.is_ok() || model.call_effect(call) != CallEffect::ReadOnly {
            calls.push(IndexedCall { history_index, call });
        }
    }
    Ok(calls)
}
