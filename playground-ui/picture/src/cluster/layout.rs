//! The seats of all processes, and the walls between the sides of a partition. Clients and services reach all sides, so
//! their messages go around the ends of a wall. `seating` chooses the seats.

use super::area::StageArea;
use super::{Seat, StagePoint};
use trace::ProcessId;

/// Among more processes, every way passes some of them.
const BYPASSED_SEATS_MAX: usize = 12;

#[derive(Debug, Clone, PartialEq, Default)]
pub struct ClusterLayout {
    /// The seats, indexed by process ID.
    pub seats: Vec<Seat>,
    /// The lines between the sides of a partition, from top to bottom.
    pub walls: Vec<(StagePoint, StagePoint)>,
    /// Clients and services stand outside this area.
    pub(super) node_area: StageArea,
    pub(super) width: f64,
}

impl ClusterLayout {
    #[must_use]
    pub fn seat(&self, process: ProcessId) -> Seat {
        self.seats.get(process.index()).copied().unwrap_or_default()
    }

    /// Returns the corner of the way between the centres of two seats, if it isn't straight.
    #[must_use]
    pub fn detour(&self, from: StagePoint, to: StagePoint) -> Option<StagePoint> {
        let is_behind_wall = |corner: &StagePoint| {
            self.walls
                .iter()
                .any(|(wall, _)| [from, to].iter().any(|end| (end.x < wall.x) != (corner.x < wall.x)))
        };
        self.wall_end(from, to).or_else(|| self.bypass(from, to).filter(|corner| !is_behind_wall(corner)))
    }

    /// A way behind another process would seem to end there, so it passes beside it.
    fn bypass(&self, from: StagePoint, to: StagePoint) -> Option<StagePoint> {
        if self.seats.len() > BYPASSED_SEATS_MAX {
            return None;
        }
        let mut others = self.seats.iter().filter(|seat| seat.centre != from && seat.centre != to);
        let Seat { centre, radius, .. } =
            *others.find(|seat| seat.centre.distance_to_segment(from, to) < seat.radius * 0.8)?;
        let scale = (radius + 13.0) / from.distance(to).max(1.0);
        let beside =
            |side: f64| StagePoint::new(centre.x + (to.y - from.y) * side, centre.y - (to.x - from.x) * side);
        // Of two equally short ways, both directions take the one towards the middle, or else the upper or left one.
        let cost = |at: StagePoint| {
            at.distance_to_segment(from, to)
                + at.distance(self.node_area.middle()) / 10.0
                + (at.x + at.y) / 1e3
        };
        let (one, other) = (beside(scale), beside(-scale));
        let both = if cost(one) < cost(other) { [one, other] } else { [other, one] };
        both.into_iter().find(|corner| self.node_area.contains(*corner))
    }

    /// Returns the end of a wall around which the way from or to a client or a service leads.
    fn wall_end(&self, from: StagePoint, to: StagePoint) -> Option<StagePoint> {
        let (outer, node) = if self.node_area.contains(from) { (to, from) } else { (from, to) };
        let ends =
            self.walls.iter().filter(|_| !self.node_area.contains(outer)).filter_map(|(top, bottom)| {
                let fraction = (top.x - outer.x) / (node.x - outer.x);
                let is_hit = (0.01..0.99).contains(&fraction)
                    && (top.y..bottom.y).contains(&outer.towards(node, fraction).y);
                let end = if outer.y < top.y { top } else { bottom };
                is_hit.then_some(((end.x - node.x).abs(), *end))
            });
        ends.min_by(|one, other| one.0.total_cmp(&other.0)).map(|(_, end)| end)
    }

    /// Returns a layout on the way from `earlier` (0) to this one (1).
    #[must_use]
    pub fn blended(&self, earlier: &Self, progress: f64) -> Self {
        let eased = progress * progress * (3.0 - 2.0 * progress);
        let mut layout = self.clone();
        for (seat, old) in layout.seats.iter_mut().zip(&earlier.seats).filter(|(_, old)| old.is_taken()) {
            seat.centre = old.centre.towards(seat.centre, eased);
        }
        layout
    }
}
