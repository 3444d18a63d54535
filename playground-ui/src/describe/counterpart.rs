//! Finds the counterpart of an event: send and delivery, or the start and end of an operation, fault or sync.

use super::EventDescriber;
use picture::TransmissionKind;
use trace::{DiskOp, EventId, EventKind, FaultId, ProcessId};

impl EventDescriber<'_> {
    /// Returns `None` for a segment, which has no send event.
    pub fn counterpart(&self, id: EventId) -> Option<EventId> {
        let other = match &self.event(id)?.kind {
            EventKind::FaultStart { fault, .. } => self.fault_end(*fault),
            EventKind::FaultEnd { fault } => self.trace_index.fault_start(*fault),
            EventKind::Disk { process, op: DiskOp::Sync, file, .. } => {
                self.sync_counterpart(id, *process, file, true)
            }
            EventKind::Synced { process, file, .. } => self.sync_counterpart(id, *process, file, false),
            _ => self.transmission_counterpart(id).or_else(|| self.operation_counterpart(id)),
        };
        other.filter(|other| *other != id)
    }

    pub(super) fn fault_end(&self, fault: FaultId) -> Option<EventId> {
        self.find(|kind| matches!(kind, EventKind::FaultEnd { fault: ended } if *ended == fault))
    }

    fn transmission_counterpart(&self, id: EventId) -> Option<EventId> {
        let has_send_event = |kind| matches!(kind, TransmissionKind::Message | TransmissionKind::Connect);
        let mut transmissions =
            self.trace_index.transmissions.iter().filter(|transmission| has_send_event(transmission.kind));
        let transmission =
            transmissions.find(|transmission| transmission.sent == id || transmission.ended == id)?;
        Some(if transmission.sent == id { transmission.ended } else { transmission.sent })
    }

    fn operation_counterpart(&self, id: EventId) -> Option<EventId> {
        let has_event =
            |operation: &&picture::OperationSpan| operation.invoked == id || operation.returned == Some(id);
        let operation = self.trace_index.operations.iter().find(has_event)?;
        if operation.invoked == id { operation.returned } else { Some(operation.invoked) }
    }

    /// A sync and its completion are matched by their common cause, which is the event that the handler was
    /// processing.
    fn sync_counterpart(
        &self,
        id: EventId,
        owner: ProcessId,
        name: &str,
        find_completion: bool,
    ) -> Option<EventId> {
        let cause = self.event(id)?.cause?;
        let position = self.trace.events.iter().position(|event| {
            event.cause == Some(cause)
                && match &event.kind {
                    EventKind::Synced { process, file, .. } => {
                        find_completion && *process == owner && file == name
                    }
                    EventKind::Disk { process, op: DiskOp::Sync, file, .. } => {
                        !find_completion && *process == owner && file == name
                    }
                    _ => false,
                }
        });
        position.and_then(|index| u32::try_from(index).ok()).map(EventId)
    }

    fn find(&self, predicate: impl Fn(&EventKind) -> bool) -> Option<EventId> {
        let index = self.trace.events.iter().position(|event| predicate(&event.kind))?;
        u32::try_from(index).ok().map(EventId)
    }
}
