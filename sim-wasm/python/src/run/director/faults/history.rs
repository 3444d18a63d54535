//! Implements `trace.faults()`, which lists each fault with its kind, duration and affected processes.

use crate::interpreter::host::HostResult;
use crate::run::director::evidence::queries::{dict, list_response};
use crate::run::director::host::{DirectorHost, event_to_python, time_to_python};
use engine::Probability;
use monty_types::MontyObject;
use std::collections::BTreeMap;
use trace::{Event, EventId, EventKind, FaultKind};

impl DirectorHost<'_> {
    pub(crate) fn faults(&self) -> HostResult {
        let mut end_times = BTreeMap::new();
        for (_, event) in self.events() {
            if let EventKind::FaultEnd { fault } = &event.kind {
                end_times.insert(*fault, event.at);
            }
        }
        let to_dict = |(event_id, event): (EventId, &Event)| match &event.kind {
            EventKind::FaultStart { fault, kind } => Some(dict([
                ("kind", MontyObject::string(kind_name(kind))),
                ("nodes", MontyObject::list(kind.processes().into_iter().map(|node| self.name_of(node)))),
                (
                    "chance",
                    probability_of(kind).map_or_else(MontyObject::none, |probability| {
                        MontyObject::list([
                            MontyObject::int(probability.numerator.into()),
                            MontyObject::int(probability.denominator.into()),
                        ])
                    }),
                ),
                ("at", time_to_python(event.at)),
                ("ended_at", end_times.get(fault).map_or_else(MontyObject::none, |at| time_to_python(*at))),
                ("events", MontyObject::list([event_to_python(event_id)])),
            ])),
            _ => None,
        };
        list_response(self.events().filter_map(to_dict))
    }
}

const fn kind_name(kind: &FaultKind) -> &'static str {
    match kind {
        FaultKind::Loss { .. } | FaultKind::Outage(_) => "loss",
        FaultKind::Duplication { .. } => "duplication",
        FaultKind::Corruption { .. } | FaultKind::Falsification { .. } => "corruption",
        FaultKind::Reordering { .. } => "reordering",
        FaultKind::Cut { .. } => "cut",
        FaultKind::Down { .. } => "down",
        FaultKind::Paused { .. } => "pause",
        FaultKind::Slow { .. } => "slow",
        FaultKind::ClockJump { .. } | FaultKind::ClockDrift { .. } | FaultKind::ClockSmear { .. } => "clock",
        FaultKind::Disk { .. } => "disk",
        FaultKind::Byzantine { .. } => "liar",
        FaultKind::Unauthenticated => "names",
        FaultKind::Tap { .. } => "tap",
        FaultKind::Interception { .. } => "interception",
    }
}

const fn probability_of(kind: &FaultKind) -> Option<Probability> {
    match kind {
        FaultKind::Loss { numerator, denominator }
        | FaultKind::Duplication { numerator, denominator }
        | FaultKind::Corruption { numerator, denominator }
        | FaultKind::Falsification { numerator, denominator }
        | FaultKind::Reordering { numerator, denominator, .. } => {
            Some(Probability { numerator: *numerator, denominator: *denominator })
        }
        _ => None,
    }
}
