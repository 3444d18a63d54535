//! Runs a cluster forward, and performs each action at its place.

use crate::actions::{ViewerCuts, perform};
use crate::clients::LiveClients;
use engine::{Engine, StopReason, World};
use protocol::live::{ActionResult, Place, PlacedAction};
use trace::{EventId, Time};
use workloads::Load;

#[derive(Debug)]
pub struct LivePlayback {
    engine: Engine<LiveClients>,
    cuts: ViewerCuts,
    /// One result for each action so far.
    pub results: Vec<ActionResult>,
    /// Explains to the viewer why the run can't continue.
    pub end: Option<String>,
}

impl LivePlayback {
    pub fn new(engine: Engine<LiveClients>) -> Self {
        Self { engine, cuts: ViewerCuts::default(), results: Vec::new(), end: None }
    }

    pub fn fork(&self) -> Option<Self> {
        let engine = self.engine.fork()?;
        Some(Self { engine, cuts: self.cuts.clone(), results: self.results.clone(), end: self.end.clone() })
    }

    pub const fn world(&self) -> &World {
        &self.engine.world
    }

    pub const fn load(&self) -> Option<&Load> {
        self.engine.director.load()
    }

    pub const fn event_count(&self) -> u64 {
        self.world().recorder().statistics.events
    }

    /// Runs to `target`, including the actions at that place. Returns `false` if the run ends first, or if
    /// the trace reaches `events_max` events first.
    pub fn play(&mut self, actions: &[PlacedAction], target: Place, events_max: u64) -> bool {
        while let Some(next) = actions.get(self.results.len()).filter(|next| next.place <= target) {
            if !self.run_to_place(next.place, events_max) {
                return false;
            }
            let is_skipped = !perform(&next.action, &mut self.engine, &mut self.cuts);
            self.results.push(ActionResult { is_skipped, event_count: self.world().recorder().log.len() });
        }
        self.run_to_place(target, events_max)
    }

    fn run_to_place(&mut self, place: Place, events_max: u64) -> bool {
        if self.world().now() < place.at && !self.run_until(place.at - Time(1), events_max) {
            return false;
        }
        let events = self.count_before(place.at) + u64::from(place.offset);
        // With another program, the instant can have fewer events than the place expects.
        let is_instant_over = self.run_until(place.at, events.min(events_max));
        self.end.is_none() && (is_instant_over || self.event_count() >= events)
    }

    /// Returns whether everything up to `time` has happened.
    fn run_until(&mut self, time: Time, events_max: u64) -> bool {
        if self.end.is_some() {
            return false;
        }
        self.end = match self.engine.run_until(time, events_max) {
            StopReason::Idle => return true,
            StopReason::Paused => None,
            StopReason::Limit(limit) => Some(limit_message(&limit)),
            StopReason::Aborted | StopReason::Done => {
                Some("An error in your program stopped the run.".to_owned())
            }
        };
        false
    }

    /// Counts the events that are earlier than `time`. It searches from the end, where `time` always is.
    fn count_before(&self, time: Time) -> u64 {
        let log = &self.world().recorder().log;
        let is_earlier = |index: &u32| log.get(EventId(*index)).is_some_and(|event| event.at < time);
        (0..log.len() as u32).rfind(is_earlier).map_or(0, |last| u64::from(last) + 1)
    }
}

pub fn limit_message(limit: &str) -> String {
    format!("This session reached a limit: {limit}. Go back in time, or start again.")
}
