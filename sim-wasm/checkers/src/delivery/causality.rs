//! What came before what: Lamport's happened-before over the events of a trace, by vector clocks (Lamport, Time,
//! Clocks, and the Ordering of Events in a Distributed System, 1978; Fidge and Mattern, 1988).
//!
//! An event of a process comes after all earlier events of that process, its delivery after its message's sending,
//! and every event after its cause. What the network does (a copy, a loss) comes after the sending and before
//! nothing. What the scenario does by itself (faults, phases, violations) comes before and after nothing.

use std::collections::BTreeMap;
use trace::{ConnectionId, Event, EventId, EventKind, MessageId, OpId, ProcessId, StreamEvent, Trace};

/// Which events of a trace happened before which.
#[derive(Debug, Clone, Default)]
pub struct Causality {
    timestamps: Vec<EventTimestamp>,
    /// Vector times, one after another: of each process, how many of its events come before or at this one. Events
    /// of a process that hear nothing new from others share one, and count themselves by their `nth`.
    clocks: Vec<u32>,
    process_count: usize,
}

/// Where an event stands.
#[derive(Debug, Clone, Copy)]
struct EventTimestamp {
    /// The process whose event it is, and the how-manieth it is there, from 1.
    position: Option<(usize, u32)>,
    /// Which vector time it has, if anything comes before it.
    clock: Option<usize>,
}

impl Causality {
    /// That of a trace.
    #[must_use]
    pub fn from_trace(trace: &Trace) -> Self {
        let mut builder = CausalityBuilder::new(trace);
        for event in &trace.events {
            builder.add_event(event);
        }
        builder.causality
    }

    /// Whether `a` happened before `b`. No event happened before itself; events that are not there are before and
    /// after nothing.
    #[must_use]
    pub fn happened_before(&self, a: EventId, b: EventId) -> bool {
        let (Some(first), Some(second)) = (self.timestamps.get(a.index()), self.timestamps.get(b.index()))
        else {
            return false;
        };
        let Some((process, sequence)) = first.position else { return false };
        match second.position {
            Some((same, later)) if same == process => sequence < later,
            _ => second.clock.is_some_and(|clock| self.clock_entry(clock, process) >= sequence),
        }
    }

    /// Whether neither happened before the other.
    #[must_use]
    pub fn are_concurrent(&self, a: EventId, b: EventId) -> bool {
        a != b && !self.happened_before(a, b) && !self.happened_before(b, a)
    }

    fn clock_entry(&self, clock: usize, process: usize) -> u32 {
        self.clocks.get(clock * self.process_count + process).copied().unwrap_or_default()
    }
}

/// Causality while a trace is read.
struct CausalityBuilder {
    causality: Causality,
    /// Of each process: how many events it has had, and its present vector time.
    processes: Vec<(u32, Option<usize>)>,
    /// Of each message: its sending, and whom it is for.
    sends: BTreeMap<MessageId, (usize, ProcessId)>,
    clients: BTreeMap<OpId, ProcessId>,
    responders: BTreeMap<ConnectionId, ProcessId>,
}

impl CausalityBuilder {
    fn new(trace: &Trace) -> Self {
        let process_count = trace.processes.len();
        Self {
            causality: Causality { timestamps: Vec::new(), clocks: Vec::new(), process_count },
            processes: vec![(0, None); process_count],
            sends: BTreeMap::new(),
            clients: BTreeMap::new(),
            responders: BTreeMap::new(),
        }
    }

    fn add_event(&mut self, event: &Event) {
        let index = self.causality.timestamps.len();
        self.index_event(event, index);
        let process = self
            .process_of(&event.kind)
            .map(ProcessId::index)
            .filter(|process| *process < self.processes.len());
        let cause = event.cause.map(EventId::index).filter(|cause| *cause < index);
        let send_index = self.send_index(&event.kind);
        let earlier = [cause, send_index].into_iter().flatten();
        let timestamp = match process {
            Some(process) => self.advance_process(process, earlier),
            None if is_scenario_event(&event.kind) => EventTimestamp { position: None, clock: None },
            None => EventTimestamp {
                position: None,
                clock: earlier.fold(None, |clock, earlier| self.merge_clock(clock, None, earlier)),
            },
        };
        self.causality.timestamps.push(timestamp);
    }

