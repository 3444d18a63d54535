//! Connections on the network: the pieces that a [`crate::Streams`] wants to send travel as messages do,
//! but what is lost or cut off is sent again, ever more slowly, until it is given up.

use crate::chooser::{Draw, DrawKind};
use crate::director_input::OwnedDirectorInput;
use crate::network::{Chance, Scope, link_key};
use crate::process::Input;
use crate::scheduled::{InFlightSegment, PendingNotice, ScheduledEvent};
use crate::stream::{Receiver, Segment, Side, Socket, Streams, What};
use crate::world::{ProcessState, World};
use trace::{ConnectionId, EventKind, ProcessId, ProcessKind, StreamEvent, Time};

/// How far apart pieces of one direction arrive at the least: a full one takes this long on a gigabit link.
const GAP: Time = Time(12);

/// How long until a piece that did not arrive is sent again; doubled each time.
const RETRY_AFTER: Time = Time::from_ms(200);

/// How often a piece is sent again before its connection is given up: after some 6 seconds.
const RETRIES_MAX: u32 = 5;

/// Tells the draw for a link's own loss from the one for the loss that acts everywhere.
const OWN_LOSS: u32 = 1 << 7;

impl World {
    /// Lets a director use the connections of its clients.
    pub fn with_streams<T>(&mut self, call: impl FnOnce(&mut Streams) -> T) -> T {
        let result = call(&mut self.streams);
        self.tend_streams();
        result
    }

    /// Sends what connections want to send, and tells processes what happened to theirs.
    #[inline]
    pub(crate) fn tend_streams(&mut self) {
        if !self.streams.is_quiet() {
            self.tend_busy_streams();
        }
    }

    fn tend_busy_streams(&mut self) {
        loop {
            let (chooser, calls) = (&mut self.chooser, &self.calls_by_connection);
            let mut choose = |connection: ConnectionId, side: Side, number: u64, options: u64| {
                let call = calls.get(&connection).copied().unwrap_or_default();
                chooser.choose(call.draw(DrawKind::Chunk, side, number, 0), options.max(1))
            };
            let Some(segment) = self.streams.depart(&mut choose) else { break };
            self.launch(segment);
        }
        while let Some((process, socket, notice)) = self.streams.next_notice() {
            let (incarnation, cause) = (self.processes[process.index()].incarnation, self.recorder.cause);
            let pending = PendingNotice { process, incarnation, socket, notice, cause };
            self.queue.push(self.now, ScheduledEvent::Notice(Box::new(pending)));
        }
    }

    fn launch(&mut self, segment: Segment) {
        let (from, to) = self.streams.ends(&segment);
        let connection = segment.connection;
        if matches!(segment.what, What::Open) {
            let number = self.calls.entry((from, to)).or_default();
            *number += 1;
            self.calls_by_connection.insert(connection, Call { link: link_key(from, to), number: *number });
            let what = StreamEvent::Connect { from, to };
            self.recorder.note(self.now, || EventKind::Stream { connection, detail: what });
            if let Some(rules) = self.network.rules(from, to).stream {
                self.streams.set_rules(connection, rules);
            }
        }
        let sent = self.recorder.cause;
        let place = (connection, segment.from == Side::Initiator);
        let last = self.last_segment_arrivals.get(&place).copied().unwrap_or_default();
        let leaves = match &segment.what {
            What::Bytes(data) => self.network.leave_in_order(from, to, self.now, data.len() as u64),
            _ => self.now,
        };
        let at = (leaves + self.travel(&segment, from, to, 0)).max(last + GAP);
        self.last_segment_arrivals.insert(place, at);
        self.queue.push(at, ScheduledEvent::Segment(Box::new(InFlightSegment { segment, sent, tries: 0 })));
    }

    /// How long a piece travels: as a message over the same link would.
    fn travel(&mut self, segment: &Segment, from: ProcessId, to: ProcessId, tries: u32) -> Time {
        let client = [from, to].iter().any(|end| self.processes[end.index()].kind == ProcessKind::Client);
        let rules = self.network.rules(from, to);
        let everywhere = if client { self.network.client_latency } else { self.network.latency };
        let draw = self.segment_draw(DrawKind::Segment, segment, tries);
        rules.latency.unwrap_or(everywhere).sample(&mut *self.chooser, draw)
    }

    fn segment_draw(&self, kind: DrawKind, segment: &Segment, tries: u32) -> Draw {
        let call = self.calls_by_connection.get(&segment.connection).copied().unwrap_or_default();
        call.draw(kind, segment.from, segment.number, tries)
    }

    fn is_lost(&mut self, in_flight: &InFlightSegment, from: ProcessId, to: ProcessId) -> bool {
        let inside = [from, to].iter().all(|end| self.processes[end.index()].kind == ProcessKind::Node);
        let link = self.network.rules(from, to);
        let rule = self.network.loss.filter(|rule| (rule.scope == Scope::All || inside) && !link.reliable);
        let everywhere = rule.is_some_and(|rule| self.hits(rule.chance, in_flight, in_flight.tries));
        everywhere || link.loss.is_some_and(|chance| self.hits(chance, in_flight, in_flight.tries | OWN_LOSS))
    }

