//! The network model: latency, bandwidth and faults. A message travels as one or more copies. All random
//! choices about a copy are made when it is sent, keyed by its link and sequence number. Only cuts are
//! checked on arrival.

use crate::chooser::{Chooser, Draw, DrawKind};
use crate::falsify::falsify;
use crate::latency::Latency;
use crate::partition::Links;
use crate::stream::StreamRules;
use std::collections::BTreeMap;
use trace::{FaultId, Payload, ProcessId, Time, Value};

/// A ratio of integers, so that results are the same on every platform.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Probability {
    pub numerator: u32,
    /// This must be at least 1.
    pub denominator: u32,
}

/// The links that a random fault affects.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LinkScope {
    /// Only links between nodes, not those of clients and services.
    Nodes,
    All,
}

/// The capacity of a link or of a process's uplink.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Bandwidth {
    /// Bytes per millisecond, at least 1.
    Bytes(u64),
    /// Messages of any size per second, at least 1.
    Messages(u64),
}

impl Bandwidth {
    fn transmission_time(self, bytes: u64) -> Time {
        match self {
            Self::Bytes(per_ms) => Time((bytes * 1_000).div_ceil(per_ms.max(1))),
            Self::Messages(per_second) => Time(1_000_000_u64.div_ceil(per_second.max(1))),
        }
    }
}

/// The settings of one directed link. `None` selects the network's default.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct LinkRules {
    pub latency: Option<Latency>,
    /// This loss applies in addition to the network-wide loss.
    pub loss: Option<Probability>,
    /// Messages queue when they exceed the bandwidth.
    pub bandwidth: Option<Bandwidth>,
    /// The queue size of a link with [`Bandwidth::Bytes`]. Messages that don't fit are dropped.
    pub queue_bytes: Option<u64>,
    /// Whether the link is FIFO.
    pub ordered: bool,
    /// Whether the link is exempt from network-wide loss, duplication and corruption. Delays still apply.
    pub reliable: bool,
    /// The buffer and segment sizes of connections over this link.
    pub stream: Option<StreamRules>,
}

/// An active fault that affects each message with some probability.
#[derive(Debug, Clone, Copy)]
pub(crate) struct RandomFault {
    pub fault: FaultId,
    pub probability: Probability,
    pub scope: LinkScope,
    /// The longest extra delay. Only reordering uses it.
    pub delay_max: Time,
}

/// Sends one message at a time at a limited bandwidth.
#[derive(Debug, Clone, Copy)]
struct Transmitter {
    bandwidth: Bandwidth,
    free_at: Time,
}

impl Transmitter {
    /// Queues a message and returns the time at which its transmission ends.
    fn transmit(&mut self, now: Time, bytes: u64) -> Time {
        self.free_at = self.free_at.max(now) + self.bandwidth.transmission_time(bytes);
        self.free_at
    }

    fn queued_bytes(&self, now: Time) -> u64 {
        match self.bandwidth {
            Bandwidth::Bytes(per_ms) => self.free_at.since(now).0 * per_ms / 1_000,
            Bandwidth::Messages(_) => 0,
        }
    }
}

/// The state of a link that has its own rules.
#[derive(Debug, Clone, Default)]
struct CustomLink {
    rules: LinkRules,
    transmitter: Option<Transmitter>,
    last_arrival: Time,
}

/// The state of one directed link. It is small because every message reads it.
#[derive(Debug, Clone, Copy, Default)]
struct LinkState {
    /// The number of messages sent so far.
    sent: u32,
    /// The number of active cuts that include this link.
    cuts: u16,
    /// A 1-based index into `custom_links`, or 0 for a link with default rules.
    custom: u16,
}

/// A set of cut links. A flapping cut alternates between active and inactive.
#[derive(Debug, Clone)]
pub(crate) struct CutState {
    pub links: Links,
    pub active: bool,
    /// The active and inactive durations, or `None` if the cut stays active until it is healed.
    pub flap_periods: Option<(Time, Time)>,
}

/// A process that taps or intercepts a link.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Eavesdropper {
    pub fault: FaultId,
    pub by: ProcessId,
}

