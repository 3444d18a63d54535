//! Seats clients and services in a strip at an edge of the stage. A client stands as near to its node as the others allow.

use super::area::StageArea;
use super::seat::half_name_width;
use super::{ClusterLayout, ProcessPicture, ROW_HEIGHT, Seat, StagePoint};
use crate::data::{order_by, spread};

/// The height of a process in a strip, with the gaps around it.
pub(super) const BODY_HEIGHT: f64 = 28.0;
/// Processes that stand closer together in a row have no text.
const TEXT_PITCH_MIN: f64 = 60.0;

#[derive(Clone, Copy)]
pub(super) struct SeatStrip {
    pub area: StageArea,
    pub is_column: bool,
    /// The most rows of text that a process needs.
    pub rows: usize,
}

impl SeatStrip {
    /// Returns the length and the depth.
    fn extent(self) -> (f64, f64) {
        let StageArea { width, height, .. } = self.area;
        if self.is_column { (height, width) } else { (width, height) }
    }

    /// Returns in how many lines the processes stand. A line fills up for as long as their names fit.
    fn lines(self, count: f64) -> f64 {
        let (length, depth) = self.extent();
        let (pitch_min, depth_min) = if self.is_column { (20.0, 28.0) } else { (28.0, 20.0) };
        let lines_max = (depth / depth_min).max((count * depth / length).sqrt());
        (count * pitch_min / length).min(lines_max).ceil().max(1.0)
    }
}

impl ClusterLayout {
    /// The nodes must have their seats.
    pub(super) fn seat_in_strip(&mut self, processes: &[&ProcessPicture], strip: SeatStrip) {
        let SeatStrip { area, is_column, .. } = strip;
        let (length, depth) = strip.extent();
        let lines = strip.lines(processes.len() as f64);
        let per_line = (processes.len() as f64 / lines).ceil().max(1.0);
        let pitch = (length / per_line).min(if is_column { 100.0 } else { 120.0 });
        let (width, height) = if is_column { (depth / lines, pitch) } else { (pitch, depth / lines) };
        // While a page changes its layout, the stage can be smaller than its margins.
        let (width, height) = (width.max(0.0), height.max(0.0));
        let text_room = if width < TEXT_PITCH_MIN { 0.0 } else { height - BODY_HEIGHT };
        let rows = strip.rows.min((text_room / ROW_HEIGHT) as usize);
        let has_all_rows = rows == strip.rows;
        let text_height = rows as f64 * ROW_HEIGHT;
        let radius = (width.min(height) * 0.43).min(if height - text_height >= 42.0 { 17.0 } else { 12.0 });
        let has_rows_above = !is_column && area.top < self.node_area.top;
        let lift = if has_rows_above { -text_height / 2.0 } else { text_height / 2.0 };
        for (line, members) in processes.chunks(per_line as usize).enumerate() {
            let wish = |member: usize| self.wish(members[member], strip, lift).round();
            let order = order_by(members.len(), &wish);
            let wishes: Vec<f64> = order.iter().copied().map(wish).collect();
            let places = spread(&wishes, &vec![pitch; members.len()], 0.0, length);
            let across = (line as f64 + 0.5) * depth / lines;
            for (process, along) in order.into_iter().map(|member| members[member]).zip(places) {
                let (x, y) = if is_column { (across, along) } else { (along, across) };
                let centre = StagePoint::new(area.left + x, area.top + y - lift);
                let half_width = (half_name_width(&process.name) + 3.0).max(radius * 1.4).min(width * 0.47);
                self.seats[process.id.index()] = Seat {
                    centre,
                    radius,
                    half_width,
                    rows,
                    has_all_rows,
                    has_rows_above,
                    ..Seat::default()
                };
            }
        }
    }

    /// Seats the clients above the nodes. Each side of a partition has its own part of the row, unless one would be crowded.
    pub(super) fn seat_above_sides(&mut self, clients: &[&ProcessPicture], strip: SeatStrip) {
        let mut sides = vec![Vec::new(); self.walls.len() + 1];
        for client in clients.iter().filter(|client| client.home.is_some()) {
            sides[self.walls.partition_point(|(wall, _)| wall.x < self.home_of(client).x)].push(*client);
        }
        let mut edges = vec![strip.area.left];
        edges.extend(self.walls.iter().map(|(wall, _)| wall.x));
        edges.push(strip.area.left + strip.area.width);
        let width = |side: usize| edges[side + 1] - edges[side];
        for client in clients.iter().filter(|client| client.home.is_none()) {
            let emptiest = order_by(sides.len(), &|side| (sides[side].len() + 1) as f64 / width(side))[0];
            sides[emptiest].push(client);
        }
        if sides.iter().enumerate().any(|(side, members)| members.len() as f64 * 14.0 > width(side)) {
            return self.seat_in_strip(clients, strip);
        }
        for (side, members) in sides.iter().enumerate() {
            let area = StageArea { left: edges[side], width: width(side), ..strip.area };
            self.seat_in_strip(members, SeatStrip { area, ..strip });
        }
    }

    pub(super) fn home_of(&self, process: &ProcessPicture) -> StagePoint {
        let seat = process.home.map(|node| self.seat(node)).filter(Seat::is_taken);
        seat.map_or(self.node_area.middle(), |seat| seat.centre)
    }

    /// Returns the place along the strip that is nearest to the process's node.
    fn wish(&self, process: &ProcessPicture, strip: SeatStrip, lift: f64) -> f64 {
        let home = self.home_of(process);
        match (strip.is_column, process.home) {
            (true, Some(_)) => home.y + lift - strip.area.top,
            (false, Some(_)) => home.x - strip.area.left,
            (true, None) => strip.area.height / 2.0,
            (false, None) => strip.area.width / 2.0,
        }
    }
}
