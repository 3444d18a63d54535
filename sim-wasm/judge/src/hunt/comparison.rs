//! Compares a program's run with that of the solution.
//!
//! Once a right program has made another choice than the solution, anything may differ. So only the first difference
//! counts, and only if the task's rules say that the lesson fixes it.

use super::fields::{content_of, describe_body, differing_field, is_same_body};
use super::traffic::{Traffic, TrafficMessage};
use engine::Engine;
use python::{ScriptDirector, TraceOracle};
use trace::{EventId, Outcome, Time, Trace, with_commas};
use worker_api::failure::VariationRules;

/// A fixed message may be this much earlier or later than that of the solution, for example because of a sync.
const MESSAGE_SLACK: Time = Time::from_ms(20);
/// A response is missing if the run has lasted this much longer than the solution needed.
const RESPONSE_SLACK: Time = Time::from_ms(250);

pub struct Mismatch {
    /// The type of the request or the message, and the field that differs.
    pub subject: String,
    /// The number of earlier messages from outside.
    pub position: usize,
    reason: String,
    witness: Vec<EventId>,
}

#[derive(Debug)]
pub struct SolutionOracle {
    solution: Trace,
    rules: VariationRules,
}

impl SolutionOracle {
    pub fn record(mut engine: Engine<ScriptDirector>, rules: &VariationRules) -> Self {
        engine.run();
        Self { solution: engine.world.into_record().trace, rules: rules.clone() }
    }
}

impl TraceOracle for SolutionOracle {
    fn judge(&self, trace: &Trace) -> Outcome {
        match first_difference(trace, &self.solution, &self.rules) {
            Some(Mismatch { reason, witness, .. }) => Outcome::fail(witness, reason),
            None => Outcome::Pass,
        }
    }
}

pub fn first_difference(own: &Trace, solution: &Trace, rules: &VariationRules) -> Option<Mismatch> {
    let own = Traffic::of(own);
    let solution = Traffic::of(solution);
    let horizon = solution.first_uncertain_disk().into_iter().chain(own.first_uncertain_disk()).min();
    let mut runs = Comparison { own, solution, rules, shared: 0, horizon };
    runs.shared = runs.count_shared();
    runs.wrong_response().or_else(|| runs.wrong_message())
}

struct Comparison<'a> {
    own: Traffic<'a>,
    solution: Traffic<'a>,
    rules: &'a VariationRules,
    /// The number of messages before the runs first differ.
    shared: usize,
    /// Nothing is compared from this moment on.
    horizon: Option<Time>,
}

fn ms(time: Time) -> String {
    format!("{} ms", with_commas(time.as_ms()))
}

fn describe_sending(message: &TrafficMessage<'_>) -> String {
    let body = describe_body(&message.body, &content_of(&message.body), &message.body);
    format!("At {}, {} sent {body} to {}.", ms(message.at), message.from, message.to)
}

