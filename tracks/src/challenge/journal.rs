//! An index of a day's trace by the users' requests: their messages, what the modules decided, and where they waited.

use super::{Design, DesignProcess};
use std::collections::{BTreeMap, BTreeSet};
use trace::{DropReason, Event, EventId, EventKind, FaultKind, Payload, ProcessId, Time, Trace, Value};

/// A message takes at most this long between two processes in one place.
const NEAR_LATENCY: Time = Time::from_ms(2);

/// A message between two processes of the design, or one that reads the orders after the day.
pub(super) struct JournalMessage<'a> {
    pub event: EventId,
    pub sent: Time,
    pub from: ProcessId,
    pub to: ProcessId,
    pub body: &'a Value,
    /// The numbers of the users' requests that it serves.
    pub numbers: Vec<usize>,
    /// The position of the request that a response belongs to.
    pub asked: Option<usize>,
    /// The position of a request's response.
    pub response: Option<usize>,
    /// The position of the stay that a request has begun.
    stay: Option<usize>,
    pub arrived: Option<Time>,
    pub lost: Option<MessageLoss>,
}

#[derive(Clone, Copy)]
pub(super) struct MessageLoss {
    pub at: Time,
    pub reason: DropReason,
}

impl JournalMessage<'_> {
    pub fn kind(&self) -> &str {
        self.body.get("type").and_then(Value::as_text).unwrap_or_default()
    }

    pub fn int(&self, field: &str) -> Option<i64> {
        self.body.get(field)?.as_int()
    }

    pub const fn is_request(&self) -> bool {
        self.asked.is_none()
    }
}

/// A decision that a module has written into the trace with `note`.
pub(super) struct ModuleNote<'a> {
    pub at: Time,
    pub process: ProcessId,
    pub fact: &'a str,
}

/// The time from a request's arrival at a process to that process's next message about it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ProcessStay {
    pub process: ProcessId,
    /// The event that sent the request.
    pub sent: EventId,
    pub begin: Time,
    pub end: Time,
    pub(super) message: usize,
    /// The position of the request with which the process has passed it on.
    passed_on: Option<usize>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum OutageKind {
    Crash,
    Stall,
    Slowness,
}

#[derive(Clone, Copy)]
pub(super) struct ProcessOutage {
    pub kind: OutageKind,
    pub process: ProcessId,
    pub begin: Time,
    pub end: Time,
}

pub(super) struct DayJournal<'a> {
    pub trace: &'a Trace,
    pub design: &'a Design,
    /// These are indexed by their IDs.
    pub messages: Vec<JournalMessage<'a>>,
    pub stays: Vec<ProcessStay>,
    pub outages: Vec<ProcessOutage>,
    /// The notes by the number of their request. A day with many retries has thousands, so no story may search them all.
    notes: BTreeMap<usize, Vec<ModuleNote<'a>>>,
    /// The positions of the messages by the number of their request.
    serving: BTreeMap<usize, Vec<usize>>,
    /// The position of each request by its sender and its `msg_id`.
    asked: BTreeMap<(ProcessId, i64), usize>,
    open_stays: Vec<usize>,
}

pub(super) const NEVER: Time = Time(u64::MAX);

pub(super) fn numbers_in(body: &Value) -> Vec<usize> {
    let Some(Value::List(numbers)) = body.get("for") else { return Vec::new() };
    numbers.iter().filter_map(|number| usize::try_from(number.as_int()?).ok()).collect()
}

impl<'a> DayJournal<'a> {
    pub fn new(trace: &'a Trace, design: &'a Design) -> Self {
        let mut journal = Self {
            trace,
            design,
            messages: Vec::new(),
            stays: Vec::new(),
            outages: outages_in(trace),
            notes: BTreeMap::new(),
            serving: BTreeMap::new(),
            asked: BTreeMap::new(),
            open_stays: Vec::new(),
        };
        (0..).map(EventId).take(trace.events.len()).for_each(|event| journal.add(event));
        journal
    }

