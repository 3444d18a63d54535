//! The ways between processes. A way bends around any process in between, because it would seem to end there. Clients and
//! services reach all sides of a partition, so their ways also go around its walls.

use super::{ClusterLayout, Flow, Seat};
use crate::DrawnPoint;
use crate::cluster::point::{DrawnSegment, crossing};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use trace::ProcessId;

/// A bent way consists of this many straight pieces.
const PIECES: u8 = 12;
/// The middle of a way may move this far to either side.
const BENDS: [f64; 7] = [10.0, 20.0, 32.0, 46.0, 64.0, 90.0, 125.0];
/// A way passes the end of a wall at this distance.
pub(super) const WALL_GAP: f64 = 10.0;
const CLEARANCE: f64 = 5.0;
/// A way keeps this distance from the outlines at its ends, which leaves room for the ring of a timer.
const END_GAP: f64 = 5.0;

#[derive(Debug, Clone, PartialEq)]
pub struct MessageRoute {
    points: Vec<DrawnPoint>,
}

/// Every frame asks for the same few routes.
#[derive(Debug, Clone, Default)]
pub(super) struct RouteCache(RefCell<BTreeMap<(ProcessId, ProcessId), Rc<MessageRoute>>>);

impl PartialEq for RouteCache {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

pub struct RoutePlace {
    pub point: DrawnPoint,
    /// A step of length 1 along the route.
    pub direction: DrawnPoint,
}

impl RoutePlace {
    /// Returns the point at this distance to the right of the route.
    pub fn aside(&self, distance: f64) -> DrawnPoint {
        self.point.moved(self.direction.turned(), distance)
    }
}

impl MessageRoute {
    fn bent(from: DrawnPoint, middle: DrawnPoint, to: DrawnPoint) -> Self {
        let control = from.towards(to, 0.5).towards(middle, 2.0);
        let at = |share: f64| from.towards(control, share).towards(control.towards(to, share), share);
        Self { points: (0..=PIECES).map(|piece| at(f64::from(piece) / f64::from(PIECES))).collect() }
    }

    /// Returns a way that leaves one tier and enters the next along the flow. `rise` moves its middle across the flow.
    fn swung(from: DrawnPoint, to: DrawnPoint, flow: Flow, rise: f64) -> Self {
        let step = flow.point(to.x - from.x, to.y - from.y);
        let at = |share: f64| {
            let across = step.y * share * share * (3.0 - 2.0 * share) + rise * 4.0 * share * (1.0 - share);
            from.moved(flow.point(step.x * share, across), 1.0)
        };
        Self { points: (0..=PIECES).map(|piece| at(f64::from(piece) / f64::from(PIECES))).collect() }
    }

    pub fn pieces(&self) -> impl Iterator<Item = DrawnSegment> {
        self.points.windows(2).map(|pair| DrawnSegment::new(pair[0], pair[1]))
    }

    pub fn points(&self) -> &[DrawnPoint] {
        &self.points
    }

    pub fn length(&self) -> f64 {
        self.pieces().map(DrawnSegment::length).sum()
    }

    /// Returns the place after this much way.
    pub fn at(&self, mut way: f64) -> RoutePlace {
        let last = self.points.len() - 2;
        for (number, DrawnSegment { from, to }) in self.pieces().enumerate() {
            if way <= from.distance(to) || number == last {
                let direction = from.direction_to(to);
                return RoutePlace { point: from.moved(direction, way), direction };
            }
            way -= from.distance(to);
        }
        unreachable!("a route has at least one piece")
    }

    /// Returns the way up to the first wall.
    pub fn way_to_wall(&self, walls: &[DrawnSegment]) -> Option<f64> {
        let mut way = 0.0;
        for piece in self.pieces() {
            if let Some(share) = walls.iter().filter_map(|wall| crossing(piece, *wall)).reduce(f64::min) {
                return Some(way + share * piece.length());
            }
            way += piece.length();
        }
        None
    }

    pub fn distance(&self, point: DrawnPoint) -> f64 {
        self.pieces().map(|piece| point.distance_to_segment(piece.from, piece.to)).fold(f64::MAX, f64::min)
    }

    fn reversed(mut self) -> Self {
        self.points.reverse();
        self
    }

    /// Drops the part inside the seat at its start, but keeps a little way.
    fn leaving(mut self, seat: Seat) -> Self {
        let mut inside = 0.0;
        let mut outside = (self.length() - 2.0).max(0.0);
        while outside - inside > 0.5 {
            let middle = (inside + outside) / 2.0;
            (inside, outside) = if seat.distance(self.at(middle).point) < END_GAP {
                (middle, outside)
            } else {
                (inside, middle)
            };
        }
        let start = self.at(outside).point;
        let mut way = 0.0;
        let passed = self.pieces().take_while(|piece| {
            way += piece.length();
            way < outside
        });
        let passed = passed.count().min(self.points.len() - 2);
        self.points.splice(..=passed, [start]);
        self
    }
}

impl ClusterLayout {
    pub(crate) fn route(&self, from: ProcessId, to: ProcessId) -> Rc<MessageRoute> {
        let mut routes = self.routes.0.borrow_mut();
        let find =
            || if from <= to { self.find_route(from, to) } else { self.find_route(to, from).reversed() };
        Rc::clone(routes.entry((from, to)).or_insert_with(|| Rc::new(find())))
    }

