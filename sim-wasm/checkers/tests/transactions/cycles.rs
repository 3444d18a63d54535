//! Compares the cycle search with an enumeration of all simple cycles. On small random graphs, both must find
//! the same anomalies.

use checkers::Budget;
use checkers::transactions::component::Component;
use checkers::transactions::cycles::CycleSearch;
use checkers::transactions::graph::{DependencyGraph, Relation, TxnMoment};
use rand::rngs::SmallRng;
use rand::seq::SliceRandom;
use rand::{Rng, SeedableRng};
use std::collections::{BTreeMap, BTreeSet};

const GRAPHS: u64 = 20_000;
const PRECEDENCE: [Relation; 3] = [Relation::WriteWrite, Relation::WriteRead, Relation::ReadWrite];

type RelationsByPair = BTreeMap<(u32, u32), BTreeSet<Relation>>;

/// A dependency graph, and the same relations as plain pairs without helper nodes.
struct GraphWithPairs {
    graph: DependencyGraph,
    pairs: RelationsByPair,
}

impl GraphWithPairs {
    fn record(&mut self, from: u32, to: u32, relation: Relation) {
        if from != to {
            self.pairs.entry((from, to)).or_default().insert(relation);
        }
    }

    fn link(&mut self, from: u32, to: u32, relation: Relation) {
        self.graph.link(from, to, relation, 0);
        self.record(from, to, relation);
    }

    fn add_fan_out(&mut self, rng: &mut SmallRng) {
        let nodes = self.graph.transactions;
        let targets: Vec<u32> = (0..nodes).filter(|_| rng.gen_ratio(3, 4)).collect();
        let fan_out = self.graph.fan_out(targets.clone());
        for _ in 0..2 {
            let source = rng.gen_range(0..nodes);
            let relation = *PRECEDENCE[1..].choose(rng).unwrap();
            self.graph.link_to_all(source, &fan_out, relation, 1);
            targets.iter().for_each(|to| self.record(source, *to, relation));
        }
    }

    /// Adds a real-time order that closes the `gap` of a ring, or a random one if there is no gap.
    fn add_realtime(&mut self, rng: &mut SmallRng, gap: Option<u32>) {
        let nodes = self.graph.transactions;
        let span = |txn: u32| match gap {
            Some(gap) if txn == gap => (0, 1),
            Some(gap) if txn == (gap + 1) % nodes => (3, 4),
            Some(_) => (0, 4),
            None => (rng.gen_range(0..6), rng.gen_range(2..=7)),
        };
        let spans: Vec<(u32, u32)> = (0..nodes).map(span).collect();
        let spans: Vec<(u32, u32)> =
            spans.into_iter().map(|(called, returned)| (called, returned.max(called))).collect();
        let moment = |location, transaction| TxnMoment { location, transaction };
        let mut calls = Vec::from_iter((0..nodes).map(|txn| moment(spans[txn as usize].0, txn)));
        let mut returns = Vec::from_iter((0..nodes).map(|txn| moment(spans[txn as usize].1, txn)));
        calls.sort_unstable();
        returns.sort_unstable();
        self.graph.link_realtime(&calls, &returns);
        for (from, to) in (0..nodes).flat_map(|from| (0..nodes).map(move |to| (from, to))) {
            if spans[from as usize].1 < spans[to as usize].0 {
                self.record(from, to, Relation::Realtime);
            }
        }
    }
}

fn random_graph(rng: &mut SmallRng, nodes: u32) -> (GraphWithPairs, Option<Relation>) {
    let mut graph = GraphWithPairs { graph: DependencyGraph::new(nodes), pairs: RelationsByPair::new() };
    let time = *[None, Some(Relation::Process), Some(Relation::Realtime)].choose(rng).unwrap();
    // In this ring, every second edge is an anti-dependency. It may have a gap that a time edge closes.
    let is_ring = nodes == 4 && rng.gen_ratio(3, 4);
    let gap = (is_ring && rng.gen_ratio(1, 2)).then(|| 1 + 2 * rng.gen_range(0..2));
    for from in (0..nodes).filter(|from| is_ring && gap != Some(*from)) {
        let relation = if from % 2 == 0 || rng.gen_ratio(1, 4) {
            Relation::ReadWrite
        } else {
            *PRECEDENCE[..2].choose(rng).unwrap()
        };
        graph.link(from, (from + 1) % nodes, relation);
    }
    let others = if is_ring { rng.gen_range(0..2) } else { rng.gen_range(1..=2 * nodes) };
    for _ in 0..others {
        let from = rng.gen_range(0..nodes);
        let to = rng.gen_range(0..nodes);
        let relation = *PRECEDENCE.choose(rng).unwrap();
        graph.link(from, to, relation);
    }
    if !is_ring && rng.gen_ratio(1, 3) {
        graph.add_fan_out(rng);
    }
    if time == Some(Relation::Process) {
        let random_pair = (rng.gen_range(0..nodes - 1), nodes - 1);
        let (from, to) = gap.map_or(random_pair, |gap| (gap, (gap + 1) % nodes));
        graph.link(from, to, Relation::Process);
    } else if time.is_some() {
        graph.add_realtime(rng, gap);
    }
    (graph, time)
}