#[derive(Debug, Clone)]
pub(crate) struct Network {
    /// The default latency between nodes and services.
    pub latency: Latency,
    pub client_latency: Latency,
    pub loss: Option<RandomFault>,
    pub duplication: Option<RandomFault>,
    /// Corruption that a checksum would detect.
    pub corruption: Option<RandomFault>,
    /// Changed values that the receiver can't detect.
    pub falsification: Option<RandomFault>,
    pub reordering: Option<RandomFault>,
    /// This is set while senders can be forged.
    pub unauthenticated: Option<FaultId>,
    pub taps: BTreeMap<(ProcessId, ProcessId), Eavesdropper>,
    pub interceptors: BTreeMap<(ProcessId, ProcessId), Eavesdropper>,
    pub cuts: BTreeMap<FaultId, CutState>,
    uplinks: BTreeMap<ProcessId, Transmitter>,
    links: Vec<LinkState>,
    /// The row length of `links`, a power of two. Link (a, b) is at `a * stride + b`.
    stride: usize,
    custom_links: Vec<CustomLink>,
}

/// The arrival time and loss of a copy, as decided when it is sent.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Transit {
    pub at: Time,
    pub lost: bool,
    pub overflows: bool,
}

/// A message's link and sequence number, which form the key of every draw about it.
#[derive(Debug, Clone, Copy)]
pub(crate) struct MessageKey {
    pub from: ProcessId,
    pub to: ProcessId,
    pub between_nodes: bool,
    pub has_client: bool,
    pub sequence: u64,
    custom: usize,
}

impl Default for Network {
    fn default() -> Self {
        Self {
            latency: Latency::Constant(Time::from_ms(1)),
            client_latency: Latency::Constant(Time::ZERO),
            loss: None,
            duplication: None,
            corruption: None,
            falsification: None,
            reordering: None,
            unauthenticated: None,
            taps: BTreeMap::new(),
            interceptors: BTreeMap::new(),
            cuts: BTreeMap::new(),
            uplinks: BTreeMap::new(),
            links: Vec::new(),
            stride: 0,
            custom_links: Vec::new(),
        }
    }
}

impl MessageKey {
    fn draw(self, kind: DrawKind, copy: u32) -> Draw {
        Draw { kind, subject: link_key(self.from, self.to), sequence: (self.sequence << 8) | u64::from(copy) }
    }
}

/// Encodes a link as the subject of a draw, with the sender in the high 32 bits.
pub(crate) const fn link_key(from: ProcessId, to: ProcessId) -> u64 {
    ((from.0 as u64) << 32) | to.0 as u64
}

impl Network {
    /// Resizes the link matrix for this number of processes.
    pub fn grow(&mut self, processes: usize) {
        let stride = processes.next_power_of_two();
        if stride <= self.stride {
            return;
        }
        let mut links = vec![LinkState::default(); stride * stride];
        for (row, old) in self.links.chunks(self.stride.max(1)).enumerate() {
            links[row * stride..row * stride + old.len()].copy_from_slice(old);
        }
        (self.links, self.stride) = (links, stride);
    }

    /// Grows the matrix if needed, because a cut can name a process that hasn't joined yet.
    fn link(&mut self, from: ProcessId, to: ProcessId) -> &mut LinkState {
        self.grow(from.index().max(to.index()) + 1);
        &mut self.links[from.index() * self.stride + to.index()]
    }

    pub fn next_message_key(
        &mut self,
        from: ProcessId,
        to: ProcessId,
        between_nodes: bool,
        has_client: bool,
    ) -> MessageKey {
        let link = &mut self.links[from.index() * self.stride + to.index()];
        link.sent += 1;
        MessageKey {
            from,
            to,
            between_nodes,
            has_client,
            sequence: u64::from(link.sent),
            custom: usize::from(link.custom),
        }
    }

    pub fn set_link(&mut self, from: ProcessId, to: ProcessId, change: impl FnOnce(&mut LinkRules)) {
        let count = self.custom_links.len();
        let link = self.link(from, to);
        if link.custom == 0 {
            link.custom = u16::try_from(count + 1).expect("200 processes have fewer than 2^16 links");
            self.custom_links.push(CustomLink::default());
        }
        let index = usize::from(self.link(from, to).custom) - 1;
        let custom = &mut self.custom_links[index];
        change(&mut custom.rules);
        let free_at = custom.transmitter.map_or(Time::ZERO, |transmitter| transmitter.free_at);
        custom.transmitter = custom.rules.bandwidth.map(|bandwidth| Transmitter { bandwidth, free_at });
    }

    pub fn rules(&self, from: ProcessId, to: ProcessId) -> LinkRules {
        let custom = self.links.get(from.index() * self.stride + to.index()).map_or(0, |link| link.custom);
        self.custom(usize::from(custom)).map(|custom| custom.rules).unwrap_or_default()
    }

    fn custom(&self, index: usize) -> Option<&CustomLink> {
        self.custom_links.get(index.wrapping_sub(1))
    }

