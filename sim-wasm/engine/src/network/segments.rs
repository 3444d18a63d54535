//! Carries the segments of [`crate::Streams`] over the network. A segment that is lost or cut off is
//! retransmitted with exponential backoff, until its connection times out.

use super::transit::SegmentDeparture;
use super::{LinkScope, Probability, link_key};
use crate::process::Input;
use crate::process::table::ProcessState;
use crate::random::chooser::{Draw, DrawKind};
use crate::run::director_input::OwnedDirectorInput;
use crate::run::scheduled::{InFlightSegment, PendingNotice, ScheduledEvent};
use crate::stream::{AddressedNotice, ReceiverState, Segment, SegmentKind, Side, Socket, Streams};
use crate::world::World;
use std::collections::{BTreeMap, BTreeSet};
use trace::{ConnectionId, EventId, EventKind, ProcessId, ProcessKind, StreamEvent, Time};

/// The minimum time between segments in one direction. A full segment takes this long on a gigabit link.
const SEGMENT_GAP: Time = Time(12);

/// The delay before the first retransmission. It doubles with each retry.
const RETRANSMISSION_TIMEOUT: Time = Time::from_ms(200);

/// With this many retries, a connection times out after about 6 seconds.
const RETRIES_MAX: u32 = 5;

/// Separates the draw for per-link loss from the draw for network-wide loss.
const LINK_LOSS_FLAG: u32 = 1 << 7;
const _: () = assert!(RETRIES_MAX < LINK_LOSS_FLAG, "the flag shares a byte with the number of retries");

/// The position of a data segment in its stream. The trace doesn't show it, and a retransmitted segment
/// arrives after later ones.
#[derive(Debug, Clone, Copy)]
pub struct DataArrival {
    pub writer: Socket,
    pub sequence: u64,
    /// The [`StreamEvent::Arrive`] that holds the bytes.
    pub event: EventId,
}

impl World {
    /// Returns the data segments of the trace, in their order of arrival.
    #[must_use]
    pub fn data_arrivals(&self) -> &[DataArrival] {
        &self.data_arrivals
    }

    /// Resets all connections between two processes, at both ends and at once. Returns their number.
    pub fn reset_connections(&mut self, a: ProcessId, b: ProcessId) -> usize {
        let mut connections = BTreeSet::new();
        for (owner, peer) in [(a, b), (b, a)] {
            for socket in self.streams.sockets_to(owner, peer) {
                let connection = socket.connection;
                let detail = StreamEvent::Reset { to: owner };
                self.recorder.record(self.now, || EventKind::Stream { connection, detail });
                self.streams.on_reset(socket);
                connections.insert(connection);
            }
        }
        self.flush_streams();
        connections.len()
    }

    /// Lets a director use the connections of its clients.
    pub fn with_streams<T>(&mut self, call: impl FnOnce(&mut Streams) -> T) -> T {
        let result = call(&mut self.streams);
        self.flush_streams();
        result
    }

    /// Sends all pending segments and schedules all pending notices.
    #[inline]
    pub(crate) fn flush_streams(&mut self) {
        if !self.streams.is_idle() {
            self.flush_pending_streams();
        }
    }

    fn flush_pending_streams(&mut self) {
        loop {
            let chooser = &mut self.chooser;
            let keys = &self.connection_keys;
            let mut choose = |connection: ConnectionId, side: Side, number: u64, options: u64| {
                chooser
                    .choose_checked(key_of(keys, connection).draw(DrawKind::Chunk, side, number, 0), options)
            };
            let Some(segment) = self.streams.next_segment(&mut choose) else { break };
            self.send_segment(segment);
        }
        while let Some(AddressedNotice { process, socket, notice }) = self.streams.next_notice() {
            let incarnation = self.processes[process.index()].incarnation;
            let cause = self.recorder.cause;
            let pending = PendingNotice { process, incarnation, socket, notice, cause };
            self.queue.push(self.now, ScheduledEvent::Notice(Box::new(pending)));
        }
    }

