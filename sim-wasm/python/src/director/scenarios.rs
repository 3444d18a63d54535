//! Loading `scenarios.py` and what it imports.

use super::cluster::{ProgramProvider, ProvidedProgram};
use super::fault_schedule::HostCaller;
use super::files::Files;
use super::host::DirectorHost;
use super::powers::objects;
use super::script::BRAKE;
use super::state::ScenarioState;
use crate::node::Rules;
use crate::session::Session;
use crate::source::Script;
use engine::World;
use monty_types::MontyException;
use trace::{Diagnostic, Severity, Value};

pub(super) const PRELUDE: &str = include_str!("../prelude/director.py");

/// A scenario as its file declares it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Declared {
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
    pub(super) files: Files,
    /// The learner's storm, where the submission is one.
    pub(super) fault_schedule: Option<Script>,
}

impl Scenarios {
    /// Parses the sources; `library` holds (name, text) of the modules that may be imported.
    ///
    /// # Errors
    /// What is wrong with them, for the author.
    pub fn parse(source: &str, library: &[(String, String)]) -> Result<Self, Diagnostic> {
        Ok(Self { files: Files::read(source, library)?, fault_schedule: None })
    }

    /// The same, with a learner's storm for `storm.run()` to let loose.
    #[must_use]
    pub fn with_fault_schedule(self, fault_schedule: Script) -> Self {
        Self { fault_schedule: Some(fault_schedule), ..self }
    }

    /// What the file declares, without running anything.
    ///
    /// # Errors
    /// The exception that its top level raised.
    pub fn declared(&self) -> Result<Vec<Declared>, Diagnostic> {
        let mut state = ScenarioState::default();
        let mut world = World::new(Box::new(engine::Random { seed: 0 }), engine::Limits::default());
        let mut session = Session::new(0, BRAKE);
        let mut nobody = Nobody;
        let mut host = DirectorHost::new(&mut state, &mut world, &mut nobody, HostCaller::Scenario);
        let mut fed = Vec::new();
        self.load(&mut session, &mut host, &mut fed)
            .map_err(|exception| self.files.explain(&exception, &fed))?;
        Ok(state.declared)
    }

    /// Feeds everything up to the scenario file; notes what tracebacks call each file.
    pub(super) fn load(
        &self,
        session: &mut Session,
        host: &mut DirectorHost<'_>,
        fed: &mut Vec<String>,
    ) -> Result<(), MontyException> {
        session.feed(PRELUDE, host)?;
        session.feed(objects(), host)?;
        self.files.texts().try_for_each(|text| {
            fed.push(session.next_file());
            session.feed(text, host)
        })
    }
}

/// For a dry run: nobody plays.
struct Nobody;

impl Nobody {
    fn refuses() -> ProvidedProgram {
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

impl ProgramProvider for Nobody {
    fn node(&mut self, _: &str, _: &Rules, _: Option<&str>) -> ProvidedProgram {
        Self::refuses()
    }

    fn service(&mut self, _: &str, _: &[(String, Value)]) -> ProvidedProgram {
        Self::refuses()
    }

    fn fork(&self) -> Option<Box<dyn ProgramProvider>> {
        Some(Box::new(Self))
    }
}
