//! Tests the cluster view in space: seats, partitions, the shape of a network, dots and picking.

use super::cluster::{at_ms, indexed};
use super::*;
use picture::{
    ArenaPainter, ArenaSize, ClusterIndex, ClusterLayout, ClusterState, ClusterTarget, DrawnPoint,
    DrawnSegment, MessageDot, Playhead, RunColors, SeatPlan, crossing,
};

pub fn cluster_of(counts: [usize; 3], events: Vec<(u64, EventKind)>) -> Trace {
    let kinds = [("n", ProcessKind::Node), ("c", ProcessKind::Client), ("s", ProcessKind::Service)];
    let processes = kinds.into_iter().zip(counts).flat_map(|((letter, kind), count)| {
        (1..=count).map(move |number| ProcessInfo { name: format!("{letter}{number}"), kind })
    });
    Trace { processes: processes.collect(), ..trace_of(events) }
}

pub fn cut(nodes: u32, is_cut: impl Fn(u32, u32) -> bool) -> EventKind {
    let pairs = (0..nodes).flat_map(|from| (0..nodes).map(move |to| (from, to)));
    let links = pairs.filter(|(from, to)| from != to && is_cut(*from, *to));
    let links = links.map(|(from, to)| (ProcessId(from), ProcessId(to))).collect();
    EventKind::FaultStart { fault: FaultId(0), kind: FaultKind::Cut { links } }
}

pub fn layout_of(trace: &Trace, index: &ClusterIndex, width: f64, height: f64) -> ClusterLayout {
    let state = index.state(trace, trace.events.len());
    ClusterLayout::new(&SeatPlan::new(index, &state, ArenaSize::from_pixels(width, height)))
}

pub fn laid_out(trace: &Trace, width: f64) -> (ClusterState, ClusterLayout) {
    let index = indexed(trace);
    (index.state(trace, trace.events.len()), layout_of(trace, &index, width, 340.0))
}

pub fn dots_at(trace: &Trace, layout: &ClusterLayout, ms: u64) -> Vec<MessageDot> {
    let index = indexed(trace);
    let cursor = at_ms(trace, ms);
    let state = index.state(trace, cursor.events);
    let colors = RunColors::new(trace, &index, None);
    ArenaPainter::new(trace, &index, &state, layout, &colors)
        .dots(Playhead { cursor, ..Playhead::default() }, false)
}

/// Returns whether a wall stands between two places.
pub fn is_walled_off(layout: &ClusterLayout, one: DrawnPoint, other: DrawnPoint) -> bool {
    let extended = |wall: &DrawnSegment| DrawnSegment::new(wall.from, wall.from.towards(wall.to, 20.0));
    layout.walls.iter().any(|wall| crossing(DrawnSegment::new(one, other), extended(wall)).is_some())
}

#[test]
fn processes_stay_on_the_arena_and_never_touch() {
    for nodes in [0, 1, 2, 3, 4, 5, 7, 9, 12, 25, 50] {
        for (clients, services, width, sides) in
            [(0, 0, 900.0, 1), (1, 1, 358.0, 2), (1, 0, 300.0, 3), (6, 2, 560.0, 1), (60, 0, 470.0, 2)]
        {
            let split = cut(nodes, |from, to| from * sides / nodes != to * sides / nodes);
            let (state, layout) =
                laid_out(&cluster_of([nodes as usize, clients, services], vec![(1, split)]), width);
            let seats = Vec::from_iter(state.shown().map(|process| layout.seat(process.id)));
            for (position, seat) in seats.iter().enumerate() {
                assert!((seat.half_width..width - seat.half_width).contains(&seat.centre.x), "{seat:?}");
                assert!((seat.radius..340.0 - seat.radius).contains(&seat.centre.y), "{seat:?}");
                assert!(seats[..position].iter().all(|other| seat.gap(other) > 0.0), "{nodes} at {width}");
            }
        }
    }
}

#[test]
fn a_partition_puts_a_wall_between_its_sides_and_messages_end_there() {
    let is_minority = |node: usize| node == 0 || node == 4;
    let split = cut(5, |from, to| is_minority(from as usize) != is_minority(to as usize));
    let trace =
        cluster_of([5, 0, 0], vec![(0, split), (0, send(0, N1, N2)), (10, drop_message(0, DropReason::Cut))]);
    let (state, layout) = laid_out(&trace, 600.0);
    for (one, other) in (0..5).flat_map(|one| (0..one).map(move |other| (one, other))) {
        assert_eq!(
            is_walled_off(&layout, layout.seats[one].centre, layout.seats[other].centre),
            is_minority(one) != is_minority(other)
        );
    }
    assert_eq!(layout.visible_cuts(&state).count(), 0);
    let dot = &dots_at(&trace, &layout, 11)[0];
    assert!(
        dot.is_lost && layout.walls.iter().any(|wall| dot.at.distance_to_segment(wall.from, wall.to) < 4.0)
    );
}

