//! Rates how much each handler has to do with a failure. A handler of the event that shows it has the weight 1.

use super::blame::{FailureFacts, WeightedEvent};
use super::past::RunPast;
use super::words::{FailureWords, has_word, value_words};
use std::collections::{BTreeMap, BTreeSet};
use trace::{EventId, ProcessId};
use worker_api::debug::HandlerSteps;

/// Recording copies variables at every statement, so only this many handlers are recorded.
const RECORDED_MAX: usize = 48;
/// Only the latest handlers with the learner's code are rated.
const RATED_MAX: usize = 2_000;
/// This many handlers before a message or an exception count as its causes.
const CAUSES_MAX: usize = 4;
/// Each earlier cause of a message matters this much less.
const CAUSE_DECAY: f32 = 0.8;
/// The weight of a handler that a request has caused, but that doesn't lead to its response.
const SIDE_EFFECT: f32 = 0.75;
/// The weight of the latest handler with the learner's code, if the witness doesn't lead to it.
const UNLINKED: f32 = 0.6;
const OTHER_NODE: f32 = 0.7;

#[derive(Default)]
pub struct HandlerRatings {
    /// The handlers to which the witness leads.
    linked: BTreeMap<EventId, f32>,
    /// The handlers in which the learner's code ran.
    own: BTreeMap<EventId, f32>,
}

impl HandlerRatings {
    pub fn new(past: &RunPast, failure: &FailureFacts<'_>, words: &FailureWords) -> Self {
        let mut ratings = Self::default();
        for followed in &failure.followed {
            ratings.link(past, *followed);
        }
        ratings.rate_own_code(past, failure, words);
        ratings
    }

    /// Makes sure that these handlers are recorded.
    pub fn prefer(&mut self, handlers: &[EventId]) {
        self.own.extend(handlers.iter().map(|handler| (*handler, 1.0)));
    }

    fn raise(&mut self, handler: EventId, weight: f32) {
        let known = self.linked.entry(handler).or_default();
        *known = known.max(weight);
    }

    fn link(&mut self, past: &RunPast, WeightedEvent { event, weight }: WeightedEvent) {
        let causes = past.causes(event).filter(|cause| past.handlers.contains_key(cause));
        let Some(request) = past.request_of(event) else {
            let weights = std::iter::successors(Some(weight), |weight| Some(weight * CAUSE_DECAY));
            return causes
                .zip(weights)
                .take(CAUSES_MAX)
                .for_each(|(cause, weight)| self.raise(cause, weight));
        };
        causes.take_while(|cause| *cause > request.send).for_each(|cause| self.raise(cause, weight));
        // An operation that has only begun in the witness is followed up to the failure.
        let end = if event < request.send { past.end } else { event.index() };
        let mut effects = BTreeSet::from([request.send]);
        for later in (request.send.0..end as u32).map(EventId) {
            let cause = past.trace.events[later.index()].cause;
            if cause.is_some_and(|cause| effects.contains(&cause)) {
                effects.insert(later);
                if past.handlers.contains_key(&later) {
                    self.raise(
                        later,
                        if cause == Some(request.send) { weight } else { weight * SIDE_EFFECT },
                    );
                }
            }
        }
    }

    /// Prefers the nodes of the failure, late handlers, rare ways through the code, and messages with the failure's words.
    fn rate_own_code(&mut self, past: &RunPast, failure: &FailureFacts<'_>, words: &FailureWords) {
        let involved = self.involved_processes(past, failure);
        let mut ways = BTreeMap::<(ProcessId, &[u32]), f32>::new();
        let own = past.handlers.iter().rev().filter(|(_, handler)| !handler.lines.is_empty());
        for (age, (event, handler)) in own.take(RATED_MAX).enumerate() {
            let repeats = ways.entry((handler.process, &handler.lines)).or_default();
            let messages =
                std::iter::once(event).chain(&handler.outputs).filter_map(|event| past.message(*event));
            let mut values = messages.flat_map(|message| value_words(message.payload));
            let has_words = values.any(|value| !words.shared_with(&value).is_empty());
            let mut weight = UNLINKED * fading(age as f32 / 8.0, 0.7);
            weight *= fading(*repeats, if has_words { 0.8 } else { 0.55 });
            weight *=
                if involved.is_empty() || involved.contains(&handler.process) { 1.0 } else { OTHER_NODE };
            *repeats += 1.0;
            self.own.insert(*event, weight);
        }
        for (event, linked) in self.linked.iter().filter(|(event, _)| !past.handlers[event].lines.is_empty())
        {
            let weight = self.own.entry(*event).or_default();
            *weight = weight.max(*linked);
        }
    }

    /// Returns the processes that the check's message names, or else those of its witness.
    fn involved_processes(&self, past: &RunPast, failure: &FailureFacts<'_>) -> BTreeSet<ProcessId> {
        let mut named = BTreeSet::from_iter(past.handlers.values().map(|handler| handler.process));
        named.retain(|process| has_word(failure.reason, past.trace.process_name(*process)));
        if named.is_empty() {
            self.linked.keys().map(|event| past.handlers[event].process).collect()
        } else {
            named
        }
    }

    /// Returns the handlers that are worth recording, with the best one first.
    pub fn best_with_own_code(&self) -> Vec<EventId> {
        let mut best = Vec::from_iter(self.own.keys().rev().copied());
        best.sort_by(|one, other| self.own[other].total_cmp(&self.own[one]));
        best.truncate(RECORDED_MAX);
        best
    }

    /// Returns the handlers whose rows compete. The learner's code is the point, so its best handler has the full weight.
    pub fn shown(&self, past: &RunPast, recorded: &[HandlerSteps]) -> BTreeMap<EventId, f32> {
        let best = recorded.iter().map(|steps| self.own[&steps.event]).fold(0.0, f32::max);
        let mut weights = self.linked.clone();
        // The nodes' own rows tell what they have sent to a service, and what they have got from it.
        weights.retain(|event, _| past.is_node(past.handlers[event].process));
        weights.extend(recorded.iter().map(|steps| (steps.event, self.own[&steps.event] / best)));
        weights
    }
}

/// Falls from 1 towards `floor` as the count grows from 0, and is halfway there at 1.
pub fn fading(count: f32, floor: f32) -> f32 {
    floor + (1.0 - floor) / (1.0 + count)
}
