//! Syncs: each ends once at the most, after it was asked for, one after the other, in the same life.

use super::processes::ObservedStatus;
use super::{TraceInvariant, TraceObserver};
use std::collections::{BTreeMap, VecDeque};
use trace::{Event, EventId, ProcessId};

/// Syncs under way, by process: what asked for each, and of which file.
#[derive(Debug, Default)]
pub struct SyncTracker {
    pending: BTreeMap<ProcessId, VecDeque<(Option<EventId>, String)>>,
}

impl SyncTracker {
    pub fn clear(&mut self, process: ProcessId) {
        self.pending.remove(&process);
    }
}

impl TraceObserver<'_> {
    pub(super) fn on_sync_start(&mut self, process: ProcessId, file: &str, event: &Event) {
        self.syncs.pending.entry(process).or_default().push_back((event.cause, file.to_owned()));
    }

    /// What a disk does goes on while its process stands still.
    pub(super) fn on_synced(&mut self, process: ProcessId, file: &str, event: &Event) {
        match self.processes.status(process) {
            ObservedStatus::Running | ObservedStatus::Paused => {}
            ObservedStatus::Dead => self.report(TraceInvariant::ByDead),
            ObservedStatus::Unstarted => self.report(TraceInvariant::ByUnstarted),
            ObservedStatus::Unknown => self.report(TraceInvariant::Unknown),
        }
        let first = self.syncs.pending.get_mut(&process).and_then(VecDeque::pop_front);
        let matches = first.is_some_and(|(cause, name)| cause == event.cause && name == file);
        self.require(matches, TraceInvariant::UnmatchedSync);
    }
}
