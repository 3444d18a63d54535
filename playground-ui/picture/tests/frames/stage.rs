//! Tests the cluster view in space: seats, partitions, the shape of a network, dots and picking.

use super::cluster::{at_ms, indexed};
use super::*;
use picture::{ClusterLayout, ClusterState, ClusterTarget, Playhead, StagePoint, StageSize, message_dots};

pub fn cluster_of(counts: [usize; 3], events: Vec<(u64, EventKind)>) -> Trace {
    let kinds = [ProcessKind::Node, ProcessKind::Client, ProcessKind::Service].into_iter().zip(counts);
    let processes =
        kinds.flat_map(|(kind, count)| vec![ProcessInfo { name: "name".to_owned(), kind }; count]);
    Trace { processes: processes.collect(), ..trace_of(events) }
}

pub fn cut(nodes: u32, is_cut: impl Fn(u32, u32) -> bool) -> EventKind {
    let pairs = (0..nodes).flat_map(|from| (0..nodes).map(move |to| (from, to)));
    let links = pairs.filter(|(from, to)| from != to && is_cut(*from, *to));
    let links = links.map(|(from, to)| (ProcessId(from), ProcessId(to))).collect();
    EventKind::FaultStart { fault: FaultId(0), kind: FaultKind::Cut { links } }
}

fn paused_at(trace: &Trace, ms: u64) -> Playhead {
    Playhead { cursor: at_ms(trace, ms), ..Playhead::default() }
}

pub fn staged(trace: &Trace, width: f64) -> (ClusterState, ClusterLayout) {
    let index = indexed(trace);
    let state = index.state(trace, trace.events.len());
    let layout = ClusterLayout::new(&index, &state, StageSize::from_pixels(width, 360.0), &[]);
    (state, layout)
}

#[test]
fn processes_stay_on_the_stage_and_never_overlap() {
    for nodes in [0, 1, 2, 3, 4, 5, 9, 12, 25, 50] {
        for (clients, services, width, minority) in
            [(0, 0, 900.0, 0), (1, 1, 358.0, 2), (6, 2, 560.0, 0), (60, 0, 470.0, 1)]
        {
            let split = cut(nodes, |from, to| (from < minority) != (to < minority));
            let (_, layout) =
                staged(&cluster_of([nodes as usize, clients, services], vec![(1, split)]), width);
            for (position, seat) in layout.seats.iter().enumerate() {
                assert!((seat.half_width..width - seat.half_width).contains(&seat.centre.x), "{seat:?}");
                assert!((seat.radius..360.0 - seat.radius).contains(&seat.centre.y), "{seat:?}");
                for other in &layout.seats[..position] {
                    assert!(
                        seat.centre.distance(other.centre) > seat.radius + other.radius,
                        "{nodes} at {width}"
                    );
                }
            }
        }
    }
}

#[test]
fn a_partition_puts_a_wall_between_its_sides_and_messages_end_there() {
    let split = cut(5, |from, to| from % 2 != to % 2);
    let trace =
        cluster_of([5, 0, 0], vec![(0, split), (0, send(0, N1, N2)), (10, drop_message(0, DropReason::Cut))]);
    let (state, layout) = staged(&trace, 600.0);
    let wall = layout.walls[0].0.x;
    assert!(layout.seats.windows(2).all(|pair| (pair[0].centre.x < wall) != (pair[1].centre.x < wall)));
    assert_eq!(layout.visible_cuts(&state).count(), 0);
    let dot = message_dots(&trace, &indexed(&trace), &layout, paused_at(&trace, 11), false)[0];
    assert!(dot.is_lost && (dot.at.x - wall).abs() < 0.01);
}

