//! A scenario raises if a program's message has a field of an unexpected type. This finds that message, so that the
//! learner needn't read the scenario. The evidence is the types that the exception names, and the fields that the
//! code near it reads. It can mislead, so the scenario's own error stays.

use crate::explain::format_exception;
use crate::interpreter::error::PythonError;
use crate::run::director::clients::requests::body_of;
use crate::syntax::scan::demangle;
use crate::syntax::scan::words_of;
use engine::World;
use monty_types::ExcType;
use std::collections::BTreeMap;
use trace::{Diagnostic, EventId, EventKind, Origin, ProcessId, ProcessKind, Severity, Time, Value};

/// Older messages are ignored.
const MESSAGES_MAX: usize = 5_000;

const VALUE_CHARS_MAX: usize = 80;

const ENVELOPE_FIELDS: [&str; 3] = ["type", "msg_id", "in_reply_to"];

const ADVICE: &str =
    "Compare this message with the lesson: each field must be there, and have the type shown.";

/// The lines of a scenario, by their distance from an exception.
pub struct NearbyCode<'a> {
    /// The lines of the traceback and those just above them, innermost first.
    pub near: Vec<&'a str>,
    pub all: Vec<&'a str>,
}

impl NearbyCode<'_> {
    /// A variable usually has the name of the field that it was read from.
    fn distance_of_field(&self, name: &str) -> Option<usize> {
        let is_variable = words_of(self.near.first()?).any(|word| word == name);
        let distance = self.distance(name)?;
        Some(if distance < self.near.len() && is_variable { distance.min(1) } else { distance + 1 })
    }

    /// Returns how far the nearest line is that has this word in quotes.
    fn distance(&self, word: &str) -> Option<usize> {
        let quoted = [format!("\"{word}\""), format!("'{word}'")];
        let has_word = |line: &&str| quoted.iter().any(|part| line.contains(part));
        self.near
            .iter()
            .position(has_word)
            .or_else(|| self.all.iter().any(has_word).then_some(self.near.len()))
    }
}

struct SentBody {
    event: EventId,
    at: Time,
    from: ProcessId,
    to: ProcessId,
    is_for_node: bool,
    body: Value,
}

impl SentBody {
    fn kind(&self) -> &str {
        self.body.get("type").and_then(Value::as_text).unwrap_or("message")
    }
}

/// Returns an error of the program if one of its messages probably made the scenario raise.
pub fn blame_message(exception: &PythonError, code: &NearbyCode<'_>, world: &World) -> Option<Diagnostic> {
    use ExcType::{AttributeError, IndexError, KeyError, TypeError, ValueError};
    if !matches!(exception.exc_type(), AttributeError | IndexError | KeyError | TypeError | ValueError) {
        return None;
    }
    let text = &demangle(exception.message().unwrap_or_default());
    let bodies = sent_bodies(world);
    let is_lookup = exception.exc_type() == KeyError;
    let SuspectBody { sent, problem } = if is_lookup && code.distance(text) == Some(0) {
        SuspectBody { sent: lacking(&bodies, text, code)?, problem: format!("it has no field `{text}`") }
    } else {
        mistyped(&bodies, if is_lookup { "" } else { text.as_str() }, code)?
    };
    let from = world.directory().name(sent.from);
    let to = world.directory().name(sent.to);
    let kind: String = sent.kind().chars().take(VALUE_CHARS_MAX).collect();
    let ms = sent.at.as_ms();
    let message =
        format!("the scenario stopped, probably because of {from}'s `{kind}` to {to} at {ms} ms: {problem}");
    let raised = format_exception(&exception.exc_type().to_string(), text);
    let advice = format!("{ADVICE} The scenario raised `{raised}`.");
    let error = Diagnostic::new(Severity::Error, Origin::Program, message, Some(advice));
    Some(Diagnostic { process: Some(sent.from), event: Some(sent.event), ..error })
}

/// Returns what the nodes have sent, latest first.
fn sent_bodies(world: &World) -> Vec<SentBody> {
    let is_node = |process: ProcessId| world.kind(process) == Some(ProcessKind::Node);
    let events: Vec<_> = world.recorder().log.iter().collect();
    let sent = events.iter().enumerate().rev().filter_map(|(index, event)| match &event.kind {
        EventKind::Send { from, to, payload, .. } if is_node(*from) => Some(SentBody {
            event: EventId(u32::try_from(index).ok()?),
            at: event.at,
            from: *from,
            to: *to,
            is_for_node: is_node(*to),
            body: body_of(payload)?,
        }),
        _ => None,
    });
    sent.take(MESSAGES_MAX).collect()
}

