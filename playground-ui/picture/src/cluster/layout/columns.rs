//! Seats a system in tiers of equal size that fill the arena, also the empty ones. So a page can put a control into each
//! tier, and no tier moves when another one changes. The page draws the bands and their titles.

use super::lane::Flow;
use super::route::RouteCache;
use super::tiers::{NamePlace, place_plate};
use super::{ClusterLayout, QueueTray, Seat, SeatMember, SeatPlan};
use crate::DrawnPoint;
use crate::cluster::size::LINE_HEIGHT;
use crate::data::LabelArea;
use crate::path::SvgPath;
use trace::{ProcessId, ProcessKind};

const RADIUS_MAX: f64 = 33.0;
const RADIUS_MIN: f64 = 7.0;
/// Neighbours in a tier stand at most this far apart.
const PITCH_MAX: f64 = 140.0;
/// An upright tier with more processes has their texts below them.
const BESIDE_MAX: usize = 2;
const BESIDE_WIDTH: f64 = 62.0;
const QUEUE_LENGTH_MAX: f64 = 96.0;

struct ColumnGrid<'a> {
    plan: &'a SeatPlan,
    flow: Flow,
    /// The size of a tier along the flow, and across it.
    depth: f64,
    breadth: f64,
}

impl ClusterLayout {
    /// Every process of the plan must have a tier and a shape.
    #[must_use]
    pub fn in_equal_tiers(plan: &SeatPlan, is_upright: bool) -> Self {
        let grid = ColumnGrid::new(plan, is_upright);
        let mut layout = Self {
            size: plan.size,
            seats: vec![Seat::default(); plan.process_count],
            plates: vec![Seat::default(); plan.process_count],
            walls: Vec::new(),
            trays: Vec::new(),
            bands: Vec::new(),
            tier_flow: Some(grid.flow),
            nodes: plan.members_of(ProcessKind::Node).iter().map(|node| node.id).collect(),
            routes: RouteCache::default(),
        };
        for tier in 0..plan.tier_titles.len() {
            let members = Vec::from_iter(plan.members.iter().filter(|member| member.tier == Some(tier)));
            grid.seat_tier(&mut layout, tier, &members);
        }
        layout
    }

    /// Returns the outline of the link between two processes, as path data.
    #[must_use]
    pub fn link_outline(&self, from: ProcessId, to: ProcessId) -> String {
        let mut path = SvgPath::default();
        path.polyline(self.route(from, to).points().iter().copied());
        path.into_data()
    }
}

impl SeatPlan {
    /// Returns where [`ClusterLayout::in_equal_tiers`] would seat the only process of a tier.
    #[must_use]
    pub fn lone_seat(&self, tier: usize, is_upright: bool) -> Seat {
        ColumnGrid::new(self, is_upright).seat(tier, 0, 1)
    }
}

impl<'a> ColumnGrid<'a> {
    fn new(plan: &'a SeatPlan, is_upright: bool) -> Self {
        let flow = if is_upright { Flow::Down } else { Flow::Right };
        let depth = flow.along(plan.size.width, plan.size.height) / plan.tier_titles.len() as f64;
        Self { plan, flow, depth, breadth: flow.across(plan.size.width, plan.size.height) }
    }

    fn names(&self, count: usize) -> NamePlace {
        if self.flow == Flow::Down && count <= BESIDE_MAX { NamePlace::Beside } else { NamePlace::Below }
    }

    fn pitch(&self, count: usize) -> f64 {
        (self.breadth / count as f64).min(PITCH_MAX)
    }

    fn seat(&self, tier: usize, rank: usize, count: usize) -> Seat {
        let cell = self.flow.point(self.depth, self.pitch(count));
        let (radius, texts) = match self.names(count) {
            NamePlace::Beside => (
                (cell.y * 0.31).min((cell.x - BESIDE_WIDTH) / 2.0 - 3.0),
                DrawnPoint::new(BESIDE_WIDTH * 0.4, 0.0),
            ),
            _ => {
                let lines = if cell.y > 90.0 && count > 1 {
                    3.0
                } else if cell.y > 62.0 {
                    2.0
                } else {
                    1.2
                };
                let width_share = self.flow.along(0.2, 0.36);
                let radius =
                    ((cell.y - lines * LINE_HEIGHT - 4.0) / 2.0).min(cell.x * width_share).min(cell.y * 0.27);
                (radius, DrawnPoint::new(0.0, LINE_HEIGHT * self.flow.along(0.8, 0.5)))
            }
        };
        let aside = (rank as f64 - (count - 1) as f64 / 2.0) * self.pitch(count);
        let middle = self.flow.point((tier as f64 + 0.5) * self.depth, self.breadth / 2.0 + aside);
        Seat::shaped(radius.clamp(RADIUS_MIN, RADIUS_MAX)).at(middle.moved(texts, -1.0))
    }

    fn seat_tier(&self, layout: &mut ClusterLayout, tier: usize, members: &[&SeatMember]) {
        let names = self.names(members.len());
        for (rank, member) in members.iter().enumerate() {
            let seat = self.seat(tier, rank, members.len());
            let mut plate = Seat::plate(&member.name, self.plan.size.plate_font(seat.radius));
            if member.name.is_empty() {
                // The words take the place of the name.
                plate.radius = 0.5;
                plate.half_width = BESIDE_WIDTH / 2.0;
            }
            layout.seats[member.id.index()] = seat;
            layout.plates[member.id.index()] = place_plate(plate, seat, names);
            if member.has_queue {
                layout.trays.push(self.tray(member.id, seat, members.len()));
            }
        }
    }

    /// An upright tier is low, so the queue of its only process stands on its left.
    fn tray(&self, server: ProcessId, seat: Seat, count: usize) -> QueueTray {
        let flow = if count == 1 { Flow::Right } else { self.flow };
        let room = if flow == self.flow {
            self.depth - 2.0 * seat.radius - 8.0
        } else {
            seat.centre.x - seat.radius - 8.0
        };
        let size = flow.point(room.clamp(12.0, QUEUE_LENGTH_MAX), (2.0 * seat.radius).max(16.0));
        let turns = flow.upstream();
        let area = seat.beside(Seat::covering(LabelArea::new(0.0, 0.0, size.x, size.y)), turns, 3.0).area();
        QueueTray { server, area, turns }
    }
}
