//! Tests limits, resumption and interruption on a grid, whose counts are easy to calculate. The crate `models`
//! tests the reductions and the published counts.

#![cfg(test)]

use search::{Model, PropertyKind, Search, SearchCounts, SearchOptions, SearchStatus};

const SIDE: u8 = 3;
/// The grid has 4 × 4 points and 2 × 3 × 4 edges, and its far corner is 6 steps away.
const ALL: SearchCounts = SearchCounts { unique: 16, generated: 25, depth: 7 };
const UNREDUCED: SearchOptions = SearchOptions {
    sleep_sets: false,
    symmetry: false,
    states_max: u64::MAX,
    depth_max: u32::MAX,
    stops_at_violation: true,
};

/// An action increments one of two coordinates. Each property has a discovery at one point.
#[derive(Default)]
struct GridWalk {
    properties: Vec<(PropertyKind, [u8; 2])>,
    expanded: u64,
    is_interrupted: bool,
}

impl Model for GridWalk {
    type State = [u8; 2];
    type Action = usize;

    fn properties(&self) -> Vec<PropertyKind> {
        self.properties.iter().map(|(kind, _)| *kind).collect()
    }

    fn actions(&mut self, _state: &[u8; 2], actions: &mut Vec<usize>) {
        self.expanded += 1;
        actions.extend([0, 1]);
    }

    fn next_state(&mut self, state: &[u8; 2], axis: usize) -> Option<[u8; 2]> {
        let mut next = *state;
        next[axis] += 1;
        (next[axis] <= SIDE).then_some(next)
    }

    fn holds(&mut self, property: usize, state: &[u8; 2]) -> bool {
        let (kind, point) = self.properties[property];
        (*state == point) == (kind == PropertyKind::Sometimes)
    }

    fn commute(&self, a: usize, b: usize) -> bool {
        a != b
    }

    fn is_interrupted(&self) -> bool {
        self.is_interrupted
    }
}

fn start(properties: &[(PropertyKind, [u8; 2])], options: SearchOptions) -> Search<GridWalk> {
    Search::new(GridWalk { properties: properties.to_vec(), ..GridWalk::default() }, [0, 0], options)
}

fn finish(options: SearchOptions) -> (SearchStatus, SearchCounts) {
    let mut search = start(&[], options);
    (search.run(u64::MAX), search.counts())
}

#[test]
fn ignored_actions_are_not_counted() {
    assert_eq!(finish(UNREDUCED), (SearchStatus::Complete, ALL));
}

#[test]
fn sleep_sets_reach_each_point_of_a_grid_once() {
    assert_eq!(finish(SearchOptions::default()).1, SearchCounts { generated: 16, ..ALL });
}

#[test]
fn limits_that_cut_nothing_off_leave_the_search_complete() {
    let options = SearchOptions { states_max: 16, depth_max: 6, ..UNREDUCED };
    assert_eq!(finish(options), (SearchStatus::Complete, ALL));
}

#[test]
fn a_limit_on_states_is_exact() {
    for states_max in 0..16 {
        let (status, counts) = finish(SearchOptions { states_max, ..UNREDUCED });
        assert_eq!((status, counts.unique), (SearchStatus::Bounded, states_max.max(1)));
    }
}

#[test]
fn states_at_the_depth_limit_are_judged_and_those_beyond_it_are_not() {
    let properties = [(PropertyKind::Sometimes, [0, 2]), (PropertyKind::Always, [3, 0])];
    let mut search = start(&properties, SearchOptions { depth_max: 2, ..UNREDUCED });
    assert_eq!(search.run(u64::MAX), SearchStatus::Bounded);
    assert_eq!(search.counts(), SearchCounts { unique: 6, generated: 7, depth: 3 });
    assert_eq!((search.discovery(0), search.discovery(1)), (Some(vec![1, 1]), None));
}

#[test]
fn a_state_at_the_depth_limit_is_not_at_rest() {
    let options = SearchOptions { depth_max: 2, ..UNREDUCED };
    let mut search = start(&[(PropertyKind::Eventually, [1, 1])], options);
    assert_eq!((search.run(u64::MAX), search.states_at_rest()), (SearchStatus::Bounded, 0));
}

#[test]
fn eventually_is_judged_only_where_every_action_is_ignored() {
    let properties = [(PropertyKind::Eventually, [3, 2]), (PropertyKind::Eventually, [3, 3])];
    let mut search = start(&properties, UNREDUCED);
    assert_eq!((search.run(u64::MAX), search.states_at_rest()), (SearchStatus::Violated, 1));
    assert_eq!((search.discovery(0), search.discovery(1)), (None, Some(vec![0, 0, 0, 1, 1, 1])));
}

#[test]
fn a_violation_in_the_initial_state_has_an_empty_path() {
    let mut search = start(&[(PropertyKind::Always, [0, 0])], UNREDUCED);
    assert_eq!((search.run(0), search.discovery(0)), (SearchStatus::Violated, Some(vec![])));
}

#[test]
fn a_search_can_continue_after_a_violation() {
    let properties = [(PropertyKind::Always, [1, 0]), (PropertyKind::Always, [1, 2])];
    let mut stopping = start(&properties, UNREDUCED);
    assert_eq!([stopping.run(u64::MAX), stopping.run(u64::MAX)], [SearchStatus::Violated; 2]);
    assert_eq!((stopping.discovery(0), stopping.discovery(1)), (Some(vec![0]), None));

    let mut continuing = start(&properties, SearchOptions { stops_at_violation: false, ..UNREDUCED });
    assert_eq!((continuing.run(u64::MAX), continuing.counts()), (SearchStatus::Complete, ALL));
    assert_eq!((continuing.discovery(0), continuing.discovery(1)), (Some(vec![0]), Some(vec![0, 1, 1])));
}

#[test]
fn a_call_expands_at_most_the_requested_states() {
    let mut search = start(&[], UNREDUCED);
    for (states, expanded) in [(0, 0), (1, 1), (5, 6), (9, 15)] {
        assert_eq!((search.run(states), search.model().expanded), (SearchStatus::Running, expanded));
    }
    assert_eq!((search.run(1), search.counts()), (SearchStatus::Complete, ALL));
    assert_eq!(search.run(1), SearchStatus::Complete);
    assert_eq!(search.into_model().expanded, 16);
}

#[test]
fn an_interrupted_search_returns_after_one_state_and_can_resume() {
    let mut search = start(&[], UNREDUCED);
    search.run(2);
    search.model_mut().is_interrupted = true;
    assert_eq!((search.run(u64::MAX), search.model().expanded), (SearchStatus::Running, 3));
    search.model_mut().is_interrupted = false;
    assert_eq!((search.run(u64::MAX), search.counts()), (SearchStatus::Complete, ALL));
}

#[test]
fn an_interruption_in_the_last_state_is_reported_before_the_verdict() {
    let mut search = start(&[], UNREDUCED);
    search.run(15);
    search.model_mut().is_interrupted = true;
    assert_eq!([search.run(u64::MAX), search.run(u64::MAX)], [SearchStatus::Running, SearchStatus::Complete]);
}
