//! The requests of clients over time, and the node beside which each client stands.

use super::series::EventSeries;
use std::collections::BTreeMap;
use trace::{EventId, OpId, ProcessId};

/// Between two changes of the network's faults, clients follow this many requests to another node. Under load, they then stay.
const MOVES_MAX: usize = 4;
/// A client always follows this many requests in a row to one node, such as a new leader.
const STREAK_MIN: usize = 8;

/// The request that a client last sent or got a response to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ClientCall {
    pub invoked: EventId,
    pub returned: Option<EventId>,
    pub node: ProcessId,
    /// The client stands beside this node.
    home: ProcessId,
}

#[derive(Debug, Clone, Default)]
pub(super) struct CallTable {
    /// The client and the node of each operation.
    invocations: EventSeries<(ProcessId, ProcessId)>,
    calls: BTreeMap<ProcessId, EventSeries<ClientCall>>,
    moves: EventSeries<ProcessId>,
}

impl CallTable {
    /// `calm_since` is the index of the event that last changed the network's faults.
    pub fn invoke(&mut self, invoked: EventId, client: ProcessId, node: ProcessId, calm_since: usize) {
        self.invocations.insert(invoked, (client, node));
        let calls = self.calls.entry(client).or_default();
        let mut home = calls.last().map_or(node, |call| call.home);
        if home != node {
            let is_idle = calls.last().is_some_and(|call| call.returned.is_some());
            let is_calm = self.moves.since(calm_since).len() < MOVES_MAX;
            let to_node = calls.entries().iter().rev().take_while(|(_, call)| call.node == node);
            let streak = 1 + to_node.filter(|(_, call)| call.returned.is_none()).count();
            if (is_idle && is_calm) || streak >= STREAK_MIN {
                self.moves.insert(invoked, client);
                home = node;
            }
        }
        calls.insert(invoked, ClientCall { invoked, returned: None, node, home });
    }

    /// Returns the client of the operation.
    pub fn complete(&mut self, returned: EventId, op: OpId) -> Option<ProcessId> {
        let &(invoked, (client, node)) = self.invocations.entries().get(op.index())?;
        let calls = self.calls.get_mut(&client)?;
        let home = calls.last()?.home;
        calls.insert(returned, ClientCall { invoked, returned: Some(returned), node, home });
        Some(client)
    }

    pub fn after(&self, client: ProcessId, events: usize) -> Option<ClientCall> {
        self.calls.get(&client)?.after(events).copied()
    }

    /// Before its first request, a client already stands where that request will go.
    pub fn home(&self, client: ProcessId, events: usize) -> Option<ProcessId> {
        let calls = self.calls.get(&client)?;
        calls.until(events).last().or(calls.since(events).first()).map(|(_, call)| call.home)
    }

    pub fn truncate(&mut self, events: usize) {
        self.invocations.truncate(events);
        self.moves.truncate(events);
        self.calls.values_mut().for_each(|series| series.truncate(events));
    }
}
