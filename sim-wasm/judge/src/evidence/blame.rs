//! Says how much each event of a witness matters, and which of them is proved to be wrong.

use super::past::{PastMessage, RunPast};
use crate::story::with_sorted_keys;
use std::collections::BTreeMap;
use trace::{EventId, EventKind, FailureSubject, Payload};

/// Only the last events of a long witness are followed.
const FOLLOWED_MAX: usize = 8;
/// Each earlier operation or message of a witness matters this much less.
const DECAY: f32 = 0.8;
const PROMISE_WEIGHT: f32 = 0.95;
/// In these anomalies of a log, two responses contradict each other, and either can be the wrong one.
const CONTRADICTIONS: [&str; 2] = ["inconsistent-offsets", "duplicate"];

#[derive(Clone, Copy)]
pub struct WeightedEvent {
    pub event: EventId,
    /// The event that shows the failure has 1.
    pub weight: f32,
}

pub struct FailureFacts<'a> {
    pub reason: &'a str,
    pub subject: &'a FailureSubject,
    /// One event for each operation or message of the witness, with the most important one first.
    pub followed: Vec<WeightedEvent>,
    /// The weights of the witness's messages, by the events that send them.
    pub messages: BTreeMap<EventId, f32>,
    /// This is a timeout, an exception, or the event that sends a message.
    pub wrong: Option<EventId>,
}

impl<'a> FailureFacts<'a> {
    /// The witness usually ends with the wrong response. But a slow request that began earlier can end after it.
    /// `passing` is the same run with our functions, and has no events if there is no such run.
    pub fn new(
        past: &RunPast,
        passing: &RunPast,
        witness: &[EventId],
        reason: &'a str,
        subject: &'a FailureSubject,
    ) -> Self {
        let led_by = |first| {
            let followed = followed_events(past, witness, subject, first);
            let wrong = followed.first().and_then(|last| wrong_event(past, passing, subject, last.event));
            Self { reason, subject, messages: message_weights(past, &followed), followed, wrong }
        };
        let by_end = led_by(None);
        let symptom = subject.symptom.filter(|event| by_end.wrong.is_none() && event.index() < past.end);
        symptom.map(|event| led_by(Some(event))).filter(|facts| facts.wrong.is_some()).unwrap_or(by_end)
    }
}

fn message_weights(past: &RunPast, followed: &[WeightedEvent]) -> BTreeMap<EventId, f32> {
    let mut messages = BTreeMap::new();
    for WeightedEvent { event, weight } in followed {
        for message in [past.request_of(*event), past.message_behind(*event)].into_iter().flatten() {
            messages.entry(message.send).or_insert(*weight);
        }
    }
    messages
}

/// A witness also has events that only show the circumstances, so even its last one needs proof. The passing run
/// decides if it has a counterpart. Otherwise the check must name the event as the symptom of its subject.
fn wrong_event(
    past: &RunPast,
    passing: &RunPast,
    subject: &FailureSubject,
    last: EventId,
) -> Option<EventId> {
    let message = past.message_behind(last);
    // The check may object to what a node has done with a message, and not to the message.
    let is_handled = past.handlers.get(&last).is_some_and(|handler| past.is_node(handler.process));
    let is_output = message.is_some_and(|message| past.is_node(message.from)) && !is_handled;
    let differs = match past.kind(last) {
        EventKind::ProgramError { .. } => return Some(last),
        EventKind::Return { .. } if is_output || message.is_none() => ends_differently(past, passing, last),
        EventKind::Send { .. } | EventKind::Deliver { .. } if is_output => {
            is_sent_differently(past, passing, message?)
        }
        _ => return None,
    };
    let FailureSubject { anomaly, value, promise, symptom, .. } = subject;
    let has_subject = anomaly.is_some() || value.is_some() || promise.is_some();
    let is_contradiction = anomaly.as_deref().is_some_and(|name| CONTRADICTIONS.contains(&name));
    let is_symptom = has_subject && !is_contradiction && *symptom == Some(last) && symptom != promise;
    differs.unwrap_or(is_symptom).then(|| message.map_or(last, |message| message.send))
}

/// Returns `None` unless the same request gets a response in the passing run.
fn ends_differently(past: &RunPast, passing: &RunPast, end: EventId) -> Option<bool> {
    let request = past.request_of(end)?;
    let twin =
        passing.messages().find(|other| is_alike(*other, request) && other.payload == request.payload)?;
    let ours = passing.message_behind(passing.end_of(twin)?)?;
    Some(past.message_behind(end).is_none_or(|own| !has_same_data(own, ours)))
}

/// Returns `None` unless the passing run sends a message of this type on this link at the same time.
fn is_sent_differently(past: &RunPast, passing: &RunPast, own: PastMessage<'_>) -> Option<bool> {
    let at = past.trace.time_of(own.send);
    let is_twin = |other: &PastMessage<'_>| is_alike(*other, own) && passing.trace.time_of(other.send) == at;
    let mut twins = passing.messages().filter(is_twin).peekable();
    twins.peek()?;
    Some(!twins.any(|ours| has_same_data(own, ours)))
}

fn is_alike(one: PastMessage<'_>, other: PastMessage<'_>) -> bool {
    one.from == other.from && one.to == other.to && one.kind() == other.kind()
}

fn has_same_data(one: PastMessage<'_>, other: PastMessage<'_>) -> bool {
    match (one.payload, other.payload) {
        (Payload::Body(one), Payload::Body(other)) => with_sorted_keys(one) == with_sorted_keys(other),
        (one, other) => one == other,
    }
}

/// Without `first`, the last event of the witness is the most important one.
fn followed_events(
    past: &RunPast,
    witness: &[EventId],
    subject: &FailureSubject,
    first: Option<EventId>,
) -> Vec<WeightedEvent> {
    // A scenario can name any number as an event.
    let mut events = Vec::from_iter(witness.iter().copied().filter(|event| event.index() < past.end));
    events.sort_unstable();
    let last = first.or_else(|| events.pop());
    let promise = subject.promise.filter(|event| event.index() < past.end);
    let mut origins = Vec::new();
    let mut followed = Vec::new();
    let mut next_weight = 1.0;
    for event in last.into_iter().chain(promise).chain(events.into_iter().rev()) {
        let origin =
            past.start_of(event).or(past.message(event).map(|message| message.send)).unwrap_or(event);
        if origins.contains(&origin) {
            continue;
        }
        let weight = if Some(event) == promise { PROMISE_WEIGHT } else { next_weight };
        next_weight *= DECAY;
        origins.push(origin);
        followed.push(WeightedEvent { event, weight });
        if followed.len() == FOLLOWED_MAX {
            break;
        }
    }
    followed
}
