//! Lets triggers stop a process in the middle of a handler. The handler's code has already run by then, so
//! the process stops between two of its effects. A crash discards the remaining effects, and a pause keeps
//! them at the front of the inbox.

use super::triggers::{Occurrence, TriggerPhase};
use crate::process::Effect;
use crate::process::table::ProcessState;
use crate::run::scheduled::{DeferredEffects, ScheduledEvent};
use crate::world::World;
use trace::{DiskOp, EventId, ProcessId};

impl World {
    /// This is a separate function to keep triggers out of the hot path.
    #[cold]
    pub(crate) fn apply_interruptible_effects(
        &mut self,
        process: ProcessId,
        event: EventId,
        effects: &mut Vec<Effect>,
    ) {
        self.processes[process.index()].drive.set_between_effects(true);
        let mut remaining = effects.drain(..);
        while let Some(effect) = remaining.next() {
            let is_paused = self.processes[process.index()].state == ProcessState::Paused;
            if is_paused
                || occurrence_of(process, &effect).is_some_and(|next| self.pauses_before(process, next))
            {
                let entry = &mut self.processes[process.index()];
                let effects = std::iter::once(effect).chain(remaining).collect();
                let deferred = DeferredEffects { process, incarnation: entry.incarnation, event, effects };
                entry.inbox.push_front(ScheduledEvent::Effects(Box::new(deferred)));
                return;
            }
            // The pause may have fired another trigger, which crashed the process.
            if self.processes[process.index()].is_alive() {
                self.apply_effect(process, event, effect);
            }
            if self.aborted || !self.processes[process.index()].is_alive() {
                break;
            }
        }
        self.processes[process.index()].drive.set_between_effects(false);
    }

    /// Returns whether a trigger pauses the process before `next`. If so, the caller must put that operation
    /// at the front of the inbox.
    pub(crate) fn pauses_before(&mut self, process: ProcessId, next: Occurrence<'_>) -> bool {
        if std::mem::take(&mut self.processes[process.index()].is_at_pause_point) {
            return false;
        }
        self.fire_triggers(next, TriggerPhase::PausePoint);
        let entry = &mut self.processes[process.index()];
        entry.is_at_pause_point = entry.state == ProcessState::Paused;
        entry.is_at_pause_point
    }
}

fn occurrence_of(process: ProcessId, effect: &Effect) -> Option<Occurrence<'_>> {
    match effect {
        Effect::Send { to, payload } => Some(Occurrence::Sent { from: process, to: *to, payload }),
        Effect::Disk { op, file, .. } => Some(Occurrence::Disk { process, op: *op, file }),
        Effect::Sync { file, .. } => Some(Occurrence::Disk { process, op: DiskOp::Sync, file }),
        _ => None,
    }
}
