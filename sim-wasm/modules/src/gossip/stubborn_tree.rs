//! `stubborn-tree`: the tree of `tree-cast` with the retries of `stubborn-flood`. A broadcast to n nodes
//! costs n - 1 messages and as many acknowledgements, the minimum for reliable delivery. Half of Maelstrom's
//! operations are reads, so that is n - 1 messages per operation.
//!
//! With four children per node, 25 nodes are at most five links apart, and the busiest node sends to five
//! others. More children would shorten the paths, but could saturate the bandwidth of a parent.
//!
//! A cut link blocks its subtree until the first retry after it heals. As in `stubborn-flood`, a crash can
//! lose values.
//!
//! Nodes send `gossip {message}` and respond with `gossip_ok {message}`.

use super::overlay::{Overlay, OverlayKind};
use super::stubborn_flood::StubbornFlood;
use crate::kit::ProtocolProcess;
use crate::{Module, ModuleRole};

pub const MODULE: Module = Module {
    name: "stubborn-tree",
    description: "The tree of `tree-cast` with retries. It sends every new value again every 500 ms until each neighbour \
           has acknowledged it.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess::new(StubbornFlood::new(Overlay::new(OverlayKind::Tree)))),
};
