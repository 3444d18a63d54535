//! A run in which the caller chooses every event, for searches over all orders.
//!
//! Messages take any time here, so there is no common clock. Each process has its own, which advances only when one
//! of its timers fires. The effect of an event therefore depends only on the earlier events of its process.

use super::queue::DueEvent;
use super::scheduled::{DeliveryOutcome, InFlightMessage, ScheduledEvent};
use crate::world::World;
use std::fmt::Write as _;
use std::sync::Arc;
use trace::{DropReason, EventId, EventKind, Payload, ProcessId, Time};

/// Pictures of the run show its steps this far apart.
const SHOWN_STEP: Time = Time::from_ms(5);

/// A message that waits until the caller delivers or drops it.
#[derive(Debug, Clone)]
pub struct HeldMessage(InFlightMessage);

impl HeldMessage {
    #[must_use]
    pub const fn from(&self) -> ProcessId {
        self.0.from
    }

    #[must_use]
    pub const fn to(&self) -> ProcessId {
        self.0.to
    }

    #[must_use]
    pub const fn payload(&self) -> &Arc<Payload> {
        &self.0.payload
    }
}

#[derive(Debug)]
pub struct ManualRun {
    pub world: World,
    clocks: Vec<Time>,
    /// The first event of each step.
    step_starts: Vec<EventId>,
}

impl ManualRun {
    /// Takes a world whose processes have joined. None of them runs before [`Self::start`].
    #[must_use]
    pub fn new(world: World) -> Self {
        Self { clocks: vec![Time::ZERO; world.processes.len()], world, step_starts: Vec::new() }
    }

    /// Starts a process for the first time, or after a crash.
    pub fn start(&mut self, process: ProcessId) {
        self.step(process, |world| world.restart(process));
    }

    pub fn crash(&mut self, process: ProcessId) {
        self.step(process, |world| world.kill(process));
    }

    /// Sends a message for a process that has no program.
    pub fn send(&mut self, from: ProcessId, to: ProcessId, payload: Arc<Payload>) {
        self.world.send(from, to, payload);
    }

    /// Returns the messages that were sent since the last call, in order.
    pub fn take_messages(&mut self) -> Vec<HeldMessage> {
        let mut messages = Vec::new();
        let is_message = |event: &ScheduledEvent| matches!(event, ScheduledEvent::Arrive(_));
        while let Some(DueEvent { event: ScheduledEvent::Arrive(arrival), .. }) =
            self.world.queue.remove_first(is_message)
        {
            messages.push(HeldMessage(InFlightMessage { outcome: DeliveryOutcome::Normal, ..arrival }));
        }
        messages.sort_by_key(|message| message.0.message);
        messages
    }

    pub fn deliver(&mut self, message: HeldMessage) {
        self.step(message.0.to, |world| drop(world.on_message_arrival(message.0)));
    }

    pub fn drop_message(&mut self, message: &HeldMessage) {
        self.step(message.0.to, |world| _ = world.drop_copy(&message.0, DropReason::Loss));
    }

    /// Returns a further copy of the message, which has the number `copy`.
    pub fn duplicate(&mut self, original: &HeldMessage, copy: u16) -> HeldMessage {
        let kind = || EventKind::Copy { message: original.0.message, copy: copy.into() };
        self.step(original.0.to, |world| _ = world.recorder.record_uncaused(world.now, kind));
        self.world.duplicate_count += 1;
        HeldMessage(InFlightMessage { copy, ..original.0.clone() })
    }

    #[must_use]
    pub fn has_timer(&self, process: ProcessId) -> bool {
        !self.world.processes[process.index()].timers.is_empty()
    }

    /// Advances the clock of a process to its earliest timer, and fires it.
    pub fn fire_timer(&mut self, owner: ProcessId) {
        let is_timer =
            |event: &_| matches!(*event, ScheduledEvent::Timer { process, .. } if process == owner);
        let Some(DueEvent { due, event: timer }) = self.world.queue.remove_first(is_timer) else { return };
        self.clocks[owner.index()] = due.max(self.clocks[owner.index()]);
        self.step(owner, |world| drop(world.dispatch(timer)));
    }

    #[must_use]
    pub fn has_sync(&self, process: ProcessId) -> bool {
        let incarnation = self.world.processes[process.index()].incarnation;
        self.world.queue.iter().any(|(_, event)| is_sync_of(event, process, incarnation))
    }

    /// Finishes the oldest sync of a process. This takes no time on its clock.
    pub fn finish_sync(&mut self, process: ProcessId) {
        let incarnation = self.world.processes[process.index()].incarnation;
        if let Some(DueEvent { event: sync, .. }) =
            self.world.queue.remove_first(|event| is_sync_of(event, process, incarnation))
        {
            self.step(process, |world| drop(world.dispatch(sync)));
        }
    }

    /// Returns whether a program was stopped, for example in an endless loop.
    #[must_use]
    pub const fn is_aborted(&self) -> bool {
        self.world.aborted
    }

    /// Returns a text that is equal for two states only if the process behaves the same in both from now on.
    /// Returns `None` if the program can't tell.
    pub fn state_key(&mut self, process: ProcessId) -> Option<String> {
        let entry = &self.world.processes[process.index()];
        let mut key = format!("{} {} {}", entry.incarnation, entry.choices, self.clocks[process.index()].0);
        if entry.is_alive() {
            key += &self.world.inspect(process, |program, context| program.state_key(context))??;
        }
        let timers = self.world.queue.iter().filter_map(|(due, event)| match event {
            ScheduledEvent::Timer { process: owner, token, .. } if *owner == process => Some((due.0, *token)),
            _ => None,
        });
        let disk = self.world.processes[process.index()].drive.disk();
        let files: Vec<_> = disk.list().map(|name| (name, disk.content(name))).collect();
        let durable: Vec<_> = disk.durable_files().collect();
        // Writing to a String cannot fail.
        let _ = write!(key, "{:?}{files:?}{durable:?}", timers.collect::<Vec<_>>());
        (!self.has_sync(process) || !self.world.processes[process.index()].is_alive()).then_some(key)
    }

    /// Returns the time at which pictures show an event.
    #[must_use]
    pub fn shown_time(&self, event: EventId) -> Time {
        Time(SHOWN_STEP.0 * self.step_starts.partition_point(|start| *start <= event) as u64)
    }

    /// Makes the following events appear later than the earlier ones.
    pub fn advance_shown_time(&mut self) {
        self.step_starts.push(EventId(self.world.recorder.statistics.events as u32));
    }

    /// Acts at the time of the process's clock, and then lets the process finish what it has begun.
    fn step(&mut self, owner: ProcessId, act: impl FnOnce(&mut World)) {
        let world = &mut self.world;
        world.now = self.clocks[owner.index()];
        world.recorder.cause = None;
        act(world);
        let is_internal = |event: &ScheduledEvent| match event {
            ScheduledEvent::Start { process, .. } | ScheduledEvent::PollInbox { process, .. } => {
                *process == owner
            }
            ScheduledEvent::Effects(deferred) => deferred.process == owner,
            _ => false,
        };
        while let Some(DueEvent { due, event }) = world.queue.remove_first(is_internal) {
            world.now = world.now.max(due);
            world.dispatch(event);
        }
        self.clocks[owner.index()] = world.now;
    }
}

fn is_sync_of(event: &ScheduledEvent, process: ProcessId, incarnation: u32) -> bool {
    matches!(event, ScheduledEvent::Synced(sync) if sync.process == process && sync.incarnation == incarnation)
}
