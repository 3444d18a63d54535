//! Builds a [`TraceIndex`] in one pass over a trace.

use crate::{
    Downtime, DowntimeReason, MessageCopy, OperationSpan, PhaseSpan, TraceIndex, Transmission,
    TransmissionKind, TransmissionOutcome,
};
use std::collections::BTreeMap;
use trace::{ConnectionId, EventId, EventKind, FaultId, MessageId, OpOutcome, Phase, ProcessId, Trace};

pub(crate) struct IndexBuilder<'a> {
    pub trace: &'a Trace,
    pub trace_index: TraceIndex,
    /// The transmission of each connection request that has no response yet.
    pub pending_connects: BTreeMap<ConnectionId, usize>,
    in_flight: BTreeMap<MessageCopy, usize>,
    /// The levels that the pending operations of each lane occupy.
    levels: BTreeMap<usize, Vec<bool>>,
    open_downtimes: BTreeMap<u32, usize>,
    pub active_faults: BTreeMap<FaultId, usize>,
}

impl<'a> IndexBuilder<'a> {
    pub const fn new(trace: &'a Trace, trace_index: TraceIndex) -> Self {
        Self {
            trace,
            trace_index,
            pending_connects: BTreeMap::new(),
            in_flight: BTreeMap::new(),
            levels: BTreeMap::new(),
            open_downtimes: BTreeMap::new(),
            active_faults: BTreeMap::new(),
        }
    }

    pub fn finish(mut self) -> TraceIndex {
        self.assign_fault_rows();
        self.trace_index
    }

    pub fn add_event(&mut self, id: EventId, kind: &EventKind) {
        match kind {
            EventKind::Send { message, from, to, .. } => {
                self.trace_index.sends.push(id);
                self.start_transmission(*message, Transmission::new(0, *from, *to, id));
            }
            EventKind::Copy { message, copy } => self.add_duplicate(id, *message, *copy),
            EventKind::Deliver { message, copy, altered } => {
                let key = MessageCopy { message: *message, copy: *copy };
                self.deliver(id, key, altered.is_some());
            }
            EventKind::Drop { message, copy, reason } => {
                let key = MessageCopy { message: *message, copy: *copy };
                self.end_transmission(id, key, TransmissionOutcome::Dropped(*reason));
            }
            EventKind::Invoke { client, .. } => self.start_operation(id, *client),
            EventKind::Return { op, outcome } => self.end_operation(id, op.index(), outcome),
            EventKind::FaultStart { fault, kind } => self.start_fault(id, *fault, kind),
            EventKind::FaultEnd { fault } => self.end_fault(id, *fault),
            EventKind::Phase(phase) => self.start_phase(id, *phase),
            EventKind::Kill { process } => self.start_downtime(id, *process, DowntimeReason::Killed),
            EventKind::Exit { process } => self.start_downtime(id, *process, DowntimeReason::Exited),
            EventKind::Leave { process } => self.start_downtime(id, *process, DowntimeReason::Left),
            EventKind::Pause { process } => self.start_downtime(id, *process, DowntimeReason::Paused),
            EventKind::Resume { process } => self.end_downtime(id, *process),
            EventKind::Start { process, .. } => {
                self.end_downtime(id, *process);
                self.trace_index.point_events.push(id);
            }
            EventKind::Stream { connection, detail } => self.add_stream_event(id, *connection, detail),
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

    fn start_transmission(&mut self, message: MessageId, transmission: Transmission) {
        let key = MessageCopy { message, copy: transmission.copy };
        self.in_flight.insert(key, self.trace_index.transmissions.len());
        self.trace_index.transmissions.push(transmission);
    }

    fn add_duplicate(&mut self, id: EventId, message: MessageId, copy: u32) {
        let is_original = |transmission: &Transmission, sent| {
            transmission.kind == TransmissionKind::Message && transmission.sent == sent
        };
        // A duplicate has the same sender and receiver as the original, which may no longer be in flight.
        let send_event = self.trace_index.sends.get(message.0 as usize).copied();
        let original = send_event.and_then(|sent| {
            self.trace_index.transmissions.iter().rev().find(|transmission| is_original(transmission, sent))
        });
        if let Some(Transmission { from, to, .. }) = original.copied() {
            self.start_transmission(message, Transmission::new(copy, from, to, id));
        }
    }

    fn deliver(&mut self, id: EventId, key: MessageCopy, is_altered: bool) {
        let outcome = if is_altered { TransmissionOutcome::Altered } else { TransmissionOutcome::Delivered };
        self.end_transmission(id, key, outcome);
    }

    fn end_transmission(&mut self, id: EventId, key: MessageCopy, outcome: TransmissionOutcome) {
        if let Some(index) = self.in_flight.remove(&key) {
            let transmission = &mut self.trace_index.transmissions[index];
            transmission.ended = id;
            transmission.outcome = outcome;
        }
    }

    fn start_operation(&mut self, id: EventId, client: ProcessId) {
        let row = self.trace_index.row(client);
        let level = allocate_level(self.levels.entry(row).or_default());
        if let Some(lane) = self.trace_index.lanes.get_mut(row) {
            lane.levels = lane.levels.max(level + 1);
        }
        self.trace_index.operations.push(OperationSpan {
            client,
            invoked: id,
            returned: None,
            succeeded: None,
            level,
        });
    }

    fn end_operation(&mut self, id: EventId, index: usize, outcome: &OpOutcome) {
        let Some(operation) = self.trace_index.operations.get_mut(index) else { return };
        operation.returned = Some(id);
        operation.succeeded = match outcome {
            OpOutcome::Ok(_) => Some(true),
            OpOutcome::Refused { .. } => Some(false),
            OpOutcome::Unknown { .. } => None,
        };
        let OperationSpan { client, level, .. } = *operation;
        if let Some(level) =
            self.levels.get_mut(&self.trace_index.row(client)).and_then(|levels| levels.get_mut(level))
        {
            *level = false;
        }
    }

    fn start_phase(&mut self, id: EventId, phase: Phase) {
        if let Some(last) = self.trace_index.phases.last_mut() {
            last.to = Some(id);
        }
        self.trace_index.phases.push(PhaseSpan { from: id, to: None, phase });
    }

    fn start_downtime(&mut self, id: EventId, process: ProcessId, reason: DowntimeReason) {
        self.end_downtime(id, process);
        self.open_downtimes.insert(process.0, self.trace_index.downtimes.len());
        self.trace_index.downtimes.push(Downtime { process, from: id, to: None, reason });
        if reason != DowntimeReason::Paused {
            self.close_connections_of(id, process);
        }
    }

    fn end_downtime(&mut self, id: EventId, process: ProcessId) {
        if let Some(index) = self.open_downtimes.remove(&process.0) {
            self.trace_index.downtimes[index].to = Some(id);
        }
    }
}

/// Occupies the lowest free level, and adds a level if none is free.
fn allocate_level(occupied: &mut Vec<bool>) -> usize {
    let level = occupied.iter().position(|occupied| !occupied).unwrap_or(occupied.len());
    occupied.resize(occupied.len().max(level + 1), false);
    occupied[level] = true;
    level
}
