//! Computes the happened-before relation of a trace with vector clocks (Lamport, Time, Clocks, and the
//! Ordering of Events in a Distributed System, 1978; Fidge and Mattern, 1988).
//!
//! An event follows its cause and all earlier events of its process. A delivery follows the send of its
//! message. Network events (duplication, loss) follow the send and precede nothing. Scenario events (faults,
//! phases, violations) are concurrent with all other events.

use std::collections::BTreeMap;
use trace::{ConnectionId, Event, EventId, EventKind, MessageId, OpId, ProcessId, StreamEvent, Trace};

/// The happened-before relation of one trace.
#[derive(Debug, Clone, Default)]
pub struct Causality {
    timestamps: Vec<EventTimestamp>,
    /// All vector clocks, concatenated, with `process_count` entries each. Consecutive events of a process
    /// share a clock until the process learns something new. Their sequence numbers order them.
    clocks: Vec<u32>,
    process_count: usize,
}

/// The logical time of an event.
#[derive(Debug, Clone, Copy)]
struct EventTimestamp {
    /// The event's process and its sequence number in that process, starting at 1.
    position: Option<(usize, u32)>,
    /// The index of the event's vector clock, or `None` if all entries are zero.
    clock: Option<usize>,
}

impl Causality {
    #[must_use]
    pub fn from_trace(trace: &Trace) -> Self {
        let mut builder = CausalityBuilder::new(trace);
        for event in &trace.events {
            builder.add_event(event);
        }
        builder.causality
    }

    /// Returns whether `a` happened before `b`. This is false if they are equal, or if one is not in the
    /// trace.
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

    /// Returns whether the events differ and neither happened before the other.
    #[must_use]
    pub fn are_concurrent(&self, a: EventId, b: EventId) -> bool {
        a != b && !self.happened_before(a, b) && !self.happened_before(b, a)
    }

    fn clock_entry(&self, clock: usize, process: usize) -> u32 {
        self.clocks.get(clock * self.process_count + process).copied().unwrap_or_default()
    }
}

struct CausalityBuilder {
    causality: Causality,
    /// The event count and the current vector clock of each process.
    processes: Vec<(u32, Option<usize>)>,
    /// The index of the send event and the receiver of each message.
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

    /// Records the messages, operations and connections that later events refer to by ID.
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

    /// Returns the index of the event that sent the message which `kind` refers to.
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

    /// Merges the event `earlier` and its clock into `clock`. Allocates a new clock only if an entry
    /// increases.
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

const fn is_scenario_event(kind: &EventKind) -> bool {
    matches!(
        kind,
        EventKind::FaultStart { .. }
            | EventKind::FaultEnd { .. }
            | EventKind::Phase(_)
            | EventKind::Violation { .. }
    )
}
