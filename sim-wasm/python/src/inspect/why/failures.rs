//! Leads from the events of a failure to their lines, and from a request without a response to the place where it got stuck.

use super::{HOPS_MAX, TrailStop, WhyTrail};
use crate::run::record::flow::run::{FlowFrame, ReadingId, RunFlow};
use trace::{Event, EventId, EventKind, OpId, Value};
use worker_api::why::{HopRole, TrailEnd};

/// Nodes can forward a request in a circle.
const FORWARDS_MAX: usize = 3;

impl RunFlow {
    pub(super) fn failure_trail(
        &self,
        events: &[EventId],
        value: Option<&Value>,
        last_event: EventId,
    ) -> Option<WhyTrail> {
        let last_handler = self.handlers.iter().rfind(|handler| handler.event <= last_event)?;
        let now = ReadingId(last_handler.readings.end.checked_sub(1)?);
        let mut trail = WhyTrail::new(TrailEnd::Complete);
        let telling = events.iter().filter(|event| !self.only_receives(**event, events));
        for stop in telling.filter_map(|event| self.lines_of_event(*event, now)).flatten().take(HOPS_MAX) {
            if trail.stops.iter().all(|known| !self.is_same_statement(known.reading, stop.reading)) {
                trail.stops.push(stop);
            }
        }
        if trail.stops.is_empty() {
            trail.end = TrailEnd::Outside(*events.first()?);
        }
        let anchor = trail.stops.first().map_or(now, |stop| stop.reading);
        trail.stops.extend(value.into_iter().flat_map(|value| self.lines_with_value(value, now)));
        trail.opening = self.last_own_touch(&trail.stops).or_else(|| self.add_own_line(&mut trail, anchor));
        trail.stops.extend(self.unsynced_changes(last_event));
        Some(trail)
    }

    /// If a check names a whole message, its sender says more than a receiver that ran only given code.
    fn only_receives(&self, event: EventId, named: &[EventId]) -> bool {
        let has_sender = self.send_event(event).is_some_and(|send| named.contains(&send));
        let readings = self.handler_of_event(event).map(|handler| handler.readings.clone().map(ReadingId));
        has_sender && readings.is_some_and(|mut all| !all.any(|reading| self.is_own(reading)))
    }

    fn is_own(&self, reading: ReadingId) -> bool {
        self.site(reading).place.file.is_none()
    }

    /// Returns the index of the learner's line that last stored or removed the check's value, or sent it in vain.
    fn last_own_touch(&self, stops: &[TrailStop]) -> Option<usize> {
        let is_touch = |stop: &TrailStop| {
            matches!(stop.role, HopRole::SetEarlier | HopRole::RemovedEarlier | HopRole::SentInVain)
        };
        let touches =
            stops.iter().enumerate().filter(|(_, stop)| is_touch(stop) && self.is_own(stop.reading));
        touches.max_by_key(|(_, stop)| stop.reading).map(|(index, _)| index)
    }

    /// Returns the index of the learner's last line up to `anchor`, if possible on the same node.
    fn add_own_line(&self, trail: &mut WhyTrail, anchor: ReadingId) -> Option<usize> {
        let is_candidate = |reading: &ReadingId| {
            self.is_own(*reading) && (*reading == anchor || self.site(*reading).has_steps)
        };
        let latest = || (0..=anchor.0).rev().map(ReadingId).filter(is_candidate);
        let node = self.frame(anchor).process;
        let own =
            latest().find(|reading| self.frame(*reading).process == node).or_else(|| latest().next())?;
        let known = trail.stops.iter().position(|stop| self.is_same_statement(stop.reading, own));
        known.or_else(|| {
            trail.stops.push(TrailStop::new(HopRole::OwnRanLast, own));
            Some(trail.stops.len() - 1)
        })
    }

    fn lines_of_event(&self, id: EventId, now: ReadingId) -> Option<Vec<TrailStop>> {
        let event = self.event(id)?;
        let stop = match event.kind {
            EventKind::Invoke { op, .. } | EventKind::Return { op, .. } => {
                return self.lines_of_operation(op, now);
            }
            EventKind::Send { .. } if self.sender(id).is_none() => {
                return self.progress_of_request(id, now, 0);
            }
            _ => self
                .last_line_of(id)
                .or_else(|| self.sending_line(id))
                .or_else(|| self.last_line_of(event.cause?)),
        };
        Some(vec![stop?])
    }