    /// Notes what later events refer to.
    fn index_event(&mut self, event: &Event, index: usize) {
        match &event.kind {
            EventKind::Send { message, to, .. } => {
                self.sends.insert(*message, (index, *to));
            }
            EventKind::Invoke { op, client, .. } => {
                self.clients.insert(*op, *client);
            }
            EventKind::Stream { connection, detail: StreamEvent::Connect { to, .. } } => {
                self.responders.insert(*connection, *to);
            }
            _ => {}
        }
    }

    /// The process whose event it is.
    fn process_of(&self, kind: &EventKind) -> Option<ProcessId> {
        match kind {
            EventKind::Start { process, .. }
            | EventKind::Kill { process }
            | EventKind::Exit { process }
            | EventKind::Leave { process }
            | EventKind::Pause { process }
            | EventKind::Resume { process }
            | EventKind::Timer { process }
            | EventKind::Disk { process, .. }
            | EventKind::Synced { process, .. }
            | EventKind::Log { process, .. }
            | EventKind::Metric { process, .. }
            | EventKind::ProgramError { process, .. }
            | EventKind::Send { from: process, .. }
            | EventKind::Invoke { client: process, .. } => Some(*process),
            EventKind::Deliver { message, .. } => self.sends.get(message).map(|(_, to)| *to),
            EventKind::Return { op, .. } => self.clients.get(op).copied(),
            EventKind::Stream { connection, detail } => match detail {
                StreamEvent::Connect { from: process, .. }
                | StreamEvent::Arrive { to: process, .. }
                | StreamEvent::End { to: process }
                | StreamEvent::Reset { to: process }
                | StreamEvent::Handle { by: process } => Some(*process),
                StreamEvent::Accept | StreamEvent::Refuse => self.responders.get(connection).copied(),
            },
            EventKind::Copy { .. }
            | EventKind::Drop { .. }
            | EventKind::FaultStart { .. }
            | EventKind::FaultEnd { .. }
            | EventKind::Phase(_)
            | EventKind::Violation { .. } => None,
        }
    }

    /// The sending of the message that an event is about.
    fn send_index(&self, kind: &EventKind) -> Option<usize> {
        match kind {
            EventKind::Deliver { message, .. }
            | EventKind::Copy { message, .. }
            | EventKind::Drop { message, .. } => self.sends.get(message).map(|(index, _)| *index),
            _ => None,
        }
    }

    fn advance_process(&mut self, process: usize, earlier: impl Iterator<Item = usize>) -> EventTimestamp {
        let (count, mut clock) = self.processes[process];
        for earlier in earlier {
            clock = self.merge_clock(clock, Some(process), earlier);
        }
        self.processes[process] = (count + 1, clock);
        EventTimestamp { position: Some((process, count + 1)), clock }
    }

    /// A vector time with all that an earlier event knew and that event itself; the same when that is nothing new.
    fn merge_clock(
        &mut self,
        clock: Option<usize>,
        own_process: Option<usize>,
        earlier: usize,
    ) -> Option<usize> {
        let EventTimestamp { position, clock: earlier_clock } = self.causality.timestamps[earlier];
        let incoming = |process: usize| {
            let entry =
                earlier_clock.map_or(0, |earlier_clock| self.causality.clock_entry(earlier_clock, process));
            match position {
                Some((sender, sequence)) if sender == process => entry.max(sequence),
                _ => entry,
            }
        };
        let current = |process: usize| clock.map_or(0, |clock| self.causality.clock_entry(clock, process));
        let is_new = (0..self.causality.process_count)
            .any(|process| Some(process) != own_process && incoming(process) > current(process));
        if !is_new {
            return clock;
        }
        let row: Vec<u32> = (0..self.causality.process_count)
            .map(|process| incoming(process).max(current(process)))
            .collect();
        self.causality.clocks.extend(row);
        Some(self.causality.clocks.len() / self.causality.process_count - 1)
    }
}

/// Whether an event is the scenario's own doing.
const fn is_scenario_event(kind: &EventKind) -> bool {
    matches!(
        kind,
        EventKind::FaultStart { .. }
            | EventKind::FaultEnd { .. }
            | EventKind::Phase(_)
            | EventKind::Violation { .. }
    )
}
