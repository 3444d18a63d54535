//! Gives every process a seat: nodes on a circle or in the shape of their network, clients before them and services after
//! them. In a partition, each side gets a circle of its own. A low stage also tries flatter arrangements, and takes the one
//! that shows the most text.
//!
//! Architecture Invariant: the seats of the nodes don't depend on whom the clients call.

use super::area::StageArea;
use super::patterns::{circle, funnel, line, ranks, shaped};
use super::seat::{NAMED_BADGE_RADIUS_MIN, half_name_width, share_row_room};
use super::strips::{BODY_HEIGHT, SeatStrip};
use super::views::TextNeeds;
use super::{
    ClusterIndex, ClusterLayout, ClusterState, ProcessPicture, ROW_HEIGHT, Seat, StagePoint, StageSize,
};
use crate::data::{order_by, text_width};
use crate::shape::pairs;
use trace::{ProcessId, ProcessKind};

/// A node claims a width in this range for its rows. They get more where their neighbours leave room.
const ROW_WIDTHS: (f64, f64) = (56.0, 88.0);
const SIDES_MAX: usize = 4;
/// A side that is wider than this per column of nodes keeps away from the wall, so that messages visibly hit it.
const SIDE_WIDTH_MIN: f64 = 115.0;
/// On a low stage, the text of the upper nodes would cover the name of the wall.
const WALL_NAME_HEIGHT: f64 = 12.0;
/// In a partition on a lower stage, the text of the clients would leave the nodes no room for their names.
const SPLIT_TEXT_HEIGHT_MIN: f64 = 150.0;
const WALL_GAP_MAX: f64 = 70.0;

/// Services stand below the nodes if clients stand above them, and otherwise on the right.
#[derive(Clone, Copy, PartialEq)]
enum ClientPlace {
    Above,
    Left,
    NearerSide,
}

/// The nodes of one side of a partition, or all nodes.
struct NodeGroup<'a> {
    nodes: &'a [ProcessId],
    pattern: Vec<StagePoint>,
    area: StageArea,
}

#[derive(Clone, Copy)]
struct NodeFormat {
    radius: f64,
    rows: usize,
    row_width: f64,
}

struct Seating<'a> {
    index: &'a ClusterIndex,
    state: &'a ClusterState,
    size: StageSize,
    nodes: Vec<ProcessId>,
    clients: Vec<&'a ProcessPicture>,
    services: Vec<&'a ProcessPicture>,
    node_needs: TextNeeds,
    shape: Option<Vec<StagePoint>>,
    has_ring: bool,
}

impl ClusterLayout {
    /// Seats the nodes that `ring` names clockwise in that order, and the other nodes after them.
    #[must_use]
    pub fn new(index: &ClusterIndex, state: &ClusterState, size: StageSize, ring: &[String]) -> Self {
        let [nodes, clients, services] = [ProcessKind::Node, ProcessKind::Client, ProcessKind::Service]
            .map(|kind| state.shown().filter(|process| process.kind == kind).collect::<Vec<_>>());
        let node_needs = needs_of(index, &nodes);
        let has_ring = nodes.iter().any(|node| ring.contains(&node.name));
        let place = |node: usize| {
            ring.iter().position(|name| *name == nodes[node].name).unwrap_or(ring.len() + node) as f64
        };
        let nodes: Vec<_> = order_by(nodes.len(), &place).into_iter().map(|node| nodes[node].id).collect();
        let shape = if has_ring { None } else { shaped(&nodes, &index.links) };
        let mut layout =
            Seating { index, state, size, nodes, clients, services, node_needs, shape, has_ring }.best();
        share_row_room(&mut layout.seats, &layout.walls, size);
        for client in &state.merged_clients {
            layout.seats[client.index()] = layout.seat(state.merged_clients[0]);
        }
        layout
    }
}

fn needs_of(index: &ClusterIndex, processes: &[&ProcessPicture]) -> TextNeeds {
    let mut all = TextNeeds { rows: 1, ..TextNeeds::default() };
    for process in processes {
        let mut own = index.looks.needs(process.id);
        own.rows += match process.kind {
            ProcessKind::Node => 0,
            ProcessKind::Client => 2,
            ProcessKind::Service => usize::from(own.has_inner_badge),
        };
        for text in process.role.iter().chain(&process.program) {
            own.rows += 1;
            own.width_em = own.width_em.max(text_width(text, 1.0));
        }
        all.include(own);
    }
    all
}

