//! The interface between a live session and the scenario of a task. `judge` implements it, so this crate needs no Python.

use engine::{DirectorInput, World};
use trace::{Diagnostic, ProcessId};
use worker_api::RunBadges;
use worker_api::live::ScenarioStart;

pub type ScenarioLoader = fn(&ScenarioStart) -> Result<LoadedScenario, Vec<Diagnostic>>;

pub struct LoadedScenario {
    pub world: World,
    pub director: Box<dyn LiveScenario>,
    pub reader: Box<dyn StateReader>,
}

/// A director that shares its run with a viewer, and never ends that run.
pub trait LiveScenario: Send {
    fn handle(&mut self, input: DirectorInput<'_>, world: &mut World);

    /// This is called before each of the viewer's actions.
    fn stop_judging(&mut self);

    fn has_ended(&self) -> bool;

    /// Returns whether the viewer may send messages in the name of this process.
    fn plays(&self, process: ProcessId, world: &World) -> bool;

    /// Returns `None` unless the scenario counts the requests of this client.
    fn take_msg_id(&mut self, client: ProcessId) -> Option<i64>;
}

/// Reads the badges and the picture of a scenario's run, whose programs mostly have no views.
pub trait StateReader {
    /// Leaves out the run so far, which the page already has.
    fn skip(&mut self, world: &mut World);

    /// Follows one handler or action. Unless `is_exact`, it may leave that state out to save time.
    fn follow(&mut self, world: &mut World, is_exact: bool);

    /// Returns what was read since the last call.
    fn take(&mut self, world: &World) -> RunBadges;
}
