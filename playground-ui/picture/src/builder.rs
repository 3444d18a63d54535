//! The pass over a trace from which a [`TraceIndex`] comes.

use crate::{Absence, Away, Flight, FlightKind, Operation, PhaseSpan, TraceIndex, TransmissionOutcome};
use std::collections::BTreeMap;
use trace::{ConnectionId, EventId, EventKind, FaultId, OpOutcome, Phase, ProcessId, Trace};

/// A picture in the making.
pub(crate) struct Builder<'a> {
    pub trace: &'a Trace,
    pub trace_index: TraceIndex,
    /// Which flight asks for a connection that is not answered yet.
    pub pending_connects: BTreeMap<ConnectionId, usize>,
    flying: BTreeMap<(u32, u32), usize>,
    /// For each client, the levels that its open operations take.
    levels: BTreeMap<u32, Vec<bool>>,
    away: BTreeMap<u32, usize>,
    pub faults: BTreeMap<FaultId, usize>,
}

impl<'a> Builder<'a> {
    pub const fn new(trace: &'a Trace, trace_index: TraceIndex) -> Self {
        Self {
            trace,
            trace_index,
            pending_connects: BTreeMap::new(),
            flying: BTreeMap::new(),
            levels: BTreeMap::new(),
            away: BTreeMap::new(),
            faults: BTreeMap::new(),
        }
    }

    pub fn finish(mut self) -> TraceIndex {
        self.settle_faults();
        self.trace_index
    }

    pub fn event(&mut self, id: EventId, kind: &EventKind) {
        match kind {
            EventKind::Send { message, from, to, .. } => {
                self.trace_index.sends.push(id);
                self.take_off(message.0, Flight::new(0, *from, *to, id));
            }
            EventKind::Copy { message, copy } => self.copy(id, message.0, *copy),
            EventKind::Deliver { message, copy, altered } => {
                let outcome = if altered.is_some() {
                    TransmissionOutcome::Altered
                } else {
                    TransmissionOutcome::Delivered
                };
                self.land(id, (message.0, *copy), outcome);
            }
            EventKind::Drop { message, copy, reason: why } => {
                self.land(id, (message.0, *copy), TransmissionOutcome::Dropped(*why))
            }
            EventKind::Invoke { client, .. } => self.invoke(id, *client),
            EventKind::Return { op, outcome } => self.end_operation(id, op.index(), outcome),
            EventKind::FaultStart { fault, kind } => self.begin_fault(id, *fault, kind),
            EventKind::FaultEnd { fault } => self.end_fault(id, *fault),
            EventKind::Phase(phase) => self.phase(id, *phase),
            EventKind::Kill { process } => self.go(id, *process, Away::Killed),
            EventKind::Exit { process } => self.go(id, *process, Away::Exited),
            EventKind::Leave { process } => self.go(id, *process, Away::Left),
            EventKind::Pause { process } => self.go(id, *process, Away::Paused),
            EventKind::Resume { process } => self.come_back(id, *process),
            EventKind::Start { process, .. } => {
                self.come_back(id, *process);
                self.trace_index.point_events.push(id);
            }
            EventKind::Stream { connection, detail: what } => self.add_stream_event(id, *connection, what),
            EventKind::Disk { .. } | EventKind::Synced { .. } => {
                self.trace_index.uses_disks = true;
                self.trace_index.point_events.push(id);
            }
            EventKind::Timer { .. }
            | EventKind::Log { .. }
            | EventKind::Metric { .. }
            | EventKind::ProgramError { .. } => self.trace_index.point_events.push(id),
            EventKind::Violation { .. } => self.trace_index.violations.push(id),
        }
    }

    fn take_off(&mut self, message: u32, flight: Flight) {
        self.flying.insert((message, flight.copy), self.trace_index.flights.len());
        self.trace_index.flights.push(flight);
    }

    fn copy(&mut self, id: EventId, message: u32, copy: u32) {
        let is_own = |flight: &Flight, sent| flight.kind == FlightKind::Message && flight.sent == sent;
        // A copy's sender and receiver are the message's own, whose flight may have ended already.
        let own = self.trace_index.sends.get(message as usize).copied();
        let known =
            own.and_then(|sent| self.trace_index.flights.iter().rev().find(|flight| is_own(flight, sent)));
        if let Some(Flight { from, to, .. }) = known.copied() {
            self.take_off(message, Flight::new(copy, from, to, id));
        }
    }

    fn land(&mut self, id: EventId, key: (u32, u32), outcome: TransmissionOutcome) {
        if let Some(index) = self.flying.remove(&key) {
            let flight = &mut self.trace_index.flights[index];
            (flight.ended, flight.outcome) = (id, outcome);
        }
    }

    fn invoke(&mut self, id: EventId, client: ProcessId) {
        let level = take_free(self.levels.entry(client.0).or_default());
        let row = self.trace_index.row(client);
        if let Some(lane) = self.trace_index.lanes.get_mut(row) {
            lane.levels = lane.levels.max(level + 1);
        }
        self.trace_index.operations.push(Operation {
            client,
            invoked: id,
            returned: None,
            done: None,
            level,
        });
    }

    fn end_operation(&mut self, id: EventId, index: usize, outcome: &OpOutcome) {
        let Some(operation) = self.trace_index.operations.get_mut(index) else { return };
        operation.returned = Some(id);
        operation.done = match outcome {
            OpOutcome::Ok(_) => Some(true),
            OpOutcome::Refused { .. } => Some(false),
            OpOutcome::Unknown { .. } => None,
        };
        if let Some(level) =
            self.levels.get_mut(&operation.client.0).and_then(|all| all.get_mut(operation.level))
        {
            *level = false;
        }
    }

    fn phase(&mut self, id: EventId, phase: Phase) {
        if let Some(last) = self.trace_index.phases.last_mut() {
            last.to = Some(id);
        }
        self.trace_index.phases.push(PhaseSpan { from: id, to: None, phase });
    }

    fn go(&mut self, id: EventId, process: ProcessId, why: Away) {
        self.come_back(id, process);
        self.away.insert(process.0, self.trace_index.absences.len());
        self.trace_index.absences.push(Absence { process, from: id, to: None, why });
        if why != Away::Paused {
            self.end_connections(id, process);
        }
    }

    fn come_back(&mut self, id: EventId, process: ProcessId) {
        if let Some(index) = self.away.remove(&process.0) {
            self.trace_index.absences[index].to = Some(id);
        }
    }
}

/// Takes the lowest free row, growing the list when none is.
fn take_free(taken: &mut Vec<bool>) -> usize {
    let row = taken.iter().position(|taken| !taken).unwrap_or(taken.len());
    taken.resize(taken.len().max(row + 1), false);
    taken[row] = true;
    row
}
