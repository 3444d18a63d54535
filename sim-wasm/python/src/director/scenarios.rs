//! Loading `scenarios.py` and what it imports.

use super::cluster::{ProgramProvider, ProvidedProgram};
use super::fault_schedule::HostCaller;
use super::files::ScenarioFiles;
use super::functions::generated_prelude;
use super::host::DirectorHost;
use super::script::TIME_LIMIT;
use super::state::ScenarioState;
use crate::interpreter::Interpreter;
use crate::node::NodeRules;
use crate::source::PythonScript;
use engine::World;
use monty_types::MontyException;
use trace::{Diagnostic, Severity, Value};

pub(super) const PRELUDE: &str = include_str!("../prelude/director.py");

/// A scenario as its file declares it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ScenarioDeclaration {
    /// Its function.
    pub name: String,
    /// The sentence that tells what happens in it.
    pub title: String,
    /// The checks it claims, `activity` apart.
    pub checks: Vec<String>,
    /// How many seeds its author wants it run under.
    pub seeds: u32,
}

/// A task's `scenarios.py` and the library modules it imports, parsed.
#[derive(Debug, Clone)]
pub struct Scenarios {
    pub(super) files: ScenarioFiles,
    /// The learner's storm, where the submission is one.
    pub(super) fault_schedule: Option<PythonScript>,
}

impl Scenarios {
    /// Parses the sources; `library` holds (name, text) of the modules that may be imported.
    ///
    /// # Errors
    /// What is wrong with them, for the author.
    pub fn parse(source: &str, library: &[(String, String)]) -> Result<Self, Diagnostic> {
        Ok(Self { files: ScenarioFiles::parse(source, library)?, fault_schedule: None })
    }

    /// The same, with a learner's storm for `storm.run()` to let loose.
    #[must_use]
    pub fn with_fault_schedule(self, fault_schedule: PythonScript) -> Self {
        Self { fault_schedule: Some(fault_schedule), ..self }
    }

    /// What the file declares, without running anything.
    ///
    /// # Errors
    /// The exception that its top level raised.
    pub fn declarations(&self) -> Result<Vec<ScenarioDeclaration>, Diagnostic> {
        let mut state = ScenarioState::default();
        let mut world = World::new(Box::new(engine::Random { seed: 0 }), engine::Limits::default());
        let mut interpreter = Interpreter::new(0, TIME_LIMIT);
        let mut provider = NoPrograms;
        let mut host = DirectorHost::new(&mut state, &mut world, &mut provider, HostCaller::Scenario);
        let mut script_names = Vec::new();
        self.load(&mut interpreter, &mut host, &mut script_names)
            .map_err(|exception| self.files.explain(&exception, &script_names))?;
        Ok(state.declarations)
    }

    /// Feeds everything up to the scenario file; notes what tracebacks call each file.
    pub(super) fn load(
        &self,
        interpreter: &mut Interpreter,
        host: &mut DirectorHost<'_>,
        script_names: &mut Vec<String>,
    ) -> Result<(), MontyException> {
        interpreter.feed(PRELUDE, host)?;
        interpreter.feed(generated_prelude(), host)?;
        self.files.texts().try_for_each(|text| {
            script_names.push(interpreter.next_script_name());
            interpreter.feed(text, host)
        })
    }
}

/// For a dry run: nobody plays.
struct NoPrograms;

impl NoPrograms {
    fn reject() -> ProvidedProgram {
        ProvidedProgram::Refused(Box::new(Diagnostic {
            severity: Severity::Fatal,
            origin: trace::Origin::Scenario,
            process: None,
            event: None,
            message: "the top level of a file starts nothing: do it in a scenario".to_owned(),
            advice: None,
            frames: Vec::new(),
            count: 1,
        }))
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
