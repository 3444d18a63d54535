//! Puts a step into one or two sentences. Names of variables and messages stand between backticks.

use super::changes::{python_text, shorten};
use super::outline::outline;
use super::steps::RunStep;
use protocol::failure::{StoryGap, StoryStep};
use std::cmp::Reverse;
use std::collections::BTreeSet;
use trace::{
    DiskOp, DropReason, EventId, EventKind, FaultId, FaultKind, Payload, ProcessId, Time, Trace, Value,
    join_with_and,
};

const MESSAGE_CHARS_MAX: usize = 150;
/// A step lists this many changes and this many outputs, or twice as many if it is told in detail.
const PHRASES_MAX: usize = 2;
/// A message that took longer is told with the time at which it was sent.
const LATE_AFTER: Time = Time::from_ms(25);
const ID_FIELDS: [&str; 2] = ["msg_id", "in_reply_to"];

/// Returns a message in the form of a call: `vote(term=1, granted=True)`.
pub fn describe_message(payload: &Payload, shows_ids: bool) -> String {
    message_as_call(payload, shows_ids, python_text)
}

fn message_as_call(payload: &Payload, shows_ids: bool, show: fn(&Value) -> String) -> String {
    let text = match payload {
        Payload::Body(body @ Value::Map(pairs)) => {
            let fields = pairs
                .iter()
                .filter(|(key, _)| key != "type" && (shows_ids || !ID_FIELDS.contains(&key.as_str())));
            let fields: Vec<_> = fields.map(|(key, value)| format!("{key}={}", show(value))).collect();
            let kind = body.get("type").and_then(Value::as_text).unwrap_or("message");
            if fields.is_empty() { kind.to_owned() } else { format!("{kind}({})", fields.join(", ")) }
        }
        Payload::Body(other) => show(other),
        Payload::Text(text) => text.clone(),
    };
    shorten(text.replace('`', "'"), MESSAGE_CHARS_MAX)
}

pub struct StepTeller<'a> {
    pub trace: &'a Trace,
    /// Changes of other variables are left out.
    pub variables: &'a BTreeSet<&'a str>,
    pub is_detailed: bool,
    pub shows_ids: bool,
    /// Long fields of messages are outlined. That is wrong for texts that are compared, because it can hide their difference.
    pub outlines: bool,
}

