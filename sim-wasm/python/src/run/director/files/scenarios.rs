//! Parses a task's `scenarios.py` and lists the scenarios that it declares.

use super::modules::ScenarioFiles;
use crate::interpreter::error::PythonError;
use crate::interpreter::resource_limits::SCENARIO_LIMIT;
use crate::interpreter::session::Interpreter;
use crate::load::script::PythonScript;
use crate::run::director::cluster::{ProgramProvider, ProvidedProgram};
use crate::run::director::exploring::variation;
use crate::run::director::faults::schedule::HostCaller;
use crate::run::director::functions::generated_prelude;
use crate::run::director::host::DirectorHost;
use crate::run::director::state::ScenarioState;
use crate::run::node::NodeRules;
use engine::World;
use std::sync::Arc;
use trace::{Diagnostic, Severity, Value};
use worker_api::failure::VariationRules;

pub(crate) const PRELUDE: &str = include_str!("../../prelude/director.py");

/// The arguments of one `@scenario`, `@search` or `hunt`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ScenarioDeclaration {
    /// The name of the decorated function.
    pub name: String,
    /// One sentence that tells learners what happens.
    pub title: String,
    /// The checks that the scenario must evaluate, not including `activity`.
    pub checks: Vec<String>,
    /// The number of seeds to run it with. For a hunt, this is its share of the seeds.
    pub seeds: u32,
    pub kind: ScenarioKind,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ScenarioKind {
    /// A part of every Run.
    Run,
    Search,
    Hunt,
}

/// A task's `scenarios.py` and the library modules it imports, parsed.
#[derive(Debug, Clone)]
pub struct Scenarios {
    pub(crate) files: ScenarioFiles,
    /// The learner's submission, in tasks that ask for a fault schedule.
    pub(crate) fault_schedule: Option<PythonScript>,
    pub(crate) variation: Option<Arc<VariationRules>>,
}

impl Scenarios {
    /// Parses the source and its imports. `library` holds the name and text of each importable module.
    pub fn parse(source: &str, library: &[(String, String)]) -> Result<Self, Diagnostic> {
        Ok(Self { files: ScenarioFiles::parse(source, library)?, fault_schedule: None, variation: None })
    }

    /// Sets the learner's fault schedule, which `schedule.run()` starts.
    #[must_use]
    pub fn with_fault_schedule(self, fault_schedule: PythonScript) -> Self {
        Self { fault_schedule: Some(fault_schedule), ..self }
    }

    /// With rules, the scenarios also become hunts.
    #[must_use]
    pub fn with_variation(self, rules: Option<VariationRules>) -> Self {
        Self { variation: rules.map(Arc::new), ..self }
    }

    /// Runs the file's top level, but no scenario, and returns the declarations.
    pub fn declarations(&self) -> Result<Vec<ScenarioDeclaration>, Diagnostic> {
        let mut state = ScenarioState::default();
        metering::start_counting_memory();
        let mut world = World::new(Box::new(engine::Random { seed: 0 }), engine::Limits::default());
        let mut interpreter = Interpreter::new(0, SCENARIO_LIMIT);
        let mut provider = NoPrograms;
        let mut host = DirectorHost::new(&mut state, &mut world, &mut provider, HostCaller::Scenario);
        let mut script_names = Vec::new();
        self.load(&mut interpreter, &mut host, &mut script_names)
            .map_err(|exception| self.files.explain(&exception, &script_names))?;
        Ok(state.declarations)
    }

    /// Loads the prelude and all files, and appends each file's traceback name to `script_names`.
    pub(crate) fn load(
        &self,
        interpreter: &mut Interpreter,
        host: &mut DirectorHost<'_>,
        script_names: &mut Vec<String>,
    ) -> Result<(), PythonError> {
        interpreter.feed(PRELUDE, host)?;
        interpreter.feed(generated_prelude(), host)?;
        if host.state.varied.is_some() {
            interpreter.feed(variation::PRELUDE, host)?;
        }
        crate::load::polyfill::load(self.files.scripts(), interpreter, host)?;
        self.files.scripts().try_for_each(|script| {
            script.notes.iter().for_each(|note| host.world.diagnose(note.clone()));
            script_names.push(interpreter.next_script_name());
            interpreter.feed(&script.text, host)
        })?;
        if let Some(rules) = &self.variation {
            let hunts = variation::declare_hunts(&host.state.declarations, rules);
            host.state.declarations.extend(hunts);
        }
        Ok(())
    }
}

/// Rejects every program, because no process may start while declarations are collected.
struct NoPrograms;

impl NoPrograms {
    fn reject() -> ProvidedProgram {
        let message = "the top level of a file can't start processes: do it in a scenario";
        Err(Diagnostic::new(Severity::Fatal, trace::Origin::Scenario, message.to_owned(), None))
    }
}

impl ProgramProvider for NoPrograms {
    fn node(&mut self, _: &str, _: &NodeRules, _: Option<&str>) -> ProvidedProgram {
        Self::reject()
    }

    fn service(&mut self, _: &str, _: &[(String, Value)]) -> ProvidedProgram {
        Self::reject()
    }

    fn fork(&self) -> Option<Box<dyn ProgramProvider>> {
        Some(Box::new(Self))
    }
}
