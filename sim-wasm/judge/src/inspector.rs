//! Reads the variables of a run's nodes at any event. It repeats the run, because a browser can't copy Python.

use crate::repetition::Repetition;
use protocol::debug::RepeatedRun;
use python::readable_variables;
use trace::{Diagnostic, Variable};

/// The top-level variables of every node, with the node's name.
pub type NodeVariables = Vec<(String, Vec<Variable>)>;

/// Returns the variables just after the event at this index of the trace. Fails like [`crate::run`].
pub fn inspect(run: &RepeatedRun, event: u32) -> Result<NodeVariables, Vec<Diagnostic>> {
    let mut repetition = Repetition::new(run, |_| {})?;
    repetition.run_to(u64::from(event) + 1);
    let world = repetition.world();
    let nodes = world.directory().nodes.clone().into_iter();
    Ok(nodes.map(|node| (world.directory().name(node).to_owned(), readable_variables(world, node))).collect())
}
