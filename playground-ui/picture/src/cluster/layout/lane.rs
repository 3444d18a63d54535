//! A lane of clients or services at one end of the arena.

use super::{Seat, SeatMember};
use crate::DrawnPoint;
use crate::data::LabelArea;
use trace::{ProcessId, ProcessKind};

const GAP: f64 = 6.0;
/// Neighbours in a lane keep this distance if they can, which leaves room for their words.
const GAP_MAX: f64 = 56.0;
/// A lane takes at most this share of the arena, unless its smallest boxes need more.
const DEPTH_SHARE: f64 = 0.25;
/// The half heights and the widths of boxes, from the largest to the smallest.
const CLIENT_SIZES: [(f64, f64); 4] = [(18.0, 68.0), (18.0, 58.0), (12.0, 32.0), (9.0, 24.0)];
const SERVICE_SIZES: [(f64, f64); 5] = [(27.0, 68.0), (22.0, 58.0), (18.0, 50.0), (12.0, 32.0), (9.0, 24.0)];

/// The direction in which requests travel: from clients through nodes to services.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Flow {
    Right,
    Down,
}

impl Flow {
    /// Returns a point from its coordinates along and across the flow. Applied to `x` and `y`, it returns those coordinates.
    pub const fn point(self, along: f64, across: f64) -> DrawnPoint {
        match self {
            Self::Right => DrawnPoint::new(along, across),
            Self::Down => DrawnPoint::new(across, along),
        }
    }

    pub const fn along(self, x: f64, y: f64) -> f64 {
        self.point(x, y).x
    }

    pub const fn across(self, x: f64, y: f64) -> f64 {
        self.point(x, y).y
    }

    /// Returns the direction against the flow, in turns from the top.
    pub const fn upstream(self) -> f64 {
        self.along(0.75, 0.0)
    }
}

pub(super) struct SeatLane {
    flow: Flow,
    seats: Vec<(ProcessId, Seat)>,
    per_line: usize,
    /// The room of one seat, along and across the flow.
    line_depth: f64,
    pitch: f64,
}

impl SeatLane {
    /// Takes the largest boxes that stand in one line, or else the largest that are shallow enough.
    pub fn new(members: &[&SeatMember], flow: Flow, area: LabelArea) -> Self {
        let has_clients = members.iter().any(|member| member.kind == ProcessKind::Client);
        let sizes: &[_] = if has_clients { &CLIENT_SIZES } else { &SERVICE_SIZES };
        let depth_max = flow.along(area.width, area.height) * DEPTH_SHARE;
        let lanes =
            || sizes.iter().map(|&(radius, width)| Self::with_size(members, flow, area, radius, width));
        let is_shallow = |lane: &Self| lane.depth() <= depth_max;
        let is_named =
            |lane: &Self| lane.seats.iter().all(|(_, seat)| seat.radius >= super::NAMED_RADIUS_MIN);
        let in_one_line =
            lanes().find(|lane| lane.per_line >= members.len() && is_shallow(lane) && is_named(lane));
        let shallow = || lanes().find(is_shallow);
        in_one_line.or_else(shallow).or_else(|| lanes().next_back()).expect("there are sizes")
    }

    fn with_size(members: &[&SeatMember], flow: Flow, area: LabelArea, radius: f64, width: f64) -> Self {
        let seats = Vec::from_iter(
            members.iter().map(|member| (member.id, Seat::boxed(&member.name, radius, width))),
        );
        let widest = 2.0 * seats.iter().map(|(_, seat)| seat.half_width).fold(0.0, f64::max);
        let length = flow.across(area.width, area.height);
        let breadth = flow.across(widest, 2.0 * radius);
        let per_line = (((length + GAP) / (breadth + GAP)) as usize).clamp(1, members.len().max(1));
        let pitch = ((length + GAP) / per_line as f64).min(breadth + GAP_MAX);
        Self { flow, seats, per_line, line_depth: flow.along(widest, 2.0 * radius) + GAP, pitch }
    }

    pub const fn is_empty(&self) -> bool {
        self.seats.is_empty()
    }

    pub fn depth(&self) -> f64 {
        (self.seats.len().div_ceil(self.per_line) as f64 * self.line_depth - GAP).max(0.0)
    }

    /// An empty lane needs no way to the nodes.
    pub fn depth_with_way(&self, way: f64) -> f64 {
        if self.is_empty() { 0.0 } else { self.depth() + way }
    }

    /// Returns the half height of the boxes.
    pub fn radius(&self) -> Option<f64> {
        self.seats.first().map(|(_, seat)| seat.radius)
    }

    /// Puts the lane at `start` along the flow, and around `middle` across it.
    pub fn place(&self, seats: &mut [Seat], start: f64, middle: f64) {
        for (line, members) in self.seats.chunks(self.per_line).enumerate() {
            let along = start + (line as f64 + 0.5) * self.line_depth - GAP / 2.0;
            for (position, (id, seat)) in members.iter().enumerate() {
                let across = middle + (position as f64 - (members.len() - 1) as f64 / 2.0) * self.pitch;
                seats[id.index()] = seat.at(self.flow.point(along, across));
            }
        }
    }

    /// Returns the room that the lane takes across the flow.
    pub fn breadth(&self) -> f64 {
        self.per_line as f64 * self.pitch - GAP
    }

    pub const fn pitch(&self) -> f64 {
        self.pitch
    }
}
