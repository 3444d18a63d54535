//! Lets observers look at the nodes after each step. They check invariants, and can't change the trace.

use crate::world::World;
use std::ops::ControlFlow;
use trace::{BrokenInvariant, EventId, HeldInvariants, ProcessId, ProcessKind};

pub trait StepObserver: Send {
    /// The effects of the handler of `event` have been applied. Without an event, the node is about to crash, perhaps in
    /// the middle of a step. The observer is dropped if it breaks.
    fn observe(&mut self, world: &mut World, node: ProcessId, event: Option<EventId>) -> ControlFlow<()>;

    fn held(&self) -> HeldInvariants;

    fn fork(&self) -> Option<Box<dyn StepObserver>>;
}

impl World {
    pub fn add_observer(&mut self, observer: Box<dyn StepObserver>) {
        assert!(self.recorder.keeps_events, "an observer reads the events");
        self.observers.push(observer);
    }

    /// Only the first one is kept, because later ones often follow from it.
    pub fn record_broken_invariant(&mut self, broken: BrokenInvariant) {
        self.recorder.broken_invariant.get_or_insert(broken);
    }

    #[must_use]
    pub fn held_invariants(&self) -> HeldInvariants {
        let mut all = HeldInvariants::default();
        for held in self.observers.iter().map(|observer| observer.held()) {
            all.steps = all.steps.max(held.steps);
            for name in held.names {
                let is_broken =
                    self.recorder.broken_invariant.as_ref().is_some_and(|broken| broken.name == name);
                if !is_broken && !all.names.contains(&name) {
                    all.names.push(name);
                }
            }
        }
        all
    }

    pub(crate) fn notify_observers(&mut self, process: ProcessId, event: Option<EventId>) {
        let entry = &self.processes[process.index()];
        if self.observers.is_empty() || entry.kind != ProcessKind::Node || !entry.is_alive() || self.aborted {
            return;
        }
        let event_count = self.recorder.statistics.events;
        let mut observers = std::mem::take(&mut self.observers);
        observers.retain_mut(|observer| observer.observe(self, process, event).is_continue());
        self.observers = observers;
        assert!(self.recorder.statistics.events == event_count, "an observer adds no event");
    }
}
