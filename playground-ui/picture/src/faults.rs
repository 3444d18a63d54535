//! Computes the duration of each fault and assigns it a row. Network faults are above the lanes, and process
//! faults are under their lane.

use crate::builder::IndexBuilder;
use std::collections::BTreeMap;
use trace::{EventId, FaultId, FaultKind, ProcessId, Time};

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FaultSpan {
    pub from: EventId,
    /// This is `None` if the fault never ended.
    pub to: Option<EventId>,
    pub extent: FaultExtent,
    pub kind: FaultKind,
    /// The process under whose lane the fault is drawn, or `None` for a network fault.
    pub lane: Option<ProcessId>,
    /// The row among the network's faults, or among the faults of `lane`.
    pub row: usize,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FaultExtent {
    /// The fault lasts until the end of the run.
    Open,
    /// The fault ends at this event.
    To(EventId),
    /// The fault ends at a time that has no event, as a clock smear does.
    Until(Time),
    /// The fault has no duration.
    Instant,
}

/// Positions are ordered by time, and simultaneous events by their ID.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct RunPosition {
    at: Time,
    event: EventId,
}

impl IndexBuilder<'_> {
    pub(crate) fn start_fault(&mut self, id: EventId, fault: FaultId, kind: &FaultKind) {
        self.trace_index.fault_starts.insert(fault, id);
        // Crashes and pauses are drawn on the lane itself, as downtimes.
        if matches!(kind, FaultKind::Down { .. } | FaultKind::Paused { .. }) {
            return;
        }
        if let Some(links) = crate::network_shape(self.trace, id) {
            self.trace_index.links = links;
            return;
        }
        self.active_faults.insert(fault, self.trace_index.faults.len());
        let lane = kind.target();
        let kind = kind.clone();
        self.trace_index.faults.push(FaultSpan {
            from: id,
            to: None,
            extent: FaultExtent::Open,
            kind,
            lane,
            row: 0,
        });
    }

    pub(crate) fn end_fault(&mut self, id: EventId, fault: FaultId) {
        if let Some(index) = self.active_faults.remove(&fault) {
            self.trace_index.faults[index].to = Some(id);
        }
    }

    /// Gives every fault its extent and the lowest row that is free when it begins.
    pub(crate) fn assign_fault_rows(&mut self) {
        let mut rows: BTreeMap<Option<ProcessId>, Vec<Option<RunPosition>>> = BTreeMap::new();
        for index in 0..self.trace_index.faults.len() {
            let from = self.position_of(self.trace_index.faults[index].from);
            let extent = self.extent(index);
            let until = match extent {
                FaultExtent::Open => None,
                FaultExtent::To(end) => Some(self.position_of(end)),
                FaultExtent::Until(at) => Some(RunPosition { at, event: EventId(0) }),
                // The row stays occupied for this instant, so that simultaneous faults don't overlap.
                FaultExtent::Instant => Some(RunPosition { at: from.at, event: EventId(u32::MAX) }),
            };
            let span = &mut self.trace_index.faults[index];
            let occupied = rows.entry(span.lane).or_default();
            span.extent = extent;
            span.row = allocate_row(occupied, from, until);
        }
        self.trace_index.fault_rows = rows.remove(&None).map_or(0, |rows| rows.len());
        for lane in &mut self.trace_index.lanes {
            lane.fault_rows = rows.get(&Some(lane.process)).map_or(0, Vec::len);
        }
    }

    fn extent(&self, index: usize) -> FaultExtent {
        let span = &self.trace_index.faults[index];
        let start_time = self.time_of(span.from);
        match (&span.kind, span.to) {
            (FaultKind::ClockSmear { duration, .. }, _) if *duration > Time::ZERO => {
                FaultExtent::Until(start_time + *duration)
            }
            (_, None) => FaultExtent::Open,
            (_, Some(end)) if self.time_of(end) == start_time => FaultExtent::Instant,
            (_, Some(end)) => FaultExtent::To(end),
        }
    }

    fn position_of(&self, event: EventId) -> RunPosition {
        RunPosition { at: self.time_of(event), event }
    }

    fn time_of(&self, event: EventId) -> Time {
        self.trace.time_of(event).unwrap_or(Time::ZERO)
    }
}

/// Occupies the lowest row that is free at `from`. If `until` is `None`, the row is never freed.
fn allocate_row(rows: &mut Vec<Option<RunPosition>>, from: RunPosition, until: Option<RunPosition>) -> usize {
    let free = rows.iter().position(|occupied| occupied.is_some_and(|until| until <= from));
    let row = free.unwrap_or(rows.len());
    rows.resize(rows.len().max(row + 1), None);
    rows[row] = until;
    row
}
