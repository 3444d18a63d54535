//! Measures messages and bytes per operation.

use super::measure::{AT_LEAST, AT_MOST, Measurement, Ratio};
use crate::check::{Check, EvidenceKind};
use crate::evidence::Evidence;
use crate::values::int_value;
use crate::verdict::{Finding, Location, MalformedEvidence};
use settings::{Setting, SettingType, Settings, words};
use trace::{EventId, EventKind, Payload, ProcessId, ProcessKind, Trace, Value, pluralize};

pub const AMONG: Setting = Setting {
    name: "among",
    value_type: SettingType::Choice { default: "servers", choices: &["servers", "clients", "all"] },
    description: "Which messages count: \"servers\" for those between nodes and services, \"clients\" for those from or to a client, or \
           \"all\".",
};

const PER: Setting =
    words("per", "The functions whose calls count as operations. If the list is empty, all calls count.");

pub const MESSAGES_PER_OPERATION: Check = Check {
    name: "messages_per_operation",
    needs: EvidenceKind::Trace,
    settings: &[AT_MOST, AT_LEAST, AMONG, PER],
    description: "The number of messages per operation: all sent messages of the run, divided by all calls of clients. Lost messages \
           count, and so do failed calls. Messages that the network duplicated count once.\n\n\
           The verdict is unknown if no client called anything.\n\n\
           Results: `value` is the ratio, `messages` and `calls` are the two numbers.\n\n\
           Source: Maelstrom's `msgs-per-op`.",
    is_measurement: true,
    run: messages,
};

pub const BYTES_PER_OPERATION: Check = Check {
    name: "bytes_per_operation",
    needs: EvidenceKind::Trace,
    settings: &[AT_MOST, AT_LEAST, AMONG, PER],
    description: "The number of bytes per operation: the total length of all sent messages of the run, divided by all calls of \
           clients. The length of a message is that of its JSON line {\"src\": ..., \"dest\": ..., \"body\": ...} without the line \
           break. Messages that the network duplicated count once.\n\n\
           The verdict is unknown if no client called anything.\n\n\
           Results: `value` is the ratio. `bytes`, `messages` and `calls` are the totals.",
    is_measurement: true,
    run: bytes,
};

struct CountedMessage {
    location: Location,
    bytes: usize,
}

/// Returns whether a message counts under this value of the setting [`AMONG`].
pub fn is_among(trace: &Trace, among: &str, from: ProcessId, to: ProcessId) -> bool {
    let is_client = |process: ProcessId| {
        trace.processes.get(process.index()).is_some_and(|info| info.kind == ProcessKind::Client)
    };
    let has_client = is_client(from) || is_client(to);
    match among {
        "servers" => !has_client,
        "clients" => has_client,
        _ => true,
    }
}

pub fn describe_among(among: &str) -> &'static str {
    match among {
        "servers" => " between servers",
        "clients" => " between clients and servers",
        _ => "",
    }
}

fn counted_messages(evidence: &Evidence, among: &str) -> Vec<CountedMessage> {
    let trace = &evidence.trace;
    let mut messages = Vec::new();
    for (event, index) in trace.events.iter().zip(0..) {
        if let EventKind::Send { from, to, payload, .. } = &event.kind
            && is_among(trace, among, *from, *to)
        {
            let bytes = encoded_length(trace, *from, *to, payload);
            messages.push(CountedMessage { location: evidence.location(EventId(index)), bytes });
        }
    }
    messages
}

/// Returns the length in bytes of the message's JSON line.
fn encoded_length(trace: &Trace, from: ProcessId, to: ProcessId, payload: &Payload) -> usize {
    payload.line(trace.process_name(from), trace.process_name(to)).len()
}

/// Returns the calls of `functions`, or all calls if that list is empty.
fn counted_calls(evidence: &Evidence, functions: &[&str]) -> Vec<Location> {
    let is_counted = |body: &Payload| match body {
        _ if functions.is_empty() => true,
        Payload::Body(body) => {
            body.get("type").and_then(Value::as_text).is_some_and(|function| functions.contains(&function))
        }
        Payload::Text(_) => false,
    };
    let events = evidence.trace.events.iter().zip(0..);
    let calls =
        events.filter(|(event, _)| matches!(&event.kind, EventKind::Invoke { body, .. } if is_counted(body)));
    calls.map(|(_, index)| evidence.location(EventId(index))).collect()
}

fn messages(evidence: &Evidence, settings: &Settings) -> Result<Finding, MalformedEvidence> {
    let among = settings.choice("among");
    let sent = counted_messages(evidence, among);
    let calls = counted_calls(evidence, &settings.words("per"));
    let Some(ratio) = Ratio::new(sent.len(), calls.len()) else { return Ok(no_calls()) };
    let measurement = Measurement {
        subject: "The number of messages per operation".to_owned(),
        value: ratio.value(),
        unit: "",
        detail: format!(
            "For {}, the run has {}{}.",
            pluralize(calls.len(), "call"),
            pluralize(sent.len(), "message"),
            describe_among(among)
        ),
        witness: calls.iter().take(1).copied().chain(first_and_last(&sent)).collect(),
    };
    Ok(measurement
        .judge(settings)
        .with("messages", int_value(sent.len()))
        .with("calls", int_value(calls.len())))
}

fn bytes(evidence: &Evidence, settings: &Settings) -> Result<Finding, MalformedEvidence> {
    let among = settings.choice("among");
    let sent = counted_messages(evidence, among);
    let calls = counted_calls(evidence, &settings.words("per"));
    let total: usize = sent.iter().map(|message| message.bytes).sum();
    let Some(ratio) = Ratio::new(total, calls.len()) else { return Ok(no_calls()) };
    let largest = sent.iter().rev().max_by_key(|message| message.bytes);
    let size = largest.map_or(0, |message| message.bytes);
    let measurement = Measurement {
        subject: "The number of bytes per operation".to_owned(),
        value: ratio.value(),
        unit: "",
        detail: format!(
            "For {}, the run has {} in {}{}. The largest message has {}.",
            pluralize(calls.len(), "call"),
            pluralize(total, "byte"),
            pluralize(sent.len(), "message"),
            describe_among(among),
            pluralize(size, "byte")
        ),
        witness: calls.iter().take(1).copied().chain(largest.map(|message| message.location)).collect(),
    };
    let finding = measurement.judge(settings).with("bytes", int_value(total));
    Ok(finding.with("messages", int_value(sent.len())).with("calls", int_value(calls.len())))
}

fn no_calls() -> Finding {
    Finding::unknown("no client called anything that counts, so there are no operations to divide by")
}

fn first_and_last(sent: &[CountedMessage]) -> Vec<Location> {
    [sent.first(), sent.last()].into_iter().flatten().map(|message| message.location).collect()
}
