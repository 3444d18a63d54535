//! Cycles in what came before what, by the names of Adya's phenomena as Elle has them (Kingsbury, Alvaro, VLDB 2020): for each
//! strongly connected component and each kind of cycle a shortest one. A kind is a small automaton over the
//! relations along the cycle; it is searched breadth first in the product of component and automaton.
//!
//! Two transactions may be related in several ways. A cycle is named by the surest relation between each two of its
//! transactions; a name that only comes of a less sure one is told if it rules out more.

use super::component::{Component, Hop};
use super::cycle_kinds::{
    AntiDependencies, AutomatonState, CyclePattern, STATE_COUNT, all_patterns, cycle_name,
};
use super::graph::{AdjacencyList, Relation};
use super::models::{NameSet, implied_by};
use crate::budget::{Budget, BudgetExhausted};
use std::collections::VecDeque;

/// A cycle, with its name.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Cycle {
    /// `G0`, `G-single-item-realtime`.
    pub name: String,
    /// From each transaction to the next, and from the last to the first.
    pub hops: Vec<Hop>,
}

/// From where a search began.
const NO_PARENT: u32 = u32::MAX;
/// The steps and the depth of the search that looks at path after path.
const ENUMERATION_STEPS_MAX: u64 = 20_000;
const ENUMERATION_DEPTH_MAX: usize = 12;

/// A node of the product that a search came to.
struct ProductNode {
    node: u32,
    state: AutomatonState,
    parent: (u32, u32),
}

/// A search in one component.
pub struct CycleSearch<'a> {
    component: &'a Component,
    budget: &'a mut Budget,
    /// Whether the budget ran out.
    pub is_exhausted: bool,
    /// In which sweep each node of the product was last seen, and from where: a node of the product, and which of its edges.
    seen: Vec<u32>,
    parents: Vec<(u32, u32)>,
    generation: u32,
}

/// A node with a state, as one number.
fn product_index(node: u32, state: AutomatonState) -> usize {
    node as usize * STATE_COUNT + state.index()
}

impl<'a> CycleSearch<'a> {
    /// In this component, by these steps.
    pub fn new(component: &'a Component, budget: &'a mut Budget) -> Self {
        let size = component.outgoing.len() * STATE_COUNT;
        Self {
            component,
            budget,
            is_exhausted: false,
            seen: vec![0; size],
            parents: vec![(0, 0); size],
            generation: 0,
        }
    }

    /// Of every kind that no worse one implies a cycle, first of data alone and then with `time`.
    pub fn find_all(&mut self, time: Option<Relation>) -> Vec<Cycle> {
        let mut cycles: Vec<Cycle> = Vec::new();
        for pattern in all_patterns(time, true) {
            if !implied_anomalies(&cycles).contains(&pattern.name()) {
                cycles.extend(self.find_cycle(pattern));
            }
        }
        if cycles.is_empty() && self.is_exhausted {
            cycles.extend(self.find_any());
        }
        cycles
    }

    /// Cycles whose names come of relations that are not the surest, if `is_news` says that their names matter.
    pub fn find_additional(
        &mut self,
        time: Option<Relation>,
        known: &[Cycle],
        is_informative: impl Fn(&str) -> bool,
    ) -> Vec<Cycle> {
        let mut cycles = known.to_vec();
        for pattern in all_patterns(time, false) {
            let name = pattern.name();
            if !implied_anomalies(&cycles).contains(&name) && is_informative(&name) {
                cycles.extend(self.find_cycle(pattern));
            }
        }
        cycles.split_off(known.len())
    }

    fn find_cycle(&mut self, pattern: CyclePattern) -> Option<Cycle> {
        let starts = self.start_edges(pattern);
        let mut best: Option<Vec<Hop>> = None;
        let mut has_invalid_walk = false;
        for &hop in &starts {
            match self.shortest_walk(pattern, hop.from, hop) {
                Ok(Some(path)) if !self.component.is_valid_cycle(&path, pattern.strongest_only) => {
                    has_invalid_walk = true
                }
                Ok(Some(path)) if best.as_ref().is_none_or(|best| path.len() < best.len()) => {
                    best = Some(path)
                }
                Ok(_) => {}
                Err(BudgetExhausted { .. }) => {
                    self.is_exhausted = true;
                    break;
                }
            }
            if best.as_ref().is_some_and(|best| best.len() == 2) {
                break;
            }
        }
        if best.is_none() && has_invalid_walk {
            best = self.enumerate_paths(pattern, &starts);
        }
        best.map(|hops| Cycle { name: pattern.name(), hops })
    }

    /// Edges from which a cycle of the kind may begin: those that are within a component of the product.
    fn start_edges(&self, pattern: CyclePattern) -> Vec<Hop> {
        let nodes = u32::try_from(self.component.outgoing.len()).unwrap_or(u32::MAX);
        let is_layered =
            matches!(pattern.kind.anti_dependencies, AntiDependencies::One | AntiDependencies::NonAdjacent);
        let edges = self.component.hops().filter(|hop| pattern.allows(hop.relation));
        let product = edges.clone().flat_map(move |hop| layered_edges(hop, nodes, is_layered));
        let components = AdjacencyList::from_edges(nodes * 2, product).components();
        let mut component_of = vec![0_usize; nodes as usize * 2];
        for (index, members) in components.iter().enumerate() {
            members.iter().for_each(|node| component_of[*node as usize] = index + 1);
        }
        let is_start = |hop: &Hop| {
            let to = if is_layered { hop.to + nodes } else { hop.to };
            let component = component_of[hop.from as usize];
            hop.relation == pattern.first_relation()
                && component != 0
                && component == component_of[to as usize]
        };
        edges.filter(is_start).collect()
    }

