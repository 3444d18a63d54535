//! The messages of a run, with each request joined to its response.

use super::fields::is_same_body;
use std::collections::BTreeMap;
use trace::{EventId, EventKind, FaultKind, Payload, ProcessKind, Time, Trace, Value};

pub struct TrafficMessage<'a> {
    pub event: EventId,
    pub at: Time,
    pub from: &'a str,
    pub to: &'a str,
    pub is_from_node: bool,
    pub body: Value,
    /// The position of the request from outside to which this is the first response.
    pub request: Option<usize>,
    pub response: Option<usize>,
}

impl TrafficMessage<'_> {
    pub fn kind(&self) -> &str {
        self.body.get("type").and_then(Value::as_text).unwrap_or("message")
    }

    /// Returns whether this comes from outside, and isn't a response.
    pub fn is_input(&self) -> bool {
        !self.is_from_node && self.body.get("in_reply_to").is_none()
    }

    pub fn has_same_link(&self, other: &TrafficMessage<'_>) -> bool {
        self.from == other.from && self.to == other.to
    }

    /// Returns whether this is a request that has no response before this position.
    fn is_open_at(&self, position: usize) -> bool {
        self.awaits_response() && self.response.is_none_or(|response| response >= position)
    }

    fn awaits_response(&self) -> bool {
        self.is_input() && self.body.get("msg_id").is_some()
    }
}

pub struct Traffic<'a> {
    trace: &'a Trace,
    /// In the order of sending.
    pub messages: Vec<TrafficMessage<'a>>,
}

fn body_of(payload: &Payload) -> Value {
    match payload {
        Payload::Body(body) => body.clone(),
        Payload::Text(line) => {
            let body = Value::from_json(line).ok().and_then(|message| message.get("body").cloned());
            body.unwrap_or_else(|| Value::map([("line", Value::text(line))]))
        }
    }
}

impl<'a> Traffic<'a> {
    pub fn of(trace: &'a Trace) -> Self {
        let mut messages = Vec::<TrafficMessage<'_>>::new();
        let mut open = BTreeMap::new();
        for (id, event) in (0..).zip(&trace.events) {
            let EventKind::Send { from, to, payload, .. } = &event.kind else { continue };
            let body = body_of(payload);
            let msg_id = body.get("msg_id").map(Value::to_json);
            let in_reply_to = body.get("in_reply_to").map(Value::to_json);
            let message = TrafficMessage {
                event: EventId(id),
                at: event.at,
                from: trace.process_name(*from),
                to: trace.process_name(*to),
                is_from_node: trace.processes[from.index()].kind == ProcessKind::Node,
                body,
                request: open.remove(&(*to, in_reply_to)),
                response: None,
            };
            if message.awaits_response() {
                open.insert((*from, msg_id), messages.len());
            }
            if let Some(request) = message.request {
                assert!(messages[request].response.is_none(), "an open request has no response");
                messages[request].response = Some(messages.len());
            }
            messages.push(message);
        }
        Self { trace, messages }
    }

    pub fn end(&self) -> Time {
        self.trace.events.last().map_or(Time::ZERO, |event| event.at)
    }

    pub fn response_to(&self, request: usize) -> Option<&TrafficMessage<'a>> {
        self.messages[request].response.map(|position| &self.messages[position])
    }

    /// Returns the position of the message whose handler has sent this one, perhaps after a wait.
    pub fn cause_of(&self, message: &TrafficMessage<'_>) -> Option<usize> {
        let mut event = message.event;
        loop {
            event = self.trace.events[event.index()].cause?;
            if let Ok(position) = self.messages.binary_search_by_key(&event, |earlier| earlier.event) {
                return Some(position);
            }
        }
    }

    /// Returns the positions of the messages from outside.
    pub fn inputs(&self) -> impl Iterator<Item = usize> {
        (0..self.messages.len()).filter(|position| self.messages[*position].is_input())
    }

    pub fn inputs_before(&self, position: usize) -> usize {
        self.messages[..position].iter().filter(|message| message.is_input()).count()
    }

    /// Returns the number of inputs between a request and its response, if it has one.
    pub fn inputs_during(&self, request: usize) -> Option<usize> {
        let between = &self.messages[request + 1..self.messages[request].response?];
        Some(between.iter().filter(|message| message.is_input()).count())
    }

    /// Returns whether all earlier requests have their response, and no later one came before this one's.
    pub fn is_alone(&self, request: usize) -> bool {
        let follows_open_request = self.messages[..request].iter().any(|earlier| earlier.is_open_at(request));
        !follows_open_request && matches!(self.inputs_during(request), None | Some(0))
    }

    /// Returns whether a request overlaps only with its like at other nodes, as when a client reads all replicas.
    pub fn is_part_of_round(&self, position: usize) -> bool {
        let request = &self.messages[position];
        let Some(end) = request.response else { return false };
        assert!(end > position, "a response follows its request");
        let earlier = self.messages[..position].iter().filter(|other| other.is_open_at(position));
        let later = self.messages[position + 1..end].iter().filter(|other| other.is_input());
        earlier.chain(later).all(|other| {
            other.at == request.at && other.to != request.to && is_same_body(&other.body, &request.body, &[])
        })
    }

    /// Returns whether no fault can have affected this span. Only a crash or a pause leaves no lasting doubt.
    pub fn is_calm(&self, from: Time, until: Time) -> bool {
        let mut active = 0_usize;
        for event in self.trace.events.iter().take_while(|event| event.at <= until) {
            match &event.kind {
                EventKind::FaultStart { kind: FaultKind::Down { .. } | FaultKind::Paused { .. }, .. } => {
                    active += 1
                }
                EventKind::FaultStart { .. } | EventKind::Drop { .. } => return false,
                EventKind::FaultEnd { .. } if event.at <= from => active = active.saturating_sub(1),
                _ => {}
            }
        }
        active == 0
    }

    /// Returns whether a process crashes or is paused in this span.
    pub fn has_stop(&self, from: Time, until: Time) -> bool {
        let mut events = self.trace.events.iter().filter(|event| (from..=until).contains(&event.at));
        events.any(|event| matches!(event.kind, EventKind::Kill { .. } | EventKind::Pause { .. }))
    }

    /// Returns the first moment after which the state depends on how a program uses its disk.
    pub fn first_uncertain_disk(&self) -> Option<Time> {
        let first_unanswered = self.messages.iter().find(|message| message.is_open_at(self.messages.len()));
        for event in &self.trace.events {
            let is_uncertain = match &event.kind {
                EventKind::FaultStart { kind: FaultKind::Disk { .. }, .. } => true,
                EventKind::Kill { .. } => first_unanswered.is_some_and(|request| request.at <= event.at),
                _ => false,
            };
            if is_uncertain {
                return Some(event.at);
            }
        }
        None
    }
}
