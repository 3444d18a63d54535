//! The words in the cluster view: labels of messages and clients, and the sentences of key moments.

use super::EventDescriber;
use crate::strings::cluster::{self as texts, MomentSentences};
use picture::{ClientCall, CutShape, Flight, MomentKind, TraceIndex, classify_cut};
use trace::{
    EventId, EventKind, FaultKind, OpOutcome, Payload, ProcessId, ProcessKind, StreamEvent, Trace, Value,
};

/// These fields say nothing about what a request or a response means.
const ENVELOPE_FIELDS: [&str; 3] = ["type", "msg_id", "in_reply_to"];
/// The type of a message says what these fields mean, as in `add 5`.
const SUBJECT_FIELDS: [&str; 5] = ["key", "value", "message", "element", "delta"];

pub fn shorten(text: &str, chars_max: usize) -> String {
    if text.chars().nth(chars_max).is_none() {
        return text.to_owned();
    }
    text.chars().take(chars_max.saturating_sub(1)).chain(['…']).collect()
}

pub fn flight_label(trace: &Trace, flight: &Flight) -> String {
    match kind_of(trace, flight.content) {
        Some(EventKind::Send { payload, .. }) => shorten(&with_body(payload, message_label), 24),
        Some(EventKind::Stream { detail: StreamEvent::Arrive { data, .. }, .. }) => texts::bytes(data.len()),
        Some(EventKind::Stream { detail: StreamEvent::Connect { .. }, .. }) => texts::CONNECT.to_owned(),
        _ => texts::CLOSE.to_owned(),
    }
}

/// A client's request and its response in a few words.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CallSummary {
    pub request: String,
    pub response: String,
}

pub fn call_summary(trace: &Trace, call: ClientCall) -> Option<CallSummary> {
    let EventKind::Invoke { body, .. } = kind_of(trace, call.invoked)? else { return None };
    let request = with_body(body, |body| format!("{} {}", message_type(body), field_values(body)));
    let response = match call.returned.and_then(|event| kind_of(trace, event)) {
        Some(EventKind::Return { outcome, .. }) => match outcome {
            OpOutcome::Ok(body) => texts::response(&with_body(body, field_values)),
            OpOutcome::Refused { code, .. } | OpOutcome::Unknown { code } => texts::error(*code),
        },
        _ => texts::WAITING.to_owned(),
    };
    Some(CallSummary { request, response })
}

/// Returns a short name for the fault that starts at an event.
pub fn fault_name(trace: &Trace, start: EventId) -> String {
    let Some(EventKind::FaultStart { kind, .. }) = kind_of(trace, start) else { return String::new() };
    let label = EventDescriber { trace, trace_index: &TraceIndex::default() }.fault_label(kind);
    kind.target().map_or(label.clone(), |process| format!("{}: {label}", trace.process_name(process)))
}

pub fn moment_sentences(trace: &Trace, event: EventId, moment: MomentKind) -> MomentSentences {
    let name = |process| trace.process_name(process);
    match (moment, kind_of(trace, event)) {
        (MomentKind::Down(process, reason), _) => texts::went_down(name(process), reason),
        (MomentKind::Restarted(process), _) => texts::restarted(name(process)),
        (MomentKind::Resumed(process), _) => texts::resumed(name(process)),
        (MomentKind::Elected(process), _) => texts::elected(name(process)),
        (MomentKind::Healed, _) => texts::healed(),
        (MomentKind::FirstError(process), Some(EventKind::ProgramError { message, .. })) => {
            // A caption is plain text, so it leaves out the marks around code.
            MomentSentences { title: texts::handler_failed(name(process)), text: message.replace('`', "") }
        }
        (_, Some(EventKind::FaultStart { kind: FaultKind::Cut { links }, .. })) => {
            cut_sentences(trace, links)
        }
        _ => texts::fault_began(&fault_name(trace, event)),
    }
}

fn cut_sentences(trace: &Trace, links: &[(ProcessId, ProcessId)]) -> MomentSentences {
    let name = |process: &ProcessId| trace.process_name(*process);
    match (links, classify_cut(links)) {
        ([(from, to)], _) => texts::cut_one_way(name(from), name(to)),
        ([(from, to), _], CutShape::Groups(_)) => texts::cut_link(name(from), name(to)),
        (_, CutShape::Groups(groups)) if is_partition(trace, &groups) => {
            let smallest = groups.iter().min_by_key(|group| group.len()).into_iter().flatten();
            texts::partitioned(&smallest.map(name).collect::<Vec<_>>(), groups.len())
        }
        (_, CutShape::Groups(_) | CutShape::Links(_)) => texts::cut_links(),
    }
}

