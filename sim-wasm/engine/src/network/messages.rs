//! Sends and delivers messages, including duplicates, taps and interceptions.

use super::{MessageKey, Transit};
use crate::faults::triggers::{Occurrence, matches_type};
use crate::process::{Delivery, Input};
use crate::run::director_input::OwnedDirectorInput;
use crate::run::scheduled::{DeliveryOutcome, InFlightMessage, ScheduledEvent};
use crate::world::World;
use std::sync::Arc;
use trace::{DropReason, EventId, EventKind, MessageId, Payload, ProcessId, ProcessKind};

/// The send that all copies of a message come from.
#[derive(Clone, Copy)]
struct CopyOrigin {
    message: MessageId,
    sent: EventId,
    default_outcome: DeliveryOutcome,
}

impl World {
    pub fn send(&mut self, from: ProcessId, to: ProcessId, payload: Arc<Payload>) -> MessageId {
        self.transmit(from, to, payload, false)
    }

    /// Sends a message past the interceptor of its link. Returns `None` if the link has no interceptor.
    pub fn forward(&mut self, from: ProcessId, to: ProcessId, payload: Arc<Payload>) -> Option<MessageId> {
        let is_intercepted = self.network.interceptors.contains_key(&(from, to));
        is_intercepted.then(|| self.transmit(from, to, payload, true))
    }

    /// Records a send and schedules its arrival. A `forwarded` message bypasses taps and interceptors.
    pub(crate) fn transmit(
        &mut self,
        from: ProcessId,
        to: ProcessId,
        payload: Arc<Payload>,
        forwarded: bool,
    ) -> MessageId {
        let message = MessageId(self.message_count);
        self.message_count += 1;
        self.recorder.statistics.sent += 1;
        let sent = self.recorder.record(self.now, || EventKind::Send {
            message,
            from,
            to,
            payload: Arc::clone(&payload),
        });
        if !self.network.taps.is_empty() && !forwarded {
            self.copy_to_tap(message, from, to, &payload, sent);
        }
        let for_triggers = (!self.triggers.is_empty()).then(|| Arc::clone(&payload));
        let outcome = if forwarded { DeliveryOutcome::Forwarded } else { DeliveryOutcome::Normal };
        let key = self.next_message_key(from, to);
        if let Some(at) = self.network.fast_path_arrival(key, self.now, &mut *self.chooser) {
            let arrival =
                InFlightMessage { message, from, to, payload, sent, copy: 0, altered: false, outcome };
            self.queue.push(at, ScheduledEvent::Arrive(arrival));
        } else {
            self.schedule_copies(key, payload, CopyOrigin { message, sent, default_outcome: outcome });
        }
        if let Some(payload) = for_triggers {
            self.fire_triggers_after(Occurrence::Sent { from, to, payload: &payload });
        }
        message
    }

    fn schedule_copies(&mut self, key: MessageKey, payload: Arc<Payload>, origin: CopyOrigin) {
        let message = origin.message;
        let copies = self.network.copy_count(key, &mut *self.chooser);
        // The last copy takes the payload itself, so a message without duplicates needs no clone.
        for copy in 1..copies {
            self.schedule_copy(key, copy - 1, Arc::clone(&payload), origin);
            self.duplicate_count += 1;
            self.recorder.record_uncaused(self.now, || EventKind::Copy { message, copy });
        }
        self.schedule_copy(key, copies - 1, payload, origin);
    }

    fn next_message_key(&mut self, from: ProcessId, to: ProcessId) -> MessageKey {
        let kinds = (self.processes[from.index()].kind, self.processes[to.index()].kind);
        let between_nodes = kinds == (ProcessKind::Node, ProcessKind::Node);
        let has_client = kinds.0 == ProcessKind::Client || kinds.1 == ProcessKind::Client;
        self.network.next_message_key(from, to, between_nodes, has_client)
    }

