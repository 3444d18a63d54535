//! Pulls the sides of a partition apart, and draws walls through the gaps between them. The nodes keep their order.

use super::nodes::{NodePattern, bounds, scaled};
use super::route::WALL_GAP;
use super::{ClusterLayout, Seat};
use crate::DrawnPoint;
use crate::cluster::point::DrawnSegment;
use crate::data::{order_by, sorted_by};
use crate::shape::pairs;
use trace::ProcessId;

/// A side moves outwards by this many radii of a node.
const PULL: f64 = 0.9;
/// A wall ends this many radii outside the ring.
const OVERHANG: f64 = 1.5;

/// Nodes in a shape, and sides that alternate along a line or a ring, get no walls. Their cut links are drawn instead.
pub(super) fn pull_apart(layout: &mut ClusterLayout, pattern: &NodePattern, groups: &[Vec<ProcessId>]) {
    let position = |node: &ProcessId| layout.nodes.binary_search(node).expect("a side consists of nodes");
    let sides = Vec::from_iter(groups.iter().map(|group| Vec::from_iter(group.iter().map(position))));
    let is_contiguous = sides.iter().all(|side| side.windows(2).all(|pair| pair[0] + 1 == pair[1]));
    match pattern {
        _ if sides.len() < 2 => {}
        NodePattern::Ring => split_ring(layout, sides),
        NodePattern::Line(..) if is_contiguous => split_line(layout, &sides),
        NodePattern::Line(..) | NodePattern::Shaped(_) => {}
    }
}

fn centres(layout: &ClusterLayout) -> Vec<DrawnPoint> {
    layout.nodes.iter().map(|node| layout.seat(*node).centre).collect()
}

/// Moves the nodes without leaving the room that they had. They shrink only if they would touch.
fn move_nodes(layout: &mut ClusterLayout, places: &[DrawnPoint]) {
    let places = scaled(places, bounds(centres(layout).into_iter()), f64::MAX, 1.0);
    let mut seats =
        Vec::from_iter(layout.nodes.iter().zip(places).map(|(node, place)| layout.seat(*node).at(place)));
    let narrowest = pairs(&seats).map(|(one, other)| one.gap(&other)).fold(f64::MAX, f64::min);
    for seat in &mut seats {
        *seat = seat.grown(-((2.0 - narrowest) / 2.0).clamp(0.0, seat.radius - 1.0));
    }
    for (node, seat) in layout.nodes.iter().zip(seats) {
        layout.seats[node.index()] = seat;
    }
}

fn split_line(layout: &mut ClusterLayout, sides: &[Vec<usize>]) {
    let mut places = centres(layout);
    let radius = layout.seat(layout.nodes[0]).radius;
    let step = places[0].direction_to(places[1]);
    for (number, side) in sides.iter().enumerate() {
        side.iter().for_each(|node| places[*node] = places[*node].moved(step, number as f64 * PULL * radius));
    }
    move_nodes(layout, &places);
    let places = centres(layout);
    for side in &sides[1..] {
        let gap = places[side[0] - 1].towards(places[side[0]], 0.5);
        let end =
            |sign: f64| on_arena(layout, gap, gap.moved(step.turned(), sign * (radius * OVERHANG + 12.0)));
        let wall = DrawnSegment::new(end(-1.0), end(1.0));
        layout.walls.push(wall);
    }
}

fn split_ring(layout: &mut ClusterLayout, sides: Vec<Vec<usize>>) {
    let mut places = centres(layout);
    let count = places.len();
    let sides = in_ring_order(sides, count);
    if !sides.iter().all(|side| side.windows(2).all(|pair| (pair[0] + 1) % count == pair[1])) {
        return;
    }
    let radius = layout.seat(layout.nodes[0]).radius;
    let middle = DrawnPoint::mean(&places);
    for side in &sides {
        let own = DrawnPoint::mean(&Vec::from_iter(side.iter().map(|node| places[*node])));
        side.iter()
            .for_each(|node| places[*node] = places[*node].moved(middle.direction_to(own), PULL * radius));
    }
    move_nodes(layout, &places);
    let places = centres(layout);
    let gap_after = |number: usize| {
        let last = sides[number][sides[number].len() - 1];
        let first = sides[(number + 1) % sides.len()][0];
        places[last].towards(places[first], 0.5)
    };
    let gaps = Vec::from_iter((0..sides.len()).map(gap_after));
    // From the middle of the gaps, walls cross no link within a side. But that point can lie too near to a node.
    let hubs = [0.0, 0.2, 0.4, 0.7, 1.0].map(|share| DrawnPoint::mean(&gaps).towards(middle, share));
    let choices = hubs.map(|hub| walls_from(layout, hub, &gaps, radius));
    let best = order_by(choices.len(), &|choice| -clearance(layout, &choices[choice]).min(5.0))[0];
    layout.walls.clone_from(&choices[best]);
}

/// Sorts the sides clockwise, and begins each one after its widest gap.
fn in_ring_order(mut sides: Vec<Vec<usize>>, count: usize) -> Vec<Vec<usize>> {
    for side in &mut sides {
        let gap_before =
            |index: &usize| (side[*index] + count - side[(index + side.len() - 1) % side.len()]) % count;
        let first = (0..side.len()).rev().max_by_key(gap_before).unwrap_or(0);
        side.rotate_left(first);
    }
    sorted_by(sides, &|side| side[0])
}

fn walls_from(
    layout: &ClusterLayout,
    hub: DrawnPoint,
    gaps: &[DrawnPoint],
    radius: f64,
) -> Vec<DrawnSegment> {
    let end =
        |gap: &DrawnPoint| on_arena(layout, *gap, gap.moved(hub.direction_to(*gap), radius * OVERHANG + 6.0));
    gaps.iter().map(|gap| DrawnSegment::new(hub, end(gap))).collect()
}

/// Shortens a wall that would leave the arena, or run into a client or a service.
fn on_arena(layout: &ClusterLayout, inner: DrawnPoint, outer: DrawnPoint) -> DrawnPoint {
    let area = layout.size.area(false).grown(-WALL_GAP);
    let is_free = |end: &DrawnPoint| {
        area.contains(Seat::default().at(*end).area())
            && layout.obstacles().all(|seat| seat.distance_to_segment(inner, *end) > 2.0)
    };
    (1..=8).rev().map(|eighths| inner.towards(outer, f64::from(eighths) / 8.0)).find(is_free).unwrap_or(inner)
}

fn clearance(layout: &ClusterLayout, walls: &[DrawnSegment]) -> f64 {
    let distances = layout
        .obstacles()
        .flat_map(|seat| walls.iter().map(move |wall| seat.distance_to_segment(wall.from, wall.to)));
    distances.fold(f64::MAX, f64::min)
}
