//! Computes the statistics of a cluster from the measurements of its nodes: see [`super::measured_store`].

use super::last_writer_store::LwwTimestamp;
use super::measured_store::CONVERGENCE_TARGET_MS;
use crate::kit::error_codes::MALFORMED;
use crate::kit::{Message, NodeContext};
use trace::Value;

/// A record that a node had this version of a key at time `at_ms`.
#[derive(Debug)]
struct KeyObservation {
    at_ms: i64,
    key: String,
    timestamp: LwwTimestamp,
}

#[derive(Debug)]
struct NodeMeasurements {
    node: String,
    updates: Vec<KeyObservation>,
    gets: Vec<KeyObservation>,
    sent: i64,
}

pub(super) fn handle_request(message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
    let notes = message.get("notes");
    let now_ms = message.get("at").and_then(parse_ms);
    let (Some(Value::Map(measurements)), Some(now_ms)) = (notes, now_ms) else {
        return context.reply_error(message, MALFORMED, "a report is made of notes, and of the time now");
    };
    let nodes: Vec<NodeMeasurements> =
        measurements.iter().map(|(node, value)| parse_measurements(node, value)).collect();
    context.reply(message, "report_ok", statistics(&nodes, now_ms));
}

fn statistics(nodes: &[NodeMeasurements], now_ms: i64) -> Vec<(&'static str, Value)> {
    let is_local = |measurements: &'_ NodeMeasurements, observation: &KeyObservation| {
        observation.timestamp.node == measurements.node
    };
    let puts: Vec<&KeyObservation> = nodes
        .iter()
        .flat_map(|measurements| {
            measurements.updates.iter().filter(move |observation| is_local(measurements, observation))
        })
        .collect();
    let mature_puts = puts.iter().filter(|put| put.at_ms <= now_ms - CONVERGENCE_TARGET_MS.cast_signed());
    let mut times: Vec<i64> = mature_puts.map(|put| convergence_time_ms(put, nodes, now_ms)).collect();
    times.sort_unstable();
    let gets: Vec<&KeyObservation> = nodes.iter().flat_map(|measurements| &measurements.gets).collect();
    let stale = gets.iter().filter(|get| puts.iter().any(|put| is_missed_by(put, get))).count();
    let sent = nodes.iter().map(|measurements| measurements.sent).sum();
    vec![
        ("p50", percentile(&times, 50)),
        ("p99", percentile(&times, 99)),
        ("messages", ratio(sent, puts.len())),
        ("stale", ratio(stale as i64, gets.len())),
    ]
}

/// Returns the time until the last node has this put or a newer one. If a node still lacks it, the time runs
/// until `now_ms`.
fn convergence_time_ms(put: &KeyObservation, nodes: &[NodeMeasurements], now_ms: i64) -> i64 {
    let covers_put =
        |observation: &&KeyObservation| observation.key == put.key && observation.timestamp >= put.timestamp;
    let arrival = |measurements: &NodeMeasurements| {
        measurements.updates.iter().find(covers_put).map_or(now_ms, |observation| observation.at_ms)
    };
    nodes.iter().map(arrival).max().unwrap_or(now_ms) - put.at_ms
}

/// Returns whether `get` came after `put` but returned an older version.
fn is_missed_by(put: &KeyObservation, get: &KeyObservation) -> bool {
    put.key == get.key && put.at_ms < get.at_ms && put.timestamp > get.timestamp
}

/// Returns the nearest-rank percentile, or null for an empty list.
fn percentile(sorted: &[i64], percent: usize) -> Value {
    let rank = (sorted.len() * percent).div_ceil(100);
    rank.checked_sub(1).and_then(|before| sorted.get(before)).map_or(Value::Null, |time| Value::Int(*time))
}

/// Floating-point division is safe in traces, because its result is the same on every platform.
fn ratio(part: i64, total: usize) -> Value {
    if total == 0 { Value::Null } else { Value::Float(part as f64 / total as f64) }
}

// ---- parsing ------ ------------------------------------------------------------------------------

/// Rounds down, because a scenario may send fractional milliseconds.
fn parse_ms(value: &Value) -> Option<i64> {
    match value {
        Value::Int(ms) => Some(*ms),
        Value::Float(ms) => Some(ms.floor() as i64),
        _ => None,
    }
}

fn parse_measurements(node: &str, value: &Value) -> NodeMeasurements {
    let observations = |field: &str| match value.get(field) {
        Some(Value::List(observations)) => observations.iter().filter_map(parse_observation).collect(),
        _ => Vec::new(),
    };
    let sent = match value.get("sent") {
        Some(Value::Map(counts)) => counts.iter().filter_map(|(_, count)| count.as_int()).sum(),
        _ => 0,
    };
    NodeMeasurements {
        node: node.to_owned(),
        updates: observations("heard"),
        gets: observations("gets"),
        sent,
    }
}

/// Parses `[at, key, ms, node]`.
fn parse_observation(observation: &Value) -> Option<KeyObservation> {
    let Value::List(parts) = observation else { return None };
    let [at_ms, Value::Text(key), Value::Int(ms), Value::Text(node)] = parts.as_slice() else { return None };
    Some(KeyObservation {
        at_ms: parse_ms(at_ms)?,
        key: key.clone(),
        timestamp: LwwTimestamp { ms: *ms, node: node.clone() },
    })
}