    fn send_segment(&mut self, segment: Segment) {
        let from = self.streams.sender(&segment);
        let to = self.streams.receiver(&segment);
        let connection = segment.connection;
        let sender = Socket { connection, side: segment.from };
        if matches!(segment.kind, SegmentKind::Syn) {
            let number = self.connection_counts.entry((from, to)).or_default();
            *number += 1;
            self.connection_keys
                .insert(connection, ConnectionKey { link: link_key(from, to), number: *number });
            let detail = StreamEvent::Connect { from, to };
            self.recorder.record(self.now, || EventKind::Stream { connection, detail });
            self.apply_link_rules(sender, from, to);
            self.apply_link_rules(sender.other(), to, from);
        }
        let sent = self.recorder.cause;
        let direction = (connection, segment.from == Side::Initiator);
        let last = self.last_segment_arrivals.get(&direction).copied().unwrap_or_default();
        let departs_at = match &segment.kind {
            SegmentKind::Data(data) => self.occupy_link(sender, from, to, data.len()),
            _ => self.now,
        };
        let at = (departs_at + self.segment_latency(&segment, from, to, 0)).max(last + SEGMENT_GAP);
        self.last_segment_arrivals.insert(direction, at);
        self.queue.push(at, ScheduledEvent::Segment(Box::new(InFlightSegment { segment, sent, retries: 0 })));
    }

    /// Each direction of a connection follows the rules of the link that carries its bytes.
    pub(crate) fn apply_link_rules(&mut self, writer: Socket, from: ProcessId, to: ProcessId) {
        if let Some(rules) = self.network.rules(from, to).stream {
            self.streams.set_rules(writer, rules);
        }
    }

    /// Returns the departure time of a data segment, and makes its writer wait for the link. So connections
    /// and messages take turns on a slow link.
    fn occupy_link(&mut self, writer: Socket, from: ProcessId, to: ProcessId, bytes: usize) -> Time {
        let SegmentDeparture { departs_at, free_at } =
            self.network.segment_departure(from, to, self.now, bytes as u64);
        if free_at > self.now {
            self.streams.set_link_busy(writer, true);
            self.queue.push(free_at, ScheduledEvent::LinkFree { writer, cause: self.recorder.cause });
        }
        departs_at
    }

    pub(crate) fn on_link_free(&mut self, writer: Socket, cause: Option<EventId>) {
        self.recorder.cause = cause;
        self.with_streams(|streams| streams.set_link_busy(writer, false));
    }

    /// Draws from the same distribution as for a message on this link.
    fn segment_latency(&mut self, segment: &Segment, from: ProcessId, to: ProcessId, retries: u32) -> Time {
        let has_client = [from, to].iter().any(|end| self.processes[end.index()].kind == ProcessKind::Client);
        let rules = self.network.rules(from, to);
        let default_latency = if has_client { self.network.client_latency } else { self.network.latency };
        let draw = self.segment_draw(DrawKind::Segment, segment, retries);
        rules.latency.unwrap_or(default_latency).sample(&mut *self.chooser, draw)
    }

    fn segment_draw(&self, kind: DrawKind, segment: &Segment, retries: u32) -> Draw {
        key_of(&self.connection_keys, segment.connection).draw(kind, segment.from, segment.sequence, retries)
    }

    fn is_segment_lost(&mut self, in_flight: &InFlightSegment, from: ProcessId, to: ProcessId) -> bool {
        let between_nodes =
            [from, to].iter().all(|end| self.processes[end.index()].kind == ProcessKind::Node);
        let link = self.network.rules(from, to);
        let rule = self
            .network
            .loss
            .filter(|rule| (rule.scope == LinkScope::All || between_nodes) && !link.reliable);
        let lost_globally =
            rule.is_some_and(|rule| self.draw_segment_loss(rule.probability, in_flight, in_flight.retries));
        lost_globally
            || link.loss.is_some_and(|probability| {
                self.draw_segment_loss(probability, in_flight, in_flight.retries | LINK_LOSS_FLAG)
            })
    }

    fn draw_segment_loss(
        &mut self,
        probability: Probability,
        in_flight: &InFlightSegment,
        retries: u32,
    ) -> bool {
        let draw = self.segment_draw(DrawKind::SegmentLoss, &in_flight.segment, retries);
        self.chooser.choose_checked(draw, u64::from(probability.denominator))
            < u64::from(probability.numerator)
    }

    pub(crate) fn on_segment_arrival(&mut self, in_flight: InFlightSegment) {
        let from = self.streams.sender(&in_flight.segment);
        let to = self.streams.receiver(&in_flight.segment);
        self.recorder.cause = in_flight.sent;
        let entry = &self.processes[to.index()];
        let unreachable = entry.state == ProcessState::Starting
            || (entry.state == ProcessState::Dead && entry.crashed_silently)
            || self.network.is_cut(from, to);
        if unreachable || self.is_segment_lost(&in_flight, from, to) {
            return self.retransmit(in_flight);
        }
        let entry = &self.processes[to.index()];
        let receiver = if entry.is_alive() {
            ReceiverState::Up {
                accepts: entry.program.as_ref().is_some_and(|program| program.accepts_connections()),
            }
        } else {
            ReceiverState::Down
        };
        self.record_segment(&in_flight.segment, to, receiver);
        self.streams.receive(in_flight.segment, receiver);
        self.flush_streams();
    }

