//! Gives Jepsen's operation maps one shape, whether a tool wrote them or a person. Afterwards, each of them
//! belongs to a client and has a process and a function.

use super::fields::{is_call, is_nemesis, rewinds, set_field, text_of, value_of};
use super::functions::{is_transaction, without_read_results};
use super::line_number;
use crate::values::int_value;
use crate::verdict::Location;
use std::collections::BTreeSet;
use trace::Value;

/// A value of a file, with its first line.
#[derive(Debug, Clone, PartialEq)]
pub struct ValueAtLine {
    pub line: u32,
    pub value: Value,
}

/// An operation map and its place in the file.
pub struct RawEntry {
    pub line: u32,
    pub location: Location,
    pub map: Value,
}

/// Locates operations by their lines if no two share a line, and by their indices otherwise.
pub fn by_line(operations: Vec<ValueAtLine>) -> Vec<RawEntry> {
    if !operations.is_sorted_by(|a, b| a.line < b.line) {
        return by_index(operations);
    }
    let entry = |ValueAtLine { line, value }| RawEntry { line, location: Location(line), map: value };
    operations.into_iter().map(entry).collect()
}

/// Locates operations by `index`. Locations define the order, so positions from 0 replace indices that are
/// missing or don't increase.
pub fn by_index(operations: Vec<ValueAtLine>) -> Vec<RawEntry> {
    let index = |operation: &ValueAtLine| u32::try_from(operation.value.get("index")?.as_int()?).ok();
    let indices: Option<Vec<u32>> = operations.iter().map(index).collect();
    let indices = indices.filter(|indices| indices.is_sorted_by(|a, b| a < b));
    let indices = indices.unwrap_or_else(|| (0..line_number(operations.len())).collect());
    let entry =
        |(ValueAtLine { line, value }, index)| RawEntry { line, location: Location(index), map: value };
    operations.into_iter().zip(indices).map(entry).collect()
}

pub fn normalize(mut entries: Vec<RawEntry>) -> Vec<RawEntry> {
    entries.retain(|entry| !is_nemesis(&entry.map));
    name_transactions(&mut entries);
    convert_seconds(&mut entries);
    if entries.iter().all(|entry| entry.map.get("process").is_none_or(|process| *process == Value::Null)) {
        assign_processes(&mut entries);
    }
    if entries.iter().any(|entry| matches!(text_of(&entry.map, "f"), "send" | "poll")) {
        // These steps of the Kafka workload manage the client. They are not requests.
        entries.retain(|entry| !matches!(text_of(&entry.map, "f"), "crash" | "debug-topic-partitions"));
        mark_final_polls(&mut entries);
    }
    entries
}

/// Makes each operation instantaneous if the history has no invocations, as in Elle's examples.
pub fn with_calls(entries: Vec<RawEntry>) -> Vec<RawEntry> {
    if entries.iter().any(|entry| is_call(&entry.map)) {
        return entries;
    }
    let with_call = |completion: RawEntry| {
        let mut map = completion.map.clone();
        set_field(&mut map, "type", Value::text("invoke"));
        set_field(&mut map, "value", without_read_results(value_of(&completion.map)));
        [RawEntry { map, ..completion }, completion]
    };
    entries.into_iter().flat_map(with_call).collect()
}

/// Elle ignores `f`, so transactions have any name or none. Netsplit's checks call them `txn`.
fn name_transactions(entries: &mut [RawEntry]) {
    let is_unnamed_list = |map: &Value| map.get("f").is_none() && matches!(value_of(map), Value::List(_));
    let transactions =
        entries.iter().filter(|entry| is_unnamed_list(&entry.map) || is_transaction(value_of(&entry.map)));
    let names: BTreeSet<String> = transactions.map(|entry| text_of(&entry.map, "f").to_owned()).collect();
    for RawEntry { map, .. } in entries {
        let name = text_of(map, "f");
        if name != "txn" && (names.contains(name) || name.is_empty() && !names.is_empty()) {
            set_field(map, "f", Value::text("txn"));
        }
    }
}

/// Jepsen's times are whole nanoseconds. Times with fractions come from clocks that count seconds.
fn convert_seconds(entries: &mut [RawEntry]) {
    let has_fraction =
        |entry: &RawEntry| matches!(entry.map.get("time"), Some(Value::Float(time)) if time.fract() != 0.0);
    let in_seconds = entries.iter().any(has_fraction);
    for RawEntry { map, .. } in entries {
        let nanoseconds = match map.get("time") {
            Some(Value::Float(time)) if in_seconds => ((time * 1e6).round() as i64).saturating_mul(1_000),
            Some(Value::Int(time)) if in_seconds => time.saturating_mul(1_000_000_000),
            Some(Value::Float(time)) => *time as i64,
            _ => continue,
        };
        set_field(map, "time", Value::Int(nanoseconds));
    }
}

/// Gives each operation its own process. A completion belongs to the only open call of its function. If there
/// are several, it gets no process, which is reported as an error.
fn assign_processes(entries: &mut [RawEntry]) {
    let mut open: Vec<(String, usize)> = Vec::new();
    let mut unused = 0..;
    for RawEntry { map, .. } in entries {
        let function = text_of(map, "f");
        let mut calls = (0..open.len()).filter(|index| open[*index].0 == function);
        let process = match (calls.next(), calls.next()) {
            _ if is_call(map) => unused.next().inspect(|process| open.push((function.to_owned(), *process))),
            (Some(call), None) => Some(open.swap_remove(call).1),
            (None, _) => unused.next(),
            _ => None,
        };
        if let Some(process) = process {
            set_field(map, "process", int_value(process));
        }
    }
}

/// Jepsen doesn't mark the final polls of a Kafka test. They follow an `assign` that rewinds the client.
fn mark_final_polls(entries: &mut [RawEntry]) {
    let mut rewound = BTreeSet::new();
    for RawEntry { map, .. } in entries {
        let process = map.get("process").map(Value::to_json);
        if rewinds(map) && text_of(map, "type") == "ok" {
            rewound.insert(process);
        } else if rewound.contains(&process) {
            set_field(map, "final?", Value::Bool(true));
        }
    }
}
