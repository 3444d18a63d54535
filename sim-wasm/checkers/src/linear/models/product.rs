//! Combines the objects of several keys into one state machine. Sequential consistency isn't compositional,
//! so its check can't treat keys separately.

use super::id_table::IdTable;
use super::{CallEffect, ObjectModel, StateMachine};

/// A state is an interned list with the state of each key.
pub(in crate::linear) struct ProductMachine<'a> {
    model: &'a mut dyn ObjectModel,
    key_count: usize,
    states: IdTable<Box<[u32]>>,
    /// Pairs of a key and the model's call ID.
    calls: IdTable<(usize, u32)>,
    /// A reusable buffer for building states.
    scratch: Vec<u32>,
}

impl<'a> ProductMachine<'a> {
    pub(in crate::linear) fn new(model: &'a mut dyn ObjectModel, key_count: usize) -> Self {
        Self { model, key_count, states: IdTable::default(), calls: IdTable::default(), scratch: Vec::new() }
    }

    /// Returns the combined ID of a call on a key.
    pub(in crate::linear) fn call(&mut self, key: usize, call: u32) -> u32 {
        self.calls.intern((key, call))
    }
}

impl StateMachine for ProductMachine<'_> {
    fn initial_state(&mut self) -> u32 {
        let initial_state = self.model.initial_state();
        self.states.intern_slice(&vec![initial_state; self.key_count])
    }

    fn step(&mut self, state: u32, call: u32) -> Option<u32> {
        let (key, call) = *self.calls.get(call);
        let before = self.states.get(state)[key];
        let after = self.model.step(before, call)?;
        if after == before {
            return Some(state);
        }
        self.scratch.clear();
        self.scratch.extend(self.states.get(state).iter());
        self.scratch[key] = after;
        Some(self.states.intern_slice(&self.scratch))
    }

    /// A write doesn't overwrite an open operation on another key. Pruning is still safe, because that
    /// operation can equally come after the write.
    fn call_effect(&self, call: u32) -> CallEffect {
        self.model.call_effect(self.calls.get(call).1)
    }

    fn size_in_words(&self) -> usize {
        self.states.size_in_words() + self.model.size_in_words()
    }
}
