//! Places the messages of one frame. They are drawn as a few paths, however many there are.

use super::{ClusterIndex, ClusterLayout, Flight, Playhead, ROW_HEIGHT, Seat, StagePoint};
use crate::path::SvgPath;
use trace::{DropReason, EventId, EventKind, Payload, Time, Trace, Value};

/// More dots can't be told apart, and would slow down the frame.
const DOTS_MAX: usize = 400;
/// With more dots than this, the dots are small, have short tails and no labels.
const CROWD: usize = 16;
/// Messages keep to the right of their link, so that the two directions don't collide.
const LANE_OFFSET: f64 = 4.0;
const RESPONSE_SUFFIXES: [&str; 5] = ["_ok", "_res", "_response", "_reply", "_ack"];
const RESPONSE_TYPES: [&str; 4] = ["ack", "nack", "promise", "accepted"];

#[derive(Debug, Clone, Copy, PartialEq)]
pub struct MessageDot {
    pub flight: Flight,
    pub from: StagePoint,
    pub to: StagePoint,
    pub at: StagePoint,
    /// The corner at which the message goes around a wall or a process.
    pub detour: Option<StagePoint>,
    pub is_response: bool,
    /// The message was dropped here a moment ago.
    pub is_lost: bool,
    /// The clock stands at the event that sent or ended the message.
    pub is_current: bool,
}

/// Returns the messages under way and those just lost. If `is_still`, messages wait halfway.
#[must_use]
pub fn message_dots(
    trace: &Trace,
    index: &ClusterIndex,
    layout: &ClusterLayout,
    playhead: Playhead,
    is_still: bool,
) -> Vec<MessageDot> {
    let (hop, cursor) = (index.hop(), playhead.cursor);
    let current = current_event(trace, playhead);
    let dot = |flight: &Flight| {
        let is_lost = flight.has_ended(cursor) && flight.end.is_some_and(|end| end.dropped.is_some());
        // The message of the current event stays in sight, so that a step shows what has arrived.
        let has_just_ended = flight.end.is_some_and(|end| Some(end.event) == current);
        let progress = if is_lost || has_just_ended { 1.0 } else { progress(flight, playhead, hop)? };
        let is_current = has_just_ended || Some(flight.sent) == current;
        let is_cut = flight.end.is_some_and(|end| end.dropped == Some(DropReason::Cut));
        let detour =
            layout.detour(layout.seat(flight.from).centre, layout.seat(flight.to).centre).filter(|_| !is_cut);
        let (from, to) = route(layout, flight, detour);
        let fraction = if is_still && !is_lost { 0.5 } else { progress * reach(flight, layout, hop) };
        // The arrow of a message that will be cut off must not promise that it arrives.
        let to =
            if is_still && is_cut && !is_lost { from.towards(to, reach(flight, layout, hop)) } else { to };
        let (at, is_response) =
            (along([from, detour.unwrap_or(from), to], fraction), is_response(trace, flight));
        Some(MessageDot { flight: *flight, from, to, at, detour, is_response, is_lost, is_current })
    };
    index.flights.recent(cursor, cursor.at - hop).filter_map(dot).take(DOTS_MAX).collect()
}

/// Returns the point after a share of a way with one corner.
fn along([from, corner, to]: [StagePoint; 3], fraction: f64) -> StagePoint {
    let turn = from.distance(corner) / (from.distance(corner) + corner.distance(to)).max(1.0);
    if fraction < turn {
        from.towards(corner, fraction / turn)
    } else {
        corner.towards(to, (fraction - turn) / (1.0 - turn))
    }
}

/// The return of an operation counts as the delivery of its response.
fn current_event(trace: &Trace, playhead: Playhead) -> Option<EventId> {
    let id = playhead.cursor.last_event().filter(|_| playhead.wave == 0.0)?;
    let event = trace.events.get(id.index()).filter(|event| event.at == playhead.cursor.at)?;
    if matches!(event.kind, EventKind::Return { .. }) { event.cause } else { Some(id) }
}

/// Returns the share of its travel time that a message has behind it, or `None` once it has arrived.
fn progress(flight: &Flight, playhead: Playhead, hop: Time) -> Option<f64> {
    let age = (playhead.cursor.at - flight.sent_at).0 as f64;
    match flight.end {
        // Without a known end, the message slows down and never quite arrives.
        None => Some(age / (age + hop.0 as f64)),
        Some(_) if flight.has_ended(playhead.cursor) => None,
        Some(_) if flight.is_instant() => Some(if playhead.wave > 0.0 { playhead.wave } else { 0.5 }),
        Some(end) => Some(age / (end.at - flight.sent_at).0 as f64),
    }
}

/// Returns the share of its route that a message covers.
fn reach(flight: &Flight, layout: &ClusterLayout, hop: Time) -> f64 {
    let Some(end) = flight.end else { return 1.0 };
    match end.dropped {
        None | Some(DropReason::ReceiverDown | DropReason::Corrupted) => 1.0,
        Some(DropReason::Cut) => {
            let (from, to) = route(layout, flight, None);
            let crossings = layout.walls.iter().map(|(wall, _)| (wall.x - from.x) / (to.x - from.x));
            crossings.filter(|fraction| (0.0..1.0).contains(fraction)).reduce(f64::min).unwrap_or(0.5)
        }
        Some(_) => ((end.at - flight.sent_at).0 as f64 / hop.0 as f64).clamp(0.1, 0.6),
    }
}

