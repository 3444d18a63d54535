//! What was sent for what was asked: messages and bytes for each operation.

use super::calls::count;
use super::measure::{AT_LEAST, AT_MOST, Measured, Ratio};
use crate::check::{Check, Needs};
use crate::evidence::Evidence;
use crate::verdict::{Finding, Location, Malformed};
use crate::words::counted;
use trace::{
    EventId, EventKind, Payload, ProcessId, ProcessKind, Setting, SettingType, Settings, Trace, Value,
};

/// Which messages count.
pub const AMONG: Setting = Setting {
    name: "among",
    value_type: SettingType::Choice { default: "servers", choices: &["servers", "clients", "all"] },
    description: "Which messages count: \"servers\" for those between nodes and services, \"clients\" for those from or to a client, or \
           \"all\".",
};

const PER: Setting = Setting {
    name: "per",
    value_type: SettingType::Words,
    description: "The functions whose calls count as operations. If the list is empty, all calls count.",
};

pub const MESSAGES_PER_OPERATION: Check = Check {
    name: "messages_per_operation",
    needs: Needs::Trace,
    settings: &[AT_MOST, AT_LEAST, AMONG, PER],
    description: "The number of messages per operation: all sent messages of the run, divided by all calls of clients. Lost messages \
           count, and so do failed calls. Messages that the network duplicated count once.\n\n\
           The verdict is unknown if no client called anything.\n\n\
           Results: `value` is the ratio, `messages` and `calls` are the two numbers.\n\n\
           Source: Maelstrom's `msgs-per-op`.",
    is_number: true,
    run: messages,
};

pub const BYTES_PER_OPERATION: Check = Check {
    name: "bytes_per_operation",
    needs: Needs::Trace,
    settings: &[AT_MOST, AT_LEAST, AMONG, PER],
    description: "The number of bytes per operation: the total length of all sent messages of the run, divided by all calls of \
           clients. The length of a message is that of its JSON line {\"src\": ..., \"dest\": ..., \"body\": ...} without the line \
           break. Messages that the network duplicated count once.\n\n\
           The verdict is unknown if no client called anything.\n\n\
           Results: `value` is the ratio. `bytes`, `messages` and `calls` are the totals.",
    is_number: true,
    run: bytes,
};

/// A message that counts.
struct Sent {
    location: Location,
    bytes: usize,
}

/// Whether a message between two counts under a choice of [`AMONG`].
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

/// A choice of [`AMONG`] in words.
pub fn among_whom(among: &str) -> &'static str {
    match among {
        "servers" => " between servers",
        "clients" => " between clients and servers",
        _ => "",
    }
}

fn sent(evidence: &Evidence, among: &str) -> Vec<Sent> {
    let trace = &evidence.trace;
    let mut all = Vec::new();
    for (event, number) in trace.events.iter().zip(0..) {
        if let EventKind::Send { from, to, payload, .. } = &event.kind
            && is_among(trace, among, *from, *to)
        {
            let bytes = length(trace, *from, *to, payload);
            all.push(Sent { location: evidence.location(EventId(number)), bytes });
        }
    }
    all
}

/// The length of a message's line on the wire.
fn length(trace: &Trace, from: ProcessId, to: ProcessId, payload: &Payload) -> usize {
    let name =
        |process: ProcessId| trace.processes.get(process.index()).map_or("?", |info| info.name.as_str());
    payload.line(name(from), name(to)).len()
}

/// The calls that count.
fn calls(evidence: &Evidence, per: &[&str]) -> Vec<Location> {
    let is_counted = |body: &Payload| match body {
        _ if per.is_empty() => true,
        Payload::Body(body) => {
            body.get("type").and_then(Value::as_text).is_some_and(|function| per.contains(&function))
        }
        Payload::Text(_) => false,
    };
    let events = evidence.trace.events.iter().zip(0..);
    let calls =
        events.filter(|(event, _)| matches!(&event.kind, EventKind::Invoke { body, .. } if is_counted(body)));
    calls.map(|(_, number)| evidence.location(EventId(number))).collect()
}

fn messages(evidence: &Evidence, settings: &Settings) -> Result<Finding, Malformed> {
    let among = settings.choice("among");
    let sent = sent(evidence, among);
    let calls = calls(evidence, &settings.words("per"));
    let Some(ratio) = Ratio::of(sent.len(), calls.len()) else { return Ok(no_calls()) };
    let measured = Measured {
        subject: "The number of messages per operation".to_owned(),
        value: ratio.value(),
        unit: "",
        detail: format!(
            "For {}, the run has {}{}.",
            counted(calls.len(), "call"),
            counted(sent.len(), "message"),
            among_whom(among)
        ),
        witness: calls.iter().take(1).copied().chain(ends(&sent)).collect(),
    };
    Ok(measured.judged(settings).with("messages", count(sent.len())).with("calls", count(calls.len())))
}

fn bytes(evidence: &Evidence, settings: &Settings) -> Result<Finding, Malformed> {
    let among = settings.choice("among");
    let sent = sent(evidence, among);
    let calls = calls(evidence, &settings.words("per"));
    let all: usize = sent.iter().map(|message| message.bytes).sum();
    let Some(ratio) = Ratio::of(all, calls.len()) else { return Ok(no_calls()) };
    let largest = sent.iter().rev().max_by_key(|message| message.bytes);
    let size = largest.map_or(0, |message| message.bytes);
    let measured = Measured {
        subject: "The number of bytes per operation".to_owned(),
        value: ratio.value(),
        unit: "",
        detail: format!(
            "For {}, the run has {} in {}{}. The largest message has {}.",
            counted(calls.len(), "call"),
            counted(all, "byte"),
            counted(sent.len(), "message"),
            among_whom(among),
            counted(size, "byte")
        ),
        witness: calls.iter().take(1).copied().chain(largest.map(|message| message.location)).collect(),
    };
    let finding = measured.judged(settings).with("bytes", count(all));
    Ok(finding.with("messages", count(sent.len())).with("calls", count(calls.len())))
}

fn no_calls() -> Finding {
    Finding::unknown("no client called anything that counts, so there are no operations to divide by")
}

fn ends(sent: &[Sent]) -> Vec<Location> {
    [sent.first(), sent.last()].into_iter().flatten().map(|message| message.location).collect()
}