    fn last_line_of(&self, handler: EventId) -> Option<TrailStop> {
        let last = self.handler_of_event(handler)?.readings.clone().next_back()?;
        Some(TrailStop::new(HopRole::RanLast, ReadingId(last)))
    }

    fn lines_of_operation(&self, wanted: OpId, now: ReadingId) -> Option<Vec<TrailStop>> {
        let is_return = |event: &&Event| matches!(event.kind, EventKind::Return { op, .. } if op == wanted);
        let cause = self.events.iter().find(is_return).and_then(|event| event.cause);
        if let Some(response) = cause.and_then(|cause| self.sending_line(cause)) {
            return Some(vec![response]);
        }
        let is_invoke = |event: &Event| matches!(event.kind, EventKind::Invoke { op, .. } if op == wanted);
        let invoke = self.events.iter().position(is_invoke)?;
        let EventKind::Invoke { client, .. } = self.events[invoke].kind else { return None };
        let is_request = |send: &&EventId| {
            send.index() > invoke
                && matches!(self.events[send.index()].kind, EventKind::Send { from, .. } if from == client)
        };
        self.progress_of_request(*self.sends.iter().find(is_request)?, now, 0)
    }

    /// Returns how far the handler of a message has got, or `None` if it never began.
    fn progress_of_request(&self, send: EventId, now: ReadingId, depth: usize) -> Option<Vec<TrailStop>> {
        let handler = self.handlers.iter().find(|handler| self.send_event(handler.event) == Some(send))?;
        let first = ReadingId(handler.readings.clone().next()?);
        // A program that reads its standard input has no call for each message.
        let last = match self.site(first).function_name() {
            Some(_) => self.last_reading(self.frame(first), now)?,
            None => ReadingId(handler.readings.end - 1),
        };
        if self.is_unfinished(last) && self.site(first).function_name().is_some() {
            return Some(self.stuck_lines(last, now, depth));
        }
        let mut stops = vec![TrailStop::new(HopRole::RanLast, last)];
        if self.sent_by(last).is_none() {
            stops.extend(self.prevented_calls("reply", first..=now));
        }
        Some(stops)
    }

    fn last_reading(&self, frame: &FlowFrame, now: ReadingId) -> Option<ReadingId> {
        let statement =
            self.statements_until(frame.last).find(|statement| self.statements[*statement].first <= now)?;
        self.readings_until(self.statements[statement].last).find(|reading| *reading <= now)
    }

    /// Returns the innermost line of an unfinished statement. Then come the lines of the node that it has sent a request to,
    /// or the conditions that kept any line from ending a wait.
    pub(super) fn stuck_lines(&self, mut last: ReadingId, now: ReadingId, depth: usize) -> Vec<TrailStop> {
        while let Some(inner) = self.unfinished_callee(last).and_then(|callee| self.last_reading(callee, now))
        {
            last = inner;
        }
        let mut stops = vec![TrailStop::new(HopRole::Unfinished, last)];
        match self.sent_by(last) {
            Some(_) if depth == FORWARDS_MAX => {}
            Some(request) => {
                stops.extend(self.progress_of_request(request, now, depth + 1).into_iter().flatten())
            }
            None => stops.extend(self.prevented_calls("put put_nowait set_result", last..=now)),
        }
        stops
    }

    fn unfinished_callee(&self, last: ReadingId) -> Option<&FlowFrame> {
        match self.callees.get(&last) {
            Some(Some(called)) => Some(&self.frames[*called]),
            _ => self.callee(last).filter(|callee| callee.is_async),
        }
    }

    /// Returns a message that a reading's statement has sent.
    fn sent_by(&self, reading: ReadingId) -> Option<EventId> {
        let handler = self.handler(reading);
        let is_own = |sender: ReadingId| self.is_same_statement(sender, reading);
        let nth = handler.sent.iter().position(|(sender, _)| sender.is_some_and(is_own))?;
        self.sends
            .iter()
            .copied()
            .filter(|send| self.events[send.index()].cause == Some(handler.event))
            .nth(nth)
    }
}
