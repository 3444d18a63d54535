//! An index of a run for the cluster view. Adding events and cutting them back costs time in proportion to
//! the change, so a live session can do both between two frames.

use super::calls::CallTable;
use super::flights::{Flight, FlightTable};
use super::queues::QueueTable;
use super::series::EventSeries;
use super::views::LookTable;
use super::{ClusterCast, MomentKind, RunCursor};
use crate::color::FirstValues;
use crate::{DowntimeReason, PictureHistory, network_shape};
use std::collections::BTreeMap;
use trace::{
    ConnectionId, EventId, EventKind, FaultId, FaultKind, ProcessId, ProcessKind, Time, Trace, ViewChange,
    ViewSnapshot,
};

/// The assumed duration of a hop until a message has arrived.
const DEFAULT_HOP: Time = Time::from_ms(10);

#[derive(Debug, Clone, Default)]
pub struct ClusterIndex {
    /// The links of the network, or none if every node can reach every other node.
    pub links: Vec<(ProcessId, ProcessId)>,
    /// In a live session, every cut is a fault, because the setup states the network's shape.
    pub is_live: bool,
    /// A live session feeds this through its views. A recorded run gets its parts from the worker.
    pub pictures: PictureHistory,
    events: usize,
    hop: Option<Time>,
    pub(super) sends: EventSeries<(ProcessId, ProcessId)>,
    cast: ClusterCast,
    first_error: Option<EventId>,
    moments: EventSeries<MomentKind>,
    pub(super) flights: FlightTable,
    pub(super) looks: LookTable,
    pub(super) queues: QueueTable,
    pub(super) message_colors: FirstValues,
    /// The events that change the picture, with their times.
    pub(super) steps: EventSeries<Time>,
    pub(super) downtimes: BTreeMap<ProcessId, EventSeries<Option<DowntimeReason>>>,
    pub(super) calls: CallTable,
    /// The active faults with the events that started them.
    pub(super) faults: EventSeries<Vec<(FaultId, EventId)>>,
    pub(super) connections: BTreeMap<ConnectionId, ConnectionHistory>,
}

#[derive(Debug, Clone)]
pub(super) struct ConnectionHistory {
    pub ends: (ProcessId, ProcessId),
    pub open_directions: EventSeries<u8>,
}

impl ClusterIndex {
    /// Returns the number of events that are indexed.
    #[must_use]
    pub const fn events(&self) -> usize {
        self.events
    }

    /// Returns how long a message typically travels.
    #[must_use]
    pub fn hop(&self) -> Time {
        self.hop.unwrap_or(DEFAULT_HOP)
    }

    #[must_use]
    pub fn moments(&self) -> &[(EventId, MomentKind)] {
        self.moments.entries()
    }

    pub fn in_flight(&self, cursor: RunCursor) -> impl Iterator<Item = &Flight> {
        self.flights.recent(cursor, cursor.at).filter(move |flight| !flight.has_ended(cursor))
    }

    /// Returns the next place after `from` at which a picture, a node's look or a key moment changes the scene.
    #[must_use]
    pub fn next_change(&self, trace: &Trace, from: RunCursor) -> Option<RunCursor> {
        Some(RunCursor::at_time(trace, trace.time_of(self.next_changing_event(from.events)?)?))
    }

    pub(super) fn next_changing_event(&self, events: usize) -> Option<EventId> {
        let moment = self.moments.since(events).first().map(|(event, _)| *event);
        let changes = [moment, self.looks.next_change(events), self.pictures.next_change(events)];
        changes.into_iter().flatten().min()
    }

    #[must_use]
    pub const fn cast(&self) -> &ClusterCast {
        &self.cast
    }

    /// Hiding other processes than before, or giving other looks, indexes the traffic again.
    pub fn set_cast(&mut self, trace: &Trace, cast: ClusterCast) {
        let mut names = trace.processes.iter().map(|process| &process.name);
        let hides_others = names.any(|name| cast.hidden.contains(name) != self.cast.hidden.contains(name));
        if hides_others || cast.looks != self.cast.looks {
            let mut fresh = Self { is_live: self.is_live, cast: cast.clone(), ..Self::default() };
            fresh.extend(trace, self.events);
            self.flights = fresh.flights;
            self.connections = fresh.connections;
            self.steps = fresh.steps;
            self.hop = fresh.hop;
            self.queues = fresh.queues;
            self.message_colors = fresh.message_colors;
        }
        self.cast = cast;
    }

    /// Chooses the fields that the views added from now on show as badges.
    pub fn set_badges(&mut self, badges: Vec<String>) {
        self.looks.badges = badges;
    }

    pub fn add_view(&mut self, change: ViewSnapshot) {
        let ViewSnapshot { event, at, process, .. } = change;
        let is_removed = change.change == ViewChange::Removed;
        if self.looks.add(change, &self.cast.looks.nodes) {
            self.moments.insert(event, MomentKind::Elected(process));
        }
        if self.is_live {
            let part = self.looks.picture(process).filter(|_| !is_removed).cloned();
            self.pictures.add(event, at, Some(process), part);
        }
    }

