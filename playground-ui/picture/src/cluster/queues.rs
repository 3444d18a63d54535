//! The requests that have reached a server, and have no response yet.

use super::message::message_body;
use super::series::EventSeries;
use super::{ClusterIndex, RunCursor};
use crate::DowntimeReason;
use std::collections::BTreeMap;
use trace::{EventId, EventKind, ProcessId, Time, Trace, is_response};

#[derive(Debug, Clone, Copy)]
struct QueuedRequest {
    from: ProcessId,
    id: Option<i64>,
    sent: EventId,
    arrived: EventId,
    left: Option<EventId>,
}

#[derive(Debug, Clone, Default)]
struct ServerQueue {
    requests: Vec<QueuedRequest>,
    /// The indexes of the requests that are still there.
    open: Vec<usize>,
}

#[derive(Debug, Clone, Default)]
pub(super) struct QueueTable {
    servers: BTreeMap<ProcessId, ServerQueue>,
    /// The time at which the request of each response was sent.
    responses: EventSeries<Time>,
}

impl QueueTable {
    pub fn arrive(
        &mut self,
        trace: &Trace,
        from: ProcessId,
        server: ProcessId,
        sent: EventId,
        arrived: EventId,
    ) {
        let Some(body) = message_body(trace, sent).filter(|body| !is_response(body)) else { return };
        let queue = self.servers.entry(server).or_default();
        let id = body.get("msg_id").and_then(trace::Value::as_int);
        queue.open.push(queue.requests.len());
        queue.requests.push(QueuedRequest { from, id, sent, arrived, left: None });
    }

    /// A response without `in_reply_to` belongs to the oldest request of its receiver.
    pub fn respond(&mut self, trace: &Trace, sent: EventId) {
        let EventKind::Send { from, to, .. } = trace.events[sent.index()].kind else { return };
        let Some(ServerQueue { requests, open }) = self.servers.get_mut(&from) else { return };
        let Some(body) = message_body(trace, sent).filter(|body| is_response(body)) else { return };
        let id = body.get("in_reply_to").and_then(trace::Value::as_int);
        let is_answered =
            |index: &usize| requests[*index].from == to && (id.is_none() || requests[*index].id == id);
        if let Some(position) = open.iter().position(is_answered) {
            let request = &mut requests[open.remove(position)];
            request.left = Some(sent);
            self.responses.insert(sent, trace.events[request.sent.index()].at);
        }
    }

    /// Returns when the request of this response was sent.
    pub fn asked_at(&self, response: EventId) -> Option<Time> {
        let (event, at) = self.responses.until(response.index() + 1).last()?;
        (*event == response).then_some(*at)
    }

    pub fn clear(&mut self, server: ProcessId, crash: EventId) {
        if let Some(ServerQueue { requests, open }) = self.servers.get_mut(&server) {
            open.drain(..).for_each(|index| requests[index].left = Some(crash));
        }
    }

    pub fn truncate(&mut self, events: usize) {
        self.responses.truncate(events);
        for ServerQueue { requests, open } in self.servers.values_mut() {
            requests.truncate(requests.partition_point(|request| request.arrived.index() < events));
            requests.iter_mut().for_each(|request| _ = request.left.take_if(|left| left.index() >= events));
            *open = (0..requests.len()).filter(|index| requests[*index].left.is_none()).collect();
        }
    }
}

impl ClusterIndex {
    /// A trace delivers a message to a paused server only when that resumes. Such a message waits once it has had time to arrive.
    pub(super) fn waiting_requests(
        &self,
        trace: &Trace,
        server: ProcessId,
        status: Option<DowntimeReason>,
        events: usize,
    ) -> Vec<Option<EventId>> {
        let requests = self.queues.servers.get(&server).map_or(&[][..], |queue| &queue.requests);
        let arrived = requests.iter().take_while(|request| request.arrived.index() < events);
        let waiting = arrived.filter(|request| request.left.is_none_or(|left| left.index() >= events));
        let mut sent = Vec::from_iter(waiting.map(|request| Some(request.sent)));
        let cursor = RunCursor::after(trace, events);
        let has_resumed = || {
            let change = self.downtimes.get(&server).and_then(|series| series.until(events).last());
            change.is_some_and(|(event, reason)| reason.is_none() && trace.time_of(*event) == Some(cursor.at))
        };
        if status == Some(DowntimeReason::Paused) || has_resumed() {
            let held = self
                .in_flight(cursor)
                .filter(|flight| flight.to == server && flight.sent_at + self.hop() <= cursor.at);
            sent.extend(held.map(|flight| Some(flight.content)));
        }
        sent
    }
}