    /// Limits the total outgoing bandwidth of a process. `None` removes the limit.
    pub fn set_uplink(&mut self, process: ProcessId, bandwidth: Option<Bandwidth>) {
        match bandwidth {
            Some(bandwidth) => {
                let free_at = self.uplinks.get(&process).map_or(Time::ZERO, |old| old.free_at);
                self.uplinks.insert(process, Transmitter { bandwidth, free_at })
            }
            None => self.uplinks.remove(&process),
        };
    }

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
        let (departs_at, overflows) = self.departure(key.from, key.custom, now, bytes);
        let mut at = departs_at + self.latency_of(key).sample(chooser, key.draw(DrawKind::Latency, copy));
        if let Some(rule) = self.reordering
            && self.fault_occurs(self.reordering, key, DrawKind::Reorder, copy, chooser)
        {
            at = at
                + Time(
                    chooser
                        .choose(key.draw(DrawKind::ReorderDelay, copy), rule.delay_max.0.saturating_add(1)),
                );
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
    ) -> (Time, bool) {
        let mut departs_at = now;
        if !self.uplinks.is_empty()
            && let Some(uplink) = self.uplinks.get_mut(&from)
        {
            departs_at = uplink.transmit(departs_at, bytes());
        }
        let Some(custom) = self.custom_links.get_mut(custom.wrapping_sub(1)) else {
            return (departs_at, false);
        };
        let Some(transmitter) = &mut custom.transmitter else { return (departs_at, false) };
        let size = bytes();
        if custom.rules.queue_bytes.is_some_and(|limit| transmitter.queued_bytes(departs_at) + size > limit) {
            return (departs_at, true);
        }
        (transmitter.transmit(departs_at, size), false)
    }

    /// Returns the departure time of a segment. An overflow doesn't drop it, because its sender would
    /// retransmit it.
    pub fn segment_departure(&mut self, from: ProcessId, to: ProcessId, now: Time, bytes: u64) -> Time {
        let custom = self.link(from, to).custom;
        self.departure(from, usize::from(custom), now, || bytes).0
    }

    fn is_lost(&self, key: MessageKey, copy: u32, chooser: &mut dyn Chooser) -> bool {
        let lost_globally = self.fault_occurs(self.loss, key, DrawKind::Loss, copy, chooser);
        let per_link = self.custom(key.custom).and_then(|custom| custom.rules.loss);
        lost_globally
            || per_link.is_some_and(|probability| {
                draw_bernoulli(probability, key, DrawKind::LinkLoss, copy, chooser)
            })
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
                && draw_bernoulli(rule.probability, key, kind, copy, chooser)
        })
    }

    fn is_reliable(&self, key: MessageKey) -> bool {
        self.custom(key.custom).is_some_and(|custom| custom.rules.reliable)
    }

    // ---- cuts ----------------------------------------------------------------------------------

    pub fn end_link_losses(&mut self) {
        self.custom_links.iter_mut().for_each(|custom| custom.rules.loss = None);
    }

    pub fn is_cut(&self, from: ProcessId, to: ProcessId) -> bool {
        self.links[from.index() * self.stride + to.index()].cuts > 0
    }

    pub fn set_cut_active(&mut self, fault: FaultId, active: bool) {
        let Some(cut) = self.cuts.get_mut(&fault).filter(|cut| cut.active != active) else { return };
        cut.active = active;
        let links = cut.links.clone();
        for (from, to) in links {
            let link = self.link(from, to);
            link.cuts = if active { link.cuts + 1 } else { link.cuts - 1 };
        }
    }
}

fn draw_bernoulli(
    probability: Probability,
    key: MessageKey,
    kind: DrawKind,
    copy: u32,
    chooser: &mut dyn Chooser,
) -> bool {
    chooser.choose(key.draw(kind, copy), u64::from(probability.denominator))
        < u64::from(probability.numerator)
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
        chooser.choose(Draw { sequence: (draw.sequence << 8) | draw_count, ..draw }, options.max(1))
    }
}

/// One draw from this range selects both the position and the kind of a corruption.
const CORRUPTION_OPTIONS: u64 = 1 << 32;

/// Flips one bit with probability 2/3, and otherwise truncates the line.
fn corrupt(line: &str, key: MessageKey, copy: u32, chooser: &mut dyn Chooser) -> String {
    let drawn = chooser.choose(key.draw(DrawKind::Damage, copy), CORRUPTION_OPTIONS) as usize;
    let (mode, index) = (drawn % 24, drawn / 24 % line.len().max(1));
    let mut bytes = line.as_bytes().to_vec();
    if mode < 8 {
        bytes.truncate(index);
    } else if let Some(byte) = bytes.get_mut(index) {
        *byte ^= 1 << (mode % 7);
    }
    String::from_utf8_lossy(&bytes).into_owned()
}
