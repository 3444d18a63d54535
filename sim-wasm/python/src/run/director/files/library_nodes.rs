//! Runs node programs that belong to the course, as in `cluster(programs={"n2": "lib/worker.py"})`. They run
//! like a learner's program, but their errors are attributed to the scenario and point into `lib`.

use super::modules::locate_in_module;
use crate::run::node::{NodeRules, ScriptNodes};
use crate::run::node_program::NodeProgram;
use engine::{Context, Effect, Input, Process, ViewUpdate};
use trace::{Diagnostic, Origin, Snapshot, Value};

/// Creates the nodes that run one program of `lib`.
#[derive(Debug)]
pub struct LibraryNodes {
    nodes: ScriptNodes,
    module: String,
}

impl LibraryNodes {
    /// Parses `text`, the content of `lib/<module>.py`.
    pub fn new(module: &str, text: &str) -> Result<Self, Diagnostic> {
        let program =
            NodeProgram::new(&[], &[], text).map_err(|error| attribute_to_scenario(error, module))?;
        Ok(Self { nodes: ScriptNodes::new(program), module: module.to_owned() })
    }

    /// Creates a node. Withheld names apply only to learners, so this program may use the whole API.
    pub fn node(&self, rules: &NodeRules) -> Result<Box<dyn Process>, Diagnostic> {
        let node = self.nodes.node(&NodeRules { withheld: Vec::new(), ..rules.clone() })?;
        Ok(Box::new(LibraryProcess { node: Box::new(node), module: self.module.clone() }))
    }
}

fn attribute_to_scenario(error: Diagnostic, module: &str) -> Diagnostic {
    Diagnostic { origin: Origin::Scenario, ..locate_in_module(error, Some(module)) }
}

struct LibraryProcess {
    node: Box<dyn Process>,
    module: String,
}

impl LibraryProcess {
    fn reattribute_errors(&self, context: &mut Context<'_>) {
        for effect in context.effects.iter_mut() {
            if let Effect::ProgramError(error) | Effect::Crash(error) | Effect::Abort(error) = effect
                && error.origin == Origin::Program
            {
                **error = attribute_to_scenario((**error).clone(), &self.module);
            }
        }
    }
}

impl Process for LibraryProcess {
    fn handle(&mut self, input: Input<'_>, context: &mut Context<'_>) {
        self.node.handle(input, context);
        self.reattribute_errors(context);
    }

    fn on_crash(&mut self) {
        self.node.on_crash();
    }

    fn fork(&self) -> Option<Box<dyn Process>> {
        Some(Box::new(Self { node: self.node.fork()?, module: self.module.clone() }))
    }

    fn reads_text(&self) -> bool {
        self.node.reads_text()
    }

    fn accepts_connections(&self) -> bool {
        self.node.accepts_connections()
    }

    fn variables(&mut self, context: &mut Context<'_>) -> Option<Snapshot> {
        self.node.variables(context)
    }

    fn as_any(&mut self) -> Option<&mut dyn std::any::Any> {
        self.node.as_any()
    }

    fn view(&mut self, context: &mut Context<'_>) -> Option<Value> {
        let view = self.node.view(context);
        self.reattribute_errors(context);
        view
    }

    fn view_update(&mut self, fields: &[String], context: &mut Context<'_>) -> ViewUpdate {
        let update = self.node.view_update(fields, context);
        self.reattribute_errors(context);
        update
    }
}