    fn schedule_copy(
        &mut self,
        key: MessageKey,
        copy: u32,
        payload: Arc<Payload>,
        CopyOrigin { message, sent, default_outcome }: CopyOrigin,
    ) {
        let directory = &self.directory;
        let now = self.now;
        let encode = || directory.line(key.from, key.to, &payload);
        let bytes = || encode().len() as u64;
        let Transit { at, lost, overflows } = self.network.transit(key, copy, now, bytes, &mut *self.chooser);
        let altered = self.network.altered_payload(key, copy, &payload, encode, &mut *self.chooser);
        let outcome = match (lost, overflows) {
            (_, true) => DeliveryOutcome::Overflow,
            (true, _) => DeliveryOutcome::Lost,
            _ => default_outcome,
        };
        let arrival = InFlightMessage {
            message,
            from: key.from,
            to: key.to,
            altered: altered.is_some(),
            payload: altered.map_or(payload, Arc::new),
            sent,
            copy: u16::try_from(copy).expect("the network makes at most two copies"),
            outcome,
        };
        self.queue.push(at, ScheduledEvent::Arrive(arrival));
    }

    /// Delivers, queues or drops a copy. Cuts and crashes are checked here, not when it is sent.
    pub(crate) fn on_message_arrival(&mut self, arrival: InFlightMessage) -> Option<OwnedDirectorInput> {
        let entry = &self.processes[arrival.to.index()];
        let reason = match arrival.outcome {
            DeliveryOutcome::Lost => DropReason::Loss,
            DeliveryOutcome::Overflow => DropReason::Overflow,
            DeliveryOutcome::LostInInbox => DropReason::ReceiverDown,
            _ if self.network.is_cut(arrival.from, arrival.to) => DropReason::Cut,
            _ if !self.network.outages.is_empty() && self.is_in_outage(&arrival) => DropReason::Loss,
            DeliveryOutcome::Normal if self.is_intercepted(&arrival) => return self.intercept(&arrival),
            _ if !entry.is_alive() => DropReason::ReceiverDown,
            _ => {
                let arrival = self.admit(arrival.to, arrival, ScheduledEvent::Arrive)?;
                return self.deliver(arrival);
            }
        };
        self.drop_copy(&arrival, reason);
        None
    }

    /// Returns the number of copies that were neither delivered nor dropped so far.
    pub(crate) const fn copies_in_flight(&self) -> u64 {
        let statistics = &self.recorder.statistics;
        statistics.sent + self.duplicate_count - statistics.delivered - statistics.dropped
    }

    fn is_in_outage(&self, arrival: &InFlightMessage) -> bool {
        self.network.outages.values().any(|filter| {
            filter.from.is_none_or(|from| from == arrival.from)
                && filter.to.is_none_or(|to| to == arrival.to)
                && matches_type(Some(&filter.message_type), &arrival.payload)
        })
    }

    fn is_unreadable(&self, arrival: &InFlightMessage) -> bool {
        let is_text = matches!(*arrival.payload, Payload::Text(_));
        is_text
            && self.processes[arrival.to.index()]
                .program
                .as_ref()
                .is_some_and(|program| !program.reads_text())
    }

    pub(crate) fn drop_copy(&mut self, arrival: &InFlightMessage, reason: DropReason) -> EventId {
        assert!(self.copies_in_flight() > 0, "only a copy in flight is dropped");
        self.recorder.statistics.dropped += 1;
        let message = arrival.message;
        let copy = u32::from(arrival.copy);
        self.recorder.cause = Some(arrival.sent);
        self.recorder.record(self.now, || EventKind::Drop { message, copy, reason })
    }

    fn record_delivery(&mut self, arrival: &InFlightMessage) -> EventId {
        assert!(self.copies_in_flight() > 0, "only a copy in flight is delivered");
        self.recorder.statistics.delivered += 1;
        self.recorder.cause = Some(arrival.sent);
        self.recorder.record(self.now, || EventKind::Deliver {
            message: arrival.message,
            copy: u32::from(arrival.copy),
            altered: arrival.altered.then(|| Arc::clone(&arrival.payload)),
        })
    }

