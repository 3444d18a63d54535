//! Gives every process a seat: nodes on a circle or in the shape of their network, clients before them and
//! services after them. In a partition, each side gets a circle of its own. Clients and services reach all sides,
//! so they then stand beyond the ends of the wall.

use super::patterns::{circle, funnel, line, shaped};
use super::{ClusterIndex, StagePoint};
use crate::shape::{pairs, processes_of};
use trace::{ProcessId, ProcessKind, Trace};

/// The height of one row of text under a process.
pub const ROW_HEIGHT: f64 = 14.0;
const ROW_WIDTH: f64 = 92.0;
/// A row of text may be a little wider than [`ROW_WIDTH`], because few rows are full.
const ROW_CHARS: usize = 18;
const CHAR_WIDTH: f64 = 6.4;
/// A narrower stage has its clients above the nodes instead of beside them.
const WIDE_MIN: f64 = 420.0;
/// The stage's top edge has room for the names of active faults.
const TOP_MARGIN: f64 = 18.0;
/// The room around a node for its timer and its votes.
const HALO: f64 = 12.0;
/// A circle is stretched to an ellipse by at most this factor.
const STRETCH_MAX: f64 = 1.9;
const SIDES_MAX: usize = 4;
/// A side that is wider than this per column of nodes keeps away from the wall, so that messages visibly hit it.
const SIDE_WIDTH_MIN: f64 = 140.0;
const WALL_GAP_MAX: f64 = 70.0;
/// Five nodes need this height to show three rows of text each.
const HEIGHT_MIN: f64 = 300.0;

/// The size of the stage in its own units. A large stage magnifies them, so that text grows with it. A low stage
/// shrinks them a little before it leaves out text.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct StageSize {
    pub width: f64,
    pub height: f64,
    /// Pixels per unit.
    pub scale: f64,
}

impl StageSize {
    #[must_use]
    pub fn from_pixels(width: f64, height: f64) -> Self {
        let scale = (width / 620.0).min(height / 370.0).max((height / HEIGHT_MIN).clamp(0.7, 1.0));
        Self { width: width / scale, height: height / scale, scale }
    }

    /// Magnifies a stage that shares its room with a picture, as far as its nodes allow. One node needs little
    /// height in a wide stage, and little width in a high one.
    #[must_use]
    pub fn magnified(self, is_one_node: bool, scale_max: f64) -> Self {
        let (width, height) = (self.width * self.scale, self.height * self.scale);
        let fit = |needed: (f64, f64)| (width / needed.0).min(height / needed.1);
        let scale = if is_one_node {
            fit((WIDE_MIN, 150.0)).max(fit((230.0, HEIGHT_MIN)))
        } else {
            fit((480.0, HEIGHT_MIN))
        };
        let scale = scale.min(scale_max).max(self.scale);
        Self { width: width / scale, height: height / scale, scale }
    }

    /// Fills the upright place beside the picture on a 4:3 projector.
    #[must_use]
    pub fn upright(width: f64, height: f64, is_one_node: bool) -> Self {
        let scale = (width / if is_one_node { 210.0 } else { 304.0 }).min(height / 315.0).max(0.7);
        Self { width: width / scale, height: height / scale, scale }
    }

    /// Trades the space between the nodes for larger text.
    #[must_use]
    pub fn projected(width: f64, height: f64) -> Self {
        let scale = (width / 570.0).min(height / HEIGHT_MIN).max(0.7);
        Self { width: width / scale, height: height / scale, scale }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Default)]
pub struct Seat {
    pub centre: StagePoint,
    pub radius: f64,
    /// Clients and services are wider than high, to hold their names.
    pub half_width: f64,
    /// The number of rows of text that fit under the process.
    pub rows: usize,
    /// The number of characters that fit into a row.
    pub row_chars: usize,
    /// A client above the nodes has its text above itself, out of the way of its messages.
    pub has_rows_above: bool,
}

impl Seat {
    /// Returns about how far the edge is from the centre, in the direction of a point.
    pub(super) fn extent_towards(&self, point: StagePoint) -> f64 {
        let sideways = (point.x - self.centre.x) / self.centre.distance(point).max(1.0);
        self.radius + (self.half_width - self.radius) * sideways * sideways
    }
}

