//! Places the messages of one frame on their routes.

use super::layout::{MessageRoute, QueueTray};
use super::{ArenaPainter, DrawnPoint, Flight, Playhead, RunCursor};
use crate::DowntimeReason;
use std::rc::Rc;
use trace::{DropReason, EventId, EventKind, ProcessKind, Time, Trace};

/// More dots can't be told apart, and would slow down the frame.
const DOTS_MAX: usize = 400;
/// A message is this far on its way when it is sent, so that it has a tail at once.
const HEAD_START: f64 = 16.0;
/// Messages keep to the right of their route, so that the two directions don't collide.
pub(super) const LANE_OFFSET: f64 = 3.5;
/// Two streams have no tails to tell them apart, so they keep further to the right.
const STREAM_OFFSET: f64 = 5.5;
/// If all messages are streamed, they cover at least this way in their time of travel. On short links, they would merge otherwise.
const STREAM_WAY_MIN: f64 = 240.0;
/// A streamed message that is lost gets this far.
const LOSS_SHARE: f64 = 0.35;
/// An arrived message keeps this distance from the end of its route, so that its whole shape shows.
const ARRIVAL_GAP: f64 = 5.0;

#[derive(Debug, Clone, PartialEq)]
pub struct MessageDot {
    pub flight: Flight,
    pub at: DrawnPoint,
    /// The message was dropped here a moment ago.
    pub is_lost: bool,
    /// The message has arrived earlier, and is shown because the sentence names it.
    pub is_past: bool,
    /// The dot is one of a stream on a busy link, and may travel for longer than its message.
    pub(super) is_streamed: bool,
    pub(super) route: Rc<MessageRoute>,
    /// The length of the route behind the message.
    pub(super) way: f64,
}

