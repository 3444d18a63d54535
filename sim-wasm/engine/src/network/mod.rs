//! The network model: latency, bandwidth and faults. A message travels as one or more copies. All random
//! choices about a copy are made when it is sent, keyed by its link and sequence number. Only cuts and outages are
//! checked on arrival.
//!
//! `messages` sends and delivers, and `transit` makes the choices about each copy from the `rules` and the
//! `latency` of its link. `segments` carries the bytes of connections, and `partition` computes the links to cut.

pub mod latency;
pub mod messages;
pub mod partition;
mod rules;
pub mod segments;
mod transit;

pub use rules::{Bandwidth, FaultRate, LinkRules, LinkScope, Probability};
pub(crate) use transit::Transit;

use latency::Latency;
use partition::Links;
use std::collections::BTreeMap;
use trace::{FaultId, OutageFilter, ProcessId, Time};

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
            Bandwidth::Bytes(per_ms) => self.free_at.since(now).0.saturating_mul(per_ms) / 1_000,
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
    is_cut: bool,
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
    pub outages: BTreeMap<FaultId, OutageFilter>,
    /// The number of active cuts that include each link. A link is cut as long as its number isn't zero.
    cut_counts: BTreeMap<(ProcessId, ProcessId), u64>,
    uplinks: BTreeMap<ProcessId, Transmitter>,
    links: Vec<LinkState>,
    /// The row length of `links`, a power of two. Link (a, b) is at `a * stride + b`.
    stride: usize,
    custom_links: Vec<CustomLink>,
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
            outages: BTreeMap::new(),
            cut_counts: BTreeMap::new(),
            uplinks: BTreeMap::new(),
            links: Vec::new(),
            stride: 0,
            custom_links: Vec::new(),
        }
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
        self.links = links;
        self.stride = stride;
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

    pub fn end_link_losses(&mut self) {
        self.custom_links.iter_mut().for_each(|custom| custom.rules.loss = None);
    }

    pub fn is_cut(&self, from: ProcessId, to: ProcessId) -> bool {
        self.links[from.index() * self.stride + to.index()].is_cut
    }

    pub fn set_cut_active(&mut self, fault: FaultId, active: bool) {
        let Some(cut) = self.cuts.get_mut(&fault).filter(|cut| cut.active != active) else { return };
        cut.active = active;
        let links = cut.links.clone();
        for (from, to) in links {
            let count = self.cut_counts.entry((from, to)).or_default();
            *count =
                if active { *count + 1 } else { count.checked_sub(1).expect("an active cut is counted") };
            self.link(from, to).is_cut = *count > 0;
        }
    }

    pub fn assert_invariants(&self) {
        let mut counts = BTreeMap::new();
        for link in self.cuts.values().filter(|cut| cut.active).flat_map(|cut| &cut.links) {
            *counts.entry(link).or_default() += 1;
        }
        for (link, count) in &self.cut_counts {
            assert!(*count == counts.remove(link).unwrap_or(0), "a link counts its active cuts");
            assert!(self.is_cut(link.0, link.1) == (*count > 0), "a link is cut while a cut includes it");
        }
        assert!(counts.is_empty(), "an active cut is counted");
    }
}
