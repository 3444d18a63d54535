//! The event loop. It dispatches scheduled events in order until the director finishes, the queue is empty, or a
//! limit is reached.
//!
//! The clock jumps from one event to the next, so waiting costs no real time. Events that are due at the same time
//! keep the order in which they were scheduled. The loop itself therefore makes no random choice: another seed gives
//! another order because it gives other latencies and faults.
//!
//! A run can pause between two steps, and all its state is then in the [`World`] and the [`Director`]. So a caller
//! can look at a run, continue it in slices, or fork it.

use super::director_input::DirectorInput;
use super::queue::DueEvent;
use crate::world::World;
use trace::Time;

/// Drives a scenario: creates the cluster, acts as its clients, injects faults and evaluates checks.
///
/// A process sees only its own inputs, but the director gets the whole world. It never blocks. To wait, it schedules
/// a wakeup or adds a trigger, and returns.
pub trait Director: Send {
    /// Handles one input and returns whether the run should continue.
    fn handle(&mut self, input: DirectorInput<'_>, world: &mut World) -> bool;

    /// Lets the director add diagnostics when the run stops before the director has finished.
    fn on_early_stop(&mut self, _reason: &StopReason, _world: &mut World) {}

    /// Returns an independent copy in the same state, or `None` if the director can't be copied.
    fn fork(&self) -> Option<Self>
    where
        Self: Sized,
    {
        None
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum StopReason {
    /// The director wants no more inputs. It has finished, or it has stopped with an error of its own.
    Done,
    /// The simulation ran out of events while the director was still waiting.
    Idle,
    /// The run reached the event count given to [`Engine::run_to`], and can continue.
    Paused,
    /// A limit was reached. The text describes it for the learner.
    Limit(String),
    /// A process could not be stopped cleanly. A diagnostic gives the cause.
    Aborted,
}

/// A simulation run: a world and its director.
pub struct Engine<D> {
    pub world: World,
    pub director: D,
    /// The director gets [`DirectorInput::Start`] exactly once, however often the run is continued or forked.
    started: bool,
}

impl<D: Director> Engine<D> {
    pub const fn new(world: World, director: D) -> Self {
        Self { world, director, started: false }
    }

    /// Returns an independent copy of the run, or `None` if a program or the director can't be copied.
    pub fn fork(&self) -> Option<Self> {
        Some(Self { world: self.world.fork()?, director: self.director.fork()?, started: self.started })
    }

    pub fn run(&mut self) -> StopReason {
        self.run_to(u64::MAX)
    }

    /// Runs until the trace has `events` events or the run ends. It can overshoot, because one step may
    /// record several events.
    pub fn run_to(&mut self, events: u64) -> StopReason {
        if !self.started {
            self.started = true;
            if !self.director.handle(DirectorInput::Start, &mut self.world) {
                return StopReason::Done;
            }
        }
        loop {
            if self.world.recorder.statistics.events >= events {
                return StopReason::Paused;
            }
            if let Some(reason) = self.step() {
                return self.stop(reason);
            }
        }
    }

    /// Handles everything that is due up to and including `time`, leaves the clock there, and returns
    /// [`StopReason::Idle`]. If the trace reaches `events` events first, it returns [`StopReason::Paused`] with
    /// the clock at the next due event. The run can continue in both cases.
    pub fn run_until(&mut self, time: Time, events: u64) -> StopReason {
        self.observe_until(time, events, |_| {})
    }

    /// Like [`Self::run_until`], but calls `observe` after each scheduled event.
    pub fn observe_until(
        &mut self,
        time: Time,
        events: u64,
        mut observe: impl FnMut(&mut World),
    ) -> StopReason {
        // This starts the director without handling an event.
        if self.run_to(0) == StopReason::Done {
            return StopReason::Done;
        }
        while let Some(due) = self.world.queue.next_due(time) {
            self.advance_to(due);
            if self.world.recorder.statistics.events >= events {
                return StopReason::Paused;
            }
            if let Some(reason) = self.step() {
                return self.stop(reason);
            }
            observe(&mut self.world);
        }
        self.world.now = self.world.now.max(time);
        StopReason::Idle
    }

    fn advance_to(&mut self, time: Time) {
        assert!(time >= self.world.now, "time never goes back");
        self.world.now = time;
    }

    /// Checks the world in debug builds, and lets an unfinished director say what it was waiting for.
    fn stop(&mut self, reason: StopReason) -> StopReason {
        if cfg!(debug_assertions) {
            self.world.assert_invariants();
        }
        if reason != StopReason::Done {
            self.director.on_early_stop(&reason, &mut self.world);
        }
        reason
    }

    /// Dispatches one scheduled event. Returns `Some` if the run stops.
    ///
    /// The world handles the events of processes, links and disks itself. It returns only those for the director,
    /// such as a wakeup or a response to one of its clients.
    fn step(&mut self) -> Option<StopReason> {
        // Nodes can keep the queue filled for ever. These limits use no real clock, so they end a run at the same
        // event on every computer.
        if let Some(limit) = self.world.limit_reached() {
            return Some(StopReason::Limit(limit));
        }
        let Some(DueEvent { due: at, event: scheduled }) = self.world.queue.pop() else {
            return Some(StopReason::Idle);
        };
        self.advance_to(at);
        let mut continues = match self.world.dispatch(scheduled) {
            Some(input) => self.director.handle(input.borrow(), &mut self.world),
            None => true,
        };
        // The director handles fired triggers before time advances.
        while let Some(token) = self.world.due_wakeups.pop_front() {
            continues = continues && self.director.handle(DirectorInput::Time { token }, &mut self.world);
        }
        // Otherwise the next step would name an unrelated event as its cause.
        self.world.recorder.cause = None;
        if self.world.aborted {
            return Some(StopReason::Aborted);
        }
        (!continues).then_some(StopReason::Done)
    }
}

impl<D> std::fmt::Debug for Engine<D> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "Engine of {:?}", self.world)
    }
}
