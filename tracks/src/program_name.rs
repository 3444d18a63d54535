//! Names the programs that can run in a task's scenarios, for the address of a live run.

use crate::{Mistake, Task};
use serde::{Deserialize, Serialize};
use std::fmt;
use worker_api::failure::TaskProgram;
use worker_api::{FIRST_SEED, NodePrograms};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum ProgramName {
    Solution,
    Starter,
    /// The program that the viewer has saved, or that a link carries.
    Own,
    Mistake(String),
    Module(String),
    /// No task has a program of this name.
    Unknown(String),
}

/// The slug of each task of a track, with the programs of its mistakes in their order.
pub type MistakePrograms = Vec<(String, Vec<String>)>;

/// A project's mistakes are whole programs, and only a live run needs them. So they have a pack of their own.
/// Those of any other track add about 3 kB to its pack, and stay there.
#[must_use]
pub fn has_mistakes_pack(track: &str) -> bool {
    track == crate::PROJECTS
}

/// Returns the names of all packs of a track.
#[must_use]
pub fn track_pack_names(track: &str) -> Vec<String> {
    let mut names = vec![crate::pack_name(track)];
    names.extend(has_mistakes_pack(track).then(|| mistakes_pack_name(track)));
    names
}

#[must_use]
pub fn mistakes_pack_name(track: &str) -> String {
    format!("mistakes-{track}.pack")
}

impl ProgramName {
    #[must_use]
    pub fn parse(text: &str) -> Self {
        match (text, text.split_once('-')) {
            ("solution", _) => Self::Solution,
            ("starter", _) => Self::Starter,
            ("own", _) => Self::Own,
            (_, Some(("mistake", slug))) => Self::Mistake(slug.to_owned()),
            (_, Some(("module", name))) => Self::Module(name.to_owned()),
            _ => Self::Unknown(text.to_owned()),
        }
    }
}

impl fmt::Display for ProgramName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Solution => f.write_str("solution"),
            Self::Starter => f.write_str("starter"),
            Self::Own => f.write_str("own"),
            Self::Mistake(slug) => write!(f, "mistake-{slug}"),
            Self::Module(name) => write!(f, "module-{name}"),
            Self::Unknown(text) => f.write_str(text),
        }
    }
}

/// Names one run of a task.
#[derive(Clone, Copy)]
pub struct ScenarioSeed<'a> {
    pub scenario: &'a str,
    pub seed: u64,
}

impl<'a> ScenarioSeed<'a> {
    pub(crate) const fn first_of(scenario: &'a str) -> Self {
        Self { scenario, seed: FIRST_SEED }
    }
}

impl Task {
    /// Returns the programs that come with the task. [`ProgramName::Own`] isn't among them.
    #[must_use]
    pub fn program_names(&self) -> Vec<ProgramName> {
        let mut names = vec![ProgramName::Solution];
        names.extend(self.project.is_none().then_some(ProgramName::Starter));
        names.extend(self.mistakes.iter().map(|mistake| ProgramName::Mistake(mistake.slug.clone())));
        names.extend(self.modules.iter().cloned().map(ProgramName::Module));
        names
    }

    #[must_use]
    pub fn mistake(&self, name: &ProgramName) -> Option<&Mistake> {
        self.mistakes
            .iter()
            .find(|mistake| matches!(name, ProgramName::Mistake(slug) if *slug == mistake.slug))
    }

    /// Returns `None` unless the name is one of [`Self::program_names`].
    #[must_use]
    pub fn named_program(&self, name: &ProgramName) -> Option<TaskProgram> {
        let (spec, source) = match name {
            ProgramName::Solution => (self.spec(), self.solution.as_str()),
            ProgramName::Starter if self.project.is_none() => (self.spec(), self.starter.as_str()),
            ProgramName::Mistake(_) => (self.spec_for_mistakes(), self.mistake(name)?.program.as_str()),
            ProgramName::Module(module) if self.modules.contains(module) => {
                (self.with_node_programs(self.spec(), &NodePrograms::Module(module.clone())), "")
            }
            ProgramName::Starter | ProgramName::Module(_) | ProgramName::Own | ProgramName::Unknown(_) => {
                return None;
            }
        };
        Some(TaskProgram { spec, source: source.to_owned() })
    }

    /// Returns the scenario and the seed that show these programs best: where a mistake fails, or else what the lesson shows.
    #[must_use]
    pub fn showcase(&self, programs: &[ProgramName]) -> Option<ScenarioSeed<'_>> {
        let failure = programs.iter().find_map(|name| self.mistake(name)?.failing_run());
        let figure = self
            .described_figures()
            .next()
            .map(|figure| ScenarioSeed { scenario: &figure.scenario, seed: figure.seed });
        failure.or(figure).or(self.opens.as_deref().map(ScenarioSeed::first_of))
    }
}

impl Mistake {
    pub(crate) fn failing_run(&self) -> Option<ScenarioSeed<'_>> {
        let known = self.signatures.iter().find(|signature| signature.check == self.failing_check);
        let find = self.find.as_ref().map(|(hunt, seed)| ScenarioSeed { scenario: hunt, seed: *seed });
        known.map(|signature| ScenarioSeed { scenario: &signature.scenario, seed: signature.seed }).or(find)
    }
}
