//! `flood`: news spreads as it does in a village. Whoever hears something new tells all neighbours but the one it
//! came from; whoever has heard it already says nothing. So it ends, and it reaches everybody who can be reached
//! (Segall, Distributed Network Protocols, 1983, calls it propagation of information).
//!
//! Each link can carry a value once from either end, and each node but the first saves the copy that would go back to
//! whoever told it: 2 x links - (nodes - 1) messages a broadcast.
//!
//! Nothing is confirmed and nothing is sent again: one lost message can leave a part of the cluster without the
//! value for good. A copy that comes twice is harmless. What a node knew is gone when it crashes, and nobody tells
//! it again.
//!
//! Between nodes: `gossip {message}`, which wants no answer.

use super::overlay::{Overlay, OverlayKind};
use super::values::BroadcastValues;
use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess};
use crate::{Module, ModuleRole};

/// The module.
pub const MODULE: Module = Module {
    name: "flood",
    description: "Flooding. It sends every new value once to each neighbour except the one that it came from. There are no \
           acknowledgements.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess(FloodNode::new(Overlay::new(OverlayKind::Topology)))),
};

/// A flood over some links.
#[derive(Debug, Clone)]
pub(super) struct FloodNode {
    overlay: Overlay,
    values: BroadcastValues,
}

impl FloodNode {
    /// One that knows nothing yet.
    pub fn new(overlay: Overlay) -> Self {
        Self { overlay, values: BroadcastValues::default() }
    }
}

impl Protocol for FloodNode {
    fn restarted(&self) -> Self {
        Self::new(self.overlay.restarted())
    }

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