#[test]
fn no_partition_lets_a_node_take_the_seat_of_another() {
    let (_, whole) = laid_out(&cluster_of([5, 0, 0], Vec::new()), 600.0);
    for side in 1..16 {
        let split = cut(5, |from, to| (side >> from) & 1 != (side >> to) & 1);
        let (state, layout) = laid_out(&cluster_of([5, 0, 0], vec![(1, split)]), 600.0);
        for (node, seat) in layout.seats.iter().enumerate() {
            let distance = |other: &usize| whole.seats[*other].centre.distance(seat.centre) as u32;
            assert_eq!((0..5).min_by_key(distance), Some(node), "{side:b}");
        }
        // The partition shows either as walls or as cut links.
        assert_ne!(layout.walls.is_empty(), layout.visible_cuts(&state).count() == 0, "{side:b}");
    }
}

#[test]
fn the_requests_of_clients_go_around_a_wall() {
    for (client, node) in
        (5..8).flat_map(|client| (0..5).map(move |node| (ProcessId(client), ProcessId(node))))
    {
        let split = cut(5, |from, to| (1..3).contains(&from) != (1..3).contains(&to));
        let trace = cluster_of([5, 3, 0], vec![(0, split), (0, send(0, client, node)), (200, deliver(0, 0))]);
        let (_, layout) = laid_out(&trace, 600.0);
        let places = Vec::from_iter((1..200).step_by(4).map(|ms| dots_at(&trace, &layout, ms)[0].at));
        for step in places.windows(2) {
            assert!(
                layout
                    .walls
                    .iter()
                    .all(|wall| crossing(DrawnSegment::new(step[0], step[1]), *wall).is_none()),
                "{client:?} to {node:?}"
            );
        }
    }
}

#[test]
fn nodes_in_front_of_services_stand_in_a_line_and_are_linked_to_those_that_they_call() {
    let trace = cluster_of([3, 0, 3], vec![(0, send(0, N1, ProcessId(3)))]);
    let (state, layout) = laid_out(&trace, 600.0);
    assert_eq!(Vec::from_iter(state.intact_links()), [(N1, ProcessId(3))]);
    assert!(
        layout.seat(N2).centre.distance_to_segment(layout.seats[0].centre, layout.seats[2].centre) < 0.01
    );
}

#[test]
fn a_grid_is_a_shape_in_both_pictures_but_a_later_or_smaller_cut_is_a_fault() {
    let grid = cut(25, |from, to| (from % 5).abs_diff(to % 5) + (from / 5).abs_diff(to / 5) > 1);
    let trace = cluster_of([25, 0, 0], vec![(0, grid.clone())]);
    let (state, layout) = laid_out(&trace, 600.0);
    assert_eq!((state.links.len(), state.cuts.len(), TraceIndex::new(&trace).faults.len()), (40, 0, 0));
    assert_eq!(layout.seats[6].centre, DrawnPoint::new(layout.seats[1].centre.x, layout.seats[5].centre.y));
    for fault in [(1, grid), (0, cut(25, |from, to| from + to == 1)), (0, cut(25, |_, _| true))] {
        assert_eq!(TraceIndex::new(&cluster_of([25, 0, 0], vec![fault])).faults.len(), 1);
    }
}

#[test]
fn a_pointer_picks_a_node_a_message_or_a_link_and_a_line_splits_the_nodes() {
    let trace = cluster_of([3, 0, 0], vec![(0, send(0, N1, N2)), (10, deliver(0, 0))]);
    let (state, layout) = laid_out(&trace, 600.0);
    let dots = dots_at(&trace, &layout, 5);
    let pick = |fraction| {
        layout.pick(&state, &dots, layout.seat(N1).centre.towards(layout.seat(N2).centre, fraction), 14.0)
    };
    let expected =
        [ClusterTarget::Process(N1), ClusterTarget::Link(N1, N2), ClusterTarget::Message(dots[0].flight)];
    assert_eq!(([0.0, 0.3, 0.53].map(pick), pick(1.5)), (expected.map(Some), None));
    let split = |y| layout.split(&state, DrawnPoint::new(0.0, y), DrawnPoint::new(50.0, y));
    assert_eq!((split(180.0), split(1.0)), (Some([vec![N1], vec![N2, ProcessId(2)]]), None));
}

#[test]
fn a_tree_has_its_root_in_the_centre_and_each_leaf_nearest_to_its_parent() {
    let tree = cut(21, |from, to| (from.max(to) - 1) / 4 != from.min(to));
    let (_, layout) = laid_out(&cluster_of([21, 0, 0], vec![(0, tree)]), 600.0);
    assert_eq!(layout.seat(N1).centre.x.round(), 300.0);
    for leaf in 5..21 {
        let distance =
            |parent: &usize| layout.seats[*parent].centre.distance(layout.seats[leaf].centre) as u32;
        assert_eq!((0..5).min_by_key(distance), Some((leaf - 1) / 4));
    }
}
