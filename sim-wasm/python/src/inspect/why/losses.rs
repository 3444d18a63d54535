//! Nobody can click on a value that is missing. So a failure also lists the lines that had its value, and the changes
//! of files that a crash may have lost.

use super::TrailStop;
use super::files::file_stop;
use super::messages::ADDED_FIELDS;
use crate::interpreter::values::to_python;
use crate::run::record::flow::heap::{EntryWrite, FlowShape, ValueId};
use crate::run::record::flow::run::{ReadingId, RunFlow};
use std::collections::{BTreeMap, BTreeSet};
use trace::{DiskOp, EventId, EventKind, ProcessId, Value};
use worker_api::why::HopRole;

const STORES_MAX: usize = 3;
const REMOVALS_MAX: usize = 2;
const OBSTACLES_MAX: usize = 2;
const FILE_CHANGES_MAX: usize = 2;
/// A value is often in a request, which is in a log entry, which is in a batch.
const NESTING_MAX: usize = 5;

impl RunFlow {
    /// Returns the last lines that removed a client's value, sent it in vain, and stored it.
    pub(super) fn lines_with_value(&self, value: &Value, now: ReadingId) -> Vec<TrailStop> {
        let Some(scalar) = self.client_value(value) else { return Vec::new() };
        let writes = self.lasting_writes(now);
        let holders = holders_of(scalar, &writes);
        let mut places = BTreeSet::new();
        let mut stores = Vec::new();
        let mut removals = Vec::new();
        for write in writes {
            let place = (write.owner, &write.key);
            if write.value.is_some_and(|written| holders.contains(&written)) {
                places.insert(place);
                if !write.is_initial && !self.fills_local(write) {
                    stores.push(self.earlier_stop(write, true));
                }
            } else if places.remove(&place) {
                removals.push(self.earlier_stop(write, true));
            }
        }
        let mut stops = self.latest_per_line(removals, REMOVALS_MAX);
        if let Some(lost) = self.last_lost_message(value, now) {
            let obstacles = self.prevented(&[self.statement(lost.reading).site], lost.reading..=now);
            stops.push(lost);
            stops.extend(obstacles.into_iter().take(OBSTACLES_MAX));
        }
        stops.extend(self.latest_per_line(stores, STORES_MAX));
        stops
    }

    /// Returns `None` unless the program first saw the value in a message from outside. Otherwise it is also a term or an index.
    fn client_value(&self, value: &Value) -> Option<ValueId> {
        let scalar = self.heap.find_scalar(to_python(value).as_ref())?;
        let event = self.handler(self.heap.values[scalar].born).event;
        (self.sender(event).is_none() && has_part(self.body(event)?, value)).then_some(scalar)
    }

    /// Returns all writes in their order, except those to local variables.
    fn lasting_writes(&self, now: ReadingId) -> Vec<&EntryWrite> {
        let owners = self.heap.values.iter().filter(|owner| !matches!(owner.shape, FlowShape::Locals));
        let mut writes: Vec<_> =
            owners.flat_map(|owner| &owner.writes).filter(|write| write.at <= now).collect();
        writes.sort_by_key(|write| write.at);
        writes
    }

    fn last_lost_message(&self, value: &Value, now: ReadingId) -> Option<TrailStop> {
        let events = (0..self.handler(now).event.0).rev().map(EventId);
        let drops = events.filter(|id| matches!(self.events[id.index()].kind, EventKind::Drop { .. }));
        let mut with_value = drops.filter(|drop| self.body(*drop).is_some_and(|body| has_part(body, value)));
        let sent = with_value.find_map(|drop| self.sending_line(drop))?;
        Some(TrailStop { role: HopRole::SentInVain, ..sent })
    }

    /// Returns the last lines that wrote to a file between a node's last finished sync and its crash.
    pub(super) fn unsynced_changes(&self, last_event: EventId) -> Vec<TrailStop> {
        let writes = self.file_uses.iter().filter(|used| matches!(used.op, DiskOp::Append | DiskOp::Write));
        let mut writes = writes.peekable();
        let mut unsynced: BTreeMap<ProcessId, Vec<TrailStop>> = BTreeMap::new();
        let mut stops = Vec::new();
        for (id, event) in (0..last_event.0).map(EventId).zip(&self.events) {
            match event.kind {
                EventKind::Synced { process, .. } => _ = unsynced.remove(&process),
                EventKind::Kill { process } => stops.extend(unsynced.remove(&process).into_iter().flatten()),
                _ => {}
            }
            while let Some(write) = writes.next_if(|write| self.handler(write.after).event <= id) {
                let stop = TrailStop { role: HopRole::UnsyncedFile, ..file_stop(write) };
                unsynced.entry(self.frame(write.after).process).or_default().push(stop);
            }
        }
        self.latest_per_line(stops, FILE_CHANGES_MAX)
    }

    fn latest_per_line(&self, stops: Vec<TrailStop>, count_max: usize) -> Vec<TrailStop> {
        let mut sites = BTreeSet::new();
        let latest = stops.into_iter().rev().filter(|stop| sites.insert(self.statement(stop.reading).site));
        latest.take(count_max).collect()
    }
}

/// Returns a scalar, and the containers that were created with it inside.
fn holders_of(scalar: ValueId, writes: &[&EntryWrite]) -> BTreeSet<ValueId> {
    let mut holders = BTreeSet::from([scalar]);
    for _ in 0..NESTING_MAX {
        for write in writes {
            if write.is_initial && write.value.is_some_and(|part| holders.contains(&part)) {
                holders.insert(write.owner);
            }
        }
    }
    holders
}

fn has_part(whole: &Value, part: &Value) -> bool {
    match whole {
        Value::List(items) => items.iter().any(|item| has_part(item, part)),
        Value::Map(fields) => {
            fields.iter().any(|(name, field)| !ADDED_FIELDS.contains(&name.as_str()) && has_part(field, part))
        }
        _ => whole == part,
    }
}
