//! Lets a scenario direct a live session, in which a viewer acts too. Until the first action, the run is the judged one.

use super::ScriptDirector;
use engine::World;
use trace::{ProcessId, ProcessKind};

pub(super) const PRELUDE: &str = include_str!("../prelude/live.py");

#[derive(Debug, Clone, Copy, Default)]
pub(super) struct LiveDirection {
    pub is_taken_over: bool,
    /// The scenario's function has returned, or raised an exception.
    pub has_ended: bool,
}

impl ScriptDirector {
    #[must_use]
    pub fn for_live_session(mut self) -> Self {
        self.state.live = Some(LiveDirection::default());
        self
    }

    /// From now on no check counts, because the checks don't expect the viewer's faults and requests.
    pub fn stop_judging(&mut self) {
        self.state.live.as_mut().expect("only a live session has a viewer").is_taken_over = true;
    }

    #[must_use]
    pub fn has_ended(&self) -> bool {
        self.state.has_failed || self.state.live.map_or(self.state.is_done, |live| live.has_ended)
    }

    /// Returns whether the process is one of the scenario's clients or actors.
    #[must_use]
    pub fn plays(&self, process: ProcessId, world: &World) -> bool {
        world.kind(process) == Some(ProcessKind::Client) || self.state.participants.is_actor(process)
    }

    /// Takes the next `msg_id` of a client, if the scenario has made a call with it.
    pub fn take_msg_id(&mut self, client: ProcessId) -> Option<i64> {
        let last = self.state.requests.last_msg_ids.get_mut(&client)?;
        *last += 1;
        Some(*last)
    }
}