/// Returns the ends of the way from the edge of the sender to the edge of the receiver.
fn route(layout: &ClusterLayout, flight: &Flight, corner: Option<StagePoint>) -> (StagePoint, StagePoint) {
    let (from, to) = (layout.seat(flight.from), layout.seat(flight.to));
    let length = from.centre.distance(to.centre);
    if length < 1.0 {
        let above = |side: f64| {
            StagePoint::new(from.centre.x + side * from.radius, from.centre.y - from.radius - 8.0)
        };
        return (above(-1.0), above(1.0));
    }
    let edge = |seat: Seat, other: Seat, lane: f64| {
        let (centre, aim) = (seat.centre, corner.unwrap_or(other.centre));
        let [dx, dy] = [aim.x - centre.x, aim.y - centre.y].map(|part| part / centre.distance(aim).max(1.0));
        let distance = (seat.extent_towards(aim) + 6.0).min(length * 0.4);
        StagePoint::new(centre.x + dx * distance - dy * lane, centre.y + dy * distance + dx * lane)
    };
    (edge(from, to, LANE_OFFSET), edge(to, from, -LANE_OFFSET))
}

fn is_response(trace: &Trace, flight: &Flight) -> bool {
    let EventKind::Send { payload, .. } = &trace.events[flight.content.index()].kind else { return false };
    match &**payload {
        Payload::Text(text) => text.contains("\"in_reply_to\""),
        Payload::Body(body) => {
            let kind = body.get("type").and_then(Value::as_text).unwrap_or_default();
            body.get("in_reply_to").is_some()
                || RESPONSE_TYPES.contains(&kind)
                || RESPONSE_SUFFIXES.iter().any(|suffix| kind.ends_with(suffix))
        }
    }
}

/// Labels the oldest dots whose labels cover nothing else.
#[must_use]
pub fn readable_labels(
    dots: &[MessageDot],
    layout: &ClusterLayout,
    label: impl Fn(&MessageDot) -> String,
) -> Vec<(StagePoint, String)> {
    let half_width = |text: &str| text.chars().count() as f64 * 3.0 + 2.0;
    let mut labels: Vec<(StagePoint, String)> = Vec::new();
    for dot in dots.iter().filter(|_| dots.len() <= CROWD) {
        let (at, text) = (StagePoint::new(dot.at.x, dot.at.y - 13.0), label(dot));
        let is_near = |x: f64, room: f64| (x - at.x).abs() < room + half_width(&text);
        let covers_label = labels
            .iter()
            .any(|(other, text)| is_near(other.x, half_width(text)) && (other.y - at.y).abs() < ROW_HEIGHT);
        let covers_process = layout.seats.iter().filter(|seat| seat.is_taken()).any(|seat| {
            // The rows of clients are often as wide as they may be, and those of nodes rarely.
            let is_wide = seat.has_rows_above || !layout.node_area.contains(seat.centre);
            let half_row = if is_wide { seat.reach[0].max(seat.reach[1]) } else { 52.0 };
            let covers_rows = seat.has_rows_in((at.y - 10.0, at.y + 3.0)) && is_near(seat.centre.x, half_row);
            covers_rows
                || (is_near(seat.centre.x, seat.half_width)
                    && (at.y - 4.0 - seat.centre.y).abs() < seat.radius + 6.0)
        });
        let covers_wall_name = layout
            .walls
            .iter()
            .any(|(top, _)| is_near(top.x, 26.0) && (at.y - top.y - 10.0).abs() < ROW_HEIGHT);
        let is_inside = at.y > ROW_HEIGHT && !is_near(0.0, 0.0) && !is_near(layout.width, 0.0);
        let covers_dot =
            dots.iter().any(|other| is_near(other.at.x, 4.0) && (other.at.y - at.y + 4.0).abs() < 10.0);
        if is_inside && !covers_wall_name && !covers_label && !covers_process && !covers_dot {
            labels.push((at, text));
        }
    }
    labels
}

/// The SVG path data of all dots.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DotPaths {
    pub tails: String,
    pub arrowheads: String,
    pub requests: String,
    pub responses: String,
    pub lost: String,
}

impl DotPaths {
    /// If `is_still`, whole arrows show the direction that motion would show.
    #[must_use]
    pub fn new(dots: &[MessageDot], is_still: bool) -> Self {
        let [mut tails, mut arrowheads, mut requests, mut responses, mut lost] = <[SvgPath; 5]>::default();
        let (radius, tail_max) = if dots.len() > CROWD { (3.5, 18.0) } else { (5.0, f64::MAX) };
        for dot in dots {
            let is_arrow = is_still && !dot.is_lost;
            let passed =
                dot.detour.filter(|corner| is_arrow || dot.at.distance_to_segment(dot.from, *corner) > 0.01);
            let from = passed.unwrap_or(dot.from);
            if passed.is_some() && (is_arrow || dots.len() <= CROWD) {
                tails.line(dot.from.pair(), from.pair());
            }
            if is_arrow {
                tails.line(from.pair(), dot.to.pair());
                arrowheads.arrowhead(from.pair(), dot.to.pair());
            } else {
                let tail = dot.at.towards(from, (tail_max / dot.at.distance(from)).min(1.0));
                tails.line(tail.pair(), dot.at.pair());
            }
            match dot {
                MessageDot { is_lost: true, .. } => lost.cross(dot.at.pair(), radius),
                MessageDot { is_response: true, .. } => responses.circle(dot.at.pair(), radius),
                _ => requests.circle(dot.at.pair(), radius),
            }
        }
        let [tails, arrowheads, requests, responses, lost] =
            [tails, arrowheads, requests, responses, lost].map(SvgPath::into_data);
        Self { tails, arrowheads, requests, responses, lost }
    }
}
