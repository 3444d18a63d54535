//! Follows a run, and knows which processes may have changed since they were last read.

use engine::World;
use std::collections::BTreeSet;
use std::ops::Range;
use trace::{EventKind, ProcessId, StreamEvent};

#[derive(Default)]
pub struct StaleProcesses {
    seen: usize,
    /// The receiver of each message.
    receivers: Vec<ProcessId>,
    stale: BTreeSet<ProcessId>,
}

impl StaleProcesses {
    /// Notes the events since the last call, and returns their indices.
    pub fn follow(&mut self, world: &World) -> Range<usize> {
        let log = &world.recorder().log;
        for event in log.iter_from(self.seen) {
            self.stale.extend(changed_process(&event.kind, &mut self.receivers));
        }
        std::mem::replace(&mut self.seen, log.len())..log.len()
    }

    pub fn take(&mut self) -> BTreeSet<ProcessId> {
        std::mem::take(&mut self.stale)
    }
}

/// Returns the process whose variables an event may change. `receivers` collects the receiver of each message.
pub fn changed_process(event: &EventKind, receivers: &mut Vec<ProcessId>) -> Option<ProcessId> {
    match *event {
        EventKind::Send { to, .. } => {
            receivers.push(to);
            None
        }
        EventKind::Deliver { message, .. } => receivers.get(message.index()).copied(),
        EventKind::Start { process, .. }
        | EventKind::Kill { process }
        | EventKind::Exit { process }
        | EventKind::Leave { process }
        | EventKind::Timer { process }
        | EventKind::Synced { process, .. }
        | EventKind::Stream { detail: StreamEvent::Handle { by: process }, .. } => Some(process),
        _ => None,
    }
}
