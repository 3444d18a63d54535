//! Says how much each event of a witness matters, and which of its messages the failed check objects to.

use super::past::{PastMessage, RunPast};
use super::words::{value_words, words_of};
use std::collections::BTreeMap;
use trace::{EventId, EventKind, FailureSubject, Trace};

/// Only the last events of a long witness are followed.
const FOLLOWED_MAX: usize = 8;
/// Each earlier operation or message of a witness matters this much less.
const DECAY: f32 = 0.8;
const PROMISE_WEIGHT: f32 = 0.95;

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
    /// The check objects to these timeouts and exceptions, and to the messages that these events send.
    pub wrong: Vec<EventId>,
}

impl<'a> FailureFacts<'a> {
    /// The witness usually ends with the wrong response. But a slow request that began earlier can end after it.
    pub fn new(past: &RunPast, witness: &[EventId], reason: &'a str, subject: &'a FailureSubject) -> Self {
        let led_by =
            |first| Self::following(past, followed_events(past, witness, subject, first), reason, subject);
        let by_end = led_by(None);
        let symptom = subject.symptom.filter(|event| by_end.wrong.is_empty() && event.index() < past.end);
        symptom.map(|event| led_by(Some(event))).filter(|facts| !facts.wrong.is_empty()).unwrap_or(by_end)
    }

    /// A message that a passing run has too only shows the circumstances, or comes at the wrong time.
    pub fn excuse_messages_of(&mut self, passing: &Trace, past: &RunPast) {
        let is_sent = |own: PastMessage<'_>| {
            passing.events.iter().any(|event| {
                let EventKind::Send { from, to, payload, .. } = &event.kind else { return false };
                *from == own.from && *to == own.to && **payload == *own.payload
            })
        };
        self.wrong.retain(|event| !past.message(*event).is_some_and(is_sent));
    }

    fn following(
        past: &RunPast,
        followed: Vec<WeightedEvent>,
        reason: &'a str,
        subject: &'a FailureSubject,
    ) -> Self {
        let mut messages = BTreeMap::new();
        for WeightedEvent { event, weight } in &followed {
            for message in [past.request_of(*event), past.message_behind(*event)].into_iter().flatten() {
                messages.entry(message.send).or_insert(*weight);
            }
        }
        let mut facts = Self { reason, subject, followed, messages, wrong: Vec::new() };
        facts.wrong = facts.wrong_events(past);
        facts
    }

    /// A witness also has events that only show the circumstances. So a message counts only if it leads the witness
    /// or made the broken promise. The check must also name it as the symptom, or name one of its values.
    fn wrong_events(&self, past: &RunPast) -> Vec<EventId> {
        let Some(last) = self.followed.first().map(|last| last.event) else { return Vec::new() };
        let Some(message) = past.message_behind(last) else {
            let is_flaw =
                matches!(past.kind(last), EventKind::ProgramError { .. } | EventKind::Return { .. });
            return Vec::from_iter(is_flaw.then_some(last));
        };
        // The check may object to what a node has done with a message, and not to the message.
        let is_handled = past.handlers.get(&last).is_some_and(|handler| past.is_node(handler.process));
        if is_handled || matches!(past.kind(last), EventKind::Drop { .. }) {
            return Vec::new();
        }
        let FailureSubject { anomaly, value, promise, symptom, .. } = self.subject;
        let has_subject = anomaly.is_some() || value.is_some() || promise.is_some();
        let is_symptom = has_subject && *symptom == Some(last) && symptom != promise;
        let symptom = Some(message).filter(|message| is_symptom || self.names_value_of(past, *message));
        let promise = promise.filter(|event| event.index() < past.end && symptom.is_some());
        let promise = promise.and_then(|event| past.message_behind(event));
        let promise = promise.filter(|message| self.names_value_of(past, *message));
        symptom.into_iter().chain(promise).map(|message| message.send).collect()
    }

    fn names_value_of(&self, past: &RunPast, message: PastMessage<'_>) -> bool {
        let is_process = |word: &String| past.trace.processes.iter().any(|process| process.name == *word);
        let named = words_of(self.reason);
        past.is_node(message.from)
            && value_words(message.payload).iter().any(|word| named.contains(word) && !is_process(word))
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
