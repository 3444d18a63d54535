//! What became of each copy of each message.

use super::processes::ObservedStatus;
use super::{TraceInvariant, TraceObserver};
use crate::support::link_bounds::{LinkBounds, link_bounds};
use std::collections::BTreeMap;
use trace::{DropReason, Event, EventId, EventKind, MessageId, Payload, ProcessId, Time};

/// A directed link.
type ProcessPair = (ProcessId, ProcessId);

/// A message as it was sent, and what acted on the network at that moment.
#[derive(Debug)]
struct ObservedMessage {
    event: usize,
    at: Time,
    link: ProcessPair,
    /// Whether it was sent by somebody else than its sender: whoever stands in the middle lets it pass.
    forged: bool,
    is_text: bool,
    bounds: LinkBounds,
    /// When its copies are due: not before ...
    earliest: Time,
    /// ... and not after, where there is such a time.
    deadline: Option<Time>,
    may_lose: bool,
    may_duplicate: bool,
    may_corrupt: bool,
    may_falsify: bool,
    /// For each copy whether it was delivered or dropped.
    settled: Vec<bool>,
}

/// Every message so far.
#[derive(Debug, Default)]
pub struct MessageTracker {
    messages: Vec<ObservedMessage>,
    delivered: u64,
    dropped: u64,
    /// When the last copy sent over a link must have arrived.
    latest: BTreeMap<ProcessPair, Option<Time>>,
    /// The last copy that came over each link that keeps the order.
    in_order: BTreeMap<ProcessPair, (MessageId, u32)>,
    /// The last copy that came to each process of those whose arrival is known to the instant.
    exact: BTreeMap<ProcessId, (Time, MessageId, u32)>,
}

impl MessageTracker {
    pub fn receiver(&self, message: MessageId) -> Option<ProcessId> {
        self.messages.get(message.index()).map(|sent| sent.link.1)
    }

    pub fn link(&self, message: MessageId) -> Option<ProcessPair> {
        self.messages.get(message.index()).map(|sent| sent.link)
    }

    /// (sent, delivered, dropped)
    pub const fn counts(&self) -> (u64, u64, u64) {
        (self.messages.len() as u64, self.delivered, self.dropped)
    }
}

