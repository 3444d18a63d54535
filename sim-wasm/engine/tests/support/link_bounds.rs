//! Derives the allowed behaviour of a link from a scenario's network rules. If a rule changes at the instant
//! of a send, both its old and its new value are allowed.

use engine::Latency;
use scenes::plan::NetworkSetting;
use trace::{ProcessId, Time};

/// The rule changes in chronological order. Each replaces the previous rule of its kind.
pub type RuleSchedule = [(Time, NetworkSetting)];

/// The allowed behaviour for a message that is sent at a given time.
#[derive(Debug, Clone, Copy)]
pub struct LinkBounds {
    pub latency_min: Time,
    /// This excludes queueing and reordering delays.
    pub latency_max: Time,
    /// If set, the delay has no upper bound.
    pub may_queue: bool,
    pub may_overflow: bool,
    /// Whether the link has its own loss rate.
    pub may_lose: bool,
    /// Whether network-wide faults can affect the link.
    pub may_be_unreliable: bool,
    /// Whether the link is certainly FIFO.
    pub ordered: bool,
    pub may_be_ordered: bool,
}

pub fn link_bounds(
    rules: &RuleSchedule,
    from: ProcessId,
    to: ProcessId,
    has_client: bool,
    sent: Time,
) -> LinkBounds {
    let link = (from, to);
    let (latency_min, latency_max) = latency_range(rules, link, has_client, sent);
    let (may_queue, may_overflow) = queueing(rules, link, sent);
    let losses = possible_values(rules, sent, None, |rule| match rule {
        NetworkSetting::Loss(a, b, loss) if (a, b) == link => Some(loss),
        _ => None,
    });
    let orders = possible_values(rules, sent, false, |rule| match rule {
        NetworkSetting::Ordered(a, b, ordered) if (a, b) == link => Some(ordered),
        _ => None,
    });
    let reliabilities = possible_values(rules, sent, false, |rule| match rule {
        NetworkSetting::Reliable(a, b, reliable) if (a, b) == link => Some(reliable),
        _ => None,
    });
    LinkBounds {
        latency_min,
        latency_max,
        may_queue,
        may_overflow,
        may_lose: losses.iter().any(Option::is_some),
        may_be_unreliable: !reliabilities.iter().all(|reliable| *reliable),
        ordered: orders.iter().all(|ordered| *ordered),
        may_be_ordered: orders.contains(&true),
    }
}

/// Returns whether a message may have to queue, and whether that queue may overflow.
fn queueing(rules: &RuleSchedule, link: (ProcessId, ProcessId), sent: Time) -> (bool, bool) {
    let bandwidths = possible_values(rules, sent, None, |rule| match rule {
        NetworkSetting::Bandwidth(a, b, bandwidth, _) if (a, b) == link => Some(bandwidth),
        _ => None,
    });
    let uplinks = possible_values(rules, sent, None, |rule| match rule {
        NetworkSetting::Uplink(process, bandwidth) if process == link.0 => Some(bandwidth),
        _ => None,
    });
    let queue_sizes = possible_values(rules, sent, None, |rule| match rule {
        NetworkSetting::Bandwidth(a, b, _, bytes) if (a, b) == link => Some(bytes),
        _ => None,
    });
    let may_queue = bandwidths.iter().chain(&uplinks).any(Option::is_some);
    let may_overflow = bandwidths.iter().any(Option::is_some) && queue_sizes.iter().any(Option::is_some);
    (may_queue, may_overflow)
}

fn latency_range(
    rules: &RuleSchedule,
    link: (ProcessId, ProcessId),
    has_client: bool,
    sent: Time,
) -> (Time, Time) {
    let per_link = possible_values(rules, sent, None, |rule| match rule {
        NetworkSetting::LinkLatency(a, b, latency) if (a, b) == link => Some(Some(latency)),
        _ => None,
    });
    let general = possible_values(rules, sent, None, |rule| match rule {
        NetworkSetting::ClientLatency(latency) if has_client => Some(Some(latency)),
        NetworkSetting::NodeLatency(latency) if !has_client => Some(Some(latency)),
        _ => None,
    });
    let fallback = if per_link.contains(&None) { general } else { Vec::new() };
    let distributions: Vec<Latency> = per_link.into_iter().chain(fallback).flatten().collect();
    let latency_min = distributions.iter().map(|latency| shortest(*latency)).min();
    let latency_max = distributions.iter().map(|latency| longest(*latency)).max();
    (latency_min.expect("a latency is set at the start"), latency_max.expect("a latency is set at the start"))
}

/// Returns the values that a setting can have at the time `at`.
fn possible_values<T: Copy>(
    rules: &RuleSchedule,
    at: Time,
    initial: T,
    select: impl Fn(NetworkSetting) -> Option<T>,
) -> Vec<T> {
    let mut values = vec![initial];
    for (set_at, rule) in rules.iter().filter_map(|(set_at, rule)| Some((*set_at, select(*rule)?))) {
        // A rule at time zero is set before any message is sent.
        if set_at < at || set_at == Time::ZERO {
            values = vec![rule];
        } else if set_at == at {
            values.push(rule);
        }
    }
    values
}

const fn shortest(latency: Latency) -> Time {
    match latency {
        Latency::Constant(time) | Latency::Uniform(time, _) => time,
        Latency::Exponential(_) => Time::ZERO,
    }
}

const fn longest(latency: Latency) -> Time {
    match latency {
        Latency::Constant(time) | Latency::Uniform(_, time) => time,
        // The largest of the 2^32 possible samples is 32 ln 2 = 22.2 times the mean.
        Latency::Exponential(mean) => Time(mean.0 * 23),
    }
}
