//! Lists the properties of disk, connection and fault events for the details pane.

use super::{EventDescriber, faults};
use crate::strings::events as texts;
use trace::{ConnectionId, DiskOp, EventId, EventKind, FaultId, FaultKind, StreamEvent, Time};

/// A (label, value) pair.
pub type EventProperty = (&'static str, String);

impl EventDescriber<'_> {
    /// Returns an empty list if the description and the payload already cover the event.
    pub fn properties(&self, id: EventId) -> Vec<EventProperty> {
        match self.event(id).map(|event| &event.kind) {
            Some(EventKind::Disk { op, file, bytes, .. }) => disk_properties(*op, file, *bytes),
            Some(EventKind::Synced { file, ok, .. }) => {
                let durable = if *ok { texts::YES } else { texts::NO };
                vec![(texts::FILE, file.clone()), (texts::DURABLE, durable.to_owned())]
            }
            Some(EventKind::Stream { connection, detail }) => self.stream_properties(*connection, detail),
            Some(EventKind::FaultStart { fault, .. } | EventKind::FaultEnd { fault }) => {
                self.fault_properties(*fault)
            }
            _ => Vec::new(),
        }
    }

    fn stream_properties(&self, connection: ConnectionId, event: &StreamEvent) -> Vec<EventProperty> {
        let mut properties = vec![(texts::CONNECTION, connection.0.to_string())];
        if let Some(info) = self.trace_index.connection(connection) {
            properties.push((texts::INITIATOR, self.name(info.from).to_owned()));
            properties.push((texts::RESPONDER, self.name(info.to).to_owned()));
        }
        if let StreamEvent::Arrive { data, .. } = event {
            properties.push((texts::BYTES, data.len().to_string()));
        }
        properties
    }

    fn fault_properties(&self, fault: FaultId) -> Vec<EventProperty> {
        let Some(kind) = self.trace_index.fault(self.trace, fault) else { return Vec::new() };
        let mut properties = vec![(texts::FAULT_KIND, faults::standard_name(kind).to_owned())];
        properties.extend(self.fault_parameters(kind));
        properties.push((texts::DURATION, self.duration(fault, kind)));
        properties
    }

    fn fault_parameters(&self, kind: &FaultKind) -> Vec<EventProperty> {
        match kind {
            FaultKind::Loss { numerator, denominator }
            | FaultKind::Duplication { numerator, denominator }
            | FaultKind::Corruption { numerator, denominator }
            | FaultKind::Falsification { numerator, denominator } => {
                vec![(texts::PROBABILITY, texts::probability(*numerator, *denominator))]
            }
            FaultKind::Reordering { numerator, denominator, delay_max } => {
                vec![
                    (texts::PROBABILITY, texts::probability(*numerator, *denominator)),
                    (texts::DELAY_MAX, delay_max.to_string()),
                ]
            }
            FaultKind::Cut { links } => {
                let links: Vec<_> = links.iter().map(|(from, to)| self.link_label(*from, *to)).collect();
                vec![(texts::LINKS, links.join(" "))]
            }
            FaultKind::Tap { from, to, by } | FaultKind::Interception { from, to, by } => {
                vec![
                    (texts::LINKS, self.link_label(*from, *to)),
                    (texts::THIRD_PARTY, self.name(*by).to_owned()),
                ]
            }
            FaultKind::Down { process }
            | FaultKind::Paused { process }
            | FaultKind::Slow { process, .. }
            | FaultKind::ClockJump { process, .. }
            | FaultKind::ClockDrift { process, .. }
            | FaultKind::ClockSmear { process, .. }
            | FaultKind::Disk { process, .. }
            | FaultKind::Byzantine { process } => vec![(texts::PROCESS, self.name(*process).to_owned())],
            FaultKind::Unauthenticated | FaultKind::Outage(_) => Vec::new(),
        }
    }

    fn duration(&self, fault: FaultId, kind: &FaultKind) -> String {
        let time_of = |event: Option<EventId>| self.event(event?).map(|event| event.at);
        let start = time_of(self.trace_index.fault_start(fault)).unwrap_or_default();
        let end = match kind {
            FaultKind::ClockSmear { duration, .. } => Some(start + *duration),
            _ => time_of(self.fault_end(fault)),
        };
        match end.map(|end| end - start) {
            None => texts::UNTIL_END.to_owned(),
            Some(Time::ZERO) => texts::INSTANT.to_owned(),
            Some(span) => span.to_string(),
        }
    }
}

fn disk_properties(op: DiskOp, file: &str, bytes: u64) -> Vec<EventProperty> {
    let mut properties = vec![(texts::OPERATION, op.name().to_owned()), (texts::FILE, file.to_owned())];
    match op {
        DiskOp::Append | DiskOp::Write | DiskOp::Read => properties.push((texts::BYTES, bytes.to_string())),
        DiskOp::Truncate => properties.push((texts::LENGTH, bytes.to_string())),
        DiskOp::Rename | DiskOp::Delete | DiskOp::Sync => {}
    }
    properties
}