#[derive(Debug, Clone, PartialEq, Default)]
pub struct ClusterLayout {
    /// The seats, indexed by process ID.
    pub seats: Vec<Seat>,
    /// The lines between the sides of a partition, from top to bottom.
    pub walls: Vec<(StagePoint, StagePoint)>,
    /// The nodes that stand in the order of a picture's ring.
    pub ring: Vec<ProcessId>,
}

#[derive(Debug, Clone, Copy)]
struct StageArea {
    left: f64,
    top: f64,
    width: f64,
    height: f64,
}

impl ClusterLayout {
    #[must_use]
    pub fn new(trace: &Trace, index: &ClusterIndex, groups: &[Vec<ProcessId>], size: StageSize) -> Self {
        Self::around_ring(trace, index, groups, size, &[])
    }

    /// Seats the nodes that `ring` names clockwise in that order, and the other nodes after them.
    #[must_use]
    pub fn around_ring(
        trace: &Trace,
        index: &ClusterIndex,
        groups: &[Vec<ProcessId>],
        size: StageSize,
        ring: &[String],
    ) -> Self {
        let mut layout = Self { seats: vec![Seat::default(); trace.processes.len()], ..Self::default() };
        let mut area = StageArea::of(size);
        let mut nodes = processes_of(trace, ProcessKind::Node);
        let place =
            |node: &ProcessId| ring.iter().position(|name| *name == trace.processes[node.index()].name);
        nodes.sort_by_cached_key(|node| place(node).unwrap_or(usize::MAX));
        layout.ring = nodes.iter().copied().take_while(|node| place(node).is_some()).collect();
        let shape = if layout.ring.is_empty() { shaped(&nodes, &index.links) } else { None };
        let rows = index.looks.rows.max(1);
        let is_split = shape.is_none() && (2..=SIDES_MAX).contains(&groups.len());
        let is_wide = size.width >= WIDE_MIN && !is_split;
        for kind in [ProcessKind::Client, ProcessKind::Service] {
            let processes = processes_of(trace, kind);
            if !processes.is_empty() {
                let strip = area.take_strip(is_wide, kind == ProcessKind::Client);
                layout.seat_in_strip(trace, &processes, strip, is_wide);
            }
        }
        let is_free = ring.is_empty() && processes_of(trace, ProcessKind::Service).is_empty();
        let plain = || match nodes.len() {
            count if count == 2 || index.is_tier(trace) => line(count, is_wide),
            3 if size.width < WIDE_MIN && is_free => funnel(),
            count => circle(count),
        };
        layout.seat_nodes(&[(&nodes, shape.unwrap_or_else(plain), area)], rows);
        if is_split {
            layout.seat_sides(groups, area, rows);
        }
        layout
    }

    #[must_use]
    pub fn seat(&self, process: ProcessId) -> Seat {
        self.seats.get(process.index()).copied().unwrap_or_default()
    }

    /// Returns the end of a wall around which the way from or to a client or a service leads.
    #[must_use]
    pub fn detour(&self, from: StagePoint, to: StagePoint) -> Option<StagePoint> {
        let (upper, lower) = if from.y < to.y { (from, to) } else { (to, from) };
        let ends = self.walls.iter().filter_map(|(top, bottom)| {
            let fraction = (top.x - upper.x) / (lower.x - upper.x);
            let is_hit = (0.01..0.99).contains(&fraction)
                && (top.y..bottom.y).contains(&upper.towards(lower, fraction).y);
            let (end, node) = if upper.y < top.y { (top, lower) } else { (bottom, upper) };
            (is_hit && (upper.y < top.y || lower.y > bottom.y)).then_some(((end.x - node.x).abs(), *end))
        });
        ends.min_by(|one, other| one.0.total_cmp(&other.0)).map(|(_, end)| end)
    }