    /// Indexes up to `events_max` further events of the trace.
    pub fn extend(&mut self, trace: &Trace, events_max: usize) {
        let end = trace.events.len().min(self.events.saturating_add(events_max));
        (self.events..end).for_each(|index| self.add_event(trace, EventId(index as u32)));
        self.events = end;
        // Clients often have faster links, and the traffic between servers is what viewers follow.
        let is_server = |process: ProcessId| {
            trace.processes.get(process.index()).is_some_and(|info| info.kind != ProcessKind::Client)
        };
        let hop = self.flights.typical_duration(|flight| is_server(flight.from) && is_server(flight.to));
        self.hop = hop.or_else(|| self.flights.typical_duration(|_| true));
    }

    /// Forgets the events that were removed from the end of the trace.
    pub fn truncate(&mut self, trace: &Trace) {
        let events = trace.events.len();
        self.events = self.events.min(events);
        self.first_error = self.first_error.filter(|event| event.index() < events);
        self.flights.truncate(RunCursor::after(trace, events));
        self.looks.truncate(events);
        self.pictures.truncate(events);
        self.sends.truncate(events);
        self.queues.truncate(events);
        self.message_colors.truncate(events);
        self.moments.truncate(events);
        self.steps.truncate(events);
        self.faults.truncate(events);
        self.downtimes.values_mut().for_each(|series| series.truncate(events));
        self.calls.truncate(events);
        self.connections.values_mut().for_each(|history| history.open_directions.truncate(events));
    }

    fn add_event(&mut self, trace: &Trace, id: EventId) {
        let event = &trace.events[id.index()];
        let moments = self.moments().len();
        if let Some(moment) = MomentKind::of(event) {
            self.add_moment(id, moment);
        }
        let mut is_response = false;
        match &event.kind {
            EventKind::Invoke { client, node, .. } => {
                let calm_since = self.faults.entries().last().map_or(0, |(change, _)| change.index());
                self.calls.invoke(id, *client, *node, calm_since);
            }
            EventKind::Return { op, .. } => {
                is_response =
                    self.calls.complete(id, *op).is_some_and(|client| !self.cast.hides(trace, client));
            }
            EventKind::Send { from, to, .. } => self.sends.insert(id, (*from, *to)),
            EventKind::FaultStart { kind: FaultKind::Down { .. } | FaultKind::Paused { .. }, .. } => {}
            EventKind::FaultStart { fault, .. } => self.start_fault(trace, id, *fault),
            EventKind::FaultEnd { fault } => self.end_fault(trace, id, *fault),
            EventKind::ProgramError { process, .. } if self.first_error.is_none() => {
                self.first_error = Some(id);
                self.add_moment(id, MomentKind::FirstError(*process));
            }
            _ => {}
        }
        let is_traffic = !self.is_hidden(trace, &event.kind) && self.add_traffic(trace, id);
        if is_traffic || self.moments().len() > moments || is_response {
            self.steps.insert(id, event.at);
        }
    }

    fn add_moment(&mut self, id: EventId, moment: MomentKind) {
        self.moments.insert(id, moment);
        let (process, downtime) = match moment {
            MomentKind::Down(process, reason) => (process, Some(reason)),
            MomentKind::Restarted(process) | MomentKind::Resumed(process) => (process, None),
            _ => return,
        };
        self.downtimes.entry(process).or_default().insert(id, downtime);
        if downtime.is_some_and(|reason| reason != DowntimeReason::Paused) {
            self.queues.clear(process, id);
            let own = self
                .connections
                .values_mut()
                .filter(|history| history.ends.0 == process || history.ends.1 == process);
            own.for_each(|history| history.open_directions.insert(id, 0));
        }
    }

    fn start_fault(&mut self, trace: &Trace, id: EventId, fault: FaultId) {
        if !self.is_live
            && let Some(links) = network_shape(trace, id)
        {
            self.links = links;
            return;
        }
        let mut active = self.faults.last().cloned().unwrap_or_default();
        active.push((fault, id));
        self.faults.insert(id, active);
    }

    fn end_fault(&mut self, trace: &Trace, id: EventId, fault: FaultId) {
        let mut active = self.faults.last().cloned().unwrap_or_default();
        let Some(position) = active.iter().position(|(other, _)| *other == fault) else { return };
        let (_, start) = active.remove(position);
        self.faults.insert(id, active);
        let cut_links = |index: usize| match &trace.events.get(index)?.kind {
            EventKind::FaultStart { kind: FaultKind::Cut { links }, .. } => Some(links),
            _ => None,
        };
        let Some(ended) = cut_links(start.index()) else { return };
        // A live session cuts a further link by replacing its cut with a larger one.
        let is_extended = cut_links(id.index() + 1)
            .is_some_and(|next| ended.iter().all(|link| next.binary_search(link).is_ok()))
            && trace.events[id.index() + 1].at == trace.events[id.index()].at;
        if !is_extended {
            self.add_moment(id, MomentKind::Healed);
        }
    }
}