    /// A shortest closed walk that begins with this hop. What is reached through a helper costs no more than the helper.
    fn shortest_walk(
        &mut self,
        pattern: CyclePattern,
        origin: u32,
        first: Hop,
    ) -> Result<Option<Vec<Hop>>, BudgetExhausted> {
        self.generation += 1;
        let component = self.component;
        let mut queue = VecDeque::from([ProductNode {
            node: first.to,
            state: pattern.initial_state(),
            parent: (NO_PARENT, 0),
        }]);
        while let Some(ProductNode { node, state, parent }) = queue.pop_front() {
            let slot = product_index(node, state);
            if self.seen[slot] == self.generation {
                continue;
            }
            (self.seen[slot], self.parents[slot]) = (self.generation, parent);
            if node == origin {
                if pattern.accepts(state) {
                    return Ok(Some(self.reconstruct_walk(first, slot)));
                }
                continue;
            }
            let current = u32::try_from(slot).unwrap_or(NO_PARENT);
            for (index, hop) in (0_u32..).zip(&component.outgoing[node as usize]) {
                self.budget.step()?;
                let Some(state) = pattern.step(state, hop.relation) else { continue };
                let reached = ProductNode { node: hop.to, state, parent: (current, index) };
                if hop.relation == Relation::FromHelper {
                    queue.push_front(reached);
                } else {
                    queue.push_back(reached);
                }
            }
        }
        Ok(None)
    }

    fn reconstruct_walk(&self, first: Hop, end: usize) -> Vec<Hop> {
        let mut edges: Vec<Hop> = Vec::new();
        let mut slot = end;
        while let (parent, index) = self.parents[slot]
            && parent != NO_PARENT
        {
            slot = parent as usize;
            edges.push(self.component.outgoing[slot / STATE_COUNT][index as usize]);
        }
        edges.push(first);
        edges.reverse();
        self.component.without_helpers(&edges)
    }

    /// Looks at path after path, shorter ones first, up to a depth. For the few cases in which the shortest walk meets
    /// itself, or is not made of the surest relations.
    fn enumerate_paths(&self, pattern: CyclePattern, starts: &[Hop]) -> Option<Vec<Hop>> {
        let mut budget = Budget::new(ENUMERATION_STEPS_MAX);
        let depth = ENUMERATION_DEPTH_MAX.min(self.component.transactions.len());
        for length in 2..=depth {
            for &first in starts {
                for hop in self.component.expand_helpers(first) {
                    let mut path = vec![hop];
                    if self.extend(pattern, pattern.initial_state(), length, &mut path, &mut budget).ok()? {
                        return Some(path);
                    }
                }
            }
        }
        None
    }

    fn extend(
        &self,
        pattern: CyclePattern,
        state: AutomatonState,
        length: usize,
        path: &mut Vec<Hop>,
        budget: &mut Budget,
    ) -> Result<bool, BudgetExhausted> {
        budget.step()?;
        let (origin, current) = (path[0].from, path[path.len() - 1].to);
        if current == origin {
            let is_complete = path.len() == length && pattern.accepts(state);
            return Ok(is_complete && self.component.is_valid_cycle(path, pattern.strongest_only));
        }
        let is_revisit = path[..path.len() - 1].iter().any(|hop| hop.to == current);
        if path.len() == length || is_revisit {
            return Ok(false);
        }
        for &hop in self.component.hops_of(current) {
            let Some(next) = pattern.step(state, hop.relation) else { continue };
            for hop in self.component.expand_helpers(hop) {
                path.push(hop);
                if self.extend(pattern, next, length, path, budget)? {
                    return Ok(true);
                }
                path.pop();
            }
        }
        Ok(false)
    }

    /// Some cycle through the first transaction, when the budget is spent: one there is.
    fn find_any(&mut self) -> Option<Cycle> {
        let component = self.component;
        let mut parents: Vec<Option<Hop>> = vec![None; component.outgoing.len()];
        let mut queue = VecDeque::from([0_u32]);
        while let Some(node) = queue.pop_front() {
            for &hop in component.hops_of(node) {
                if parents[hop.to as usize].is_none() {
                    parents[hop.to as usize] = Some(hop);
                    queue.push_back(hop.to);
                }
            }
        }
        let mut edges = Vec::new();
        let mut node = 0;
        while let Some(hop) = parents[node as usize] {
            edges.push(hop);
            node = hop.from;
            if node == 0 {
                break;
            }
        }
        edges.reverse();
        let hops = component.without_helpers(&edges);
        (hops.len() > 1).then(|| Cycle { name: cycle_name(&hops), hops })
    }
}

/// The edges of a product with two layers: in the second an anti-dependency was just used.
fn layered_edges(hop: Hop, nodes: u32, is_layered: bool) -> impl Iterator<Item = (u32, u32)> + Clone {
    let from = hop.from;
    let pairs = match hop.relation {
        _ if !is_layered => [Some((from, hop.to)), None],
        Relation::ReadWrite => [Some((from, hop.to + nodes)), None],
        Relation::FromHelper => [Some((from, hop.to)), Some((from + nodes, hop.to + nodes))],
        _ => [Some((from, hop.to)), Some((from + nodes, hop.to))],
    };
    pairs.into_iter().flatten()
}

fn implied_anomalies(cycles: &[Cycle]) -> NameSet {
    implied_by(&cycles.iter().map(|cycle| cycle.name.clone()).collect())
}