#[test]
fn the_requests_of_clients_go_around_a_wall() {
    for (client, node) in
        (5..8).flat_map(|client| (0..5).map(move |node| (ProcessId(client), ProcessId(node))))
    {
        let split = cut(5, |from, to| from % 2 != to % 2);
        let trace = cluster_of([5, 3, 0], vec![(0, split), (0, send(0, client, node)), (200, deliver(0, 0))]);
        let ((_, layout), index) = (staged(&trace, 600.0), indexed(&trace));
        let top = layout.walls[0].0;
        let places =
            (1..200).map(|ms| message_dots(&trace, &index, &layout, paused_at(&trace, ms), false)[0].at);
        for at in places.filter(|at| at.y > top.y) {
            assert_eq!(at.x < top.x, layout.seat(node).centre.x < top.x, "{client:?} to {node:?}");
        }
    }
}

#[test]
fn nodes_that_only_talk_to_services_stand_in_a_line_and_are_linked_to_them() {
    let trace = cluster_of([3, 0, 3], vec![(0, send(0, N1, ProcessId(3)))]);
    let (mut state, layout) = staged(&trace, 600.0);
    state.show_all_links();
    assert_eq!(Vec::from_iter(state.links), [(N1, ProcessId(3))]);
    assert!(layout.seats[..3].iter().all(|seat| seat.centre.x == layout.seat(N1).centre.x));
    assert!(!staged(&cluster_of([3, 0, 3], vec![(0, send(0, N1, N2))]), 600.0).0.is_tier);
}

#[test]
fn a_grid_is_a_shape_in_both_pictures_but_a_later_or_smaller_cut_is_a_fault() {
    let grid = cut(25, |from, to| (from % 5).abs_diff(to % 5) + (from / 5).abs_diff(to / 5) > 1);
    let trace = cluster_of([25, 0, 0], vec![(0, grid.clone())]);
    let (state, layout) = staged(&trace, 600.0);
    assert_eq!((state.links.len(), state.cuts.len(), TraceIndex::new(&trace).faults.len()), (40, 0, 0));
    assert_eq!(layout.seats[6].centre, StagePoint::new(layout.seats[1].centre.x, layout.seats[5].centre.y));
    for fault in [(1, grid), (0, cut(25, |from, to| from + to == 1)), (0, cut(25, |_, _| true))] {
        assert_eq!(TraceIndex::new(&cluster_of([25, 0, 0], vec![fault])).faults.len(), 1);
    }
}

#[test]
fn a_pointer_picks_a_node_a_message_or_a_link_and_a_line_splits_the_nodes() {
    let trace = cluster_of([3, 0, 0], vec![(0, send(0, N1, N2)), (10, deliver(0, 0))]);
    let (mut state, layout) = staged(&trace, 600.0);
    state.show_all_links();
    let dots = message_dots(&trace, &indexed(&trace), &layout, paused_at(&trace, 5), false);
    let pick = |fraction| {
        layout.pick(&state, &dots, layout.seat(N1).centre.towards(layout.seat(N2).centre, fraction), 14.0)
    };
    let expected =
        [ClusterTarget::Process(N1), ClusterTarget::Link(N1, N2), ClusterTarget::Message(dots[0].flight)];
    assert_eq!(([0.0, 0.25, 0.5].map(pick), pick(1.5)), (expected.map(Some), None));
    let split = |y| layout.split(&state, StagePoint::new(0.0, y), StagePoint::new(50.0, y));
    assert_eq!((split(180.0), split(1.0)), (Some([vec![N1], vec![N2, ProcessId(2)]]), None));
}

#[test]
fn a_tree_has_its_root_in_the_centre_and_each_leaf_nearest_to_its_parent() {
    let tree = cut(21, |from, to| (from.max(to) - 1) / 4 != from.min(to));
    let (_, layout) = staged(&cluster_of([21, 0, 0], vec![(0, tree)]), 600.0);
    assert_eq!(layout.seat(N1).centre.x.round(), 300.0);
    for leaf in 5..21 {
        let distance =
            |parent: &usize| layout.seats[*parent].centre.distance(layout.seats[leaf].centre) as u32;
        assert_eq!((0..5).min_by_key(distance), Some((leaf - 1) / 4));
    }
}
