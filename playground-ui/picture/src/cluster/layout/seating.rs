//! Divides the arena: clients come first, then the nodes, and then the services with their queues. That order runs to the
//! right or downwards, whichever gives the larger processes.

use super::lane::{Flow, SeatLane};
use super::nodes::{self, NodePattern, bounds};
use super::route::RouteCache;
use super::{ClusterLayout, QueueTray, Seat, SeatMember, SeatPlan, patterns, sides};
use crate::cluster::size::LINE_HEIGHT;
use crate::data::{LabelArea, order_by};
use crate::{DrawnInterval, DrawnPoint};
use trace::ProcessKind;

/// A message between two lanes travels at least this share of the arena, and at most this far.
const WAY_SHARE: f64 = 0.1;
const WAY_MAX: f64 = 130.0;
/// A ring keeps its clients nearer, because its own messages need the attention.
const RING_WAY_MAX: f64 = 44.0;
/// A ring leaves this share of the clients' lane free behind it.
const BEHIND_SHARE: f64 = 0.8;
/// A queue takes one of these shares of the arena. It gives way if the nodes would become small.
const QUEUE_SHARES: [f64; 3] = [0.3, 0.15, 0.0];
const QUEUE_LENGTH_MAX: f64 = 170.0;
const QUEUE_BREADTH: f64 = 44.0;
const LINE_PITCH_MAX: f64 = 190.0;
/// The badges under the lowest nodes take at most this share of the arena.
const BADGES_SHARE_MAX: f64 = 0.25;

struct Seating<'a> {
    plan: &'a SeatPlan,
    flow: Flow,
    area: LabelArea,
    nodes: Vec<&'a SeatMember>,
    clients: SeatLane,
    services: SeatLane,
    pattern: NodePattern,
    queue_share: f64,
}

pub(super) fn arrange(plan: &SeatPlan) -> ClusterLayout {
    let mut area = plan.size.area(plan.has_heading);
    area.height -= (plan.badge_lines as f64 * LINE_HEIGHT).min(area.height * BADGES_SHARE_MAX);
    let has_queues = plan.members.iter().any(|member| member.has_queue);
    let shares = QUEUE_SHARES.into_iter().take(if has_queues { QUEUE_SHARES.len() } else { 1 });
    let seatings =
        shares.flat_map(|share| [Flow::Right, Flow::Down].map(|flow| Seating::new(plan, flow, area, share)));
    let mut seatings = Vec::from_iter(seatings.map(|seating| (seating.fit_nodes(), seating)));
    let best = order_by(seatings.len(), &|index| -seatings[index].1.score(&seatings[index].0))[0];
    let (seats, seating) = seatings.swap_remove(best);
    seating.finish(seats)
}

impl<'a> Seating<'a> {
    fn new(plan: &'a SeatPlan, flow: Flow, area: LabelArea, queue_share: f64) -> Self {
        let nodes = plan.members_of(ProcessKind::Node);
        let [clients, services] =
            [ProcessKind::Client, ProcessKind::Service].map(|kind| plan.members_of(kind));
        let is_tier = (2..=4).contains(&nodes.len()) && services.len() >= nodes.len();
        let [clients, services] = [clients, services].map(|members| SeatLane::new(&members, flow, area));
        let ids = Vec::from_iter(nodes.iter().map(|node| node.id));
        let pattern = match patterns::shaped(&ids, &plan.links) {
            // Nodes in front of their services stand level with them.
            _ if is_tier => NodePattern::Line(flow, services.pitch()),
            _ if plan.is_chain || nodes.len() <= 2 => NodePattern::Line(flow, LINE_PITCH_MAX),
            Some(points) if patterns::is_line(&points) => NodePattern::Line(flow, LINE_PITCH_MAX),
            Some(points) => NodePattern::Shaped(points),
            None => NodePattern::Ring,
        };
        Self { plan, flow, area, nodes, clients, services, pattern, queue_share }
    }

    fn length(&self) -> f64 {
        self.flow.along(self.area.width, self.area.height)
    }

