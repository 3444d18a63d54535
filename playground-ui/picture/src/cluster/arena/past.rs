//! Draws the messages that have arrived earlier, and that a sentence names. Each is a thin pale arrow without a dot or a tail, so
//! that it can't be taken for a message in flight.

use super::ArenaPainter;
use super::pen::{ArenaPen, hue_class};
use crate::cluster::dots::LANE_OFFSET;
use crate::cluster::size::LINE_HEIGHT;
use crate::data::{Font, LabelArea};
use crate::{DrawnPoint, MessageDot, Seat, ShapeGroup};
use trace::Time;

const FONT: Font = Font("d-small glyph-word past-word");
/// An arrow consists of this many straight pieces, so that it can follow a bent route.
const PIECES: u8 = 8;
/// A text tries these places, as shares of its arrow.
const TEXT_PLACES: [f64; 3] = [0.5, 0.7, 0.3];
/// A text keeps this distance from the middle of a message in flight.
const DOT_CLEARANCE: f64 = 9.0;

impl ArenaPainter<'_> {
    /// One text says what the arrows are, and how long ago they arrived. Without room for it, they would be riddles, and are left out.
    /// So is an arrow on a link that a message is travelling on.
    pub(super) fn past_messages(&self, dots: &[MessageDot], now: Time, taken: &[Seat]) -> Vec<ShapeGroup> {
        let is_in_use = |dot: &MessageDot| dots.iter().any(|other| !other.is_past && shares_link(dot, other));
        let past = Vec::from_iter(dots.iter().filter(|dot| dot.is_past && !is_in_use(dot)));
        let look_of = |dot: &MessageDot| self.colors.message(self.trace, dot.flight.content);
        let Some(first) = past.first().map(|dot| look_of(dot)) else { return Vec::new() };
        let has_one_label =
            !first.label.is_empty() && past.iter().all(|dot| look_of(dot).label == first.label);
        let name = if has_one_label { &first.label } else { &first.kind };
        let is_clear =
            |place: &Seat| self.is_free(place, taken) && dots.iter().all(|dot| !touches(dot, place));
        let Some(text) = past.iter().find_map(|dot| past_text(dot, name, now, &is_clear)) else {
            return Vec::new();
        };
        let arrows = past.iter().enumerate().map(|(number, dot)| {
            let classes = ["d-dim", hue_class(look_of(dot).hue.or(self.colors.plain()))];
            let mut pen = ArenaPen::new(format!("past {number}"), &classes, DrawnPoint::default());
            add_arrow(&mut pen, dot);
            pen.finish()
        });
        arrows.chain([text]).collect()
    }
}

fn shares_link(one: &MessageDot, other: &MessageDot) -> bool {
    let ends = [one.flight.from, one.flight.to];
    ends.contains(&other.flight.from) && ends.contains(&other.flight.to)
}

fn touches(dot: &MessageDot, place: &Seat) -> bool {
    let crosses = dot.route.pieces().any(|piece| place.distance_to_segment(piece.from, piece.to) <= 0.0);
    crosses || (!dot.is_past && place.distance(dot.at) < DOT_CLEARANCE)
}

/// The text stands beside its arrow.
fn past_text(
    dot: &MessageDot,
    name: &str,
    now: Time,
    is_clear: &dyn Fn(&Seat) -> bool,
) -> Option<ShapeGroup> {
    let age = match (now - dot.flight.end.filter(|_| !dot.is_lost)?.at).as_ms() {
        0 => "just now".to_owned(),
        ms => format!("{ms} ms ago"),
    };
    let width = FONT.width(name).max(FONT.width(&age));
    let block = Seat::covering(LabelArea::around(0.0, 0.0, width, 2.0 * LINE_HEIGHT));
    let mut places = TEXT_PLACES.into_iter().flat_map(|share| {
        let on_route = dot.route.at(dot.way * share);
        let side = on_route.direction.turned();
        let distance = side.x.abs() * width / 2.0 + side.y.abs() * LINE_HEIGHT + LANE_OFFSET + 2.0;
        [distance, -distance].map(|distance| block.at(on_route.aside(distance)))
    });
    let middle = places.find(is_clear)?.centre;
    let mut pen = ArenaPen::new("past", &[], middle);
    pen.text(FONT, DrawnPoint::new(0.0, -LINE_HEIGHT / 2.0), name, None);
    pen.text(FONT, DrawnPoint::new(0.0, LINE_HEIGHT / 2.0), &age, None);
    Some(pen.finish())
}

fn point_at(dot: &MessageDot, way: f64) -> DrawnPoint {
    dot.route.at(way).aside(LANE_OFFSET)
}

fn add_arrow(pen: &mut ArenaPen, dot: &MessageDot) {
    let corner = |piece: u8| point_at(dot, dot.way * f64::from(piece) / f64::from(PIECES));
    pen.draw("past-line", |path| path.polyline((0..=PIECES).map(corner)));
    if dot.is_lost {
        pen.draw("dot-lost", |path| path.cross(dot.at, 4.0));
    } else {
        pen.draw("d-head", |path| path.arrowhead(dot.at, point_at(dot, dot.way + 3.0)));
    }
}
