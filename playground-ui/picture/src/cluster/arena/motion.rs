//! Draws the layer that changes in every frame: messages with their tails, and the rings of timers. All messages of one colour
//! share a few paths, however many there are.

use super::pen::{ArenaPen, SYMBOL_ROOM, hue_class};
use super::{ArenaPainter, StillShapes};
use crate::cluster::colors::MessageLook;
use crate::cluster::dots::LANE_OFFSET;
use crate::data::LabelArea;
use crate::path::SvgPath;
use crate::{ClusterTarget, DrawnPoint, DrawnSize, Hue, MessageDot, Seat, ShapeGroup};
use std::collections::BTreeMap;
use trace::Time;

/// With more dots than this, the dots are small, have short tails and no labels.
const CROWD: usize = 16;
/// A still with more dots than this names only the messages of its sentence.
const FEW: usize = 6;
const CROWDED_TAIL: f64 = 26.0;
const TIMER_GAP: f64 = 3.5;

#[derive(Default)]
struct DotPaths {
    tails: SvgPath,
    requests: SvgPath,
    responses: SvgPath,
    useless: SvgPath,
    lost: SvgPath,
}

impl DotPaths {
    fn finish(self, style: DotStyle, is_crowded: bool) -> ShapeGroup {
        let mut pen = style.pen("dots", if is_crowded { "dot-crowd" } else { "" });
        pen.path("dot-tail", self.tails);
        pen.path("dot-request", self.requests);
        pen.path("dot-response", self.responses);
        pen.path("dot-useless", self.useless);
        pen.path("dot-lost", self.lost);
        pen.finish()
    }
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct DotStyle {
    is_bright: bool,
    hue: Option<Hue>,
}

impl DotStyle {
    fn pen(self, key: &str, class: &'static str) -> ArenaPen {
        let classes = [class, hue_class(self.hue), if self.is_bright { "" } else { "d-dim" }];
        ArenaPen::new(format!("{key} {classes:?}"), &classes, DrawnPoint::default())
    }
}

impl ArenaPainter<'_> {
    #[must_use]
    pub fn moving_shapes(&self, dots: &[MessageDot], now: Time, still: &StillShapes) -> Vec<ShapeGroup> {
        let mut paths = BTreeMap::<DotStyle, DotPaths>::new();
        let mut labels = Vec::new();
        let is_crowded = dots.len() > CROWD;
        let mut taken = still.taken.clone();
        let mut written_kinds = Vec::new();
        for dot in dots.iter().filter(|dot| !dot.is_past) {
            let look = self.colors.message(self.trace, dot.flight.content);
            let style =
                DotStyle { is_bright: self.is_bright(dot, &look), hue: look.hue.or(self.colors.plain()) };
            let own = paths.entry(style).or_default();
            // One message of each type says what they are.
            let is_new = look.label.is_empty() && !written_kinds.contains(&look.kind);
            let text =
                if is_new && self.tells_kind(dot, &look, dots.len()) { &look.kind } else { &look.label };
            let is_useless = look.is_useless || self.index.is_too_late(&dot.flight);
            let is_small = is_crowded || dot.is_streamed;
            let label = (!is_small && !dot.is_lost && !text.is_empty())
                .then(|| self.label_place(dot, text, &look, &taken))
                .flatten();
            if !dot.is_streamed {
                add_tail(&mut own.tails, dot, if is_crowded { CROWDED_TAIL } else { f64::MAX });
            }
            let radius = self.dot_radius(dot, is_small);
            match label {
                _ if dot.is_lost => own.lost.cross(dot.at, radius * 0.8),
                Some(place) => {
                    labels.push(self.label(dot, text, &look, style, place));
                    written_kinds.push(look.kind.clone());
                    taken.push(place);
                }
                None if is_useless => add_useless(&mut own.useless, dot.at, radius),
                None if look.is_response => {
                    style.hue.unwrap_or(Hue::BLUE).add_shape(&mut own.responses, dot.at, radius * 0.85)
                }
                None => style.hue.unwrap_or(Hue::BLUE).add_shape(&mut own.requests, dot.at, radius),
            }
        }
        let group = |(style, paths): (DotStyle, DotPaths)| paths.finish(style, is_crowded);
        let mut groups = self.past_messages(dots, now, &taken);
        groups.extend(self.timers(now).into_iter().chain(paths.into_iter().map(group)).chain(labels));
        groups
    }

    fn is_named(&self, dot: &MessageDot) -> bool {
        self.named.iter().flatten().any(|flight| flight.is_same(&dot.flight))
    }

    /// A client may show the type of its request itself.
    fn tells_kind(&self, dot: &MessageDot, look: &MessageLook, dot_count: usize) -> bool {
        let sender = self.state.processes.get(dot.flight.from.index());
        let request = sender.and_then(|sender| self.colors.call(self.trace, sender.call?));
        let is_told =
            look.is_response || request.is_some_and(|request| request.label.starts_with(&look.kind));
        !is_told && (self.is_named(dot) || (self.named.is_some() && dot_count <= FEW))
    }

