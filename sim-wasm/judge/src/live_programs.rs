//! Lets live sessions run a learner's program.

use crate::external::find_program;
use engine::Process;
use live::LiveSimulator;
use python::{NodeProgram, NodeRules, ScriptNodes};
use trace::Diagnostic;

/// Returns a simulator that runs both modules and Python.
#[must_use]
pub const fn live_simulator() -> LiveSimulator {
    LiveSimulator::with_loader(load_nodes)
}

fn load_nodes(source: &str, count: usize) -> Result<Vec<Box<dyn Process>>, Diagnostic> {
    if let Some(create_node) = find_program(source)? {
        return Ok((0..count).map(|_| create_node()).collect());
    }
    let mut program = NodeProgram::single(source)?;
    program.has_default_view = true;
    let nodes = ScriptNodes::new(program);
    (0..count).map(|_| Ok(Box::new(nodes.node(&NodeRules::default())?) as Box<dyn Process>)).collect()
}
