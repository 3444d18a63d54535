//! Checks the connection events of a trace, and compares them with the flow counters.

use super::processes::ObservedStatus;
use super::{TraceInvariant, TraceObserver};
use std::collections::BTreeMap;
use trace::{ConnectionId, Event, ProcessId, StreamEvent};

#[derive(Debug)]
struct ObservedConnection {
    endpoints: [ProcessId; 2],
    responded: bool,
    accepted: bool,
    /// The number of bytes that arrived, indexed by the writer's side.
    arrived: [u64; 2],
}

#[derive(Debug, Default)]
pub struct ConnectionTracker {
    by_id: BTreeMap<ConnectionId, ObservedConnection>,
}

impl TraceObserver<'_> {
    pub(super) fn on_stream(&mut self, event: &Event, connection: ConnectionId, kind: &StreamEvent) {
        if let StreamEvent::Connect { from, to } = *kind {
            self.require(self.is_reachable(from), TraceInvariant::Unconnected);
            let observed = ObservedConnection {
                endpoints: [from, to],
                responded: false,
                accepted: false,
                arrived: [0; 2],
            };
            // IDs can have gaps, because a process can crash before its SYN is sent.
            let before = self.connections.by_id.insert(connection, observed);
            return self.require(before.is_none(), TraceInvariant::Twice);
        }
        let Some(observed) = self.connections.by_id.get_mut(&connection) else {
            return self.report(TraceInvariant::Unknown);
        };
        let endpoints = observed.endpoints;
        match kind {
            StreamEvent::Connect { .. } => {}
            StreamEvent::Accept | StreamEvent::Refuse => {
                let twice = std::mem::replace(&mut observed.responded, true);
                observed.accepted = matches!(kind, StreamEvent::Accept);
                let accepted = observed.accepted;
                self.require(!twice, TraceInvariant::Twice);
                self.require(!accepted || self.is_reachable(endpoints[1]), TraceInvariant::Unconnected);
            }
            StreamEvent::Arrive { to, data } => {
                // If a process connects to itself, the trace doesn't show which side wrote.
                let writer = usize::from(endpoints[1] != *to);
                observed.arrived[writer] += data.len() as u64;
                self.check_arrival(event, endpoints, *to);
            }
            StreamEvent::End { to } => self.check_arrival(event, endpoints, *to),
            StreamEvent::Reset { to } => self.require(endpoints.contains(to), TraceInvariant::Unconnected),
            StreamEvent::Handle { by } => self.on_notice(endpoints, *by),
        }
    }

    fn check_arrival(&mut self, event: &Event, endpoints: [ProcessId; 2], to: ProcessId) {
        let from = if endpoints[1] == to { endpoints[0] } else { endpoints[1] };
        self.require(endpoints.contains(&to) && self.is_reachable(to), TraceInvariant::Unconnected);
        self.require(!self.faults.is_cut(from, to, event.at), TraceInvariant::AcrossCut);
    }

    fn on_notice(&mut self, endpoints: [ProcessId; 2], by: ProcessId) {
        match self.processes.status(by) {
            ObservedStatus::Running => {}
            ObservedStatus::Dead => self.report(TraceInvariant::ByDead),
            ObservedStatus::Paused => self.report(TraceInvariant::ByPaused),
            ObservedStatus::Unstarted => self.report(TraceInvariant::ByUnstarted),
            ObservedStatus::Unknown => self.report(TraceInvariant::Unknown),
        }
        self.require(endpoints.contains(&by), TraceInvariant::Unconnected);
        self.processes.set_current_input(by, self.index);
    }

    fn is_reachable(&self, process: ProcessId) -> bool {
        matches!(self.processes.status(process), ObservedStatus::Running | ObservedStatus::Paused)
    }

    /// Checks that written >= sent >= arrived >= delivered >= read in each direction.
    pub(super) fn require_flows(&mut self) {
        let mut is_valid = true;
        for (connection, observed) in &self.connections.by_id {
            let Some(flows) = self.facts.flows.chunks(2).nth(connection.index()) else {
                is_valid = false;
                continue;
            };
            let in_order = flows.iter().all(|flow| flow.is_sorted_by(|more, less| more >= less));
            let [arrived, delivered, sent] = if observed.endpoints[0] == observed.endpoints[1] {
                [observed.arrived.iter().sum(), flows[0][2] + flows[1][2], flows[0][1] + flows[1][1]]
                    .map(|n| [n, 0])
            } else {
                [observed.arrived, [flows[0][2], flows[1][2]], [flows[0][1], flows[1][1]]]
            };
            let agrees = (0..2).all(|side| delivered[side] <= arrived[side] && arrived[side] <= sent[side]);
            let no_data_unless_accepted = observed.accepted || flows.iter().all(|flow| flow[2] == 0);
            is_valid &= in_order && agrees && no_data_unless_accepted;
        }
        self.require(is_valid, TraceInvariant::InconsistentFlow);
    }
}