impl Seating<'_> {
    fn is_split(&self) -> bool {
        self.shape.is_none() && (2..=SIDES_MAX).contains(&self.state.groups.len())
    }

    /// Of equally good layouts, the first one wins.
    fn best(&self) -> ClusterLayout {
        let may_flatten =
            self.size.is_low() && self.shape.is_none() && (!self.state.is_tier || self.is_split());
        let rank_counts: &[_] = if may_flatten { &[None, Some(2), Some(3), Some(1)] } else { &[None] };
        let mut best = (f64::MIN, ClusterLayout::default());
        for rank_count in rank_counts {
            for place in self.client_places() {
                let (score, layout) = self.arrange(place, *rank_count);
                // In a single rank, messages pass behind the nodes between their ends.
                let hides_messages = *rank_count == Some(1) && self.nodes.len() > 2;
                let score = if hides_messages { score.min(1.0) } else { score };
                if score > best.0 {
                    best = (score, layout);
                }
            }
        }
        best.1
    }

    fn client_places(&self) -> Vec<ClientPlace> {
        use ClientPlace::{Above, Left, NearerSide};
        let has_free_side = self.services.is_empty() && self.nodes.len() > 2 && self.size.width >= 540.0;
        match (self.is_split(), self.size.is_wide(), self.size.is_low()) {
            (true, _, true) if self.state.groups.len() == 2 => vec![Above, NearerSide],
            (true, ..) | (false, false, false) => vec![Above],
            (false, false, true) => vec![Above, Left],
            (false, true, _) if has_free_side => vec![NearerSide, Left],
            (false, true, true) => vec![Left, Above],
            (false, true, false) => vec![Left],
        }
    }

    /// Returns a layout with its score, which is about the number of rows that a node shows.
    fn arrange(&self, place: ClientPlace, rank_count: Option<usize>) -> (f64, ClusterLayout) {
        let is_column = place != ClientPlace::Above;
        let mut area = StageArea::of(self.size, self.state.has_heading());
        let before = self.take_strip(&mut area, &self.clients, is_column, true);
        let both_sides = if place == ClientPlace::NearerSide { &self.clients[..] } else { &[] };
        let after = self.take_strip(&mut area, &[both_sides, &self.services].concat(), is_column, false);
        let seats = vec![Seat::default(); self.state.processes.len()];
        let mut layout = ClusterLayout { seats, walls: Vec::new(), node_area: area, width: self.size.width };
        let pattern = self.pattern(is_column, rank_count);
        let groups = if self.is_split() {
            self.sides(&mut layout, rank_count)
        } else {
            vec![NodeGroup { nodes: &self.nodes, pattern, area }]
        };
        let score = self.seat_nodes(&mut layout, &groups);
        let divide = layout.walls.first().map_or(area.middle().x + 1.0, |(wall, _)| wall.x);
        let is_after = |client: &&ProcessPicture| !both_sides.is_empty() && layout.home_of(client).x > divide;
        let (mut later, earlier): (Vec<_>, Vec<_>) = self.clients.iter().copied().partition(is_after);
        later.extend(&self.services);
        layout.seat_in_strip(&later, after);
        if is_column {
            layout.seat_in_strip(&earlier, before);
        } else {
            layout.seat_above_sides(&earlier, before);
        }
        (score, layout)
    }

    fn take_strip(
        &self,
        area: &mut StageArea,
        members: &[&ProcessPicture],
        is_column: bool,
        at_start: bool,
    ) -> SeatStrip {
        let needed = needs_of(self.index, members).rows;
        // In a column, a request and its response may each take a second row.
        let has_clients = members.first().is_some_and(|first| first.kind == ProcessKind::Client);
        let rows = needed + if is_column && has_clients { 2 } else { 0 };
        let depth = match is_column {
            _ if members.is_empty() => 0.0,
            true if self.size.is_wide() => 104.0,
            true => self.size.width * if self.is_split() { 0.19 } else { 0.24 },
            false if self.is_split() && self.size.height < SPLIT_TEXT_HEIGHT_MIN => BODY_HEIGHT,
            false => BODY_HEIGHT + rows.min(3) as f64 * ROW_HEIGHT,
        };
        SeatStrip { area: area.take_strip(is_column, at_start, depth), is_column, rows }
    }

    fn pattern(&self, is_column: bool, rank_count: Option<usize>) -> Vec<StagePoint> {
        match (&self.shape, rank_count, self.nodes.len()) {
            (Some(shape), ..) => shape.clone(),
            (_, Some(rank_count), count) => ranks(count, rank_count),
            (.., count) if count == 2 || self.state.is_tier => line(count, is_column),
            (.., 3) if !is_column && !self.has_ring && self.services.is_empty() => funnel(),
            (.., count) => circle(count),
        }
    }

    /// Builds the walls. The sides keep their order from left to right, so that the nodes move as little as possible.
    fn sides(&self, layout: &mut ClusterLayout, rank_count: Option<usize>) -> Vec<NodeGroup<'_>> {
        let (groups, area) = (&self.state.groups, layout.node_area);
        let whole = self.pattern(false, None);
        let middle = |side: usize| {
            let places = self.nodes.iter().zip(&whole).filter(|(node, _)| groups[side].contains(node));
            places.map(|(_, place)| place.x).sum::<f64>() / groups[side].len() as f64
        };
        let weight = |count: usize| match rank_count {
            Some(rank_count) => count.div_ceil(rank_count) as f64,
            None if count <= 2 => 1.0,
            None => (count as f64).sqrt().max(2.0),
        };
        let total: f64 = groups.iter().map(|group| weight(group.len())).sum();
        let (mut left, mut sides) = (area.left, Vec::new());
        for nodes in order_by(groups.len(), &middle).into_iter().map(|side| &groups[side]) {
            if !sides.is_empty() {
                layout.walls.push((
                    StagePoint::new(left, area.top + 2.0),
                    StagePoint::new(left, area.top + area.height - 4.0),
                ));
            }
            let width = area.width * weight(nodes.len()) / total;
            let gap = ((width - weight(nodes.len()) * SIDE_WIDTH_MIN) / 2.0).clamp(0.0, WALL_GAP_MAX);
            let before = if sides.is_empty() { 0.0 } else { gap };
            let after = if sides.len() + 1 == groups.len() { 0.0 } else { gap };
            let pattern = rank_count.map_or_else(|| circle(nodes.len()), |count| ranks(nodes.len(), count));
            let area = StageArea { left: left + before, width: width - before - after, ..area };
            let area = area.inset(0.0, if self.size.is_low() { WALL_NAME_HEIGHT } else { 0.0 }, 0.0);
            sides.push(NodeGroup { nodes, pattern, area });
            left += width;
        }
        sides
    }

    /// Returns the formats of a node with their scores, the best one first.
    fn formats(&self) -> Vec<(f64, NodeFormat)> {
        let TextNeeds { rows: needed, width_em, has_inner_badge } = self.node_needs;
        let full_width = (width_em * self.size.row_font).clamp(ROW_WIDTHS.0, ROW_WIDTHS.1);
        let mut formats = Vec::new();
        for rows in (1..=needed).rev() {
            for (row_width, loss) in [(full_width, 0.0), (ROW_WIDTHS.0.max(full_width * 0.75), 0.5)] {
                for radius in [30.0, 27.0, 24.0, 21.0, 17.0, 14.0] {
                    if radius >= NAMED_BADGE_RADIUS_MIN || !has_inner_badge {
                        formats.push((rows as f64 - loss, NodeFormat { radius, rows, row_width }));
                    }
                }
            }
        }
        for radius in (3..=20).rev().map(f64::from) {
            formats.push((radius.min(15.0) / 100.0, NodeFormat { radius, rows: 0, row_width: 0.0 }));
        }
        formats
    }

    /// Takes the best format in which no nodes overlap, and returns its score.
    fn seat_nodes(&self, layout: &mut ClusterLayout, groups: &[NodeGroup<'_>]) -> f64 {
        for (score, format) in self.formats() {
            let mut fits = true;
            for group in groups {
                fits &= self.seat_group(layout, group, format);
            }
            if fits {
                return score;
            }
        }
        0.0
    }

    /// Returns the part of a group's area in which the centres of its nodes may lie.
    fn inner_area(
        &self,
        node_area: StageArea,
        area: StageArea,
        format: NodeFormat,
        is_two_sided: bool,
    ) -> StageArea {
        let NodeFormat { radius, rows, row_width } = format;
        // Nodes grow only if the messages of the clients above them keep some way to travel.
        let is_below_clients = node_area.top > BODY_HEIGHT;
        let way = if is_below_clients { 6.0 + (radius - NAMED_BADGE_RADIUS_MIN).max(0.0) * 2.5 } else { 0.0 };
        let halo = way + if rows == 0 || is_two_sided || self.nodes.len() == 1 { 6.0 } else { 12.0 };
        let above = radius + halo + if is_two_sided { rows as f64 * ROW_HEIGHT } else { 0.0 };
        // Without rows, one line at the lower edge says what the nodes show.
        let below = radius + 6.0 + rows.max(1) as f64 * ROW_HEIGHT;
        area.inset((row_width / 2.0).max(radius + 6.0), above, below)
    }

    /// Returns whether the nodes fit.
    fn seat_group(&self, layout: &mut ClusterLayout, group: &NodeGroup<'_>, format: NodeFormat) -> bool {
        let (NodeFormat { radius, rows, .. }, is_low) = (format, self.size.is_low());
        // On a low stage, the upper nodes have their text above themselves, which leaves the middle to the messages.
        let has_ranks = group.pattern.iter().any(|place| (place.y - group.pattern[0].y).abs() > 0.1);
        let is_two_sided = is_low && has_ranks && self.nodes.len() > 3;
        let inner = self.inner_area(layout.node_area, group.area, format, is_two_sided);
        let mut seats = Vec::new();
        for (node, centre) in group.nodes.iter().zip(inner.fit(&group.pattern, is_low)) {
            let name = &self.state.processes[node.index()].name;
            let half_width =
                if name.len() > 3 { half_name_width(name).clamp(radius, radius * 2.5) } else { radius };
            let has_rows_above = is_two_sided && centre.y < inner.middle().y - 1.0;
            let has_all_rows = rows == self.node_needs.rows;
            let seat =
                Seat { centre, radius, half_width, rows, has_all_rows, has_rows_above, ..Seat::default() };
            layout.seats[node.index()] = seat;
            seats.push(seat);
        }
        // Messages need some way to travel between the ranks, and from a single rank to a row of clients or services.
        let is_by_row = layout.node_area.height < self.size.height - BODY_HEIGHT;
        let height_min = if has_ranks { radius * 1.5 } else { 8.0 * f64::from(is_by_row) };
        inner.width >= 0.0
            && inner.height >= height_min
            && pairs(&seats).all(|(one, other)| are_apart(&one, &other, format))
    }
}

fn are_apart(one: &Seat, other: &Seat, NodeFormat { radius, rows, row_width }: NodeFormat) -> bool {
    let gap = one.centre.distance(other.centre)
        - one.extent_towards(other.centre)
        - other.extent_towards(one.centre);
    if rows == 0 {
        return gap >= radius * 0.15;
    }
    // Nodes grow only if that leaves room for their votes and for the messages between them.
    let air = 12.0 + (radius - NAMED_BADGE_RADIUS_MIN).max(0.0) * 6.0;
    let covers_votes = |upper: &Seat, lower: &Seat| {
        let is_above = (upper.centre.x - lower.centre.x).abs() < radius * 2.0;
        rows > 1 && is_above && upper.has_rows_in((lower.centre.y - radius - 12.0, lower.centre.y))
    };
    gap >= air
        && !covers_votes(one, other)
        && !covers_votes(other, one)
        && one.reach_towards(other).min(other.reach_towards(one)) >= row_width / 2.0 - 2.0
}
