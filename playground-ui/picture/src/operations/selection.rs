//! Finds the operations that a witness names, and the faults that were active between them.

use crate::network_shape;
use std::collections::{BTreeMap, BTreeSet};
use trace::{EventId, EventKind, FaultKind, OpOutcome, Payload, ProcessId, Trace};

const OPERATIONS_MAX: usize = 8;
const FAULTS_MAX: usize = 4;

/// This is later than every event.
const NEVER: EventId = EventId(u32::MAX);

pub struct WitnessOperation<'a> {
    pub client: ProcessId,
    pub node: ProcessId,
    pub request: &'a Payload,
    /// This is `None` if no response came.
    pub outcome: Option<&'a OpOutcome>,
    pub from: EventId,
    /// The response, or the moment at which the client stopped waiting.
    pub to: Option<EventId>,
}

impl WitnessOperation<'_> {
    pub fn end(&self) -> EventId {
        self.to.unwrap_or(NEVER)
    }

    pub const fn is_open(&self) -> bool {
        matches!(self.outcome, None | Some(OpOutcome::Unknown { .. }))
    }
}

pub struct WitnessFault<'a> {
    pub kind: &'a FaultKind,
    pub from: EventId,
    pub to: Option<EventId>,
}

/// The items that a chart has room for.
pub struct ChartSelection<T> {
    pub shown: Vec<T>,
    pub omitted: usize,
}

/// Returns the operations in the order of their requests. If there are too many, those in the middle are left out.
pub fn operations<'a>(trace: &'a Trace, witness: &[EventId]) -> ChartSelection<WitnessOperation<'a>> {
    let named = witness.iter().filter_map(|event| match trace.events.get(event.index())?.kind {
        EventKind::Invoke { op, .. } | EventKind::Return { op, .. } => Some(op),
        _ => None,
    });
    let named = named.collect::<BTreeSet<_>>();
    let mut found = BTreeMap::new();
    for (id, event) in (0..).map(EventId).zip(&trace.events) {
        match &event.kind {
            EventKind::Invoke { op, client, node, body } if named.contains(op) => {
                let client = *client;
                let node = *node;
                let request = &**body;
                found.insert(
                    op,
                    WitnessOperation { client, node, request, outcome: None, from: id, to: None },
                );
            }
            EventKind::Return { op, outcome } if let Some(operation) = found.get_mut(op) => {
                // A response is caused by a delivery. A timeout has no cause.
                let is_timeout = event.cause.is_none() && *outcome == OpOutcome::Unknown { code: 0 };
                operation.to = Some(id);
                operation.outcome = (!is_timeout).then_some(outcome);
            }
            _ => {}
        }
    }
    let mut operations: Vec<_> = found.into_values().collect();
    operations.sort_by_key(|operation| operation.from);
    let omitted = operations.len().saturating_sub(OPERATIONS_MAX);
    if omitted > 0 {
        operations.drain(OPERATIONS_MAX / 2..OPERATIONS_MAX / 2 + omitted);
    }
    ChartSelection { shown: operations, omitted }
}

/// Returns the faults in the order of their starts. A fault that names a node of the operations is left out last.
/// The result is `None` if there are no operations.
pub fn faults<'a>(
    trace: &'a Trace,
    operations: &[WitnessOperation<'_>],
) -> Option<ChartSelection<WitnessFault<'a>>> {
    let first = operations.first()?.from;
    let last = operations.iter().map(WitnessOperation::end).max()?;
    let mut found = BTreeMap::new();
    for (id, event) in (0..last.0).map(EventId).zip(&trace.events) {
        match &event.kind {
            EventKind::FaultStart { fault, kind } if network_shape(trace, id).is_none() => {
                found.insert(fault, WitnessFault { kind, from: id, to: None });
            }
            EventKind::FaultEnd { fault } if let Some(active) = found.get_mut(fault) => active.to = Some(id),
            _ => {}
        }
    }
    let mut faults: Vec<_> =
        found.into_values().filter(|fault| fault.to.is_none_or(|to| to > first)).collect();
    let is_asked = |process: &ProcessId| operations.iter().any(|operation| operation.node == *process);
    faults.sort_by_key(|fault| !fault.kind.processes().iter().any(is_asked));
    let omitted = faults.split_off(faults.len().min(FAULTS_MAX)).len();
    faults.sort_by_key(|fault| fault.from);
    Some(ChartSelection { shown: faults, omitted })
}