    fn hits(&mut self, chance: Chance, in_flight: &InFlightSegment, tries: u32) -> bool {
        let draw = self.segment_draw(DrawKind::SegmentLoss, &in_flight.segment, tries);
        self.chooser.choose(draw, u64::from(chance.of)) < u64::from(chance.chance)
    }

    /// A piece is where it should arrive.
    pub(crate) fn on_segment_arrival(&mut self, on_segment_arrival: InFlightSegment) {
        let (from, to) = self.streams.ends(&on_segment_arrival.segment);
        self.recorder.cause = on_segment_arrival.sent;
        let entry = &self.processes[to.index()];
        let unreachable = entry.state == ProcessState::Starting
            || (entry.state == ProcessState::Dead && entry.died_silently)
            || self.network.is_cut(from, to);
        if unreachable || self.is_lost(&on_segment_arrival, from, to) {
            return self.retry(on_segment_arrival);
        }
        let entry = &self.processes[to.index()];
        let receiver = if entry.is_alive() {
            Receiver::Up { accepts: entry.program.as_ref().is_some_and(|program| program.accepts()) }
        } else {
            Receiver::Gone
        };
        self.record_segment(&on_segment_arrival.segment, to, receiver);
        self.streams.arrive(on_segment_arrival.segment, receiver);
        self.tend_streams();
    }

    fn record_segment(&mut self, segment: &Segment, to: ProcessId, receiver: Receiver) {
        let connection = segment.connection;
        let end = Socket { connection, side: segment.from.other() };
        if !matches!(segment.what, What::Open) && !self.streams.is_open(end) {
            return;
        }
        let what = match (&segment.what, receiver) {
            (What::Open, Receiver::Up { accepts: true }) => StreamEvent::Accept,
            (What::Open, _) => StreamEvent::Refuse,
            (_, Receiver::Gone) | (What::Opened | What::Refused, _) => return,
            (What::Bytes(data), _) => StreamEvent::Arrive { to, data: data.clone() },
            (What::End, _) => StreamEvent::End { to },
            (What::Reset, _) => StreamEvent::Reset { to },
        };
        self.recorder.cause =
            Some(self.recorder.note(self.now, || EventKind::Stream { connection, detail: what }));
    }

    fn retry(&mut self, in_flight: InFlightSegment) {
        // Nobody sends again for an end that is over.
        let should_retransmit = self.streams.retransmits(&in_flight.segment);
        if should_retransmit && in_flight.tries < RETRIES_MAX {
            let wait = Time(RETRY_AFTER.0 << in_flight.tries);
            let next_attempt = InFlightSegment { tries: in_flight.tries + 1, ..in_flight };
            self.queue.push(self.now + wait, ScheduledEvent::Segment(Box::new(next_attempt)));
            return;
        }
        if should_retransmit {
            let (from, _) = self.streams.ends(&in_flight.segment);
            let connection = in_flight.segment.connection;
            let what = StreamEvent::Reset { to: from };
            let event = self.recorder.note(self.now, || EventKind::Stream { connection, detail: what });
            self.recorder.cause = Some(event);
        }
        self.streams.give_up(&in_flight.segment);
        self.tend_streams();
    }

    // ---- hearing of it -------------------------------------------------------------------------

    /// A process hears of a connection, now or when it can.
    pub(crate) fn notice(&mut self, pending: PendingNotice) -> Option<OwnedDirectorInput> {
        let entry = &self.processes[pending.process.index()];
        if entry.incarnation != pending.incarnation || !entry.is_alive() {
            return None;
        }
        if entry.is_held_up() || !entry.inbox.is_empty() {
            self.hold(pending.process, ScheduledEvent::Notice(Box::new(pending)));
            return None;
        }
        self.deliver_notice(pending)
    }

    pub(crate) fn deliver_notice(&mut self, pending: PendingNotice) -> Option<OwnedDirectorInput> {
        let PendingNotice { process, socket, notice, cause, .. } = pending;
        self.recorder.cause = cause;
        if self.processes[process.index()].program.is_none() {
            return Some(OwnedDirectorInput::Stream { client: process, socket, notice });
        }
        let (connection, what) = (socket.connection, StreamEvent::Handle { by: process });
        let event = self.recorder.note(self.now, || EventKind::Stream { connection, detail: what });
        self.handle(process, Input::Stream { socket, notice }, event);
        None
    }
}

/// Which connection it is for draws: the how-manieth over its link. Its own number counts those of everybody,
/// and would change with whatever anybody else did.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Call {
    link: u64,
    number: u64,
}

impl Call {
    /// The key of a choice about a segment of one side.
    fn draw(self, kind: DrawKind, side: Side, segment: u64, tries: u32) -> Draw {
        let side = u64::from(side == Side::Responder);
        let count = (self.number << 41) | (side << 40) | (segment << 8) | u64::from(tries);
        Draw { kind, who: self.link, count }
    }
}