    const fn is_line(&self) -> bool {
        matches!(self.pattern, NodePattern::Line(..))
    }

    /// Returns the length of the queues in front of one kind of process. Only lanes and lines have room to set aside.
    fn queue_length(&self, kind: ProcessKind) -> f64 {
        let has_queue = self.plan.members_of(kind).iter().any(|member| member.has_queue);
        let is_in_front = kind == ProcessKind::Service || self.is_line();
        if has_queue && is_in_front { (self.length() * self.queue_share).min(QUEUE_LENGTH_MAX) } else { 0.0 }
    }

    /// Returns the room that is needed before the nodes, with ways of this length.
    fn depth_before(&self, way: f64) -> f64 {
        self.clients.depth_with_way(way) + self.queue_length(ProcessKind::Node)
    }

    /// Returns the room that is needed after the nodes, with ways of this length.
    fn depth_after(&self, way: f64) -> f64 {
        // Clients go around a ring to their nodes, so they need room behind it too.
        let has_round_trip =
            self.pattern == NodePattern::Ring && self.services.is_empty() && self.plan.has_moving_clients();
        let behind = if has_round_trip { self.clients.depth() * BEHIND_SHARE } else { 0.0 };
        behind + self.services.depth_with_way(way) + self.queue_length(ProcessKind::Service)
    }

    fn way_min(&self) -> f64 {
        self.length() * if self.is_line() { WAY_SHARE } else { WAY_SHARE / 2.0 }
    }

    fn fit_nodes(&self) -> Vec<Seat> {
        let before = self.depth_before(self.way_min());
        let after = self.depth_after(self.way_min());
        let corner = DrawnPoint::new(self.area.x, self.area.y).moved(self.flow.point(before, 0.0), 1.0);
        let size = DrawnPoint::new(self.area.width, self.area.height)
            .moved(self.flow.point(before + after, 0.0), -1.0);
        nodes::fit(&self.nodes, &self.pattern, LabelArea::new(corner.x, corner.y, size.x, size.y))
    }

    /// Large processes count most, and then long queues and long ways for the messages.
    fn score(&self, seats: &[Seat]) -> f64 {
        let radius = seats.first().map_or(0.0, |seat| seat.radius);
        let lanes: f64 = [&self.clients, &self.services].into_iter().filter_map(SeatLane::radius).sum();
        let spacing = if let [one, other, ..] = seats { one.gap(other).min(120.0) } else { 0.0 };
        let has_lanes = !self.clients.is_empty() || !self.services.is_empty();
        let way = if has_lanes { self.way(seats).min(80.0) } else { 0.0 };
        radius.min(30.0) + lanes * 0.4 + spacing / 25.0 + way / 12.0 + self.queue_share * 60.0
    }

    /// Returns where the nodes begin and end along the flow.
    fn extent(&self, seats: &[Seat]) -> DrawnInterval {
        let corners =
            seats.iter().map(Seat::area).flat_map(|area| [(area.x, area.y), (area.right(), area.bottom())]);
        let own = bounds(corners.map(|(x, y)| self.flow.point(x, y)));
        DrawnInterval::new(own.x, own.right())
    }

    /// Returns the distance between the nodes and each lane.
    fn way(&self, seats: &[Seat]) -> f64 {
        let extent = self.extent(seats);
        let before = self.depth_before(0.0);
        let after = self.depth_after(0.0);
        let lanes =
            [&self.clients, &self.services].into_iter().filter(|lane| !lane.is_empty()).count().max(1);
        let spare = self.length() - extent.length() - before - after - self.word_room();
        let way_max = if self.is_line() { WAY_MAX } else { RING_WAY_MAX };
        (spare / lanes as f64).min(way_max).max(self.way_min().min(spare.max(0.0) / lanes as f64))
    }

    /// The processes at the end of the flow need room for a word below them.
    fn word_room(&self) -> f64 {
        if self.flow == Flow::Down && self.length() > 150.0 { 16.0 } else { 0.0 }
    }