    fn record_segment(&mut self, segment: &Segment, to: ProcessId, receiver: ReceiverState) {
        let connection = segment.connection;
        let end = Socket { connection, side: segment.from.other() };
        if !matches!(segment.kind, SegmentKind::Syn) && !self.streams.is_open(end) {
            return;
        }
        let detail = match (&segment.kind, receiver) {
            (SegmentKind::Syn, ReceiverState::Up { accepts: true }) => StreamEvent::Accept,
            (SegmentKind::Syn, _) => StreamEvent::Refuse,
            (_, ReceiverState::Down) | (SegmentKind::SynAck | SegmentKind::Refused, _) => return,
            (SegmentKind::Data(data), _) => StreamEvent::Arrive { to, data: data.clone() },
            (SegmentKind::Fin, _) => StreamEvent::End { to },
            (SegmentKind::Reset, _) => StreamEvent::Reset { to },
        };
        let event = self.recorder.record(self.now, || EventKind::Stream { connection, detail });
        self.recorder.cause = Some(event);
        if self.recorder.keeps_events && matches!(segment.kind, SegmentKind::Data(_)) {
            self.data_arrivals.push(DataArrival { writer: end.other(), sequence: segment.sequence, event });
        }
    }

    fn retransmit(&mut self, in_flight: InFlightSegment) {
        // A closed endpoint doesn't retransmit.
        let should_retransmit = self.streams.should_retransmit(&in_flight.segment);
        if should_retransmit && in_flight.retries < RETRIES_MAX {
            let wait = Time(RETRANSMISSION_TIMEOUT.0 << in_flight.retries);
            let next_attempt = InFlightSegment { retries: in_flight.retries + 1, ..in_flight };
            self.queue.push(self.now + wait, ScheduledEvent::Segment(Box::new(next_attempt)));
            return;
        }
        if should_retransmit {
            let from = self.streams.sender(&in_flight.segment);
            let connection = in_flight.segment.connection;
            let detail = StreamEvent::Reset { to: from };
            let event = self.recorder.record(self.now, || EventKind::Stream { connection, detail });
            self.recorder.cause = Some(event);
        }
        self.streams.time_out(&in_flight.segment);
        self.flush_streams();
    }

    // ---- notices -------------------------------------------------------------------------------

    pub(crate) fn on_notice(&mut self, pending: PendingNotice) -> Option<OwnedDirectorInput> {
        if !self.processes[pending.process.index()].is_current(pending.incarnation) {
            return None;
        }
        let into_event = |notice| ScheduledEvent::Notice(Box::new(notice));
        let pending = self.admit(pending.process, pending, into_event)?;
        self.deliver_notice(pending)
    }

    pub(crate) fn deliver_notice(&mut self, pending: PendingNotice) -> Option<OwnedDirectorInput> {
        let PendingNotice { process, socket, notice, cause, .. } = pending;
        self.recorder.cause = cause;
        if self.processes[process.index()].program.is_none() {
            return Some(OwnedDirectorInput::Stream { client: process, socket, notice });
        }
        let connection = socket.connection;
        let detail = StreamEvent::Handle { by: process };
        let event = self.recorder.record(self.now, || EventKind::Stream { connection, detail });
        self.handle(process, Input::Stream { socket, notice }, event);
        None
    }
}

/// Identifies a connection in draws by its link and its sequence number on that link. A `ConnectionId` would
/// not be stable, because it depends on the connections of all other processes.
#[derive(Debug, Clone, Copy)]
pub(crate) struct ConnectionKey {
    link: u64,
    number: u64,
}

fn key_of(keys: &BTreeMap<ConnectionId, ConnectionKey>, connection: ConnectionId) -> ConnectionKey {
    *keys.get(&connection).expect("the SYN is the first segment of a connection")
}

impl ConnectionKey {
    /// Returns the key of a draw about one transmission of a segment.
    fn draw(self, kind: DrawKind, side: Side, segment: u64, retries: u32) -> Draw {
        let side = u64::from(side == Side::Responder);
        let sequence = (self.number << 41) | (side << 40) | (segment << 8) | u64::from(retries);
        Draw { kind, subject: self.link, sequence }
    }
}
