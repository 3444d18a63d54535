//! Checks that syncs finish at most once, in order, and in the incarnation that started them.

use super::processes::ObservedStatus;
use super::{TraceInvariant, TraceObserver};
use std::collections::{BTreeMap, VecDeque};
use trace::{Event, EventId, ProcessId};

/// The cause and file name of each pending sync, by process.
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
        self.check_effect(process, event);
        self.syncs.pending.entry(process).or_default().push_back((event.cause, file.to_owned()));
    }

    /// A sync can finish while its process is paused.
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
