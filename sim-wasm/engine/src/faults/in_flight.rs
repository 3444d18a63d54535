//! Drops or delays one chosen message while it is in flight. If the network has duplicated the message, only
//! the copy that would arrive first is affected.

use crate::run::scheduled::{InFlightMessage, ScheduledEvent};
use crate::world::World;
use trace::{DropReason, MessageRef, Time};

impl World {
    /// Drops a message now. Returns `false` if it isn't in flight.
    pub fn drop_message(&mut self, message: MessageRef) -> bool {
        let Some((_, arrival)) = self.take_in_flight(message) else { return false };
        let cause = self.recorder.cause;
        self.drop_copy(&arrival, DropReason::Loss);
        self.recorder.cause = cause;
        true
    }

    /// Postpones the arrival of a message. Returns `false` if it isn't in flight.
    pub fn delay_message(&mut self, message: MessageRef, delay: Time) -> bool {
        let Some((due, arrival)) = self.take_in_flight(message) else { return false };
        self.queue.push(due + delay, ScheduledEvent::Arrive(arrival));
        true
    }

    /// A message that waits in the inbox of a paused process counts too, because the trace doesn't show it as
    /// delivered yet.
    fn take_in_flight(&mut self, wanted: MessageRef) -> Option<(Time, InFlightMessage)> {
        let is_wanted = |event: &ScheduledEvent| {
            matches!(*event, ScheduledEvent::Arrive(InFlightMessage { message, from, to, .. })
                if wanted == MessageRef { message, from, to })
        };
        let inbox = &mut self.processes.get_mut(wanted.to.index())?.inbox;
        let (due, event) = match inbox.iter().position(is_wanted) {
            Some(index) => (self.now, inbox.remove(index)?),
            None => self.queue.remove_first(is_wanted)?,
        };
        let ScheduledEvent::Arrive(arrival) = event else { unreachable!("only messages are wanted") };
        Some((due, arrival))
    }
}
