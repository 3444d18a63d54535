//! The choice of nodes for a key, and the hints that a fallback keeps. See section 4.6 of the Dynamo paper (2007).

use super::entries::SiblingSet;
use super::position;
use crate::kit::NodeContext;
use std::collections::BTreeMap;
use trace::ProcessId;

pub const REPLICA_COUNT: usize = 3;
const SILENCE_MS: u64 = 300;

/// Returns all nodes, clockwise from the key's position.
pub fn preference_list(key: &str, context: &NodeContext<'_, '_>) -> Vec<ProcessId> {
    let start = position(key);
    let distance = |node| position(context.name(node)).wrapping_sub(start);
    let mut nodes: Vec<_> = context.nodes().into_iter().map(|node| (distance(node), node)).collect();
    nodes.sort_unstable();
    nodes.into_iter().map(|(_, node)| node).collect()
}

#[derive(Debug, Clone, Default)]
pub struct HintStore {
    /// The entries by primary and key.
    pub hints: BTreeMap<(String, String), SiblingSet>,
    pub heard_at_ms: BTreeMap<ProcessId, u64>,
}

pub struct CopyTarget {
    pub node: ProcessId,
    /// The node that it stands for.
    pub primary: ProcessId,
}

impl HintStore {
    pub fn is_up(&self, node: ProcessId, context: &NodeContext<'_, '_>) -> bool {
        node == context.me() || context.now_ms() < self.heard_at_ms.get(&node).unwrap_or(&0) + SILENCE_MS
    }

    pub fn down(&self, context: &NodeContext<'_, '_>) -> Vec<ProcessId> {
        context.peers().into_iter().filter(|peer| !self.is_up(*peer, context)).collect()
    }

    /// Returns each node that gets a copy.
    pub fn targets(&self, key: &str, context: &NodeContext<'_, '_>) -> Vec<CopyTarget> {
        let nodes = preference_list(key, context);
        let mut spare = nodes.iter().skip(REPLICA_COUNT).filter(|node| self.is_up(**node, context));
        let choose = |primary: &ProcessId| {
            let node = if self.is_up(*primary, context) { primary } else { spare.next()? };
            Some(CopyTarget { node: *node, primary: *primary })
        };
        nodes.iter().take(REPLICA_COUNT).filter_map(choose).collect()
    }
}