/// Collects all simple cycles whose lowest node is `path[0]`. Each is named after the strongest relation of
/// each hop.
fn enumerate_cycles(
    pairs: &RelationsByPair,
    nodes: u32,
    path: &mut Vec<u32>,
    all_cycles: &mut Vec<(BTreeSet<u32>, String)>,
) {
    let strongest = |from: u32, to: u32| {
        let known = pairs.get(&(from, to))?;
        PRECEDENCE.iter().find(|relation| known.contains(relation)).or(known.first()).copied()
    };
    if path.len() > 1 && strongest(path[path.len() - 1], path[0]).is_some() {
        let hops =
            (0..path.len()).map(|index| strongest(path[index], path[(index + 1) % path.len()]).unwrap());
        all_cycles.push((path.iter().copied().collect(), classify(&hops.collect::<Vec<_>>())));
    }
    for next in path[0] + 1..nodes {
        if !path.contains(&next) && strongest(path[path.len() - 1], next).is_some() {
            path.push(next);
            enumerate_cycles(pairs, nodes, path, all_cycles);
            path.pop();
        }
    }
}

fn classify(hops: &[Relation]) -> String {
    let anti: Vec<bool> = hops.iter().map(|hop| *hop == Relation::ReadWrite).collect();
    let has_adjacent = (0..anti.len()).any(|index| anti[index] && anti[(index + 1) % anti.len()]);
    let base = match anti.iter().filter(|anti| **anti).count() {
        0 if hops.contains(&Relation::WriteRead) => "G1c",
        0 => "G0",
        1 => "G-single-item",
        _ if has_adjacent => "G2-item",
        _ => "G-nonadjacent-item",
    };
    let time = [(Relation::Realtime, "-realtime"), (Relation::Process, "-process")];
    let suffix = time.iter().find(|(relation, _)| hops.contains(relation)).map_or("", |(_, suffix)| suffix);
    format!("{base}{suffix}")
}

/// Returns whether anomaly `one` implies `other`, independently of the checker's tables.
fn implies(one: &str, other: &str) -> bool {
    let split = |name: &str| {
        let base = name.trim_end_matches("-process").trim_end_matches("-realtime").to_owned();
        let is_timed = base.len() < name.len();
        (base, is_timed)
    };
    let (one, is_timed) = split(one);
    let (other, is_other_timed) = split(other);
    let ranks = [&["G0", "G1c"][..], &["G-single-item", "G-nonadjacent-item", "G2-item"][..]];
    let is_weaker = ranks.iter().any(|chain| {
        let rank = |name: &str| chain.iter().position(|known| *known == name);
        rank(&one).zip(rank(&other)).is_some_and(|(one, other)| one <= other)
    });
    is_weaker && (!is_timed || is_other_timed)
}

/// Returns the names of the component's cycles, except those that another of its cycles implies.
fn expected_names(component: &Component, all_cycles: &[(BTreeSet<u32>, String)]) -> BTreeSet<String> {
    let present: BTreeSet<String> = all_cycles
        .iter()
        .filter(|(nodes, _)| nodes.is_subset(&component.transactions.iter().copied().collect()))
        .map(|(_, name)| name.clone())
        .collect();
    let is_most_specific =
        |name: &&String| !present.iter().any(|other| other != *name && implies(other, name));
    present.iter().filter(is_most_specific).cloned().collect()
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn all_kinds_of_cycles_are_found_and_no_others() {
    let mut found: BTreeMap<String, u64> = BTreeMap::new();
    let mut acyclic = 0;
    for seed in 0..GRAPHS {
        let mut rng = SmallRng::seed_from_u64(seed);
        let nodes = rng.gen_range(2..=5);
        let (GraphWithPairs { graph, pairs }, time) = random_graph(&mut rng, nodes);
        let mut all_cycles = Vec::new();
        (0..nodes).for_each(|first| enumerate_cycles(&pairs, nodes, &mut vec![first], &mut all_cycles));
        let components = Component::find_all(&graph, PRECEDENCE);
        acyclic += u64::from(components.is_empty());
        let on_cycles: BTreeSet<u32> =
            all_cycles.iter().flat_map(|(nodes, _)| nodes.iter().copied()).collect();
        let in_components: BTreeSet<u32> =
            components.iter().flat_map(|component| component.transactions.clone()).collect();
        assert_eq!(on_cycles, in_components, "seed {seed}: {graph:#?}");
        for component in &components {
            let mut budget = Budget::new(10_000_000);
            let mut search = CycleSearch::new(component, &mut budget);
            let cycles = search.find_all(time);
            assert!(!search.is_exhausted);
            let names: BTreeSet<String> = cycles.iter().map(|cycle| cycle.name.clone()).collect();
            assert_eq!(names, expected_names(component, &all_cycles), "seed {seed}: {pairs:#?}");
            for cycle in &cycles {
                let hops = component.to_graph_ids(&cycle.hops);
                let relations: Vec<Relation> = hops.iter().map(|hop| hop.relation).collect();
                assert_eq!(classify(&relations), cycle.name);
                assert!(
                    hops.iter().all(|hop| pairs[&(hop.from, hop.to)].contains(&hop.relation)),
                    "seed {seed}: {hops:?}"
                );
            }
            names.into_iter().for_each(|name| *found.entry(name).or_default() += 1);
        }
    }
    assert!(acyclic > GRAPHS / 10, "{acyclic} graphs have no cycle");
    assert_eq!(found.len(), 15, "{found:?}");
    assert!(found.values().all(|count| *count > 20), "{found:?}");
}
