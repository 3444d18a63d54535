//! `tree-cast`: flooding over a spanning tree. Cycles make a flood expensive, because nodes receive
//! duplicates. A tree has no cycles, so a broadcast costs the minimum of n - 1 messages. Dalal and Metcalfe,
//! Reverse Path Forwarding of Broadcast Packets (1978), compare this with other methods.
//!
//! Any node can send to any other, so the module uses only the names in a client's topology. Each node sorts
//! them to find its parent and its four children: see [`super::overlay`]. In a cluster of 25, nodes are at
//! most five links apart.
//!
//! A tree has no redundant paths. After one lost message or crash, a whole subtree misses the value;
//! `stubborn-tree` adds retries. All nodes must get the same names and compute the same tree, even if they
//! run different programs.
//!
//! Nodes send `gossip {message}`, which has no response.

use super::flood::FloodNode;
use super::overlay::{Overlay, OverlayKind};
use crate::kit::ProtocolProcess;
use crate::{Module, ModuleRole};

pub const MODULE: Module = Module {
    name: "tree-cast",
    description: "Broadcast over a tree in which each node has up to four children. Every node computes the tree from the \
           sorted names of all nodes. A broadcast takes n - 1 messages. There are no acknowledgements.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess::new(FloodNode::new(Overlay::new(OverlayKind::Tree)))),
};
