//! What came before what: transactions and the relations between them, in a graph of linear size, and its strongly
//! connected components, outside of which there is no cycle.

/// Why one transaction came before another.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Relation {
    /// It wrote the version before the other's.
    WriteWrite,
    /// It wrote what the other read.
    WriteRead,
    /// It read the version before the other's: an anti-dependency.
    ReadWrite,
    /// Its process called the other after it.
    Process,
    /// It had returned before the other was called.
    Realtime,
    /// Onward from a helper: whatever led to the helper leads on.
    FromHelper,
}

impl Relation {
    /// Whether it is about time and not about data.
    #[must_use]
    pub const fn is_time(self) -> bool {
        matches!(self, Self::Process | Self::Realtime)
    }
}

/// One relation between two nodes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Edge {
    /// What came before.
    pub from: u32,
    /// What came after.
    pub to: u32,
    /// Why.
    pub relation: Relation,
    /// By which key, for a relation of data.
    pub key: u32,
}

/// A graph of transactions. Nodes from `transactions` on are helpers: they stand for many edges of one kind, and are
/// left by [`Relation::FromHelper`] only.
#[derive(Debug, Clone, Default)]
pub struct DependencyGraph {
    /// How many of the nodes are transactions.
    pub transactions: u32,
    /// How many nodes there are.
    pub nodes: u32,
    /// All edges.
    pub edges: Vec<Edge>,
}

/// The key of an edge that is about none.
pub const NO_KEY: u32 = u32::MAX;

/// Up to so many targets are linked one by one.
const DIRECT_TARGETS_MAX: usize = 2;

/// Targets that many sources may be linked to.
#[derive(Debug, Clone)]
pub struct FanOut {
    targets: Vec<u32>,
    /// The first helper: one for each beginning of the targets, then one for each end of them.
    first_helper: u32,
}

impl DependencyGraph {
    /// A graph without edges.
    #[must_use]
    pub const fn new(transactions: u32) -> Self {
        Self { transactions, nodes: transactions, edges: Vec::new() }
    }

    /// One edge. A transaction is not linked to itself.
    pub fn link(&mut self, from: u32, to: u32, relation: Relation, key: u32) {
        if from != to {
            self.edges.push(Edge { from, to, relation, key });
        }
    }

    fn link_from_helper(&mut self, from: u32, to: u32) {
        self.link(from, to, Relation::FromHelper, NO_KEY);
    }

    /// Makes ready to link sources to all `targets`. A source that is a target must not be linked to itself, so there are two
    /// chains of helpers, one for the targets before it and one for those after.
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
            let (prefix, suffix) = (fan_out.first_helper + index, fan_out.first_helper + size + index);
            self.link_from_helper(prefix, target);
            self.link_from_helper(suffix, target);
            if index > 0 {
                self.link_from_helper(prefix, prefix - 1);
                self.link_from_helper(suffix - 1, suffix);
            }
        }
        fan_out
    }

    /// Links a source to all targets of a fan but itself.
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

    /// Links what had returned to what was called after. `calls` are (moment, transaction) in order of time, and so are
    /// `returns`. One helper stands for each time at which calls follow on returns.
    pub fn link_realtime(&mut self, calls: &[(u32, u32)], returns: &[(u32, u32)]) {
        let mut barrier: Option<u32> = None;
        let mut returned = returns.iter().peekable();
        for &(called, transaction) in calls {
            let mut is_new = false;
            while let Some(&&(_, before)) = returned.peek().filter(|(location, _)| *location < called) {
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

    /// Whether a node is a helper.
    #[must_use]
    pub const fn is_helper(&self, node: u32) -> bool {
        node >= self.transactions
    }

    /// The strongly connected components with at least two transactions, each in order of its nodes.
    #[must_use]
    pub fn components(&self) -> Vec<Vec<u32>> {
        let adjacency =
            AdjacencyList::from_edges(self.nodes, self.edges.iter().map(|edge| (edge.from, edge.to)));
        let is_cyclic = |nodes: &Vec<u32>| nodes.iter().filter(|node| !self.is_helper(**node)).count() > 1;
        adjacency.components().into_iter().filter(is_cyclic).collect()
    }
}

/// The neighbours of nodes, one after the other.
#[derive(Debug)]
pub struct AdjacencyList {
    offsets: Vec<u32>,
    targets: Vec<u32>,
}

impl AdjacencyList {
    /// From edges.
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
        // Filled from behind, so that `first` comes to be where each node's begin.
        let mut targets = vec![0_u32; sum as usize];
        for (from, to) in edges {
            offsets[from as usize] -= 1;
            targets[offsets[from as usize] as usize] = to;
        }
        Self { offsets, targets }
    }

    /// The neighbours of a node.
    #[must_use]
    pub fn neighbours(&self, node: u32) -> &[u32] {
        &self.targets[self.offsets[node as usize] as usize..self.offsets[node as usize + 1] as usize]
    }

    /// The strongly connected components of more than one node, each in order of its nodes (Tarjan 1972, with a stack
    /// of its own instead of the machine's).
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
/// Greater than every number that a visit gives, so that what is done never lowers another.
const DONE: u32 = u32::MAX - 1;

struct Tarjan {
    /// The lowest number reached; [`UNSEEN`] before the visit, [`DONE`] after its component is known.
    low: Vec<u32>,
    visited: u32,
    stack: Vec<u32>,
    /// Nodes under way: each with its own number and how many of its neighbours were looked at.
    path: Vec<(u32, u32, u32)>,
    components: Vec<Vec<u32>>,
}

impl Tarjan {
    fn new(nodes: usize) -> Self {
        let (low, stack, path, components) = (vec![UNSEEN; nodes], Vec::new(), Vec::new(), Vec::new());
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
