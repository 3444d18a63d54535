//! How long each fault acts, and in which row it is drawn: those of the network above the lanes, those of a
//! process under its own.

use crate::builder::IndexBuilder;
use crate::index::affected_process;
use std::collections::BTreeMap;
use trace::{EventId, FaultId, FaultKind, ProcessId, Time};

/// A fault.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FaultSpan {
    /// Its beginning.
    pub from: EventId,
    /// Its end, when it had one.
    pub to: Option<EventId>,
    /// How long it acts.
    pub extent: FaultExtent,
    /// What it does.
    pub kind: FaultKind,
    /// The process under whose lane it is drawn; `None` for one of the network.
    pub lane: Option<ProcessId>,
    /// The row it is drawn in: of the network's, or of its lane's.
    pub row: usize,
}

/// How long a fault acts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FaultExtent {
    /// For as long as the run goes.
    Open,
    /// Up to its end.
    To(EventId),
    /// Up to a moment that no event tells of: a clock that is moved little by little.
    Until(Time),
    /// It is over as soon as it is there.
    Instant,
}

/// A place in the run: what comes later is greater.
type RunPosition = (Time, EventId);

impl IndexBuilder<'_> {
    pub(crate) fn start_fault(&mut self, id: EventId, fault: FaultId, kind: &FaultKind) {
        self.trace_index.fault_starts.insert(fault, id);
        // A process that is away is drawn on its own lane, from its kill or pause.
        if matches!(kind, FaultKind::Down { .. } | FaultKind::Paused { .. }) {
            return;
        }
        self.active_faults.insert(fault, self.trace_index.faults.len());
        let (kind, lane) = (kind.clone(), affected_process(kind));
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
            let (from, extent) = self.extent(index);
            let until = match extent {
                FaultExtent::Open => None,
                FaultExtent::To(end) => Some((self.time_of(end), end)),
                FaultExtent::Until(at) => Some((at, EventId(0))),
                // What happens at the same instant stands below it.
                FaultExtent::Instant => Some((from.0, EventId(u32::MAX))),
            };
            let span = &mut self.trace_index.faults[index];
            let occupied = rows.entry(span.lane).or_default();
            (span.extent, span.row) = (extent, allocate_row(occupied, from, until));
        }
        self.trace_index.fault_rows = rows.remove(&None).map_or(0, |rows| rows.len());
        for lane in &mut self.trace_index.lanes {
            lane.fault_rows = rows.get(&Some(lane.process)).map_or(0, Vec::len);
        }
    }

    fn extent(&self, index: usize) -> (RunPosition, FaultExtent) {
        let span = &self.trace_index.faults[index];
        let start_time = self.time_of(span.from);
        let extent = match (&span.kind, span.to) {
            (FaultKind::ClockSmear { duration, .. }, _) if *duration > Time::ZERO => {
                FaultExtent::Until(start_time + *duration)
            }
            (_, None) => FaultExtent::Open,
            (_, Some(end)) if self.time_of(end) == start_time => FaultExtent::Instant,
            (_, Some(end)) => FaultExtent::To(end),
        };
        ((start_time, span.from), extent)
    }

    fn time_of(&self, event: EventId) -> Time {
        self.trace.events.get(event.index()).map_or(Time::ZERO, |event| event.at)
    }
}

/// Takes the lowest row that is free at a place, up to another or for good.
fn allocate_row(rows: &mut Vec<Option<RunPosition>>, from: RunPosition, until: Option<RunPosition>) -> usize {
    let free = rows.iter().position(|occupied| occupied.is_some_and(|until| until <= from));
    let row = free.unwrap_or(rows.len());
    rows.resize(rows.len().max(row + 1), None);
    rows[row] = until;
    row
}