    /// Delivers a copy to a receiver that is ready, unless the receiver can't decode it.
    #[inline(always)]
    pub(crate) fn deliver(&mut self, arrival: InFlightMessage) -> Option<OwnedDirectorInput> {
        if self.is_unreadable(&arrival) {
            self.drop_copy(&arrival, DropReason::Corrupted);
            return None;
        }
        let from = arrival.from;
        let to = arrival.to;
        if !self.triggers.is_empty() {
            let delivery = Occurrence::Delivered { from, to, payload: &arrival.payload };
            if self.pauses_before(to, delivery) {
                self.processes[to.index()].inbox.push_front(ScheduledEvent::Arrive(arrival));
                return None;
            }
            self.fire_triggers_before(delivery);
            if !self.processes[to.index()].is_alive() {
                self.drop_copy(&arrival, DropReason::ReceiverDown);
                return None;
            }
        }
        let event = self.record_delivery(&arrival);
        let InFlightMessage { message, payload, .. } = arrival;
        let entry = &mut self.processes[to.index()];
        if let Some(byzantine) = &mut entry.byzantine {
            byzantine.record_received(from, &payload);
        }
        if entry.program.is_none() {
            self.recorder.cause = Some(event);
            self.fire_triggers_after(Occurrence::Delivered { from, to, payload: &payload });
            return Some(OwnedDirectorInput::Message { client: to, from, to, message, payload, event });
        }
        self.handle(to, Input::Message(Delivery { from, message, payload: &payload }), event);
        self.fire_triggers_after(Occurrence::Delivered { from, to, payload: &payload });
        None
    }

    // ---- eavesdroppers -------------------------------------------------------------------------

    fn copy_to_tap(
        &mut self,
        message: MessageId,
        from: ProcessId,
        to: ProcessId,
        payload: &Arc<Payload>,
        sent: EventId,
    ) {
        let Some(tap) = self.network.taps.get(&(from, to)) else { return };
        let eavesdropped = EavesdroppedMessage {
            by: tap.by,
            message,
            from,
            to,
            payload: Arc::clone(payload),
            event: sent,
            intercepted: false,
        };
        self.queue.push(self.now, ScheduledEvent::Eavesdropped(Box::new(eavesdropped)));
    }

    fn is_intercepted(&self, arrival: &InFlightMessage) -> bool {
        !self.network.interceptors.is_empty()
            && self.network.interceptors.contains_key(&(arrival.from, arrival.to))
    }

    fn intercept(&mut self, arrival: &InFlightMessage) -> Option<OwnedDirectorInput> {
        let by = self.network.interceptors[&(arrival.from, arrival.to)].by;
        let event = self.drop_copy(arrival, DropReason::Intercepted);
        let InFlightMessage { message, from, to, .. } = *arrival;
        let payload = Arc::clone(&arrival.payload);
        self.on_eavesdropped(EavesdroppedMessage { by, message, from, to, payload, event, intercepted: true })
    }

    pub(crate) fn on_eavesdropped(
        &mut self,
        eavesdropped: EavesdroppedMessage,
    ) -> Option<OwnedDirectorInput> {
        if !self.processes[eavesdropped.by.index()].is_alive() {
            return None;
        }
        let into_event = |message| ScheduledEvent::Eavesdropped(Box::new(message));
        let eavesdropped = self.admit(eavesdropped.by, eavesdropped, into_event)?;
        self.deliver_to_eavesdropper(eavesdropped)
    }

    pub(crate) fn deliver_to_eavesdropper(
        &mut self,
        eavesdropped: EavesdroppedMessage,
    ) -> Option<OwnedDirectorInput> {
        let EavesdroppedMessage { by, message, from, to, payload, event, intercepted } = eavesdropped;
        if self.processes[by.index()].program.is_none() {
            self.recorder.cause = Some(event);
            return Some(OwnedDirectorInput::Message { client: by, from, to, message, payload, event });
        }
        let delivery = Delivery { from, message, payload: &payload };
        let input =
            if intercepted { Input::Intercepted { delivery, to } } else { Input::Tapped { delivery, to } };
        self.handle(by, input, event);
        None
    }

    /// Returns whether `process` may use `from` as the sender of a message.
    pub(crate) fn may_send_as(&self, process: ProcessId, from: ProcessId, to: ProcessId) -> bool {
        let is_intercepted =
            self.network.interceptors.get(&(from, to)).is_some_and(|interceptor| interceptor.by == process);
        let can_forge =
            self.processes[process.index()].byzantine.is_some() && self.network.unauthenticated.is_some();
        process == from || is_intercepted || can_forge || self.limits.follows_maelstrom
    }
}

/// A message for `to` that the process `by` has tapped or intercepted.
#[derive(Debug, Clone)]
pub(crate) struct EavesdroppedMessage {
    pub by: ProcessId,
    pub message: MessageId,
    pub from: ProcessId,
    pub to: ProcessId,
    pub payload: Arc<Payload>,
    pub event: EventId,
    pub intercepted: bool,
}