    fn finish(&self, mut node_seats: Vec<Seat>) -> ClusterLayout {
        let way = self.way(&node_seats);
        let extent = self.extent(&node_seats);
        let before = self.depth_before(way);
        let after = self.depth_after(way);
        let spare = (self.length() - extent.length() - before - after - self.word_room()).max(0.0);
        // Clients go around a ring to their nodes, so the ring itself takes the middle.
        let lead =
            if self.is_line() { spare / 2.0 } else { ((spare + after - before) / 2.0).clamp(0.0, spare) };
        let first = self.flow.along(self.area.x, self.area.y) + lead;
        let shift = self.flow.point(first + before - extent.from, 0.0);
        node_seats.iter_mut().for_each(|seat| seat.centre = seat.centre.moved(shift, 1.0));
        let mut layout = ClusterLayout {
            size: self.plan.size,
            seats: vec![Seat::default(); self.plan.process_count],
            plates: vec![Seat::default(); self.plan.process_count],
            walls: Vec::new(),
            trays: Vec::new(),
            bands: Vec::new(),
            tier_flow: None,
            nodes: self.nodes.iter().map(|node| node.id).collect(),
            routes: RouteCache::default(),
        };
        self.nodes.iter().zip(node_seats).for_each(|(node, seat)| layout.seats[node.id.index()] = seat);
        self.place_lanes(&mut layout, first, first + before + extent.length() + after);
        sides::pull_apart(&mut layout, &self.pattern, &self.plan.groups);
        self.plan
            .members
            .iter()
            .filter(|member| member.has_queue)
            .for_each(|server| self.add_tray(&mut layout, server));
        layout
    }

    /// A lane is centred on the nodes, as far as the arena allows.
    fn place_lanes(&self, layout: &mut ClusterLayout, start: f64, end: f64) {
        let own = bounds(self.nodes.iter().map(|node| layout.seat(node.id).centre)).middle();
        for (lane, start) in [(&self.clients, start), (&self.services, end - self.services.depth())] {
            let low = self.flow.across(self.area.x, self.area.y);
            let breadth = self.flow.across(self.area.width, self.area.height);
            let spare = (breadth - lane.breadth()).max(0.0) / 2.0;
            let wish = if self.nodes.is_empty() {
                0.0
            } else {
                self.flow.across(own.x, own.y) - (low + breadth / 2.0)
            };
            lane.place(&mut layout.seats, start, low + breadth / 2.0 + wish.clamp(-spare, spare));
        }
    }

    /// A queue stands where the requests come from. Beside a ring, it takes any free place, or none.
    fn add_tray(&self, layout: &mut ClusterLayout, server: &SeatMember) {
        let seat = layout.seat(server.id);
        let reserved = self.queue_length(server.kind);
        let breadth =
            self.flow.across(2.0 * seat.half_width, 2.0 * seat.radius).clamp(QUEUE_BREADTH / 2.0, 64.0);
        let sizes = [(reserved - 4.0, breadth), (56.0, QUEUE_BREADTH * 0.7), (36.0, QUEUE_BREADTH / 2.0)];
        let directions = [0.0, 0.5, 0.25, 0.75].map(|turn| (self.flow.upstream() + turn) % 1.0);
        let trays = sizes.into_iter().filter(|size| size.0 > 0.0).flat_map(|(length, breadth)| {
            directions.map(|turns| {
                let size = if turns % 0.5 == 0.0 { Flow::Down } else { Flow::Right }.point(length, breadth);
                let area =
                    seat.beside(Seat::covering(LabelArea::new(0.0, 0.0, size.x, size.y)), turns, 4.0).area();
                QueueTray { server: server.id, area, turns }
            })
        });
        let is_free = |tray: &QueueTray| {
            self.area.contains(tray.area)
                && layout.obstacles().all(|other| other.gap(&Seat::covering(tray.area)) >= 2.0)
        };
        let tray = trays.into_iter().find(is_free);
        layout.trays.extend(tray);
    }
}