impl StepTeller<'_> {
    pub fn step(&self, step: &RunStep) -> StoryStep {
        let limit = if self.is_detailed { 2 * PHRASES_MAX } else { PHRASES_MAX };
        let (mut phrases, mut outputs) = (self.changes(step), self.outputs(step));
        phrases.truncate(limit);
        if outputs.len() > limit + 1 {
            let omitted = outputs.split_off(limit).len();
            outputs.push(format!("does {omitted} more things"));
        }
        let is_start = matches!(self.trace.events[step.event].kind, EventKind::Start { .. });
        if outputs.is_empty() && self.is_detailed && step.process.is_some() && !is_start {
            outputs.push("sends nothing".to_owned());
        }
        phrases.append(&mut outputs);
        let effects =
            if phrases.is_empty() { String::new() } else { format!(" It {}.", join_with_and(&phrases)) };
        StoryStep {
            event: EventId(step.event as u32),
            at: step.at,
            text: self.opening(step) + &effects,
            lines: step.lines.clone(),
            note: None,
            gap_before: StoryGap::default(),
        }
    }

    pub fn changes(&self, step: &RunStep) -> Vec<String> {
        let shown = step.changes.iter().filter(|change| self.variables.contains(change.variable.as_str()));
        shown.map(|change| if self.outlines { &change.outlined } else { &change.text }).cloned().collect()
    }

    fn message(&self, payload: &Payload) -> String {
        message_as_call(payload, self.shows_ids, if self.outlines { outline } else { python_text })
    }

    fn name(&self, process: ProcessId) -> &str {
        &self.trace.processes[process.index()].name
    }

    /// Equal messages to several receivers become one phrase.
    pub fn outputs(&self, step: &RunStep) -> Vec<String> {
        let mut phrases: Vec<(String, Vec<String>)> = Vec::new();
        for output in &step.outputs {
            let (text, receiver) = match &self.trace.events[output.index()].kind {
                EventKind::Send { to, payload, .. } => {
                    (format!("sends `{}` to ", self.message(payload)), Some(self.name(*to).to_owned()))
                }
                EventKind::Disk { op: DiskOp::Append, file, bytes: 0, .. } => {
                    (format!("makes sure that `{file}` exists"), None)
                }
                EventKind::Disk { op, file, bytes, .. } => {
                    (trace::describe_disk_operation(*op, &format!("`{file}`"), *bytes), None)
                }
                EventKind::ProgramError { message, .. } => {
                    (format!("fails with `{}`", message.replace('`', "'")), None)
                }
                _ => ("exits".to_owned(), None),
            };
            match phrases.last_mut().filter(|(last, _)| *last == text && receiver.is_some()) {
                Some((_, receivers)) => receivers.extend(receiver),
                None => phrases.push((text, Vec::from_iter(receiver))),
            }
        }
        phrases.into_iter().map(|(text, receivers)| text + &join_with_and(&receivers)).collect()
    }

    /// Returns the sentence that says what causes a step.
    pub fn opening(&self, step: &RunStep) -> String {
        match &self.trace.events[step.event].kind {
            EventKind::Start { process, incarnation: 1 } => format!("{} starts.", self.name(*process)),
            EventKind::Start { process, .. } => format!("{} restarts.", self.name(*process)),
            EventKind::Timer { process } => {
                format!("{} wakes up, because a timer fires.", self.name(*process))
            }
            EventKind::Synced { process, file, ok: true } => {
                format!("{} has finished syncing `{file}`.", self.name(*process))
            }
            EventKind::Kill { process } if step.lost_files.is_empty() => {
                format!("{} crashes.", self.name(*process))
            }
            EventKind::Kill { process } => {
                let files: Vec<_> =
                    step.lost_files.iter().take(PHRASES_MAX).map(|file| format!("`{file}`")).collect();
                format!(
                    "{} crashes before its changes to {} are safe on disk.",
                    self.name(*process),
                    join_with_and(&files)
                )
            }
            EventKind::FaultStart { kind: FaultKind::Cut { links }, .. } => self.partition(links),
            EventKind::FaultEnd { fault } if let Some(start) = self.start_of_partition(*fault) => {
                format!("The partition that began at {start} ends.")
            }
            EventKind::Deliver { .. } | EventKind::Drop { .. } => self.arrival(step).unwrap_or_default(),
            _ => self.plain_sentence(step),
        }
    }

    fn plain_sentence(&self, step: &RunStep) -> String {
        let text = trace::describe(self.trace, EventId(step.event as u32));
        let is_named =
            self.trace.processes.iter().any(|process| text.starts_with(&format!("{} ", process.name)));
        let (first, rest) = text.split_at(text.ceil_char_boundary(usize::from(!is_named)));
        format!("{}{rest}.", first.to_uppercase())
    }

    fn start_of_partition(&self, ended: FaultId) -> Option<Time> {
        let is_start = |kind: &EventKind| matches!(kind, EventKind::FaultStart { fault, kind: FaultKind::Cut { .. } } if *fault == ended);
        self.trace.events.iter().find(|event| is_start(&event.kind)).map(|event| event.at)
    }

    fn partition(&self, links: &[(ProcessId, ProcessId)]) -> String {
        let mut blocked: Vec<(ProcessId, Vec<String>)> = Vec::new();
        let is_symmetric = links.iter().all(|(from, to)| links.contains(&(*to, *from)));
        let degree =
            |process: ProcessId| (links.iter().filter(|link| link.0 == process).count(), Reverse(process));
        for (from, to) in links.iter().filter(|(from, to)| !is_symmetric || degree(*from) > degree(*to)) {
            match blocked.last_mut().filter(|(last, _)| last == from) {
                Some((_, names)) => names.push(self.name(*to).to_owned()),
                None => blocked.push((*from, vec![self.name(*to).to_owned()])),
            }
        }
        let (verb, before, between) =
            if is_symmetric { ("separates", "", "from") } else { ("blocks messages", "from ", "to") };
        let phrase = |(from, names): &(ProcessId, Vec<String>)| {
            format!("{before}{} {between} {}", self.name(*from), join_with_and(names))
        };
        let phrases: Vec<_> = blocked.iter().map(phrase).collect();
        format!("A partition {verb} {}.", shorten(phrases.join(", and "), MESSAGE_CHARS_MAX))
    }

    fn arrival(&self, step: &RunStep) -> Option<String> {
        let event = &self.trace.events[step.event];
        let send = &self.trace.events[event.cause?.index()];
        let EventKind::Send { from, to, payload, .. } = &send.kind else { return None };
        let (from, to, message) = (self.name(*from), self.name(*to), self.message(payload));
        Some(match &event.kind {
            EventKind::Deliver { altered: Some(altered), .. } => {
                format!(
                    "{to} receives a corrupted message from {from}: `{}`.",
                    describe_message(altered, true)
                )
            }
            EventKind::Deliver { copy, .. } => {
                let copy = if *copy > 0 { "a duplicate of " } else { "" };
                let age = if step.has_late_message {
                    format!(". The message is late: it was sent at {}", send.at)
                } else if step.at.since(send.at) > LATE_AFTER {
                    format!(", sent at {}", send.at)
                } else {
                    String::new()
                };
                format!("{to} receives {copy}`{message}` from {from}{age}.")
            }
            EventKind::Drop { reason: DropReason::Cut, .. } => {
                format!("The partition blocks `{message}` from {from} to {to}.")
            }
            EventKind::Drop { reason: DropReason::ReceiverDown, .. } => {
                format!("{to} is down, and misses `{message}` from {from}.")
            }
            EventKind::Drop { reason: DropReason::Intercepted, .. } => {
                format!("The scenario intercepts `{message}` from {from} to {to}.")
            }
            _ => format!("The network loses `{message}` from {from} to {to}."),
        })
    }
}
