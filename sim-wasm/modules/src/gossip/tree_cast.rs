//! `tree-cast`: the flood, over a tree. A flood is dear because of circles: where two ways lead to a node, it is told
//! twice. A tree has no circles and n - 1 links, and everybody is told once: n - 1 messages a broadcast, the fewest
//! there can be (Dalal and Metcalfe, Reverse Path Forwarding of Broadcast Packets, 1978, compare it with other
//! ways).
//!
//! The grid that a client tells is not kept to: any node can send to any other, so only the names count. Each node
//! sorts them, finds its place, and knows its parent and its four children: see [`super::overlay`]. No two of 25 nodes
//! are more than five links apart.
//!
//! The price: there is no second way. One lost message, or one dead node, and all behind it miss the value for good;
//! `stubborn-tree` confirms and sends again. Everybody must have been told the same names, and a cluster of several
//! programs spreads values only if all of them have the same tree.
//!
//! Between nodes: `gossip {message}`, which wants no answer.

use super::flood::FloodNode;
use super::overlay::{Overlay, OverlayKind};
use crate::kit::ProtocolProcess;
use crate::{Module, ModuleRole};

/// The module.
pub const MODULE: Module = Module {
    name: "tree-cast",
    description: "Broadcast over a tree in which each node has up to four children. Every node computes the tree from the \
           sorted names of all nodes. A broadcast takes n - 1 messages. There are no acknowledgements.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess(FloodNode::new(Overlay::new(OverlayKind::Tree)))),
};