impl Comparison<'_> {
    fn count_shared(&self) -> usize {
        let mut count = 0;
        for (own, expected) in self.own.messages.iter().zip(&self.solution.messages) {
            if own.at != expected.at || own.request != expected.request || !self.is_same(own, expected) {
                break;
            }
            count += 1;
        }
        count
    }

    /// Returns the fields of the program's message that the lesson fixes.
    fn fixed_fields(&self, own: &TrafficMessage<'_>) -> &[String] {
        if let Some(request) = own.request
            && let Some(fields) = self.rules.responses.get(self.own.messages[request].kind())
        {
            return fields;
        }
        self.rules.messages.get(own.kind()).map_or(&[], Vec::as_slice)
    }

    fn is_same(&self, own: &TrafficMessage<'_>, expected: &TrafficMessage<'_>) -> bool {
        own.has_same_link(expected) && is_same_body(&own.body, &expected.body, self.fixed_fields(own))
    }

    fn is_certain(&self, at: Time) -> bool {
        self.horizon.is_none_or(|horizon| at < horizon)
    }

    fn wrong_response(&self) -> Option<Mismatch> {
        let mut has_same_history = true;
        for (own, expected) in self.own.inputs().zip(self.solution.inputs()) {
            if !self.is_same(&self.own.messages[own], &self.solution.messages[expected]) {
                return None;
            }
            let is_alone = self.own.is_alone(own) && self.solution.is_alone(expected);
            let has_same_start = own < self.shared || (self.rules.timeless && has_same_history);
            let is_same = match (self.own.response_to(own), self.solution.response_to(expected)) {
                (Some(a), Some(b)) => self.is_same(a, b),
                (a, b) => a.is_none() && b.is_none(),
            };
            if !is_same
                && has_same_start
                && self.is_fixed(own, expected, is_alone)
                && let Some(difference) = self.response_difference(own, expected)
            {
                return Some(difference);
            }
            // Requests that overlap can take effect in another order once the times differ.
            let is_shared = self.own.messages[own].response.unwrap_or(own) < self.shared;
            has_same_history &= is_same && (is_alone || is_shared);
        }
        None
    }

    /// Returns whether neither a fault nor another request can explain a different response.
    fn is_fixed(&self, own: usize, expected: usize, is_alone: bool) -> bool {
        let Some(right) = self.solution.response_to(expected) else { return false };
        let request = &self.own.messages[own];
        let right_request = &self.solution.messages[expected];
        assert!(request.is_input() && right_request.is_input(), "both positions are those of requests");
        let end = match self.own.response_to(own) {
            Some(response) => response.at,
            None => request.at + right.at.since(right_request.at) + RESPONSE_SLACK,
        };
        let may_overlap = self.rules.overlap || self.own.is_part_of_round(own);
        if !self.is_certain(end.max(right.at)) || end > self.own.end() || !(is_alone || may_overlap) {
            return false;
        }
        let own_differs_first = request.response == Some(self.shared);
        let right_differs_first = right_request.response == Some(self.shared);
        if own_differs_first && right_differs_first && end == right.at {
            return true;
        }
        let has_same_inputs = self.own.inputs_during(own) == self.solution.inputs_during(expected);
        (is_alone || ((own_differs_first || right_differs_first) && has_same_inputs))
            && self.own.is_calm(request.at, end)
            && self.solution.is_calm(right_request.at, right.at)
    }

    fn response_difference(&self, own: usize, expected: usize) -> Option<Mismatch> {
        let request = &self.own.messages[own];
        let response = self.own.response_to(own);
        let right = &self.solution.response_to(expected).filter(|right| right.is_from_node)?.body;
        let fixed = self.rules.responses.get(request.kind())?;
        let (field, result) = match response {
            Some(TrafficMessage { body, .. }) => {
                (differing_field(body, right, fixed)?, describe_body(body, fixed, right))
            }
            None => ("type", "no response".to_owned()),
        };
        let right = describe_body(right, fixed, response.map_or(right, |response| &response.body));
        Some(Mismatch {
            subject: format!("{}.{field}", request.kind()),
            position: self.own.inputs_before(own),
            reason: format!("{} It got {result}. Expected: {right}.", describe_sending(request)),
            witness: [request].into_iter().chain(response).map(|message| message.event).collect(),
        })
    }

    /// Returns the first differing message of `run` if the lesson fixes it, and `other` has none like it.
    fn unmatched<'t>(&self, run: &'t Traffic<'t>, other: &Traffic<'_>) -> Option<&'t TrafficMessage<'t>> {
        let message = run.messages.get(self.shared).filter(|message| message.is_from_node)?;
        let fixed = self.rules.messages.get(message.kind())?;
        let deadline = message.at + MESSAGE_SLACK;
        let rest = &other.messages[self.shared..];
        let is_match = |found: &TrafficMessage<'_>| {
            found.has_same_link(message)
                && found.kind() == message.kind()
                && differing_field(&found.body, &message.body, fixed).is_none()
        };
        let comes_first = rest.first().is_none_or(|first| first.at >= message.at);
        let has_match = rest.iter().take_while(|found| found.at <= deadline).any(is_match);
        let had_time =
            deadline <= other.end() && self.is_certain(deadline) && !other.has_stop(message.at, deadline);
        (comes_first && had_time && !has_match).then_some(message)
    }

    /// Describes a fixed message for a reader who compares it with `other`.
    fn describe(&self, message: &TrafficMessage<'_>, other: &TrafficMessage<'_>) -> String {
        let fixed = &self.rules.messages[message.kind()];
        format!("{} to {}", describe_body(&message.body, fixed, &other.body), message.to)
    }

    fn wrong_message(&self) -> Option<Mismatch> {
        let extra = self.unmatched(&self.own, &self.solution);
        let missing = self.unmatched(&self.solution, &self.own);
        let message = extra.or(missing)?;
        let action = match (extra, missing) {
            (Some(extra), Some(missing)) if missing.from == extra.from => {
                format!(
                    "sent {}. Expected: {}.",
                    self.describe(extra, missing),
                    self.describe(missing, extra)
                )
            }
            (Some(extra), _) => {
                format!("sent {}. Expected: no such message at that time.", self.describe(extra, extra))
            }
            (None, _) => format!("should have sent {}, but didn't.", self.describe(message, message)),
        };
        let sending_run = if extra.is_some() { &self.own } else { &self.solution };
        let cause = sending_run.cause_of(message);
        assert!(cause < Some(self.shared), "both runs have the cause of their first difference");
        let input = cause.map(|position| &self.own.messages[position]);
        let latest = self.own.messages[..self.shared].iter().rfind(|earlier| earlier.to == message.from);
        let context = input.map_or_else(String::new, |input| describe_sending(input) + " ");
        Some(Mismatch {
            subject: message.kind().to_owned(),
            position: self.own.inputs_before(self.shared),
            reason: format!("{context}At {}, {} {action}", ms(message.at), message.from),
            witness: input.or(latest).into_iter().chain(extra).map(|message| message.event).collect(),
        })
    }
}