    fn is_picked(&self, dot: &MessageDot) -> bool {
        self.picked
            .iter()
            .any(|target| matches!(target, ClusterTarget::Message(other) if other.is_same(&dot.flight)))
    }

    fn is_bright(&self, dot: &MessageDot, look: &MessageLook) -> bool {
        if self.picked.iter().any(|target| matches!(target, ClusterTarget::Message(_))) {
            return self.is_picked(dot);
        }
        let is_lit = |id: trace::ProcessId| {
            self.state.processes.get(id.index()).is_none_or(|process| !self.is_dimmed(process))
        };
        let is_marked = self.emphasis.is_some_and(|emphasis| emphasis.marks(&look.label, look.hue));
        is_marked || self.is_named(dot) || is_lit(dot.flight.from) || is_lit(dot.flight.to)
    }

    fn dot_radius(&self, dot: &MessageDot, is_crowded: bool) -> f64 {
        let node = self.layout.seat(dot.flight.from).radius.max(self.layout.seat(dot.flight.to).radius);
        let usual = if is_crowded { 4.0 } else { (node * 0.22).clamp(4.5, 6.5) };
        if self.is_picked(dot) { usual + 2.5 } else { usual }
    }

    /// A label stays behind the head of its message, or ahead of it, as far as the ends of the route demand.
    fn label_place(&self, dot: &MessageDot, text: &str, look: &MessageLook, taken: &[Seat]) -> Option<Seat> {
        let font = self.layout.size.value_font();
        let symbol = if look.hue.is_some() && self.colors.palette.needs_shapes() { SYMBOL_ROOM } else { 0.0 };
        let area = LabelArea::around(0.0, 0.0, font.width(text) + symbol + 12.0, font.size() + 7.0);
        let pill = Seat { corner: area.height / 2.0, ..Seat::covering(area) };
        let direction = dot.route.at(dot.way).direction;
        let length = dot.route.length();
        let reach = pill.radius + (pill.half_width - pill.radius) * direction.x.abs();
        let on_route = dot.route.at(dot.way.min(length - reach).max(reach));
        let place = pill.at(on_route.aside(LANE_OFFSET));
        (self.is_free(&place, taken) && length >= 2.0 * reach).then_some(place)
    }

    pub(super) fn is_free(&self, place: &Seat, taken: &[Seat]) -> bool {
        taken.iter().all(|other| other.gap(place) >= 0.5)
            && self.layout.size.area(self.state.has_heading()).contains(place.area())
    }

    fn label(
        &self,
        dot: &MessageDot,
        text: &str,
        look: &MessageLook,
        style: DotStyle,
        place: Seat,
    ) -> ShapeGroup {
        let key = format!("label {:?}", (dot.flight.sent.0, dot.flight.content.0));
        let [class, outline] = match look.is_response {
            _ if look.is_useless || self.index.is_too_late(&dot.flight) => {
                ["dot-label is-useless", "dot-useless"]
            }
            true => ["dot-label", "dot-response"],
            false => ["dot-label is-filled", "dot-request"],
        };
        let mut pen = style.pen(&key, class);
        pen.outline(outline, place);
        pen.text(
            self.layout.size.value_font(),
            place.centre,
            text,
            look.hue.filter(|_| self.colors.palette.needs_shapes()),
        );
        pen.finish()
    }

    fn timers(&self, now: Time) -> [ShapeGroup; 2] {
        [true, false].map(|is_bright| {
            let mut pen = DotStyle { is_bright, hue: None }.pen("timers", "");
            pen.draw("arena-timer", |path| {
                for process in self
                    .state
                    .shown()
                    .filter(|process| process.look.timer.is_some() && self.is_dimmed(process) != is_bright)
                {
                    let remaining = process.look.timer.map_or(0.0, |timer| timer.remaining(now)).min(1.0);
                    let ring = self.layout.seat(process.id).grown(TIMER_GAP);
                    if remaining > 0.0 {
                        path.outline(
                            ring.centre,
                            DrawnSize::new(ring.half_width, ring.radius),
                            ring.corner,
                            remaining,
                        );
                    }
                }
            });
            pen.finish()
        })
    }
}

/// Adds a ring with a stroke through it.
fn add_useless(path: &mut SvgPath, centre: DrawnPoint, radius: f64) {
    path.circle(centre, radius);
    path.line(centre.around(0.125, radius), centre.around(0.625, radius));
}

/// Adds a tail that narrows towards the sender.
fn add_tail(path: &mut SvgPath, dot: &MessageDot, length_max: f64) {
    let length = dot.way.min(length_max);
    let steps: u8 = if dot.route.points().len() > 2 && length > CROWDED_TAIL { 8 } else { 1 };
    let width = if dot.is_lost { 1.2 } else { 2.4 };
    let edge = |step: u8, side: f64| {
        let share = f64::from(step) / f64::from(steps);
        let on_route = dot.route.at(dot.way - length * (1.0 - share));
        on_route.aside(LANE_OFFSET + side * (0.35 + (width - 0.35) * share))
    };
    let right = (0..=steps).map(|step| edge(step, 1.0));
    let left = (0..=steps).rev().map(|step| edge(step, -1.0));
    path.polygon(&Vec::from_iter(right.chain(left)));
}