    /// Returns a layout on the way from `earlier` (0) to this one (1).
    #[must_use]
    pub fn blended(&self, earlier: &Self, progress: f64) -> Self {
        let eased = progress * progress * (3.0 - 2.0 * progress);
        let mut layout = self.clone();
        for (seat, old) in layout.seats.iter_mut().zip(&earlier.seats) {
            seat.centre = old.centre.towards(seat.centre, eased);
        }
        layout
    }

    fn seat_in_strip(&mut self, trace: &Trace, processes: &[ProcessId], strip: StageArea, is_column: bool) {
        let (length, depth) =
            if is_column { (strip.height, strip.width) } else { (strip.width, strip.height) };
        let count = processes.len() as f64;
        let lines = (count * depth / length).sqrt().floor().max(1.0);
        let per_line = (count / lines).ceil();
        let pitch = (length / per_line).min(if is_column { 110.0 } else { 150.0 });
        let pitches_for_rows: &[f64] = if is_column { &[46.0, 62.0, 96.0, 96.0] } else { &[84.0; 2] };
        let rows = pitches_for_rows.iter().filter(|needed| lines == 1.0 && pitch >= **needed).count();
        let radius =
            (pitch.min(depth / lines) * 0.4).min(if is_column && pitch >= 70.0 { 17.0 } else { 12.0 });
        let text_width = if processes.len() == 1 { length } else { pitch };
        let row_chars = if is_column { ROW_CHARS } else { (text_width / CHAR_WIDTH) as usize };
        for (position, process) in (0..).map(f64::from).zip(processes) {
            let along = length / 2.0 + (position % per_line - (per_line - 1.0) / 2.0) * pitch;
            let across = ((position / per_line).floor() + 0.5) * depth / lines;
            let (x, y) = if is_column { (across, along) } else { (along, across) };
            let has_rows_above = !is_column && trace.processes[process.index()].kind == ProcessKind::Client;
            let shift = rows.min(3) as f64 * ROW_HEIGHT * if has_rows_above { 0.25 } else { -0.5 };
            let centre = StagePoint::new(strip.left + x, strip.top + y + shift);
            let name_width = trace.processes[process.index()].name.len() as f64 * 6.5 + 20.0;
            let room = if is_column { depth / lines } else { pitch };
            let half_width = (name_width / 2.0).max(radius * 1.4).min(room * 0.46);
            self.seats[process.index()] =
                Seat { centre, radius, half_width, rows, row_chars, has_rows_above };
        }
    }

    /// The sides keep their order from left to right, so that the nodes move as little as possible.
    fn seat_sides(&mut self, groups: &[Vec<ProcessId>], area: StageArea, rows: usize) {
        let mut groups: Vec<&[ProcessId]> = groups.iter().map(Vec::as_slice).collect();
        groups.sort_by_key(|group| {
            group.iter().map(|node| self.seat(*node).centre.x as usize).sum::<usize>() / group.len()
        });
        let weight = |group: &[ProcessId]| if group.len() <= 2 { 1.0 } else { (group.len() as f64).sqrt() };
        let total: f64 = groups.iter().map(|group| weight(group)).sum();
        let (mut left, mut sides, count) = (area.left, Vec::new(), groups.len());
        for group in groups {
            if !sides.is_empty() {
                self.walls.push((
                    StagePoint::new(left, area.top + 6.0),
                    StagePoint::new(left, area.top + area.height),
                ));
            }
            let width = area.width * weight(group) / total;
            let gap = ((width - weight(group) * SIDE_WIDTH_MIN) / 2.0).clamp(0.0, WALL_GAP_MAX);
            let before = if sides.is_empty() { 0.0 } else { gap };
            let after = if sides.len() + 1 == count { 0.0 } else { gap };
            let side = StageArea { left: left + before, width: width - before - after, ..area };
            sides.push((group, circle(group.len()), side));
            left += width;
        }
        self.seat_nodes(&sides, rows);
    }