impl ArenaPainter<'_> {
    /// Returns the messages under way and those just lost. If `is_stepping`, messages wait halfway.
    #[must_use]
    pub fn dots(&self, playhead: Playhead, is_stepping: bool) -> Vec<MessageDot> {
        let hop = self.index.hop();
        let cursor = playhead.cursor;
        let current = current_event(self.trace, playhead);
        let dot = |flight: &Flight| {
            let is_lost = flight.has_ended(cursor) && flight.end.is_some_and(|end| end.dropped.is_some());
            // The message of the current event stays in sight, so that a step shows what has arrived.
            let has_just_ended = flight.end.is_some_and(|end| Some(end.event) == current);
            let progress = match is_lost || has_just_ended {
                true => 1.0,
                false => self
                    .progress(flight, playhead)
                    .map(|progress| if is_stepping { 0.5 } else { progress })?,
            };
            Some(MessageDot { is_lost, ..self.dot_at(flight, progress) })
        };
        let travel = self.index.travel_time();
        let links = self.state.intact_links().filter(|_| travel > Time::ZERO);
        let longest = links.map(|(from, to)| self.layout.route(from, to).length()).fold(0.0, f64::max);
        // Whether a dot is streamed depends on the messages before it.
        let flights = Vec::from_iter(self.index.flights.recent(cursor, cursor.at - hop.max(travel + travel)));
        let placed = flights.iter().enumerate().filter_map(|(position, flight)| {
            let is_quick =
                flight.end.is_none_or(|end| end.dropped.is_none() && end.at <= flight.sent_at + travel);
            let is_young = cursor.at < flight.sent_at + travel;
            if self.index.cast().streams_all {
                return is_young
                    .then(|| self.streamed_dot(flight, cursor, longest.max(STREAM_WAY_MIN)))
                    .flatten();
            }
            if is_young
                && is_quick
                && self.index.is_streamed(&flights[..=position], &|id| self.state.seated_as(id))
            {
                return self.streamed_dot(flight, cursor, longest);
            }
            let is_recent = flight.end.is_none_or(|end| end.at >= cursor.at - hop);
            if is_recent && !self.is_queued(flight) { dot(flight) } else { None }
        });
        let mut dots = Vec::from_iter(placed.filter(|dot| !self.is_under_heap(dot)).take(DOTS_MAX));
        // A client shows its request itself, and may have moved on since.
        let is_from_client =
            |flight: &Flight| self.trace.processes[flight.from.index()].kind == ProcessKind::Client;
        let named = self.named.iter().flatten().filter(|flight| !is_from_client(flight));
        let missing =
            Vec::from_iter(named.filter(|flight| {
                !self.is_queued(flight) && dots.iter().all(|dot| !dot.flight.is_same(flight))
            }));
        dots.extend(missing.into_iter().map(|flight| {
            let is_lost = flight.end.is_some_and(|end| end.dropped.is_some());
            MessageDot { is_lost, is_past: true, ..self.dot_at(flight, 1.0) }
        }));
        dots
    }

    /// All streams have the speed of the longest link, so equal rates look equally dense.
    fn streamed_dot(&self, flight: &Flight, cursor: RunCursor, longest: f64) -> Option<MessageDot> {
        let progress = (cursor.at - flight.sent_at).0 as f64 / self.index.travel_time().0 as f64;
        let route = self.layout.route(flight.from, flight.to);
        let mut way = route.length().max(longest) * progress;
        let is_dropped = flight.end.is_some_and(|end| end.dropped.is_some());
        let is_lost = is_dropped && way >= route.length() * LOSS_SHARE;
        if is_lost {
            way = route.length() * LOSS_SHARE;
        }
        if way > route.length() {
            return None;
        }
        let at = route.at(way).aside(STREAM_OFFSET);
        Some(MessageDot { flight: *flight, at, is_lost, is_past: false, is_streamed: true, route, way })
    }

    /// In tiers, a link runs under the queue of its server.
    fn is_under_heap(&self, dot: &MessageDot) -> bool {
        let covers = |tray: &QueueTray| self.heap(tray).is_some_and(|heap| heap.distance(dot.at) < 3.0);
        self.layout.tier_flow.is_some() && !dot.is_lost && self.layout.trays.iter().any(covers)
    }

    fn is_queued(&self, flight: &Flight) -> bool {
        let queue = self.state.processes.get(flight.to.index()).and_then(|process| process.queue.as_ref());
        queue.is_some_and(|queue| queue.contains(&Some(flight.content)))
    }

    fn dot_at(&self, flight: &Flight, progress: f64) -> MessageDot {
        let route = self.layout.route(flight.from, flight.to);
        let reach = self.reach(flight, &route);
        let start = HEAD_START.min(reach / 2.0);
        let way = start + (reach - start) * progress;
        let at = route.at(way).aside(LANE_OFFSET);
        MessageDot { flight: *flight, at, is_lost: false, is_past: false, is_streamed: false, route, way }
    }

    /// Returns the share of its travel time that a message has behind it, or `None` once it has arrived.
    fn progress(&self, flight: &Flight, playhead: Playhead) -> Option<f64> {
        let age = (playhead.cursor.at - flight.sent_at).0 as f64;
        let hop = self.index.hop().0 as f64;
        let receiver = self.state.processes.get(flight.to.index());
        match flight.end {
            _ if flight.has_ended(playhead.cursor) => None,
            // The message waits at the door of a paused process.
            _ if receiver.is_some_and(|process| process.status == Some(DowntimeReason::Paused)) => {
                Some((age / hop).min(1.0))
            }
            // Without a known end, the message slows down and never quite arrives.
            None => Some(age / (age + hop)),
            Some(_) if flight.is_instant() => Some(if playhead.wave > 0.0 { playhead.wave } else { 0.5 }),
            Some(end) => Some(age / (end.at - flight.sent_at).0 as f64),
        }
    }

    /// Returns the length of its route that a message covers.
    fn reach(&self, flight: &Flight, route: &MessageRoute) -> f64 {
        let length = route.length();
        match flight.end.and_then(|end| Some((end.dropped?, end.at - flight.sent_at))) {
            None | Some((DropReason::ReceiverDown | DropReason::Corrupted, _)) => {
                length - ARRIVAL_GAP.min(length / 2.0)
            }
            Some((DropReason::Cut, _)) => route.way_to_wall(&self.layout.walls).unwrap_or(length / 2.0),
            Some((_, duration)) => length * (duration.0 as f64 / self.index.hop().0 as f64).clamp(0.25, 0.6),
        }
    }
}

/// The return of an operation counts as the delivery of its response.
fn current_event(trace: &Trace, playhead: Playhead) -> Option<EventId> {
    let id = playhead.cursor.last_event().filter(|_| playhead.wave == 0.0)?;
    let event = trace.events.get(id.index()).filter(|event| event.at == playhead.cursor.at)?;
    if matches!(event.kind, EventKind::Return { .. }) { event.cause } else { Some(id) }
}
