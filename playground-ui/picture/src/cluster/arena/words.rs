//! Puts each word outside a process into the free place that is furthest from every line.

use super::pen::ArenaPen;
use crate::cluster::point::DrawnSegment;
use crate::cluster::size::LINE_HEIGHT;
use crate::data::{Font, LabelArea};
use crate::{ClusterLayout, ClusterState, DrawnPoint, Seat};

/// A word may stand in these directions, in turns from the top. Each has a bonus, because a word reads best below its process.
const PLACES: [(f64, f64); 12] = [
    (0.5, 7.0),
    (0.0, 4.0),
    (0.25, 4.0),
    (0.75, 4.0),
    (0.44, 1.0),
    (0.56, 1.0),
    (0.06, 0.0),
    (0.94, 0.0),
    (0.33, 0.0),
    (0.67, 0.0),
    (0.17, 0.0),
    (0.83, 0.0),
];
/// A word needs no greater distance from lines and from other processes.
const CLEARANCE_MAX: f64 = 12.0;

pub(super) struct WordPlacer {
    area: LabelArea,
    middle: DrawnPoint,
    lines: Vec<DrawnSegment>,
    taken: Vec<Seat>,
}

impl WordPlacer {
    pub fn new(layout: &ClusterLayout, state: &ClusterState, lines: Vec<DrawnSegment>) -> Self {
        let area = layout.size.area(state.has_heading()).grown(2.0);
        Self {
            area,
            middle: layout.middle(),
            lines,
            taken: layout.obstacles().chain(layout.fixed_texts()).collect(),
        }
    }

    pub fn avoid(&mut self, seat: Seat) {
        self.taken.push(seat);
    }

    /// Writes the first of the texts that has a place beside the seat. The pen's origin must be the centre of that seat.
    pub fn add_word(&mut self, pen: &mut ArenaPen, font: Font, texts: &[String], seat: Seat) {
        let placed = texts.iter().find_map(|text| Some((text, self.place(font, text, seat)?)));
        if let Some((text, place)) = placed {
            pen.text(font, place.centre.moved(seat.centre, -1.0), text, None);
            self.taken.push(place);
        }
    }

    /// Writes the first of the texts that has room right under another text, and returns its place. It keeps clear of the process.
    pub fn add_line_below(
        &mut self,
        pen: &mut ArenaPen,
        font: Font,
        texts: &[String],
        above: Seat,
        process: Seat,
    ) -> Option<Seat> {
        let y = above.centre.y + LINE_HEIGHT - 0.5;
        let place_of = |text: &String| {
            let half_width = font.width(text) / 2.0;
            let is_beside = above.centre.x > process.centre.x + 1.0;
            let x = if is_beside { above.area().x + half_width } else { above.centre.x };
            let x = x.min(self.area.right() - half_width).max(self.area.x + half_width);
            Seat::covering(font.area(text, x, y))
        };
        let is_free = |place: &Seat| {
            self.area.grown(0.1).contains(place.area())
                && self.taken.iter().all(|other| other.gap(place) >= 0.0)
        };
        let text = texts.iter().find(|text| is_free(&place_of(text)))?;
        let place = place_of(text);
        pen.text(font, place.centre.moved(pen.origin(), -1.0), text, None);
        self.taken.push(place);
        Some(place)
    }

    /// Writes as many of the lines as have a place beside the seat, one under the other.
    pub fn add_lines(&mut self, pen: &mut ArenaPen, font: Font, lines: &[String], seat: Seat) {
        let block = |count: usize| {
            let width = lines[..count].iter().map(|line| font.width(line)).fold(0.0, f64::max);
            Seat::covering(LabelArea::around(0.0, 0.0, width, count as f64 * LINE_HEIGHT))
        };
        let placed =
            (1..=lines.len()).rev().find_map(|count| Some((count, self.place_area(block(count), seat)?)));
        let Some((count, place)) = placed else { return };
        let middle = place.centre.moved(seat.centre, -1.0);
        for (row, line) in lines[..count].iter().enumerate() {
            let y = middle.y - place.radius + (row as f64 + 0.5) * LINE_HEIGHT;
            pen.text(font, DrawnPoint::new(middle.x, y), line, None);
        }
        self.taken.push(place);
    }

    /// Returns whether the text would stand on no line.
    pub fn has_clear_place(&self, font: Font, text: &str, seat: Seat) -> bool {
        let is_clear =
            |place: Seat| self.lines.iter().all(|line| place.distance_to_segment(line.from, line.to) > 0.0);
        self.place(font, text, seat).is_some_and(is_clear)
    }

    fn place(&self, font: Font, text: &str, seat: Seat) -> Option<Seat> {
        self.place_area(Seat::covering(font.area(text, 0.0, 0.0)), seat)
    }

    fn place_area(&self, word: Seat, seat: Seat) -> Option<Seat> {
        let candidate = |(turns, bonus): (f64, f64)| {
            let mut place = seat.beside(word, turns, 2.0);
            // A word above or below may slide sideways, to stay on the arena.
            if turns % 0.5 == 0.0 {
                place.centre.x = place
                    .centre
                    .x
                    .min(self.area.right() - word.half_width)
                    .max(self.area.x + word.half_width);
            }
            Some((self.clearance(place, seat)? + bonus + place.centre.distance(self.middle) / 50.0, place))
        };
        let best = PLACES
            .into_iter()
            .filter_map(candidate)
            .reduce(|best, other| if other.0 > best.0 { other } else { best });
        best.map(|(_, place)| place)
    }

    /// Returns `None` if the place isn't free. A word may lie on a line, but avoids that if it can.
    fn clearance(&self, place: Seat, own: Seat) -> Option<f64> {
        let is_own = |other: &&Seat| other.centre == own.centre;
        let gap = self
            .taken
            .iter()
            .filter(|other| !is_own(other))
            .map(|other| other.gap(&place))
            .fold(CLEARANCE_MAX, f64::min);
        let to_lines = self
            .lines
            .iter()
            .map(|line| place.distance_to_segment(line.from, line.to))
            .fold(CLEARANCE_MAX, f64::min);
        (gap >= 2.5 && self.area.grown(0.1).contains(place.area())).then_some(gap + to_lines)
    }

    pub fn into_taken(self) -> Vec<Seat> {
        self.taken
    }
}
