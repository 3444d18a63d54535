//! Clients and servers that implement one register. Each client writes its own value and then reads, and the
//! history must be linearizable. The network delivers a message at most once.
//!
//! Servers, messages and histories are interned, so a state is a small array of numbers. A server's handler
//! runs once per pair of server state and message, and the linearizability check runs once per history.

mod abd;
mod history;
mod intern;
mod network;
mod paxos;
mod server;
mod single_copy;

pub use abd::AbdServer;
pub use network::{LinkOrder, PackedEnvelope};
pub use paxos::PaxosServer;
pub use server::RegisterServer;
pub use single_copy::SingleCopyServer;

use history::{ClientProgress, HistoryTable, WriteReadHistoryId};
use network::PackedNetwork;
use search::{Model, PropertyKind};
use server::{RegisterMessage, ServerStateId, ServerTable};

/// Servers have the first numbers, and clients follow.
type RegisterNode = u8;
/// Each client writes its own number. `None` is the initial value.
type RegisterContent = Option<RegisterNode>;

const SERVERS_MAX: usize = 3;
const CLIENTS_MAX: usize = 4;

/// The history also holds the state of every client.
#[derive(Debug, Clone, Copy, Hash)]
pub struct RegisterSystemState {
    servers: [ServerStateId; SERVERS_MAX],
    history: WriteReadHistoryId,
    network: PackedNetwork,
}

pub struct RegisterSystem<S: RegisterServer> {
    server_count: u8,
    order: LinkOrder,
    servers: ServerTable<S>,
    histories: HistoryTable,
}

impl<S: RegisterServer> RegisterSystem<S> {
    /// The history is always linearizable.
    pub const LINEARIZABLE: usize = 0;
    /// Sometimes a read response with a written value can be delivered.
    pub const VALUE_CHOSEN: usize = 1;

    /// Returns the model and its initial state, in which every client has sent its write request.
    pub fn new(server_count: u8, client_count: u8, order: LinkOrder) -> (Self, RegisterSystemState) {
        assert!((1..=SERVERS_MAX).contains(&server_count.into()), "expected 1 to {SERVERS_MAX} servers");
        assert!(usize::from(client_count) <= CLIENTS_MAX, "expected at most {CLIENTS_MAX} clients");
        let mut servers = ServerTable::new(server_count);
        let (histories, history) = HistoryTable::new(client_count);
        let mut initial = RegisterSystemState {
            servers: std::array::from_fn(|node| servers.start(node as RegisterNode)),
            history,
            network: PackedNetwork::default(),
        };
        for client in server_count..server_count + client_count {
            initial.network.send(servers.pack(client, client % server_count, RegisterMessage::Write), order);
        }
        (Self { server_count, order, servers, histories }, initial)
    }

    /// Returns `None` if the server ignores the message.
    fn deliver_to_server(
        &mut self,
        state: &RegisterSystemState,
        envelope: PackedEnvelope,
    ) -> Option<RegisterSystemState> {
        let server = usize::from(envelope.destination());
        let reaction = self.servers.react(state.servers[server], envelope)?;
        let mut next = without(state, envelope);
        next.servers[server] = reaction.next;
        for sent in &reaction.sent {
            next.network.send(*sent, self.order);
        }
        Some(next)
    }

    /// Returns `None` if the client doesn't wait for this response.
    fn deliver_to_client(
        &mut self,
        state: &RegisterSystemState,
        envelope: PackedEnvelope,
    ) -> Option<RegisterSystemState> {
        let node = envelope.destination();
        let client = usize::from(node - self.server_count);
        let mut next = without(state, envelope);
        let read = match (self.histories.progress(state.history, client), self.servers.message(envelope)) {
            (ClientProgress::Writing, RegisterMessage::WriteOk) => {
                let request = self.servers.pack(node, (node + 1) % self.server_count, RegisterMessage::Read);
                next.network.send(request, self.order);
                None
            }
            (ClientProgress::Reading, RegisterMessage::ReadOk(value)) => value,
            _ => return None,
        };
        let writer = read.map(|node| node - self.server_count);
        next.history = self.histories.complete(state.history, client, writer);
        Some(next)
    }
}

fn without(state: &RegisterSystemState, envelope: PackedEnvelope) -> RegisterSystemState {
    let mut next = *state;
    next.network.remove(envelope);
    next
}

impl<S: RegisterServer> Model for RegisterSystem<S> {
    type State = RegisterSystemState;
    type Action = PackedEnvelope;

    fn properties(&self) -> Vec<PropertyKind> {
        vec![PropertyKind::Always, PropertyKind::Sometimes]
    }

    fn actions(&mut self, state: &RegisterSystemState, actions: &mut Vec<PackedEnvelope>) {
        actions.extend(state.network.deliverable(self.order));
    }

    fn next_state(&mut self, state: &Self::State, envelope: PackedEnvelope) -> Option<Self::State> {
        let next = if envelope.destination() < self.server_count {
            self.deliver_to_server(state, envelope)
        } else {
            self.deliver_to_client(state, envelope)
        };
        // An ignored message stays in an unordered network. An ordered link drops it, or it would block.
        next.or_else(|| (self.order == LinkOrder::Ordered).then(|| without(state, envelope)))
    }

    fn holds(&mut self, property: usize, state: &RegisterSystemState) -> bool {
        let is_chosen = |envelope| matches!(self.servers.message(envelope), RegisterMessage::ReadOk(Some(_)));
        match property {
            Self::LINEARIZABLE => self.histories.is_linearizable(state.history),
            Self::VALUE_CHOSEN => state.network.deliverable(self.order).any(is_chosen),
            _ => unreachable!("the model has two properties"),
        }
    }

    /// Deliveries to two clients don't commute, because the history records their order.
    fn commute(&self, a: PackedEnvelope, b: PackedEnvelope) -> bool {
        a.destination() != b.destination() && a.destination().min(b.destination()) < self.server_count
    }
}
