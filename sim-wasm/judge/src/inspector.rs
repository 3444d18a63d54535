//! Reads the state of a run at any event. Periodic snapshots limit the cost: only the events since the
//! previous snapshot are replayed.

use crate::planned_run::PlannedRun;
use crate::prepared::PreparedTask;
use engine::{Limits, Snapshots, World};
use protocol::failure::{RunPlan, TaskProgram};
use python::{ScriptDirector, readable_variables};
use trace::{Diagnostic, Variable};

/// The number of events between two snapshots. Copying a node costs about as much as 50 handler calls.
const SNAPSHOT_INTERVAL: u64 = 1_000;

/// The top-level variables of every node, with the node's name.
pub type NodeVariables = Vec<(String, Vec<Variable>)>;

/// Gives random access to the states of one run.
#[derive(Debug)]
pub struct RunInspector {
    program: TaskProgram,
    plan: RunPlan,
    /// A list of moves is short, and needs no snapshots.
    snapshots: Option<Snapshots<ScriptDirector>>,
}

impl RunInspector {
    /// Prepares the run. Fails like [`crate::run`].
    pub fn new(program: TaskProgram, plan: RunPlan) -> Result<Self, Vec<Diagnostic>> {
        let snapshots = match PlannedRun::new(&PreparedTask::of(&program)?, &plan, Limits::default())? {
            PlannedRun::Seeded(run) => Some(Snapshots::new(run.engine, SNAPSHOT_INTERVAL)),
            PlannedRun::Moves(_) => None,
        };
        Ok(Self { program, plan, snapshots })
    }

    /// Returns whether this inspector was created with the same arguments, so that it can be reused.
    #[must_use]
    pub fn is_for(&self, program: &TaskProgram, plan: &RunPlan) -> bool {
        (&self.program, &self.plan) == (program, plan)
    }

    /// Returns the variables of every node just after the event at this trace index. Fails like
    /// [`crate::run`].
    pub fn variables(&mut self, event: u32) -> Result<NodeVariables, Vec<Diagnostic>> {
        let events = u64::from(event) + 1;
        if let Some(mut engine) = self.snapshots.as_mut().and_then(|snapshots| snapshots.at(events)) {
            return Ok(node_variables(&mut engine.world));
        }
        // A run that can't be forked has no snapshots, so it is replayed from the start.
        let mut run = PlannedRun::new(&PreparedTask::of(&self.program)?, &self.plan, Limits::default())?;
        while run.step() && run.world().recorder().statistics.events < events {}
        Ok(node_variables(run.world()))
    }
}

fn node_variables(world: &mut World) -> NodeVariables {
    let nodes = world.directory().nodes.clone();
    nodes
        .into_iter()
        .map(|node| (world.directory().name(node).to_owned(), readable_variables(world, node)))
        .collect()
}