    /// Requests end where the queue begins, if that lies on their way.
    fn entrance(&self, process: ProcessId, other: DrawnPoint) -> Seat {
        let seat = self.seat(process);
        let tray = self.trays.iter().find(|tray| tray.server == process);
        let entrance = tray.filter(|_| self.tier_flow.is_none()).map(|tray| Seat::covering(tray.area));
        entrance.filter(|tray| tray.distance(other) < seat.distance(other) - 10.0).unwrap_or(seat)
    }

    fn find_route(&self, from: ProcessId, to: ProcessId) -> MessageRoute {
        let start = self.entrance(from, self.seat(to).centre);
        let end = self.entrance(to, self.seat(from).centre);
        if start.centre.distance(end.centre) < 1.0 {
            let above = |turns: f64| start.centre.around(turns, start.radius + END_GAP);
            return MessageRoute::bent(
                above(-0.1),
                start.centre.around(0.0, start.radius + 16.0),
                above(0.1),
            );
        }
        if let Some(flow) = self.tier_flow {
            return self.find_tier_route(start, end, flow).leaving(start).reversed().leaving(end).reversed();
        }
        let straight = MessageRoute { points: vec![start.centre, end.centre] };
        let avoids_walls = !self.nodes.contains(&from)
            || !self.nodes.contains(&to)
            || straight.way_to_wall(&self.walls).is_none();
        let ends = [start, end, self.seat(from), self.seat(to)];
        let mut best = (self.faults_of(&straight, &ends, avoids_walls), straight);
        let curves = self
            .middles(start.centre, end.centre)
            .map(|middle| MessageRoute::bent(start.centre, middle, end.centre));
        // A curve can't always turn sharply enough to pass a wall.
        let corners =
            self.wall_ends().map(|corner| MessageRoute { points: vec![start.centre, corner, end.centre] });
        for route in curves.chain(corners) {
            if best.0 == 0 {
                break;
            }
            let faults = self.faults_of(&route, &ends, avoids_walls);
            if faults < best.0 {
                best = (faults, route);
            }
        }
        best.1.leaving(start).reversed().leaving(end).reversed()
    }

    /// A way within a tier bends with the flow, because names and queues stand on the other sides.
    fn find_tier_route(&self, start: Seat, end: Seat, flow: Flow) -> MessageRoute {
        let step = flow.point(end.centre.x - start.centre.x, end.centre.y - start.centre.y);
        if step.x.abs() < 1.0 {
            let room =
                flow.along(self.size.width - start.centre.x, self.size.height - start.centre.y) - WALL_GAP;
            let bend = (start.radius.max(22.0) + 14.0 + step.y.abs() * 0.12).min(room);
            let middle = start.centre.towards(end.centre, 0.5).moved(flow.point(bend, 0.0), 1.0);
            return MessageRoute::bent(start.centre, middle, end.centre);
        }
        let rises = [0.0].into_iter().chain(BENDS.into_iter().flat_map(|bend| [-bend, bend]));
        let mut routes = rises.map(|rise| MessageRoute::swung(start.centre, end.centre, flow, rise));
        // A request runs through the queue of its server.
        let mut ends = vec![start, end];
        ends.extend(self.trays.iter().map(|tray| Seat::covering(tray.area)));
        let free = routes.find(|route| self.faults_of(route, &ends, false) == 0);
        free.unwrap_or_else(|| MessageRoute::swung(start.centre, end.centre, flow, 0.0))
    }

    /// Returns the middles of bent ways, the slightest first. Of two equal bends, the one towards the middle of the nodes wins.
    fn middles(&self, from: DrawnPoint, to: DrawnPoint) -> impl Iterator<Item = DrawnPoint> {
        let halfway = from.towards(to, 0.5);
        let side = from.direction_to(to).turned();
        let inwards = if self.middle().is_left_of(from, to) { -1.0 } else { 1.0 };
        let bends = BENDS
            .into_iter()
            .flat_map(move |bend| [inwards, -inwards].map(|sign| halfway.moved(side, sign * bend)));
        bends.chain(self.wall_ends())
    }

    /// Returns the points at which a way can pass the walls.
    fn wall_ends(&self) -> impl Iterator<Item = DrawnPoint> {
        self.walls.iter().map(|wall| wall.to.moved(wall.from.direction_to(wall.to), WALL_GAP))
    }

    /// Counts what a way runs into. Leaving the arena is worst, and a wall is worse than a process.
    fn faults_of(&self, route: &MessageRoute, ends: &[Seat], avoids_walls: bool) -> usize {
        let is_hit = |seat: &Seat| {
            route.pieces().any(|piece| seat.distance_to_segment(piece.from, piece.to) < CLEARANCE)
        };
        let hits = self.obstacles().filter(|seat| !ends.contains(seat) && is_hit(seat)).count();
        let arena = self.size.area(false);
        let leaves = route.points.iter().any(|point| !arena.contains(Seat::default().at(*point).area()));
        let crosses_wall = avoids_walls && route.way_to_wall(&self.walls).is_some();
        hits + 3 * usize::from(crosses_wall) + 100 * usize::from(leaves)
    }
}
