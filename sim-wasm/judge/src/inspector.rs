//! A run that can be looked at in any of its moments: copies of it are kept on the way, so that a look
//! costs the events since the copy before it and not the whole run.

use crate::run::{build_engine, node_variables};
use engine::{Engine, Random, Snapshots};
use python::ScriptDirector;
use trace::protocol::TaskSpec;
use trace::{Diagnostic, Variable};

/// Events between two copies: copying a node costs about as much as some fifty of its steps.
const SNAPSHOT_INTERVAL: u64 = 1_000;

/// The variables of every node: (its name, what it holds).
pub type NodeVariables = Vec<(String, Vec<Variable>)>;

/// One run of one program.
#[derive(Debug)]
pub struct RunInspector {
    spec: TaskSpec,
    program: String,
    scenario: String,
    seed: u64,
    snapshots: Snapshots<ScriptDirector>,
}

impl RunInspector {
    /// A run that has not been looked at yet.
    ///
    /// # Errors
    /// As [`crate::run`].
    pub fn new(
        spec: TaskSpec,
        program: String,
        scenario: String,
        seed: u64,
    ) -> Result<Self, Vec<Diagnostic>> {
        let engine = build_engine(&spec, &program, &scenario, Box::new(Random { seed }))?;
        Ok(Self { spec, program, scenario, seed, snapshots: Snapshots::new(engine, SNAPSHOT_INTERVAL) })
    }

    /// Whether this is that run.
    #[must_use]
    pub fn is_for(&self, spec: &TaskSpec, program: &str, scenario: &str, seed: u64) -> bool {
        (self.spec == *spec, self.program.as_str(), self.scenario.as_str(), self.seed)
            == (true, program, scenario, seed)
    }

    /// The variables of every node just after an event, a position in the trace.
    ///
    /// # Errors
    /// As [`crate::run`].
    pub fn variables(&mut self, event: u32) -> Result<NodeVariables, Vec<Diagnostic>> {
        Ok(node_variables(self.engine_after(event)?))
    }

    /// The run just after an event.
    fn engine_after(&mut self, event: u32) -> Result<Engine<ScriptDirector>, Vec<Diagnostic>> {
        let events = u64::from(event) + 1;
        if let Some(engine) = self.snapshots.at(events) {
            return Ok(engine);
        }
        // What cannot be copied is lived again from the beginning.
        let chooser = Box::new(Random { seed: self.seed });
        let mut engine = build_engine(&self.spec, &self.program, &self.scenario, chooser)?;
        engine.run_to(events);
        Ok(engine)
    }
}
