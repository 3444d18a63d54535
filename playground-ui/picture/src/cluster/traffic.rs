//! The part of the index that follows messages and connections.

use super::ClusterIndex;
use super::flights::{Flight, FlightEnd, FlightKey};
use super::index::ConnectionHistory;
use super::message::message_body;
use super::series::EventSeries;
use trace::{
    ConnectionId, DropReason, EventId, EventKind, Look, MessageId, ProcessId, StreamEvent, Time, Trace,
};

impl ClusterIndex {
    /// Returns whether the event is traffic from or to a hidden process.
    pub(super) fn is_hidden(&self, trace: &Trace, event: &EventKind) -> bool {
        let hides = |(from, to)| self.cast().hides(trace, from) || self.cast().hides(trace, to);
        match event {
            _ if self.cast().hidden.is_empty() => false,
            EventKind::Send { message, .. }
            | EventKind::Copy { message, .. }
            | EventKind::Deliver { message, .. }
            | EventKind::Drop { message, .. } => {
                self.sends.entries().get(message.index()).is_some_and(|(_, ends)| hides(*ends))
            }
            EventKind::Stream { detail: StreamEvent::Connect { from, to }, .. } => hides((*from, *to)),
            EventKind::Stream { connection, .. } => !self.connections.contains_key(connection),
            _ => false,
        }
    }

    /// Returns whether the event starts or ends a flight.
    pub(super) fn add_traffic(&mut self, trace: &Trace, id: EventId) -> bool {
        let event = &trace.events[id.index()];
        let end = |dropped| FlightEnd { event: id, at: event.at, dropped };
        match &event.kind {
            EventKind::Send { message, .. } => {
                self.start_copy(id, event.at, *message, 0);
                self.note_send(trace, id);
            }
            EventKind::Copy { message, copy } => self.start_copy(id, event.at, *message, *copy),
            EventKind::Deliver { message, copy, .. } => {
                self.flights.end(FlightKey::Message(*message, *copy), end(None));
                self.note_delivery(trace, id, *message);
            }
            EventKind::Drop { message, copy, reason } => {
                self.flights.end(FlightKey::Message(*message, *copy), end(Some(*reason)));
            }
            EventKind::Stream { detail: StreamEvent::Handle { .. }, .. } => return false,
            EventKind::Stream { connection, detail } => {
                self.add_stream_event(trace, end(None), *connection, detail)
            }
            _ => return false,
        }
        true
    }

    fn note_send(&mut self, trace: &Trace, sent: EventId) {
        let rules = &self.cast().looks.messages;
        if !rules.is_empty() && !self.message_colors.is_full() {
            let look = message_body(trace, sent).and_then(|body| Look::by_rules(rules, &body));
            self.message_colors.note(sent.index(), &look.unwrap_or_default().color);
        }
        self.queues.respond(trace, sent);
    }

    fn note_delivery(&mut self, trace: &Trace, arrived: EventId, message: MessageId) {
        if let Some(&(sent, (from, to))) = self.sends.entries().get(message.index())
            && self.cast().queues_requests(trace.process_name(to))
        {
            self.queues.arrive(trace, from, to, sent, arrived);
        }
    }

    fn start_copy(&mut self, sent: EventId, sent_at: Time, message: MessageId, copy: u32) {
        if let Some(&(content, (from, to))) = self.sends.entries().get(message.index()) {
            let key = FlightKey::Message(message, copy);
            self.flights.start(Flight { from, to, sent, sent_at, content, end: None, key });
        }
    }

    fn add_stream_event(
        &mut self,
        trace: &Trace,
        end: FlightEnd,
        connection: ConnectionId,
        detail: &StreamEvent,
    ) {
        let id = end.event;
        let key = FlightKey::Connect(connection);
        if let StreamEvent::Connect { from, to } = *detail {
            let history = ConnectionHistory { ends: (from, to), open_directions: EventSeries::default() };
            self.connections.insert(connection, history);
            self.flights.start(Flight { from, to, sent: id, sent_at: end.at, content: id, end: None, key });
        }
        let Some(ConnectionHistory { ends, open_directions }) = self.connections.get_mut(&connection) else {
            return;
        };
        match *detail {
            StreamEvent::Accept => {
                open_directions.insert(id, 2);
                self.flights.end(key, end);
            }
            StreamEvent::Refuse | StreamEvent::Reset { .. } => {
                open_directions.insert(id, 0);
                self.flights.end(key, FlightEnd { dropped: Some(DropReason::ReceiverDown), ..end });
            }
            StreamEvent::Arrive { to, .. } | StreamEvent::End { to } => {
                if matches!(detail, StreamEvent::End { .. }) {
                    open_directions
                        .insert(id, open_directions.last().map_or(0, |open| open.saturating_sub(1)));
                }
                let from = if to == ends.1 { ends.0 } else { ends.1 };
                self.add_segment(trace, from, to, end);
            }
            StreamEvent::Connect { .. } | StreamEvent::Handle { .. } => {}
        }
    }

    /// A trace records only the arrival of a segment. Its cause is the event that the sender was handling.
    fn add_segment(&mut self, trace: &Trace, from: ProcessId, to: ProcessId, end: FlightEnd) {
        let content = end.event;
        let sent = trace.events[content.index()].cause.map_or(content, |cause| cause.min(content));
        let sent_at = trace.events[sent.index()].at;
        let key = FlightKey::Segment(content);
        self.flights.start(Flight { from, to, sent, sent_at, content, end: None, key });
        self.flights.end(key, end);
    }
}
