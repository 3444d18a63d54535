//! Reference models of the metrics, which compute each one directly from its definition.

use crate::numbers::generator::{GeneratedCall, GeneratedMessage, GeneratedRun};
use std::collections::{BTreeMap, BTreeSet};

/// Returns `None` if the denominator is 0.
fn ratio(numerator: f64, denominator: f64) -> Option<f64> {
    (denominator != 0.0).then(|| numerator / denominator)
}

fn quantile(mut numbers: Vec<u64>, quantile: f64) -> Option<f64> {
    numbers.sort_unstable();
    let index = (quantile * numbers.len() as f64).floor() as usize;
    numbers.get(index).or(numbers.last()).map(|number| *number as f64 / 1_000.0)
}

fn is_ok(call: &&GeneratedCall) -> bool {
    call.outcome == "ok"
}

/// Computes the staleness of every read by scanning all pairs of writes.
fn ages(run: &GeneratedRun) -> Vec<u64> {
    let reads = run.calls.iter().filter(|call| call.function == "read" && call.outcome == "ok");
    reads
        .map(|read| {
            let writes = || {
                let writes =
                    run.calls.iter().filter(|call| call.function != "read" && call.outcome != "fails");
                writes.filter(|call| call.key == read.key)
            };
            // Finds the first completion of a write that was called after line `after`. Line 0 precedes all
            // writes.
            let overwritten = |after: usize| {
                writes()
                    .filter(is_ok)
                    .filter(|write| write.called > after)
                    .filter_map(|write| write.ended)
                    .min()
            };
            let age_of = |after: usize| match overwritten(after) {
                Some((line, time)) if line < read.called => read.called_at - time,
                _ => 0,
            };
            let of_value =
                writes().filter(|write| write.value == read.value && write.called < read.ended.unwrap().0);
            let ages: Vec<u64> = of_value
                .map(|write| if write.outcome == "ok" { age_of(write.ended.unwrap().0) } else { 0 })
                .collect();
            ages.into_iter().min().unwrap_or_else(|| age_of(0))
        })
        .collect()
}

fn is_client(name: &str) -> bool {
    name.starts_with('c')
}

fn is_counted(message: &&GeneratedMessage, among: &str) -> bool {
    let with_client = is_client(&message.from) || is_client(&message.to);
    among == "all" || (among == "clients") == with_client
}

fn jain(run: &GeneratedRun, by: impl Fn(&GeneratedCall) -> u64) -> Option<f64> {
    let mut counts: BTreeMap<u64, f64> = BTreeMap::new();
    for call in &run.calls {
        *counts.entry(by(call)).or_default() += f64::from(u8::from(call.outcome == "ok"));
    }
    let sum: f64 = counts.values().sum();
    ratio(sum * sum, counts.len() as f64 * counts.values().map(|count| count * count).sum::<f64>())
}

/// Finds the fewest keys that must move by trying every balanced assignment.
fn min_moves(before: &[u64], owners: &[u64], assignment: &mut Vec<u64>) -> usize {
    if assignment.len() == before.len() {
        let parts: Vec<usize> =
            owners.iter().map(|owner| assignment.iter().filter(|other| *other == owner).count()).collect();
        let is_even = parts.iter().max().unwrap_or(&0) - parts.iter().min().unwrap_or(&0) <= 1;
        let moved = assignment.iter().zip(before).filter(|(now, then)| now != then).count();
        return if is_even { moved } else { usize::MAX };
    }
    let mut minimum = usize::MAX;
    for owner in owners {
        assignment.push(*owner);
        minimum = minimum.min(min_moves(before, owners, assignment));
        assignment.pop();
    }
    minimum
}

fn movement(run: &GeneratedRun, is_excess: bool) -> Option<f64> {
    let [first, .., last] = run.owners.as_slice() else { return None };
    let both: Vec<u64> = first.keys().filter(|key| last.contains_key(key)).copied().collect();
    let moved = both.iter().filter(|key| first[key] != last[key]).count();
    let owners: BTreeSet<u64> = last.values().copied().collect();
    let before: Vec<u64> = both.iter().map(|key| first[key]).collect();
    if both.is_empty() {
        return None;
    }
    let owners: Vec<u64> = owners.into_iter().collect();
    let minimum = if is_excess { min_moves(&before, &owners, &mut Vec::new()) } else { 0 };
    ratio(moved.saturating_sub(minimum) as f64, both.len() as f64)
}

fn load(run: &GeneratedRun, among: &str) -> Option<f64> {
    let nodes: Vec<&String> = run.names.iter().filter(|name| name.starts_with('n')).collect();
    let arrived = |node: &&String| {
        let to_it = run.messages.iter().filter(|message| message.to == **node && is_counted(message, among));
        to_it.map(|message| message.arrived).sum::<usize>()
    };
    let loads: Vec<usize> = nodes.iter().map(arrived).collect();
    ratio((loads.iter().max().unwrap_or(&0) * nodes.len()) as f64, loads.iter().sum::<usize>() as f64)
}

fn throughput(run: &GeneratedRun) -> Option<f64> {
    let ok = run.calls.iter().filter(is_ok).count() as f64;
    let begin = run.calls.first().map_or(0, |call| call.called_at);
    let ends = run.calls.iter().map(|call| call.ended.map_or(call.called_at, |(_, time)| time));
    ratio(ok * 1_000_000.0, (ends.max().unwrap_or(0) - begin) as f64)
}

/// Computes a metric from its definition, with the same options as the check.
pub fn reference_value(name: &str, run: &GeneratedRun, option: &str, share: f64) -> Option<f64> {
    let calls = run.calls.len() as f64;
    let ok = run.calls.iter().filter(is_ok).count() as f64;
    let sent = || run.messages.iter().filter(|message| is_counted(message, option));
    match name {
        "availability" => ratio(ok, calls),
        "latency" => {
            let latency = |call: &GeneratedCall| call.ended.unwrap().1 - call.called_at;
            quantile(run.calls.iter().filter(is_ok).map(latency).collect(), share)
        }
        "throughput" => throughput(run),
        "duration" => Some((run.times.last()? - run.times.first()?) as f64 / 1_000.0),
        "messages_per_operation" => ratio(sent().count() as f64, calls),
        "bytes_per_operation" => {
            let length = |message: &GeneratedMessage| {
                let GeneratedMessage { from, to, body, .. } = message;
                format!("{{\"src\": \"{from}\", \"dest\": \"{to}\", \"body\": {body}}}").len() as f64
            };
            ratio(sent().map(length).sum(), calls)
        }
        "load_balance" => load(run, option),
        "fairness" if option == "tenant" => jain(run, |call| call.tenant),
        "fairness" => jain(run, |call| call.client as u64),
        "staleness" => quantile(ages(run), share),
        "movement" => movement(run, option == "excess"),
        "hit_rate" => {
            let hits: Vec<bool> = run.calls.iter().filter_map(|call| call.hit).collect();
            ratio(hits.iter().filter(|is_hit| **is_hit).count() as f64, hits.len() as f64)
        }
        "cost" => {
            let costs: Vec<f64> =
                run.metrics.iter().filter(|(name, _)| *name == option).map(|(_, value)| *value).collect();
            (!costs.is_empty()).then(|| costs.iter().sum())
        }
        _ => panic!("{name} has no reference model"),
    }
}
