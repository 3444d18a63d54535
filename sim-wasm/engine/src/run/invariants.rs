//! The invariants that span several parts of a world. Checking them reads the whole world, so it happens only
//! with debug assertions, when a run stops. All other invariants are asserted where the state changes.
//!
//! They don't hold in a [`crate::ManualRun`], whose caller holds the messages.

use super::scheduled::ScheduledEvent;
use crate::process::table::{ProcessEntry, ProcessState};
use crate::world::World;

impl World {
    pub(crate) fn assert_invariants(&self) {
        self.queue.assert_invariants();
        self.network.assert_invariants();
        self.streams.assert_invariants();
        self.processes.iter().for_each(assert_process_invariants);
        self.assert_nothing_is_lost();
    }

    fn assert_nothing_is_lost(&self) {
        let inboxes = self.processes.iter().flat_map(|entry| &entry.inbox);
        let mut copy_count =
            inboxes.filter(|event| matches!(event, ScheduledEvent::Arrive(_))).count() as u64;
        let mut timer_count = 0;
        let mut poll_count = 0;
        for (due, event) in self.queue.iter() {
            assert!(due >= self.now, "no event is overdue");
            match *event {
                ScheduledEvent::Arrive(_) => copy_count += 1,
                ScheduledEvent::Timer { .. } => timer_count += 1,
                ScheduledEvent::PollInbox { process, incarnation } => {
                    poll_count += usize::from(self.processes[process.index()].is_current(incarnation));
                }
                _ => {}
            }
        }
        assert!(copy_count == self.copies_in_flight(), "every copy is in flight, delivered or dropped");
        let sum = |count: fn(&ProcessEntry) -> usize| self.processes.iter().map(count).sum::<usize>();
        assert!(timer_count == sum(|entry| entry.timers.len()), "the queue holds the pending timers");
        assert!(
            poll_count == sum(|entry| entry.poll_scheduled.into()),
            "the queue holds the scheduled polls"
        );
    }
}

fn assert_process_invariants(entry: &ProcessEntry) {
    match entry.state {
        ProcessState::Running => {
            assert!(entry.inbox.is_empty() || entry.poll_scheduled, "a running process polls its inbox");
        }
        ProcessState::Paused => {}
        ProcessState::Starting | ProcessState::Dead | ProcessState::Removed => {
            assert!(entry.inbox.is_empty() && entry.timers.is_empty(), "a crash leaves no inputs");
        }
    }
    entry.drive.disk().assert_invariants();
}

/// Most of these tests plant the state that a bug in the engine would cause.
#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        Context, CrashMode, Director, DirectorInput, Effect, Engine, Input, Limits, Links, Process, Random,
        StopReason, Trigger, TriggerAction,
    };
    use std::sync::Arc;
    use trace::{EventId, Payload, ProcessId, ProcessKind, Time, Value};

    const NODE: ProcessId = ProcessId(0);
    const CLIENT: ProcessId = ProcessId(1);

    /// Sends one message to the client when it starts.
    struct Greeter;

    impl Process for Greeter {
        fn handle(&mut self, _: Input<'_>, context: &mut Context<'_>) {
            context.effects.push(Effect::Send { to: CLIENT, payload: Arc::new(Payload::Body(Value::Null)) });
        }

        fn on_crash(&mut self) {}

        fn fork(&self) -> Option<Box<dyn Process>> {
            None
        }
    }

    struct Bystander;

    impl Director for Bystander {
        fn handle(&mut self, _: DirectorInput<'_>, _: &mut World) -> bool {
            true
        }
    }

    fn new_engine() -> Engine<Bystander> {
        let mut world = World::new(Box::new(Random { seed: 1 }), Limits::default());
        world.join("n1", ProcessKind::Node, Some(Box::new(Greeter)));
        world.join("c1", ProcessKind::Client, None);
        Engine::new(world, Bystander)
    }

    /// Returns a run in which the node has started and its message is in flight.
    fn started_engine() -> Engine<Bystander> {
        let mut engine = new_engine();
        assert_eq!(engine.run_to(1), StopReason::Paused);
        engine.world.assert_invariants();
        engine
    }

    #[test]
    #[should_panic = "time never goes back"]
    fn an_event_in_the_past_is_a_bug() {
        let mut engine = new_engine();
        engine.run_until(Time(2), u64::MAX);
        engine.world.queue.push(Time(1), ScheduledEvent::Wakeup { token: 0 });
        engine.run();
    }

    #[test]
    #[should_panic = "a cause precedes its event"]
    fn a_cause_in_the_future_is_a_bug() {
        let mut world = new_engine().world;
        world.recorder.cause = Some(EventId(0));
        world.kill(NODE);
    }

    #[test]
    #[should_panic = "a crashed process handles nothing"]
    fn an_input_for_a_crashed_process_is_a_bug() {
        let mut world = started_engine().world;
        world.kill(NODE);
        world.fire_timer(NODE, 1, EventId(0));
    }

    #[test]
    #[should_panic = "a fault ends once"]
    fn ending_a_healed_cut_is_a_bug() {
        let mut world = new_engine().world;
        let fault = world.cut(Links::from([(NODE, CLIENT)]));
        world.heal_fault(fault);
        world.end_fault(fault);
    }

    #[test]
    #[should_panic = "only a copy in flight is delivered"]
    fn delivering_a_copy_twice_is_a_bug() {
        let mut engine = started_engine();
        let crate::run::queue::DueEvent { due, event: arrival } = engine.world.queue.pop().unwrap();
        engine.world.queue.push(due, arrival.clone());
        engine.world.queue.push(due, arrival);
        engine.run();
    }

    #[test]
    #[cfg(debug_assertions)]
    #[should_panic = "every copy is in flight, delivered or dropped"]
    fn losing_a_copy_without_an_event_is_a_bug() {
        let mut engine = started_engine();
        engine.world.queue.pop();
        engine.run();
    }

    #[test]
    fn a_process_that_crashes_at_its_pause_point_sends_nothing() {
        let mut engine = new_engine();
        let sent = Trigger::Sent { from: Some(NODE), to: None, kind: None };
        engine.world.add_trigger(sent, 1, false, true, TriggerAction::Pause(NODE));
        let crash = TriggerAction::Kill(NODE, CrashMode::default());
        engine.world.add_trigger(Trigger::Paused { process: Some(NODE) }, 1, false, false, crash);
        engine.run();
        assert_eq!(engine.world.state(NODE), Some(ProcessState::Dead));
        assert_eq!(engine.world.recorder.statistics.sent, 0);
    }
}
