//! The random choices about each copy of a message: duplication, delay, loss and corruption.

use super::latency::Latency;
use super::{LinkScope, MessageKey, Network, RandomFault, link_key};
use crate::faults::falsify::falsify;
use crate::random::chooser::{Chooser, Draw, DrawKind};
use trace::{Payload, ProcessId, Time, Value};

/// The arrival time and loss of a copy, as decided when it is sent.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Transit {
    pub at: Time,
    pub lost: bool,
    pub overflows: bool,
}

impl MessageKey {
    fn draw(self, kind: DrawKind, copy: u32) -> Draw {
        Draw { kind, subject: link_key(self.from, self.to), sequence: (self.sequence << 8) | u64::from(copy) }
    }
}

struct MessageDeparture {
    departs_at: Time,
    overflows: bool,
}

pub struct SegmentDeparture {
    pub departs_at: Time,
    /// The time at which the sender may send the next segment.
    pub free_at: Time,
}

impl Network {
    /// Returns the arrival time in the common case without random faults, link rules or uplinks. Otherwise
    /// returns `None`.
    #[inline]
    pub fn fast_path_arrival(&self, key: MessageKey, now: Time, chooser: &mut dyn Chooser) -> Option<Time> {
        let has_random_faults = self.loss.is_some()
            || self.duplication.is_some()
            || self.corruption.is_some()
            || self.falsification.is_some()
            || self.reordering.is_some();
        if has_random_faults || key.custom != 0 || !self.uplinks.is_empty() {
            return None;
        }
        let latency = if key.has_client { self.client_latency } else { self.latency };
        Some(now + latency.sample(chooser, key.draw(DrawKind::Latency, 0)))
    }

    pub fn copy_count(&self, key: MessageKey, chooser: &mut dyn Chooser) -> u32 {
        1 + u32::from(self.fault_occurs(self.duplication, key, DrawKind::Duplicate, 0, chooser))
    }

    /// Decides the arrival time and loss of a copy, ignoring cuts and crashes. Calls `bytes` only if
    /// bandwidth is limited.
    pub fn transit(
        &mut self,
        key: MessageKey,
        copy: u32,
        now: Time,
        bytes: impl Fn() -> u64,
        chooser: &mut dyn Chooser,
    ) -> Transit {
        let MessageDeparture { departs_at, overflows } = self.departure(key.from, key.custom, now, bytes);
        let mut at = departs_at + self.latency_of(key).sample(chooser, key.draw(DrawKind::Latency, copy));
        if let Some(rule) = self.reordering
            && self.fault_occurs(self.reordering, key, DrawKind::Reorder, copy, chooser)
        {
            let draw = key.draw(DrawKind::ReorderDelay, copy);
            at = at + Time(chooser.choose_checked(draw, rule.delay_max.0.saturating_add(1)));
        }
        let lost = self.is_lost(key, copy, chooser);
        if let Some(custom) = self.custom_links.get_mut(key.custom.wrapping_sub(1))
            && custom.rules.ordered
        {
            at = at.max(custom.last_arrival);
            custom.last_arrival = at;
        }
        Transit { at, lost, overflows }
    }

    /// Returns the time at which a message has passed the uplink and link queues, and whether the link's
    /// queue overflowed.
    fn departure(
        &mut self,
        from: ProcessId,
        custom: usize,
        now: Time,
        bytes: impl Fn() -> u64,
    ) -> MessageDeparture {
        let mut departs_at = now;
        if !self.uplinks.is_empty()
            && let Some(uplink) = self.uplinks.get_mut(&from)
        {
            departs_at = uplink.transmit(departs_at, bytes());
        }
        let Some(custom) = self.custom_links.get_mut(custom.wrapping_sub(1)) else {
            return MessageDeparture { departs_at, overflows: false };
        };
        let Some(transmitter) = &mut custom.transmitter else {
            return MessageDeparture { departs_at, overflows: false };
        };
        let size = bytes();
        if custom.rules.queue_bytes.is_some_and(|limit| transmitter.queued_bytes(departs_at) + size > limit) {
            return MessageDeparture { departs_at, overflows: true };
        }
        MessageDeparture { departs_at: transmitter.transmit(departs_at, size), overflows: false }
    }

