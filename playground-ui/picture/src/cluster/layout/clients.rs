//! Moves each client from its lane to a free place beside the node that it calls, on that node's side of a partition.

use super::{ClusterLayout, NAMED_RADIUS_MIN, Seat, SeatPlan};
use crate::cluster::point::crossing;
use crate::data::{LabelArea, order_by};
use crate::{DrawnPoint, DrawnSegment};
use trace::{ProcessId, ProcessKind};

const DIRECTIONS: u8 = 24;
/// The distances from its node at which a client may stand.
const GAPS: [f64; 5] = [46.0, 34.0, 22.0, 14.0, 64.0];
/// A request needs about this much way to be seen.
const GAP_WANTED: f64 = 46.0;
const CLEARANCE: f64 = 9.0;
/// These costs are lengths of a way that would be just as bad.
const COST_OF_WALL: f64 = 300.0;
const COST_OF_DETOUR: f64 = 60.0;

#[derive(Clone, Copy)]
struct ClientHome {
    client: ProcessId,
    /// The node that the client calls.
    home: ProcessId,
}

pub(super) fn move_to_homes(layout: &mut ClusterLayout, plan: &SeatPlan) {
    let clients = plan.members_of(ProcessKind::Client);
    let homes =
        clients.iter().filter_map(|client| Some(ClientHome { client: client.id, home: client.home? }));
    let homes = Vec::from_iter(homes.filter(|ClientHome { home, .. }| layout.nodes.contains(home)));
    // A single node has all clients before it already.
    if layout.nodes.len() < 2 {
        return;
    }
    for (number, one) in homes.iter().enumerate() {
        homes[..number].iter().for_each(|other| swap_if_nearer(layout, *one, *other));
    }
    for ClientHome { client, home } in homes {
        layout.seats[client.index()] = best_place(layout, plan, client, home);
    }
}

fn best_place(layout: &ClusterLayout, plan: &SeatPlan, client: ProcessId, home: ProcessId) -> Seat {
    let own = layout.seat(client);
    let node = layout.seat(home);
    let area = plan.size.area(plan.has_heading);
    let cheapest = |places: &mut dyn Iterator<Item = Seat>| {
        let free = places.filter(|place| is_free(layout, *place, own, area));
        let places = Vec::from_iter([own].into_iter().chain(free));
        places[order_by(places.len(), &|index| cost(layout, places[index], node, own))[0]]
    };
    if has_line_of_nodes(layout) {
        return cheapest(&mut along_lane(layout, own));
    }
    let near = cheapest(&mut around(layout, node, own));
    if cost(layout, near, node, own) < COST_OF_WALL {
        return near;
    }
    // The right side of a wall matters more than a short way, and more than room for the request's label.
    let side = plan.groups.iter().filter(|group| group.contains(&home)).flatten();
    let name = &plan.members.iter().find(|member| member.id == client).expect("a client is a member").name;
    let shapes = [own, Seat::boxed(name, own.radius.min(NAMED_RADIUS_MIN), 0.0)];
    let places = shapes.map(|shape| {
        cheapest(&mut side.clone().flat_map(|other| around(layout, layout.seat(*other), shape)))
    });
    places.into_iter().find(|place| !is_walled_off(layout, *place, node)).unwrap_or(near)
}

/// Returns the places of a client around a node, outside the ring.
fn around(layout: &ClusterLayout, node: Seat, client: Seat) -> impl Iterator<Item = Seat> {
    let turns = (0..DIRECTIONS).map(|step| f64::from(step) / f64::from(DIRECTIONS));
    let places = turns.flat_map(move |turns| GAPS.map(|gap| node.beside(client, turns, gap)));
    places.filter(move |place| is_outside(layout, place.centre, node.centre))
}

/// A wall ends near the ring, but a viewer imagines it going on.
fn is_walled_off(layout: &ClusterLayout, place: Seat, home: Seat) -> bool {
    let way = DrawnSegment::new(place.centre, home.centre);
    let extended = |wall: &DrawnSegment| DrawnSegment::new(wall.from, wall.from.towards(wall.to, 4.0));
    layout.walls.iter().any(|wall| crossing(way, extended(wall)).is_some())
}

fn first_and_last(layout: &ClusterLayout) -> [DrawnPoint; 2] {
    [0, layout.nodes.len() - 1].map(|position| layout.seat(layout.nodes[position]).centre)
}

fn has_line_of_nodes(layout: &ClusterLayout) -> bool {
    let [first, last] = first_and_last(layout);
    layout.nodes.iter().all(|node| layout.seat(*node).centre.distance_to_segment(first, last) < 1.0)
}

/// Returns the places at the same distance from a line of nodes, level with each node and between them.
fn along_lane(layout: &ClusterLayout, own: Seat) -> impl Iterator<Item = Seat> {
    let [first, last] = first_and_last(layout);
    let is_row = (first.y - last.y).abs() < 1.0;
    let steps = 4 * (layout.nodes.len() - 1);
    (0..=steps).map(move |step| {
        let level = first.towards(last, step as f64 / steps as f64);
        own.at(if is_row {
            DrawnPoint::new(level.x, own.centre.y)
        } else {
            DrawnPoint::new(own.centre.x, level.y)
        })
    })
}

/// All seats of a lane have room for its widest client, so any two can swap.
fn swap_if_nearer(layout: &mut ClusterLayout, one: ClientHome, other: ClientHome) {
    let [own, others, home, other_home] =
        [one.client, other.client, one.home, other.home].map(|process| layout.seat(process).centre);
    let squared = |from: DrawnPoint, to| from.distance(to).powi(2);
    if squared(others, home) + squared(own, other_home)
        < squared(own, home) + squared(others, other_home) - 1.0
    {
        layout.seats[one.client.index()].centre = others;
        layout.seats[other.client.index()].centre = own;
    }
}

/// Inside the ring, a client would stand in the way of the nodes' messages.
fn is_outside(layout: &ClusterLayout, place: DrawnPoint, home: DrawnPoint) -> bool {
    let outwards = layout.middle().direction_to(home);
    let step = home.direction_to(place);
    outwards.x * step.x + outwards.y * step.y > -0.5
}

fn is_free(layout: &ClusterLayout, place: Seat, own: Seat, area: LabelArea) -> bool {
    area.contains(place.area())
        && layout.obstacles().all(|other| other == own || other.gap(&place) >= CLEARANCE)
        && layout.walls.iter().all(|wall| place.distance_to_segment(wall.from, wall.to) >= CLEARANCE / 2.0)
}

fn cost(layout: &ClusterLayout, place: Seat, home: Seat, own: Seat) -> f64 {
    let way = DrawnSegment::new(place.centre, home.centre);
    let is_in_way =
        |other: Seat| other != home && other != own && other.distance_to_segment(way.from, way.to) < 4.0;
    let step = way.from.direction_to(way.to);
    // A straight way looks calmer than a slanted one.
    let slant = 8.0 * (step.x * step.y).abs();
    let walls = if is_walled_off(layout, place, home) { COST_OF_WALL } else { 0.0 };
    let detour = if layout.obstacles().any(is_in_way) { COST_OF_DETOUR } else { 0.0 };
    (place.gap(&home) - GAP_WANTED).abs() + slant + walls + detour
}
