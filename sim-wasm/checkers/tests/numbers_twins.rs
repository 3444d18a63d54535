//! Compares the metrics with naive reference models on random runs. The checks read a run from text, while
//! the models use the generator's own data.

mod common;

use checkers::formats::netsplit;
use checkers::{Check, Verdict, find_check};
use common::Dice;
use std::collections::{BTreeMap, BTreeSet};
use trace::Value;

const RUNS: usize = 20_000;

#[derive(Debug, Clone)]
struct GeneratedCall {
    client: usize,
    f: &'static str,
    key: u64,
    /// The value that was written or read.
    value: Option<u64>,
    tenant: u64,
    called: usize,
    called_at: u64,
    /// The line and the time of the completion.
    ended: Option<(usize, u64)>,
    /// `ok`, `fails` or `gives up`. It is empty while the call is pending.
    outcome: &'static str,
    hit: Option<bool>,
}

#[derive(Debug, Clone)]
struct GeneratedMessage {
    from: String,
    to: String,
    body: String,
    /// The IDs of the copies that are in flight.
    copies: Vec<String>,
    arrived: usize,
}

/// A run both as text and as data. Times are in microseconds.
#[derive(Debug, Default)]
struct GeneratedRun {
    lines: Vec<String>,
    calls: Vec<GeneratedCall>,
    messages: Vec<GeneratedMessage>,
    metrics: Vec<(&'static str, f64)>,
    owners: Vec<BTreeMap<u64, u64>>,
    names: BTreeSet<String>,
    times: Vec<u64>,
}

fn random_run(rng: &mut Dice) -> GeneratedRun {
    let mut run = GeneratedRun::default();
    let mut now = rng.below(5_000);
    for _ in 0..rng.below(36) {
        if rng.falls(2, 3) {
            now += rng.below(4_000);
        }
        match rng.below(13) {
            0..=2 => add_call(&mut run, now, rng),
            3..=5 => add_completion(&mut run, now, rng),
            6 | 7 => add_send(&mut run, now, rng),
            8..=10 => add_delivery(&mut run, now, rng),
            11 => {
                let name = *rng.one_of(&["cost", "load"]);
                let value = rng.below(40) as f64 / 4.0;
                run.metrics.push((name, value));
                let value =
                    if value.fract() == 0.0 { format!("{}", value as u64) } else { format!("{value}") };
                add_event(&mut run, now, "n1", &format!("metric {name} {value}"));
            }
            _ => {
                let owners: BTreeMap<u64, u64> = (0..rng.below(6)).map(|key| (key, rng.below(3))).collect();
                let pairs: Vec<String> =
                    owners.iter().map(|(key, owner)| format!("\"{key}\": \"n{owner}\"")).collect();
                run.lines.push(format!("{} owners is {{{}}}", timestamp(now), pairs.join(", ")));
                run.owners.push(owners);
            }
        }
    }
    run
}

fn timestamp(now: u64) -> String {
    format!("@{}.{:03}", now / 1_000, now % 1_000)
}

fn add_event(run: &mut GeneratedRun, now: u64, process: &str, action: &str) {
    run.lines.push(format!("{} {process} {action}", timestamp(now)));
    run.times.push(now);
    if !process.starts_with('m') {
        run.names.insert(process.to_owned());
    }
}

fn add_call(run: &mut GeneratedRun, now: u64, rng: &mut Dice) {
    let client = rng.below(3) as usize;
    if run.calls.iter().any(|call| call.client == client && call.outcome.is_empty()) {
        return;
    }
    let f = *rng.one_of(&["read", "read", "write", "cas"]);
    let (key, value, tenant) = (rng.below(8) / 7, rng.below(4), rng.below(3));
    let arguments = match f {
        "read" => String::new(),
        "write" => format!(", \"value\": {value}"),
        _ => format!(", \"from\": 0, \"to\": {value}"),
    };
    add_event(
        run,
        now,
        &format!("c{client}"),
        &format!("calls {f} {{\"key\": {key}, \"tenant\": {tenant}{arguments}}}"),
    );
    let value = (f != "read").then_some(value);
    let called = run.lines.len();
    run.calls.push(GeneratedCall {
        client,
        f,
        key,
        value,
        tenant,
        called,
        called_at: now,
        ended: None,
        outcome: "",
        hit: None,
    });
}

fn add_completion(run: &mut GeneratedRun, now: u64, rng: &mut Dice) {
    let pending: Vec<usize> =
        (0..run.calls.len()).filter(|index| run.calls[*index].outcome.is_empty()).collect();
    if pending.is_empty() {
        return;
    }
    let mut call = run.calls[*rng.one_of(&pending)].clone();
    let index = run.calls.iter().position(|other| other.called == call.called).unwrap();
    call.outcome = rng.one_of(&["ok", "ok", "ok", "fails", "gives up"]);
    let mut response = Vec::new();
    if call.outcome == "ok" {
        if call.f == "read" {
            call.value = Some(rng.below(4));
            response.push(format!("\"value\": {}", call.value.unwrap()));
        }
        if rng.falls(2, 3) {
            call.hit = Some(rng.falls(1, 2));
            response.push(format!("\"hit\": {}", call.hit.unwrap()));
        }
    }
    let response = if call.outcome == "ok" { format!(" {{{}}}", response.join(", ")) } else { String::new() };
    add_event(run, now, &format!("c{}", call.client), &format!("{}{response}", call.outcome));
    call.ended = Some((run.lines.len(), now));
    run.calls[index] = call;
}

fn add_send(run: &mut GeneratedRun, now: u64, rng: &mut Dice) {
    let name = |rng: &mut Dice| (*rng.one_of(&["c1", "n1", "n2", "n3", "lin-kv"])).to_owned();
    let (from, to) = (name(rng), name(rng));
    let body = format!("{{\"type\": \"t\", \"x\": [{}, \"ü\"]}}", rng.below(2_000));
    let id = format!("m{}", run.messages.len());
    add_event(run, now, &from, &format!("sends {id} to {to} {body}"));
    run.names.insert(to.clone());
    run.messages.push(GeneratedMessage { from, to, body, copies: vec![id], arrived: 0 });
}

fn add_delivery(run: &mut GeneratedRun, now: u64, rng: &mut Dice) {
    let Some(index) = run.messages.len().checked_sub(1) else { return };
    let index = index - rng.below(2).min(index as u64) as usize;
    let mut message = run.messages[index].clone();
    let Some(copy) = message.copies.pop() else { return };
    match rng.below(4) {
        0 => add_event(run, now, &copy, "is lost"),
        1 if copy == format!("m{index}") => {
            add_event(run, now, &copy, "is copied");
            message.copies.extend([copy.clone(), format!("{copy}.1")]);
            // Remove the original, so that a message is duplicated at most once.
            message.copies.retain(|other| *other != copy);
        }
        _ => {
            add_event(run, now, &copy, "arrives");
            message.arrived += 1;
        }
    }
    run.messages[index] = message;
}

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
    let reads = run.calls.iter().filter(|call| call.f == "read" && call.outcome == "ok");
    reads
        .map(|read| {
            let writes = || {
                let writes = run.calls.iter().filter(|call| call.f != "read" && call.outcome != "fails");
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

/// Computes a metric from its definition, with the same options as the check.
fn reference_value(name: &str, run: &GeneratedRun, option: &str, share: f64) -> Option<f64> {
    let calls = run.calls.len() as f64;
    let ok = run.calls.iter().filter(is_ok).count() as f64;
    let sent = || run.messages.iter().filter(|message| is_counted(message, option));
    match name {
        "availability" => ratio(ok, calls),
        "latency" => {
            let latency = |call: &GeneratedCall| call.ended.unwrap().1 - call.called_at;
            quantile(run.calls.iter().filter(is_ok).map(latency).collect(), share)
        }
        "throughput" => {
            let begin = run.calls.first().map_or(0, |call| call.called_at);
            let ends = run.calls.iter().map(|call| call.ended.map_or(call.called_at, |(_, time)| time));
            ratio(ok * 1_000_000.0, (ends.max().unwrap_or(0) - begin) as f64)
        }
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

/// Returns the name of the option that selects a variant of a metric, and the values to test.
fn choices(name: &str) -> (&'static str, &'static [&'static str]) {
    match name {
        "messages_per_operation" | "bytes_per_operation" | "load_balance" => {
            ("among", &["servers", "clients", "all"])
        }
        "fairness" => ("by", &["tenant", ""]),
        "movement" => ("of", &["keys", "excess"]),
        "cost" => ("metric", &["cost", "load"]),
        _ => ("", &[""]),
    }
}

fn metrics() -> impl Iterator<Item = &'static Check> {
    checkers::numbers::CHECKS.iter()
}

#[test]
fn every_metric_matches_the_reference_model() {
    let mut rng = Dice::of(1);
    let mut verdicts: BTreeMap<&str, [usize; 3]> = BTreeMap::new();
    let mut stale_runs = 0;
    for _ in 0..RUNS {
        let run = random_run(&mut rng);
        let text = run.lines.join("\n");
        let evidence = netsplit::read(&text).unwrap_or_else(|error| panic!("{error}: {text}"));
        for check in metrics() {
            let (name, words) = choices(check.name);
            let word = *rng.one_of(words);
            let share = *rng.one_of(&[0.0, 0.25, 0.5, 0.95, 1.0]);
            let expected = reference_value(check.name, &run, word, share);
            let at_most = rng.falls(1, 2);
            let limit =
                expected.map_or(1.0, |value| *rng.one_of(&[value / 2.0, value, value + 0.5, value * 1.5]));
            let bound = if at_most { "at_most" } else { "at_least" };
            let mut options = vec![(bound.to_owned(), Value::Float(limit))];
            if !name.is_empty() {
                options.push((name.to_owned(), Value::text(word)));
            }
            if matches!(check.name, "latency" | "staleness") {
                options.push(("quantile".to_owned(), Value::Float(share)));
            }
            let finding =
                check.judge(&evidence, &options).unwrap_or_else(|error| panic!("{error:?}: {text}"));
            let result = finding.results.iter().find(|(field, _)| field == "value");
            let value = result.map(|(_, value)| match value {
                Value::Int(int) => *int as f64,
                Value::Float(float) => *float,
                other => panic!("{other}"),
            });
            assert_eq!(value, expected, "{} {options:?}\n{text}", check.name);
            stale_runs += usize::from(check.name == "staleness" && expected > Some(0.0));
            let holds = expected.map(|value| if at_most { value <= limit } else { value >= limit });
            let verdict = match finding.verdict {
                Verdict::Pass => Some(true),
                Verdict::Fail(_) => Some(false),
                Verdict::Unknown { .. } => None,
            };
            assert_eq!(verdict, holds, "{} {options:?}\n{text}", check.name);
            verdicts.entry(check.name).or_default()[verdict.map_or(2, usize::from)] += 1;
        }
    }
    for (name, [fail, pass, unknown]) in &verdicts {
        let judged = fail + pass;
        assert!(
            fail * 10 > judged && pass * 10 > judged,
            "{name}: {fail} fail, {pass} pass, {unknown} unknown"
        );
        assert!(judged * 4 > RUNS, "{name} is judged {judged} times");
    }
    assert!(stale_runs * 40 > RUNS, "only {stale_runs} stale reads");
    assert_eq!(verdicts.len(), metrics().count());
}

#[test]
fn a_metric_without_limits_passes_and_reports_its_value() {
    let evidence = netsplit::read("@1 c1 calls read\n@3.5 c1 ok").unwrap();
    let finding = find_check("latency").unwrap().judge(&evidence, &[]).unwrap();
    assert!(finding.is_pass());
    assert_eq!(finding.results[0], ("value".to_owned(), Value::Float(2.5)));
    assert!(metrics().all(|check| check.is_measurement));
}

#[test]
fn staleness_is_unknown_without_the_order_of_calls() {
    let mut evidence = netsplit::read("@1 c1 calls read\n@3.5 c1 ok {\"value\": 1}").unwrap();
    evidence.history.is_timed = false;
    let finding = find_check("staleness").unwrap().judge(&evidence, &[]).unwrap();
    assert!(matches!(finding.verdict, Verdict::Unknown { .. }));
}

/// Each row has a check, one option, a run, and the start of the expected error.
const MALFORMED: &[(&str, &str, &str, &str)] = &[
    (
        "hit_rate",
        "",
        "@1 c1 calls read\nc1 ok {\"hit\": 1}",
        "Some(Mark(2)): `hit` must be true or false, not 1",
    ),
    (
        "staleness",
        "",
        "c1 calls read\nc1 ok {}",
        "Some(Mark(2)): the response to `read` has no field `value`: {}",
    ),
    (
        "staleness",
        "",
        "c1 calls write",
        "Some(Mark(1)): the `write` request has no field `value`: {\"type\": \"write\"}",
    ),
    (
        "staleness",
        "",
        "c1 calls cas",
        "Some(Mark(1)): the `cas` request has no field `to`: {\"type\": \"cas\"}",
    ),
    ("staleness", "", "c1 calls put", "Some(Mark(1)): unknown function `put`"),
    ("staleness", "quantile=1.5", "", "None: `quantile` must be between 0 and 1, not 1.5"),
    ("latency", "quantile=95", "", "None: `quantile` must be between 0 and 1, not 95"),
    ("fairness", "by=\"tenant\"", "c1 calls job", "Some(Mark(1)): the `job` request has no field `tenant`"),
    ("load_balance", "nodes=[\"n9\"]", "n1 starts", "None: `nodes` contains n9, but there is no such node"),
    (
        "cost",
        "",
        "n1 metric cost \"much\"",
        "Some(Mark(1)): the metric `cost` must be a number, not \"much\"",
    ),
    (
        "movement",
        "",
        "owners is 3\nowners is {}",
        "Some(Mark(1)): the owners must be a map from key to owner, not 3",
    ),
    (
        "movement",
        "field=\"shards\"",
        "owners is {\"shards\": {}}\nowners is {}",
        "Some(Mark(2)): the record of `owners` has no field `shards`: {}",
    ),
];

#[test]
fn malformed_evidence_is_rejected_with_its_location() {
    for (name, option, text, message) in MALFORMED {
        let options: Vec<(String, Value)> = option
            .split_once('=')
            .map(|(name, json)| (name.to_owned(), Value::from_json(json).unwrap()))
            .into_iter()
            .collect();
        let refused = find_check(name).unwrap().judge(&netsplit::read(text).unwrap(), &options).unwrap_err();
        let checkers::CheckError::Evidence(malformed) = refused else { panic!("{name}: {refused:?}") };
        let actual = format!("{:?}: {}", malformed.location, malformed.message);
        assert!(actual.starts_with(message), "{name}: {actual}");
    }
}

#[test]
fn metrics_never_panic_on_mutated_runs() {
    let edge_values = ["null", "-1", "1e300", "\"\"", "[]", "{\"a\": []}", "9223372036854775807", "true"];
    let mut rng = Dice::of(2);
    let mut judged = 0;
    for _ in 0..4_000 {
        let mut lines = random_run(&mut rng).lines;
        for _ in 0..=rng.below(3) {
            if lines.is_empty() {
                break;
            }
            let pick = |rng: &mut Dice, lines: &[String]| rng.below(lines.len() as u64) as usize;
            let (index, other) = (pick(&mut rng, &lines), pick(&mut rng, &lines));
            match rng.below(4) {
                0 => drop(lines.remove(index)),
                1 => lines.insert(index, lines[other].clone()),
                2 => lines.swap(index, other),
                _ => {
                    let replacement = *rng.one_of(&edge_values);
                    let line = &mut lines[index];
                    if let Some(begin) = line.rfind(": ").or_else(|| line.rfind(' ')) {
                        let tail = if line.ends_with('}') { "}" } else { "" };
                        *line = format!("{} {replacement}{tail}", &line[..=begin]);
                    }
                }
            }
        }
        let untimed: Vec<&str> =
            lines.iter().map(|line| line.split_once(' ').map_or("", |(_, rest)| rest)).collect();
        let Ok(evidence) = netsplit::read(&untimed.join("\n")) else { continue };
        judged += 1;
        for check in metrics() {
            let _ = check.judge(&evidence, &[]);
        }
    }
    assert!(judged > 1_000, "{judged}");
}
