//! The settings with which a director configures links and random network faults.

use super::latency::Latency;
use crate::stream::StreamRules;
use trace::Time;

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
    pub(super) fn transmission_time(self, bytes: u64) -> Time {
        match self {
            Self::Bytes(per_ms) => Time((bytes * 1_000).div_ceil(per_ms.max(1))),
            Self::Messages(per_second) => Time(1_000_000_u64.div_ceil(per_second.max(1))),
        }
    }
}

/// How often a random fault strikes, and on which links.
#[derive(Clone, Copy)]
pub struct FaultRate {
    pub probability: Probability,
    pub scope: LinkScope,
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
    /// The buffer and segment sizes for the bytes that connections send over this link.
    pub stream: Option<StreamRules>,
}
