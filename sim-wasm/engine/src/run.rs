//! What happens when a planned event's time has come: starts, timers, syncs, and whoever is held up
//! meanwhile.

use crate::director_input::OwnedDirectorInput;
use crate::process::Input;
use crate::scheduled::{ScheduledEvent, Synced, Wanted};
use crate::watch::Occurrence;
use crate::world::{ProcessState, World};
use trace::{EventId, EventKind, ProcessId, Time};

/// What fills the memory when it is no messages.
const VIEWS: &str = "changes in the nodes' views, which watch() keeps";

impl World {
    /// Which limit of the run has been reached, in a sentence.
    pub(crate) fn limit_reached(&self) -> Option<String> {
        let limits = &self.limits;
        if self.recorder.statistics.events >= limits.events_max {
            return Some(format!("the run was ended after {} events", limits.events_max));
        }
        if self.queue.len() >= limits.pending_max {
            return Some(format!(
                "the run was ended with {} messages and timers under way at once",
                limits.pending_max
            ));
        }
        if self.kept_bytes + self.views.bytes >= limits.kept_bytes_max {
            let what = if self.kept_bytes < self.views.bytes { VIEWS } else { "large messages" };
            return Some(format!("the run was ended after {} MB of {what}", limits.kept_bytes_max >> 20));
        }
        (self.now >= limits.time_max)
            .then(|| format!("the run was ended after {} of simulated time", limits.time_max))
    }

    /// Counts a message of so many bytes that is kept until the end of the run.
    pub(crate) const fn keep(&mut self, bytes: usize) {
        const SMALL: usize = 1024;
        self.kept_bytes += bytes.saturating_sub(SMALL);
    }

    /// Makes one planned event happen; gives the director its cue when it concerns one.
    pub(crate) fn happen(&mut self, scheduled: ScheduledEvent) -> Option<OwnedDirectorInput> {
        match scheduled {
            ScheduledEvent::Arrive(arrival) => return self.arrive(arrival),
            ScheduledEvent::Timer { process, incarnation, token, set_by } => {
                self.timer(process, incarnation, token, set_by)
            }
            ScheduledEvent::Wakeup { token } => return Some(OwnedDirectorInput::Time { token }),
            ScheduledEvent::Overheard(overheard) => return self.third_party(*overheard),
            ScheduledEvent::Notice(pending) => return self.notice(*pending),
            ScheduledEvent::Awake { process, incarnation } => return self.awake(process, incarnation),
            ScheduledEvent::Start { process, incarnation } => self.start(process, incarnation),
            ScheduledEvent::Effects(wanted) => self.wanted(*wanted),
            ScheduledEvent::Synced(synced) => self.synced(*synced),
            // Only ever in an inbox.
            ScheduledEvent::SyncResult { .. } => {}
            ScheduledEvent::Segment(piece) => self.on_segment_arrival(*piece),
            ScheduledEvent::Flap { fault } => self.flap(fault),
        }
        None
    }

    fn start(&mut self, process: ProcessId, incarnation: u32) {
        let now = self.now;
        let entry = &mut self.processes[process.index()];
        if entry.incarnation != incarnation || entry.state != ProcessState::Starting {
            return;
        }
        entry.state = ProcessState::Running;
        entry.program = entry.next_program.take().or(entry.program.take());
        entry.started_at = entry.clock.monotonic(now);
        let pauses = std::mem::take(&mut entry.pauses_at_start);
        let event = self.recorder.note(now, || EventKind::Start { process, incarnation });
        self.handle(process, Input::Start, event);
        self.fire_triggers(Occurrence::Started { process }, false);
        if pauses {
            self.pause(process);
        }
    }

    /// Whether an event of a process can be handled now. If not, it waits until it can, unless that life is
    /// over.
    fn reaches(
        &mut self,
        process: ProcessId,
        incarnation: u32,
        scheduled: impl FnOnce() -> ScheduledEvent,
    ) -> bool {
        let entry = &self.processes[process.index()];
        if entry.incarnation != incarnation || !entry.is_alive() {
            return false;
        }
        if entry.is_held_up() || !entry.inbox.is_empty() {
            self.hold(process, scheduled());
            return false;
        }
        true
    }

    fn timer(&mut self, process: ProcessId, incarnation: u32, token: u64, set_by: EventId) {
        if self.processes[process.index()].incarnation == incarnation {
            self.processes[process.index()].timers.remove(&token);
        }
        if self.reaches(process, incarnation, || ScheduledEvent::Timer {
            process,
            incarnation,
            token,
            set_by,
        }) {
            self.fire(process, token, set_by);
        }
    }

    fn fire(&mut self, process: ProcessId, token: u64, set_by: EventId) {
        self.recorder.cause = Some(set_by);
        let event = self.recorder.note(self.now, || EventKind::Timer { process });
        self.handle(process, Input::Timer { token }, event);
    }

