//! Computes the directed links that each shape of network partition cuts. Nodes are assigned to sides at
//! random.

use rand::RngCore;
use rand::seq::SliceRandom;
use std::collections::BTreeSet;
use trace::ProcessId;

/// Directed links: (from, to).
pub type Links = BTreeSet<(ProcessId, ProcessId)>;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum PartitionShape {
    /// Isolates one node.
    One,
    /// Isolates the largest possible minority.
    Minority,
    /// Isolates up to a third of the nodes.
    MinorityThird,
    /// Isolates the smallest possible majority. With an odd number of nodes, this equals `Minority`.
    Majority,
    Halves,
    /// Each node reaches only its nearest neighbours on a ring, so each sees a different majority.
    Ring,
    /// Two halves that do not reach each other, and one node that reaches both.
    Bridge,
    /// A minority can receive from the other nodes but can't send to them.
    OneWay,
}

impl PartitionShape {
    /// Every shape, with its name in scenarios and its description.
    pub const ALL: [(&'static str, Self, &'static str); 8] = [
        ("one", Self::One, "one node against the rest"),
        ("minority", Self::Minority, "the largest minority against the rest"),
        ("minority-third", Self::MinorityThird, "up to a third of the nodes against the rest"),
        ("majority", Self::Majority, "a bare majority against the rest"),
        ("halves", Self::Halves, "one half against the other"),
        ("ring", Self::Ring, "every node still reaches a majority, no two nodes the same one"),
        ("bridge", Self::Bridge, "two halves joined by a single node"),
        ("one-way", Self::OneWay, "a minority that receives from the rest but cannot send to it"),
    ];

    /// Returns the links to cut.
    pub fn links(self, nodes: &[ProcessId], rng: &mut dyn RngCore) -> Links {
        let mut nodes = nodes.to_vec();
        nodes.shuffle(rng);
        let count = nodes.len();
        match self {
            Self::One => split(&nodes, count.min(1)),
            Self::Minority => split(&nodes, count.saturating_sub(1) / 2),
            Self::MinorityThird => split(&nodes, count / 3),
            Self::Majority => split(&nodes, count / 2 + 1),
            Self::Halves => split(&nodes, count / 2),
            Self::Ring => ring(&nodes),
            Self::Bridge => {
                nodes.split_first().map(|(_, rest)| split(rest, rest.len() / 2)).unwrap_or_default()
            }
            Self::OneWay => {
                let (minority, majority) = nodes.split_at(count.saturating_sub(1) / 2);
                minority.iter().flat_map(|from| majority.iter().map(|to| (*from, *to))).collect()
            }
        }
    }
}

/// Returns all links between different groups, in both directions.
#[must_use]
pub fn links_between(groups: &[Vec<ProcessId>]) -> Links {
    let mut links = Links::new();
    for (index, group) in groups.iter().enumerate() {
        for other in groups.iter().enumerate().filter(|(other, _)| *other != index).map(|(_, other)| other) {
            links.extend(group.iter().flat_map(|from| other.iter().map(|to| (*from, *to))));
        }
    }
    links
}

/// Returns all links among `nodes` except those in `kept` and their reverses.
#[must_use]
pub fn links_except(nodes: &[ProcessId], kept: &Links) -> Links {
    let pairs = nodes.iter().flat_map(|from| nodes.iter().map(move |to| (*from, *to)));
    pairs
        .filter(|(from, to)| from != to && !kept.contains(&(*from, *to)) && !kept.contains(&(*to, *from)))
        .collect()
}

/// Returns the links between the first `count` nodes and the others.
fn split(nodes: &[ProcessId], count: usize) -> Links {
    let (one, other) = nodes.split_at(count.min(nodes.len()));
    links_between(&[one.to_vec(), other.to_vec()])
}

/// Cuts links between nodes that are farther apart on the ring than a majority requires.
fn ring(nodes: &[ProcessId]) -> Links {
    let count = nodes.len();
    let radius = (count / 2).div_ceil(2);
    let is_far = |a: usize, b: usize| {
        let distance = a.abs_diff(b);
        distance.min(count - distance) > radius
    };
    let pairs = (0..count).flat_map(|a| (0..count).map(move |b| (a, b)));
    pairs.filter(|(a, b)| is_far(*a, *b)).map(|(a, b)| (nodes[a], nodes[b])).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use rand::SeedableRng;
    use rand::rngs::SmallRng;

    fn nodes(count: u32) -> Vec<ProcessId> {
        (0..count).map(ProcessId).collect()
    }

    fn cut(shape: PartitionShape, count: u32) -> Links {
        shape.links(&nodes(count), &mut SmallRng::seed_from_u64(count.into()))
    }

    /// Returns the nodes that each node still reaches, including itself.
    fn reachable(links: &Links, count: u32) -> Vec<BTreeSet<ProcessId>> {
        let reaches =
            |from: ProcessId| nodes(count).into_iter().filter(move |to| !links.contains(&(from, *to)));
        nodes(count).into_iter().map(|from| reaches(from).collect()).collect()
    }

    fn sizes(shape: PartitionShape, count: u32) -> Vec<usize> {
        let mut sizes: Vec<usize> = reachable(&cut(shape, count), count).iter().map(BTreeSet::len).collect();
        sizes.sort_unstable();
        sizes
    }

    #[test]
    fn each_shape_gives_the_expected_group_sizes() {
        assert_eq!(sizes(PartitionShape::One, 5), [1, 4, 4, 4, 4]);
        assert_eq!(sizes(PartitionShape::Minority, 5), [2, 2, 3, 3, 3]);
        assert_eq!(sizes(PartitionShape::Minority, 4), [1, 3, 3, 3]);
        assert_eq!(sizes(PartitionShape::MinorityThird, 7), [2, 2, 5, 5, 5, 5, 5]);
        assert_eq!(sizes(PartitionShape::Majority, 4), [1, 3, 3, 3]);
        assert_eq!(sizes(PartitionShape::Halves, 6), [3; 6]);
        assert_eq!(sizes(PartitionShape::Bridge, 5), [3, 3, 3, 3, 5]);
        assert_eq!(sizes(PartitionShape::OneWay, 5), [2, 2, 5, 5, 5]);
    }

    #[test]
    fn in_a_ring_every_node_reaches_a_different_majority() {
        for count in [3, 4, 5, 6, 7, 9] {
            let reached = reachable(&cut(PartitionShape::Ring, count), count);
            assert!(reached.iter().all(|reached| reached.len() > count as usize / 2), "{count}: {reached:?}");
            if count >= 5 {
                let different: BTreeSet<_> = reached.iter().collect();
                assert_eq!(different.len(), reached.len(), "{count}");
            }
        }
        // Each of five nodes reaches itself and two others, as in Maelstrom's ring.
        assert_eq!(sizes(PartitionShape::Ring, 5), [3; 5]);
    }

    #[test]
    fn only_the_given_links_are_left() {
        let kept = Links::from([(ProcessId(0), ProcessId(1)), (ProcessId(1), ProcessId(2))]);
        let cut = links_except(&nodes(3), &kept);
        assert_eq!(cut, Links::from([(ProcessId(0), ProcessId(2)), (ProcessId(2), ProcessId(0))]));
    }

    #[test]
    fn no_shape_cuts_a_node_from_itself_even_in_tiny_clusters() {
        for (_, shape, _) in PartitionShape::ALL {
            for count in 0..8 {
                let links = cut(shape, count);
                assert!(links.iter().all(|(from, to)| from != to), "{shape:?} of {count}");
            }
        }
    }
}