/// Prefers a type of message that has the field elsewhere, and then one that the code names.
fn lacking<'b>(bodies: &'b [SentBody], field: &str, code: &NearbyCode<'_>) -> Option<&'b SentBody> {
    let mut latest: BTreeMap<&str, &SentBody> = BTreeMap::new();
    for sent in bodies.iter().filter(|sent| sent.body.get(field).is_none()) {
        latest.entry(sent.kind()).or_insert(sent);
    }
    latest.into_values().min_by_key(|sent| {
        let has_field = |other: &SentBody| other.kind() == sent.kind() && other.body.get(field).is_some();
        let distance = code.distance(sent.kind().trim_end_matches("_ok")).unwrap_or(code.near.len());
        (!bodies.iter().any(has_field), distance, sent.is_for_node, std::cmp::Reverse(sent.event))
    })
}

struct SuspectBody<'a> {
    sent: &'a SentBody,
    problem: String,
}

/// Prefers the field that is read nearest to the exception, and then its rarest type.
fn mistyped<'b>(bodies: &'b [SentBody], error: &str, code: &NearbyCode<'_>) -> Option<SuspectBody<'b>> {
    let named: Vec<&str> =
        error.split(|next: char| !next.is_alphabetic()).filter(|word| TYPE_NAMES.contains(word)).collect();
    let mut found: BTreeMap<_, (usize, &SentBody, &Value)> = BTreeMap::new();
    for sent in bodies {
        let Value::Map(fields) = &sent.body else { continue };
        for (name, value) in fields.iter().filter(|(name, _)| !ENVELOPE_FIELDS.contains(&name.as_str())) {
            let depth = if named.is_empty() { Some(0) } else { depth_of_type(value, &named) };
            let Some(depth) = depth else { continue };
            let key = (name.as_str(), depth, sent.is_for_node, type_name(value));
            let (count, ..) = found.entry(key).or_insert((0, sent, value));
            *count += 1;
        }
    }
    let ranked = found.into_iter().filter_map(|((name, depth, is_for_node, _), (count, sent, value))| {
        let distance = code
            .distance_of_field(name)
            .filter(|distance| !named.is_empty() || *distance <= code.near.len())?;
        Some(((distance, depth, is_for_node, count), sent, name, value))
    });
    let (_, sent, name, value) = ranked.min_by_key(|(rank, ..)| *rank)?;
    Some(SuspectBody { sent, problem: format!("its field `{name}` is {}", describe(value)) })
}

const TYPE_NAMES: [&str; 7] = ["NoneType", "bool", "int", "float", "str", "list", "dict"];

const fn type_name(value: &Value) -> &'static str {
    TYPE_NAMES[match value {
        Value::Null => 0,
        Value::Bool(_) => 1,
        Value::Int(_) => 2,
        Value::Float(_) => 3,
        Value::Text(_) => 4,
        Value::List(_) => 5,
        Value::Map(_) => 6,
    }]
}

/// Returns how deep in the value one of these types first appears.
fn depth_of_type(value: &Value, names: &[&str]) -> Option<usize> {
    let deeper = |item| Some(depth_of_type(item, names)? + 1);
    match value {
        _ if names.contains(&type_name(value)) => Some(0),
        Value::List(items) => items.iter().filter_map(deeper).min(),
        Value::Map(fields) => fields.iter().map(|(_, item)| item).filter_map(deeper).min(),
        _ => None,
    }
}

fn describe(value: &Value) -> String {
    let kind = match value {
        Value::Null => return "`None`".to_owned(),
        Value::Bool(value) => return if *value { "`True`" } else { "`False`" }.to_owned(),
        Value::Int(_) | Value::Float(_) => "number",
        Value::Text(_) => "text",
        Value::List(_) => "list",
        Value::Map(_) => "dict",
    };
    let json = value.to_json();
    let shown: String = json.chars().take(VALUE_CHARS_MAX).collect();
    format!("the {kind} {shown}{}", if shown.len() < json.len() { "…" } else { "" })
}
