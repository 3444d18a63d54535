//! The laws of travel in a scenario, as its author wrote them: which hold on a link at an instant, and
//! so how early and how late a copy may arrive. A law that changes at that very instant counts both
//! ways, since either may have come first.

use engine::Latency;
use scenes::plan::NetworkSetting;
use trace::{ProcessId, Time};

/// The laws of a run, in the order in which they are laid down; each replaces the one of its kind.
pub type RuleSchedule = [(Time, NetworkSetting)];

/// What holds for a copy that is sent at an instant.
#[derive(Debug, Clone, Copy)]
pub struct LinkBounds {
    /// The least time on the way.
    pub latency_min: Time,
    /// The longest, queues and held back copies apart.
    pub latency_max: Time,
    /// Whether it may have to queue, so that there is no longest time.
    pub may_queue: bool,
    /// Whether what waits may be dropped.
    pub may_overflow: bool,
    /// Whether the link may lose copies by itself.
    pub may_lose: bool,
    /// Whether faults may touch it.
    pub may_be_unreliable: bool,
    /// Whether the order is kept for certain.
    pub ordered: bool,
    /// Whether it may be kept.
    pub may_be_ordered: bool,
}

/// What holds on a link at an instant; `client` when one end is a client.
pub fn link_bounds(
    rules: &RuleSchedule,
    from: ProcessId,
    to: ProcessId,
    has_client: bool,
    sent: Time,
) -> LinkBounds {
    let link = (from, to);
    let (latency_min, latency_max) = latency_range(rules, link, has_client, sent);
    let bandwidths = possible_values(rules, sent, None, |rule| match rule {
        NetworkSetting::Bandwidth(a, b, bandwidth, _) if (a, b) == link => Some(bandwidth),
        _ => None,
    });
    let uplinks = possible_values(rules, sent, None, |rule| match rule {
        NetworkSetting::Uplink(process, bandwidth) if process == from => Some(bandwidth),
        _ => None,
    });
    let queue_sizes = possible_values(rules, sent, None, |rule| match rule {
        NetworkSetting::Bandwidth(a, b, _, bytes) if (a, b) == link => Some(bytes),
        _ => None,
    });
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
        may_queue: bandwidths.iter().chain(&uplinks).any(Option::is_some),
        may_overflow: bandwidths.iter().any(Option::is_some) && queue_sizes.iter().any(Option::is_some),
        may_lose: losses.iter().any(Option::is_some),
        may_be_unreliable: !reliabilities.iter().all(|reliable| *reliable),
        ordered: orders.iter().all(|ordered| *ordered),
        may_be_ordered: orders.contains(&true),
    }
}

/// The least and the longest time that a copy may travel.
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
    (latency_min.expect("a law is laid down at the start"), latency_max.expect("as above"))
}

/// The laws of a kind that may hold at an instant; at first there is the one `at_first`.
fn possible_values<T: Copy>(
    rules: &RuleSchedule,
    at: Time,
    initial: T,
    select: impl Fn(NetworkSetting) -> Option<T>,
) -> Vec<T> {
    let mut values = vec![initial];
    for (set_at, rule) in rules.iter().filter_map(|(set_at, rule)| Some((*set_at, select(*rule)?))) {
        // What is laid down at the start was there before anything was sent.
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
        // The rarest of 2^32 draws is 32 ln 2 = 22.2 means.
        Latency::Exponential(mean) => Time(mean.0 * 23),
    }
}
