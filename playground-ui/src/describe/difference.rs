//! Finds and describes the first message in which two runs differ. Timers, logs and disks are a program's own business.

use super::cluster::shorten;
use super::format_bytes;
use crate::strings::live_run as texts;
use picture::RunCursor;
use trace::{EventKind, Payload, ProcessId, StreamEvent, Time, Trace, Value};

const CONTENT_CHARS_MAX: usize = 48;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MessageDifference {
    /// The place in the first run.
    pub cursor: RunCursor,
    /// For each run, the process that its sentence is about.
    pub processes: [Option<ProcessId>; 2],
    pub sentences: [String; 2],
}

#[derive(Clone, Copy, PartialEq)]
enum Traffic<'a> {
    Sent(ProcessId, ProcessId, &'a Payload),
    /// A trace records only the arrival of a connection's bytes.
    Received(ProcessId, &'a [u8]),
}

/// Returns the traffic in order, with the indices of its events.
fn traffic(trace: &Trace) -> impl Iterator<Item = (usize, (Time, Traffic<'_>))> {
    trace.events.iter().enumerate().filter_map(|(index, event)| {
        let item = match &event.kind {
            EventKind::Send { from, to, payload, .. } => Traffic::Sent(*from, *to, payload),
            EventKind::Stream { detail: StreamEvent::Arrive { to, data }, .. } => {
                Traffic::Received(*to, data)
            }
            _ => return None,
        };
        Some((index, (event.at, item)))
    })
}

pub fn first_difference(traces: [&Trace; 2]) -> Option<MessageDifference> {
    let shared =
        traffic(traces[0]).zip(traffic(traces[1])).take_while(|(one, other)| one.1 == other.1).count();
    let next = traces.map(|trace| traffic(trace).nth(shared));
    let at = next.iter().flatten().map(|(_, (at, _))| *at).min()?;
    let due = next.map(|next| next.filter(|(_, (time, _))| *time == at));
    let cursor =
        due[0].map_or(RunCursor::at_time(traces[0], at), |(index, _)| RunCursor { at, events: index + 1 });
    let items = due.map(|due| due.map(|(_, (_, item))| item));
    let processes =
        items.map(|item| item.map(|(Traffic::Sent(process, ..) | Traffic::Received(process, _))| process));
    let sentences = [0, 1].map(|side| sentence(traces[side], items[side], items[1 - side]));
    Some(MessageDifference { cursor, processes, sentences })
}

fn sentence(trace: &Trace, own: Option<Traffic<'_>>, other: Option<Traffic<'_>>) -> String {
    let name = |process| trace.process_name(process);
    match own {
        None => texts::NOT_SENT.to_owned(),
        Some(Traffic::Received(to, bytes)) => {
            texts::receives(name(to), &shorten(&format_bytes(bytes), CONTENT_CHARS_MAX))
        }
        Some(Traffic::Sent(from, to, Payload::Text(line))) => {
            texts::sends(name(from), &shorten(line, 2 * CONTENT_CHARS_MAX), name(to))
        }
        Some(Traffic::Sent(from, to, Payload::Body(body))) => {
            texts::sends(name(from), &content(body, other), name(to))
        }
    }
}

/// Returns the type of a message, and the fields in which it differs from another one of that type.
fn content(body: &Value, other: Option<Traffic<'_>>) -> String {
    let (Value::Map(fields), Some(kind)) = (body, body.get("type").and_then(Value::as_text)) else {
        return shorten(&body.to_json(), CONTENT_CHARS_MAX);
    };
    let mut own = Vec::new();
    if let Some(Traffic::Sent(_, _, Payload::Body(other))) = other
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
    use trace::{Event, MessageId, ProcessInfo, ProcessKind};

    fn responses(values: &[(u64, i64)]) -> Trace {
        let send = |&(ms, value): &(u64, i64)| {
            let body = Value::map([
                ("type", Value::text("read_ok")),
                ("key", Value::Int(1)),
                ("value", Value::Int(value)),
            ]);
            let (from, to, payload) = (ProcessId(0), ProcessId(1), Payload::Body(body).into());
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
        assert_eq!((found.cursor.at, found.processes), (Time::from_ms(2), [None, Some(ProcessId(0))]));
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
