//! Reads the state of a run at any event. Periodic snapshots limit the cost: only the events since the
//! previous snapshot are replayed.

use crate::run::{build_engine, node_variables};
use engine::{Engine, Random, Snapshots};
use python::ScriptDirector;
use trace::protocol::TaskSpec;
use trace::{Diagnostic, Variable};

/// The number of events between two snapshots. Copying a node costs about as much as 50 handler calls.
const SNAPSHOT_INTERVAL: u64 = 1_000;

/// The top-level variables of every node, with the node's name.
pub type NodeVariables = Vec<(String, Vec<Variable>)>;

/// Gives random access to the states of one run.
#[derive(Debug)]
pub struct RunInspector {
    spec: TaskSpec,
    program: String,
    scenario: String,
    seed: u64,
    snapshots: Snapshots<ScriptDirector>,
}

impl RunInspector {
    /// Prepares the run without executing it. Fails like [`crate::run`].
    pub fn new(
        spec: TaskSpec,
        program: String,
        scenario: String,
        seed: u64,
    ) -> Result<Self, Vec<Diagnostic>> {
        let engine = build_engine(&spec, &program, &scenario, Box::new(Random { seed }))?;
        Ok(Self { spec, program, scenario, seed, snapshots: Snapshots::new(engine, SNAPSHOT_INTERVAL) })
    }

    /// Returns whether this inspector was created with the same arguments, so that it can be reused.
    #[must_use]
    pub fn is_for(&self, spec: &TaskSpec, program: &str, scenario: &str, seed: u64) -> bool {
        (self.spec == *spec, self.program.as_str(), self.scenario.as_str(), self.seed)
            == (true, program, scenario, seed)
    }

    /// Returns the variables of every node just after the event at this trace index. Fails like
    /// [`crate::run`].
    pub fn variables(&mut self, event: u32) -> Result<NodeVariables, Vec<Diagnostic>> {
        Ok(node_variables(self.engine_after(event)?))
    }

    fn engine_after(&mut self, event: u32) -> Result<Engine<ScriptDirector>, Vec<Diagnostic>> {
        let events = u64::from(event) + 1;
        if let Some(engine) = self.snapshots.at(events) {
            return Ok(engine);
        }
        // A run that can't be forked has no snapshots, so it is replayed from the start.
        let chooser = Box::new(Random { seed: self.seed });
        let mut engine = build_engine(&self.spec, &self.program, &self.scenario, chooser)?;
        engine.run_to(events);
        Ok(engine)
    }
}
