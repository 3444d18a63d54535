//! Answers questions about the steps of a run. A `usize` here is the index of a step.

use super::lines::words;
use super::steps::SteppedRun;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use trace::{DropReason, Event, EventId, EventKind, Payload, ProcessId, ProcessKind, StreamEvent, Value};

pub const ID_FIELDS: [&str; 2] = ["msg_id", "in_reply_to"];

#[derive(Debug, Clone, Copy)]
pub struct StepMessage<'a> {
    pub send: EventId,
    pub from: ProcessId,
    pub to: ProcessId,
    pub payload: &'a Payload,
}

impl<'a> StepMessage<'a> {
    /// Returns `None` for a line that wasn't decoded.
    pub const fn body(self) -> Option<&'a Value> {
        match self.payload {
            Payload::Body(body) => Some(body),
            Payload::Text(_) => None,
        }
    }

    pub fn field(self, name: &str) -> Option<&'a Value> {
        self.body()?.get(name)
    }

    pub fn responds_to(self, request: Self) -> bool {
        let id = request.field("msg_id");
        self.to == request.from && id.is_some() && self.field("in_reply_to") == id
    }
}

impl SteppedRun {
    pub fn name(&self, process: ProcessId) -> &str {
        &self.report.trace.processes[process.index()].name
    }

    pub fn is_client(&self, process: ProcessId) -> bool {
        self.report.trace.processes[process.index()].kind == ProcessKind::Client
    }

    // ---- events and messages -------------------------------------------------------------------

    pub fn event(&self, event: EventId) -> &Event {
        &self.report.trace.events[event.index()]
    }

    /// Returns the kind of the event that begins a step.
    pub fn trigger(&self, step: usize) -> &EventKind {
        &self.event(self.steps[step].event).kind
    }

    /// Returns the step that begins with an event.
    pub fn step_at(&self, event: EventId) -> Option<usize> {
        self.steps.binary_search_by_key(&event, |step| step.event).ok()
    }

    pub fn event_and_causes(&self, event: EventId) -> impl Iterator<Item = EventId> {
        std::iter::successors(Some(event), |event| self.event(*event).cause)
    }

    /// Returns the steps that led to this one, the latest first.
    pub fn causes(&self, step: usize) -> impl Iterator<Item = usize> {
        self.event_and_causes(self.steps[step].event).skip(1).filter_map(|event| self.step_at(event))
    }

    /// Returns `None` unless the event sends a message.
    pub fn message(&self, send: EventId) -> Option<StepMessage<'_>> {
        let EventKind::Send { from, to, payload, .. } = &self.event(send).kind else { return None };
        Some(StepMessage { send, from: *from, to: *to, payload })
    }

    /// Returns the message that is delivered or dropped in a step.
    pub fn received(&self, step: usize) -> Option<StepMessage<'_>> {
        self.message(self.event(self.steps[step].event).cause?)
    }

    /// Returns the message that a step handles, if it comes from another node or a service.
    pub fn received_from_peer(&self, step: usize) -> Option<StepMessage<'_>> {
        let process = self.steps[step].process?;
        self.received(step).filter(|message| message.from != process && !self.is_client(message.from))
    }

    /// Returns the step that sends a message, unless the scenario does.
    pub fn sender_of(&self, message: StepMessage<'_>) -> Option<usize> {
        self.step_at(self.event(message.send).cause?)
    }

    pub fn sent(&self, step: usize) -> impl Iterator<Item = StepMessage<'_>> {
        self.steps[step].outputs.iter().filter_map(|output| self.message(*output))
    }

    /// Returns the first step that delivers or drops a message.
    pub fn arrival_of(&self, send: EventId) -> Option<usize> {
        self.steps.iter().position(|step| self.event(step.event).cause == Some(send))
    }

    // ---- kinds of steps ------------------------------------------------------------------------

    pub fn steps_where(&self, range: Range<usize>, selects: fn(&Self, usize) -> bool) -> Vec<usize> {
        range.filter(|step| selects(self, *step)).collect()
    }

    pub fn steps_of(&self, process: ProcessId, range: Range<usize>) -> Vec<usize> {
        range.filter(|step| self.steps[*step].process == Some(process)).collect()
    }

    /// Returns the first step that breaks an invariant.
    pub fn breaking_step(&self) -> Option<usize> {
        self.step_at(self.report.broken_invariant.as_ref()?.event)
    }

    pub fn is_request(&self, step: usize) -> bool {
        let is_from_client = self.received(step).is_some_and(|message| self.is_client(message.from));
        self.steps[step].process.is_some() && is_from_client
    }

    pub fn is_restart(&self, step: usize) -> bool {
        matches!(self.trigger(step), EventKind::Start { incarnation: 2.., .. })
    }

    pub fn is_drop(&self, step: usize) -> bool {
        matches!(self.trigger(step), EventKind::Drop { .. })
    }

    /// Returns whether a fault begins that hits a node or a link.
    pub fn is_fault(&self, step: usize) -> bool {
        use EventKind::{FaultStart, Kill, Leave, Pause};
        matches!(self.trigger(step), FaultStart { .. } | Kill { .. } | Leave { .. } | Pause { .. })
    }

    /// Returns whether the network loses, duplicates, changes or delays a single message.
    pub fn is_message_fault(&self, step: usize) -> bool {
        match self.trigger(step) {
            EventKind::Drop { reason, .. } => matches!(reason, DropReason::Loss | DropReason::Corrupted),
            EventKind::Deliver { copy, altered, .. } => {
                *copy > 0 || altered.is_some() || self.steps[step].has_late_message
            }
            _ => false,
        }
    }

    /// A start or a timer that does nothing is not worth a sentence.
    pub fn is_eventful(&self, step: usize) -> bool {
        let is_routine = matches!(
            self.trigger(step),
            EventKind::Start { incarnation: 1, .. }
                | EventKind::Timer { .. }
                | EventKind::Stream { detail: StreamEvent::Handle { .. }, .. }
        );
        !is_routine || !self.steps[step].outputs.is_empty() || self.has_changes(step)
    }

    pub fn has_changes(&self, step: usize) -> bool {
        !self.steps[step].changes.is_empty()
    }

    pub fn end_of_fault(&self, start: usize) -> Option<usize> {
        assert!(self.is_fault(start), "only a fault has an end");
        (start..self.steps.len()).find(|later| match (self.trigger(start), self.trigger(*later)) {
            (EventKind::FaultStart { fault, .. }, EventKind::FaultEnd { fault: ended }) => fault == ended,
            (EventKind::Kill { process }, EventKind::Start { process: other, .. })
            | (EventKind::Pause { process }, EventKind::Resume { process: other }) => process == other,
            _ => false,
        })
    }

    // ---- variables -----------------------------------------------------------------------------

    /// Returns how often each variable changes.
    pub fn change_counts(&self) -> BTreeMap<String, usize> {
        let mut counts = BTreeMap::new();
        for change in self.steps.iter().flat_map(|step| &step.changes) {
            *counts.entry(change.variable.clone()).or_default() += 1;
        }
        counts
    }

    /// Returns the variables that a source mentions. Given code has many more, which the learner needn't follow.
    pub fn variables_in(&self, source: &str) -> BTreeSet<&str> {
        let mentioned: BTreeSet<&str> = words(source).collect();
        let is_mentioned = |name: &&str| words(name).next().is_some_and(|root| mentioned.contains(root));
        self.variable_names.iter().map(String::as_str).filter(is_mentioned).collect()
    }
}
