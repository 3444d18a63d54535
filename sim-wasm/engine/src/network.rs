//! The network: how long copies travel, and the faults that act on them. All choices about a copy
//! are made when it is sent, keyed by the link and the message's number on it; cuts alone are tested
//! when it should arrive.

use crate::chooser::{Chooser, Draw, DrawKind};
use crate::falsify::falsify;
use crate::latency::Latency;
use crate::partition::Links;
use crate::stream::StreamRules;
use std::collections::BTreeMap;
use trace::{FaultId, Payload, ProcessId, Time, Value};

/// So many in so many.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Probability {
    /// So many ...
    pub numerator: u32,
    /// ... in so many; at least 1.
    pub denominator: u32,
}

/// Which links a fault by chance acts on.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LinkScope {
    /// Between members of the cluster; clients and services are spared.
    Nodes,
    /// Every link.
    All,
}

/// How much a link, or a process's way out, carries.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Bandwidth {
    /// Bytes a millisecond; at least 1.
    Bytes(u64),
    /// Messages a second, whatever their size; at least 1.
    Messages(u64),
}

impl Bandwidth {
    /// How long a message occupies it.
    fn transmission_time(self, bytes: u64) -> Time {
        match self {
            Self::Bytes(per_ms) => Time((bytes * 1_000).div_ceil(per_ms.max(1))),
            Self::Messages(per_second) => Time(1_000_000_u64.div_ceil(per_second.max(1))),
        }
    }
}

/// What a directed link has of its own. What is `None` is as everywhere.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct LinkRules {
    /// How long copies travel.
    pub latency: Option<Latency>,
    /// How many are lost, besides the loss that acts everywhere.
    pub loss: Option<Probability>,
    /// How much it carries; what comes faster waits.
    pub bandwidth: Option<Bandwidth>,
    /// How many bytes may wait, where the bandwidth is in bytes; what comes beyond is dropped.
    pub queue_bytes: Option<u64>,
    /// Whether copies arrive in the order of their sending.
    pub ordered: bool,
    /// Whether delays are all that a fault may do to it: no loss, no copy, no damage.
    pub reliable: bool,
    /// The buffers and pieces of connections made over it.
    pub stream: Option<StreamRules>,
}

/// A fault by chance, while it acts.
#[derive(Debug, Clone, Copy)]
pub(crate) struct RandomFault {
    pub fault: FaultId,
    pub probability: Probability,
    pub scope: LinkScope,
    /// What it needs to know besides; reordering: how long a copy is held back at the most.
    pub delay_max: Time,
}

/// Something that carries one message after the other.
#[derive(Debug, Clone, Copy)]
struct Transmitter {
    bandwidth: Bandwidth,
    free_at: Time,
}

impl Transmitter {
    /// When a message that comes now has gone through.
    fn transmit(&mut self, now: Time, bytes: u64) -> Time {
        self.free_at = self.free_at.max(now) + self.bandwidth.transmission_time(bytes);
        self.free_at
    }

    /// How many bytes wait.
    fn queued_bytes(&self, now: Time) -> u64 {
        match self.bandwidth {
            Bandwidth::Bytes(per_ms) => self.free_at.since(now).0 * per_ms / 1_000,
            Bandwidth::Messages(_) => 0,
        }
    }
}

/// What a link with rules of its own remembers.
#[derive(Debug, Clone, Default)]
struct CustomLink {
    rules: LinkRules,
    transmitter: Option<Transmitter>,
    last_arrival: Time,
}

/// One directed link: what every message looks at.
#[derive(Debug, Clone, Copy, Default)]
struct LinkState {
    /// Messages sent over it.
    sent: u32,
    /// Cuts that act on it.
    cuts: u16,
    /// Its place among the special ones, from 1; 0 for an ordinary link.
    custom: u16,
}

/// A cut: its links, and whether it acts at the moment (a flapping one does now and then).
#[derive(Debug, Clone)]
pub(crate) struct CutState {
    pub links: Links,
    pub active: bool,
    /// How long it acts, and how long it then does not; `None` when it acts until mended.
    pub flap_periods: Option<(Time, Time)>,
}

/// Who stands beside or in the middle of a link.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Eavesdropper {
    pub fault: FaultId,
    pub by: ProcessId,
}

/// What the network does now.
#[derive(Debug, Clone)]
pub(crate) struct Network {
    /// Between members of the cluster, and to and from services.
    pub latency: Latency,
    /// To and from clients.
    pub client_latency: Latency,
    /// Copies lost by chance.
    pub loss: Option<RandomFault>,
    /// Messages sent twice by chance.
    pub duplication: Option<RandomFault>,
    /// Copies damaged by chance, so that a checksum tells.
    pub corruption: Option<RandomFault>,
    /// Copies in which a value is changed by chance, and nothing tells.
    pub falsification: Option<RandomFault>,
    /// Copies held back by chance.
    pub reordering: Option<RandomFault>,
    /// Whether every receiver knows who sent what.
    pub unauthenticated: Option<FaultId>,
    /// Directed links that somebody reads along.
    pub taps: BTreeMap<(ProcessId, ProcessId), Eavesdropper>,
    /// Directed links that go to somebody in the middle.
    pub interceptors: BTreeMap<(ProcessId, ProcessId), Eavesdropper>,
    /// Cuts by the fault that they are.
    pub cuts: BTreeMap<FaultId, CutState>,
    uplinks: BTreeMap<ProcessId, Transmitter>,
    links: Vec<LinkState>,
    /// Processes that `links` has room for, a power of two: link (a, b) is at `a * stride + b`.
    stride: usize,
    custom_links: Vec<CustomLink>,
}

