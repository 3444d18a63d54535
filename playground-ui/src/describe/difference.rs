//! Finds and describes the first message in which two runs differ. Timers, logs and disks are a program's own business,
//! and so is the order in which it sends to different receivers.

use super::cluster::shorten;
use super::format_bytes;
use crate::strings::live_run as texts;
use picture::RunCursor;
use std::collections::BTreeMap;
use trace::{EventKind, Payload, ProcessId, StreamEvent, Trace, Value};

const CONTENT_CHARS_MAX: usize = 48;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MessageDifference {
    /// The place in the first run.
    pub cursor: RunCursor,
    /// The process that both sentences are about.
    pub process: ProcessId,
    pub sentences: [String; 2],
}

#[derive(Clone, Copy, PartialEq)]
enum LinkTraffic<'a> {
    Sent(ProcessId, ProcessId, &'a Payload),
    /// A trace records only the arrival of a connection's bytes.
    Received(ProcessId, &'a [u8]),
}

#[derive(Clone, Copy)]
struct TimedTraffic<'a> {
    cursor: RunCursor,
    traffic: LinkTraffic<'a>,
}

/// Returns the traffic of each link in both runs.
fn links(traces: [&Trace; 2]) -> impl Iterator<Item = [Vec<TimedTraffic<'_>>; 2]> {
    let mut links: BTreeMap<_, [Vec<_>; 2]> = BTreeMap::new();
    for (side, trace) in traces.into_iter().enumerate() {
        for (index, event) in trace.events.iter().enumerate() {
            let (link, traffic) = match &event.kind {
                EventKind::Send { from, to, payload, .. } => {
                    ((Some(from), to), LinkTraffic::Sent(*from, *to, payload))
                }
                EventKind::Stream { detail: StreamEvent::Arrive { to, data }, .. } => {
                    ((None, to), LinkTraffic::Received(*to, data))
                }
                _ => continue,
            };
            let cursor = RunCursor { at: event.at, events: index + 1 };
            links.entry(link).or_default()[side].push(TimedTraffic { cursor, traffic });
        }
    }
    links.into_values()
}

struct TrafficMismatch<'a> {
    /// The place of the earlier one of the pair.
    cursor: RunCursor,
    pair: [Option<TimedTraffic<'a>>; 2],
}

fn first_mismatch(link: [Vec<TimedTraffic<'_>>; 2]) -> Option<TrafficMismatch<'_>> {
    let pairs = link[0].iter().zip(&link[1]);
    let shared = pairs
        .take_while(|(one, other)| (one.cursor.at, one.traffic) == (other.cursor.at, other.traffic))
        .count();
    let pair = link.map(|side| side.get(shared).copied());
    Some(TrafficMismatch { cursor: pair.iter().flatten().map(|item| item.cursor).min()?, pair })
}

pub fn first_difference(traces: [&Trace; 2]) -> Option<MessageDifference> {
    let TrafficMismatch { cursor: RunCursor { at, .. }, pair } =
        links(traces).filter_map(first_mismatch).min_by_key(|mismatch| mismatch.cursor)?;
    let own = pair[0].map(|item| item.cursor).filter(|cursor| cursor.at == at);
    let traffic = pair.map(|item| item.map(|item| item.traffic));
    let (LinkTraffic::Sent(process, ..) | LinkTraffic::Received(process, _)) = traffic[0].or(traffic[1])?;
    let sentences = [0, 1].map(|side| {
        let sentence = sentence(traces[side], traffic[side], traffic[1 - side]);
        match pair[side] {
            Some(item) if item.cursor.at > at => texts::later(item.cursor.at - at, &sentence),
            _ => sentence,
        }
    });
    Some(MessageDifference { cursor: own.unwrap_or(RunCursor::at_time(traces[0], at)), process, sentences })
}

fn sentence(trace: &Trace, own: Option<LinkTraffic<'_>>, other: Option<LinkTraffic<'_>>) -> String {
    let name = |process| trace.process_name(process);
    match own {
        None => texts::NOT_SENT.to_owned(),
        Some(LinkTraffic::Received(to, bytes)) => {
            texts::receives(name(to), &shorten(&format_bytes(bytes), CONTENT_CHARS_MAX))
        }
        Some(LinkTraffic::Sent(from, to, Payload::Text(line))) => {
            texts::sends(name(from), &shorten(line, 2 * CONTENT_CHARS_MAX), name(to))
        }
        Some(LinkTraffic::Sent(from, to, Payload::Body(body))) => {
            texts::sends(name(from), &content(body, other), name(to))
        }
    }
}

/// Returns the type of a message, and the fields in which it differs from another one of that type.
fn content(body: &Value, other: Option<LinkTraffic<'_>>) -> String {
    let kind = body.get("type").and_then(Value::as_text);
    let (Value::Map(fields), Some(kind)) = (body, kind) else {
        return shorten(&body.to_json(), CONTENT_CHARS_MAX);
    };
    let mut own = Vec::new();
    if let Some(LinkTraffic::Sent(_, _, Payload::Body(other))) = other
        && other.get("type") == body.get("type")
    {
        let differing = fields.iter().filter(|(name, value)| other.get(name) != Some(value));
        own.extend(differing.map(|(name, value)| format!("{name} {}", value.to_json())));
    }
    if own.is_empty() {
        kind.to_owned()
    } else {
        format!("{kind} ({})", shorten(&own.join(", "), CONTENT_CHARS_MAX))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use trace::{Event, MessageId, ProcessInfo, ProcessKind, Time};

    fn responses(values: &[(u64, i64)]) -> Trace {
        let send = |&(ms, value): &(u64, i64)| {
            let body = Value::map([
                ("type", Value::text("read_ok")),
                ("key", Value::Int(1)),
                ("value", Value::Int(value)),
            ]);
            let from = ProcessId(0);
            let to = ProcessId(1);
            let payload = Payload::Body(body).into();
            Event {
                at: Time::from_ms(ms),
                cause: None,
                kind: EventKind::Send { message: MessageId(0), from, to, payload },
            }
        };
        let processes =
            ["n1", "n2"].map(|name| ProcessInfo { name: name.to_owned(), kind: ProcessKind::Node });
        Trace { processes: processes.into(), events: values.iter().map(send).collect() }
    }

    #[test]
    fn only_the_fields_that_differ_are_named() {
        let found = first_difference([&responses(&[(1, 3), (5, 4)]), &responses(&[(1, 3), (5, 7)])]).unwrap();
        assert_eq!(
            found.sentences,
            ["n1 sends read_ok (value 4) to n2.", "n1 sends read_ok (value 7) to n2."]
        );
        assert_eq!(found.cursor, RunCursor { at: Time::from_ms(5), events: 2 });
    }

    #[test]
    fn a_late_message_differs_when_the_other_run_sends_it() {
        let found = first_difference([&responses(&[(9, 3)]), &responses(&[(2, 3)])]).unwrap();
        assert_eq!(found.cursor.at, Time::from_ms(2));
        assert_eq!(found.sentences[0], "7 ms later, n1 sends read_ok to n2.");
    }

    #[test]
    fn a_timer_is_no_difference() {
        let mut timed = responses(&[(1, 3)]);
        timed.events.insert(
            0,
            Event { at: Time::ZERO, cause: None, kind: EventKind::Timer { process: ProcessId(0) } },
        );
        assert_eq!(first_difference([&responses(&[(1, 3)]), &timed]), None);
    }
}
