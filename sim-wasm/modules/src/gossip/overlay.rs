//! The overlay network, which decides to which neighbours a node forwards values.
//!
//! A client's `topology {topology}` lists the neighbours of every node: `{"n1": ["n2", "n4"], "n2": ...}`.
//! Some modules use these links. Others use only the names and build a tree from them. All nodes compute the
//! same tree, because they sort the same names.
//!
//! Until a `topology` arrives, a node uses the neighbours and members that the scenario set.

use crate::kit::{Message, NodeContext};
use std::collections::BTreeSet;
use trace::{ProcessId, Value};

/// With 25 nodes, four children give a diameter of five links and at most five neighbours. Three children
/// give a diameter of six, and two give eight.
const CHILDREN_MAX: usize = 4;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum OverlayKind {
    /// The neighbours are those in the topology.
    Topology,
    /// The neighbours are the parent and children in a tree of all nodes, filled level by level in name
    /// order.
    Tree,
}

#[derive(Debug, Clone)]
pub(super) struct Overlay {
    kind: OverlayKind,
    configured: Option<Vec<ProcessId>>,
}

impl Overlay {
    pub const fn new(kind: OverlayKind) -> Self {
        Self { kind, configured: None }
    }

    /// Applies a `topology` message, unless it does not mention this node.
    pub fn on_topology(&mut self, message: &Message<'_>, context: &NodeContext<'_, '_>) {
        let Some(Value::Map(pairs)) = message.get("topology") else { return };
        let me = context.my_name();
        let Some((_, adjacent)) = pairs.iter().find(|(name, _)| name == me) else { return };
        self.configured = Some(match (self.kind, adjacent) {
            (OverlayKind::Tree, _) => {
                tree_neighbours_by_name(context, me, pairs.iter().map(|(name, _)| name.as_str()))
            }
            (OverlayKind::Topology, Value::List(names)) => {
                resolve_peers(context, names.iter().filter_map(Value::as_text))
            }
            (OverlayKind::Topology, _) => return,
        });
    }

    pub fn neighbours(&self, context: &NodeContext<'_, '_>) -> Vec<ProcessId> {
        self.configured.clone().unwrap_or_else(|| match self.kind {
            OverlayKind::Topology => context.neighbours(),
            OverlayKind::Tree => tree_neighbours(context.me(), context),
        })
    }

    /// Returns the nodes to which a value from `sender` must be forwarded. If the sender is a client, these
    /// are all neighbours.
    pub fn neighbours_except(&self, sender: ProcessId, context: &NodeContext<'_, '_>) -> Vec<ProcessId> {
        self.neighbours(context).into_iter().filter(|neighbour| *neighbour != sender).collect()
    }
}

/// Returns the neighbours of `node` in the tree of the whole cluster, except the local node.
pub(super) fn tree_neighbours(node: ProcessId, context: &NodeContext<'_, '_>) -> Vec<ProcessId> {
    tree_neighbours_by_name(
        context,
        context.name(node),
        context.nodes().into_iter().map(|node| context.name(node)),
    )
}

/// Looks up names, and drops duplicates, unknown names and the local node.
fn resolve_peers<'a>(context: &NodeContext<'_, '_>, names: impl Iterator<Item = &'a str>) -> Vec<ProcessId> {
    let others: BTreeSet<_> =
        names.filter_map(|name| context.lookup(name)).filter(|node| *node != context.me()).collect();
    others.into_iter().collect()
}

/// The children of index i start at `CHILDREN_MAX * i + 1`, so its parent is at `(i - 1) / CHILDREN_MAX`.
fn tree_neighbours_by_name<'a>(
    context: &NodeContext<'_, '_>,
    node_name: &str,
    names: impl Iterator<Item = &'a str>,
) -> Vec<ProcessId> {
    let sorted: Vec<&str> = names.collect::<BTreeSet<_>>().into_iter().collect();
    let Some(index) = sorted.iter().position(|name| *name == node_name) else { return Vec::new() };
    let parent = index.checked_sub(1).map(|before| sorted[before / CHILDREN_MAX]);
    let children = sorted.iter().skip(CHILDREN_MAX * index + 1).take(CHILDREN_MAX).copied();
    resolve_peers(context, parent.into_iter().chain(children))
}