    fn synced(&mut self, synced: Synced) {
        let process = synced.process;
        let entry = &mut self.processes[process.index()];
        if entry.incarnation != synced.incarnation || !entry.is_alive() {
            return;
        }
        // What the disk does goes on while its process stands still; only the news of it waits.
        let ok = entry.drive.disk_mut().end_sync(synced.ticket);
        let file = synced.file.clone();
        self.recorder.cause = Some(synced.requested_by);
        let event = self.recorder.note(self.now, || EventKind::Synced { process, file, ok });
        self.fire_triggers(Occurrence::Synced { process, file: &synced.file }, false);
        let Synced { incarnation, token, .. } = synced;
        if self.reaches(process, incarnation, || ScheduledEvent::SyncResult { token, ok, event }) {
            self.handle(process, Input::Synced { token, ok }, event);
        }
    }

    fn wanted(&mut self, wanted: Wanted) {
        let entry = &mut self.processes[wanted.process.index()];
        if entry.incarnation != wanted.incarnation || !entry.is_alive() {
            return;
        }
        entry.stalled_until = Time::ZERO;
        if entry.state == ProcessState::Paused {
            // Its disk is done, but it cannot go on; nothing comes before the rest of its step.
            entry.inbox.push_front(ScheduledEvent::Effects(Box::new(wanted)));
            return;
        }
        let Wanted { process, event, mut effects, .. } = wanted;
        self.recorder.cause = Some(event);
        self.carry_out(process, event, &mut effects);
        self.tend_streams();
        self.note_view(process, event);
    }

    // ---- held up -------------------------------------------------------------------------------

    /// Keeps an event for a process that cannot handle it yet.
    pub(crate) fn hold(&mut self, process: ProcessId, scheduled: ScheduledEvent) {
        self.processes[process.index()].inbox.push_back(scheduled);
        self.plan_awakening(process);
    }

    /// Sees to it that a process looks at what waits for it, as soon as it can.
    pub(crate) fn plan_awakening(&mut self, process: ProcessId) {
        let entry = &mut self.processes[process.index()];
        if entry.awakens || entry.state != ProcessState::Running || entry.inbox.is_empty() {
            return;
        }
        entry.awakens = true;
        let (at, incarnation) = (entry.stalled_until.max(self.now), entry.incarnation);
        self.queue.push(at, ScheduledEvent::Awake { process, incarnation });
    }

    /// A process handles the first thing that waited for it.
    fn awake(&mut self, process: ProcessId, incarnation: u32) -> Option<OwnedDirectorInput> {
        let entry = &mut self.processes[process.index()];
        if entry.incarnation != incarnation {
            return None;
        }
        entry.awakens = false;
        let free = entry.is_alive() && !entry.is_held_up();
        let first = if free { entry.inbox.pop_front() } else { None };
        let input = match first {
            Some(ScheduledEvent::Arrive(arrival)) if self.is_unreadable(&arrival) => {
                self.drop_copy(&arrival, trace::DropReason::Corrupted);
                None
            }
            Some(ScheduledEvent::Arrive(arrival)) => self.deliver(arrival),
            Some(ScheduledEvent::Timer { token, set_by, .. }) => {
                self.fire(process, token, set_by);
                None
            }
            Some(ScheduledEvent::SyncResult { token, ok, event }) => {
                self.handle(process, Input::Synced { token, ok }, event);
                None
            }
            Some(ScheduledEvent::Notice(pending)) => self.deliver_notice(*pending),
            Some(ScheduledEvent::Overheard(overheard)) => self.deliver_to_eavesdropper(*overheard),
            Some(ScheduledEvent::Effects(wanted)) => {
                self.wanted(*wanted);
                None
            }
            _ => None,
        };
        self.plan_awakening(process);
        input
    }

    /// Lets a process handle an input and carries out what it wants: at once, or when its disk has done
    /// what the step asked of it.
    pub(crate) fn handle(&mut self, process: ProcessId, input: Input<'_>, event: EventId) {
        if self.views.are_kept() {
            self.run_handler_and_record_view(process, input, event);
        } else {
            self.handle_unseen(process, input, event);
        }
    }

    /// Apart from the other, which every step of every run comes by.
    #[cold]
    fn run_handler_and_record_view(&mut self, process: ProcessId, input: Input<'_>, event: EventId) {
        self.handle_unseen(process, input, event);
        // A step that its disk holds up is over later.
        if self.processes[process.index()].stalled_until <= self.now {
            self.note_view(process, event);
        }
    }

    #[inline(always)]
    fn handle_unseen(&mut self, process: ProcessId, input: Input<'_>, event: EventId) {
        self.recorder.cause = Some(event);
        let mut effects = std::mem::take(&mut self.effects);
        let may_die = self.may_die_of_a_moment(process);
        self.processes[process.index()].drive.begin_handler(may_die);
        self.give(process, input, &mut effects);
        let entry = &mut self.processes[process.index()];
        entry.drive.end_handler();
        let cost = entry.drive.take_cost();
        if cost == Time::ZERO {
            self.carry_out(process, event, &mut effects);
            effects.clear();
            self.effects = effects;
            self.tend_streams();
            return;
        }
        let (incarnation, done) = (entry.incarnation, self.now + cost);
        entry.stalled_until = done;
        self.queue
            .push(done, ScheduledEvent::Effects(Box::new(Wanted { process, incarnation, event, effects })));
    }
}
