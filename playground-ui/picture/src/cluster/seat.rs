//! The place of one process on the stage, and the room that its neighbours leave for its rows of text.

use super::{StagePoint, StageSize};
use crate::data::text_width;

/// The height of one row of text under a process.
pub const ROW_HEIGHT: f64 = 14.0;
/// No text on the stage is smaller.
pub const FONT_MIN: f64 = 11.0;
/// A smaller node has no room for a badge with its name, such as "term 2".
pub const NAMED_BADGE_RADIUS_MIN: f64 = 21.0;
/// A row reaches at most this far to either side.
const REACH_MAX: f64 = 100.0;

/// A hidden process has the default seat, which has no size.
#[derive(Debug, Clone, Copy, PartialEq, Default)]
pub struct Seat {
    pub centre: StagePoint,
    pub radius: f64,
    /// A process is wider than high if its name needs that.
    pub half_width: f64,
    /// The number of rows of text that fit under the process.
    pub rows: usize,
    /// No row had to be left out.
    pub has_all_rows: bool,
    /// A process at the top has its text above itself, out of the way of its messages.
    pub has_rows_above: bool,
    /// How far a row may reach to the left and to the right of the centre.
    pub(super) reach: [f64; 2],
    pub(super) row_font: f64,
}

impl Seat {
    #[must_use]
    pub fn is_taken(&self) -> bool {
        self.radius > 0.0
    }

    /// Returns the upper edge of so many rows, relative to the centre. They leave room for the ring of a timer.
    #[must_use]
    pub fn rows_top(&self, rows: usize) -> f64 {
        let edge = self.radius + if self.radius < 14.0 { 1.0 } else { 5.0 };
        if self.has_rows_above { -edge - rows as f64 * ROW_HEIGHT } else { edge }
    }

    #[must_use]
    pub fn row_width(&self) -> f64 {
        self.reach[0] + self.reach[1]
    }

    #[must_use]
    pub fn text_width(&self, text: &str) -> f64 {
        text_width(text, self.row_font)
    }

    /// Returns how far a row of this width must move to the right, to keep clear of its neighbours and the edges.
    #[must_use]
    pub fn row_shift(&self, width: f64) -> f64 {
        (width / 2.0 - self.reach[0]).max(0.0) - (width / 2.0 - self.reach[1]).max(0.0)
    }

    /// Returns about how far the edge is from the centre, in the direction of a point.
    pub(super) fn extent_towards(&self, point: StagePoint) -> f64 {
        let sideways = (point.x - self.centre.x) / self.centre.distance(point).max(1.0);
        self.radius + (self.half_width - self.radius) * sideways * sideways
    }

    /// Returns whether a row lies between two heights of the stage.
    pub(super) fn has_rows_in(&self, (top, bottom): (f64, f64)) -> bool {
        let own = self.row_band();
        self.rows > 0 && own.0 < bottom && top < own.1
    }

    fn row_band(&self) -> (f64, f64) {
        let top = self.centre.y + self.rows_top(self.rows);
        (top, top + self.rows as f64 * ROW_HEIGHT)
    }

    /// Returns how far the rows may reach towards another seat.
    pub(super) fn reach_towards(&self, other: &Self) -> f64 {
        let distance = (other.centre.x - self.centre.x).abs();
        let mut reach = REACH_MAX;
        if self.has_rows_in((other.centre.y - other.radius, other.centre.y + other.radius)) {
            reach = reach.min(distance - other.half_width - 3.0);
        }
        if self.rows > 0 && other.has_rows_in(self.row_band()) {
            reach = reach.min(distance / 2.0 - 2.0);
        }
        reach
    }
}

/// Returns half the width of a shape that holds this name.
pub(super) fn half_name_width(name: &str) -> f64 {
    (text_width(name, FONT_MIN) / 2.0 + 5.0).min(42.0)
}

/// Gives the rows of each seat the room up to the next process, row, wall or edge.
pub(super) fn share_row_room(seats: &mut [Seat], walls: &[(StagePoint, StagePoint)], size: StageSize) {
    for index in 0..seats.len() {
        let seat = seats[index];
        let mut reach = [seat.centre.x, size.width - seat.centre.x].map(|room| (room - 3.0).min(REACH_MAX));
        let mut limit = |x: f64, room: f64| {
            let side = &mut reach[usize::from(x > seat.centre.x)];
            *side = side.min(room);
        };
        for other in
            seats.iter().filter(|other| seat.rows > 0 && other.is_taken() && other.centre != seat.centre)
        {
            limit(other.centre.x, seat.reach_towards(other));
        }
        for (top, _) in walls.iter().filter(|(top, bottom)| seat.has_rows_in((top.y, bottom.y))) {
            limit(top.x, (top.x - seat.centre.x).abs() - 2.0);
        }
        seats[index] = Seat { reach, row_font: size.row_font, ..seat };
    }
}
