//! The dependency graph of transactions and its strongly connected components, which contain all cycles.
//! Helper nodes keep the graph's size linear in the history.

/// The call or the return of a transaction. Moments are sorted by their place in the history.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct TxnMoment {
    pub location: u32,
    pub transaction: u32,
}

/// The reason why the source of an edge must precede its target.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Relation {
    /// The source wrote the version before the target's.
    WriteWrite,
    /// The target read a version that the source wrote.
    WriteRead,
    /// The source read the version before the one that the target wrote: an anti-dependency.
    ReadWrite,
    /// The same process called the source and then the target.
    Process,
    /// The source returned before the target was called.
    Realtime,
    /// An edge out of a helper node. It continues the relation that led to the helper.
    FromHelper,
}

impl Relation {
    /// Returns whether this is an ordering in time rather than a data dependency.
    #[must_use]
    pub const fn is_time(self) -> bool {
        matches!(self, Self::Process | Self::Realtime)
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Edge {
    pub from: u32,
    pub to: u32,
    pub relation: Relation,
    /// The key that causes a data dependency, or [`NO_KEY`].
    pub key: u32,
}

/// A graph of transactions and helper nodes. A helper replaces many edges of one relation, and all its
/// outgoing edges are [`Relation::FromHelper`].
#[derive(Debug, Clone, Default)]
pub struct DependencyGraph {
    /// The number of transactions. Node IDs from this number on are helpers.
    pub transactions: u32,
    /// The number of nodes, including helpers.
    pub nodes: u32,
    pub edges: Vec<Edge>,
}

pub const NO_KEY: u32 = u32::MAX;

/// A fan-out with at most this many targets uses direct edges instead of helpers.
const DIRECT_TARGETS_MAX: usize = 2;

/// A set of targets that each source can link to with at most two edges.
#[derive(Debug, Clone)]
pub struct FanOut {
    targets: Vec<u32>,
    /// There is one helper for each prefix of the targets, followed by one for each suffix.
    first_helper: u32,
}

impl DependencyGraph {
    #[must_use]
    pub const fn new(transactions: u32) -> Self {
        Self { transactions, nodes: transactions, edges: Vec::new() }
    }

    /// Adds an edge unless it is a self-loop.
    pub fn link(&mut self, from: u32, to: u32, relation: Relation, key: u32) {
        if from != to {
            self.edges.push(Edge { from, to, relation, key });
        }
    }

    fn link_from_helper(&mut self, from: u32, to: u32) {
        self.link(from, to, Relation::FromHelper, NO_KEY);
    }

    /// Adds the helpers for linking sources to all `targets`. A source that is also a target must not reach
    /// itself. So one chain of helpers covers the targets before it, and another those after it.
    pub fn fan_out(&mut self, mut targets: Vec<u32>) -> FanOut {
        targets.sort_unstable();
        targets.dedup();
        let fan_out = FanOut { first_helper: self.nodes, targets };
        let count = fan_out.targets.len();
        if count <= DIRECT_TARGETS_MAX {
            return fan_out;
        }
        let size = u32::try_from(count).unwrap_or(u32::MAX);
        self.nodes += 2 * size;
        for (index, &target) in (0..size).zip(&fan_out.targets) {
            let prefix = fan_out.first_helper + index;
            let suffix = fan_out.first_helper + size + index;
            self.link_from_helper(prefix, target);
            self.link_from_helper(suffix, target);
            if index > 0 {
                self.link_from_helper(prefix, prefix - 1);
                self.link_from_helper(suffix - 1, suffix);
            }
        }
        fan_out
    }

    /// Links a source to all targets except itself.
    pub fn link_to_all(&mut self, source: u32, fan_out: &FanOut, relation: Relation, key: u32) {
        let count = fan_out.targets.len();
        if count <= DIRECT_TARGETS_MAX {
            fan_out.targets.iter().for_each(|&target| self.link(source, target, relation, key));
            return;
        }
        let size = u32::try_from(count).unwrap_or(u32::MAX);
        let Ok(source_index) = fan_out.targets.binary_search(&source) else {
            return self.link(source, fan_out.first_helper + size, relation, key);
        };
        let source_index = u32::try_from(source_index).unwrap_or(u32::MAX);
        if source_index > 0 {
            self.link(source, fan_out.first_helper + source_index - 1, relation, key);
        }
        if source_index + 1 < size {
            self.link(source, fan_out.first_helper + size + source_index + 1, relation, key);
        }
    }

    /// Links each transaction to those called after it returned. `calls` and `returns` are sorted.
    /// Each point where calls follow returns gets one helper.
    pub fn link_realtime(&mut self, calls: &[TxnMoment], returns: &[TxnMoment]) {
        let mut barrier: Option<u32> = None;
        let mut returned = returns.iter().peekable();
        for &TxnMoment { location: called, transaction } in calls {
            let mut is_new = false;
            while let Some(&&TxnMoment { transaction: before, .. }) =
                returned.peek().filter(|moment| moment.location < called)
            {
                if !is_new {
                    is_new = true;
                    let next = self.nodes;
                    self.nodes += 1;
                    barrier.into_iter().for_each(|last| self.link_from_helper(last, next));
                    barrier = Some(next);
                }
                barrier
                    .into_iter()
                    .for_each(|current| self.link(before, current, Relation::Realtime, NO_KEY));
                returned.next();
            }
            barrier.into_iter().for_each(|current| self.link_from_helper(current, transaction));
        }
    }

    #[must_use]
    pub const fn is_helper(&self, node: u32) -> bool {
        node >= self.transactions
    }

    /// Returns the strongly connected components with at least two transactions, each as a sorted list of
    /// nodes.
    #[must_use]
    pub fn components(&self) -> Vec<Vec<u32>> {
        let adjacency =
            AdjacencyList::from_edges(self.nodes, self.edges.iter().map(|edge| (edge.from, edge.to)));
        let is_cyclic = |nodes: &Vec<u32>| nodes.iter().filter(|node| !self.is_helper(**node)).count() > 1;
        adjacency.components().into_iter().filter(is_cyclic).collect()
    }
}

/// The neighbours of all nodes in compressed sparse row form.
#[derive(Debug)]
pub struct AdjacencyList {
    offsets: Vec<u32>,
    targets: Vec<u32>,
}

impl AdjacencyList {
    pub fn from_edges(nodes: u32, edges: impl Iterator<Item = (u32, u32)> + Clone) -> Self {
        let mut offsets = vec![0_u32; nodes as usize + 1];
        for (from, _) in edges.clone() {
            offsets[from as usize] += 1;
        }
        let mut sum = 0;
        for count in &mut offsets {
            sum += *count;
            *count = sum;
        }
        // Each row is filled backwards, so that its offset ends up at the start of the row.
        let mut targets = vec![0_u32; sum as usize];
        for (from, to) in edges {
            offsets[from as usize] -= 1;
            targets[offsets[from as usize] as usize] = to;
        }
        Self { offsets, targets }
    }

    #[must_use]
    pub fn neighbours(&self, node: u32) -> &[u32] {
        &self.targets[self.offsets[node as usize] as usize..self.offsets[node as usize + 1] as usize]
    }

    /// Returns the strongly connected components with more than one node, each sorted. This is Tarjan's
    /// algorithm (1972) with an explicit stack instead of recursion.
    #[must_use]
    pub fn components(&self) -> Vec<Vec<u32>> {
        let mut search = Tarjan::new(self.offsets.len() - 1);
        for root in 0..search.low.len() {
            if search.low[root] == UNSEEN {
                search.visit(u32::try_from(root).unwrap_or(u32::MAX), self);
            }
        }
        search.components
    }
}

const UNSEEN: u32 = u32::MAX;
/// This exceeds every visit index, so a finished node never lowers another node's low-link.
const DONE: u32 = u32::MAX - 1;

struct Tarjan {
    /// Each node's low-link: [`UNSEEN`] before its visit, and [`DONE`] once its component is complete.
    low: Vec<u32>,
    visited: u32,
    stack: Vec<u32>,
    /// The depth-first path: each node with its visit index and the index of its next neighbour.
    path: Vec<(u32, u32, u32)>,
    components: Vec<Vec<u32>>,
}

impl Tarjan {
    fn new(nodes: usize) -> Self {
        let low = vec![UNSEEN; nodes];
        let stack = Vec::new();
        let path = Vec::new();
        let components = Vec::new();
        Self { low, visited: 0, stack, path, components }
    }

    fn enter(&mut self, node: u32) {
        self.low[node as usize] = self.visited;
        self.path.push((node, self.visited, 0));
        self.stack.push(node);
        self.visited += 1;
    }

    fn visit(&mut self, root: u32, adjacency: &AdjacencyList) {
        self.enter(root);
        while let Some((node, visit_index, next_neighbour)) = self.path.last_mut() {
            let node = *node;
            let neighbours = adjacency.neighbours(node);
            if let Some(&next) = neighbours.get(*next_neighbour as usize) {
                *next_neighbour += 1;
                match self.low[next as usize] {
                    UNSEEN => self.enter(next),
                    low => self.low[node as usize] = self.low[node as usize].min(low),
                }
                continue;
            }
            let visit_index = *visit_index;
            self.path.pop();
            let low = self.low[node as usize];
            if let Some((parent, ..)) = self.path.last() {
                self.low[*parent as usize] = self.low[*parent as usize].min(low);
            }
            if low == visit_index {
                self.pop_component(node);
            }
        }
    }

    fn pop_component(&mut self, root: u32) {
        let from = self.stack.iter().rposition(|node| *node == root).unwrap_or(0);
        if self.stack.len() - from > 1 {
            let mut component = self.stack[from..].to_vec();
            component.sort_unstable();
            self.components.push(component);
        }
        for node in self.stack.drain(from..) {
            self.low[node as usize] = DONE;
        }
    }
}