    /// A segment never overflows the link's queue, because its sender waits instead.
    pub fn segment_departure(
        &mut self,
        from: ProcessId,
        to: ProcessId,
        now: Time,
        bytes: u64,
    ) -> SegmentDeparture {
        let past_uplink = self.uplinks.get_mut(&from).map_or(now, |uplink| uplink.transmit(now, bytes));
        let index = usize::from(self.link(from, to).custom).wrapping_sub(1);
        let Some(link) = self.custom_links.get_mut(index).and_then(|custom| custom.transmitter.as_mut())
        else {
            return SegmentDeparture { departs_at: past_uplink, free_at: past_uplink };
        };
        let enters_link = link.free_at.max(past_uplink);
        let departs_at = link.transmit(past_uplink, bytes);
        // An uplink can transmit the next segment while the link transmits this one.
        SegmentDeparture { departs_at, free_at: if past_uplink > now { enters_link } else { departs_at } }
    }

    fn is_lost(&self, key: MessageKey, copy: u32, chooser: &mut dyn Chooser) -> bool {
        let lost_globally = self.fault_occurs(self.loss, key, DrawKind::Loss, copy, chooser);
        let per_link = self.custom(key.custom).and_then(|custom| custom.rules.loss);
        lost_globally
            || per_link
                .is_some_and(|probability| chooser.occurs(key.draw(DrawKind::LinkLoss, copy), probability))
    }

    /// Returns the corrupted or falsified payload, or `None` if the copy is intact.
    pub fn altered_payload(
        &self,
        key: MessageKey,
        copy: u32,
        payload: &Payload,
        line: impl Fn() -> String,
        chooser: &mut dyn Chooser,
    ) -> Option<Payload> {
        if self.fault_occurs(self.corruption, key, DrawKind::Corrupt, copy, chooser) {
            return Some(Payload::Text(corrupt(&line(), key, copy, chooser)));
        }
        if !self.fault_occurs(self.falsification, key, DrawKind::Falsify, copy, chooser) {
            return None;
        }
        let mut choose = draws_for_copy(key, DrawKind::FalsifiedValue, copy, chooser);
        match payload {
            Payload::Body(body) => falsify(body, &mut choose).map(Payload::Body),
            Payload::Text(text) => Value::from_json(text)
                .ok()
                .and_then(|line| falsify(&line, &mut choose))
                .map(|line| Payload::Text(line.to_json())),
        }
    }

    fn latency_of(&self, key: MessageKey) -> Latency {
        let per_link = self.custom(key.custom).and_then(|custom| custom.rules.latency);
        per_link.unwrap_or(if key.has_client { self.client_latency } else { self.latency })
    }

    fn fault_occurs(
        &self,
        rule: Option<RandomFault>,
        key: MessageKey,
        kind: DrawKind,
        copy: u32,
        chooser: &mut dyn Chooser,
    ) -> bool {
        rule.is_some_and(|rule| {
            (rule.scope == LinkScope::All || key.between_nodes)
                && (kind == DrawKind::Reorder || !self.is_reliable(key))
                && chooser.occurs(key.draw(kind, copy), rule.probability)
        })
    }

    fn is_reliable(&self, key: MessageKey) -> bool {
        self.custom(key.custom).is_some_and(|custom| custom.rules.reliable)
    }
}

/// Returns a source for several draws about one copy. Each draw appends its own number to the copy's key.
fn draws_for_copy(
    key: MessageKey,
    kind: DrawKind,
    copy: u32,
    chooser: &mut dyn Chooser,
) -> impl FnMut(u64) -> u64 {
    let mut draw_count = 0;
    move |options| {
        draw_count += 1;
        let draw = key.draw(kind, copy);
        chooser.choose_checked(Draw { sequence: (draw.sequence << 8) | draw_count, ..draw }, options)
    }
}

/// One draw from this range selects both the position and the kind of a corruption.
const CORRUPTION_OPTIONS: u64 = 1 << 32;

/// Flips one bit with probability 2/3, and otherwise truncates the line.
fn corrupt(line: &str, key: MessageKey, copy: u32, chooser: &mut dyn Chooser) -> String {
    let drawn = chooser.choose_checked(key.draw(DrawKind::Damage, copy), CORRUPTION_OPTIONS) as usize;
    let mode = drawn % 24;
    let index = drawn / 24 % line.len().max(1);
    let mut bytes = line.as_bytes().to_vec();
    if mode < 8 {
        bytes.truncate(index);
    } else if let Some(byte) = bytes.get_mut(index) {
        *byte ^= 1 << (mode % 7);
    }
    String::from_utf8_lossy(&bytes).into_owned()
}
