//! The topologies of Maelstrom's broadcast workload, which define the neighbours of each node.

use trace::Value;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Topology {
    Line,
    /// The row length is the square root of the number of nodes, rounded up. The last row may be shorter.
    Grid,
    /// A tree whose nodes have at most two children, filled from the left, row by row.
    Tree2,
    /// A tree with at most three children per node.
    Tree3,
    /// A tree with at most four children per node.
    Tree4,
    /// A complete graph.
    Total,
}

/// The names that authors use. `tree` means `tree2`.
pub const TOPOLOGIES: [&str; 7] = ["grid", "line", "total", "tree", "tree2", "tree3", "tree4"];

impl Topology {
    /// Returns `None` if the name is not in [`TOPOLOGIES`].
    #[must_use]
    pub fn from_name(name: &str) -> Option<Self> {
        Some(match name {
            "grid" => Self::Grid,
            "line" => Self::Line,
            "total" => Self::Total,
            "tree" | "tree2" => Self::Tree2,
            "tree3" => Self::Tree3,
            "tree4" => Self::Tree4,
            _ => return None,
        })
    }

    /// Returns the indices of each node's neighbours, in Maelstrom's order. A single node has none.
    #[must_use]
    pub fn neighbours(self, nodes: usize) -> Vec<Vec<usize>> {
        (0..nodes).map(|node| self.neighbours_of(node, nodes)).collect()
    }

    fn neighbours_of(self, node: usize, nodes: usize) -> Vec<usize> {
        match self {
            Self::Line => {
                node.checked_sub(1).into_iter().chain((node + 1 < nodes).then_some(node + 1)).collect()
            }
            Self::Grid => grid_neighbours(node, nodes),
            Self::Tree2 => tree_neighbours(2, node, nodes),
            Self::Tree3 => tree_neighbours(3, node, nodes),
            Self::Tree4 => tree_neighbours(4, node, nodes),
            Self::Total => (0..nodes).filter(|other| *other != node).collect(),
        }
    }

    /// Returns the content of a `topology` message: a map from each node's name to its neighbours' names.
    #[must_use]
    pub fn to_value(self, nodes: &[String]) -> Value {
        let names = |indices: &Vec<usize>| {
            Value::List(indices.iter().map(|index| Value::text(nodes[*index].as_str())).collect())
        };
        let neighbours = self.neighbours(nodes.len());
        Value::Map(nodes.iter().cloned().zip(neighbours.iter().map(names)).collect())
    }
}

/// The order of the neighbours is Maelstrom's.
fn grid_neighbours(node: usize, nodes: usize) -> Vec<usize> {
    let side = (1..).find(|side| side * side >= nodes).unwrap_or(1);
    let below = Some(node + side).filter(|other| *other < nodes);
    let above = node.checked_sub(side);
    let right = Some(node + 1).filter(|other| !other.is_multiple_of(side) && *other < nodes);
    let left = (!node.is_multiple_of(side)).then(|| node - 1);
    [below, above, right, left].into_iter().flatten().collect()
}

/// Returns the parent, then the children. Nodes are numbered in breadth-first order.
fn tree_neighbours(children: usize, node: usize, nodes: usize) -> Vec<usize> {
    let parent = node.checked_sub(1).map(|before| before / children);
    let first = node * children + 1;
    parent.into_iter().chain((first..first + children).filter(|child| *child < nodes)).collect()
}

#[cfg(test)]
mod tests {
    use super::{TOPOLOGIES, Topology};

    fn edges(topology: Topology, nodes: usize) -> usize {
        topology.neighbours(nodes).iter().map(Vec::len).sum::<usize>() / 2
    }

    #[test]
    fn topologies_have_as_many_edges_as_in_maelstrom() {
        // 5 nodes form a row of 3 and a row of 2. 25 nodes form 5 rows and 5 columns of 4 edges each.
        assert_eq!((edges(Topology::Grid, 5), edges(Topology::Grid, 25)), (5, 40));
        for tree in [Topology::Line, Topology::Tree2, Topology::Tree3, Topology::Tree4] {
            assert_eq!(edges(tree, 25), 24, "{tree:?}");
        }
        assert_eq!(edges(Topology::Total, 25), 25 * 24 / 2);
    }

    #[test]
    fn a_grid_of_five_nodes_matches_maelstroms_diagram() {
        // n1--n2--n3
        //  |   |
        // n4--n5
        assert_eq!(
            Topology::Grid.neighbours(5),
            [vec![3, 1], vec![4, 2, 0], vec![1], vec![0, 4], vec![1, 3]]
        );
    }

    #[test]
    fn a_tree_is_filled_row_by_row() {
        assert_eq!(Topology::Tree2.neighbours(4), [vec![1, 2], vec![0, 3], vec![0], vec![1]]);
        assert_eq!(Topology::Tree4.neighbours(25)[1], [0, 5, 6, 7, 8]);
        assert_eq!(Topology::Tree4.neighbours(25)[5], [1, 21, 22, 23, 24]);
    }

    #[test]
    fn the_neighbour_relation_is_symmetric() {
        for topology in TOPOLOGIES.map(|name| Topology::from_name(name).unwrap()) {
            for nodes in 0..30 {
                let neighbours = topology.neighbours(nodes);
                for (node, others) in neighbours.iter().enumerate() {
                    assert!(others.iter().all(|other| neighbours[*other].contains(&node)), "{topology:?}");
                    assert!(!others.contains(&node) && others.iter().all(|other| *other < nodes));
                }
            }
        }
    }

    #[test]
    fn the_topology_message_lists_every_node() {
        let names = ["n1", "n2", "n3"].map(str::to_owned);
        assert_eq!(
            Topology::Line.to_value(&names).to_json(),
            r#"{"n1": ["n2"], "n2": ["n1", "n3"], "n3": ["n2"]}"#
        );
    }
}