    fn add(&mut self, event: EventId) {
        let trace = self.trace;
        let at = trace.events[event.index()].at;
        match &trace.events[event.index()].kind {
            EventKind::Send { message, from, to, payload } => {
                assert_eq!(message.index(), self.messages.len(), "messages are numbered in order");
                let Payload::Body(body) = &**payload else { unreachable!("no module sends plain text") };
                let asked =
                    body.get("in_reply_to").and_then(|id| self.asked.get(&(*to, id.as_int()?)).copied());
                let numbers =
                    asked.map_or_else(|| numbers_in(body), |asked| self.messages[asked].numbers.clone());
                self.add_message(JournalMessage {
                    event,
                    sent: at,
                    from: *from,
                    to: *to,
                    body,
                    numbers,
                    asked,
                    response: None,
                    stay: None,
                    arrived: None,
                    lost: None,
                });
            }
            EventKind::Deliver { message, .. } => self.deliver(message.index(), at),
            EventKind::Drop { message, reason, .. } => {
                self.messages[message.index()].lost = Some(MessageLoss { at, reason: *reason });
            }
            EventKind::Kill { process } => self.end_stays(at, None, |stay, _| stay.process == *process),
            EventKind::Metric { process, name, value: Value::Int(number) } => {
                let note = ModuleNote { at, process: *process, fact: name };
                self.notes.entry(*number as usize).or_default().push(note);
            }
            _ => {}
        }
    }

    fn add_message(&mut self, message: JournalMessage<'a>) {
        let position = self.messages.len();
        match (message.asked, message.int("msg_id")) {
            (Some(asked), _) => self.messages[asked].response = Some(position),
            (None, Some(id)) => _ = self.asked.insert((message.from, id), position),
            (None, None) => {}
        }
        for number in BTreeSet::from_iter(&message.numbers) {
            self.serving.entry(*number).or_default().push(position);
        }
        let is_queue = self.place(message.from).is_some_and(|place| self.design.tiers[place.tier].is_queue());
        match message.asked {
            _ if message.numbers.is_empty() || self.is_later_copy(&message) => {}
            // An order stays in a queue after its confirmation.
            Some(_) if is_queue && message.kind() == "append_ok" => {}
            Some(asked) => self.end_stays(message.sent, None, |stay, _| stay.message == asked),
            None => {
                let mut unmatched = message.numbers.clone();
                self.end_stays(message.sent, Some(position), |stay, held| {
                    stay.process == message.from && take_all(&mut unmatched, &held.numbers)
                });
            }
        }
        self.messages.push(message);
    }

    /// A trace delivers a message to a stalled process only when that goes on.
    fn deliver(&mut self, position: usize, at: Time) {
        self.messages[position].arrived = Some(at);
        let message = &self.messages[position];
        if message.is_request() && !message.numbers.is_empty() {
            let due = message.sent + NEAR_LATENCY.max(Time::from_ms(self.distance(message).into()));
            let stay = ProcessStay {
                process: message.to,
                sent: message.event,
                begin: at.min(due),
                end: NEVER,
                message: position,
                passed_on: None,
            };
            self.messages[position].stay = Some(self.stays.len());
            self.open_stays.push(self.stays.len());
            self.stays.push(stay);
        }
    }

    fn end_stays(
        &mut self,
        at: Time,
        passed_on: Option<usize>,
        mut is_over: impl FnMut(&ProcessStay, &JournalMessage<'_>) -> bool,
    ) {
        self.open_stays.retain(|position| {
            let stay = &mut self.stays[*position];
            let ends = is_over(stay, &self.messages[stay.message]);
            if ends {
                stay.end = at;
                stay.passed_on = passed_on;
            }
            !ends
        });
    }

    /// Returns `None` for the client that reads the orders after the day.
    pub fn place(&self, process: ProcessId) -> Option<&'a DesignProcess> {
        self.design.process(self.trace.process_name(process))
    }

    pub fn distance(&self, message: &JournalMessage<'_>) -> u32 {
        self.place(message.from).zip(self.place(message.to)).map_or(0, |(from, to)| from.distance_to(to))
    }

