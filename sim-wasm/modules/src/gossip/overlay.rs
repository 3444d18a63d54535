//! Whom a node passes values on to. A client's `topology {topology}` names every node with those next to it, as
//! `{"n1": ["n2", "n4"], "n2": ...}`. Some modules keep to it. Others take only the names from it, and work out a
//! tree: nobody hands it out, and all come to the same one, because all sort the same names.
//!
//! Until a client has told anything, a node goes by what the scenario has laid down: whom it may reach, and who is
//! there.

use crate::kit::{Message, NodeContext};
use std::collections::BTreeSet;
use trace::{ProcessId, Value};

/// Children of a node in the tree. Of 25 nodes no two are more than five links apart then, and none has more than
/// five neighbours; with three children it is six links, with two eight.
const CHILDREN_MAX: usize = 4;

/// How a node chooses those that it passes values on to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum OverlayKind {
    /// Those that the topology puts next to it.
    Topology,
    /// Its parent and its children in a tree of all nodes, filled row by row in the order of their names.
    Tree,
}

/// A node's neighbours, by a plan.
#[derive(Debug, Clone)]
pub(super) struct Overlay {
    kind: OverlayKind,
    configured: Option<Vec<ProcessId>>,
}

impl Overlay {
    /// Nobody has told a topology yet.
    pub const fn new(kind: OverlayKind) -> Self {
        Self { kind, configured: None }
    }

    /// The same at the beginning of a life.
    pub const fn restarted(&self) -> Self {
        Self::new(self.kind)
    }

    /// A client tells the topology. One that leaves this node out tells it nothing.
    pub fn on_topology(&mut self, message: &Message<'_>, context: &NodeContext<'_, '_>) {
        let Some(Value::Map(pairs)) = message.get("topology") else { return };
        let me = context.name(context.me());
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

    /// All neighbours.
    pub fn neighbours(&self, context: &NodeContext<'_, '_>) -> Vec<ProcessId> {
        self.configured.clone().unwrap_or_else(|| match self.kind {
            OverlayKind::Topology => context.neighbours(),
            OverlayKind::Tree => tree_neighbours(context.me(), context),
        })
    }

    /// All neighbours but whoever told it. A client is no neighbour, so then it is all of them.
    pub fn neighbours_except(&self, sender: ProcessId, context: &NodeContext<'_, '_>) -> Vec<ProcessId> {
        self.neighbours(context).into_iter().filter(|neighbour| *neighbour != sender).collect()
    }
}

/// Those next to a node in the tree of all nodes that there are, without this node itself.
pub(super) fn tree_neighbours(node: ProcessId, context: &NodeContext<'_, '_>) -> Vec<ProcessId> {
    tree_neighbours_by_name(
        context,
        context.name(node),
        context.nodes().into_iter().map(|node| context.name(node)),
    )
}

/// The others among these names, each once.
fn resolve_peers<'a>(context: &NodeContext<'_, '_>, names: impl Iterator<Item = &'a str>) -> Vec<ProcessId> {
    let others: BTreeSet<_> =
        names.filter_map(|name| context.lookup(name)).filter(|node| *node != context.me()).collect();
    others.into_iter().collect()
}

/// The others next to a name in the tree of all these names. The children of place i are the places `CHILDREN` x i + 1
/// and those after it, so its parent is at (i - 1) / `CHILDREN`.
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
