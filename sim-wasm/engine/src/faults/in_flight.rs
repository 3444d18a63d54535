//! Drops or delays one chosen message while it is in flight. If the network has duplicated the message, only
//! the copy that would arrive first is affected. An old message can also arrive once more.

use crate::run::queue::DueEvent;
use crate::run::scheduled::{DeliveryOutcome, InFlightMessage, ScheduledEvent};
use crate::world::World;
use trace::{DropReason, EventId, EventKind, MessageRef, Time};

impl World {
    /// Drops a message now. Returns `false` if it isn't in flight.
    pub fn drop_message(&mut self, message: MessageRef) -> bool {
        let Some(DueEvent { event: arrival, .. }) = self.take_in_flight(message) else { return false };
        let cause = self.recorder.cause;
        self.drop_copy(&arrival, DropReason::Loss);
        self.recorder.cause = cause;
        true
    }

    /// Postpones the arrival of a message. Returns `false` if it isn't in flight.
    pub fn delay_message(&mut self, message: MessageRef, delay: Time) -> bool {
        let Some(DueEvent { due, event: arrival }) = self.take_in_flight(message) else { return false };
        self.queue.push(due + delay, ScheduledEvent::Arrive(arrival));
        true
    }

    /// Makes a copy of the message that was sent at this event, and lets it arrive before anything else happens.
    /// The message must have no copy yet, and its receiver must run a program.
    pub fn deliver_late_copy(&mut self, sent: EventId) {
        let event = self.recorder.log.get(sent).map(|event| event.kind.clone());
        let Some(EventKind::Send { message, from, to, payload }) = event else { return };
        let cause = self.recorder.cause;
        self.duplicate_count += 1;
        self.recorder.record_uncaused(self.now, || EventKind::Copy { message, copy: 1 });
        let outcome = DeliveryOutcome::Forwarded;
        self.on_message_arrival(InFlightMessage {
            message,
            from,
            to,
            payload,
            sent,
            copy: 1,
            altered: false,
            outcome,
        });
        self.recorder.cause = cause;
    }

    /// A message that waits in the inbox of a paused process counts too, because the trace doesn't show it as
    /// delivered yet.
    fn take_in_flight(&mut self, wanted: MessageRef) -> Option<DueEvent<InFlightMessage>> {
        let is_wanted = |event: &ScheduledEvent| {
            matches!(*event, ScheduledEvent::Arrive(InFlightMessage { message, from, to, .. })
                if wanted == MessageRef { message, from, to })
        };
        let inbox = &mut self.processes.get_mut(wanted.to.index())?.inbox;
        let DueEvent { due, event } = match inbox.iter().position(is_wanted) {
            Some(index) => DueEvent { due: self.now, event: inbox.remove(index)? },
            None => self.queue.remove_first(is_wanted)?,
        };
        let ScheduledEvent::Arrive(arrival) = event else { unreachable!("only messages are wanted") };
        Some(DueEvent { due, event: arrival })
    }
}