    /// Returns the messages that serve a user's request, in the order of their sending.
    pub fn messages_of(&self, number: usize) -> impl Iterator<Item = &JournalMessage<'a>> {
        self.serving.get(&number).into_iter().flatten().map(|position| &self.messages[*position])
    }

    pub fn requests_of(&self, number: usize) -> impl Iterator<Item = &JournalMessage<'a>> {
        self.messages_of(number).filter(|message| message.is_request())
    }

    pub fn response_to(&self, request: &JournalMessage<'_>) -> Option<&JournalMessage<'a>> {
        Some(&self.messages[request.response?])
    }

    pub fn stay_of(&self, request: &JournalMessage<'_>) -> Option<&ProcessStay> {
        Some(&self.stays[request.stay?])
    }

    /// Returns the first message with which the process has responded, or has passed the request on.
    pub fn next_word(&self, stay: &ProcessStay) -> Option<&JournalMessage<'a>> {
        let position = self.messages[stay.message].response.into_iter().chain(stay.passed_on).min()?;
        Some(&self.messages[position])
    }

    /// Returns whether this copies changes that have been confirmed already.
    pub fn is_later_copy(&self, message: &JournalMessage<'_>) -> bool {
        let copies_later = |place: &DesignProcess| self.design.tiers[place.tier].has_module(&["async_copy"]);
        message.kind() == "copy" && self.place(message.from).is_some_and(copies_later)
    }

    /// Returns the requests that have led to this one, from the user's on. `copy` says which is meant if a batch has an order twice.
    pub fn route<'b>(
        &'b self,
        number: usize,
        last: &'b JournalMessage<'a>,
        copy: usize,
    ) -> Vec<&'b JournalMessage<'a>> {
        let mut route = vec![last];
        let mut current = last;
        loop {
            let received = self.requests_of(number).filter(|request| request.to == current.from);
            let passed = received.filter_map(|request| {
                let onward = &self.messages[self.stay_of(request)?.passed_on?];
                (onward.event <= current.event).then_some((onward.event, request))
            });
            let passed = Vec::from_iter(passed);
            // A second attempt ends no stay. It belongs to the request that the process has passed on last.
            let Some(latest) = passed.iter().map(|(event, _)| *event).max() else { break };
            let sources = passed.iter().filter(|(event, _)| *event == latest).take(copy + 1);
            current = sources.last().expect("one request was passed on last").1;
            route.push(current);
        }
        route.reverse();
        route
    }

    /// Returns the notes about a user's request, in the order of time.
    pub fn all_notes_of(&self, number: usize) -> &[ModuleNote<'a>] {
        self.notes.get(&number).map_or(&[], Vec::as_slice)
    }

    pub fn notes_of(&self, number: usize, fact: &'static str) -> impl Iterator<Item = &ModuleNote<'a>> {
        self.all_notes_of(number).iter().filter(move |note| note.fact == fact)
    }

    /// Returns an outage of the process that overlaps with this time.
    pub fn outage(
        &self,
        kind: OutageKind,
        process: ProcessId,
        begin: Time,
        end: Time,
    ) -> Option<&ProcessOutage> {
        let overlaps = |outage: &&ProcessOutage| outage.begin <= end && begin < outage.end;
        self.outages.iter().filter(overlaps).find(|outage| outage.kind == kind && outage.process == process)
    }

    /// Follows the trace's causes from a response back to the process that made it, and didn't just pass it on.
    pub fn origin<'b>(&'b self, response: &'b JournalMessage<'a>) -> &'b JournalMessage<'a> {
        let cause_of = |event: &EventId| self.trace.events[event.index()].cause;
        let delivered = std::iter::successors(Some(response.event), cause_of).find_map(|event| {
            match self.trace.events[event.index()].kind {
                EventKind::Deliver { message, .. } => Some(&self.messages[message.index()]),
                _ => None,
            }
        });
        let is_passed_on = |earlier: &&JournalMessage<'_>| {
            earlier.kind() == response.kind()
                && ["value", "seat", "code"]
                    .iter()
                    .all(|field| earlier.body.get(field) == response.body.get(field))
                && response.numbers.iter().all(|number| earlier.numbers.contains(number))
        };
        delivered.filter(is_passed_on).map_or(response, |earlier| self.origin(earlier))
    }
}

/// Takes each of the wanted numbers out of the pool once, or none if one is missing.
fn take_all(pool: &mut Vec<usize>, wanted: &[usize]) -> bool {
    let has_all = wanted.iter().all(|number| pool.contains(number));
    for number in wanted.iter().filter(|_| has_all) {
        if let Some(position) = pool.iter().position(|other| other == number) {
            pool.swap_remove(position);
        }
    }
    has_all
}

fn outages_in(trace: &Trace) -> Vec<ProcessOutage> {
    let outage = |event: &Event| {
        let EventKind::FaultStart { fault, kind } = &event.kind else { return None };
        let (kind, process) = match *kind {
            FaultKind::Down { process } => (OutageKind::Crash, process),
            FaultKind::Paused { process } => (OutageKind::Stall, process),
            FaultKind::Slow { process, percent: ..100 } => (OutageKind::Slowness, process),
            _ => return None,
        };
        let end = trace
            .events
            .iter()
            .find(|later| matches!(later.kind, EventKind::FaultEnd { fault: ended } if ended == *fault));
        Some(ProcessOutage { kind, process, begin: event.at, end: end.map_or(NEVER, |end| end.at) })
    };
    trace.events.iter().filter_map(outage).collect()
}