impl TraceObserver<'_> {
    pub(super) fn on_message_event(&mut self, event: &Event) {
        match &event.kind {
            EventKind::Send { message, from, to, payload } => {
                self.on_send(event, *message, (*from, *to), payload)
            }
            EventKind::Copy { message, copy } => self.on_copy(event, *message, *copy),
            EventKind::Deliver { message, copy, altered } => {
                self.on_deliver(event, *message, *copy, altered.is_some())
            }
            EventKind::Drop { message, copy, reason } => self.on_drop(event, *message, *copy, *reason),
            _ => {}
        }
    }

    fn on_send(&mut self, event: &Event, message: MessageId, link: ProcessPair, payload: &Payload) {
        let forged = self.check_sender(event, link);
        self.require(self.processes.status(link.1) != ObservedStatus::Unknown, TraceInvariant::Unknown);
        self.require(message.index() == self.network.messages.len(), TraceInvariant::IdGap);
        if let Some(by) = self.faults.tapper(link) {
            self.eavesdroppers.insert(self.index, by);
        }
        let has_client = self.processes.is_client(link.0) || self.processes.is_client(link.1);
        let bounds = link_bounds(&self.facts.plan.network_settings, link.0, link.1, has_client, event.at);
        let deadline = self.update_deadline(event.at, link, &bounds);
        let unreliable = bounds.may_be_unreliable;
        self.network.messages.push(ObservedMessage {
            event: self.index,
            at: event.at,
            link,
            forged,
            is_text: matches!(payload, Payload::Text(_)),
            earliest: event.at + bounds.latency_min,
            deadline,
            may_lose: (unreliable && self.faults.has_loss()) || bounds.may_lose,
            may_duplicate: unreliable && self.faults.has_duplication(),
            may_corrupt: unreliable && self.faults.has_corruption(),
            may_falsify: unreliable && self.faults.has_falsification(),
            bounds,
            settled: vec![false],
        });
    }

    /// Who sends: the one in whose name it is, or one who may borrow that name. Tells whether it does.
    fn check_sender(&mut self, event: &Event, link: ProcessPair) -> bool {
        let process = event.cause.and_then(|cause| self.handler_of(cause.index()));
        let other = process.filter(|process| *process != link.0 && !self.processes.is_client(*process));
        match other {
            Some(process)
                if self.faults.can_forge(process) || self.faults.interceptor(link) == Some(process) =>
            {
                self.check_effect(process, event);
                true
            }
            // A director may let a client speak in the middle of another's step.
            Some(_) if !self.processes.is_client(link.0) => {
                self.report(TraceInvariant::Forged);
                false
            }
            _ => {
                self.check_effect(link.0, event);
                false
            }
        }
    }

    /// When the copies of a message must have arrived; nobody knows where they may queue.
    fn update_deadline(&mut self, sent: Time, link: ProcessPair, bounds: &LinkBounds) -> Option<Time> {
        let extra_delay = self.faults.reorder_delay_max().unwrap_or(Time::ZERO);
        let mut own = (!bounds.may_queue).then(|| sent + bounds.latency_max + extra_delay);
        if let (true, Some(before)) = (bounds.may_be_ordered, self.network.latest.get(&link)) {
            own = before.and_then(|before| own.map(|own| own.max(before)));
        }
        let latest = self.network.latest.entry(link).or_insert(own);
        *latest = latest.and_then(|latest| own.map(|own| own.max(latest)));
        own
    }

    fn on_copy(&mut self, event: &Event, message: MessageId, copy: u32) {
        let Some(sent) = self.network.messages.get_mut(message.index()) else {
            return self.report(TraceInvariant::Unknown);
        };
        sent.settled.push(false);
        let is_next = copy as usize == sent.settled.len() - 1;
        let is_valid = sent.may_duplicate && sent.at == event.at && sent.event + copy as usize == self.index;
        self.require(is_next, TraceInvariant::IdGap);
        self.require(is_valid, TraceInvariant::Copied);
    }

    fn on_deliver(&mut self, event: &Event, message: MessageId, copy: u32, altered: bool) {
        self.network.delivered += 1;
        let Some((from, to)) = self.settle(event, message, copy) else { return };
        match self.processes.status(to) {
            ObservedStatus::Running => {}
            ObservedStatus::Dead => self.report(TraceInvariant::ToDead),
            ObservedStatus::Paused => self.report(TraceInvariant::ToPaused),
            ObservedStatus::Unstarted => self.report(TraceInvariant::ToUnstarted),
            ObservedStatus::Unknown => self.report(TraceInvariant::Unknown),
        }
        self.processes.set_current_input(to, self.index);
        let sent = &self.network.messages[message.index()];
        let (is_valid, forged) = (!altered || sent.may_corrupt || sent.may_falsify, sent.forged);
        self.require(is_valid, TraceInvariant::Altered);
        // What waited for a process that stood still had reached it before.
        if !self.processes.was_unblocked(to, event.at) {
            self.require(!self.faults.is_cut(from, to, event.at), TraceInvariant::AcrossCut);
            self.require(
                forged || self.faults.interceptor((from, to)).is_none(),
                TraceInvariant::PastInterceptor,
            );
        }
        self.require_order(message, copy);
    }

    /// What is sent over a link that keeps the order comes in that order, and what waits for a process
    /// comes in the order in which it reached it.
    fn require_order(&mut self, message: MessageId, copy: u32) {
        let sent = &self.network.messages[message.index()];
        let (link, due) = (sent.link, sent.earliest);
        let mut is_ordered = true;
        if sent.bounds.ordered {
            let last = self.network.in_order.insert(link, (message, copy));
            is_ordered &= last.is_none_or(|last| last < (message, copy));
        }
        if sent.deadline == Some(due) && !sent.bounds.may_be_ordered {
            let last = self.network.exact.insert(link.1, (due, message, copy));
            is_ordered &= last.is_none_or(|last| last < (due, message, copy));
        }
        self.require(is_ordered, TraceInvariant::OutOfOrder);
    }

    fn on_drop(&mut self, event: &Event, message: MessageId, copy: u32, reason: DropReason) {
        self.network.dropped += 1;
        let Some((from, to)) = self.settle(event, message, copy) else { return };
        let sent = &self.network.messages[message.index()];
        let is_true = match reason {
            DropReason::Loss => sent.may_lose,
            DropReason::Cut => self.faults.may_be_cut(from, to, event.at),
            DropReason::ReceiverDown => {
                matches!(self.processes.status(to), ObservedStatus::Dead | ObservedStatus::Unstarted)
            }
            DropReason::Corrupted => sent.may_corrupt || sent.is_text,
            DropReason::Overflow => sent.bounds.may_overflow,
            DropReason::Intercepted => self.faults.interceptor((from, to)).is_some(),
        };
        if reason == DropReason::Intercepted
            && let Some(by) = self.faults.interceptor((from, to))
        {
            self.eavesdroppers.insert(self.index, by);
        }
        self.require(is_true, TraceInvariant::FalseReason);
    }

    /// A copy's journey ends; gives its link, if there is such a copy and it was under way.
    fn settle(&mut self, event: &Event, message: MessageId, copy: u32) -> Option<ProcessPair> {
        let Some(sent) = self.network.messages.get_mut(message.index()) else {
            self.report(TraceInvariant::BeforeSending);
            return None;
        };
        let (link, send_event, earliest, deadline) = (sent.link, sent.event, sent.earliest, sent.deadline);
        let before = sent.settled.get_mut(copy as usize).map(|settled| std::mem::replace(settled, true));
        match before {
            Some(false) => {}
            Some(true) => self.report(TraceInvariant::Twice),
            None => self.report(TraceInvariant::BeforeSending),
        }
        self.require(event.cause.map(EventId::index) == Some(send_event), TraceInvariant::WrongCause);
        self.require(event.at >= earliest, TraceInvariant::TooEarly);
        let waited =
            self.processes.was_unblocked(link.1, event.at) || self.is_dropped_from_inbox(link.1, event);
        self.require(waited || deadline.is_none_or(|deadline| event.at <= deadline), TraceInvariant::TooLate);
        Some(link)
    }

    /// What waited for a process when it died is dropped then.
    fn is_dropped_from_inbox(&self, to: ProcessId, event: &Event) -> bool {
        matches!(event.kind, EventKind::Drop { reason: DropReason::ReceiverDown, .. })
            && self.processes.stopped_at(to) == Some(event.at)
    }

    /// At the end of a run: a copy that has not settled is still travelling, or waits for a process
    /// that stands still, or whose disk may keep it busy.
    pub(super) fn require_nothing_vanished(&mut self) {
        let (now, idle) = (self.facts.now, self.facts.idle);
        let vanished = |sent: &ObservedMessage| {
            let to = sent.link.1;
            let in_flight = sent.deadline.is_none_or(|deadline| deadline >= now);
            let may_block =
                self.facts.plan.processes.get(to.index()).is_some_and(|(_, spec)| spec.has_blocking_disk());
            let is_pending = !idle && (in_flight || may_block || self.processes.was_unblocked(to, now));
            let open = sent.settled.iter().filter(|settled| !**settled).count();
            if is_pending || self.processes.is_paused(to) { 0 } else { open }
        };
        let count: usize = self.network.messages.iter().map(vanished).sum();
        (0..count).for_each(|_| self.report(TraceInvariant::Vanished));
    }
}
