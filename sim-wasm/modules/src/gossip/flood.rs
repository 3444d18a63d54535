//! `flood`: broadcast by flooding. A node forwards a new value to all neighbours except the sender, and
//! ignores known values. So the flood terminates and reaches every connected node. Segall, Distributed
//! Network Protocols (1983), calls this propagation of information.
//!
//! A broadcast costs 2 x links - (nodes - 1) messages. Each link carries the value in both directions, except
//! back to the neighbour from which a node first got it.
//!
//! There are no acknowledgements or retries, so one lost message can leave part of the cluster without the
//! value. Duplicates are harmless. A node that crashes loses its values permanently.
//!
//! Nodes send `gossip {message}`, which has no response.

use super::overlay::{Overlay, OverlayKind};
use super::values::BroadcastValues;
use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess};
use crate::{Module, ModuleRole};

pub const MODULE: Module = Module {
    name: "flood",
    description: "Flooding. It sends every new value once to each neighbour except the one that it came from. There are no \
           acknowledgements.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess::new(FloodNode::new(Overlay::new(OverlayKind::Topology)))),
};

#[derive(Debug, Clone)]
pub(super) struct FloodNode {
    overlay: Overlay,
    values: BroadcastValues,
}

impl FloodNode {
    pub fn new(overlay: Overlay) -> Self {
        Self { overlay, values: BroadcastValues::default() }
    }
}

impl Protocol for FloodNode {
    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        if message.kind == "topology" {
            self.overlay.on_topology(message, context);
        }
        let new_index = match (message.kind, message.get("message")) {
            ("gossip", Some(value)) => self.values.insert(value),
            _ => self.values.handle_client_request(message, context),
        };
        let Some(index) = new_index else { return };
        for neighbour in self.overlay.neighbours_except(message.from, context) {
            context.send(neighbour, "gossip", [("message", self.values.get(index).clone())]);
        }
    }

    fn variables(&self) -> Fields {
        vec![("messages", self.values.to_list())]
    }
}
