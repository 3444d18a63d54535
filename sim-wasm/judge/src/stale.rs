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
            match event.kind {
                EventKind::Send { to, .. } => self.receivers.push(to),
                EventKind::Deliver { message, .. } => self.stale.extend(self.receivers.get(message.index())),
                EventKind::Start { process, .. }
                | EventKind::Kill { process }
                | EventKind::Exit { process }
                | EventKind::Leave { process }
                | EventKind::Timer { process }
                | EventKind::Synced { process, .. }
                | EventKind::Stream { detail: StreamEvent::Handle { by: process }, .. } => {
                    _ = self.stale.insert(process)
                }
                _ => {}
            }
        }
        std::mem::replace(&mut self.seen, log.len())..log.len()
    }

    pub fn take(&mut self) -> BTreeSet<ProcessId> {
        std::mem::take(&mut self.stale)
    }
}