    /// Takes the largest nodes with the most rows of text that don't overlap.
    fn seat_nodes(&mut self, sides: &[(&[ProcessId], Vec<StagePoint>, StageArea)], rows: usize) {
        let with_text =
            (1..=rows).rev().flat_map(|rows| [30.0, 27.0, 24.0, 21.0].map(|radius| (radius, rows)));
        let bare = (3..=19).rev().map(|radius| (f64::from(radius), 0));
        for (radius, rows) in with_text.chain(bare) {
            let mut fits = true;
            for (nodes, pattern, area) in sides {
                let centres = area.inset(radius, rows).fit(pattern);
                fits &= pairs(&centres).all(|(one, other)| are_apart(one, other, radius, rows));
                for (node, centre) in nodes.iter().zip(centres) {
                    self.seats[node.index()] = Seat {
                        centre,
                        radius,
                        half_width: radius,
                        rows,
                        row_chars: ROW_CHARS,
                        has_rows_above: false,
                    };
                }
            }
            if fits {
                return;
            }
        }
    }
}

fn are_apart(one: StagePoint, other: StagePoint, radius: f64, rows: usize) -> bool {
    if rows == 0 {
        return one.distance(other) >= radius * 2.15;
    }
    // Nodes grow only if that leaves room for their votes and for the messages between them.
    let air = (radius - 21.0) * 2.0;
    (one.x - other.x).abs() >= ROW_WIDTH
        || (one.y - other.y).abs() >= radius * 2.0 + rows as f64 * ROW_HEIGHT + 8.0 + air
}

impl StageArea {
    fn of(size: StageSize) -> Self {
        Self { left: 6.0, top: TOP_MARGIN, width: size.width - 12.0, height: size.height - TOP_MARGIN - 4.0 }
    }

    /// Removes a column or a row from the start or the end of the area, and returns it.
    fn take_strip(&mut self, is_column: bool, at_start: bool) -> Self {
        let mut strip = *self;
        let (depth, start, length, strip_start, strip_length) = if is_column {
            (104.0, &mut self.left, &mut self.width, &mut strip.left, &mut strip.width)
        } else {
            (56.0, &mut self.top, &mut self.height, &mut strip.top, &mut strip.height)
        };
        (*length, *strip_length) = (*length - depth, depth);
        if at_start {
            *start += depth;
        } else {
            *strip_start += *length;
        }
        strip
    }

    /// Returns the area in which the centres of such nodes may lie.
    fn inset(self, radius: f64, rows: usize) -> Self {
        let margin = if self.width < 300.0 { 0.0 } else { 6.0 };
        let (side, above) =
            if rows == 0 { (radius + 6.0, radius + 6.0) } else { (ROW_WIDTH / 2.0 + margin, radius + HALO) };
        // Without rows, one line at the lower edge says what the nodes show.
        let below = radius + 8.0 + rows.max(1) as f64 * ROW_HEIGHT;
        Self {
            left: self.left + side,
            top: self.top + above,
            width: self.width - 2.0 * side,
            height: self.height - above - below,
        }
    }

    /// Scales a pattern to fill the area, and centres it.
    fn fit(self, pattern: &[StagePoint]) -> Vec<StagePoint> {
        let extent = |coordinate: fn(&StagePoint) -> f64| {
            let low = pattern.iter().map(coordinate).fold(f64::MAX, f64::min);
            let high = pattern.iter().map(coordinate).fold(f64::MIN, f64::max);
            ((low + high) / 2.0, (high - low).max(0.001))
        };
        let ((middle_x, width), (middle_y, height)) = (extent(|point| point.x), extent(|point| point.y));
        let (scale_x, scale_y) = (self.width.max(1.0) / width, self.height.max(1.0) / height);
        let (scale_x, scale_y) =
            (scale_x.min(scale_y * STRETCH_MAX), scale_y.min(scale_x * STRETCH_MAX.sqrt()));
        // A few nodes stay together instead of fleeing into the corners.
        let scale_max = 40.0 + 26.0 * pattern.len() as f64;
        let (scale_x, scale_y) = (scale_x.min(scale_max * 1.25), scale_y.min(scale_max));
        let (x, y) = (self.left + self.width / 2.0, self.top + self.height / 2.0);
        let place = |point: &StagePoint| {
            StagePoint::new(x + (point.x - middle_x) * scale_x, y + (point.y - middle_y) * scale_y)
        };
        pattern.iter().map(place).collect()
    }
}