/// What the network decided about a copy when it was sent.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Transit {
    pub at: Time,
    pub lost: bool,
    pub overflows: bool,
}

/// A message's place on its link: the key of every draw about it.
#[derive(Debug, Clone, Copy)]
pub(crate) struct MessageKey {
    pub from: ProcessId,
    pub to: ProcessId,
    /// Whether both ends are members of the cluster.
    pub between_nodes: bool,
    /// Whether one end is a client.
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

/// A link as draws name it: the sender in the high half.
pub(crate) const fn link_key(from: ProcessId, to: ProcessId) -> u64 {
    ((from.0 as u64) << 32) | to.0 as u64
}

impl Network {
    /// Makes room for a process.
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

    /// A link; who is not there yet may be cut off already.
    fn link(&mut self, from: ProcessId, to: ProcessId) -> &mut LinkState {
        self.grow(from.index().max(to.index()) + 1);
        &mut self.links[from.index() * self.stride + to.index()]
    }

    /// The place of the next message on its link.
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

    /// Gives a directed link rules of its own, or changes them.
    pub fn set_link(&mut self, from: ProcessId, to: ProcessId, change: impl FnOnce(&mut LinkRules)) {
        let count = self.custom_links.len();
        let link = self.link(from, to);
        if link.custom == 0 {
            link.custom = u16::try_from(count + 1).expect("200 processes have fewer links");
            self.custom_links.push(CustomLink::default());
        }
        let index = usize::from(self.link(from, to).custom) - 1;
        let custom = &mut self.custom_links[index];
        change(&mut custom.rules);
        let free_at = custom.transmitter.map_or(Time::ZERO, |transmitter| transmitter.free_at);
        custom.transmitter = custom.rules.bandwidth.map(|bandwidth| Transmitter { bandwidth, free_at });
    }

    /// The rules of a link.
    pub fn rules(&self, from: ProcessId, to: ProcessId) -> LinkRules {
        let custom = self.links.get(from.index() * self.stride + to.index()).map_or(0, |link| link.custom);
        self.custom(usize::from(custom)).map(|custom| custom.rules).unwrap_or_default()
    }

    fn custom(&self, index: usize) -> Option<&CustomLink> {
        self.custom_links.get(index.wrapping_sub(1))
    }

    /// Bounds what a process sends to everybody together; `None` sets it free.
    pub fn set_uplink(&mut self, process: ProcessId, bandwidth: Option<Bandwidth>) {
        match bandwidth {
            Some(bandwidth) => {
                let free_at = self.uplinks.get(&process).map_or(Time::ZERO, |old| old.free_at);
                self.uplinks.insert(process, Transmitter { bandwidth, free_at })
            }
            None => self.uplinks.remove(&process),
        };
    }

    /// When the only copy of a message arrives, where no fault and no rule of its own acts on its link:
    /// most links, most of the time. `None` where any does.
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

    /// How many copies of a message the network carries.
    pub fn copy_count(&self, key: MessageKey, chooser: &mut dyn Chooser) -> u32 {
        1 + u32::from(self.fault_occurs(self.duplication, key, DrawKind::Duplicate, 0, chooser))
    }

    /// What becomes of one copy, cuts and deaths apart. `bytes` measures it, where that matters.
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

    /// When a message is on its link at last, behind what its sender and the link were given before; and
    /// whether the link has no room for it.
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

    /// When a piece of a connection is on its link at last. What finds no room waits: its sender would
    /// send it again.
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

    /// What arrives instead of a copy, where a fault has changed it.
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

    /// Ends what links lose by themselves.
    pub fn end_link_losses(&mut self) {
        self.custom_links.iter_mut().for_each(|custom| custom.rules.loss = None);
    }

    /// Whether a cut keeps copies from arriving over a link now.
    pub fn is_cut(&self, from: ProcessId, to: ProcessId) -> bool {
        self.links[from.index() * self.stride + to.index()].cuts > 0
    }

    /// Lets a cut act, or not.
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

/// Several choices about one copy: each has a number of its own behind the copy's.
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

/// How many ways there are to damage a line: which byte, and what becomes of it.
const CORRUPTION_OPTIONS: u64 = 1 << 32;

/// Damages a line as a bad wire would: one bit flipped in two of three, else cut short.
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