/// A server outside the groups still connects them. Services count only if the cut affects one of them.
fn is_partition(trace: &Trace, groups: &[Vec<ProcessId>]) -> bool {
    let members = groups.concat();
    let has_service = members.iter().any(|id| trace.processes[id.index()].kind == ProcessKind::Service);
    let mut outside = (0..).map(ProcessId).zip(&trace.processes).filter(|(id, _)| !members.contains(id));
    outside.all(|(_, info)| match info.kind {
        ProcessKind::Node => false,
        ProcessKind::Service => !has_service,
        ProcessKind::Client => true,
    })
}

fn kind_of(trace: &Trace, event: EventId) -> Option<&EventKind> {
    trace.events.get(event.index()).map(|event| &event.kind)
}

pub(super) fn with_body(payload: &Payload, describe: impl Fn(&Value) -> String) -> String {
    match payload {
        Payload::Body(body) => describe(body),
        Payload::Text(text) => match Value::from_json(text) {
            Ok(line) => describe(line.get("body").unwrap_or(&line)),
            Err(_) => shorten(text, 40),
        },
    }
}

pub(super) fn message_label(body: &Value) -> String {
    picture::message_kind(body).unwrap_or(texts::MESSAGE).to_owned()
}

fn message_type(body: &Value) -> String {
    body.get("type").and_then(Value::as_text).unwrap_or(texts::MESSAGE).to_owned()
}

pub(super) fn field_values(body: &Value) -> String {
    let Value::Map(fields) = body else { return String::new() };
    let fields = fields.iter().filter(|(name, _)| !ENVELOPE_FIELDS.contains(&name.as_str()));
    let kind = message_type(body);
    let mut words = String::new();
    let mut previous = "";
    for (name, value) in fields.take(3) {
        let is_subject = *name == kind || SUBJECT_FIELDS.contains(&name.as_str());
        let says_little = matches!(value, Value::Null | Value::Map(_))
            || [Value::List(Vec::new()), Value::text("")].contains(value);
        // The type already names a map that is too long to show.
        let repeats_type = *name == kind && field_words(name, value, is_subject) == kind;
        if !repeats_type && (words.is_empty() || is_subject || !says_little) {
            words += match (previous, name.as_str()) {
                ("", _) => "",
                ("key", "value") => "=",
                _ => ", ",
            };
            words += &field_words(name, value, is_subject);
            previous = name.as_str();
        }
    }
    words
}

/// Texts and short lists speak for themselves. A number, a flag or a hash means nothing without its name.
fn field_words(name: &str, value: &Value, is_subject: bool) -> String {
    const LIST_CHARS_MAX: usize = 16;
    let is_hash = |text: &str| text.len() >= 12 && text.bytes().all(|byte| byte.is_ascii_hexdigit());
    let json = || value.to_json().replace('"', "");
    match value {
        Value::Null => texts::absent(name),
        Value::Text(text) if is_hash(text) && !is_subject => format!("{name}={}", shorten(text, 5)),
        Value::Text(text) => shorten(text, 40),
        Value::List(items) if items.len() <= 4 && json().len() <= LIST_CHARS_MAX => json(),
        Value::List(items) if items.len() > 1 && name.ends_with('s') => format!("{} {name}", items.len()),
        Value::List(items) if is_subject => texts::items(items.len()),
        Value::Map(_) if is_subject && json().len() > LIST_CHARS_MAX => name.to_owned(),
        _ if is_subject => json(),
        Value::List(_) | Value::Map(_) | Value::Bool(true) => name.to_owned(),
        _ => format!("{name}={}", json()),
    }
}

#[cfg(test)]
mod tests {
    use super::{Value, field_values};

    #[test]
    fn a_label_names_the_values_that_mean_nothing_alone() {
        let label = |json: &str| field_values(&Value::from_json(json).unwrap());
        assert_eq!(label(r#"{"type": "run", "server": "s1", "backoff": true}"#), "s1, backoff");
        assert_eq!(label(r#"{"value": null, "searched": 1}"#), "no value, searched=1");
        assert_eq!(label(r#"{"hits": [{"id": "d1"}, {"id": "d6"}], "shards": {}}"#), "2 hits");
        assert_eq!(label(r#"{"key": "x", "value": 2}"#), "x=2");
        assert_eq!(label(r#"{"value": {"n1": 2}}"#), "{n1: 2}");
        assert_eq!(label(r#"{"value": {"city": "Lisbon", "name": "Ada"}}"#), "value");
        assert_eq!(label(r#"{"type": "topology", "topology": {"n1": ["n2"], "n2": ["n1"]}}"#), "");
    }
}
